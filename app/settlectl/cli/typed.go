package cli

import (
	"io"
	"os"
	"strings"

	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// MaxTyped bounds standard input and a code's file, in bytes.
const MaxTyped = 1 << 20

// ReadTyped reads text from standard input. Private text is never an argument, which the shell's history would keep.
func (e *Env) ReadTyped(what string) (string, error) {
	if AtTerminal() {
		e.Say("Type your %s. To finish, press Ctrl+D on a new line. On Windows, press Ctrl+Z and then Enter.", what)
	}
	text, err := e.ReadInput(io.LimitReader(os.Stdin, MaxTyped))
	if len(text) == MaxTyped {
		err = core.Errorf(core.Invalid, "Your %s is too long. It must be 4,000 characters or fewer.", what)
	}
	return disk.DecodeText(text), err
}

// DoTyped runs a command that needs text. It refuses before anything is typed if no text would be accepted.
func (e *Env) DoTyped(s *sqlite.Store, what string, commandFor func(text string) command.Command) (command.Receipt, error) {
	err := s.WithView(e.Ctx, func(v command.View) error {
		_, err := commandFor("any text").Decide(v)
		return err
	})
	if err != nil {
		return command.Receipt{}, err
	}
	text, err := e.ReadTyped(what)
	if err != nil {
		return command.Receipt{}, err
	}
	if strings.TrimSpace(text) == "" {
		return command.Receipt{}, core.Errorf(core.Invalid, "Nothing has been saved. "+
			"Type your %s when asked, or send it to standard input.", what)
	}
	receipt, err := e.Do(s, commandFor(text))
	if err != nil && AtTerminal() { // a file would leave private text unencrypted on the disk
		e.Say("\nHere is your %s, so that you can copy it and try again:\n\n%s\n", what, Paragraph(text, ""))
	}
	return receipt, err
}

// Paragraph indents each line of a text, and removes control characters.
func Paragraph(text, indent string) string {
	rows := strings.Split(strings.TrimSpace(text), "\n")
	for i, row := range rows {
		rows[i] = indent + OneLine(row)
	}
	return strings.Join(rows, "\n")
}

// ReadInput reads to the end, unless Ctrl+C comes first.
func (e *Env) ReadInput(from io.Reader) ([]byte, error) {
	var data []byte
	done := make(chan error, 1)
	go func() {
		var err error
		data, err = io.ReadAll(from)
		done <- err
	}()
	select {
	case <-e.Ctx.Done():
		return nil, e.Ctx.Err()
	case err := <-done:
		return data, err
	}
}
