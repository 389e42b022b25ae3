package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestSelectByKeyboard(t *testing.T) {
	tests := []struct {
		name string
		keys func(w fyne.Window)
		want string
	}{
		{"down and Enter", func(w fyne.Window) { press(w, fyne.KeyDown); press(w, fyne.KeyDown, fyne.KeyReturn) }, "sash"},
		{"Escape chooses nothing", func(w fyne.Window) { press(w, fyne.KeySpace); press(w, fyne.KeyDown, fyne.KeyEscape) }, "sabp"},
		{"typing searches", func(w fyne.Window) { typed(w, "a"); typed(w, "shf"); press(w, fyne.KeyReturn) }, "ash"},
		{"typing searches the notes too", func(w fyne.Window) { typed(w, "e"); typed(w, "psom"); press(w, fyne.KeyReturn) }, "est"},
		{"nothing matches", func(w fyne.Window) {
			typed(w, "z")
			typed(w, "zz")
			press(w, fyne.KeyReturn)
			press(w, fyne.KeyEscape)
		}, "sabp"},
		{"the end of the list", func(w fyne.Window) {
			press(w, fyne.KeySpace)
			press(w, fyne.KeyPageDown, fyne.KeyPageDown, fyne.KeyReturn)
		}, "fcs"},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			s := trusts()
			s.SetValue("sabp")
			w := show(t, xwidget.VBox(0, s), 400, 600)
			w.Canvas().FocusNext()
			tc.keys(w)
			if s.Value() != tc.want {
				t.Errorf("chose %q, want %q", s.Value(), tc.want)
			}
			if w.Canvas().Overlays().Top() != nil || focused(w) != fyne.Focusable(s) {
				t.Error("the list is still open, or the keyboard is not back")
			}
		})
	}
}

func TestShortSelectJumpsToWhatIsTyped(t *testing.T) {
	changed := ""
	s := xwidget.NewSelect("Any", xwidget.Options("Any", "Double", "Single", "Studio", "Twin"), func(o xwidget.Option) { changed = o.Label })
	w := show(t, xwidget.VBox(0, s), 400, 600)
	w.Canvas().FocusNext()
	press(w, fyne.KeySpace)
	typed(w, "s")
	typed(w, "s")
	press(w, fyne.KeyReturn)
	if s.Value() != "Studio" || changed != "Studio" {
		t.Errorf("chose %q and told %q, want the second with S", s.Value(), changed)
	}
}

func TestSelectByMouse(t *testing.T) {
	s := xwidget.NewSelect("Any", xwidget.Options("Any", "Double", "Single"), nil)
	w := show(t, xwidget.VBox(0, s), 400, 600)
	test.Tap(s)
	test.TapCanvas(w.Canvas(), fyne.NewPos(60, 40+4+4+60)) // the second of rows 40 high
	if s.Value() != "Double" {
		t.Errorf("chose %q, want Double", s.Value())
	}
	test.Tap(s)
	test.TapCanvas(w.Canvas(), fyne.NewPos(390, 590))
	if w.Canvas().Overlays().Top() != nil || s.Value() != "Double" {
		t.Error("a click outside does not close the list, or chooses")
	}
	s.Disable()
	test.Tap(s)
	if w.Canvas().Overlays().Top() != nil {
		t.Error("a disabled select opens")
	}
}

func TestSelectKeepsItsChoiceAmongNewOptions(t *testing.T) {
	newApp(t, look.Light)
	s := xwidget.NewSelect("Any", xwidget.Options("A", "B"), nil)
	s.SetValue("B")
	s.SetOptions(xwidget.Options("B", "C"))
	if s.Value() != "B" || s.Selected != 0 {
		t.Errorf("value %q at %d", s.Value(), s.Selected)
	}
	s.SetOptions(xwidget.Options("C"))
	if s.Value() != "" || s.AccessibilityLabel() != "Any" {
		t.Errorf("a choice that is gone leaves %q, shown as %q", s.Value(), s.AccessibilityLabel())
	}
}

