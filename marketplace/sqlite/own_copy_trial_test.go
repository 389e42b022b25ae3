//go:build trials

package sqlite_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// TestOwnCopies plays busy weeks, and then 2 months of rent. Each host and volunteer is also given a partial copy of their
// store, as OWN_COPY.md describes. It promises that:
//  1. Other people's stays, listings, reports and stops add nothing to that copy, except for a pastoral contact, in orders
//     and in copied values.
//  2. Their own records fold as on a full computer.
//  3. Each answer equals a full computer's.
//  4. Their seals have no reader whom a full computer would leave out, and they can do whatever they could do there.
//
// The copy also has a signature for each entry that decides who gets keys.
func TestOwnCopies(t *testing.T) {
	playHistories(t, func(w *week, _ uint64) {
		w.ownCopies = true
		w.begin()
		for _, org := range weekTrusts { // so that the nights in other rooms matter
			terms := core.PaymentTerms{Payer: core.PayerTrust, Nights: 3 + w.IntN(12)}
			w.must(w.leads[org], payment.SetDefault{Org: org, From: w.today() - 7, Terms: terms})
		}
		w.meetOwnGuest()
		w.play()
		w.moveGuests()
		w.payHosts()
	})
}

func (w *week) hasOwnCopy(c *colleague) bool {
	return hasComputer(c) && c != w.node && !c.roles.Has(core.FullRoles)
}

// meetOwnGuest ties one guest to a lead who hosts her, a driver and a buddy. They report and pass things on.
func (w *week) meetOwnGuest() {
	g, lead := w.newGuest()
	hosts := w.hosts[:3]
	host := anyOf(w, hosts[0], hosts[0], hosts[1], hosts[2])
	w.book(g, firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return w.hostOf(r) == host }))
	for _, kind := range []core.OfferKind{core.OfferPickup, core.OfferBuddy} {
		helper := anyOf(w, hosts[1:]...)
		facts := w.offerOf(helper)
		facts.Kind = kind
		match := w.attempt(lead, volunteers.AskVolunteer{Offer: w.attempt(helper, volunteers.MakeOffer{Facts: facts}), Arrival: g.ID})
		w.attempt(helper, volunteers.AcceptPairing{Pairing: match})
		w.attempt(helper, volunteers.NoteWishToMove{Pairing: match})
		w.attempt(helper, safety.Report{Pairing: match, Kind: safety.KindBehaviour, Text: w.words()})
	}
	if w.chance(50) {
		w.attempt(w.coordinator, safety.StopPlacements{Subject: hosts[0].id})
		w.shareAll()
		for _, b := range w.staysOf(g) {
			w.attempt(w.hostOf(b.room), safety.Report{Booking: b.ID, Kind: safety.KindOther, Text: w.words()})
		}
	}
	w.check()
}

// moveGuests lets some guests come, leave early and move in with a host who has a partial copy.
func (w *week) moveGuests() {
	for range 3 {
		g, lead := w.newGuest()
		rooms := where(inOrder(w.rooms), func(r *core.Room) bool { return w.hasOwnCopy(w.hostOf(r)) && r.State == core.RoomLive })
		if len(rooms) == 0 {
			return
		}
		first := w.book(g, anyOf(w, inOrder(w.rooms)...))
		if w.chance(40) {
			w.attempt(lead, payment.Set{Booking: first, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 9}})
		}
		came := w.nightsOf(g).From
		w.clock.SetDay(max(w.today(), came+2))
		w.attempt(lead, bookings.MarkArrived{Booking: first, On: came})
		w.attempt(lead, bookings.MarkLeft{Booking: first, On: w.today()})
		w.check()
		room, nights := anyOf(w, rooms...), core.Range{From: w.today(), To: w.today() + 12}
		next := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{g.ID}, Dates: nights})
		w.attempt(w.hostOf(room), bookings.AcceptBooking{Booking: next})
		w.shareAll()
		w.attempt(lead, bookings.ConfirmBooking{Booking: next})
		w.attempt(w.hostOf(room), bookings.MarkArrived{Booking: next, On: nights.From})
		w.check()
	}
}

