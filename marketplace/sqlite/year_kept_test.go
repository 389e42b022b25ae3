//go:build trials

package sqlite_test

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// The second promise: after a stop, nothing new about the guest reaches that person's keys, pages or emails.

// secret is a value that is used only once. Landing times and IDs are on every disk, so only pages and emails can hide them.
type secret struct {
	text  string
	plain bool
	about []core.ID
}

// The kinds of entries that have an encrypted part. Those about a guest must hold her ID, or that of her stay or match.
var (
	sealedAboutGuests = strings.Fields(`arrival.recorded arrival.changed arrival.team arrival.answers arrival.ticked arrival.home
		arrival.copied arrival.step arrival.call colleague.recorded booking.drafted booking.requested booking.consented
		booking.way_in keeper.accepted party.briefed message.sent contact.shared pairing.asked pairing.noted stay.noted
		booking.right_to_rent_checked stay.imported`)
	// These are checked by their values alone.
	sealedOtherwise = strings.Fields(`leads.noted record.noted letter.written keys.passed ring.made ring.granted home.added home.changed
		room.listed room.changed room.rules member.contact member.checked volunteer.about node.address member.erased arrival.erased
		host.awaited`)
)

// keptFromAny returns who must not hear of something that has these IDs in it. They do hear of their own agreements.
func (w *week) keptFromAny(ids []core.ID, author *colleague) []*colleague {
	parties := []*colleague{author}
	for _, b := range w.stays() {
		if slices.Contains(ids, b.ID) {
			ids, parties = append(ids, b.Guests()...), append(parties, w.hostOf(b.room))
		}
	}
	for _, p := range w.matches() {
		if slices.Contains(ids, p.ID) {
			ids, parties = append(ids, p.Facts.Arrival), append(parties, w.person(p.offer.Facts.Volunteer))
		}
	}
	return where(w.hosts, func(c *colleague) bool {
		return !slices.Contains(parties, c) &&
			slices.ContainsFunc(w.guests, func(g *weekGuest) bool { return g.keptFrom[c] && slices.Contains(ids, g.ID) })
	})
}

func idsOf(e *core.Entry) []core.ID {
	return append(valuesIn[core.ID](e.Fact), e.Subject, core.SubjectOf(e.Ref))
}

func timeOfDay(at core.Instant) string { return at.Time().Format("15:04") }

func (w *week) noteSecrets(by *colleague, command command.Command, r command.Receipt) {
	var news []secret
	flight := func(g *weekGuest, at core.Instant, p core.Personal) {
		if news = append(news, secret{text: p.Flight}); at != g.Facts.At {
			news = append(news, secret{text: timeOfDay(at), plain: true})
		}
	}
	switch c := command.(type) {
	case arrivals.ChangeArrival:
		flight(w.guest(c.Arrival), c.Facts.At, *c.Personal)
	case imports.ImportArrival:
		flight(w.guest(c.Arrival), c.Facts.At, c.Personal)
	case safety.CorrectIncident: // the report was about someone else
		for _, host := range w.hosts {
			for i, s := range host.secrets {
				if !c.Booking.IsZero() && s.text == storetest.Must(safety.Read(w.t.Context(), by.store, safety.IncidentByID, c.Incident)).Text {
					host.secrets[i].about = []core.ID{c.Booking}
				}
			}
		}
	case match.NoteHelper:
		news = append(news, secret{text: c.Phone})
	case arrivals.EditPersonal:
		var p core.Personal
		c.Edit(&p)
		news = append(news, secret{text: p.Phone})
	}
	for _, text := range valuesIn[string](command) {
		if strings.Contains(text, "Invented ") && !w.written[text] { // a button may repeat an earlier note
			news, w.written[text] = append(news, secret{text: text}), true
		}
	}
	about := valuesIn[core.ID](command)
	if request, ok := command.(bookings.RequestBooking); ok { // not the booking that it replaces
		about = append([]core.ID{r.Began[0]}, request.Arrivals...)
	} else {
		about = append(about, r.Began...)
	}
	for i := range news {
		news[i].about = about
	}
	for _, c := range w.keptFromAny(about, by) {
		c.secrets = append(c.secrets, news...)
	}
}

