package savelist_test

import (
	"testing"

	"settle.example/settle/app/internal/savelist"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestASavedStatusKeepsItsReleasedWords(t *testing.T) {
	expect.Equal(t, savelist.Words(xwidget.Cell{Tag: core.StateAccepted.Label()}), "To confirm")
}
