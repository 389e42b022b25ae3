//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/match"
)

// The fourth promise: Home, Gaps, search, proposals and packs agree on who has a bed and which rooms will do.

// leadDesk is a lead's pages at one moment.
type leadDesk struct {
	lead   *colleague
	tasks  []command.Task
	gaps   arrivals.GapList
	market *cohort.Market
}

func (w *week) tasks(c *colleague) []command.Task {
	return sure(c.store.Agenda(w.t.Context(), today.Query{Every: true, Limit: 500})).Tasks
}

// readDesk also checks the rooms and volunteers that the pages suggest.
func (w *week) readDesk(lead *colleague) *leadDesk {
	ctx := w.t.Context()
	desk := &leadDesk{lead: lead, tasks: w.tasks(lead), gaps: sure(lead.store.Gaps(ctx, arrivals.GapFilter{})), market: sure(lead.store.Market(ctx))}
	ways := valuesIn[command.Way](desk.gaps)
	for _, task := range desk.tasks {
		if task.Kind != "request_expired" { // it repeats the lead's own choice
			ways = append(ways, task.Ways()...)
		}
	}
	for _, c := range valuesIn[bookings.RequestBooking](ways) {
		staysOn := slices.ContainsFunc(w.stays(), func(b weekStay) bool {
			livesThere := !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() && slices.Equal(b.Guests(), c.Arrivals) && !w.hostOf(b.room).stopped
			return b.room.ID == c.Room && (livesThere || b.ID == c.Instead) // or a new trust is taking over her booking
		})
		if !staysOn {
			w.checkSuggested("Home or Gaps", c.Arrivals, c.Dates, c.Room)
		}
	}
	for _, c := range valuesIn[bookings.CallHosts]([]any{ways, desk.market.Propose(ctx, cohort.Choice{}, nil).Calls()}) {
		w.checkSuggested("a proposal", c.Arrivals, c.Nights, c.Rooms...)
	}
	proposal := sure(match.Read(ctx, lead.store, match.Propose, match.Choice{Kind: anyOf(w, core.OfferPickup, core.OfferBuddy)}))
	for _, candidate := range valuesIn[match.Candidate](proposal) {
		if c := w.person(candidate.Person); c.stopped || c.left || w.required && !c.approved {
			w.breaks("agree", "%s is proposed", w.nameOf(candidate.Offer))
		}
	}
	return desk
}

func (w *weekModel) staysOf(g *weekGuest) []weekStay {
	return where(w.stays(), func(b weekStay) bool { return slices.Contains(b.Guests(), g.ID) })
}

// isUsable reports whether a booking gives its guests a bed.
func (w *week) isUsable(b weekStay) bool {
	// An acceptance counts while the lead has the task of confirming it, which says that approval is missing.
	if b.State == core.StateConfirmed && w.isBarred(b.room) && !w.isKept(b.ID, b.Facts.People[0]) {
		return false
	}
	host := w.hostOf(b.room)
	return w.isPromised(b) && b.Dates.To > w.today() && !host.stopped && !host.left && b.room.State != core.RoomSuspended
}

// mayBeReplaced reports whether a guest has another bed for every night that she could still spend in a booking.
func (w *week) mayBeReplaced(b weekStay, g *weekGuest) bool {
	others := append(outsideBeds(g), core.Range{To: w.nightsOf(g).From})
	for _, other := range where(w.staysOf(g), func(x weekStay) bool { return x != b && isFirm(x) && w.isUsable(x) }) {
		others = append(others, other.Dates)
	}
	return len(b.Dates.Without(others...)) == 0
}

// isClaimedByAnother reports whether a host has claimed a room that was not listed for them.
func isClaimedByAnother(r *core.Room) bool { return !r.ClaimedOn.IsZero() && r.Owner.IsZero() }

// mayLackAddress is also true if the only computer that could read the address has been removed.
func (w *week) mayLackAddress(r *core.Room) bool { return isClaimedByAnother(r) || w.hostOf(r).removed }

// objection says why a room will not do, if the model knows of a reason.
func (w *week) objection(r *core.Room, g *weekGuest, nights core.Range) string {
	takes := func(b weekStay) bool {
		return w.bedOf(b.room) == w.bedOf(r) && w.isPromised(b) && b.Dates.Overlaps(nights)
	}
	switch host := w.hostOf(r); {
	case host.stopped:
		return "its host is stopped"
	case host.left:
		return "its host has left"
	case w.isBarred(r):
		return "its host is not approved"
	case slices.ContainsFunc(g.reported, func(id core.ID) bool { return w.person(id) == host }):
		return "she was not safe with its host"
	case r.State != core.RoomLive:
		return "it is not live"
	case slices.ContainsFunc(w.stays(), takes), slices.ContainsFunc(r.Blocks, func(b core.Block) bool { return b.Overlaps(nights) }):
		return "it is taken"
	}
	return ""
}

