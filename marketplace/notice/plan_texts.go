package notice

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// DescribePlan adds the texts that the user may read.
func (d *Desk) DescribePlan(p *coming.Plan) {
	d.describeOpenly(p, d.IsMe(p.Person))
	d.DescribeLead(p)
	if p.IsStay() {
		d.describeStay(p)
		return
	}
	for i := range p.Guests {
		d.describePassenger(p, &p.Guests[i])
	}
}

// describeOpenly adds the texts that are not encrypted.
func (d *Desk) describeOpenly(p *coming.Plan, isForHost bool) {
	p.LeadName = d.store.PersonName(p.Lead)
	p.LeadOrgName = d.store.OrgName(p.GuestOrg)
	if p.IsStay() {
		p.RoomTitle = d.store.RoomTitle(p.Room)
		p.Stay = new(d.store.Rent().AgreedStay(p.ID))
		p.Pays = p.Stay.ForReader(isForHost)
	}
}

// DescribeLead uses the lead's own record where this computer can read it, and otherwise the copy for this plan.
func (d *Desk) DescribeLead(p *coming.Plan) {
	urgent, err := OutOfHoursText(d.View, p.GuestOrg)
	d.store.Keep(err)
	p.OutOfHours = CleanText(urgent)
	p.LeadName = d.store.PersonName(p.Lead)
	if p.LeadPhoneIn.IsZero() {
		return
	}

	if own := d.opened(p.LeadPhoneIn)[core.FieldPhone]; own != "" {
		p.LeadPhone.Text = written.WithoutMistyped(d.contactHistory(p.Lead).AsLead().Current(own))
		return
	}
	if d.store.IsErased(p.LeadPhoneIn) {
		return
	}
	copied, isCorrected := d.store.LeadsCopy(p)
	getsCopy := p.State != coming.Over && p.State != coming.Cancelled
	p.LeadPhone = coming.Detail{Text: written.WithoutMistyped(copied), Waiting: getsCopy && !isCorrected, Private: p.Person != d.Me.Person}
}

func (d *Desk) describeStay(p *coming.Plan) {
	room, b := d.store.Booking(p.ID)
	if b == nil {
		return
	}
	if d.IsMe(p.Person) && p.Dates.To > d.Today {
		p.ToDo = p.StepsForHost(room.TakesLodgers() && rooms.TenancyWarning(room, d.Today) == "")
	}
	p.AgreedDates, p.AgreedWeek = b.Facts.Dates, b.Facts.Week

	asked, names := guests.NamesIn(d.opened(b.NamesIn())), d.guestNames(b)
	for i := range p.Guests {
		g := &p.Guests[i]
		if place := slices.Index(b.Facts.People, g.Arrival); place >= 0 && place < len(names) {
			g.Name = names[place]
			g.NameCorrected = names[place] != asked[place]
		} else {
			g.Name = d.store.GuestName(p.ID, g.Arrival)
		}
		if p.State == coming.Confirmed || p.State == coming.Started {
			d.describeGuest(p, g)
		}
		if !g.Moved.IsZero() {
			g.Earlier = d.otherLandingAt(g, min(p.Agreed, g.Moved-1))
		}
	}
}

// otherLandingAt returns a guest's landing as it was at an earlier time, or zero if it was the same.
func (d *Desk) otherLandingAt(g *coming.Guest, then core.Instant) core.Instant {
	was := d.store.ArrivalAsOf(g.Arrival, core.LastClockOf(then))
	if was == nil || was.Facts.At == g.Lands {
		return 0
	}
	return was.Facts.At
}

// describeGuest uses her own record where this computer can read it, and otherwise the host's copy.
func (d *Desk) describeGuest(p *coming.Plan, g *coming.Guest) {
	row := d.store.Guest(g.Arrival)
	if !row.HasRecord {
		g.Flight.Waiting, g.Phone.Waiting = true, true
		return
	}

	var isWaiting, isPrivate bool
	fields := d.store.Personal(row.Last)
	if len(fields) == 0 {
		isPrivate = p.Person != d.Me.Person
		fields, isWaiting = d.store.SharedContact(p.ID, g.Arrival, d.sourceForHost(p.ID, &row))
	}
	g.Flight = coming.Detail{Text: fields[core.FieldFlight], Waiting: isWaiting, Private: isPrivate}
	g.Phone = coming.Detail{Text: written.WithoutMistypedAbroad(fields[core.FieldPhone]), Waiting: isWaiting, Private: isPrivate}
	g.Terminal = fields[core.FieldTerminal]
}

// sourceForHost returns the entry with a guest's present details, because a copy of older ones is not used. An old host
// keeps her last copy, because a gap would show the move.
func (d *Desk) sourceForHost(booking core.ID, guest *GuestRow) core.Ref {
	ends := d.NewsEnds(booking, guest.Arrival)
	if ends > d.Now {
		return guest.Last
	}
	if was := d.store.ArrivalAsOf(guest.Arrival, core.LastClockOf(ends-1)); was != nil {
		return was.Last
	}
	return guest.Last
}

func (d *Desk) describePassenger(p *coming.Plan, g *coming.Guest) {
	hasAccepted := p.State == coming.Confirmed // only then may the volunteer have the guest's number
	meeting := volunteers.PairingRow{Pairing: g.Pairing, Arrival: g.Arrival, State: core.PairingAsked}
	if hasAccepted {
		meeting.State = core.PairingAccepted
	}
	d.store.FillMeeting(&meeting)
	request := d.store.RequestOf(g.Pairing)
	isWaiting := len(d.opened(request)) == 0 && !d.store.IsErased(request)
	details := d.store.PairingDetails(g.Pairing, g.Arrival)

	g.Name = d.store.GuestName(g.Pairing, g.Arrival)
	g.People = details.Party
	g.Flight = coming.Detail{Text: meeting.Flight, Waiting: isWaiting}
	g.Terminal = meeting.Terminal
	g.Phone = coming.Detail{Text: written.WithoutMistypedAbroad(meeting.Phone), Waiting: isWaiting}
	if hasAccepted {
		g.Email, g.ContactBy = meeting.Email, details.ContactBy
	}
	if p.Help == core.OfferPickup {
		p.Going = d.store.Destination(g.Pairing, g.Arrival)
	}
}