// payHosts sends 2 months' lists and marks some as paid, with a correction in between.
func (w *week) payHosts() {
	for range 2 {
		month := w.today() - core.Date(w.today().Time().Day()-1)
		w.clock.SetDay(core.DateOf(month.Time().AddDate(0, 1, 2)))
		for _, org := range weekTrusts {
			w.sendList(org, month)
		}
		w.check()
		for _, b := range where(w.stays(), func(b weekStay) bool { return !b.ArrivedOn.IsZero() && w.chance(30) }) {
			w.attempt(w.coordinator, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 1 + w.IntN(20)}})
		}
		w.check()
	}
}

func (w *week) sendList(org string, first core.Date) {
	lead := w.leads[org]
	for _, step := range []func(*payment.Month) command.Command{
		func(m *payment.Month) command.Command { return m.List },
		func(m *payment.Month) command.Command { return m.MarkPaid(w.today()) },
	} {
		w.share(lead)
		if m := storetest.Must(payment.ReadMonth(w.t.Context(), lead.store, org, first, w.today())); w.chance(85) {
			w.attempt(lead, step(m))
		}
	}
}

// partial returns a copy of a colleague's store that holds only their own records, and a function that deletes it.
func (w *week) partial(c *colleague) (_ *sqlite.Store, remove func()) {
	dir := storetest.Must(os.MkdirTemp(w.t.TempDir(), ""))
	own, err := sqlite.Partial(w.t.Context(), c.store, dir)
	expect.NoError(w.t, err, c.name)
	return own, func() { expect.NoError(w.t, errors.Join(own.Close(), os.RemoveAll(dir))) }
}

// run runs a command. In TestOwnCopies, it first tries a host's or volunteer's on their partial copy.
func (w *week) run(by *colleague, cmd command.Command) (command.Receipt, error) {
	if !w.ownCopies || !w.hasOwnCopy(by) {
		return by.store.Do(w.t.Context(), cmd)
	}
	own, remove := w.partial(by)
	defer remove()
	beforeOwn, beforeFull := sqlite.EntriesOf(w.t, own), sqlite.EntriesOf(w.t, by.store)
	isBeyondThem := w.namesStranger(by, cmd)
	_, ownErr := own.Do(w.t.Context(), cmd)
	r, err := by.store.Do(w.t.Context(), cmd)
	if err == nil && ownErr != nil && !isBeyondThem {
		w.breaks("own copy", "%s can only run "+commandName(cmd)+" on a full computer: %v", by.name, ownErr)
	}
	if err != nil || ownErr != nil {
		return r, err
	}
	w.saved["on a partial copy"]++
	for _, reader := range where(w.computers(), func(c *colleague) bool { return c != by }) {
		allowed := sqlite.OpenedWith(w.t, reader.store, by.store, beforeFull)
		for _, kind := range sqlite.OpenedWith(w.t, reader.store, own, beforeOwn) {
			if !slices.Contains(allowed, kind) {
				w.breaks("own copy", "%s can read the "+kind+" of %s's %s, which a full computer would keep from them", reader.name, by.name, w.describe(cmd))
			}
		}
	}
	return r, nil
}

// namesStranger reports whether a command needs an ID that none of a colleague's pages gives them.
func (w *week) namesStranger(c *colleague, cmd command.Command) bool {
	var named []core.ID
	switch cmd := cmd.(type) {
	case bookings.MoveBooking:
		named = []core.ID{cmd.To}
	case bookings.NoteStay:
		named = cmd.Arrivals
	}
	return slices.ContainsFunc(w.strangersTo(c), func(id core.ID) bool { return slices.Contains(named, id) })
}

