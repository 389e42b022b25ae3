package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// DescribePlan implements [today.Source].
func (s *taskSource) DescribePlan(p *coming.Plan) { s.keep(s.a.describePlan(s.ctx, p)) }

// OwnHelp implements [today.Source].
func (s *taskSource) OwnHelp(pairing core.ID) coming.Plan {
	p, err := s.a.ownHelp(s.ctx, pairing)
	s.keep(err)
	return p
}

// describeOpenly adds the texts that are not encrypted, addressed to the host if toHost is set.
func (a *asking) describeOpenly(ctx context.Context, p *coming.Plan, toHost bool) error {
	src := a.taskSource(ctx)
	p.LeadName, p.LeadOrgName = src.PersonName(p.Lead), src.OrgName(p.GuestOrg)
	if p.IsStay() {
		pay, err := a.agreedStay(ctx, p.ID)
		p.RoomTitle, p.Pays, p.Stay = src.RoomTitle(p.Room), pay.ForReader(toHost), &pay
		src.keep(err)
	}
	return src.err
}

func (a *asking) describePlan(ctx context.Context, p *coming.Plan) error {
	isHost := !p.Person.IsZero() && p.Person == a.me.Person
	if err := a.describeOpenly(ctx, p, isHost); err != nil {
		return err
	}
	if err := a.describeLead(ctx, p); err != nil {
		return err
	}
	if !p.IsStay() {
		for i := range p.Guests {
			if err := a.describePassenger(ctx, p, &p.Guests[i]); err != nil {
				return err
			}
		}
		return nil
	}
	src := a.taskSource(ctx)
	room, b := src.Booking(p.ID)
	if b == nil {
		return src.err
	}
	if isHost && p.Dates.To > a.today {
		p.ToDo = p.StepsForHost(room.TakesLodgers() && rooms.TenancyWarning(room, a.today) == "")
	}
	p.AgreedDates, p.AgreedWeek = b.Facts.Dates, b.Facts.Week
	asked := namesIn(src.opened(b.NamesIn()))
	names, err := a.guestNames(ctx, b)
	src.keep(err)
	for i := range p.Guests {
		g := &p.Guests[i]
		if place := slices.Index(b.Facts.People, g.Arrival); place >= 0 && place < len(names) {
			g.Name = names[place]
			g.NameCorrected = names[place] != asked[place]
		} else {
			g.Name = src.GuestName(p.ID, g.Arrival)
		}
		if p.State == coming.Confirmed || p.State == coming.Started {
			src.keep(a.describeGuest(ctx, p, g))
		}
		if !g.Moved.IsZero() {
			src.keep(a.fillEarlierLanding(ctx, g, min(p.Agreed, g.Moved-1)))
		}
	}
	return src.err
}

// fillEarlierLanding folds the arrival as it was at an earlier time.
func (a *asking) fillEarlierLanding(ctx context.Context, g *coming.Guest, at core.Instant) error {
	was, err := a.arrivalAsOf(ctx, g.Arrival, core.LastClockOf(at))
	if was != nil && was.Facts.At != g.Lands {
		g.Earlier = was.Facts.At
	}
	return err
}

func (s *taskSource) opened(ref core.Ref) map[core.Field]string {
	fields, err := s.View().Opened(ref)
	s.keep(err)
	return fields
}

// describeLead uses the lead's own record where this computer can read it, and otherwise the copy for this plan.
func (a *asking) describeLead(ctx context.Context, p *coming.Plan) (err error) {
	urgent, err := notice.OutOfHoursText(trialView{ctx, a}, p.GuestOrg)
	if err != nil {
		return err
	}
	p.OutOfHours = notice.CleanText(urgent)

	if p.LeadName, err = a.person(ctx, p.Lead); err != nil || p.LeadPhoneIn.IsZero() {
		return err
	}
	own, err := a.s.opened(ctx, a.querier, p.LeadPhoneIn)
	if err != nil {
		return err
	}
	if phone := own[core.FieldPhone]; phone != "" {
		history, err := a.contactHistory(ctx, p.Lead)
		p.LeadPhone.Text = written.WithoutMistyped(history.AsLead().Current(phone))
		return err
	}
	erased, err := isErased(ctx, a.querier, p.LeadPhoneIn)
	if err != nil || erased {
		return err
	}
	fields, err := a.leadsCopy(ctx, p)
	open := p.State != coming.Over && p.State != coming.Cancelled // no copy is made otherwise
	phone := written.WithoutMistyped(fields[core.FieldPhone])
	p.LeadPhone = coming.Detail{Text: phone, Waiting: open && fields[fieldCorrects] == "", Private: p.Person != a.me.Person}
	return err
}

