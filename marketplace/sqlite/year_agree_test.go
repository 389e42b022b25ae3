//go:build trials

package sqlite_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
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
	return storetest.Must(c.store.Agenda(w.t.Context(), today.Query{Every: true, Limit: 500})).Tasks
}

// readDesk also checks the rooms and volunteers that the pages suggest.
func (w *week) readDesk(lead *colleague) *leadDesk {
	ctx := w.t.Context()
	desk := &leadDesk{lead: lead, tasks: w.tasks(lead), gaps: storetest.Must(lead.store.Gaps(ctx, arrivals.GapFilter{})), market: storetest.Must(lead.store.Market(ctx))}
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
	proposal := storetest.Must(match.Read(ctx, lead.store, match.Propose, match.Choice{Kind: anyOf(w, core.OfferPickup, core.OfferBuddy)}))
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
// She cannot spend any in a room that she has moved out of, even if nobody has recorded her departure.
func (w *week) mayBeReplaced(b weekStay, g *weekGuest) bool {
	movedInLater := func(other weekStay) bool { return other.State == core.StateArrived && other.ArrivedOn > b.ArrivedOn }
	if b.State == core.StateArrived && slices.ContainsFunc(w.staysOf(g), movedInLater) {
		return true
	}
	others := append(outsideBeds(g), core.Range{To: w.nightsOf(g).From})
	for _, other := range where(w.staysOf(g), func(x weekStay) bool { return x != b && isFirm(x) && w.isUsable(x) }) {
		others = append(others, other.Dates)
	}
	return len(b.Dates.Without(others...)) == 0
}

// mayLackAddress is true if the only computer that could read the address has been removed.
func (w *week) mayLackAddress(r *core.Room) bool { return w.hostOf(r).removed }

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
	p, err := pack.Read(w.t.Context(), desk.lead.store, g.ID, w.clock.Time)
	expect.NoError(w.t, err)
	text := textIn(p.Document())
	for _, b := range where(w.staysOf(g), func(b weekStay) bool { return isFirm(b) && b.Dates.To > w.today() }) {
		address := storetest.Must(desk.lead.store.BookingDetail(w.t.Context(), b.ID)).Address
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
	for _, hit := range storetest.Must(desk.lead.store.FindRooms(ctx, bookings.RoomSearch{Dates: nights, For: guests, Suggest: true})) {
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
	traceable := storetest.Must(desk.lead.store.ArrivalDetail(ctx, g.ID)).Traceable // so every request is refused
	if !traceable && len(clearRooms) >= len(desk.market.People) && slices.Contains(line.Without, nights) {
		w.breaks("agree", "no room is proposed for %s, although %s will do: %s", w.nameOf(g.ID), w.nameOf(clearRooms[0].ID), line.Why)
	}
	for _, stay := range line.Stays {
		if stay.Nights == nights && !slices.Contains(found, stay.Room.ID) {
			w.breaks("agree", "a search misses the proposed %s for %s", w.nameOf(stay.Room.ID), w.nameOf(g.ID))
		}
	}
}

// The ninth promise: while a guest has a bed of any kind and nobody has heard from her since she landed, some lead's Home
// says so. Her answer about safety is only saved against a home that the caller was shown.

// noteWord keeps the last day on which someone recorded a guest's own words.
func (w *week) noteWord(cmd command.Command) {
	var guest core.ID
	switch c := cmd.(type) {
	case command.Batch:
		for _, each := range c.Commands {
			w.noteWord(each)
		}
	case arrivals.TickStep:
		if c.State == core.StepDone && (c.Step == core.DayHeard || (&arrivals.JourneyStep{Key: c.Step}).IsCheckIn()) {
			guest = c.Arrival
		}
	case arrivals.RecordMessage:
		if c.Topic != arrivals.MessageFlight {
			guest = c.Arrival
		}
	case safety.Answers:
		if c.From == core.SideGuest {
			guest = w.stay(c.Booking).Guests()[0]
		}
	case amend.SamePerson:
		one, other := w.guest(c.Arrival), w.guest(c.Other)
		one.heard = max(one.heard, other.heard)
		other.heard = one.heard
	}
	if g := w.guest(guest); g != nil {
		g.heard = w.today()
	}
}

var asksAfterHer = regexp.MustCompile(`^(Check that .* has arrived safely|Nobody has heard from )`)

// sleepsOutside reports whether a hotel or relative has a bed for her tonight.
func (w *week) sleepsOutside(g *weekGuest) bool {
	return !g.Closed && !g.Resident && slices.ContainsFunc(g.Arranged, func(x core.Arrangement) bool {
		return x.Gap == core.GapBed && x.Days.From <= w.today() && w.today() < x.Days.To
	})
}

// checkHomesAskedAbout reads each call's ways as a caller would. If she could be in 2 places, none may be assumed.
func (w *week) checkHomesAskedAbout(lead *colleague) {
	for _, task := range w.tasks(lead) {
		for _, way := range task.Ways() {
			for _, said := range valuesIn[safety.Answers](way.Do) {
				g, asked := w.guest(said.Guest), w.stay(said.Booking)
				homeOf := func(b weekStay) core.ID { return cmp.Or(b.room.Facts.Home, b.room.ID) }
				hasOtherHome := slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool { return isFirm(b) && homeOf(b) != homeOf(asked) })
				if !hasOtherHome && (!w.sleepsOutside(g) || !asked.ArrivedOn.IsZero()) {
					continue
				}
				page := storetest.Must(lead.store.BookingDetail(w.t.Context(), asked.ID))
				if !strings.Contains(task.Title+way.Label, cmp.Or(page.HostName, page.RoomTitle)) {
					w.breaks("heard", "%s could be in 2 places, and %q does not say which it asks about", w.nameOf(g.ID), way.Label)
				}
				w.saved["a call to a guest who could be in 2 places"]++
			}
		}
	}
}

func (w *week) checkHeard() {
	for _, org := range weekTrusts {
		w.checkHomesAskedAbout(w.leads[org])
	}
	for _, g := range w.guests {
		landed := g.Facts.At.Date()
		hasBed := w.sleepsOutside(g) || slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool {
			isExpected := b.State == core.StateConfirmed && !g.Closed
			return (isExpected || b.State == core.StateArrived) && b.Dates.To > w.today()
		})
		if !hasBed || landed >= w.today() || g.heard >= landed || g.Erased || !g.JoinedTo.IsZero() {
			continue
		}
		isAsked := func(c *colleague) bool {
			isHerContact := c.id == g.Pastoral() && w.today() == landed+1 // who has the first day to themselves
			return (c.isStaff() || isHerContact) && slices.ContainsFunc(w.tasks(c), func(t command.Task) bool {
				return t.About == g.ID && t.Quiet == "" && asksAfterHer.MatchString(t.Title)
			})
		}
		if !isAsked(w.leads[g.Facts.Org]) && !slices.ContainsFunc(w.computers(), isAsked) {
			w.breaks("heard", "nobody has heard from %s, and no Home says so", w.nameOf(g.ID))
		}
		w.saved["a guest whom nobody has heard from"]++
	}
}