func (w *week) checkOwnCopies() {
	for _, c := range where(w.people, w.hasOwnCopy) {
		own, remove := w.partial(c)
		w.checkHeld(c)
		for _, id := range w.recordsOf(c) {
			full := storetest.Must(sqlite.StateOf(w.t.Context(), c.store, id))
			if !bytes.Equal(storetest.Must(sqlite.StateOf(w.t.Context(), own, id)), full) {
				w.breaks("own copy", "%s folds differently on %s's partial copy", w.nameOf(id), c.name)
			}
		}
		got, wanted := w.answersOf(c, own), w.answersOf(c, c.store)
		skipsTasks := tasksMayDiffer(c, wanted[0].value.(today.Agenda), got[0].value.(today.Agenda))
		for i, want := range wanted {
			if skipsTasks && slices.Contains([]string{"Agenda", "Home", "Today"}, want.query) {
				continue
			}
			w.saved["answers compared"]++
			compare(want.query, reflect.ValueOf(want.value), reflect.ValueOf(got[i].value), func(path string, full, partial any) {
				countsOwnRequests := c.wasStaff && strings.HasSuffix(path, ".StayingNow") // for other people's rooms
				if w.keepsLandingAsAsked(c, full, partial) || c.stopped && differOnlyInDriver(full, partial) {
					return
				}
				if !mayDiffer.MatchString(path) && !(c.stopped && heldBack.MatchString(path)) && !countsOwnRequests {
					w.breaks("own copy", "%s's "+path+" is %.1700s, but %.1700s on a full computer", c.name, fmt.Sprintf("%+v", partial), fmt.Sprintf("%+v", full))
				}
			})
		}
		remove()
	}
}

// driverLine matches the sentence of a task that gives a pickup, which is held back from a host who is stopped.
var driverLine = regexp.MustCompile(`Driver: [^.]*\.`)

func differOnlyInDriver(full, partial any) bool {
	return driverLine.ReplaceAllString(fmt.Sprint(full), "") == driverLine.ReplaceAllString(fmt.Sprint(partial), "")
}

// unnamedGuest matches how a host who has not accepted is told who a request is for.
var unnamedGuest = regexp.MustCompile(`Nurse, (\d+ \w+), [A-Z]{3}`)

// keepsLandingAsAsked reports whether 2 texts differ only in the landing that stands for the guest of a closed request.
// A host is not told of the guest's later plans, so the request keeps the description that it had.
func (w *week) keepsLandingAsAsked(c *colleague, full, partial any) bool {
	now, was := fmt.Sprint(full), fmt.Sprint(partial)
	landing := unnamedGuest.FindStringSubmatch(now)
	if landing == nil || unnamedGuest.ReplaceAllString(now, "") != unnamedGuest.ReplaceAllString(was, "") {
		return false
	}
	return slices.ContainsFunc(w.stays(), func(b weekStay) bool {
		g := w.guest(b.Facts.People[0])
		return w.hostOf(b.room) == c && !b.StateAt(w.now()).Open() && g.LandsSince > b.RequestedAt &&
			strings.HasPrefix(g.Facts.At.Date().Long(), landing[1])
	})
}

// tasksMayDiffer reports whether the agendas have different tasks, but only as intended. A buddy cannot know that someone
// else has just heard from the guest, and a volunteer who is stopped is not told of another address or deadline.
func tasksMayDiffer(c *colleague, full, partial today.Agenda) bool {
	differs := false
	others := func(tasks []command.Task) (rest []command.Task) {
		return where(tasks, func(t command.Task) bool {
			return t.Kind != arrivals.TaskKeepInTouch && (!c.stopped || t.Kind != command.TaskAnswerPairing && !strings.HasPrefix(string(t.Kind), "help_"))
		})
	}
	compare("", reflect.ValueOf(full.Tasks), reflect.ValueOf(partial.Tasks), func(string, any, any) { differs = true })
	compare("", reflect.ValueOf(others(full.Tasks)), reflect.ValueOf(others(partial.Tasks)), func(string, any, any) { differs = false })
	return differs && len(partial.Counted[arrivals.TaskKeepInTouch]) >= len(full.Counted[arrivals.TaskKeepInTouch])
}

var (
	// mayDiffer matches what a partial copy is meant to lack.
	mayDiffer = regexp.MustCompile(strings.Join([]string{
		// Changes to a guest's landing, lead or trust after her booking or pickup has ended, or she has left that home.
		`^PastPlan\.(Guests\.|Lead|FirstNight\.)`, `^Past(Other)?BookingDetail\.(Fold\.Dues|RTRFrom|MovedGuests)`, `^PastConversation\.Reader$`, `^PastBriefingFor\.Readers$`,
		`^Past(WhoPays|Plan\.Stay)\.(Days\.MovesIn|Arrives\.)`,
		// For a pastoral contact, how busy their guest's volunteer or room is with other people.
		`^OtherOffer\.(.*Taken|(OfferRow\.)?State)$`, `^OtherBookingDetail\.(Turn\.Overtaken|StaysOn)$`,
	}, "|"))
	// heldBack matches the copied values that stay as they were for someone who is stopped.
	heldBack = regexp.MustCompile(`\.(AnswerBy|TurnEnds|Destination|Going|Redirected|Pickup\.\w+|Coming\.(Task\.Detail|Lines\.Value))$`)
)

