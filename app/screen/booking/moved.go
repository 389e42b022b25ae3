package booking

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// readMoved finds out whether there is a move to record. A guest's former trust cannot arrange one itself.
func (s *screen) readMoved(ctx context.Context, b *pageData) error {
	if !slices.Contains(b.Actions, core.ActMove) {
		return nil
	}
	formerTrust := len(b.MovedGuests) > 0 && !standing.MayRehouse(&b.BookingDetail, s.desk.Me())
	rows, err := s.agreedBookings(ctx, &b.BookingDetail)
	b.moveAgreed = slices.ContainsFunc(rows, func(r bookings.BookingRow) bool {
		cutsShort := b.Dates.From < r.Dates.From && r.Dates.From < b.Dates.To
		return r.Booking != b.Booking && !b.stopped[r.Booking] && (formerTrust || cutsShort)
	})
	if formerTrust && !b.moveAgreed {
		b.Actions = slices.DeleteFunc(b.Actions, func(a core.BookingAction) bool { return a == core.ActMove })
	}
	return err
}

func (s *screen) mayRehouse() bool { return standing.MayRehouse(&s.b.BookingDetail, s.desk.Me()) }

// ownGuest returns the first guest whose record the user manages, or zero.
func (s *screen) ownGuest() core.ID {
	for _, id := range s.b.Fold.Guests() {
		if s.manages(id) {
			return id
		}
	}
	return core.ID{}
}

func (s *screen) manages(guest core.ID) bool {
	for _, moved := range s.b.MovedGuests {
		if moved.Arrival == guest {
			return moved.Mine
		}
	}
	_, guestSide := s.sides()
	return guestSide
}

// guestOrgs names the trusts where the guests are now.
func (s *screen) guestOrgs() (names []string) {
	if len(s.b.MovedGuests) == 0 || len(s.b.MovedGuests) < len(s.b.Fold.Guests()) {
		names = append(names, s.orgs.Name(s.b.GuestOrg))
	}
	for _, g := range s.b.MovedGuests {
		if name := s.orgs.Name(g.Org); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// movedBanners say which trust each guest has moved to, and who does what now.
func (s *screen) movedBanners() (all []fyne.CanvasObject) {
	for _, g := range s.b.MovedGuests {
		who := s.guest()
		if len(s.b.Fold.Facts.People) > 1 {
			who = s.b.Fold.AdultName(slices.Index(s.b.Fold.Facts.People, g.Arrival)+1, s.b.Names)
		}
		var ways []command.Way
		if g.Mine && len(s.guestOrgs()) == 1 && !s.b.Clearance.Stopped && s.b.State.In(core.StateConfirmed, core.StateArrived) {
			ways = append(ways, bookings.TakeOverWay(&s.b.Fold, s.b.Room, s.today()))
		}
		title := who + " has moved to " + s.orgs.Name(g.Org)
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, title, s.whoDoesWhat(), ui.WayButtons(s.desk, ways)...))
	}
	return all
}

func (s *screen) whoDoesWhat() string {
	manages := s.orgs.Name(s.b.GuestOrg) + " still manages this booking, and pays any rent that it agreed to pay. "
	switch _, guestSide := s.sides(); {
	case !s.b.State.Open():
		return "If they need another room, their new trust will arrange it."
	case !guestSide && !s.ownGuest().IsZero():
		return manages + "To change it, ask a lead there or a coordinator. Your trust sends the arrival pack, and finds " +
			"another room if one is needed."
	case !guestSide:
		return manages + "The booking has not changed."
	case len(s.guestOrgs()) > 1:
		return manages + "Each guest’s own trust sends their arrival pack, and finds another room if they need one."
	}
	return manages + "The new trust sends the arrival pack, and finds another room if one is needed."
}

// prompt returns words that ask for something to be recorded, if the user can record it.
func (s *screen) prompt(words string) string {
	if host, guest := s.sides(); !host && !guest {
		return ""
	}
	return words
}

// afterRequest says who records the move to another room.
func (s *screen) afterRequest() string {
	if _, guest := s.sides(); !guest && len(s.b.MovedGuests) > 0 {
		return "When the host accepts, ask a lead at " + s.orgs.Name(s.b.GuestOrg) + " to record the move."
	}
	return "When the host accepts, move the guest to that room."
}
