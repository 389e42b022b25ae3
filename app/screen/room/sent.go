package room

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// sentRequest is a booking, with who pays in words for the host.
type sentRequest struct {
	bookings.BookingDetail
	pays    string
	notices []notice.Notice
}

func (s *screen) readSent(ctx context.Context, id core.ID) (b sentRequest, err error) {
	if b.BookingDetail, err = s.data.BookingDetail(ctx, id); err != nil {
		return b, err
	}
	pay, err := payment.ReadStay(ctx, s.data, &b.BookingDetail)
	if err != nil {
		return b, err
	}
	b.pays = strings.Join(pay.ForReader(true), " ")
	b.notices, err = s.data.Notices(ctx, id)
	return b, err
}

// loadSent reads the request that was sent from here, to say what happens next.
func (s *screen) loadSent(id core.ID) {
	c := s.desk.Window().Canvas()
	if c.Focused() == s.ask { // or Enter would open the same request again
		c.Unfocus()
	}
	ui.Load(s.desk.Work(), &s.request, func(ctx context.Context) (sentRequest, error) { return s.readSent(ctx, id) },
		func(b sentRequest, err error) {
			first := s.sent == nil
			s.sent = nil
			if err == nil && b.State.Open() {
				s.sent = &b
			}
			if first && s.sent != nil {
				s.stay.Dates = b.Dates
			}
			if s.loaded {
				s.show()
			}
			if first && s.sent != nil && xwidget.FocusIsFree(c) && c.Overlays().Top() == nil {
				c.Focus(s.booking)
			}
		})
}

// sentBanner says what was asked for and what happens next; empty if nothing was sent from here.
func (s *screen) sentBanner() fyne.CanvasObject {
	b := s.sent
	if b == nil {
		return nil
	}
	stay := b.Guest + " from " + listing.Dates(b.WholeStay())
	if b.State == core.StateConfirmed {
		return xwidget.NewBanner(xwidget.BannerSuccess, "This room is booked for "+stay, "")
	}
	if b.State == core.StateRequested && !b.Fold.Consent.IsZero() {
		return xwidget.NewBanner(xwidget.BannerWarning, "This room is not booked yet for "+stay, phonecall.OwnRoomWaits)
	}
	title := "You have requested this room for " + stay
	next := "The host has until " + b.Deadline.String() + " to answer. You can check for their answer on the Requests page."
	if b.State != core.StateRequested {
		return xwidget.NewBanner(xwidget.BannerSuccess, title, "Booking status: "+listing.Lower(standing.Word(b.State))+".")
	}
	call := slices.IndexFunc(b.notices, func(n notice.Notice) bool { return n.Current && n.Call != "" })
	if call < 0 {
		next += " If the host rarely uses Settle, send them a message to get a quicker answer."
	} else {
		n, phone := &b.notices[call], "Phone the host"
		if n.OthersPhone() {
			phone = n.Number()
		}
		next = "The host has until " + b.Deadline.String() + " to answer. " + n.Call + " " +
			phone + " and record their answer on the Requests page."
		if n.Email == "" && b.HostEmail == "" {
			return xwidget.NewBanner(xwidget.BannerSuccess, title, next)
		}
	}
	letter := b.MailToHost(s.desk.Me(), s.desk.Reference(), core.InstantOf(s.desk.Now()))
	letter.Pays = b.pays
	link, text := notice.MailToHost(b.notices, letter, core.InstantOf(s.desk.Now()))
	write := xwidget.NewIconButton(xwidget.Secondary, look.IconMail, "Email the host", func() { standing.WriteEmail(s.desk, "Email the host", link, text) })
	write.Compact = true
	return xwidget.VBox(look.Space8, xwidget.NewBanner(xwidget.BannerSuccess, title, next), xwidget.Flow(look.Space8, write))
}
