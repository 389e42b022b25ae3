package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
)

func messageBox(d *uitest.Desk) *xwidget.TextField {
	return uitest.Find(d.Page(), func(f *xwidget.TextField) bool { return f.Placeholder != "" })
}

func TestMessagesAreReadWrittenAndNotLost(t *testing.T) {
	const welcome = "Welcome from all of us"
	s := withHost(t).confirmed().withMessages()
	d, screen := s.show(s.Founder, s.Founder.Store, s.route())
	uitest.Wants(t, d.Page(), "Does she need a parking space?", "You, 5 January 2027, 09:00")
	box := messageBox(d)
	box.SetText(welcome)
	uitest.Unfold(d.Page())
	expect.Contains(t, screen.(ui.Leaver).Leave(), "Your message has not been sent yet.")

	s.Do(s.host, bookings.RecordRightToRent{Booking: s.id, ByHost: true, Unlimited: true})
	uitest.Return(screen)
	uitest.Wants(t, d.Page(), "Amara Obi recorded a right to rent check on 5 January 2027")
	expect.Equal(t, messageBox(d) == box, true)
	expect.Equal(t, box.Text(), welcome)

	uitest.Press(t, d, "Send")
	uitest.Wants(t, s.open(s.host).Page(), welcome)
	expect.Equal(t, box.Text(), "")
	expect.Equal(t, screen.(ui.Leaver).Leave(), "")
	uitest.Press(t, d, "Send")
	expect.Len(t, d.Done, 1, "an empty message is not sent")

	d.Do = func(command.Command) (command.Receipt, error) { return command.Receipt{}, errDamaged }
	box.SetText("once more")
	uitest.Press(t, d, "Send")
	expect.Len(t, d.Failed, 1)
	expect.Equal(t, box.Text(), "once more")
	d.Failed = nil
}
