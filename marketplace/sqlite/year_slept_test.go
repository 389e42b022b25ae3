//go:build trials

package sqlite_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// The fifth promise: after sharing, nights and rent match who really slept where, or a task names the difference.

// realStay is what people said of a booking. What someone saw is true. What they assumed is true if nobody saw otherwise.
type realStay struct {
	seen, assumed core.Range // a zero date was not given
	neverCame     bool
	unrecorded    []core.Date  // nights slept before anyone said so
	unshared      []*colleague // who may have recorded something about it offline
}

func (w *week) realStay(booking core.ID) *realStay {
	if w.slept[booking] == nil {
		w.slept[booking] = &realStay{}
	}
	return w.slept[booking]
}

func (w *week) nightsSlept(b weekStay) core.Range {
	s := w.realStay(b.ID)
	came := cmp.Or(s.seen.From, s.assumed.From)
	booked := max(b.Dates.To, came+1) // even after her booking, she stays the night that she comes
	if b.room.StaysOn(b.Booking) {
		booked = b.Dates.To // that night belongs to the next booking
	}
	left := cmp.Or(s.seen.To, s.assumed.To, booked)
	if s.neverCame || came.IsZero() {
		return core.Range{}
	}
	return core.Range{From: came, To: max(came, min(left, w.today()))}
}

func (w *week) noteStay(cmd command.Command, r command.Receipt) {
	w.noteDenial(cmd)
	switch c := cmd.(type) {
	case command.Batch:
		for _, each := range c.Commands {
			w.noteStay(each, r)
		}
	case bookings.MarkArrived:
		if s := w.realStay(c.Booking); c.AsPlanned {
			s.assumed.From = c.On
		} else {
			s.seen.From, s.neverCame = cmp.Or(c.On, w.today()), false
		}
	case bookings.MarkLeft:
		if s := w.realStay(c.Booking); c.AsPlanned {
			s.assumed.To = c.On
		} else {
			s.seen.To = cmp.Or(c.On, w.today())
		}
	case bookings.MoveBooking: // after the new booking's last night, the entry that noteMoves reads holds an earlier day
		from, to := w.stay(c.Booking), w.stay(c.To)
		if c.Finish && from.State == core.StateArrived && to.ArrivedOn.IsZero() && c.On >= to.Dates.To {
			w.realStay(c.To).seen.From = c.On
		}
	case bookings.CancelBooking:
		w.realStay(c.Booking).neverCame = true
	case bookings.MarkNoShow:
		w.realStay(c.Booking).neverCame = true
	case bookings.UndoArrival:
		s := w.realStay(c.Booking)
		s.seen.From, s.assumed.From = 0, 0
	case bookings.UndoDeparture:
		s := w.realStay(c.Booking)
		s.neverCame = false
		if w.stay(c.Booking).State != core.StateNoShow { // undoing that leaves any recorded departure
			s.seen.To, s.assumed.To = 0, 0
		}
	case bookings.CorrectBooking:
		switch s, b := w.realStay(c.Booking), w.stay(c.Booking); {
		case c.Mistake && b.State == core.StateArrived:
			s.neverCame = true
		case c.Mistake:
			s.seen = core.Range{From: b.ArrivedOn, To: b.ArrivedOn}
		case !c.Dates.From.IsZero():
			s.seen.From, s.neverCame = c.Dates.From, false
		}
	case probable.Stayed:
		s := w.realStay(c.Booking)
		s.seen, s.neverCame = c.Nights, false
	case bookings.NoteStay:
		w.realStay(r.Began[0]).seen = c.Nights
	}
}

// noteMoves follows what a request, an import or a duty records on a lead's behalf.
func (w *week) noteMoves(fresh []*core.Entry) {
	for _, e := range fresh {
		switch f := e.Fact.(type) {
		case *core.BookingReinstated:
			w.payers[f.As] = w.payers[f.Booking]
		case *core.TermsCarried:
			w.usedUp[f.Booking] = w.usedUp[f.Booking] || f.Terms.Nights > 0
			if w.payers[f.Booking] != core.PayerGuest { // one sharer who pays is enough to lower the trust's part
				w.payers[f.Booking] = f.Terms.Payer
			}
		case *core.BookingMovedTo:
			w.realStay(f.Booking).seen.To = f.On
		case *core.BookingArrivedOn:
			s := w.realStay(f.Booking)
			s.assumed.From = cmp.Or(s.assumed.From, f.On)
		case *core.BookingLeftOn:
			s := w.realStay(f.Booking)
			s.assumed.To = cmp.Or(s.assumed.To, f.On)
		case *core.StayNoted:
			if f.Booking.IsZero() {
				w.realStay(core.SubjectOf(e.Ref)).seen = core.Range{From: f.Came, To: f.Left}
			} else if s := w.realStay(f.Booking); w.isListedArrival(f) { // the import had to wait for the calendar
				s.seen.From = cmp.Or(s.seen.From, f.Came)
			} else if s.assumed.To.IsZero() { // a new request takes over from an ended booking
				s.assumed.To = f.Left
			}
		}
	}
}