func (w *week) recordsOf(c *colleague) (all []core.ID) {
	for _, r := range where(inOrder(w.rooms), func(r *core.Room) bool { return w.hostOf(r) == c }) {
		all = append(all, r.ID, r.Facts.Home)
	}
	for _, o := range where(inOrder(w.offers), func(o *core.Offer) bool { return w.person(o.Facts.Volunteer) == c }) {
		all = append(all, o.ID)
	}
	return all
}

// strangersTo returns the IDs of the records that are nothing to do with a colleague.
func (w *week) strangersTo(c *colleague) (all []core.ID) {
	known := w.recordsOf(c)
	supports := func(guest core.ID) bool { return w.guest(guest) != nil && w.guest(guest).Pastoral() == c.id }
	for _, b := range w.stays() {
		if all = append(all, b.ID, b.room.ID, b.room.Facts.Home); w.hostOf(b.room) == c || slices.ContainsFunc(b.Facts.People, supports) {
			known = append(append(known, b.ID, b.room.ID, b.room.Facts.Home), b.Facts.People...)
		}
	}
	for _, p := range w.matches() {
		if all = append(all, p.ID); w.person(p.offer.Facts.Volunteer) == c || supports(p.Facts.Arrival) {
			known = append(known, p.ID, p.offer.ID, p.Facts.Arrival)
		}
	}
	for _, g := range w.guests {
		if all = append(all, g.ID); supports(g.ID) || slices.Contains(known, g.ID) {
			known = append(append(known, g.ID, g.JoinedTo), g.Absorbed...)
		}
	}
	for _, other := range w.people {
		all = append(all, w.recordsOf(other)...)
	}
	return where(all, func(id core.ID) bool { return !id.IsZero() && !slices.Contains(known, id) })
}

// neverHeld is the kinds of entry that would show or date what other people do.
var neverHeld = strings.Fields(`payment.exported payment.paid payment.payee payment.carried record.noted device.updated member.called
	private.erased list.imported details.saved access.read arrival.call arrival.turn arrival.answers arrival.home`)

func (w *week) checkHeld(c *colleague) {
	strangers := w.strangersTo(c)
	for _, e := range unsignedFor(w.t, c.store) {
		w.breaks("own copy", "%s has no signature for a "+e.Kind, c.name)
	}
	for _, e := range storetest.Must(sqlite.OwnEntries(w.t.Context(), c.store)) {
		g := w.guest(e.Subject)
		if e.Ref.Device == c.store.Device() || g != nil && g.Pastoral() == c.id {
			continue
		}
		w.saved["held from other logs"]++
		for _, id := range strangers {
			if bytes.Contains(e.Body, id[:]) && !w.mayName(c, e.Entry, id) {
				w.breaks("own copy", "%s holds a "+e.Kind+" that names %s", c.name, w.nameOf(id))
			}
		}
		step, _ := e.Fact.(*core.ArrivalStep)
		note, _ := e.Fact.(*core.LeadsNoted)
		switch {
		case slices.Contains(neverHeld, e.Kind), step != nil && step.Step == core.GapSteps[core.GapBed]:
			w.breaks("own copy", "%s holds a "+e.Kind, c.name)
		case note != nil && note.For != c.store.Device() && note.Open == core.SwitchKept && note.Of.IsZero() && !storetest.Must(sqlite.CanOpen(w.t.Context(), c.store, e.Ref)):
			w.breaks("own copy", "%s holds a note that is for others", c.name)
		}
	}
}

