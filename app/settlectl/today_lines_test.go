package main

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestTasksToAnswerGiveTheirCommand(t *testing.T) {
	expect.Equal(t, answerLines(marketplace.TaskAnswerRequest, "1a2b")[0], "Accept: settlectl book accept 1a2b")
	expect.Equal(t, answerLines(marketplace.TaskConfirmBooking, "1a2b"), []string{"Confirm: settlectl book confirm 1a2b"})
}
