package main

import (
	"bufio"
	"os"
	"strings"

	"golang.org/x/term"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/core"
)

// confirm asks a question, and refuses unless the answer is yes.
func (e *env) confirm(question, refusal string) error {
	answer, err := e.readAnswer(question + " Type yes or no.")
	if err != nil || answer == "yes" {
		return err
	}
	return core.Errorf(core.Refused, "%s", refusal)
}

// readAnswer returns the line that is typed after a question, in lower case.
func (e *env) readAnswer(question string) (string, error) {
	e.say("%s", question)
	typed := make(chan string, 1)
	go func() { // so that Ctrl+C ends the wait
		answer, _ := bufio.NewReader(os.Stdin).ReadString('\n') // the input may end without an answer
		typed <- strings.ToLower(strings.TrimSpace(answer))
	}()
	select {
	case <-e.ctx.Done():
		return "", e.ctx.Err()
	case answer := <-typed:
		return answer, nil
	}
}

// isAttended reports whether a person would see a question, and could answer it.
func (e *env) isAttended() bool {
	screen, ok := e.err.(*os.File)
	return !e.json && ok && term.IsTerminal(int(screen.Fd())) && atTerminal()
}

// checkPrivate warns before personal details are saved in the shared folder, which syncs at once. A person at a terminal
// is asked first. A script continues, so that a nightly backup does not stop.
func (e *env) checkPrivate(path string) error {
	if path == "" || e.warnedOfShared || !savefile.IsShared(e.ctx, e.store, path) {
		return nil
	}
	e.warnedOfShared = true
	e.say("%s is in your scheme’s shared folder. %s Keep personal details somewhere private.", line(path), savefile.WhoCanOpen)
	if !e.isAttended() {
		return nil
	}
	return e.confirm("Save there anyway?", "Nothing has been saved there. Choose another folder.")
}