// noteEntries records which new entries are closed to whom, and then who is now kept from whom.
func (w *week) noteEntries(fresh []*core.Entry) {
	for _, e := range fresh {
		if named, ok := e.Fact.(*core.TeamNamed); ok {
			w.guest(named.Arrival).team[named.Role] = named.Person
		}
		if !slices.Contains(sealedAboutGuests, e.Kind) {
			continue
		}
		claims := func(x *core.Entry) bool { return x.Kind == (core.RoomClaimed{}).Kind() && x.Ref.Device == e.Ref.Device }
		if slices.ContainsFunc(fresh, claims) { // that computer had no tie to the guest, so it could not know of the stop
			continue
		}
		began := core.SubjectOf(e.Ref)
		for _, c := range w.keptFromAny(idsOf(e), w.authorOf(e)) {
			if c.closedTo = append(c.closedTo, e); w.stay(began).Booking != nil {
				c.secrets = append(c.secrets, secret{began.String(), true, idsOf(e)})
			}
		}
	}
	tie := func(guest core.ID, c *colleague) {
		if c.stopped {
			w.guest(guest).keptFrom[c] = true
		}
	}
	for _, b := range where(w.stays(), func(b weekStay) bool { return !b.RequestedAt.IsZero() }) {
		for _, guest := range b.Facts.People {
			tie(guest, w.hostOf(b.room))
		}
	}
	for _, p := range w.matches() {
		tie(p.Facts.Arrival, w.person(p.offer.Facts.Volunteer))
	}
	for _, g := range w.guests {
		if lead := g.Lead(); !lead.IsZero() {
			tie(g.ID, w.person(lead))
		}
		for _, id := range g.team {
			tie(g.ID, w.person(id))
		}
	}
}

func (w *week) checkSealedKinds() {
	for _, kind := range storetest.Must(sqlite.SealedKinds(w.t.Context(), w.coordinator.store)) {
		if !slices.Contains(sealedAboutGuests, kind) && !slices.Contains(sealedOtherwise, kind) {
			w.t.Errorf("%s has an encrypted part: add it to sealedAboutGuests or sealedOtherwise", kind)
		}
	}
}

func (w *week) checkKeptAway(emails map[core.ID]string) {
	for _, c := range where(w.hosts, func(c *colleague) bool { return c.stopped && len(c.secrets)+len(c.closedTo) > 0 }) {
		// A merge or a claim can make someone else's booking their own.
		c.secrets = where(c.secrets, func(s secret) bool { return slices.Contains(w.keptFromAny(s.about, nil), c) })
		c.closedTo = where(c.closedTo, func(e *core.Entry) bool { return slices.Contains(w.keptFromAny(idsOf(e), nil), c) })
		places := map[string]string{}
		if hasComputer(c) {
			places = w.pagesOf(c)
			places["keys"] = storetest.Must(sqlite.EverythingOpened(w.t.Context(), c.store))
			for _, e := range c.closedTo {
				if storetest.Must(sqlite.CanOpen(w.t.Context(), c.store, e.Ref)) {
					w.breaks("kept away", "%s can decrypt %s by %s, on %s", c.name, e.Kind, w.authorOf(e).name, w.nameOf(core.RecordOf(e.Subject, e.Fact)))
				}
			}
		}
		places["emails"] = emails[c.id]
		for place, text := range places {
			for _, s := range c.secrets {
				if strings.Contains(text, s.text) && (!s.plain || place != "keys") {
					w.breaks("kept away", "%s's %s: %q", c.name, place, s.text)
				}
			}
		}
	}
}

// pagesOf returns the answers of the queries about guests, by their type.
func (w *week) pagesOf(c *colleague) map[string]string {
	ctx, s, pages := w.t.Context(), c.store, map[string]string{}
	show := func(answer any, err error) {
		if code := core.CodeOf(err); code != core.NotAllowed && code != core.NotFound {
			expect.NoError(w.t, err, c.name, fmt.Sprintf("%T", answer))
			pages[fmt.Sprintf("%T", answer)] += fmt.Sprintln(textIn(answer), valuesIn[core.Instant](answer), valuesIn[core.ID](answer))
		}
	}
	show(s.Agenda(ctx, today.Query{Every: true, Limit: 500, Summary: true, Journeys: true}))
	show(s.Arrivals(ctx, guests.ArrivalFilter{}))
	show(s.KnownArrivals(ctx))
	show(s.Bookings(ctx, bookings.BookingFilter{}))
	show(s.Pairings(ctx, volunteers.PairingFilter{}))
	show(s.Gaps(ctx, arrivals.GapFilter{}))
	show(s.WaitingForHelp(ctx, waiting.Filter{}))
	show(s.Roster(ctx, roster.Filter{Group: roster.Landing, Closed: true, First: 500}))
	show(s.Overview(ctx, today.OverviewFilter{}))
	show(s.Calls(ctx))
	show(s.Notices(ctx, core.ID{}))
	show(safety.ReadAll(ctx, s, safety.Incidents))
	for _, g := range where(w.guests, func(g *weekGuest) bool { return g.keptFrom[c] }) {
		show(s.ArrivalDetail(ctx, g.ID))
		show(s.Journey(ctx, g.ID))
		if p, err := pack.Read(ctx, s, g.ID, w.clock.Time); err == nil {
			show(p.Document(), nil)
		}
		for _, b := range w.staysOf(g) {
			show(s.BookingDetail(ctx, b.ID))
			show(s.Plan(ctx, b.ID))
			show(s.Thread(ctx, b.ID))
		}
		for _, p := range where(w.matches(), func(p weekMatch) bool { return p.Facts.Arrival == g.ID }) {
			show(s.Plan(ctx, p.ID))
			show(s.Thread(ctx, p.ID))
		}
	}
	return pages
}
