//go:build trials

package sqlite_test

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// The third promise: once the leads have done their tasks, what each host, volunteer and guest believes is true.

// payerOf is empty if sharers or merged records may have different payers. Each payer's share is still compared.
func (w *week) payerOf(b weekStay) string {
	if w.usedUp[b.ID] {
		return ""
	}
	if payer := w.payers[b.ID]; payer != core.PayerUnset && len(b.Facts.People) == 1 {
		return map[core.Payer]string{core.PayerTrust: "trust", core.PayerGuest: "guest"}[payer]
	}
	switch least, most := w.trustOwes(b, 1); {
	case least > 0:
		return "trust"
	case most == 0:
		return "guest"
	}
	return ""
}

func (w *week) isToLand(g *weekGuest) bool { return isExpected(g) && g.Facts.At > w.now() }

func (w *week) pickups() []weekMatch {
	return where(w.matches(), func(p weekMatch) bool {
		return p.State == core.PairingAccepted && p.offer.Facts.Kind == core.OfferPickup && w.isToLand(w.guest(p.Facts.Arrival)) &&
			w.canHelp(p)
	})
}

func (w *week) holdClock() (release func()) {
	w.clock.Time, w.telling = w.clock.Time.Add(time.Second), true
	return func() { w.telling = false }
}

// sendEmails returns the text by recipient. Some of the emails bounce.
func (w *week) sendEmails() map[core.ID]string {
	texts := map[core.ID]string{}
	w.share(w.node)
	for _, e := range storetest.Must(w.node.store.DueEmailsOverTLS(w.t.Context(), 0)) {
		texts[e.Person] += e.Subject + e.Body
		w.must(w.node, e.Record(core.NoticeMailed))
		if !w.chance(w.bounces) {
			w.readEmail(e.Body)
			continue
		}
		w.diary = append(w.diary, "It bounces")
		for _, given := range e.Record(core.NoticeMailed) {
			w.learn(given.Key.About, belief{"bounced": "yes"})
		}
		for _, org := range weekTrusts {
			w.attempt(w.leads[org], notice.Bounced(w.notices(w.leads[org]), e.Person, w.now()))
		}
	}
	// The node does not see this trust's agreements, even with someone who has joined its own.
	if slices.ContainsFunc(w.notices(w.leads["RTP"]), func(n notice.Notice) bool { return n.State == notice.Waiting }) {
		w.clock.Time = w.clock.Time.Add(time.Hour) // a lead is then asked to phone
	}
	return texts
}

func (w *week) notices(lead *colleague) []notice.Notice {
	w.share(lead)
	return storetest.Must(lead.store.Notices(w.t.Context(), core.ID{}))
}

// sendDrafts leaves some of them unsent.
func (w *week) sendDrafts(lead *colleague) {
	for _, d := range notice.Drafts(w.notices(lead), w.now()) {
		if w.chance(60) {
			w.readEmail(d.Body)
			w.must(lead, d.Sent)
		}
	}
}

// makeCalls reads out each task, and returns how many there were.
func (w *week) makeCalls(lead *colleague) (calls int) {
	w.share(lead)
	known := w.agreements() // reading the tasks can ask the next volunteer in turn
	var made bookings.RecordNotices
	for _, task := range w.tasks(lead) {
		for _, way := range task.Ways() {
			told, isCall := way.Do.(bookings.RecordNotices)
			if made = append(made, told...); isCall && task.Kind == notice.TaskTelephone {
				w.hear(task.About, task.Detail)
				if slices.Contains(known, task.About) {
					calls++
				}
			}
		}
	}
	w.must(lead, made)
	return calls
}

func (w *week) doLeadsTasks() {
	for _, org := range weekTrusts {
		w.sendDrafts(w.leads[org])
		w.makeCalls(w.leads[org])
	}
}

