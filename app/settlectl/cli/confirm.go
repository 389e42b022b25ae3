package cli

import (
	"bufio"
	"os"
	"strings"

	"golang.org/x/term"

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
	return !e.JSON && ok && term.IsTerminal(int(screen.Fd())) && AtTerminal()
}

// AtTerminal reports whether standard input is a terminal, so that a question can be asked.
func AtTerminal() bool { return term.IsTerminal(int(os.Stdin.Fd())) }
