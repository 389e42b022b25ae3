package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"pgregory.net/rapid"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestTextHeightFollowsItsWidth(t *testing.T) {
	newApp(t, look.Light)
	text := xwidget.NewText(xwidget.Body, long)
	one, two := text.HeightFor(2000), text.HeightFor(600)
	if one != 22 || two != 44 {
		t.Errorf("heights %v and %v, want 22 and 44", one, two)
	}
	text.Resize(fyne.NewSize(300, 10))
	if got, want := text.MinSize().Height, text.HeightFor(300); got != want {
		t.Errorf("least height %v at width 300, want %v", got, want)
	}
	text.SetContent("Short.")
	if got := text.MinSize().Height; got != 22 {
		t.Errorf("height after new words %v, want 22", got)
	}
}

func TestTextKeepsLineBreaksAndBreaksLongWords(t *testing.T) {
	newApp(t, look.Light)
	tests := []struct {
		name, content string
		width         float32
		lines         float32
	}{
		{"two lines", "one\ntwo", 500, 2},
		{"an empty line between", "one\n\ntwo", 500, 3},
		{"nothing", "", 500, 1},
		{"spaces", "   ", 500, 1},
		{"a no-break space", "aaaa aaaa\u00a0aaaa aaaa", 95, 3},
		{"no width yet", long, 0, 1},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			text := xwidget.NewText(xwidget.Body, tc.content)
			if got := text.HeightFor(tc.width) / 22; got != tc.lines {
				t.Errorf("%v lines, want %v", got, tc.lines)
			}
		})
	}
	word := xwidget.NewText(xwidget.Body, strings.Repeat("w", 200))
	if got := word.HeightFor(100); got < 22*20 {
		t.Errorf("a word of 200 letters is %v high at width 100", got)
	}
}

func TestNoWrappedLineIsWiderThanItsText(t *testing.T) {
	newApp(t, look.Light)
	rapid.Check(t, func(t *rapid.T) {
		content := rapid.StringMatching(`([A-Za-z£0-9,.]{1,14}[ \n]){0,30}`).Draw(t, "content")
		width := float32(rapid.IntRange(40, 600).Draw(t, "width"))
		text := xwidget.NewText(xwidget.Body, content)
		text.Resize(fyne.NewSize(width, text.HeightFor(width)))
		for _, o := range test.LaidOutObjects(text)[1:] {
			if w := o.MinSize().Width; w > width+1 {
				t.Fatalf("a line is %v wide in a text of %v", w, width)
			}
		}
	})
}

func TestLineIsCutWithAnEllipsis(t *testing.T) {
	newApp(t, look.Light)
	line := xwidget.NewLine(xwidget.Body, long)
	if got := line.HeightFor(200); got != 22 {
		t.Errorf("a line is %v high, want 22", got)
	}
	line.Resize(fyne.NewSize(200, 22))
	drawn := textOf(line)
	if !strings.HasSuffix(drawn, "…") || !strings.HasPrefix(drawn, "Amara Obi") {
		t.Errorf("the line reads %q", drawn)
	}
}