func (w *week) checkTold() {
	w.checkHomesKeepDepartures()
	w.doLeadsTasks()
	if w.hasNewEmails() {
		w.sendEmails()
		w.doLeadsTasks()
	}
	w.readHomes()
	for _, b := range w.stays() {
		w.compare(b.ID, w.beliefs[b.ID], w.truthOfStay(b))
		w.checkLandings(b)
		w.checkPromised(b)
		if c, isOpen := b.OpenChange(w.now()); isOpen && b.LeftOn.IsZero() {
			w.compare(b.ID, w.proposals[b.ID], w.termsAsHeard(b.After(c, w.today()), w.proposals[b.ID]))
		}
	}
	clear(w.proposals)
	for _, p := range w.matches() {
		w.compare(p.ID, w.beliefs[p.ID], w.truthOfMatch(p))
	}
	if w.makeCalls(w.leads[anyOf(w, weekTrusts...)]) > 0 {
		w.breaks("told", "a second round has more calls")
	}
}

func (w *week) compare(id core.ID, heard, truth belief) {
	who := w.helperOf(id)
	if who == noHost || who.left || who.stopped && truth["plan"] != planOff { // someone who is stopped hears no new plans
		return
	}
	for _, topic := range slices.Sorted(maps.Keys(truth)) {
		mustKnow := topic == "number" || topic == "departure" || topic == "plan" && truth[topic] == planOn
		isWrong := truth[topic] != "" && heard[topic] != truth[topic] && (heard[topic] != "" || mustKnow)
		if isWrong && !w.isOnCard(who, id, topic, truth[topic]) {
			w.breaks("told", "the "+topic+" is %s, but %s believes %q (%s)", truth[topic], who.name, heard[topic], w.nameOf(id))
		}
	}
}

// hasNewEmails reports whether news has arisen since the node's turn, as when a lead's computer asks the next volunteer.
func (w *week) hasNewEmails() bool {
	w.share(w.node)
	return len(storetest.Must(w.node.store.DueEmailsOverTLS(w.t.Context(), 0))) > 0
}

// isOnCard reports whether a guest's card on Home has a detail that is looked up on the day. Anything else must be news.
func (w *week) isOnCard(who *colleague, id core.ID, topic, value string) bool {
	if !hasComputer(who) || topic != "landing" && topic != "flight" && topic != "number" {
		return false
	}
	plan, err := who.store.Plan(w.t.Context(), id)
	return err == nil && strings.Contains(fmt.Sprintln(textIn(plan), valuesIn[core.Instant](plan)), value)
}

func (w *week) truthOfStay(b weekStay) belief {
	// A host who was asked again after an expiry or a mistake, or has given the nights to someone else, has moved on.
	expired := b.StateAt(w.now()) == core.StateExpired
	movedOn := slices.ContainsFunc(b.room.Bookings, func(x *core.Booking) bool {
		undecided := w.hostOf(b.room).stopped && x.StateAt(w.now()) == core.StateRequested // he hears once a lead withdraws it
		again := x.RequestedAt > b.RequestedAt && slices.Contains(b.Facts.People, x.Facts.People[0]) && (len(w.beliefs[x.ID]) > 0 || undecided)
		gaveNights := b.AcceptedAt.IsZero() && isFirm(weekStay{Booking: x, room: b.room})
		return x.Dates.Overlaps(b.Dates) && (expired && (again || gaveNights) || again && b.Corrected.ReinstatedAs == x.ID)
	})
	switch state := b.StateAt(w.now()); {
	case w.leftEarly(b):
		return belief{"departure": b.LeftOn.Long()}
	case b.Dates.To <= w.today(), state.In(core.StateDraft, core.StateRequested, core.StateConflict):
		return nil
	case w.isPromised(b) && b.LeftOn.IsZero():
		return w.truthOfLiveStay(b)
	case b.Reason == core.ReasonAddedByMistake && b.ConfirmedAt == b.RequestedAt: // an import made up her answer
		return nil
	case !b.ArrivedOn.IsZero(), movedOn, b.By == core.SideHost && !b.Clashed():
		return nil
	}
	return belief{"plan": planOff}
}

