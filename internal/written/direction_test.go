package written_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/written"
)

// In the tables X, Y and Z stand for Arabic words, so that the source reads the same in every editor.
var arabic = strings.NewReplacer("X", "محمد", "Y", "علي", "Z", "حسن", "<", "\u200e", ">", "\u200f\u200e")

func TestRightToLeftNamesKeepTheirOrder(t *testing.T) {
	for _, c := range []struct{ text, drawn, marked string }{
		{"Ada (2), 7 May", "Ada (2), 7 May", "Ada (2), 7 May"},
		{"X Y", "Y X", "<X Y>"},
		{"X (Y) Z", "Z (Y) X", "<X (Y) Z>"},
		{"Hello X Y (12),", "Hello (12) Y X,", "Hello <X Y (12)>,"},
		{"X 12 Y-Z", "Z-Y 12 X", "<X 12 Y-Z>"},
		{"X (Mo Ali) Y", "Y (Mo Ali) X", "<X (Mo Ali) Y>"},
		{"X Y, 7 May (3 nights)", "Y X, 7 May (3 nights)", "<X Y>, 7 May (3 nights)"},
		{"Ali (X Y) · 3", "Ali (Y X) · 3", "Ali (<X Y>) · 3"},
		{"X (Y…", "…Y) X", "<X (Y…>"},
	} {
		text := arabic.Replace(c.text)
		if got := strings.ReplaceAll(written.AsDrawn(text), "\u200e", ""); got != arabic.Replace(c.drawn) {
			t.Errorf("%s is drawn as %+q, want %s", c.text, got, c.drawn)
		}
		if got := written.InOrder(text); got != arabic.Replace(c.marked) {
			t.Errorf("%s is marked as %+q, want %s", c.text, got, c.marked)
		}
	}
}
