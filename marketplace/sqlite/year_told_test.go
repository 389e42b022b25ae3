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

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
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
	w.clock.now, w.telling = w.clock.now.Add(time.Second), true
	return func() { w.telling = false }
}

// sendEmails returns the text by recipient. Some of the emails bounce.
func (w *week) sendEmails() map[core.ID]string {
	texts := map[core.ID]string{}
	w.share(w.node)
	for _, e := range sure(w.node.store.DueEmailsOverTLS(w.t.Context(), 0)) {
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
		w.clock.now = w.clock.now.Add(time.Hour) // a lead is then asked to phone
	}
	return texts
}

func (w *week) notices(lead *colleague) []notice.Notice {
	w.share(lead)
	return sure(lead.store.Notices(w.t.Context(), core.ID{}))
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
	return len(sure(w.node.store.DueEmailsOverTLS(w.t.Context(), 0))) > 0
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

var totalInPack = regexp.MustCompile(` (The total for your stay is|Guests who share the room divide).*`)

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