func (w *week) truthOfLiveStay(b weekStay) belief {
	if !w.isUsable(b) || slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool { return c.State == core.ChangeAgreed }) {
		return nil // the lead has yet to decide, or the calendar to answer
	}
	if w.realStay(b.ID).neverCame && bookings.DisputeOf(b.Booking) != nil {
		return nil // the arrival was only assumed, and checkDifference expects a task
	}
	truth := belief{} // the answer to an open change will decide the terms
	if _, isOpen := b.OpenChange(w.now()); !isOpen {
		truth = w.termsAsHeard(b.Booking, w.beliefs[b.ID])
		truth["change"] = changeClosed
	}
	truth["plan"], truth["payer"] = planOn, w.payerOf(b)
	g, host := w.guest(b.Guests()[0]), w.hostOf(b.room)
	if w.isToLand(g) && b.State == core.StateConfirmed && !w.staysElsewhereFirst(g, b) && len(b.Facts.People) == 1 {
		truth["landing"] = timeOfDay(g.Facts.At)
	}
	hasNumber := w.beliefs[b.ID]["number"] != "" && len(b.Facts.People) == 1 || hasComputer(host) && b.room.Facts.Host == host.id
	if isExpected(g) && isFirm(b) && hasNumber && g.Facts.Org == b.Facts.GuestOrg { // or her new trust has yet to take it over
		truth["number"] = g.personal.Phone
	}
	return truth
}

func (w *week) staysElsewhereFirst(g *weekGuest, b weekStay) bool {
	isEarlier := func(x weekStay) bool {
		lands := guests.NightOf(g.Facts.At)
		// The next host's notices must not show that another host is stopped or lacks approval, so that bed still counts for them.
		isStopped := w.isPromised(x) && w.hostOf(x.room).stopped
		counts := w.isUsable(x) || isStopped || x.State == core.StateConfirmed && w.isBarred(x.room)
		isFirstBed := counts && x.Dates.From <= lands && lands < b.Dates.From // even if the bookings overlap
		return isFirstBed || x.Dates.To <= b.Dates.From || !x.ArrivedOn.IsZero() && x.LeftOn.IsZero() && x.ArrivedOn < b.Dates.From
	}
	hasOwnHome := !g.Housing.From.IsZero() && g.Housing.From < b.Dates.From
	return hasOwnHome || slices.ContainsFunc(w.staysOf(g), isEarlier) ||
		slices.ContainsFunc(outsideBeds(g), func(bed core.Range) bool { return bed.To <= b.Dates.From })
}

func (w *week) truthOfMatch(p weekMatch) belief {
	askedAgain := slices.ContainsFunc(p.offer.Pairings, func(x *core.Pairing) bool {
		knows := w.beliefs[x.ID]["plan"] != "" || slices.Contains(w.helpRequests, x.ID)
		return x.AskedAt > p.AskedAt && x.Facts.Arrival == p.Facts.Arrival && knows
	})
	switch state, g := p.StateAt(w.now()), w.guest(p.Facts.Arrival); {
	case slices.Contains(w.pickups(), p):
		truth := belief{"plan": planOn, "landing": timeOfDay(g.Facts.At), "flight": g.personal.Flight}
		if g.Facts.At.Date() < w.today()+6 {
			truth["number"] = g.personal.Phone
		}
		return truth
	case state == core.PairingAccepted && p.offer.Facts.Kind == core.OfferBuddy && w.isToLand(g):
		if !w.canHelp(p) {
			return nil // like a driver, they are phoned once the lead has decided
		}
		return belief{"start": g.Facts.At.Date().Long()}
	case askedAgain, !p.Facts.At.IsZero() && p.Facts.At < w.now(), p.TakenBackBy == core.SideHost:
	case state == core.PairingWithdrawn, state == core.PairingExpired, state == core.PairingDeclined:
		return belief{"plan": planOff}
	}
	return nil
}

var rentAndDates = regexp.MustCompile(`The rent is .*|You do not pay any rent|Your? (trust pays|pay your \w+)`)

var totalInPack = regexp.MustCompile(` (The rent for this stay comes to|Guests who share the room divide).*`)

func (w *week) landsLate(b weekStay) bool {
	lands, _ := w.firstLanding(b.Guests()...)
	return lands > b.Dates.From+1
}