func (w *week) isListedArrival(f *core.StayNoted) bool {
	return !f.Came.IsZero() && f.Left.IsZero() && f.Came == w.guest(w.stay(f.Booking).Facts.People[0]).listed.From
}

// importStay lists or books a guest who moved in a few days ago, with any host.
func (w *week) importStay() {
	room := anyOf(w, inOrder(w.rooms)...)
	nights := core.Range{From: w.today() - 2, To: w.today() + anyOf[core.Date](w, 1, 1, 5)}
	arrival := w.newScene().recordArrival()
	arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = room.Facts.HostOrg, w.landing(nights.From), nights.Nights()
	org := arrival.Facts.Org
	g := w.guest(w.must(w.leads[org], arrival))
	g.listed = nights
	imported := imports.ImportStay{Guests: []imports.StayGuest{{Arrival: g.ID}}, Traces: "none", Stay: core.StayImported{
		Org: org, HostOrg: org, Stay: g.ID, Group: "nurse", Room: room.ID, Nights: nights, Week: room.Week,
	}}
	booked := bookings.BookCurrentStay{Room: room.ID, Arrivals: []core.ID{g.ID}, Nights: nights, Week: room.Week, LivesThere: true}
	w.attempt(w.leads[org], anyOf[command.Command](w, imported, booked))
	w.shareAll()
	stays := w.staysOf(g)
	if len(stays) == 0 {
		return
	}
	if !slices.ContainsFunc(stays, func(b weekStay) bool { return b.ArrivedOn == nights.From }) {
		w.checkAwaitsKeeper(stays[0])
	}
	if b := firstWhere(stays, isFirm); b.Booking != nil && len(stays) == 1 {
		w.realStay(b.ID).seen.From = nights.From
	}
}

// checkAwaitsKeeper lets an imported stay wait if the computer with its calendar was removed, and the lead is told.
func (w *week) checkAwaitsKeeper(b weekStay) {
	keeper := w.authorOf(&core.Entry{Ref: core.Ref{Device: b.room.Keeper}})
	tasks := where(w.tasks(w.leads[b.Facts.GuestOrg]), func(t command.Task) bool { return t.About == b.ID || t.About == b.room.ID })
	if hasComputer(keeper) || len(tasks) == 0 {
		w.breaks("slept", "the import leaves out the past nights of %s", w.nameOf(b.ID))
	}
}

// recordApart has a lead record what is due as planned, while someone who knows better is offline too.
func (w *week) recordApart() {
	s := w.newScene()
	b := s.stayThat(func(b weekStay) bool {
		return b.State == core.StateConfirmed && b.Dates.From <= w.today() || b.State == core.StateArrived && b.Dates.To <= w.today()
	})
	if s.impossible {
		return
	}
	lead, witness := w.leads[b.Facts.GuestOrg], w.hostOf(b.room)
	if !hasComputer(witness) {
		witness = w.coordinator
	}
	var assumed command.Command = bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true}
	seen := anyOf[command.Command](w, bookings.MarkArrived{Booking: b.ID, On: w.today()}, bookings.MarkNoShow{Booking: b.ID},
		bookings.CancelBooking{Booking: b.ID, Side: core.SideHost})
	if b.State == core.StateArrived {
		assumed, seen = bookings.MarkLeft{Booking: b.ID, On: b.Dates.To, AsPlanned: true}, bookings.MarkLeft{Booking: b.ID, On: b.Dates.To - 1}
	}
	w.hearOf(assumed)
	w.share(lead)
	w.share(witness)
	steps := []func(){func() { w.doOffline(lead, assumed, b.ID) }, func() { w.doOffline(witness, seen, b.ID) }}
	for _, i := range w.Perm(len(steps)) {
		steps[i]()
	}
}