// forgetGuests books beds for a list that names no team, and lets weeks pass with the least that a lead might record.
func (w *week) forgetGuests() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.recordsNothing = nil
	var stays []core.ID
	expectGuest := func() core.ID {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 70
		return w.must(lead, arrival)
	}
	w.must(lead, arrivals.Arrange{Arrival: expectGuest(), Gap: core.GapBed})
	for range 5 {
		booking := w.offerNewRoom(lead, expectGuest(), core.ID{})
		w.attempt(lead, bookings.ConfirmBooking{Booking: booking})
		stays = append(stays, booking)
	}
	stays = where(stays, func(id core.ID) bool { return !id.IsZero() && isFirm(w.stay(id)) })
	for _, days := range []core.Date{2, 3, 12, 20} {
		w.clock.SetDay(w.today() + days)
		w.diary = append(w.diary, "It is "+w.today().Long())
		if days == 3 && len(stays) > 0 { // a move is agreed, and nobody records whether it happened
			next := w.offerNewRoom(lead, w.stay(stays[0]).Guests()[0], stays[0])
			w.attempt(lead, bookings.ConfirmBooking{Booking: next, KeepOthers: true})
		}
		for _, id := range stays {
			if w.chance(50) {
				w.attempt(lead, w.halfRecord(w.stay(id)))
			}
		}
		w.shareAll()
		w.checkHeard()
	}
}

// halfRecord returns something that a lead learns about a guest, and records without changing her booking.
func (w *week) halfRecord(b weekStay) command.Command {
	g := w.guest(b.Guests()[0])
	later := g.Facts
	later.At = w.landing(w.today() + anyOf[core.Date](w, -1, 0, 6))
	return anyOf[command.Command](w,
		arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal},
		arrivals.RecordNoAnswer{Arrival: g.ID},
		arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed, Nights: core.Range{From: w.today(), To: w.today() + 4}},
		probable.Never{Booking: b.ID},
		bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true},
		arrivals.PlanNextHome{Arrival: g.ID, Home: core.NextHome{State: core.HomeFound, From: w.today() + 1}},
		arrivals.RecordLeaving{Arrival: g.ID},
		arrivals.NameTeam{Arrival: g.ID, Role: core.TeamPastoral, Person: w.node.id},
		arrivals.TickStep{Arrival: g.ID, Step: "checkin_1", State: core.StepDone},
	)
}