// checkPack sends a guest her first pack, and another whenever someone has a task to. What she then has must be true.
func (w *week) checkPack(desk *leadDesk, g *weekGuest, p *pack.Pack, text string) {
	if strings.Contains(text, misspelt) {
		w.breaks("told", "a new pack for %s has a name that was corrected", w.nameOf(g.ID))
	}
	step := p.Journey.Step(core.StepPack)
	var cameOn string // she knows which day she came, however often that record changes
	for _, b := range w.staysOf(g) {
		if !b.ArrivedOn.IsZero() && b.ArrivedOn != b.Dates.From {
			cameOn += fmt.Sprintln(b.ArrivedOn, w.isUsable(b))
		}
	}
	// Saving anything can confirm a booking that adds a guest, so these are the stays from before.
	stays := where(w.staysOf(g), func(b weekStay) bool { return isFirm(b) && w.isUsable(b) && !w.mayBeReplaced(b, g) })
	isAsked := g.pack == "" || step.Changed != "" && !step.Chased.IsZero()
	if !isAsked {
		w.checkBill(g, p, stays)
	}
	if isAsked || cameOn != g.cameOn {
		g.pack, g.cameOn, g.bills = text, cameOn, billsIn(p)
		w.attempt(desk.lead, p.MarkSent())
	}
	var needed []string
	hasTwoBeds := func(b weekStay) bool { // so the lead has yet to choose
		return slices.ContainsFunc(w.staysOf(g), func(x weekStay) bool { return x != b && isFirm(x) && x.Dates.Overlaps(b.Dates) })
	}
	if slices.ContainsFunc(stays, w.landsLate) { // who pays for the empty nights only concerns her if checkBill says so
		text = totalInPack.ReplaceAllString(text, "")
	}
	if len(stays) > 0 && !slices.ContainsFunc(stays, hasTwoBeds) {
		needed = rentAndDates.FindAllString(text, -1)
	}
	if w.isToLand(g) && !w.hasMovedIn(g) {
		needed = slices.Concat(needed, []string{timeOfDay(g.Facts.At), g.personal.Flight}, w.numbersFor(g, p, stays))
	}
	for _, words := range needed {
		if !strings.Contains(g.pack, words) {
			w.breaks("told", "%s's last pack lacks %q. A new one has it: %t", w.nameOf(g.ID), words, strings.Contains(text, words))
		}
	}
}

// numbersFor returns the phone numbers of a guest's hosts and driver.
func (w *week) numbersFor(g *weekGuest, p *pack.Pack, stays []weekStay) (all []string) {
	for _, b := range stays {
		if !w.mayLackAddress(b.room) { // the number is sent with it
			listed, host := w.numbers[b.room.ID], w.hostOf(b.room)
			inPack := func(number string) bool { return number != "" && strings.Contains(g.pack, number) }
			hasOwn := inPack(host.phone) || host.phone == "" && slices.ContainsFunc(host.mergedPhones, inPack)
			if hasOwn && slices.Contains(w.wereKept, b.room.ID) {
				listed = "" // either number will do after 2 listings are joined
			}
			all = append(all, cmp.Or(listed, host.phone))
		}
	}
	for _, pickup := range w.pickups() {
		others := slices.ContainsFunc(w.matches(), func(x weekMatch) bool {
			agreed := x.State == core.PairingAccepted || x.State == core.PairingDone
			return x != pickup && x.Facts.Arrival == g.ID && agreed && x.offer.Facts.Kind == core.OfferPickup
		})
		meetsHer := pickup.Facts.Arrival == g.ID && pickup.Facts.At == g.Facts.At && p.Arrival.PickupGap.Kind == 0
		if given, agreed := w.numbers[pickup.ID]; agreed && meetsHer && !others {
			asked := slices.ContainsFunc(p.Missing(), func(x pack.Missing) bool { return x.Code == "driver_phone" })
			if given != "" || !w.mayLackNumber[pickup.ID] || !asked {
				all = append(all, cmp.Or(given, w.person(pickup.offer.Facts.Volunteer).phone))
			}
		}
	}
	return all
}

// A member with a computer also learns from the words on their Home.