// doOffline leaves a command on its computer, while others carry on, until that computer is next needed.
func (w *week) doOffline(by *colleague, command command.Command, booking core.ID) {
	if r, _ := w.save(by, command); len(r.Refs) > 0 {
		w.diary[len(w.diary)-1] += " (offline)"
		w.realStay(booking).unshared = append(w.realStay(booking).unshared, by)
	}
}

// hearOf shares what is known of a command's stays, because two people cannot both have seen different things.
// Before a removal it shares everything, because a removed computer's unshared work never counts.
func (w *week) hearOf(command command.Command) {
	about := valuesIn[core.ID](command)
	switch command.(type) {
	case members.RevokeDevice, leaver.Leave:
		for _, b := range w.stays() {
			about = append(about, b.ID)
		}
	}
	for _, id := range about {
		if s := w.slept[id]; s != nil {
			for _, c := range s.unshared {
				w.share(c)
			}
			s.unshared = nil
		}
	}
}

func (w *week) checkNights(desk *leadDesk) {
	ctx, org := w.t.Context(), desk.lead.org
	counted := map[core.ID]int{}
	for _, s := range storetest.Must(desk.lead.store.Stays(ctx, nights.Filter{GuestOrg: org})) {
		counted[s.Booking] += max(s.Paid.Nights(), 0)
	}
	stays := where(w.stays(), func(b weekStay) bool {
		return b.Facts.GuestOrg == org && counted[b.ID]+w.nightsSlept(b).Nights() > 0
	})
	if len(stays) == 0 {
		return
	}
	month := storetest.Must(payment.ReadMonth(ctx, desk.lead.store, org, w.today(), w.today()))
	for _, b := range stays {
		slept := w.nightsSlept(b)
		line := firstWhere(valuesIn[payment.Line](month.Hosts), func(l payment.Line) bool { return l.Booking == b.ID })
		if counted[b.ID] != slept.Nights() {
			w.checkDifference(desk, b, line, counted[b.ID])
			continue
		}
		rent := b.Week * core.Pence(max(slept.Clip(month.Days).Nights(), 0)) / 7
		if least, most := w.trustOwes(b, rent); line.Owed < least || line.Owed > most+1 {
			w.breaks("slept", "%s is owed instead of %s for %s", line.Owed, most, w.nameOf(b.ID))
		}
	}
}

// trustOwes returns the limits of a trust's part of the rent. They differ only if it may pay for some nights or guests.
func (w *week) trustOwes(b weekStay, rent core.Pence) (least, most core.Pence) {
	first := w.guest(b.Facts.People[0])
	listed := slices.ContainsFunc(slices.Concat(b.Facts.People, b.Guests()), func(id core.ID) bool {
		return w.guest(id).mayPayHerself || w.guest(id).paysHerselfAt == b.Facts.GuestOrg
	})
	switch payer := w.payers[b.ID]; {
	case payer != core.PayerGuest && !listed:
		return rent, rent
	case payer == core.PayerUnset && len(b.Facts.People) == 1 && !first.mayPayHerself && slices.Equal(b.Guests(), b.Facts.People):
		w.saved["rent that a guest pays"]++
		return 0, 0
	}
	return 0, rent
}

func (w *week) checkDifference(desk *leadDesk, b weekStay, line payment.Line, counted int) {
	slept := w.nightsSlept(b)
	tasks := textIn(where(desk.tasks, func(t command.Task) bool { return t.About == b.ID }))
	if strings.Contains(tasks, "both recorded as staying") || strings.Contains(tasks, "has not been reopened") {
		return
	}
	facts := []string{"recorded that the guest arrived on " + slept.From.Long(), "recorded that the guest left on " + slept.To.Long()}
	if w.realStay(b.ID).neverCame {
		if name := w.nameOf(b.Guests()[0]); slices.ContainsFunc(desk.tasks, func(t command.Task) bool {
			return strings.HasPrefix(t.Title, name+" ") && strings.HasSuffix(t.Title, "but the booking has ended")
		}) {
			w.breaks("slept", "Home says that %s is staying, which was only assumed", name)
		}
		facts = nil
	}
	if slept.From == slept.To { // she never came, or left on the day
		facts = append(facts, "cancelled this booking", "did not arrive")
	}
	if !slices.ContainsFunc(facts, func(fact string) bool { return strings.Contains(tasks, fact) }) {
		w.breaks("slept", "%d nights are counted instead of %d for %s. Its tasks: %q", counted, slept.Nights(), w.nameOf(b.ID), tasks)
	} else if line.Owed > 0 && !line.Disputed {
		w.breaks("slept", "Rent owed does not mark %s", w.nameOf(b.ID))
	}
	w.saved["a difference in nights"]++
}