// describeGuest does the same for a host's guest. A copy of details that have changed since is not used.
func (a *asking) describeGuest(ctx context.Context, p *coming.Plan, g *coming.Guest) error {
	var last int64
	if found, err := one(ctx, a, "SELECT last_entry FROM arrival WHERE arrival = record(?)", []any{g.Arrival}, &last); !found {
		g.Flight.Waiting, g.Phone.Waiting = true, true
		return err
	}
	fields, err := a.personal(ctx, last)
	waiting, private := false, len(fields) == 0 && p.Person != a.me.Person
	if err == nil && len(fields) == 0 {
		fields, waiting, err = a.hostsCopy(ctx, p.ID, g.Arrival, last)
	}
	g.Flight = coming.Detail{Text: fields[core.FieldFlight], Waiting: waiting, Private: private}
	g.Phone = coming.Detail{Text: written.WithoutMistypedAbroad(fields[core.FieldPhone]), Waiting: waiting, Private: private}
	g.Terminal = fields[core.FieldTerminal]
	return err
}

// hostsCopy opens the copy of a guest's present details. An old host keeps her last one, because a gap would show the move.
func (a *asking) hostsCopy(ctx context.Context, booking, guest core.ID, last int64) (_ map[core.Field]string, waiting bool, _ error) {
	ends, err := a.newsEnds(ctx, booking, guest)
	if err != nil {
		return nil, false, err
	}
	source, err := refOfRow(ctx, a.querier, last)
	if err != nil {
		return nil, false, err
	}
	if ends <= a.now {
		was, err := a.arrivalAsOf(ctx, guest, core.LastClockOf(ends-1))
		if err != nil {
			return nil, false, err
		}
		if was != nil {
			source = was.Last
		}
	}
	return a.sharedContact(ctx, booking, guest, source)
}

func (a *asking) describePassenger(ctx context.Context, p *coming.Plan, g *coming.Guest) error {
	src := a.taskSource(ctx)
	var asked int64
	src.lookUp(requestEntry, g.Pairing, &asked)
	row := volunteers.PairingRow{Pairing: g.Pairing, Arrival: g.Arrival, State: core.PairingAsked}
	if p.State == coming.Confirmed { // only then may the volunteer have the guest's number
		row.State = core.PairingAccepted
	}
	src.keep(a.fillMeeting(ctx, &row, asked))
	shared, err := a.opened(ctx, asked)
	src.keep(err)
	g.Name, g.Terminal = src.GuestName(g.Pairing, g.Arrival), row.Terminal
	deleted, err := isDeleted(ctx, a.querier, asked)
	src.keep(err)
	waiting := len(shared) == 0 && !deleted
	g.Flight, g.Phone = coming.Detail{Text: row.Flight, Waiting: waiting}, coming.Detail{Text: written.WithoutMistypedAbroad(row.Phone), Waiting: waiting}
	details, err := a.pairingDetails(ctx, g.Pairing, g.Arrival)
	src.keep(err)
	if g.People = details.Party; p.State == coming.Confirmed {
		g.Email, g.ContactBy = row.Email, details.ContactBy
	}
	if p.Help == core.OfferPickup {
		p.Going, err = a.destination(ctx, g.Pairing, g.Arrival)
	}
	return cmp.Or(src.err, err)
}

// isOnlyRoom is false for a host who is not a member, because their other rooms are not known.
func (a *asking) isOnlyRoom(ctx context.Context, room, host core.ID) (bool, error) {
	if host.IsZero() {
		return false, nil
	}
	others, err := a.ids(ctx, "SELECT id FROM room WHERE (host = :host OR owner = :host) AND id <> :room LIMIT 1", params{"host": host, "room": room})
	return len(others) == 0, err
}