var homePhrases = []phrase{
	says("plan", planOn, `coming to stay|may arrive|You are due to|You are a buddy|undid the (no-show|move|departure)`),
	says("plan", planOff, `no longer any need|not confirmed in time|request to .* has closed`),
	says("start", "", `buddy for .*, who arrives on \w+ (DAY)`),
	says("arrives", "", `Room: [^.]*, (DAY) to`),
	says("leaves", "", `Room: [^.]*, DAY to (DAY)`),
}

// homeOf returns the news and plans about someone's own hosting and help. A lead's other tasks are not addressed to a host.
func (w *week) homeOf(who *colleague) []command.Task {
	w.share(who)
	home := storetest.Must(who.store.Agenda(w.t.Context(), today.Query{Summary: true, Every: true, Limit: 500}))
	all := where(home.Tasks, func(t command.Task) bool {
		return t.Kind == command.TaskSeeBooking || t.Kind == command.TaskSeePairing || t.Kind == command.TaskReleaseNights || t.Kind == command.TaskAnswerPairing
	})
	for _, plan := range home.Coming {
		all = append(all, plan.Task)
	}
	known := w.agreements()
	return where(all, func(t command.Task) bool { return slices.Contains(known, t.About) && w.helperOf(t.About) == who })
}

func (w *week) readHomes() {
	w.helpRequests = nil
	for _, who := range where(w.people, w.helpsInSettle) {
		for _, task := range w.homeOf(who) {
			if task.Kind == command.TaskAnswerPairing {
				w.helpRequests = append(w.helpRequests, task.About)
				continue
			}
			inFull := strings.NewReplacer("arrives today", "arrives on "+w.today().Time().Format("Monday 2 January 2006"),
				"arrives tomorrow", "arrives on "+(w.today()+1).Time().Format("Monday 2 January 2006"))
			words := "Home: " + inFull.Replace(task.Title) + ". " + task.Detail
			for _, id := range w.namedIn(task) {
				w.hear(id, words)
				w.learn(id, understand(words, homePhrases))
			}
		}
	}
}

func (w *week) helpsInSettle(c *colleague) bool {
	return hasComputer(c) && slices.ContainsFunc(w.agreements(), func(id core.ID) bool { return w.helperOf(id) == c })
}

// namedIn includes the other cancelled places on an outing, which share a task.
func (w *week) namedIn(task command.Task) []core.ID {
	all := []core.ID{task.About}
	if !task.Outing {
		return all
	}
	first := w.match(task.About)
	for _, p := range first.offer.Pairings {
		if p.Facts.At == first.Facts.At && p.State != core.PairingAccepted {
			all = append(all, p.ID)
		}
	}
	return all
}

// leftEarly is false for a guest who went on to another booking with the same host.
func (w *week) leftEarly(b weekStay) bool {
	staysOn := func(x weekStay) bool {
		isNext := x.ID != b.ID && x.Dates.From <= b.LeftOn && b.LeftOn < x.Dates.To && (w.isPromised(x) || !x.ArrivedOn.IsZero())
		return isNext && w.hostOf(x.room) == w.hostOf(b.room) && slices.Contains(x.Facts.People, b.Guests()[0])
	}
	return !b.LeftOn.IsZero() && b.LeftOn < b.Dates.To && !b.Corrected.Removed && !b.AcceptedAt.IsZero() && !slices.ContainsFunc(w.stays(), staysOn)
}

// untoldDepartures returns those that the host has neither recorded nor been phoned about.
func (w *week) untoldDepartures() []weekStay {
	return where(w.stays(), func(b weekStay) bool { return w.leftEarly(b) && w.beliefs[b.ID]["departure"] == "" })
}

func (w *week) noteDeparture(e *core.Entry, booking core.ID, day core.Date) {
	if !booking.IsZero() && !day.IsZero() && w.authorOf(e) == w.helperOf(booking) {
		w.learn(booking, belief{"departure": day.Long()})
	}
}

func (w *week) checkHomesKeepDepartures() {
	for _, b := range w.untoldDepartures() {
		host := w.hostOf(b.room)
		if !hasComputer(host) {
			continue
		}
		for _, task := range w.homeOf(host) {
			if task.About == b.ID && task.Kind == command.TaskSeeBooking {
				w.breaks("told", "%s's Home has news after an early departure: %s", host.name, task.Title)
			}
		}
	}
}