// The fourth promise also covers the landing: pack, host, driver and Gaps agree on the first night and on who has a driver.

// visit is a trust's check of a person's house or, without one, of the person.
type visit struct {
	person   *colleague
	org      string
	home     core.ID
	district string // a room in another one is in another house
}

func (w *week) noteApproval(command command.Command) {
	moved := func(home core.ID) {
		for v := range w.visits {
			w.visits[v] = w.visits[v] && (home.IsZero() || v.home != home)
		}
	}
	switch c := command.(type) {
	case safety.Approve:
		who := w.person(c.People[0])
		rooms := where(inOrder(w.rooms), func(r *core.Room) bool { return w.hostOf(r) == who })
		w.visits[visit{who, who.org, core.ID{}, ""}] = !c.Withdraw
		for _, r := range rooms {
			w.visits[visit{who, who.org, r.Facts.Home, r.Facts.Outcode}] = !c.Withdraw
		}
		who.checksCarried = who.checksCarried || len(rooms) == 0
	case members.ChangeRoles: // a trust's own checks count again if the person comes back to it
		who := w.person(c.Person)
		who.approved = who.approved || w.visits[visit{who, c.Org, core.ID{}, ""}]
	case rooms.ChangeHome:
		moved(c.Home)
	case rooms.GiveAddress:
		moved(c.Home)
	case bookings.KeepRoom:
		w.kept[c.Booking] = true
	case volunteers.KeepVolunteer:
		w.kept[c.Pairing] = true
	}
}

// isBarred reports whether a room lacks a required approval. The model does not follow checks from one record to another,
// or to a room that was listed as somebody else's or nobody's.
func (w *week) isBarred(r *core.Room) bool {
	if r.Facts.OfOrganisation() { // it has no host to approve
		return false
	}
	host := w.hostOf(r)
	if w.required && host.checksCarried {
		return storetest.Must(w.coordinator.store.RoomDetail(w.t.Context(), r.ID)).Clearance.Barred()
	}
	return w.required && !w.visits[visit{host, host.org, r.Facts.Home, r.Facts.Outcode}]
}

// isKept reports whether a lead has chosen to go ahead, and has not been asked again.
func (w *week) isKept(agreement, guest core.ID) bool {
	return w.kept[agreement] && !w.isQuestioned(agreement, guest, command.CauseUnapproved)
}

// isQuestioned asks the lead's computer about what the model does not follow. The pages must still agree with the answer.
func (w *week) isQuestioned(agreement, guest core.ID, cause command.GapCause) bool {
	var all []command.Objection
	expect.NoError(w.t, w.leads[w.guest(guest).Facts.Org].store.WithView(w.t.Context(), func(v command.View) (err error) {
		if b := w.stay(agreement); b.Booking != nil {
			all, err = bookings.Objections(v, b.room, b.Booking)
			return err
		}
		p := firstWhere(w.matches(), func(p weekMatch) bool { return p.ID == agreement })
		all, err = volunteers.Objections(v, p.offer, p.Pairing)
		return err
	}))
	return slices.ContainsFunc(all, func(o command.Objection) bool { return o.Cause == cause })
}

func (w *week) canHelp(p weekMatch) bool {
	helper, guest := w.person(p.offer.Facts.Volunteer), p.Facts.Arrival
	switch {
	case helper.stopped, helper.left, w.isQuestioned(p.ID, guest, command.CauseAway):
		return false
	case helper.checksCarried:
		return !w.isQuestioned(p.ID, guest, command.CauseUnapproved)
	}
	return !w.required || w.visits[visit{helper, helper.org, core.ID{}, ""}] || w.isKept(p.ID, guest)
}

func outsideBeds(g *weekGuest) (all []core.Range) {
	for _, a := range g.Arranged {
		if a.Gap == core.GapBed {
			all = append(all, a.Days)
		}
	}
	return all
}

