package sqlite

import (
	"cmp"
	"context"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Journey returns an arrival's steps, team, answers and next home.
func (s *Store) Journey(ctx context.Context, id core.ID) (arrivals.Journey, error) {
	return get(ctx, s.ask, func(a *asking) (arrivals.Journey, error) {
		if err := a.requireArrival(ctx, id); err != nil {
			return arrivals.Journey{}, err
		}
		return a.journey(ctx, id, true)
	})
}

// template returns the steps for those who land with an organisation on a day.
func (a *asking) template(ctx context.Context, org string, lands core.Date) (arrivals.Template, error) {
	all, err := a.journeySets(ctx)
	key := templateKey{org, lands}
	if err != nil || a.templates[key] != nil {
		return a.templates[key], err
	}
	a.templates[key] = arrivals.StepsOf(a.sys, all, org, lands).Template
	words, err := a.paragraphs(ctx, org)
	if words.For(org, arrivals.TopicVisa, command.English) != nil {
		a.templates[key] = a.templates[key].WithVisaPromise()
	}
	return a.templates[key], err
}

type templateKey struct {
	org   string
	lands core.Date
}

func (a *asking) journey(ctx context.Context, id core.ID, unseal bool) (j arrivals.Journey, err error) {
	in, err := a.planInput(ctx, id)
	if err != nil {
		return j, err
	}
	if unseal {
		in.Open = a.open(ctx)
	}
	if in.Template, err = a.template(ctx, in.Arrival.Facts.Org, in.Arrival.Facts.At.Date()); err != nil {
		return j, err
	}
	if in.Upgraded, in.CallsWidened, err = a.callsFrom(ctx); err != nil {
		return j, err
	}
	if in.FirstDays, err = a.firstDays(ctx); err != nil {
		return j, err
	}
	if in.Misfits, err = a.misfitsOf(ctx, id); err != nil {
		return j, err
	}
	if in.KeptAway, err = a.keptFrom(ctx, id); err != nil {
		return j, err
	}
	guest := traveller{foldKey: foldKey{id: id}, beds: in.Beds, hasSentBill: in.Arrival.HasSentBill(), maySendPack: unseal}
	if err = a.fillBedNews(ctx, guest); err != nil {
		return j, err
	}
	if j, err = arrivals.JourneyOf(in); err == nil && unseal {
		j.NotShared, err = arrivals.NotSharedWith(trialView{ctx, a}, in.Arrival)
	}
	name := func(person core.ID, into *string) {
		if err == nil && !person.IsZero() {
			*into, err = a.person(ctx, person)
		}
	}
	for i := range j.Team {
		member := &j.Team[i]
		name(member.Person, &member.Name)
		if err == nil && member.Contact != "" {
			var history members.ContactHistory
			history, err = a.contactHistory(ctx, member.Person)
			history.Correct(member)
		}
	}
	if lead := &j.Team[core.TeamLead]; err == nil && lead.Contact != "" && in.Arrival.Pastoral() == a.me.Person {
		err = a.correctForPastoral(ctx, id, lead)
	}
	for i := range j.NotShared {
		name(j.NotShared[i].Person, &j.NotShared[i].Name)
	}
	for i := range j.Steps {
		name(j.Steps[i].By, &j.Steps[i].ByName)
	}
	return j, err
}

// journeyBeds returns the bookings of each arrival, ordered by id.
func (a *asking) journeyBeds(ctx context.Context, ids ...core.ID) (map[core.ID][]arrivals.JourneyBed, error) {
	stopped, err := a.stoppedRooms(ctx)
	if err != nil {
		return nil, err
	}
	return a.bedsGiven(ctx, stopped, ids)
}

// bedsGiven is journeyBeds for someone who knows of some stopped rooms.
func (a *asking) bedsGiven(ctx context.Context, stopped map[int64]bool, ids []core.ID) (map[core.ID][]arrivals.JourneyBed, error) {
	all := make(map[core.ID][]arrivals.JourneyBed, len(ids))
	var bed arrivals.JourneyBed
	var room int64
	more := []column{
		{"r.supply = {supply: home}", &bed.InHome},
		{"b.rtr_on > 0", &bed.RightToRent},
		{"b.way_in_at", &bed.WayInAt},
		{"r.home IS NULL", &bed.NoAddress},
		{"r.room", &room},
		{"r.outcode", &bed.Outcode},
		{"b.rent_at", &bed.RentChanged},
		{"r.home", &bed.Home},
		{"r.safety_dated = 0", &bed.Undated},
	}
	err := eachPlannedBed(ctx, a, ids, "ORDER BY b.id", func(i int, planned command.PlannedBed) {
		bed.PlannedBed, bed.Stopped = planned, stopped[room] && planned.LeftOn.IsZero()
		all[ids[i]] = append(all[ids[i]], bed)
	}, more...)
	for _, beds := range all {
		for i := 0; i < len(beds) && err == nil; i++ {
			if b := &beds[i]; b.Stopped && !b.ArrivedOn.IsZero() {
				b.StoppedOn, err = safety.Guards{}.StoppedOn(trialView{ctx, a}, b.Room)
			}
		}
	}
	return all, err
}

// journeyPairings returns the pairings of each arrival, ordered by id.
func (a *asking) journeyPairings(ctx context.Context, ids ...core.ID) (map[core.ID][]arrivals.JourneyPairing, error) {
	const contacts = "FROM contact c WHERE c.pairing = p.pairing"
	const heard = "(SELECT ifnull(max(happened), 0) " + contacts + " AND how <> :contactMissed)"
	type row struct {
		arrivals.JourneyPairing
		guest int
		title string
	}
	columns := func(p *row) []column {
		return []column{
			{"j.key", &p.guest},
			{"p.id", &p.Pairing},
			{"p.state", &p.State},
			{"p.deadline", &p.Deadline},
			{"p.at", &p.At},
			{"p.asked_at", &p.Asked},
			{"p.answered_at", &p.Answered},
			{"p.noted_at", &p.Noted},
			{"p.ended_by", &p.By},
			{"o.volunteer_left", &p.Gone},
			{"o.volunteer", &p.Volunteer},
			{"o.kind", &p.Kind},
			{heard, &p.Heard},
			{"(SELECT count(DISTINCT happened) " + contacts + " AND happened > " + heard + ")", &p.Tried},
			{"(SELECT ifnull(max(happened), 0) " + contacts + ")", &p.Logged},
			{"iif(p.state = {pairing: accepted}, 0, max(p.stopped_at, p.called_off))", &p.Dropped},
			{"iif(o.kind IN ({help: mentor, coach}), (SELECT value FROM text WHERE entry = o.text_entry AND field = {field: title}), '')", &p.title},
		}
	}
	rows, err := collectRows(ctx, a, columns, `FROM json_each(:ids) j CROSS JOIN pairing p ON p.arrival = unhex(j.value) CROSS JOIN offer o ON o.offer = p.offer ORDER BY p.id`,
		params{"ids": list(ids), "contactMissed": core.ContactMissed}.Args())
	all := map[core.ID][]arrivals.JourneyPairing{}
	for i := 0; i < len(rows) && err == nil; i++ {
		p := &rows[i]
		p.Confidential = volunteers.IsConfidentialHelp(p.title)
		if p.State == core.PairingAccepted || p.State == core.PairingAsked {
			p.Stopped, err = safety.Guards{}.IsStopped(trialView{ctx, a}, p.Volunteer)
		}
		all[ids[p.guest]] = append(all[ids[p.guest]], p.JourneyPairing)
	}
	return all, err
}

// newcomer returns an arrival's name, or the alias where that is sealed for others.
func (a *asking) newcomer(ctx context.Context, id core.ID) (string, error) {
	if arrival := a.folded[id]; arrival != nil {
		fields, err := arrival.OpenedBy(a.me, a.open(ctx))
		if name := guests.NameIn(fields); err != nil || name != "" {
			return name, err
		}
	}
	name, alias, err := a.arrivalNames(ctx, id)
	if err != nil || name != "" {
		return name, err
	}
	fields, err := a.pastoralCopy(ctx, id)
	return cmp.Or(guests.NameIn(fields), alias, someone), err
}

// pastoralCopy returns an arrival's sealed fields for its pastoral person; nil for anybody else.
func (a *asking) pastoralCopy(ctx context.Context, id core.ID) (map[core.Field]string, error) {
	if mine, err := one(ctx, a, "SELECT 1 FROM arrival WHERE arrival = record(?) AND pastoral = ?", []any{id, a.me.Person}, nil); !mine {
		return nil, err
	}
	arrival, err := trialView{ctx, a}.Arrival(id)
	if err != nil {
		return nil, err
	}
	return arrival.OpenedBy(a.me, a.open(ctx))
}

// Steps returns the newest steps of an organisation, or of the whole system for "".
func (s *Store) Steps(ctx context.Context, org string) (steps arrivals.Steps, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err := a.journeySets(ctx)
		steps = arrivals.StepsOf(a.sys, all, org, core.MaxDate)
		return err
	})
	return steps, err
}

// journeySets reads the statements that decide the steps, once a query.
func (a *asking) journeySets(ctx context.Context) ([]command.Statement, error) {
	if a.journeys != nil {
		return a.journeys, nil
	}
	sets, err := a.s.statements(ctx, a.querier, core.JourneySet{}.Kind())
	if err != nil {
		return nil, err
	}
	chosen, err := a.s.statements(ctx, a.querier, core.StepsChosen{}.Kind())
	a.journeys = append(sets, chosen...)
	return a.journeys, err
}