func (w *week) checkEmailKeepsDepartures(body string) {
	for _, b := range w.untoldDepartures() {
		for _, section := range emailSection.FindAllStringSubmatch(body, -1) {
			if strings.HasPrefix(b.ID.String(), section[2]) && !strings.Contains(section[1], "new message") {
				w.breaks("told", "an email has news after an early departure: %s", section[1])
			}
		}
	}
}

// No page, email or document gives a trust's share that the exports will not pay, or has a guest arriving before she lands.
// Proposals, History's words and stays that a host is deliberately not told about are exceptions.

// story is what may be said about a stay, or about one guest's part of it.
type story struct {
	shares []string  // that the trust pays
	lands  core.Date // nobody arrives before this. It is zero if the record says otherwise
}

var (
	trustsShare = regexp.MustCompile(`(?:[Tt]rust pays[:\s]+|(?:Trust|RXX|RTP) pays (?:you|the host|your host) )(£[\d,]+(?:\.\d\d)?)|(£[\d,.]+) from the trust`)
	arrivesOn   = regexp.MustCompile(`(?i)\b(?:arriv(?:e|es|ed)|moved in|(?:is|are) coming(?: to stay)?|stay, which starts)[:\s]+(?:on )?` +
		`(?:[a-z]{3,6}day |[a-z]{3} )?(today|tonight|tomorrow|\d{1,2} [a-z]{3})`)
	isPastDue    = regexp.MustCompile(`Did they arrive\?|right to rent[^.]*was due before|Record whether the guest arrived`)
	historysWord = regexp.MustCompile(`recorded that the guest arrived on .*`)
)

// firstLanding is zero if a guest is already in the UK, because she may move in before her first working day.
func (w *week) firstLanding(guests ...core.ID) (day core.Date, kept bool) {
	for _, id := range guests {
		g := w.guest(id)
		if g.Facts.Airport == "" {
			return 0, false
		}
		if lands := g.Facts.At.Date(); day.IsZero() || lands <= day {
			day, kept = lands, g.ArrangedFor(core.GapAstray) || kept && lands == day
		}
	}
	return day, kept
}

// firstPaidNight allows a day's grace. All landings here are in the evening.
func (w *week) firstPaidNight(b *core.Booking) core.Date {
	if lands, kept := w.firstLanding(b.Guests()...); b.ArrivedOn.IsZero() && !kept && lands > b.Dates.From+1 && lands < b.Dates.To {
		return lands
	}
	return cmp.Or(b.ArrivedOn, b.Dates.From)
}

// storyOf is about the whole room, unless it is given one guest.
func (w *week) storyOf(b weekStay, guest core.ID) story {
	pay := storetest.Must(w.coordinator.store.WhoPays(ctx, b.ID)).Corrected(b.Booking, core.Range{From: w.firstPaidNight(b.Booking), To: b.Dates.To}, nil)
	lands, kept := w.firstLanding(b.Guests()...)
	recordWins := !b.ArrivedOn.IsZero() && (b.ArrivedOn != b.Dates.From || !kept && lands > b.Dates.From+1)
	if !guest.IsZero() {
		pay = pay.For(guest)
		lands, _ = w.firstLanding(guest)
	}
	if recordWins {
		lands = 0
	}
	trust, _ := pay.Parts()
	return story{[]string{payment.Pounds(trust.Rent)}, lands}
}

// expectStory returns the shares that the words give.
func (w *week) expectStory(b weekStay, source, words string, right story) (shares []string) {
	words = historysWord.ReplaceAllString(words, "")
	for _, found := range trustsShare.FindAllStringSubmatch(words, -1) {
		share := strings.TrimSuffix(found[1]+found[2], ".00")
		w.saved["a trust's share"]++
		if shares = append(shares, share); !slices.Contains(right.shares, share) {
			w.breaks("story", source+" says %q, but the exports will pay %s (%s)", found[0], right.shares, w.nameOf(b.ID))
		}
	}
	for _, found := range arrivesOn.FindAllStringSubmatch(words, -1) {
		w.saved["a day of arrival"]++
		if w.dayNamed(found[1]) < right.lands {
			w.breaks("story", source+" says %q, but she lands on %s (%s)", found[0], right.lands, w.nameOf(b.ID))
		}
	}
	if asks := isPastDue.FindString(words); asks != "" && w.today() < right.lands {
		w.breaks("story", source+" says %q while she is abroad (%s)", asks, w.nameOf(b.ID))
	}
	return shares
}