// mayName allows some IDs that show nothing: the booking that a guest moved to, a home for which the colleague was approved,
// the guests in a list of a leaver's, and those whom a former pastoral contact has written about.
func (w *week) mayName(c *colleague, e *core.Entry, id core.ID) bool {
	switch f := e.Fact.(type) {
	case *core.BookingMovedTo:
		return id == f.To
	case *core.MemberChecked:
		return w.person(f.Person) == c
	}
	_, isLeaver := e.Fact.(*core.MemberLeft)
	_, isErasure := e.Fact.(*core.ArrivalErased)
	isBirth := core.SubjectOf(e.Ref) == id
	return w.guest(id) != nil && (isLeaver || (isBirth || isErasure) && w.hasWrittenAbout(c, id))
}

func (w *week) hasWrittenAbout(c *colleague, guest core.ID) bool {
	return slices.ContainsFunc(storetest.Must(sqlite.OwnEntries(w.t.Context(), c.store)), func(e sqlite.OwnEntry) bool {
		return e.Subject == guest && e.Ref.Device == c.store.Device()
	})
}

// answersOf asks one of a colleague's stores what their pages ask. A refusal is an answer too.
func (w *week) answersOf(c *colleague, s *sqlite.Store) (all []answer) {
	ctx := w.t.Context()
	ask := func(query string) func(any, error) {
		return func(value any, err error) {
			if err != nil {
				expect.Equal(w.t, slices.Contains([]core.Code{core.NotAllowed, core.NotFound}, core.CodeOf(err)), true, c.name, query, err)
				value = "refused"
			}
			all = append(all, answer{query: query, value: w.withoutPastTowns(value)})
		}
	}
	ask("Agenda")(s.Agenda(ctx, today.Query{Every: true, Limit: 500, Summary: true, Journeys: true}))
	ask("Home")(s.Home(ctx, today.Query{Limit: 50, Summary: true}))
	ask("Today")(s.Today(ctx))
	ask("Bookings")(s.Bookings(ctx, bookings.BookingFilter{}))
	ask("Pairings")(s.Pairings(ctx, volunteers.PairingFilter{}))
	ask("Arrivals")(s.Arrivals(ctx, guests.ArrivalFilter{}))
	ask("Gaps")(s.Gaps(ctx, arrivals.GapFilter{}))
	ask("Rooms")(s.Rooms(ctx, rooms.RoomFilter{}))
	ask("FindRooms")(s.FindRooms(ctx, bookings.RoomSearch{}))
	ask("OtherOffer")(s.Offers(ctx, volunteers.OfferFilter{}))
	ask("Nights")(s.Nights(ctx, nights.Filter{}))
	ask("Homes")(s.Homes(ctx))
	ask("Contact")(s.Contact(ctx, c.id))
	ask("HostRent")(s.HostRent(ctx, c.id))
	ask("HostYears")(s.HostYears(ctx, c.id))
	ask("OwnYear")(s.OwnYear(ctx))
	ask("Guardians")(s.Guardians(ctx))
	ask("Incidents")(safety.ReadAll(ctx, s, safety.Incidents))
	for _, r := range inOrder(w.rooms) {
		ask("RoomDetail")(s.RoomDetail(ctx, r.ID))
	}
	for _, o := range inOrder(w.offers) {
		ask(map[bool]string{true: "OfferDetail", false: "OtherOffer"}[w.person(o.Facts.Volunteer) == c])(s.OfferDetail(ctx, o.ID))
	}
	for _, b := range where(w.stays(), func(b weekStay) bool { return b.State != core.StateDraft }) {
		hasLeft := func(guest core.ID) bool { return w.hostOf(b.room) == c && w.hasLeftHomeOf(c, guest) }
		past := pastUnless(b.StateAt(w.now()).Open() && !slices.ContainsFunc(b.Guests(), hasLeft))
		ask(past + map[bool]string{true: "BookingDetail", false: "OtherBookingDetail"}[w.hostOf(b.room) == c])(s.BookingDetail(ctx, b.ID))
		isUnused := past != "" && b.ArrivedOn.IsZero() // HostRent still covers any rent
		if !isUnused && (w.hostOf(b.room) == c || slices.ContainsFunc(b.Facts.People, func(id core.ID) bool { return w.supports(c, w.guest(id)) })) {
			ask(past + "WhoPays")(s.WhoPays(ctx, b.ID))
		}
		if w.hostOf(b.room) == c && !isUnused {
			ask(pastUnless(b.ArrivedOn.IsZero() && past == "") + "Plan")(s.Plan(ctx, b.ID)) // copies stop once a guest moves in
		}
		if w.hostOf(b.room) == c {
			ask("Thread")(s.Thread(ctx, b.ID))
			ask(past + "Conversation")(s.Conversation(ctx, b.ID))
			ask(past + "BriefingFor")(safety.Read(ctx, s, safety.BriefingFor, safety.Report{Booking: b.ID}))
		}
	}
	for _, p := range where(w.matches(), func(p weekMatch) bool { return w.person(p.offer.Facts.Volunteer) == c }) {
		state := p.StateAt(w.now())
		isOpen := (state == core.PairingAsked || state == core.PairingAccepted) && (p.Facts.At.IsZero() || p.Facts.At.Date() >= w.today())
		ask(pastUnless(isOpen) + "Plan")(s.Plan(ctx, p.ID))
		ask("Thread")(s.Thread(ctx, p.ID))
	}
	for _, g := range where(w.guests, func(g *weekGuest) bool { return w.supports(c, g) }) {
		ask("ArrivalDetail")(s.ArrivalDetail(ctx, g.ID))
		ask("Journey")(s.Journey(ctx, g.ID))
	}
	return all
}