// isClear reports whether nothing at all could count against a room. An unanswered question about a kitchen does not.
func (w *week) isClear(r *core.Room, g *weekGuest, nights core.Range) bool {
	return w.objection(r, g, nights) == "" && !w.required && w.sameBed[r.ID].IsZero() && !slices.ContainsFunc(w.stays(), func(b weekStay) bool {
		inUse := b.Dates.Overlaps(nights) || b.ArrivedOn == nights.From // a guest who comes after her booking stays that night
		isHers := slices.Contains(b.Facts.People, g.ID)
		wasHerHost := isHers && w.hostOf(b.room).partedFrom == w.hostOf(r) // a report stays with the record that it was about
		return wasHerHost || w.hostOf(b.room) == w.hostOf(r) && (isHers || inUse)
	})
}

func (w *week) checkSuggested(page string, guests []core.ID, nights core.Range, rooms ...core.ID) {
	for _, room := range where(rooms, func(id core.ID) bool { return !id.IsZero() }) {
		for _, guest := range guests {
			if why := w.objection(w.rooms[room], w.guest(guest), nights); why != "" {
				w.breaks("agree", "%s suggests a room although %s: %s for %s", page, why, w.nameOf(room), w.nameOf(guest))
			}
		}
	}
}

// bedless returns the nights on which a guest has no bed.
func (w *week) bedless(g *weekGuest) []core.Range {
	beds := slices.DeleteFunc(outsideBeds(g), func(bed core.Range) bool { // she left it for a room that was stopped later
		return slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool {
			host, movedIn := w.hostOf(b.room), b.State == core.StateArrived && bed.From <= b.ArrivedOn && b.ArrivedOn < bed.To
			return movedIn && host.stopped && bed.From < host.stoppedOn
		})
	})
	for _, b := range where(w.staysOf(g), w.isUsable) {
		beds = append(beds, b.Dates)
	}
	if home := g.NextHome(); home.State >= core.HomeFound && !home.From.IsZero() {
		from := g.Housing.From
		for _, b := range w.staysOf(g) { // she is not at home while she has a room that began later
			if b.State == core.StateArrived && b.ArrivedOn >= from {
				from = core.MaxDate
			}
		}
		var booked []core.Range // in spite of her home, so a stop must not be taken to mean that she goes there
		for _, b := range w.staysOf(g) {
			stillThere := b.State.In(core.StateCancelled, core.StateNoShow, core.StateConflict) && !b.ArrivedOn.IsZero() && b.LeftOn.IsZero()
			barred := isFirm(b) && w.isBarred(b.room)                                              // as in isUsable
			nights := b.Dates.Clip(core.Range{From: guests.NightOf(g.Facts.At), To: core.MaxDate}) // a sharer may land after the first night
			if stillThere {                                                                        // until her departure is recorded
				nights.To = max(nights.To, w.today()+1)
			}
			if (w.isPromised(b) || stillThere) && (w.hostOf(b.room).stopped || barred) && nights.From >= from {
				booked = append(booked, nights)
			}
		}
		beds = append(beds, core.Range{From: from, To: core.MaxDate}.Without(booked...)...)
	}
	return w.nightsOf(g).Without(beds...)
}

func (w *week) checkAgreement(desk *leadDesk, g *weekGuest) {
	if w.nightsOf(g).Nights() <= 0 {
		return
	}
	w.checkWhoHasABed(desk, g)
	if missing := w.bedless(g); len(missing) > 0 {
		w.checkSearch(desk, g, missing[0])
	}
	p, err := pack.Read(w.t.Context(), desk.lead.store, g.ID, w.clock.now)
	expect.NoError(w.t, err)
	text := textIn(p.Document())
	for _, b := range where(w.staysOf(g), func(b weekStay) bool { return isFirm(b) && b.Dates.To > w.today() }) {
		address := sure(desk.lead.store.BookingDetail(w.t.Context(), b.ID)).Address
		sameHouse := !w.isUsable(b) && slices.ContainsFunc(w.staysOf(g), func(other weekStay) bool {
			lastMorning := other.State == core.StateArrived && other.Dates.To == w.today() && !w.hostOf(other.room).stopped
			return (isFirm(other) && w.isUsable(other) || lastMorning) && other.room.Facts.Home == b.room.Facts.Home
		})
		if sameHouse || w.isUsable(b) && w.mayBeReplaced(b, g) || address == "" && w.mayLackAddress(b.room) {
			continue
		}
		if shown := address != "" && strings.Contains(text, address); shown != w.isUsable(b) {
			w.breaks("agree", "the pack has the address: %t, for %s (%s) at %q", shown, w.nameOf(b.ID), b.State, address)
		}
	}
	w.checkPack(desk, g, p, text)
	if w.isToLand(g) {
		w.checkLanding(desk, g, text)
	}
}

