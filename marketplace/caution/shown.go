package caution

import (
	"slices"

	"settle.example/settle/marketplace/command"
)

type shown struct {
	command.Command
	like      command.Command // whose cautions it has
	sentences []string
}

// Shown marks a command with what a page displayed, so that nobody is asked twice. A caution that has arisen or changed
// since then is still asked about, and so is a [Question].
func Shown(cmd command.Command, sentences ...string) command.Command {
	return shown{cmd, cmd, sentences}
}

// Instead replaces a command, and keeps what was shown with it.
func Instead(was, cmd command.Command) command.Command {
	marked, _ := was.(shown)
	return Shown(cmd, marked.sentences...)
}

// Like gives a command the cautions of another that it wraps.
func Like(wrapped, cmd command.Command) command.Command {
	return shown{cmd, wrapped, nil}
}

// Plain removes the marks of [Shown], which would hide a command's type from the store and from Undo.
func Plain(cmd command.Command) command.Command {
	switch cmd := cmd.(type) {
	case shown:
		return Plain(cmd.Command)
	case command.Batch:
		cmd.Commands = slices.Clone(cmd.Commands)
		for i, each := range cmd.Commands {
			cmd.Commands[i] = Plain(each)
		}
		return cmd
	}
	return cmd
}
