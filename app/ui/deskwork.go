package ui

import (
	"context"

	"settle.example/settle/marketplace/command"
)

// DeskworkLoad is [Load] for something that the user has just asked for. It shows any error instead of calling show.
func DeskworkLoad[T any](desk Desk, latest *Latest, get func(context.Context) (T, error), show func(T)) {
	Load(desk.Work(), latest, get, func(got T, err error) {
		if err != nil {
			desk.Fail(err)
			return
		}
		show(got)
	})
}

// Long runs a job with a progress panel. It shows any error instead of calling done.
func Long(desk Desk, title string, run func(ctx context.Context, progress func(done, total int)) error, done func()) {
	desk.Long(title, run, func(err error) {
		if err != nil {
			desk.Fail(err)
			return
		}
		done()
	})
}

// Checked returns an [ActForm]'s Run for a command that can be refused while it is built.
func Checked(desk Desk, toast string, build func() (command.Command, error)) func(func(command.Receipt), func(error)) {
	return func(done func(command.Receipt), failed func(error)) {
		c, err := build()
		if err != nil {
			failed(err)
			return
		}
		desk.Try(c, toast, done, failed)
	}
}