func TestTabTakesTheHighlightedOptionAndMovesOn(t *testing.T) {
	lookup := func() xwidget.Input {
		l := xwidget.NewLookup("A place", func(typed string) []xwidget.Option {
			if typed == "" {
				return towns[:2]
			}
			return townsFor(typed)
		}, nil)
		l.SetChosen(towns[3])
		return l
	}
	for _, c := range []struct {
		input       xwidget.Input
		typed, want string
	}{
		{trusts(), "Frim", "Frimley Health"},
		{trusts(), "Nrus", "Choose a trust"},
		{xwidget.NewSelect("", xwidget.Options("Double", "Single"), nil), "s", "Single"},
		{lookup(), "gu2", "GU2"},
		{lookup(), "Nrus", "Heathrow"},
		{lookup(), "", "Heathrow"},
	} {
		next := xwidget.NewTextField("")
		w := show(t, xwidget.VBox(0, c.input, next), 400, 600)
		w.Canvas().FocusNext()
		press(w, fyne.KeySpace)
		typed(w, c.typed)
		expect.Equal(t, focused(w).(fyne.Tabbable).AcceptsTab(), true)
		press(w, fyne.KeyTab)
		typed(w, "1")
		expect.Equal(t, c.input.(fyne.Accessible).AccessibilityLabel(), c.want)
		expect.Equal(t, next.Text(), "1")
	}
}

func TestAnEmptyListIgnoresKeys(t *testing.T) {
	s := trusts()
	w := show(t, xwidget.VBox(0, s), 400, 600)
	s.Tapped(nil)
	typed(w, "Nrus")
	w.Canvas().FocusNext()
	typed(w, "1")
	press(w, fyne.KeyDown, fyne.KeyEnd, fyne.KeyReturn)
	expect.Equal(t, s.Value(), "")
}

func TestSelectTakesTheOptionShownIfOptionsChangeMeanwhile(t *testing.T) {
	s := xwidget.NewSelect("", xwidget.Options("Single", "Twin"), nil)
	w := show(t, xwidget.VBox(0, s), 400, 600)
	s.Tapped(nil)
	s.SetOptions(xwidget.Options("Double", "Single", "Twin"))
	press(w, fyne.KeyReturn)
	expect.Equal(t, s.Value(), "Single")
}

func TestTheRestOfAMistypedWordChoosesNothingElse(t *testing.T) {
	s := xwidget.NewSelect("Any", xwidget.Options("Any", "Nurse", "Refugee", "Student"), nil)
	w := show(t, xwidget.VBox(0, s), 400, 600)
	w.Canvas().FocusNext()
	for _, letter := range "Nrus" {
		typed(w, string(letter))
	}
	press(w, fyne.KeyReturn)
	if s.Value() != "Nurse" {
		t.Errorf("chose %q, want Nurse", s.Value())
	}
}

func TestAShortListFindsFamilyNamesAndWholeNames(t *testing.T) {
	for text, want := range map[string]string{"Nguyen": "Phượng Nguyễn", "Ben Obi": "Ben Obi"} {
		s := xwidget.NewSelect("", xwidget.Options("Nia Obi", "Ben Adams", "Ben Obi", "Phượng Nguyễn"), nil)
		w := show(t, xwidget.VBox(0, s), 400, 600)
		w.Canvas().FocusNext()
		for _, letter := range text {
			if letter == ' ' {
				press(w, fyne.KeySpace)
			}
			typed(w, string(letter))
		}
		press(w, fyne.KeyReturn)
		expect.Equal(t, s.Value(), want)
	}
}

func TestAChoiceWithoutAMatchSaysSo(t *testing.T) {
	s := xwidget.NewSelect("Choose", xwidget.Options("Ash", "Birch", "Cedar", "Elm", "Fir", "Holly", "Juniper", "Larch", "Oak"), nil)
	w := show(t, xwidget.VBox(0, s), 400, 500)
	test.Tap(s)
	if strings.Contains(textOf(top(w)), "No results found") {
		t.Error("it says so at once")
	}
	typed(w, "palm")
	if !strings.Contains(textOf(top(w)), "No results found") {
		t.Errorf("the list says %q", textOf(top(w)))
	}
}