// Two promises. If hosts answer their rent emails truthfully, and leads act on the replies, the lists add up to the true
// rent of every host who got one. No rent email tells a host of a departure, move or stop.

// silentStay is a stay whose true nights only its host and the model know.
type silentStay struct {
	booking core.ID
	host    *colleague
	guest   string
	slept   core.Range
	known   core.Date // the end of the last month for which the host got an email
}

// rentQuarter is one trust's quarter, in which no lead phones a guest.
type rentQuarter struct {
	*week
	lead *colleague
	all  []*silentStay
}

func (w *week) answerRentEmails() {
	l := &rentQuarter{week: w, lead: w.leads[anyOf(w, weekTrusts...)]}
	hosts := []*colleague{l.newHost(), l.newHost(), l.newHost(), l.newHost()}
	for _, host := range append(hosts, anyOf(w, hosts...)) {
		l.lodge(host)
	}
	var months []core.Range
	for range 4 { // the last list has only adjustments
		first := w.today() - core.Date(w.today().Time().Day()) + 1
		month := core.Range{From: first, To: core.DateOf(first.Time().AddDate(0, 1, 0))}
		w.clock.SetDay(month.To + 1)
		w.diary, months = append(w.diary, "It is "+w.today().Long()), append(months, month)
		l.assumeArrivals()
		l.upsetOne()
		l.export(month)
		l.sendRentEmails(month)
		l.actOnReplies()
	}
	l.checkLists(months)
}

func (l *rentQuarter) newHost() *colleague {
	l.must(l.coordinator, imports.ImportPerson{Name: "Host " + string(rune('A'+len(l.people)%26)) + "son", Org: l.lead.org, Roles: core.RoleHost})
	host := l.people[len(l.people)-1]
	l.must(l.lead, amend.SetContact{Person: host.id, Phone: new(l.phone()), Email: new(addressOf(host))})
	l.must(l.lead, safety.Approve{People: []core.ID{host.id}, Checks: safety.AllChecks})
	return host
}

func addressOf(host *colleague) string { return fmt.Sprintf("%.10s@example.org", host.id.String()) }

// lodge books a guest for 8 weeks from tonight. She may never come, or leave early, without a word to anyone.
func (l *rentQuarter) lodge(host *colleague) {
	arrival := l.newScene().recordArrival()
	arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights, arrival.Facts.Needs = l.lead.org, l.landing(l.today()), 56, 0
	g, listing := l.guest(l.must(l.lead, arrival)), l.importedRoom(l.lead.org, host.id)
	l.must(l.lead, listing)
	booking := l.book(g, firstWhere(inOrder(l.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import }))
	if l.shareAll(); booking.IsZero() || !isFirm(l.stay(booking)) {
		return
	}
	slept := l.stay(booking).Dates
	slept.To = anyOf(l.week, slept.To, slept.From, slept.From+core.Date(1+l.IntN(50)))
	l.all = append(l.all, &silentStay{booking: booking, host: host, guest: g.personal.Given + " " + g.personal.Family, slept: slept})
}

// upsetOne has the lead learn something that a host must not hear from a rent email.
func (l *rentQuarter) upsetOne() {
	staying := where(l.all, func(s *silentStay) bool {
		return l.stay(s.booking).State == core.StateArrived && s.slept.To > l.today()
	})
	if len(staying) == 0 {
		return
	}
	s := anyOf(l.week, staying...)
	guest := l.stay(s.booking).Guests()[0]
	anyOf(l.week,
		func() { l.must(l.lead, safety.StopPlacements{Subject: s.host.id}) },
		func() { l.must(l.lead, bookings.MarkLeft{Booking: s.booking, On: max(s.slept.From+1, l.today()-3)}) },
		func() {
			l.attempt(l.lead, bookings.MoveBooking{Booking: s.booking, To: l.offerNewRoom(l.lead, guest, s.booking), Finish: true})
		},
	)()
	l.shareAll()
	s.slept.To = cmp.Or(l.stay(s.booking).LeftOn, s.slept.To)
}

