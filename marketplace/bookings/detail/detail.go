// Package detail puts a booking's page together. contact.go decides who sees the address and the host's number.
package detail

import (
	"cmp"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Records is the store.
type Records interface {
	command.Lookups
	Rent() *payment.Desk
	// Device is this computer.
	Device() core.DeviceID
	// Guardians names an organisation's Freedom to Speak Up guardians.
	Guardians(org string) []string
	// PartyNames returns the name, or else the alias, of each guest who has either.
	PartyNames(guests []core.ID) []string
	// PlannedArrival only has the fields that a guest's gaps depend on.
	PlannedArrival(guest core.ID) *core.Arrival
	// OpenPairings returns a guest's that the user may see.
	OpenPairings(guest core.ID) []volunteers.PairingRow
	AddressOf(home core.ID) string
}

type page struct {
	command.Desk
	store   Records
	room    *core.Room
	booking *core.Booking
	detail  bookings.BookingDetail
}

// Of returns a booking's page, as the user may see it. The store has checked that they may see its row.
func Of(store Records, row bookings.BookingRow, room *core.Room, b *core.Booking) bookings.BookingDetail {
	p := page{Desk: command.DeskOf(store.View()), store: store, room: room, booking: b}
	p.detail = bookings.BookingDetail{BookingRow: row, Fold: *b}
	p.addTerms()
	p.addWhatToDo()
	p.addClearance()
	p.addNames()
	p.addContact()
	p.addMovedGuests()
	p.addSteps()
	return p.detail
}

// HistoryOf is Of with only the booking's steps, and who recorded it.
func HistoryOf(store Records, row bookings.BookingRow, b *core.Booking) bookings.BookingDetail {
	p := page{Desk: command.DeskOf(store.View()), store: store, booking: b}
	p.detail = bookings.BookingDetail{BookingRow: row, Fold: *b}
	p.addSteps()
	return p.detail
}

func (p *page) addTerms() {
	d, r, b := &p.detail, p.room, p.booking
	d.Total, d.StaysOn = nights.TotalRent(b), r.StaysOn(b)
	d.AvgWeek = p.Sys.AverageUnder(b.Cap, b.Area, b.Included)
	d.AvgFrom = nights.OriginUnder(p.Sys, b.Cap, b.Area)
	d.Occupier, d.CheckedUntil = r.Facts.Shared, r.CheckedUntil
	d.Provider = p.store.Rent().Provider(r)
	d.KeptDays = p.Sys.Retention(b.Facts.GuestOrg)
	d.KeptHere = !r.Keeper.IsZero() && r.Keeper == p.store.Device()

	check := bookings.RightToRentOf(r, b, p.Now)
	d.RTRFrom, d.RTRNeeded = check.From, check.Needed
	if d.State.In(core.StateDraft, core.StateRequested, core.StateAccepted) {
		d.Tenancy = rooms.TenancyWarning(r, p.Today)
	}
}

// addWhatToDo adds the user's actions, and what the guests' leads should check.
func (p *page) addWhatToDo() {
	var err error
	d := &p.detail
	if !p.Me.Person.IsZero() {
		d.Actions, err = bookings.AllowedActions(p.View, p.room, p.booking)
		p.store.Keep(err)
	}
	if !p.ActsFor(p.booking.Facts.GuestOrg) {
		return
	}

	if d.State.In(core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed) {
		d.Cautions, err = bookings.Cautions(p.View, p.room, p.booking)
		p.store.Keep(err)
	}
	if len(d.Cautions) > 0 {
		unchecked, err := bookings.ToCheck(p.View, p.room, p.booking)
		p.store.Keep(err)
		d.MayCheck = len(unchecked) > 0 && d.State != core.StateDraft
	}
	if d.State.Open() {
		d.NeedsNow, err = guests.PartyNeedsNow(p.View, p.booking)
		p.store.Keep(err)
	}
}

// addClearance adds whether an open booking's room is cleared, or else a safety reason that only an incident holds.
func (p *page) addClearance() {
	d := &p.detail
	if !d.State.Open() {
		wasUnsafe, err := safety.Guards{}.EndedForSafety(p.View, d.Booking)
		p.store.Keep(err)
		if wasUnsafe {
			d.Fold.Reason = core.ReasonSafety
		}
		return
	}

	clearance, err := command.RoomClearance(p.View, p.room)
	p.store.Keep(err)
	d.Clearance = clearance
	if !p.booking.ConfirmedAt.IsZero() || p.room.HostPerson() == p.Me.Person {
		d.Clearance.Unapproved = ""
	}
}

func (p *page) addNames() {
	d, b := &p.detail, p.booking
	successor, err := leaver.ContactFor(p.View, b.Facts.Lead, b.Facts.GuestOrg)
	p.store.Keep(err)
	d.LeadName = p.store.PersonName(cmp.Or(successor.Person, b.Facts.Lead))
	d.Guardians = p.store.Guardians(b.Facts.GuestOrg)
	if keeper := p.Sys.Devices[p.room.Keeper]; keeper != nil {
		d.KeeperName = p.store.PersonName(keeper.Person)
	}

	d.Note = p.opened(b.NamesIn())[core.FieldNote]
	d.Names, err = p.View.Index().GuestNames(b)
	p.store.Keep(err)
	if len(d.Names) == 0 {
		d.Names = p.store.PartyNames(b.Facts.People)
	}
}

// addMovedGuests adds the guests who have changed organisation since the booking was made.
func (p *page) addMovedGuests() {
	d := &p.detail
	for _, guest := range p.booking.Guests() {
		org := p.store.PlannedArrival(guest).Facts.Org
		hasMoved := org != "" && p.Sys.OrgOn(org, p.Today) != p.Sys.OrgOn(d.GuestOrg, p.Today)
		mayKnow := d.State.Open() || p.ActsFor(d.GuestOrg) || p.ActsFor(org)
		if hasMoved && mayKnow {
			d.MovedGuests = append(d.MovedGuests, guests.MovedGuest{Arrival: guest, Org: org, Mine: p.ActsFor(org)})
		}
	}
}

// addSteps adds the history, with names.
func (p *page) addSteps() {
	d := &p.detail
	d.RecordedBy = p.store.PersonName(p.booking.RecordedBy)
	for _, step := range d.Fold.Trail {
		row := bookings.StepRow{At: step.At, Who: cmp.Or(p.whoTook(step), "Someone"), What: step.What}
		if d.Fold.Clashed() && step == d.Fold.Ending() {
			row.Who, row.What = "Settle", "found the nights taken"
		}
		d.Steps = append(d.Steps, row)
	}
}

// whoTook prefers the person whose decision a computer carried out.
func (p *page) whoTook(step core.Step) string {
	name := p.store.PersonName(step.By)
	isComputer, err := members.IsComputer(p.View, step.By, name)
	p.store.Keep(err)
	switch {
	case !step.DecidedBy.IsZero() && (isComputer || p.Sys.WasNamed(step.Ref.Device)):
		return p.store.PersonName(step.DecidedBy)
	case isComputer:
		return "Settle"
	}
	return name
}
