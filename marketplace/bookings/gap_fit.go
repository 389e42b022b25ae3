package bookings

import (
	"cmp"
	"slices"
	"strconv"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// MisfitOf returns one gap for all that has come to count against a booking, and the guests who have it, if any.
func MisfitOf(v command.View, r *core.Room, b *core.Booking) (command.Gap, []core.ID, error) {
	objections, err := Objections(v, r, b)
	if len(objections) > 0 {
		return guests.Misfit(objections[0].Cause, b.ID, b.Dates, core.StartOf(b.Dates.To)), b.Guests(), err
	}
	if err != nil {
		return command.Gap{}, nil, err
	}
	short, err := guests.ShortfallOf(v, r, b)
	if err != nil || short.Gap(b).Kind == 0 || b.State == core.StateRequested && !short.TooSmall { // confirming warns of needs
		return command.Gap{}, nil, err
	}
	guests, err := short.Affected(v, b)
	return short.Gap(b), guests, err
}

// OfferMisfitOf returns the gap of help that was declined, has an [command.Objection], or is now for more people than the car takes.
// Its Kind is zero if there is none. The caller must leave out a declined request that another has replaced.
func OfferMisfitOf(v command.View, o *core.Offer, p *core.Pairing) (command.Gap, error) {
	until := cmp.Or(o.Facts.Kind.Latest(p.Facts.At), command.EndOfTime)
	if p.State == core.PairingDeclined {
		return guests.Misfit(command.CauseDeclined, p.ID, core.Range{}, until), nil
	}
	if p.State != core.PairingAccepted && p.State != core.PairingAsked || volunteers.IsOver(v, o, p) {
		return command.Gap{}, nil
	}
	objections, err := OfferObjections(v, o, p)
	if len(objections) > 0 {
		return guests.Misfit(objections[0].Cause, p.ID, core.Range{}, until), err
	}
	if err != nil || o.Facts.Kind != core.OfferPickup || v.System().HasLeft(o.Facts.Volunteer, 0) {
		return command.Gap{}, err
	}
	needs, err := guests.NeedsNow(v, p.Facts.Arrival)
	if err != nil {
		return command.Gap{}, command.UnlessMissing(err)
	}
	if others, err := guests.OtherPassengers(v, o, p); err != nil || needs.Heads(1)+others <= o.Means {
		return command.Gap{}, err
	}
	// Whether one family fits is the driver's decision, so only ask again if it has grown since they decided.
	sent, err := v.Opened(p.Asked)
	if agreed, _ := strconv.Atoi(sent[core.FieldParty]); err != nil || len(sent) == 0 || needs.Heads(1) <= max(agreed, 1) {
		return command.Gap{}, err
	}
	return guests.Misfit(command.CauseTooSmall, p.ID, core.Range{}, until), nil
}

func MisfitWays(v command.View, g *command.Gap, a *core.Arrival) []command.Way {
	if _, b, err := BookingOf(v, g.About); err == nil {
		another := RequestBooking{Arrivals: b.Guests(), Dates: g.Ahead(core.DateOf(v.Now())), Instead: b.ID}
		ways := []command.Way{{Label: "Find another room", Do: another, Open: true}, {Label: "Keep this room", Do: KeepRoom{Booking: b.ID}}}
		switch {
		case b.State == core.StateRequested:
			return []command.Way{{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}}}
		case g.Cause == command.CauseLeaving:
			dates := core.Range{b.Dates.From, max(a.ElsewhereFrom(), core.DateOf(v.Now()))}
			shorten := ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: dates}
			ways[0] = command.Way{Label: "Propose the leaving date", Do: shorten, Replaces: b.Dates}
		case g.Cause == command.CauseChanged && overwritten(b) != nil:
			again := ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: overwritten(b).Facts.Dates}
			ways = slices.Insert(ways, 0, command.Way{Label: "Propose new dates", Do: again, Replaces: b.Dates})
		case g.Cause.RulesOut() && b.ArrivedOn.IsZero():
			cancel := CancelBooking{Booking: b.ID, Side: core.SideGuest, Reason: core.ReasonPlansChanged}
			return []command.Way{FindRoom("Find another room", b.Guests(), another.Dates), ways[1], {Label: "Cancel booking", Do: cancel}}
		}
		return ways
	}
	o, _, err := volunteers.PairingOf(v, g.About)
	if err != nil {
		return nil
	}
	another := command.Way{Label: "Find another volunteer", Do: volunteers.AskVolunteer{Arrival: a.ID, Wanted: o.Facts.Kind}, Open: true}
	cancel := command.Way{Label: "Cancel this help", Do: volunteers.TakeBackPairing{Pairing: g.About, Reason: core.ReasonPlansChanged}}
	keep := command.Way{Label: "Keep this volunteer", Do: KeepVolunteer{Pairing: g.About}}
	switch {
	case g.Cause == command.CauseRedirected:
		return []command.Way{{Label: "Mark as told", Do: KeepVolunteer{Pairing: g.About, Told: true}}}
	case g.Cause == command.CauseDeclined:
		return []command.Way{another}
	case g.Cause == command.CauseTooSmall:
		return []command.Way{{Label: "Ask the driver again", Do: volunteers.AskVolunteer{Arrival: a.ID, Instead: g.About}}, cancel}
	case g.Cause == command.CauseAway && v.System().ActsFor(v.Actor(), o.Facts.Org, core.DateOf(v.Now())):
		return []command.Way{{Label: "Ask someone else", Do: volunteers.StopHelping{Pairing: g.About}}, keep}
	}
	return []command.Way{cancel, another, keep}
}

