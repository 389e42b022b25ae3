package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestTextFieldTakesText(t *testing.T) {
	var got string
	f := xwidget.NewTextField("Name")
	f.MaxLength = 5
	f.OnChanged = func(s string) { got = s }
	w := show(t, xwidget.VBox(0, f), 300, 80)
	w.Canvas().FocusNext()
	typed(w, "Amara Obi")
	if f.Text() != "Amara" || got != "Amara" {
		t.Errorf("the field has %q and told %q, want no more than 5 characters", f.Text(), got)
	}
	got = "untouched"
	f.SetText("Siân Rees")
	if f.Text() != "Siân " || got != "untouched" {
		t.Errorf("after SetText the field has %q and told %q", f.Text(), got)
	}
	if h := f.Size().Height; h != look.InputHeight {
		t.Errorf("the field is %v high, want %v", h, look.InputHeight)
	}
}

func TestTextFieldSubmitsAndBlurs(t *testing.T) {
	var submitted string
	blurred := 0
	f := xwidget.NewTextField("")
	f.OnSubmitted = func(s string) { submitted = s }
	f.OnBlur = func() { blurred++ }
	f.Refresh()
	w := show(t, xwidget.VBox(0, f, xwidget.NewButton(xwidget.Primary, "Go", nil)), 300, 120)
	w.Canvas().FocusNext()
	typed(w, "GU2")
	press(w, fyne.KeyReturn)
	if submitted != "GU2" || blurred != 1 {
		t.Errorf("on Enter it submitted %q and counted %d times", submitted, blurred)
	}
	w.Canvas().FocusNext()
	if submitted != "GU2" || blurred != 2 {
		t.Errorf("submitted %q and blurred %d times", submitted, blurred)
	}
}

func TestTextAreaCountsAndLetsTabPass(t *testing.T) {
	f := xwidget.NewTextArea(3, 20)
	w := show(t, xwidget.VBox(0, f), 400, 200)
	w.Canvas().FocusNext()
	typed(w, "Twelve chars")
	if s := textOf(f); !strings.Contains(s, "You have 8 characters left") {
		t.Errorf("the area shows %q", s)
	}
	typed(w, "1234567")
	if s := textOf(f); !strings.Contains(s, "You have 1 character left") {
		t.Errorf("the area shows %q", s)
	}
	if tab, ok := focused(w).(fyne.Tabbable); !ok || tab.AcceptsTab() {
		t.Error("the area keeps Tab to itself")
	}
}

func TestTheWheelMovesThePageAlsoOverAField(t *testing.T) {
	field, area := xwidget.NewTextField(""), xwidget.NewTextArea(3, 400)
	for name, f := range map[string]*xwidget.TextField{"one line": field, "several lines": area} {
		t.Run(name, func(t *testing.T) {
			page := xwidget.NewScroll(xwidget.VBox(400, f, xwidget.NewText(xwidget.Body, "The end")))
			w := show(t, page, 300, 200)
			over := fyne.NewPos(40, 12)
			test.Scroll(w.Canvas(), over, 0, -8)
			if page.Offset() != 8 {
				t.Errorf("the page moved by %v, want 8", page.Offset())
			}
			w.Canvas().Focus(f.FocusTarget())
			before := page.Offset()
			test.Scroll(w.Canvas(), over, 0, -8)
			if moved := page.Offset() != before; moved != (f == field) {
				t.Errorf("with the keyboard in the field, the page went from %v to %v", before, page.Offset())
			}
		})
	}
}

func TestEditingShortcutsReachTheField(t *testing.T) {
	f := xwidget.NewTextField("")
	f.MaxLength = 12
	w := show(t, xwidget.VBox(0, f), 300, 80)
	w.Canvas().FocusNext()
	clip := test.NewClipboard()
	clip.SetContent("A room of your own")
	into := focused(w).(fyne.Shortcutable)
	into.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: fyne.KeyModifierControl})
	into.TypedShortcut(&fyne.ShortcutPaste{Clipboard: clip})
	if f.Text() != "A room of yo" {
		t.Errorf("after pasting the field has %q, want the 12 characters that fit", f.Text())
	}
	into.TypedShortcut(&fyne.ShortcutSelectAll{})
	press(w, fyne.KeyBackspace)
	if f.Text() != "" {
		t.Errorf("after deleting all the field has %q", f.Text())
	}
}
