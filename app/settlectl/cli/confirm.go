package cli

import (
	"bufio"
	"os"
	"strings"

	"golang.org/x/term"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/core"
)

// Confirm asks a question, and refuses unless the answer is yes.
func (e *Env) Confirm(question, refusal string) error {
	answer, err := e.ReadAnswer(question + " Type yes or no.")
	if err != nil || answer == "yes" {
		return err
	}
	return core.Errorf(core.Refused, "%s", refusal)
}

// ReadAnswer returns the line that is typed after a question, in lower case.
func (e *Env) ReadAnswer(question string) (string, error) {
	e.Say("%s", question)
	typed := make(chan string, 1)
	go func() { // so that Ctrl+C ends the wait
		answer, _ := bufio.NewReader(os.Stdin).ReadString('\n') // the input may end without an answer
		typed <- strings.ToLower(strings.TrimSpace(answer))
	}()
	select {
	case <-e.Ctx.Done():
		return "", e.Ctx.Err()
	case answer := <-typed:
		return answer, nil
	}
}

// IsAttended reports whether a person would see a question, and could answer it.
func (e *Env) IsAttended() bool {
	screen, ok := e.Err.(*os.File)
	return !e.Json && ok && term.IsTerminal(int(screen.Fd())) && AtTerminal()
}

// CheckPrivate warns before personal details are saved in the shared folder, which syncs at once. A person at a terminal
// is asked first. A script continues, so that a nightly backup does not stop.
func (e *Env) CheckPrivate(path string) error {
	if path == "" || e.warnedOfShared || !savefile.IsShared(e.Ctx, e.Store, path) {
		return nil
	}
	e.warnedOfShared = true
	e.Say("%s is in your scheme’s shared folder. %s Keep personal details somewhere private.", Line(path), savefile.WhoCanOpen)
	if !e.IsAttended() {
		return nil
	}
	return e.Confirm("Save there anyway?", "Nothing has been saved there. Choose another folder.")
}
