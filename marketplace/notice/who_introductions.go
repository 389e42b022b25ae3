package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
)

// hasLeftThem reports whether a guest lived with this host or volunteer, who hears no more of her.
func (d *Desk) hasLeftThem(agreement core.ID, guest ExpectedGuest) bool {
	return guest.HasBegunAStay && d.HasNewsEnded(agreement, guest.Arrival)
}

// addIntroduction adds what every full computer can tell about an introduction, or drops one that is not needed.
func (d *Desk) addIntroduction(g *Agreement) {
	in := &g.Introduction
	if in.Version == "" {
		return
	}
	expected := d.store.ExpectedGuests(g.ID)
	isNewToThem := func(guest ExpectedGuest) bool { return !guest.HasStayedInRoom && !d.hasLeftThem(g.ID, guest) }
	if !slices.ContainsFunc(expected, isNewToThem) {
		in.Version = ""
		return
	}

	in.Since = max(in.Since, g.Since, g.GuestsAt)
	in.Allowed, in.Released = true, true
	for _, guest := range expected {
		release := d.ReleaseFor(g.ID, guest.Org, g.Reach)
		var releasedAt core.Instant
		if !release.ID.IsZero() && !guest.Last.IsZero() {
			releasedAt = d.store.SharedAt(release.ID, guest.Arrival, guest.Last)
		}
		in.Version += " " + guest.Arrival.String()
		in.Since = max(in.Since, releasedAt)
		in.Allowed = in.Allowed && !release.ID.IsZero()
		in.Released = in.Released && !releasedAt.IsZero()
	}

	if g.Help == core.OfferPickup && !g.Lands.IsZero() {
		plan := d.store.PublicPlan(g.Arrival) // so that the node and the leads agree on the version
		bed := cmp.Or(plan.Destination(g.Lands).Bed, &arrivals.JourneyBed{})
		in.Version += " " + bed.Outcode
		in.Since = max(in.Since, bed.Accepted)
	}
}

// Introduce adds what a lead has to pass on, for a task's text.
func (d *Desk) Introduce(g *Agreement) {
	d.introduceByLead(g)
	d.addEmailTerms(g)
}

// introduceByLead adds the details that a lead has to pass on.
func (d *Desk) introduceByLead(g *Agreement) {
	hasNewDetails := !max(g.NumberAt, g.NameAt, g.LeadNumberAt).IsZero()
	isNeeded := g.Introduction.Version != "" || g.Unconfirmed || hasNewDetails
	isDone := g.Introduction.Guests != nil || g.Introduction.Unreadable
	if !isNeeded || isDone {
		return
	}
	expected := d.store.ExpectedGuests(g.ID)
	if len(expected) == 0 {
		return
	}

	for _, guest := range expected {
		if d.hasLeftThem(g.ID, guest) {
			continue
		}
		told, isReadable := d.guestForCall(g, guest)
		if !isReadable {
			g.Introduction.Guests, g.Introduction.Unreadable = nil, true
			return
		}
		g.Introduction.Guests = append(g.Introduction.Guests, told)
	}
	d.introduceLead(g, expected[0], g.ID)
}

// guestForCall reads a guest's own record. Another trust's leads only have the details in the request.
func (d *Desk) guestForCall(g *Agreement, guest ExpectedGuest) (_ Guest, isReadable bool) {
	var fields map[core.Field]string
	if !guest.Last.IsZero() {
		fields = d.store.Personal(guest.Last)
	}
	if len(fields) == 0 {
		request := d.opened(d.store.RequestOf(g.ID))
		if len(request) == 0 {
			return Guest{}, false
		}
		if g.Room.IsZero() { // a booking's request lists the whole party, so GuestName picks from it
			fields = request
		}
	}

	told := guestIn(guest.Arrival, fields)
	told.People = core.NeedsOf(fields).Heads(1)
	isDriverWithNumber := g.Help == core.OfferPickup && told.Phone != ""
	if g.Room.IsZero() && !isDriverWithNumber {
		told.Email = fields[core.FieldEmail]
		told.ContactBy = d.store.PairingDetails(g.ID, guest.Arrival).ContactBy
	}
	if told.Name == "" {
		told.Name = d.store.GuestName(g.ID, guest.Arrival)
	}
	return told, true
}

