package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestARightClickCopiesWhatThePageAllows(t *testing.T) {
	for _, tc := range []struct {
		allowed    xwidget.Copyable
		text, want string
	}{
		{xwidget.CopyAnything, "12 Example Road", "12 Example Road"},
		{xwidget.CopyAnything, "=1+1", "'=1+1"},
		{xwidget.CopyContacts, "Email ann.o'lee@example.org.", "ann.o'lee@example.org"},
		{xwidget.CopyContacts, "Phone 07700 900123 2 days before", "07700 900123"},
		{xwidget.CopyContacts, "Ann · +44 (0)7700 900123", "+44 (0)7700 900123"},
		{xwidget.CopyContacts, "Worried since 2027-01-05 06:30", ""},
		{xwidget.CopyNothing, "Phone 07700 900123", ""},
	} {
		page := xwidget.VBox(0, xwidget.NewText(xwidget.Body, "Above"), xwidget.NewText(xwidget.Body, tc.text))
		holder := xwidget.HoldPages(page, func() xwidget.Copyable { return tc.allowed }, nil)
		w, clipboard := show(t, holder, 600, 400), fyne.CurrentApp().Clipboard()
		clipboard.SetContent("")
		holder.TappedSecondary(&fyne.PointEvent{Position: fyne.NewPos(10, 30)})
		if menu := w.Canvas().Focused(); menu != nil {
			menu.TypedKey(key(fyne.KeyReturn))
		}
		expect.Equal(t, clipboard.Content(), tc.want, tc.text)
		holder.Release()
		xwidget.CloseOverlays(w.Canvas())
	}
}
