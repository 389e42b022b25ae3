package caution

import (
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
)

const checkPayer = " If that is wrong, select “More”, then “Change who pays” on the new booking."

// requestTerms says who pays for the request among some drafts, unless it is the trust's default as usual.
func (c *checker) requestTerms(drafts []core.Draft) error {
	var instead core.ID
	if move, _ := drafted[*core.MovePlanned](drafts); move != nil {
		instead = move.Instead
	}
	if request, _ := drafted[*core.BookingRequested](drafts); request != nil {
		return c.keptTerms(&request.Facts, instead)
	}
	if past, _ := drafted[*core.StayNoted](drafts); past != nil && c.Actor().Roles.Has(core.RoleLead|core.RoleCoordinator) {
		return c.keptTerms(&past.Facts, instead)
	}
	return nil
}

// keptTerms says nothing about the terms of a booking that the lead chose to replace, because those are not in doubt.
func (c *checker) keptTerms(request *core.BookingFacts, instead core.ID) error {
	var ofRoom core.PaymentTerms
	for i, guest := range request.People {
		next, err := bookings.ContinuationOf(c, request, guest, instead)
		if err != nil {
			return err
		}
		if i == 0 && next.Keeps {
			ofRoom = next.Left
		}
		var words string
		switch hadOwn := next.Agreed.Terms.Payer != core.PayerUnset; {
		case hadOwn && !next.Keeps:
			words = " has another booking on which " + next.Agreed.Terms.PayerWords() + ". That will not apply to this one."
		case hadOwn && next.Agreed.Booking != instead:
			words = " keeps the terms of their other booking, so " + next.Left.PayerWords() + " here."
		case next.Agreed.Booking.IsZero() && ofRoom.Payer != core.PayerUnset:
			words = " will have the same terms as the first guest, so " + ofRoom.PayerWords() + "."
		default:
			continue
		}
		name, err := c.nameOf(guest)
		if err != nil {
			return err
		}
		c.add(Read, name+words+checkPayer)
	}
	return nil
}

func (c *checker) nameOf(guest core.ID) (string, error) {
	a, err := c.Arrival(guest)
	if err != nil {
		return "", err
	}
	opened, err := a.Opened(c.Opened)
	if name := strings.TrimSpace(opened[core.FieldGivenName] + " " + opened[core.FieldFamilyName]); name != "" {
		return name, err
	}
	return "This guest", err
}

// changingPayer says who may have paid and names the other parts of the stay, unless only the deposit changes.
func (c *checker) changingPayer(set payment.Set, drafts []core.Draft) error {
	if len(drafts) == 0 || set.Booking.IsZero() || set.DepositOnly {
		return nil
	}
	r, b, err := c.booking(set.Booking)
	if err != nil {
		return err
	}
	if err := c.paidAlready(b.Facts.GuestOrg, b.WholeStay().From, drafts[0].Fact); err != nil {
		return err
	}
	return c.otherParts(r, b, false)
}

func (c *checker) changingDefault(drafts []core.Draft) error {
	set, _ := drafted[*core.PaymentDefaultSet](drafts)
	if set == nil {
		return nil
	}
	return c.paidAlready(set.Org, set.From, set)
}

// paidAlready warns if terms that apply from a night give past nights another payer.
func (c *checker) paidAlready(org string, from core.Date, terms core.Fact) error {
	view, ok := command.ViewAs[payment.View](c)
	if !ok || from >= c.today() {
		return nil
	}
	books, err := view.PaymentBooks(org)
	if err != nil {
		return err
	}
	now := core.Clock(c.Now().UnixMilli()) << 16
	c.add(Read, books.PaidAlready(&core.Entry{Clock: now, Fact: terms}))
	return nil
}

// nearby is how many nights a wrongly dated move can leave between two parts of a stay.
const nearby = 14

// otherParts names the bookings that continue a stay or lead up to it. A host only hears of those in the same room.
func (c *checker) otherParts(r *core.Room, b *core.Booking, sameRoom bool) error {
	_, leads := r.Sides(c.System(), b, c.Actor(), c.today())
	around, _ := nights.Counted(b, c.now())
	around.From, around.To = around.From-nearby, around.To+nearby
	var others []core.ID
	err := c.eachPlan(b, func(_ *core.Arrival, beds []command.PlannedBed) {
		for _, bed := range beds {
			if bed.Booking != b.ID && (bed.Room == r.ID || leads && !sameRoom) {
				others = append(others, bed.Booking)
			}
		}
	})
	for _, id := range others {
		room, other, err := c.booking(id)
		if err != nil {
			return err
		}
		where := "another room"
		if room.ID == r.ID {
			where = "this room"
		}
		if nights, _ := nights.Counted(other, c.now()); nights.Overlaps(around) {
			c.add(Read, "This stay has another booking in "+where+", from "+nights.String()+", at "+other.Week.Week()+". "+
				"Check whether it needs correcting too.")
		}
	}
	return err
}