func (w *week) dayNamed(words string) core.Date {
	switch strings.ToLower(words) {
	case "today", "tonight":
		return w.today()
	case "tomorrow":
		return w.today() + 1
	}
	for day := w.today() - 180; day < w.today()+180; day++ {
		if day.Time().Format("2 Jan") == words {
			return day
		}
	}
	w.t.Fatalf("%q is not a day", words)
	return 0
}

// isPlainStay leaves out one with a proposal, a departure or a host who hears no new plans.
func (w *week) isPlainStay(b weekStay) bool {
	isChanging := slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool { return c.State == core.ChangeOpen || c.State == core.ChangeAgreed })
	isWithItsTrust := !slices.ContainsFunc(b.Guests(), func(id core.ID) bool {
		return !isExpected(w.guest(id)) || w.guest(id).Facts.Org != b.Facts.GuestOrg || len(w.guest(id).keptFrom) > 0
	})
	return isFirm(b) && w.isUsable(b) && b.LeftOn.IsZero() && len(b.GuestsLeft) == 0 && !isChanging && isWithItsTrust
}

// checkStories reads everything about each stay, and returns the trust's share that its page gives.
func (w *week) checkStories() map[core.ID]string {
	w.shareAll()
	onPage := map[core.ID]string{}
	tasks, drafts := map[*colleague][]command.Task{}, map[*colleague][]notice.Draft{}
	for _, b := range where(w.stays(), w.isPlainStay) {
		lead, host, whole := w.leads[b.Facts.GuestOrg], w.hostOf(b.room), w.storyOf(b, core.ID{})
		for _, reader := range where([]*colleague{lead, host}, hasComputer) {
			if reader == host && b.room.Facts.Host != host.id { // a lead manages it for her
				continue
			}
			if tasks[reader] == nil {
				home := storetest.Must(reader.store.Agenda(ctx, today.Query{Summary: true, Every: true, Limit: 500}))
				tasks[reader], drafts[reader] = valuesIn[command.Task]([]any{home.Tasks, home.Coming}), notice.Drafts(w.notices(reader), w.now())
			}
			for _, task := range where(tasks[reader], func(t command.Task) bool { return t.About == b.ID }) {
				w.expectStory(b, "a task", task.Title+"\n"+task.Detail, whole)
			}
			for _, draft := range drafts[reader] {
				w.expectEmail(b, draft.Body, whole)
			}
			page := w.pageText(reader, func(d ui.Desk) ui.Screen { return booking.New(d, reader.store, ui.ToID(ui.PageBooking, b.ID)) })
			if shares := w.expectStory(b, "the booking's page", page, whole); len(shares) > 0 {
				onPage[b.ID] = shares[0]
			}
		}
		w.checkDocuments(lead, b, whole)
	}
	return onPage
}

func (w *week) expectEmail(b weekStay, body string, right story) {
	for _, section := range emailSection.FindAllStringSubmatch(body, -1) {
		if strings.HasPrefix(b.ID.String(), section[2]) {
			w.expectStory(b, "an email", section[1], right)
		}
	}
}

