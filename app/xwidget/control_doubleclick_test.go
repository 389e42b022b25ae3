package xwidget_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func mergeClicks(t *testing.T) *handClock {
	newApp(t, look.Light)
	clock := &handClock{}
	t.Cleanup(xwidget.MergeDoubleClicks(clock.after))
	return clock
}

func clickAt(x float32) *fyne.PointEvent {
	return &fyne.PointEvent{AbsolutePosition: fyne.NewPos(x, 20)}
}

func TestADoubleClickDoesNotPressTheButtonThatReplacesTheFirst(t *testing.T) {
	tests := map[string]struct {
		pause   time.Duration
		pauses  int
		second  *fyne.PointEvent
		repeats bool
		want    int
	}{
		"at once":                   {second: clickAt(20), want: 1},
		"with a slip":               {second: clickAt(23), pause: 100 * time.Millisecond, pauses: 3, want: 1},
		"while the window was busy": {second: clickAt(20), pause: 2 * time.Second, pauses: 1, want: 1},
		"after half a second":       {second: clickAt(20), pause: 100 * time.Millisecond, pauses: 5, want: 2},
		"elsewhere":                 {second: clickAt(40), want: 2},
		"by key":                    {want: 2},
		"by screen reader":          {second: &fyne.PointEvent{}, want: 2},
		"on an arrow":               {second: clickAt(20), repeats: true, want: 2},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			clock, presses := mergeClicks(t), 0
			first := xwidget.NewButton(xwidget.Primary, "They said yes", func() { presses++ })
			first.Repeats = tc.repeats
			first.Tapped(clickAt(20))
			expect.Equal(t, presses, 1)
			for range tc.pauses {
				clock.advance(tc.pause)
			}
			xwidget.NewButton(xwidget.Primary, "They said yes", func() { presses++ }).Tapped(tc.second)
			expect.Equal(t, presses, tc.want)
		})
	}
}

func TestADoubleClickLeavesTheFocusWhereOneClickPutsIt(t *testing.T) {
	clock := mergeClicks(t)
	wanted, beneath := xwidget.NewTextField(""), xwidget.NewTextField("")
	c := followed(t, xwidget.VBox(0, wanted, beneath), 400)
	xwidget.NewButton(xwidget.Primary, "Edit", func() { c.Focus(wanted.FocusTarget()) }).Tapped(clickAt(20))
	beneath.FocusTarget().(desktop.Mouseable).MouseDown(&desktop.MouseEvent{PointEvent: *clickAt(20)})
	c.Unfocus() // as Fyne does
	clock.advance(time.Second)
	test.Type(c.Focused(), "Ann")
	expect.Equal(t, wanted.Text(), "Ann")
}

func TestEveryTappedMethodIgnoresASecondClick(t *testing.T) {
	method, source := regexp.MustCompile(`(?ms)^func \(\w+ \*(\w+)\) Tapped\([^\n]*\{\n.*?^\}`), os.DirFS("..")
	checked := 0
	err := fs.WalkDir(source, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(source, path)
		if err != nil {
			return err
		}
		for _, found := range method.FindAllStringSubmatch(string(text), -1) {
			checked++
			if found[1] != "headerGuard" && !strings.Contains(found[0], "SecondClick(ev)") { // which only passes clicks on
				t.Errorf("%s: %s.Tapped must start with SecondClick", path, found[1])
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if checked == 0 {
		t.Error("found no Tapped methods")
	}
}
