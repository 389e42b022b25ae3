package booking_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
)

func TestOneCallCoversEveryNotice(t *testing.T) {
	s := byPhone(t).confirmed()
	shown := uitest.Painted(s.open(s.Founder).Page())
	expect.Equal(t, strings.Count(shown, "Please phone"), 2, shown)
	expect.Equal(t, strings.Count(shown, "It is confirmed."), 1, shown)
}

func TestTheTextForTheHostNamesNobody(t *testing.T) {
	s := withHost(t).requested()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Email the host")
	email := dialog(t, d, "Email the host")
	uitest.Wants(t, email, "Hello Amara,", "Could a nurse stay with you for 28 nights?", "Rent: £96 a week")
	uitest.Lacks(t, email, "Ngozi", "Adeyemi")
	uitest.Answer(t, d, "Copy text")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "Please answer by")
	opened := uitest.Opened(t)
	uitest.Answer(t, d, "Open in your email program")
	expect.Len(t, *opened, 1)
}
