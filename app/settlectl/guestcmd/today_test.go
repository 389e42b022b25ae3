package guestcmd

import (
	"testing"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestTasksToAnswerGiveTheirCommand(t *testing.T) {
	id := core.ID{0x1a, 0x2b}
	expect.Equal(t, answerLines(command.Task{Kind: command.TaskAnswerRequest, About: id})[0], "Accept: settlectl book accept "+cli.ShortID(id))
	expect.Equal(t, answerLines(command.Task{Kind: command.TaskConfirmBooking, About: id}), []string{"Confirm: settlectl book confirm " + cli.ShortID(id)})
}