func guestIn(guest core.ID, fields map[core.Field]string) Guest {
	return Guest{
		ID:       guest,
		Name:     guests.NameIn(fields),
		Flight:   fields[core.FieldFlight],
		Terminal: fields[core.FieldTerminal],
		Phone:    written.WithoutMistypedAbroad(fields[core.FieldPhone]),
	}
}

// introduceByEmail adds the details that this node may email, if it may for every guest. It only uses releases, even if
// it can read the originals.
func (d *Desk) introduceByEmail(g *Agreement) {
	if d.overTLS == nil || g.Stage != Confirmed || g.Introduction.Guests != nil {
		return
	}
	expected := d.store.ExpectedGuests(g.ID)
	if len(expected) == 0 {
		return
	}

	var told []Guest
	for _, guest := range expected {
		if guest.Last.IsZero() || d.hasLeftThem(g.ID, guest) {
			return
		}
		fields := d.released(g, guest.Arrival, guest.Org, guest.Last)
		if guests.NameIn(fields) == "" {
			return
		}
		told = append(told, guestIn(guest.Arrival, fields))
	}
	g.Introduction.Guests = told
	d.introduceLead(g, expected[0], d.ReleaseFor(g.ID, expected[0].Org, g.Reach).ID)
}

// released opens what a lead has let this node email about a guest. It is nil unless their address is allowed, and they
// are not kept from her.
func (d *Desk) released(g *Agreement, guest core.ID, guestOrg string, source core.Ref) map[core.Field]string {
	address, err := g.Contact.EmailOnNode(d.View)
	d.store.Keep(err)
	release := d.ReleaseFor(g.ID, guestOrg, g.Reach)
	isKeptAway := slices.ContainsFunc(d.overTLS.Orders[guest], func(o safety.KeptAwayOrder) bool {
		return o.Keeps(core.Actor{Person: g.Person})
	})
	if isKeptAway || !release.Allows(address) {
		return nil
	}
	fields, _ := d.store.SharedContact(release.ID, guest, source)
	return fields
}

// introduceLead adds the number that a plan would show. about finds its copy.
func (d *Desk) introduceLead(g *Agreement, guest ExpectedGuest, about core.ID) {
	plan := coming.Plan{ID: about}
	d.chooseLead(&plan, LeadChoice{Guest: guest.Arrival, Named: guest.Named, Asked: guest.Asked})
	d.DescribeLead(&plan)
	if plan.LeadPhone.Text != "" {
		g.Introduction.Lead = plan.LeadPhone.Text + " (" + plan.LeadName + ")"
	}
}

// addNote adds the lead's note to a request. One that has expired needs it too, because a reply may quote it.
func (d *Desk) addNote(g *Agreement) {
	if g.Room.IsZero() || g.OfTrust {
		return
	}
	isNeeded := g.Stage == Asked || g.Stage == Over || g.Cause == CauseExpired || g.AgreedWithoutLead()
	if !isNeeded {
		return
	}
	if _, b := d.store.Booking(g.ID); b != nil {
		fields, err := TypedRequest(d.View, b)
		d.store.Keep(err)
		g.Note = fields[core.FieldNote]
	}
}

// addNoteByEmail adds the note if it was released to this node.
func (d *Desk) addNoteByEmail(g *Agreement) {
	if d.overTLS == nil || g.Stage != Asked || g.Room.IsZero() {
		return
	}
	if _, b := d.store.Booking(g.ID); b != nil {
		g.Note = d.released(g, b.Facts.People[0], b.Facts.GuestOrg, b.NamesIn())[core.FieldNote]
	}
}

// TypedRequest opens a request, unless Settle wrote its note, which may then list the guest's needs.
func TypedRequest(v command.View, b *core.Booking) (map[core.Field]string, error) {
	guest, err := v.Arrival(b.Facts.People[0])
	if core.CodeOf(err) == core.NotFound {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	for _, call := range guest.Calls {
		if slices.ContainsFunc(call.Asks, func(ask core.CallAsk) bool { return ask.Request == b.ID }) {
			return nil, nil
		}
	}
	return v.Opened(b.NamesIn())
}
