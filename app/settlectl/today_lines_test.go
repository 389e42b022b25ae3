package main

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestTasksToAnswerGiveTheirCommand(t *testing.T) {
	id := marketplace.ID{0x1a, 0x2b}
	expect.Equal(t, answerLines(marketplace.Task{Kind: marketplace.TaskAnswerRequest, About: id})[0], "Accept: settlectl book accept "+short(id))
	expect.Equal(t, answerLines(marketplace.Task{Kind: marketplace.TaskConfirmBooking, About: id}), []string{"Confirm: settlectl book confirm " + short(id)})
}