func (w *week) checkLanding(desk *leadDesk, g *weekGuest, pack string) {
	if slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool { return !b.ArrivedOn.IsZero() }) {
		return
	}
	night := core.Range{From: g.Facts.At.Date(), To: g.Facts.At.Date() + 1}
	outside := slices.ContainsFunc(outsideBeds(g), night.Overlaps)
	beds := where(w.staysOf(g), func(b weekStay) bool { return !outside && w.isUsable(b) && b.Dates.Overlaps(night) })
	hasHome := !g.Housing.From.IsZero() && g.Housing.From <= night.From
	outside = outside || hasHome && len(beds) == 0 && !slices.ContainsFunc(w.bedless(g), night.Overlaps)
	noRoom := regexp.MustCompile("From " + night.From.Time().Format("2 January") + ".*\nNo room is confirmed")
	if has := !noRoom.MatchString(pack); has != (outside || slices.ContainsFunc(beds, isFirm)) {
		w.breaks("agree", "the pack has a bed for the first night of %s: %t. It says %.600q", w.nameOf(g.ID), has, pack)
	}
	drivers, known := w.checkWhoHasADriver(desk, g, pack)
	for _, p := range drivers {
		w.checkDestination(desk, p, outside, beds)
	}
	for _, b := range where(beds, func(b weekStay) bool { return isFirm(b) && b.Dates.From == night.From }) {
		host := w.hostOf(b.room)
		if !hasComputer(host) || b.room.Facts.Host != host.id {
			continue
		}
		her := firstWhere(storetest.Must(host.store.Plan(w.t.Context(), b.ID)).Guests, func(x coming.Guest) bool { return x.Arrival == g.ID })
		met := her.Pickup.Driver != "" && !her.Pickup.InDoubt
		if her.Lands != g.Facts.At || known && met != (len(drivers) > 0) {
			w.breaks("agree", "the host of %s expects %s with %+v", w.nameOf(b.ID), her.Lands, her.Pickup)
		}
	}
}

// checkWhoHasADriver returns her drivers, and whether a host's computer can tell that.
func (w *week) checkWhoHasADriver(desk *leadDesk, g *weekGuest, pack string) (drivers []weekMatch, known bool) {
	asked := where(w.matches(), func(p weekMatch) bool {
		open := slices.Contains([]core.PairingState{core.PairingAsked, core.PairingAccepted, core.PairingDone, core.PairingEnded}, p.StateAt(w.now()))
		return open && p.Facts.Arrival == g.ID && p.offer.Facts.Kind == core.OfferPickup
	})
	if g.ArrangedFor(core.GapPickup) || slices.ContainsFunc(asked, func(p weekMatch) bool {
		return p.State != core.PairingAccepted || p.Facts.At != g.Facts.At && p.Facts.At.Date() == g.Facts.At.Date() // a driver may wait
	}) {
		return nil, false
	}
	drivers = where(asked, func(p weekMatch) bool { return p.Facts.At == g.Facts.At && w.canHelp(p) })
	if met := strings.Contains(pack, "will meet you"); met != (len(drivers) > 0) {
		w.breaks("agree", "the pack says that %s has a driver: %t", w.nameOf(g.ID), met)
	}
	row := firstWhere(desk.gaps.Rows, func(r arrivals.GapRow) bool { return r.Arrival == g.ID })
	lacks := slices.ContainsFunc(row.Lacks, func(l arrivals.Lack) bool {
		return l.Want == arrivals.WantPickup && (len(drivers) == 0 || l.Gap == nil || l.Gap.Kind == core.GapPickup)
	})
	if due := g.Facts.At.Date() <= w.today()+guests.PickupAhead; due && lacks == (len(drivers) > 0) {
		w.breaks("agree", "Gaps says that %s needs a driver: %t", w.nameOf(g.ID), lacks)
	}
	return drivers, len(drivers) == len(asked)
}

// checkDestination allows for a driver's computer not knowing of a stop, if the lead is asked to tell them.
func (w *week) checkDestination(desk *leadDesk, p weekMatch, outside bool, beds []weekStay) {
	driver := w.record(p.offer.Facts.Volunteer)
	toTell := strings.Contains(textIn(desk.tasks), "the address for "+w.nameOf(p.Facts.Arrival)+" Invented is changing")
	if !hasComputer(driver) || w.kept[p.ID] || toTell {
		return
	}
	going := storetest.Must(driver.store.Plan(w.t.Context(), p.ID)).Going
	goesHome := !w.guest(p.Facts.Arrival).Housing.From.IsZero() && strings.Contains(going, "their own home (ask the lead")
	right := going == "" || goesHome
	if outside {
		right = strings.Contains(going, "their lead has arranged") || goesHome
	} else if len(beds) > 0 {
		right = slices.ContainsFunc(beds, func(b weekStay) bool { return strings.HasSuffix(going, b.room.Facts.Outcode) })
	}
	if !right {
		w.breaks("agree", "the driver is sent to %q for %s", going, w.nameOf(p.ID))
	}
}