func (l *rentQuarter) read(month core.Range) *payment.Month {
	l.shareAll()
	return storetest.Must(payment.ReadMonth(l.t.Context(), l.lead.store, l.lead.org, month.From, l.today()))
}

func (l *rentQuarter) assumeArrivals() {
	for _, s := range l.all {
		if b := l.stay(s.booking); b.State == core.StateConfirmed {
			l.must(l.lead, bookings.MarkArrived{Booking: b.ID, On: b.Dates.From, AsPlanned: true})
		}
	}
}

func (l *rentQuarter) export(month core.Range) {
	storetest.Must(l.lead.store.Do(l.t.Context(), l.read(month).List))
	l.lead.shared = -1
}

// sendRentEmails checks every email, including those about the stays of the busy days.
func (l *rentQuarter) sendRentEmails(month core.Range) {
	var inbox reply.Mail
	for _, e := range storetest.Must(thanks.Rent(l.t.Context(), l.lead.store, l.read(month))) {
		host := l.person(e.ID)
		if e.Draft.To == "" {
			l.saved["a host without a rent email"]++
			continue
		}
		if host.stopped {
			l.breaks("rent email", "%s is stopped, and gets a rent email", host.name)
		}
		for _, b := range where(l.stays(), func(b weekStay) bool { return strings.Contains(e.Draft.Body, b.ID.String()[:10]) }) {
			if left := l.truthOfStay(b)["departure"]; left != "" && l.beliefs[b.ID]["departure"] != left {
				l.breaks("rent email", "a rent email is the first news that %s has ended", l.nameOf(b.ID))
			}
		}
		if e.Draft.To == addressOf(host) {
			quoted := "\n\n> " + strings.ReplaceAll(e.Draft.Body, "\n", "\n> ")
			inbox.Add(host.name+".eml", strings.NewReader("From: "+e.Draft.To+"\nSubject: RE: "+e.Draft.Subject+"\n\n"+l.answer(host, e.Draft.Body, month)+quoted))
		}
	}
	storetest.Must(storetest.Must(reply.Preview(l.t.Context(), l.lead.store, inbox)).Save(l.t.Context(), l.lead.store))
	l.lead.shared = -1
}

// answer compares only the words of an email with what the host knows.
func (l *rentQuarter) answer(host *colleague, email string, month core.Range) string {
	var news []string
	for _, s := range where(l.all, func(s *silentStay) bool { return s.host == host }) {
		s.known = month.To
		found := regexp.MustCompile(`Guest: ` + s.guest + `\n(?:For|Trust pays for): (\d+) night`).FindStringSubmatch(email)
		switch {
		case found == nil || found[1] == fmt.Sprint(max(s.slept.Clip(month).Nights(), 0)):
		case s.slept.Nights() == 0:
			news = append(news, s.guest+" never came.")
		default:
			news = append(news, s.guest+" left on "+s.slept.To.String()+".")
		}
	}
	l.diary = append(l.diary, fmt.Sprint(host.name, " replies: ", news))
	return cmp.Or(strings.Join(news, " "), anyOf(l.week, "Thanks", "OK", "All correct, thank you"))
}

var newsInReply = regexp.MustCompile(`(Guest\d+ Invented) (?:never came|left on ([\d-]+))\.`)

// actOnReplies reads only Home. The lead then tells the hosts, unless she is too busy.
func (l *rentQuarter) actOnReplies() {
	for _, task := range where(l.tasks(l.lead), func(t command.Task) bool { return t.Kind == today.TaskHostEmail }) {
		news := newsInReply.FindAllStringSubmatch(task.Detail, -1)
		if news == nil {
			l.breaks("rent email", "thanks are a task: %s", task.Detail)
		}
		for _, said := range news {
			booking := firstWhere(l.all, func(s *silentStay) bool { return s.guest == said[1] }).booking
			if said[2] == "" {
				l.must(l.lead, bookings.CorrectBooking{Booking: booking, Mistake: true})
				l.saved["a silent no-show"]++
			} else {
				l.must(l.lead, bookings.MarkLeft{Booking: booking, On: storetest.Must(core.ParseDate(said[2]))})
				l.saved["a silent early leaver"]++
			}
		}
		l.must(l.lead, task.Ways()[0].Do)
	}
	if l.chance(70) {
		l.makeCalls(l.lead)
	}
}

