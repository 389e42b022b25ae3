package ui_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestToastOffersUndo(t *testing.T) {
	for _, how := range []string{"button", "Ctrl+Z"} {
		t.Run(how, func(t *testing.T) {
			b := newBench(t, everything, ui.InlineWork())
			n := 0
			b.Toast("Booking cancelled.", func() { n++ })
			expect.Contains(t, b.all(), "Booking cancelled. Undo")
			if how == "button" {
				b.click("Undo")
			} else {
				b.ctrl(fyne.KeyZ)
			}
			if n != 1 {
				t.Errorf("undone %d times, want 1", n)
			}
			expect.Lacks(t, b.all(), "Booking cancelled.")
		})
	}
}

func TestToastWithoutAnInverseOffersNoUndo(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Toast("Copied.", nil)
	expect.Contains(t, b.all(), "Copied.")
	expect.Lacks(t, b.all(), "Undo")
	b.press(fyne.KeyEscape)
	expect.Lacks(t, b.all(), "Copied.")
}

func TestFailShowsASentence(t *testing.T) {
	refused := core.Errorf(core.NotFree, "The room is taken from 7 December 2026. Choose other nights.")
	tests := []struct {
		name string
		err  error
		want string
	}{
		{"a refusal", refused, "The room is taken from 7 December 2026."},
		{"a wrapped refusal", fmt.Errorf("booking: %w", refused), "The room is taken from 7 December 2026."},
		{"anything else", errors.New("sql: no rows in result set"), "Something went wrong in Settle."},
		{"what the person cancelled", fmt.Errorf("export: %w", context.Canceled), ""},
		{"nothing", nil, ""},
	}
	first := newBench(t, everything, ui.InlineWork())
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			b := first.reopen(t)
			before := b.all()
			b.Fail(tc.err)
			if tc.want == "" {
				if b.all() != before {
					t.Errorf("says %q", b.all())
				}
				return
			}
			expect.Contains(t, b.all(), tc.want)
			expect.Lacks(t, b.all(), "sql:")
			b.click("Close this message")
			if b.all() != before {
				t.Errorf("after closing it: %q", b.all())
			}
		})
	}
}

func TestFailStandsOverAnOpenDialog(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Dialog("Decline", xwidget.NewText(xwidget.Body, "Why?"), ui.Verb{Text: "Decline", Kind: xwidget.Primary, Do: func() bool {
		b.Fail(core.Errorf(core.Refused, "It was withdrawn meanwhile."))
		return true
	}})
	b.click("Decline")
	expect.Contains(t, b.over(), "There is a problem It was withdrawn meanwhile.")
	b.click("Close")
	if b.top() != nil {
		t.Errorf("still open: %q", b.over())
	}
}

func TestAskIsAnswered(t *testing.T) {
	tests := []struct {
		name   string
		q      ui.Question
		answer func(*bench)
		yes    int
	}{
		{"the verb", ui.Question{Title: "Cancel it?", Verb: "Cancel booking", Keep: "Keep booking", Destructive: true}, func(b *bench) { b.click("Cancel booking") }, 1},
		{"the other", ui.Question{Title: "Cancel it?", Verb: "Cancel booking", Keep: "Keep booking", Destructive: true}, func(b *bench) { b.click("Keep booking") }, 0},
		{"Escape", ui.Question{Title: "Cancel it?", Verb: "Cancel booking", Keep: "Keep booking", Destructive: true}, func(b *bench) { b.press(fyne.KeyEscape) }, 0},
		{"Enter keeps what would be lost", ui.Question{Title: "Cancel it?", Verb: "Cancel booking", Keep: "Keep booking", Destructive: true}, func(b *bench) { b.press(fyne.KeyReturn) }, 0},
		{"Enter does what is harmless", ui.Question{Title: "Send it?", Verb: "Send"}, func(b *bench) { b.press(fyne.KeyReturn) }, 1},
		{"the other has a word of its own", ui.Question{Title: "Send it?", Verb: "Send"}, func(b *bench) { b.click("Not now") }, 0},
	}
	first := newBench(t, everything, ui.InlineWork())
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			b := first.reopen(t)
			n := 0
			b.Ask(tc.q, func() { n++ })
			expect.Contains(t, b.over(), tc.q.Title)
			tc.answer(b)
			if n != tc.yes || b.top() != nil {
				t.Errorf("answered yes %d times, want %d; still open: %v", n, tc.yes, b.top() != nil)
			}
		})
	}
}

func TestSheetAndDialogAreClosedByTheScreen(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	closeSheet := b.Sheet("Stays behind this number", xwidget.NewText(xwidget.Body, "Three stays"))
	expect.Contains(t, b.over(), "Three stays")
	closeSheet()
	closeDialog := b.Dialog("Change", xwidget.NewText(xwidget.Body, "Words"))
	expect.Contains(t, b.over(), "Words")
	closeDialog()
	closeDialog()
	if b.top() != nil {
		t.Error("still open")
	}
}

func TestGoingElsewhereClosesDialogsAndKeepsWhatWasSaid(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Dialog("Change", xwidget.NewText(xwidget.Body, "Words"))
	b.Toast("Room listed.", nil)
	b.Go(ui.To(ui.PageFind))
	b.at(ui.To(ui.PageFind))
	if b.top() != nil {
		t.Error("the dialog is still open")
	}
	expect.Contains(t, b.all(), "Room listed.")
}

func TestUnsavedWorkIsAskedAboutOnTheWayOut(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.page.unsaved = "The draft is not saved."
	b.ctrl(fyne.KeyK)
	b.typeIn("find a room")
	b.press(fyne.KeyReturn)
	b.at(ui.To(ui.PageHome))
	expect.Contains(t, b.over(), "The draft is not saved.")
	b.click("Leave page")
	b.at(ui.To(ui.PageFind))
}

// typeIn types where the keyboard is.
func (b *bench) typeIn(s string) {
	b.t.Helper()
	f := b.w.Canvas().Focused()
	if f == nil {
		b.t.Fatal("nothing has the keyboard")
	}
	for _, r := range s {
		f.TypedRune(r)
	}
}

func TestARefusedActIsReportedOnce(t *testing.T) {
	b := newBench(t, core.RoleVolunteer, ui.InlineWork())
	b.Act(rooms.SetListingState{Room: b.scheme.Room(b.scheme.Member("Hana Host")), To: core.RoomPaused}, "Room paused.", nil)
	expect.Lacks(t, b.all(), "Room paused.")
	expect.Equal(t, strings.Count(b.all(), "The host has not claimed this room yet"), 1, b.all())
}