// KeepRoom records that a booking can go ahead despite an [command.Objection] or a [guests.Shortfall]. After a shortfall, the host sees
// the guests' needs as they are now.
type KeepRoom struct {
	Booking core.ID
	// Extended is set to accept only that these dates run past the guest's move to another home. They may still be
	// waiting for the host or the calendar.
	Extended core.Range
	Checked  bool // is set to accept only what [ToCheck] returns
}

// Decide implements [command.Command].
func (c KeepRoom) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := BookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if !b.StateAt(core.InstantOf(v.Now())).In(sharedStates...) {
		return nil, refuse(v, b, r)
	}
	if c.Extended.Valid() {
		return keepExtraNights(v, r, b, c.Extended)
	}
	if c.Checked {
		return markChecked(v, r, b)
	}
	objections, err := Objections(v, r, b)
	if err != nil {
		return nil, err
	}
	accepted, err := acceptance(v, b.ID, r.HostPerson(), trustsOf(v, b.Facts.GuestOrg, b.Guests()), objections)
	if err != nil {
		return nil, err
	}
	if err := guests.RefuseKeeping(v, r, b); err != nil {
		return nil, err
	}
	briefing, err := briefOnNeeds(v, r, b)
	return append(accepted, briefing...), err
}

func keepExtraNights(v command.View, r *core.Room, b *core.Booking, dates core.Range) ([]core.Draft, error) {
	longer := *b
	longer.Dates = dates
	objections := leavingEarly(v, &longer)
	if len(objections) == 0 {
		return nil, nil
	}
	return acceptance(v, b.ID, r.HostPerson(), trustsOf(v, b.Facts.GuestOrg, b.Guests()), objections)
}

func briefOnNeeds(v command.View, r *core.Room, b *core.Booking) ([]core.Draft, error) {
	if short, err := guests.ShortfallOf(v, r, b); err != nil || short.Gap(b).Kind == 0 {
		return nil, err
	}
	if _, _, err := OnSide(v, b.ID, core.SideGuest); err != nil {
		return nil, err
	}
	sent, err := v.Opened(b.NamesIn())
	if err != nil {
		return nil, err
	}
	needs, err := guests.BookingNeedsNow(v, b)
	fields := map[core.Field]string{core.FieldNeeds: guests.Field(needs)}
	for field, text := range sent {
		fields[field] = cmp.Or(fields[field], text)
	}
	return []core.Draft{{
		Fact:        &core.PartyBriefed{Of: r.ID, About: b.ID, People: b.Facts.People, Changes: b.Brief.Changes + 1},
		Private:     core.Private{Seal: []core.Seal{{Class: core.ClassB, To: rooms.BothSides(r, b.Facts.GuestOrg), Fields: fields}}},
		DeleteAfter: min(b.Dates.To+command.BookingKept, core.MaxDate),
	}}, err
}