func (w *week) checkWhoHasABed(desk *leadDesk, g *weekGuest) {
	stays, wanted, missing := w.staysOf(g), w.nightsOf(g), w.bedless(g)
	row := firstWhere(desk.gaps.Rows, func(r arrivals.GapRow) bool { return r.Arrival == g.ID })
	pages := map[string]bool{
		"Gaps": slices.ContainsFunc(row.Lacks, func(l arrivals.Lack) bool {
			return l.Want == arrivals.WantBed && (len(missing) > 0 || l.Gap != nil && l.Gap.Kind != core.GapMisfit && l.Gap.Nights.Overlaps(wanted))
		}),
		"Find beds": slices.ContainsFunc(desk.market.People, func(p cohort.Person) bool {
			return p.Arrival == g.ID && slices.ContainsFunc(p.Missing, wanted.Overlaps)
		}),
		"Home": slices.ContainsFunc(desk.tasks, func(t command.Task) bool {
			hers := t.About == g.ID || slices.ContainsFunc(stays, func(b weekStay) bool { return b.ID == t.About })
			unapproved := strings.Contains(t.Title, "host for") && strings.Contains(t.Title, "is not approved")
			return hers && (unapproved || t.Kind == command.TaskConflict ||
				t.Kind == command.TaskPlaceArrival || t.Kind == "move_guest" || strings.Contains(t.Also, "bed"))
		}),
	}
	if len(missing) == 0 { // Home may still ask the lead to end or correct another booking
		delete(pages, "Home")
	}
	// While a host is being asked, or nobody knows where she is, only Gaps has to list her.
	undecided := slices.ContainsFunc(stays, func(b weekStay) bool {
		return b.State.In(core.StateRequested, core.StateNoShow) || b.State == core.StateCancelled && !b.ArrivedOn.IsZero() && b.LeftOn.IsZero()
	})
	if len(missing) > 0 && (len(g.Calls) > 0 || undecided) {
		pages = map[string]bool{"Gaps": pages["Gaps"]}
	}
	for page, needsBed := range pages {
		if needsBed != (len(missing) > 0) {
			w.breaks("agree", "%s says that a bed is needed: %t, but %s lacks %v. Her tasks: %q", page, needsBed, w.nameOf(g.ID), missing,
				textIn(where(desk.tasks, func(t command.Task) bool { return strings.Contains(t.Title, g.personal.Given) })))
		}
	}
}

func (w *week) checkSearch(desk *leadDesk, g *weekGuest, nights core.Range) {
	ctx, guests := w.t.Context(), []core.ID{g.ID}
	var found []core.ID
	for _, hit := range sure(desk.lead.store.FindRooms(ctx, bookings.RoomSearch{Dates: nights, For: guests, Suggest: true})) {
		found = append(found, hit.Room)
	}
	w.checkSuggested("a search", guests, nights, found...)
	clearRooms := where(inOrder(w.rooms), func(r *core.Room) bool { return w.isClear(r, g, nights) })
	for _, r := range clearRooms {
		if !slices.Contains(found, r.ID) {
			w.breaks("agree", "a search misses %s for %s, from %s", w.nameOf(r.ID), w.nameOf(g.ID), nights)
		}
	}
	line := desk.market.Propose(ctx, cohort.Choice{Arrivals: guests, WithinKM: 100}, nil).LineOf(g.ID)
	if line == nil {
		return
	}
	if len(clearRooms) >= len(desk.market.People) && slices.Contains(line.Without, nights) {
		w.breaks("agree", "no room is proposed for %s, although %s will do: %s", w.nameOf(g.ID), w.nameOf(clearRooms[0].ID), line.Why)
	}
	for _, stay := range line.Stays {
		if stay.Nights == nights && !slices.Contains(found, stay.Room.ID) {
			w.breaks("agree", "a search misses the proposed %s for %s", w.nameOf(stay.Room.ID), w.nameOf(g.ID))
		}
	}
}
