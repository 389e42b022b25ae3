package standing

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/rooms"
)

func TestTheGravestTagComesFirst(t *testing.T) {
	expect.Equal(t, FitTags(rooms.AskPets|rooms.Avoided), []xwidget.ItemTag{
		{Text: "Ask a coordinator first", Tone: look.Danger}, {Text: "May have pets", Tone: look.Warning},
	})
}

func TestEveryWarningHasATag(t *testing.T) {
	for code := range (rooms.Traceable | rooms.Reported | rooms.MismatchFindings | rooms.QuestionFindings&^rooms.AskKitchen).Each() { // that comes with AskOther
		expect.Len(t, FitTags(code), 1, code)
	}
}

func TestAStopAddsNoRow(t *testing.T) {
	var column fyne.Container
	AddFitTags(&column, rooms.Stopped)
	expect.Len(t, column.Objects, 0)
}