func (w *week) checkDocuments(lead *colleague, b weekStay, whole story) {
	detail, room := storetest.Must(lead.store.BookingDetail(ctx, b.ID)), storetest.Must(lead.store.RoomDetail(ctx, b.room.ID))
	pay := storetest.Must(payment.ReadStay(ctx, lead.store, &detail))
	w.expectStory(b, "the agreement", textIn(report.Agreement(&detail, &room, pay.ForAgreement(), "", w.clock.Time)), whole)
	next, _ := standing.NextStep(detail.BookingRow, w.clock.Time)
	w.expectStory(b, "the list of bookings", next, whole)
	for _, id := range b.Guests() {
		hers := w.staysOf(w.guest(id))
		if hers = where(hers, func(x weekStay) bool { return isFirm(x) || !x.ArrivedOn.IsZero() }); len(where(hers, w.isPlainStay)) < len(hers) {
			continue
		}
		own := w.storyOf(b, id)
		for _, other := range hers {
			theirs := w.storyOf(other, id)
			own.shares, own.lands = append(own.shares, theirs.shares...), min(own.lands, theirs.lands)
		}
		p := storetest.Must(pack.Read(ctx, lead.store, id, w.clock.Time))
		_, email := p.Mailto()
		w.expectStory(b, "the pack's email", email, own)
		w.expectStory(b, "the pack", packText(p.Document()), own)
		w.expectStory(b, "the letter", textIn(storetest.Must(pack.Letter(ctx, lead.store, id, w.clock.Time))), own)
		page := w.pageText(lead, func(d ui.Desk) ui.Screen { return arrival.New(d, lead.store, ui.ToID(ui.PageArrival, id)) })
		w.expectStory(b, "the guest's page", page, own)
	}
}

// packText puts each sum beside its label.
func packText(pack report.Report) string {
	text := textIn(pack)
	for _, row := range valuesIn[report.Row](pack) {
		text += "\n" + row.Label + ": " + row.Value
	}
	return text
}

// pageText opens every fold of a page in the window.
func (w *week) pageText(reader *colleague, page func(ui.Desk) ui.Screen) string {
	desk := uitest.NewFor(w.t)
	desk.Person, desk.Time = storetest.Must(reader.store.Me(ctx)), w.clock.Time
	screen := page(desk)
	return uitest.Said(uitest.Unfold(screen.Content()))
}

// checkWishes checks that every wish is arranged, withdrawn or on a lead's list. Faith is on none.
func (w *week) checkWishes(lead *colleague, org string) {
	ctx := w.t.Context()
	rows := storetest.Must(lead.store.Gaps(ctx, arrivals.GapFilter{Within: guests.JourneyLasts})).Rows
	for _, g := range where(w.guests, func(g *weekGuest) bool { return g.Facts.Org == org && !g.Closed && !g.Erased }) {
		answers := storetest.Must(lead.store.Journey(ctx, g.ID)).Answers
		wishes := where(answers.Help(), func(kind string) bool { return kind != "worship" })
		if answers.Buddy == core.WishYes {
			wishes = append(wishes, "buddy")
		}
		if g.Resident && len(wishes) == 0 {
			wishes = []string{"any"}
		}
		unmet := where(wishes, func(kind string) bool {
			return !slices.ContainsFunc(w.matches(), func(p weekMatch) bool {
				volunteer := w.person(p.offer.Facts.Volunteer)
				helps := p.State == core.PairingAccepted && !volunteer.stopped && !volunteer.left
				return helps && p.Facts.Arrival == g.ID && (kind == "any" || p.offer.Facts.Kind.String() == kind)
			})
		})
		row := firstWhere(rows, func(r arrivals.GapRow) bool { return r.Arrival == g.ID })
		listed := where(row.Lacks, func(l arrivals.Lack) bool { return l.Want == arrivals.WantHelp || l.Want == arrivals.WantBuddy })
		most := len(wishes)
		hadBuddy := slices.ContainsFunc(w.matches(), func(p weekMatch) bool {
			saidYes := !p.AnsweredAt.IsZero() && p.State != core.PairingDeclined || !p.CalledOff.IsZero() // perhaps only to a lead
			return p.Facts.Arrival == g.ID && p.offer.Facts.Kind == core.OfferBuddy && saidYes
		})
		if hadBuddy && answers.Buddy == core.WishUnsaid { // someone who loses a buddy needs another, unless they have said no
			most++
		}
		most += len(where(w.matches(), func(p weekMatch) bool { // and so does a colleague whose volunteer leaves
			return g.Resident && p.Facts.Arrival == g.ID && p.State == core.PairingAccepted && w.person(p.offer.Facts.Volunteer).left
		}))
		if len(listed) < len(unmet) || len(listed) > most {
			w.breaks("wishes", "%s wants %v and lacks %v, but Gaps says %q", w.nameOf(g.ID), wishes, unmet, row.Summary())
		}
	}
}