// checkLists adds up what the lists have for each stay, up to its host's last email.
func (l *rentQuarter) checkLists(months []core.Range) {
	var rows []core.RentRow
	for _, month := range months {
		rows = slices.Concat(rows, storetest.Must(l.read(month).Copy()).List.Rows)
	}
	for _, s := range l.all {
		var listed core.Pence
		for _, r := range where(rows, func(r core.RentRow) bool { return r.Booking == s.booking && r.From < s.known }) {
			listed += r.Owed
		}
		nights := max(s.slept.Clip(core.Range{From: s.slept.From, To: s.known}).Nights(), 0)
		if rent := l.stay(s.booking).Week * core.Pence(nights) / 7; listed < rent || listed > rent+1 {
			l.breaks("rent email", "the lists come to %s instead of %s for %s", listed, rent, l.nameOf(s.booking))
		}
		l.saved["a night that a host checked"] += nights
	}
}

// The eighth promise: every night that a guest really slept is counted, or is on a list that a lead will be asked about
// before that rent is sent. Once someone has said when a guest came, the fifth promise takes over.

// sleep puts each guest who has landed into their confirmed room for tonight, without telling Settle.
func (w *week) sleep() {
	tonight := core.Range{From: w.today(), To: w.today() + 1}
	for _, b := range w.stays() {
		g, s := w.guest(b.Guests()[0]), w.realStay(b.ID)
		hasAnother := slices.ContainsFunc(w.staysOf(g), func(other weekStay) bool {
			return other.ID != b.ID && (isFirm(other) || !other.ArrivedOn.IsZero()) && other.Dates.Overlaps(tonight)
		})
		if b.State == core.StateConfirmed && b.Dates.Overlaps(tonight) && g.Facts.At.Date() <= w.today() && !s.neverCame && !hasAnother {
			s.unrecorded = append(s.unrecorded, w.today())
		}
	}
}

// noteDenial believes anyone who says that a guest was not there. Cancelling a booking does not say that.
func (w *week) noteDenial(command command.Command) {
	switch c := command.(type) {
	case bookings.MarkNoShow:
		w.realStay(c.Booking).unrecorded = nil
	case probable.Never:
		w.realStay(c.Booking).unrecorded = nil
	case bookings.NoteStay: // she slept somewhere else
		for _, guest := range c.Arrivals {
			for _, b := range w.staysOf(w.guest(guest)) {
				s := w.realStay(b.ID)
				s.unrecorded = where(s.unrecorded, func(night core.Date) bool { return night < c.Nights.From || night >= c.Nights.To })
			}
		}
	case bookings.CorrectBooking:
		if c.Mistake || c.Reinstate { // the new booking has the nights
			w.realStay(c.Booking).unrecorded = nil
		}
	}
}

// neglects reports whether a command is one that a lead who records nothing never gets round to.
func (w *week) neglects(by *colleague, command command.Command) bool {
	switch command.(type) {
	case bookings.MarkArrived, bookings.MarkLeft, bookings.MarkNoShow, probable.Never:
		return by == w.recordsNothing
	}
	return false
}

func (w *week) checkUnrecorded(desk *leadDesk) {
	for _, b := range w.stays() {
		landed := w.guest(b.Guests()[0]).Facts.At.Date() // a flight can turn out to have been later
		nights := where(w.realStay(b.ID).unrecorded, func(night core.Date) bool { return night >= landed && !w.countsOnAnother(b, night) })
		if b.Facts.GuestOrg != desk.lead.org || !b.ArrivedOn.IsZero() || len(nights) == 0 {
			continue
		}
		asked := slices.Concat(w.askedAtExport(desk, b, nights[0]), w.askedOnHome(desk, b.ID))
		for _, night := range nights {
			if !slices.ContainsFunc(asked, func(r core.Range) bool { return r.From <= night && night < r.To }) {
				w.breaks("unrecorded", "nobody will be asked about the night of %s for %s", night, w.nameOf(b.ID))
			}
			w.saved["a night that nobody recorded"]++
		}
	}
}

// countsOnAnother reports whether the guest's night in that room is recorded on another booking, such as one that was put back.
func (w *week) countsOnAnother(b weekStay, night core.Date) bool {
	return slices.ContainsFunc(w.staysOf(w.guest(b.Guests()[0])), func(x weekStay) bool {
		return x.room.ID == b.room.ID && x.State == core.StateArrived && x.ArrivedOn <= night && night < x.Dates.To
	})
}