// hasLeftHomeOf takes the rule on trust. TestAnOldHostLearnsNothingNew checks it against a model.
func (w *week) hasLeftHomeOf(c *colleague, guest core.ID) (hasLeft bool) {
	expect.NoError(w.t, c.store.WithView(w.t.Context(), func(v command.View) (err error) {
		hasLeft, err = guests.HasNewsEnded(v, guest, guests.Tie{Person: c.id})
		return err
	}))
	return hasLeft
}

func (w *week) supports(c *colleague, g *weekGuest) bool {
	return g.Pastoral() == c.id && !w.hasLeftHomeOf(c, g.ID)
}

func pastUnless(isOpen bool) string {
	if isOpen {
		return ""
	}
	return "Past"
}

// withoutPastTowns removes where a volunteer took a guest, because a partial copy deletes it after that day.
func (w *week) withoutPastTowns(value any) any {
	isPast := func(at core.Instant) bool { return at.Date() < w.today() }
	switch v := value.(type) {
	case volunteers.OfferDetail:
		w.withoutPastTowns(v.Pairings)
	case arrivals.ArrivalDetail:
		w.withoutPastTowns(v.Pairings)
	case []volunteers.PairingRow:
		for i := range v {
			if isPast(v[i].At) {
				v[i].Destination = ""
			}
		}
	case coming.Plan:
		if isPast(v.Time()) {
			v.Going = ""
		}
		return v
	}
	return value
}

// rentAsShown is all that pages show of a stay's rent.
func rentAsShown(s payment.Stay) []any {
	if s.Booking.IsZero() {
		return nil
	}
	return []any{s.Terms, s.SummaryForHost(), s.Rows(payment.ToHost), s.AsRecorded().SummaryForHost(), s.PaidAlreadyForHost()}
}

// compare reports where 2 answers' exported fields differ.
func compare(path string, full, partial reflect.Value, differs func(path string, full, partial any)) {
	if full.IsValid() != partial.IsValid() || full.IsValid() && full.Type() != partial.Type() {
		differs(path, full, partial)
		return
	}
	if !full.IsValid() {
		return
	}
	if stay, ok := reflect.TypeAssert[payment.Stay](full); ok {
		full, partial = reflect.ValueOf(rentAsShown(stay)), reflect.ValueOf(rentAsShown(partial.Interface().(payment.Stay)))
	}
	switch full.Kind() {
	case reflect.Pointer, reflect.Interface:
		compare(path, full.Elem(), partial.Elem(), differs)
	case reflect.Struct:
		for field := range full.Type().Fields() {
			if field.IsExported() {
				compare(path+"."+field.Name, full.FieldByIndex(field.Index), partial.FieldByIndex(field.Index), differs)
			}
		}
	case reflect.Slice:
		if full.Len() != partial.Len() {
			differs(path+".len", full, partial)
			return
		}
		for i := range full.Len() {
			compare(path, full.Index(i), partial.Index(i), differs)
		}
	case reflect.Func:
	default:
		if !reflect.DeepEqual(full.Interface(), partial.Interface()) {
			differs(path, full, partial)
		}
	}
}
