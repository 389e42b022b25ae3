package forms_test

import (
	"testing"

	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestASavedStatusKeepsItsReleasedWords(t *testing.T) {
	expect.Equal(t, forms.CellWords(xwidget.Cell{Tag: core.StateAccepted.Label()}), "To confirm")
}