// askedOnHome returns the nights that a task about rent offers to count.
func (w *week) askedOnHome(desk *leadDesk, booking core.ID) (nights []core.Range) {
	for _, t := range desk.tasks {
		if t.About != booking || !strings.Contains(t.Detail+t.Also, "£") {
			continue
		}
		for _, way := range t.Ways() {
			switch c := way.Do.(type) {
			case probable.Stayed:
				nights = append(nights, c.Nights)
			case bookings.MarkArrived:
				nights = append(nights, core.Range{From: c.On, To: w.today()})
			}
		}
	}
	return nights
}

// askedAtExport returns a stay's nights if exporting their month asks about it. If the trust sends none of its rent, the
// task to record the arrival has to ask instead.
func (w *week) askedAtExport(desk *leadDesk, b weekStay, night core.Date) []core.Range {
	month := storetest.Must(payment.ReadMonth(ctx, desk.lead.store, desk.lead.org, night, w.today()))
	asked := slices.ContainsFunc(month.Additions, func(a payment.Addition) bool { return a.Booking == b.ID })
	if !slices.ContainsFunc(month.Unchecked(), func(l payment.Line) bool { return l.Booking == b.ID }) {
		asked = slices.ContainsFunc(desk.tasks, func(t command.Task) bool { return t.Kind == command.TaskMarkArrived && t.About == b.ID })
	}
	if !asked {
		return nil
	}
	return []core.Range{b.Dates}
}

// changeUnrecordedStays lets guests move in unrecorded, then changes their plans. Chance alone seldom does both in a week.
func (w *week) changeUnrecordedStays() {
	lead := w.leads[anyOf(w, weekTrusts...)]
	w.recordsNothing = lead
	var bookingIDs []core.ID
	for range 3 {
		arrival := w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = lead.org, w.landing(w.today()), 14
		booking := w.offerNewRoom(lead, w.must(lead, arrival), core.ID{})
		w.attempt(lead, bookings.ConfirmBooking{Booking: booking})
		bookingIDs = append(bookingIDs, booking)
	}
	w.passDay()
	w.passDay()
	for _, id := range bookingIDs {
		if !id.IsZero() {
			w.changePlans(lead, w.stay(id))
		}
	}
	w.check()
	w.recordsNothing = nil
	for _, t := range w.tasks(lead) {
		if t.Kind == "stay_records_differ" && slices.Contains(bookingIDs, t.About) {
			w.must(lead, anyOf(w, t.Ways()...).Do)
		}
	}
	w.check()
}

// offerNewRoom returns an accepted booking from tonight.
func (w *week) offerNewRoom(lead *colleague, guest, instead core.ID) core.ID {
	known := inOrder(w.rooms)
	w.must(lead, w.importedRoom(lead.org, core.ID{}))
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool {
		return !slices.ContainsFunc(known, func(old *core.Room) bool { return old.ID == r.ID })
	})
	w.shareAll()
	nights := core.Range{From: w.today(), To: w.nightsOf(w.guest(guest)).To}
	booking := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{guest}, Dates: nights, Instead: instead})
	w.attempt(lead, bookings.AcceptBooking{Booking: booking})
	w.shareAll()
	return booking
}

func (w *week) changePlans(lead *colleague, b weekStay) {
	guest := b.Guests()[0]
	anyOf(w,
		func() {
			w.attempt(lead, bookings.CancelBooking{Booking: b.ID, Side: anyOf(w, core.SideGuest, core.SideHost)})
		},
		func() {
			w.attempt(lead, arrivals.CloseArrival{Arrival: guest, Open: &arrivals.Agreed{Bookings: []core.ID{b.ID}}})
		},
		func() {
			w.attempt(lead, bookings.MoveBooking{Booking: b.ID, To: w.offerNewRoom(lead, guest, b.ID), Finish: w.chance(50)})
		},
		func() {
			w.attempt(lead, bookings.ProposeChange{Booking: b.ID, Dates: core.Range{From: w.today(), To: b.Dates.To + 7}})
			w.attempt(lead, bookings.AnswerChange{Booking: b.ID, Agree: true})
		},
		func() {
			w.attempt(w.coordinator, rooms.SetListingState{Room: b.room.ID, To: core.RoomSuspended})
			w.attempt(lead, bookings.ConfirmBooking{Booking: w.offerNewRoom(lead, guest, core.ID{})})
		},
	)()
}