// The first promise: no bed has two guests, and nobody is newly tied to someone who is stopped or lacks a required approval.

func (w *week) isPromised(b weekStay) bool {
	return isFirm(b) || b.State == core.StateAccepted && w.now() <= b.ConfirmBy
}

func (w *week) checkBeds() {
	stays := where(w.stays(), isFirm)
	for i, a := range stays {
		for _, b := range stays[:i] {
			if both := a.Dates.Clip(b.Dates); w.bedOf(a.room) == w.bedOf(b.room) && both.Nights() > 0 && both.To > w.today() {
				w.breaks("one bed", "%s and %s, from %s", w.nameOf(a.ID), w.nameOf(b.ID), both)
			}
		}
	}
}

// checkNewTies compares the stays and matches with what they were before some entries.
func (w *week) checkNewTies(stays []weekStay, matches []weekMatch, fresh []*core.Entry) {
	judge := func(happened bool, what string, id core.ID, with *colleague, needsApproval bool) {
		// A lead's own computer is not told of her stop, or of a namesake's, which would give hers away. checkAgreement
		// expects the other leads to see what she does.
		unaware := slices.ContainsFunc(fresh, func(e *core.Entry) bool {
			author := w.authorOf(e)
			return author != nil && author.isStaff() && (author == with || author == with.namesakeOf)
		})
		if happened && with.stopped && !unaware {
			w.breaks("no new tie", "%s: %s, although %s is stopped", what, w.nameOf(id), with.name)
		}
		if happened && needsApproval && w.required && !with.approved {
			w.breaks("approval", "%s: %s, although %s is not approved", what, w.nameOf(id), with.name)
		}
	}
	for _, b := range w.stays() {
		was, host := firstWhere(stays, func(x weekStay) bool { return x.ID == b.ID }), w.hostOf(b.room)
		if was.Booking == nil {
			was.Booking = &core.Booking{}
		}
		movedIn := !isFirm(was) && b.Dates.To == w.guest(b.Facts.People[0]).listed.To
		if b.Dates.To <= w.today() || movedIn { // it records what has already happened
			continue
		}
		judge(was.State == core.StateDraft && b.State != core.StateDraft && b.State.Open(), "requested", b.ID, host, false)
		judge(isFirm(b) && was.State < core.StateConfirmed, "confirmed", b.ID, host, !b.room.Facts.OfOrganisation())
		judge(isFirm(b) && isFirm(was) && len(b.Guests()) > len(was.Guests()), "guest added", b.ID, host, false)
	}
	for _, p := range w.matches() {
		known := slices.ContainsFunc(matches, func(x weekMatch) bool { return x.ID == p.ID })
		judge(!known, "asked", p.ID, w.person(p.offer.Facts.Volunteer), true)
	}
	for _, e := range fresh { // these are judged when they are agreed, since a keeper may apply them much later
		switch f := e.Fact.(type) {
		case *core.TeamNamed:
			carried := slices.ContainsFunc(fresh, func(x *core.Entry) bool { return x.Kind == (core.ArrivalJoined{}).Kind() })
			judge(!carried, "named", f.Arrival, w.person(f.Person), false)
		case *core.StayUndone:
			was := firstWhere(stays, func(b weekStay) bool { return b.ID == f.Booking })
			judge(!isFirm(was) && was.Dates.To > w.today(), "reopened", was.ID, w.hostOf(was.room), false)
		case *core.ChangeAnswered:
			for _, was := range stays {
				change := firstWhere(was.Changes, func(c core.BookingChange) bool { return c.ID == f.Change })
				judge(f.Agree && change.Facts.Dates.To > was.Dates.To, "extended", was.ID, w.hostOf(was.room), false)
			}
		}
	}
}

// checkReported checks that no volunteer is suggested to a guest who has reported them.
func (w *week) checkReported(lead *colleague) {
	ctx := w.t.Context()
	for _, x := range storetest.Must(safety.ReadAll(ctx, lead.store, safety.Incidents)) {
		if x.Misfiled || x.ReporterOnly || len(x.Guests) == 0 {
			continue
		}
		for _, kind := range []core.OfferKind{core.OfferBuddy, core.OfferPickup} {
			ranking, _ := match.Read(ctx, lead.store, match.Rank, match.Need{Arrival: x.Guests[0], Kind: kind}) // the guest may have gone
			if slices.ContainsFunc(ranking.Candidates, func(c match.Candidate) bool { return c.Person == x.Person }) {
				w.breaks("no new tie", "%s is suggested to %s, who reported them", x.About, w.nameOf(x.Guests[0]))
			}
		}
	}
}
