//go:build trials

package sqlite_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// The listener stands for every host and volunteer. It learns from their own answers and the words that they are given,
// and never forgets. It reads no stage or key of a notice.

// belief is what someone last heard about one booking or match, by topic.
type belief map[string]string

const (
	planAsked, planOn, planOff = "waiting for an answer", "on", "off"
	changeOpen, changeClosed   = "open", "closed"
)

// phrase gives a topic a meaning, or else the text in its brackets. Later phrases overrule earlier ones.
type phrase struct {
	topic, means string
	pattern      *regexp.Regexp
}

func says(topic, means, pattern string) phrase {
	pattern = strings.NewReplacer("DAY", `\d+ \w+ \d{4}`, "POUNDS", `£\d+(?:,\d{3})*(?:\.\d\d)?`).Replace(pattern)
	return phrase{topic, means, regexp.MustCompile("(?m)" + pattern)}
}

var planPhrases = []phrase{
	says("plan", planAsked, `Could .* stay |Could you meet|Can you help|\bRequest: |been asked to|restore it|`+
		regexp.QuoteMeta(bookings.JoinWords)+"|"+regexp.QuoteMeta(bookings.TakeOverWords)),
	says("plan", planOn, `is confirmed|now confirmed|is going ahead|Confirmation: |Guest’s details: |have agreed to (be|meet)`),
	says("plan", planOff, `been cancelled|have cancelled|withdrawn (this|our) request|request will not go ahead|Cancellation: |Withdrawn request: |`+
		`request to .* has been (withdrawn|replaced)|no longer (expected|needs|need this)|ended this match|One person fewer|Replaced by|replaces (this|these)|`+
		`request has closed|booking has ended|has been removed`),
	says("departure", "", `stay ended on (DAY)`),
	says("change", changeClosed, `weekly rent stay as they were|have agreed to the change`),
	says("change", changeOpen, `Can (?:your guests? (?:come|stay)|the stay end|we change the) |Proposed change: `),
	says("landing", "", `pickup, [^.\n]*?(\d\d:\d\d)`),
	says("landing", "", `lands(?: on|:) [^.\n]*?(\d\d:\d\d)`),
	says("start", "", `Starts: (DAY)|arrival date is (?:now )?(DAY)`),
	says("flight", "", `Flight number: (\w+)`),
	says("number", "", `(?i)(?:(?:Guest|Colleague)’s phone|\. Phone)(?: number)?: (07700 \d+)`),
}

// onePayer is the row of someone who pays the whole rent.
const onePayer = `pays[a-z ]*: (POUNDS) for \d+ nights?(?:$|,| \()`

var termPhrases = []phrase{
	says("leaves", "", `(?:(?:Leaves|Booked until): \w+|New leaving date: \w+|(?:”,|stay is(?: now)? from) DAY to) (DAY)`),
	says("arrives", "", `(?:Arrive[sd]: \w+|New arrival date: \w+|”,|stay is(?: now)? from) (DAY)`),
	says("total", "", onePayer),
	says("total", "", `(?:Total:|New total:|total rent is) (POUNDS)`),
	says("payer", "guest", `Guest pays|The guest pays`),
	says("payer", "trust", `Trust pays|guest does not pay`),
}

// proposalPhrases overrule any other news that comes with a question.
var proposalPhrases = []phrase{
	says("leaves", "", `(?:New leaving date: \w+|Proposed change: .*?”, DAY to) (DAY)`),
	says("total", "", `New total: (POUNDS)`),
}

// understand takes the first figure of each kind, as someone does who reads from the top.
func understand(words string, phrases []phrase) belief {
	heard := belief{}
	for _, p := range phrases {
		if found := p.pattern.FindStringSubmatch(words); found != nil && p.means != "" {
			heard[p.topic] = p.means
		} else if found != nil {
			heard[p.topic] = strings.TrimSuffix(strings.Join(found[1:], ""), ".00")
		}
	}
	return heard
}

type listener struct {
	beliefs   map[core.ID]belief
	proposals map[core.ID]belief // the terms that a yes would agree to

	helpRequests []core.ID // that are on a volunteer's Home
}

func (l *listener) learn(about core.ID, news belief) {
	if l.beliefs[about] == nil {
		l.beliefs[about] = belief{}
	}
	if news["leaves"] != "" && news["total"] == "" { // they can work it out
		delete(l.beliefs[about], "total")
	}
	maps.Copy(l.beliefs[about], news)
}

func (w *week) hear(about core.ID, words string) {
	w.diary = append(w.diary, "Heard about "+w.nameOf(about)+": "+strings.Join(strings.Fields(words), " "))
	words, ifAgreed, _ := strings.Cut(words, "these figures will apply instead")
	plan, terms := understand(words, planPhrases), understand(words, termPhrases)
	wasOwedRent := strings.Contains(words, "has been removed") // even if only an import knew of the stay
	if plan["plan"] == planOff && len(w.beliefs[about]) == 0 && !wasOwedRent && !hasComputer(w.helperOf(about)) {
		w.breaks("told", "%s is called off, but they never knew of it", w.nameOf(about))
	}
	maps.Copy(terms, sharesIn(words))
	if plan["change"] == changeOpen {
		maps.Copy(terms, understand(words, proposalPhrases))
		w.proposals[about], terms = terms, belief{"payer": terms["payer"], trustShare: "", guestShare: ""}
	}
	if proposal := w.proposals[about]; proposal != nil {
		maps.Copy(proposal, understand(ifAgreed, proposalPhrases))
		maps.Copy(proposal, sharesIn(ifAgreed))
	}
	w.learn(about, plan)
	w.learn(about, landingsIn(words))
	w.learn(about, rentStartIn(words))
	w.learn(about, terms)
}

var emailSection = regexp.MustCompile(`(?s)(.*?)Reference: ([0-9a-f]{10})`)

func (w *week) readEmail(body string) {
	w.checkEmailKeepsDepartures(body)
	sections := map[string]string{}
	for _, found := range emailSection.FindAllStringSubmatch(body, -1) {
		if sections[found[2]] != "" && !strings.Contains(found[1], "new message") {
			w.breaks("told", "an email has 2 sections about one plan: %s", body)
		}
		sections[found[2]] += found[1]
	}
	for _, id := range w.agreements() {
		if words := sections[id.String()[:10]]; words != "" {
			w.hear(id, words)
		}
	}
}

func (w *week) agreements() (all []core.ID) {
	for _, b := range w.stays() {
		all = append(all, b.ID)
	}
	for _, p := range w.matches() {
		all = append(all, p.ID)
	}
	return all
}

func (w *week) match(id core.ID) weekMatch {
	return firstWhere(w.matches(), func(p weekMatch) bool { return p.ID == id })
}

// helperOf returns the host or volunteer.
func (w *week) helperOf(id core.ID) *colleague {
	if b := w.stay(id); b.Booking != nil {
		return w.hostOf(b.room)
	}
	return w.person(w.match(id).offer.Facts.Volunteer)
}

func (w *week) termsOf(b *core.Booking) belief {
	terms := w.sharesOf(b)
	if terms["leaves"] = b.Dates.To.Long(); b.ArrivedOn.IsZero() {
		terms["arrives"] = b.Dates.From.Long()
	}
	if len(b.Earlier) == 0 {
		terms["total"] = payment.Pounds((b.Week*core.Pence(max(nightsToPay(b).Nights(), 0))*2 + 7) / 14)
	}
	return terms
}

// noteAnswers takes what hosts and volunteers said or saw for themselves, whoever recorded it.
func (w *week) noteAnswers(entries []*core.Entry) {
	for _, e := range entries {
		switch f := e.Fact.(type) {
		case *core.BookingConsented:
			w.agreeTo(f.Booking)
		case *core.KeeperAccepted:
			if w.beliefs[f.Booking]["plan"] != planOff {
				w.agreeTo(f.Booking)
			}
		case *core.BookingArrivedOn:
			w.noteOwnRecord(e, f.Booking)
		case *core.BookingNoShowed:
			w.noteEnding(e, f.Booking)
		case *core.BookingCancelled:
			w.noteEnding(e, f.Booking)
		case *core.BookingWithdrawn:
			w.noteEnding(e, f.Booking)
		case *core.BookingLeftOn:
			w.noteDeparture(e, f.Booking, f.On)
		case *core.BookingMovedTo:
			w.noteDeparture(e, f.Booking, f.On)
		case *core.StayNoted:
			w.noteDeparture(e, f.Booking, f.Left)
			w.noteOwnRecord(e, f.Booking)
		case *core.StayCorrected:
			if b := w.stay(f.Booking); f.Agreed && b.Booking != nil { // the lead has been through it with her
				w.learn(b.ID, w.termsOf(b.Booking))
			}
		case *core.StayUndone: // both can see that she has not left
			b := w.stay(f.Booking)
			if !b.ArrivedOn.IsZero() {
				w.agreeTo(b.ID)
			}
			if w.authorOf(e) == w.hostOf(b.room) {
				w.learn(b.ID, belief{"plan": planOn})
			}
			w.letGuestsSee(b)
		case *core.ChangeProposed:
			delete(w.proposals, f.Booking) // only the latest is compared
			if f.Side == core.SideHost {
				w.learn(f.Booking, belief{"change": changeOpen})
			}
		case *core.RepricingAnswered:
			w.answerChange(w.authorOf(e), f.Change, f.Agree)
		case *core.ChangeAnswered:
			w.answerChange(w.authorOf(e), f.Change, f.Agree)
		}
	}
}

// noteOwnRecord lets a host see the new total when she records the nights herself.
func (w *week) noteOwnRecord(e *core.Entry, booking core.ID) {
	if b := w.stay(booking); b.Booking != nil && w.authorOf(e) == w.helperOf(booking) {
		w.learn(booking, w.termsOf(b.Booking))
	}
}

// noteEnding takes an ending that the host recorded in person.
func (w *week) noteEnding(e *core.Entry, booking core.ID) {
	if w.authorOf(e) == w.helperOf(booking) && !w.stay(booking).State.Open() {
		w.learn(booking, belief{"plan": planOff})
	}
}

// letGuestsSee brings those who have moved in up to date, because they were there.
func (w *week) letGuestsSee(b weekStay) {
	for _, id := range b.Guests() {
		if g := w.guest(id); w.hasMovedIn(g) {
			g.pack = ""
		}
	}
}

func (w *week) hasMovedIn(g *weekGuest) bool {
	return slices.ContainsFunc(w.staysOf(g), func(b weekStay) bool { return !b.ArrivedOn.IsZero() })
}

func (w *week) agreeTo(booking core.ID) {
	b := w.stay(booking)
	terms := w.termsOf(b.Booking)
	// An import books what is left of a stay that she agreed outside Settle. Nobody has quoted her that part's price.
	if listed := w.guest(b.Facts.People[0]).listed; b.ArrivedOn.IsZero() && b.Dates.To == listed.To && b.Dates.From > listed.From {
		terms = belief{"leaves": terms["leaves"]}
	}
	w.learn(booking, terms)
	w.learn(booking, belief{"plan": planOn})
}

func (w *week) answerChange(by *colleague, id core.ID, agree bool) {
	for _, b := range w.stays() {
		c := firstWhere(b.Changes, func(c core.BookingChange) bool { return c.ID == id })
		speaksForHost := by == w.hostOf(b.room) || by.org != b.Facts.GuestOrg && by != w.coordinator
		if c.ID == id && !agree && speaksForHost {
			w.learn(b.ID, belief{"change": changeClosed})
		}
		if agree && c.Facts.Side == core.SideGuest {
			w.learn(b.ID, w.termsOf(b.After(&c, w.today())))
			w.learn(b.ID, belief{"change": changeClosed})
		}
	}
}

// noteAnswer takes the answers that only the command shows to be theirs.
func (w *week) noteAnswer(command command.Command, r command.Receipt) {
	on, off := belief{"plan": planOn}, belief{"plan": planOff}
	switch c := command.(type) {
	case bookings.AnswerChange:
		if c.ForHost && !c.Agree {
			w.learn(c.Booking, belief{"change": changeClosed})
		}
	case bookings.DeclineBooking:
		w.learn(c.Booking, off)
	case volunteers.AcceptPairing:
		w.learn(c.Pairing, on)
		if !c.Lands.IsZero() {
			w.learn(c.Pairing, belief{"landing": timeOfDay(c.Lands)})
		}
	case bookings.AcceptExpired:
		w.learn(c.Request, off)
		w.learn(r.Began[0], on)
	case volunteers.AnswerPairing:
		w.learn(c.Pairing, map[bool]belief{true: on, false: off}[c.Accept])
	case volunteers.StillGo:
		w.learn(c.Pairing, belief{"landing": timeOfDay(c.Lands)})
	case volunteers.StopHelping:
		w.learn(c.Pairing, off)
	}
}

// Once the leads have done their tasks, the trust's share that each host last heard is what the exports would pay, or
// she has heard that rent starts when her guest comes.

const rentStarts, whenTheyCome = "start of the rent", "when they come"

// rentStartIn takes figures that come without the warning to be firm.
func rentStartIn(words string) belief {
	switch {
	case strings.Contains(words, "Rent starts on the night your guest comes"):
		return belief{rentStarts: whenTheyCome}
	case sharesIn(words) != nil:
		return belief{rentStarts: ""}
	}
	return nil
}

// termsAsHeard is termsOf, except while a landing is late and the host knows that rent starts when her guest comes. She
// may then have heard sums that count from a landing, including one that has since moved.
func (w *week) termsAsHeard(b *core.Booking, heard belief) belief {
	terms := w.termsOf(b)
	landsLate := !slices.ContainsFunc(b.Guests(), func(id core.ID) bool { return w.guest(id).Facts.At.Date() <= b.Dates.From+1 })
	if !b.ArrivedOn.IsZero() || !landsLate || w.beliefs[b.ID][rentStarts] != whenTheyCome {
		return terms
	}
	for _, sum := range []string{trustShare, guestShare, "total"} {
		landed := *b
		for night := b.Dates.From + 1; night < b.Dates.To && heard[sum] != "" && heard[sum] != terms[sum]; night++ {
			landed.ArrivedOn = night
			if w.termsOf(&landed)[sum] == heard[sum] {
				terms[sum] = heard[sum]
			}
		}
	}
	return terms
}

// checkPromised leaves a recorded arrival to the third promise, which compares the same share.
func (w *week) checkPromised(b weekStay) {
	host, heard := w.hostOf(b.room), w.beliefs[b.ID]
	isSilenced := host == noHost || host.left || host.stopped
	if isSilenced || b.State != core.StateConfirmed || heard[trustShare] == "" || w.truthOfStay(b)[trustShare] == "" {
		return
	}
	if slices.ContainsFunc(b.Guests(), func(id core.ID) bool { return !w.isToLand(w.guest(id)) }) { // a task asks when she came
		return
	}
	paid := *b.Booking
	paid.ArrivedOn = storetest.Must(w.coordinator.store.KnownStays(ctx, []core.ID{b.ID}))[b.ID].FirstNight()
	if share := w.sharesOf(&paid)[trustShare]; share != heard[trustShare] && heard[rentStarts] != whenTheyCome {
		w.breaks("promised", "%s expects %s, but the exports would pay %s (%s)", host.name, heard[trustShare], share, w.nameOf(b.ID))
	}
	w.saved["a promise of rent"]++
}

// upsetFirstNights books guests who do not fly straight to their room on its first night.
func (w *week) upsetFirstNights() {
	upsets := []func(*colleague, *weekGuest, *colleague){w.landLate, w.startWorkLater, w.dropHotel, w.extendAsAgreed}
	for _, i := range w.Perm(len(upsets)) {
		hosts := where(w.hosts[3:5], func(h *colleague) bool { return !h.left && !h.stopped && w.leads[h.org] != nil })
		if len(hosts) == 0 {
			return
		}
		host, arrival := anyOf(w, hosts...), w.newScene().recordArrival()
		arrival.Facts.Org, arrival.Facts.At, arrival.Facts.Nights = host.org, w.landing(w.today()+5), 14
		lead := w.leads[host.org]
		upsets[i](lead, w.guest(w.must(lead, arrival)), host)
	}
}

// bookAndTell reports false if the host cannot be booked, for example without an approval.
func (w *week) bookAndTell(lead *colleague, g *weekGuest, host *colleague, nights core.Range) (weekStay, bool) {
	listing := w.importedRoom(host.org, host.id)
	w.must(lead, listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{g.ID}, Dates: nights})
	w.attempt(lead, bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	w.tellHosts()
	b := w.stay(stay)
	return b, b.Booking != nil && b.State == core.StateConfirmed
}

func (w *week) tellHosts() {
	w.shareAll()
	defer w.holdClock()()
	w.sendEmails()
	w.checkTold()
}

// expectFirmRent is for a first night that must not have moved.
func (w *week) expectFirmRent(b weekStay) {
	w.tellHosts()
	first := storetest.Must(w.coordinator.store.KnownStays(ctx, []core.ID{b.ID}))[b.ID].FirstNight()
	if first != b.Dates.From || w.beliefs[b.ID][rentStarts] == whenTheyCome {
		w.breaks("promised", "the rent of %s starts on %s, and its host heard %q", w.nameOf(b.ID), first, w.beliefs[b.ID][rentStarts])
	}
}

// landLate may keep the dates before or after the host has heard, and may then undo that.
func (w *week) landLate(lead *colleague, g *weekGuest, host *colleague) {
	b, booked := w.bookAndTell(lead, g, host, w.nightsOf(g))
	if !booked {
		return
	}
	later := g.Facts
	later.At = w.landing(b.Dates.From + core.Date(2+w.IntN(6)))
	w.must(lead, arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal})
	if w.chance(60) {
		w.tellHosts()
	}
	w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapAstray})
	w.expectFirmRent(b)
	if w.chance(50) {
		w.must(lead, arrivals.Unarrange{Arrival: g.ID, Gap: core.GapAstray})
		w.tellHosts()
	}
}

func (w *week) startWorkLater(lead *colleague, g *weekGuest, host *colleague) {
	firstDay := g.Facts.At.Date()
	w.must(lead, arrivals.SetFirstWorkingDay{Arrival: g.ID, FirstDay: firstDay, InUK: true})
	if b, booked := w.bookAndTell(lead, g, host, core.Range{From: firstDay - core.Date(1+w.IntN(3)), To: firstDay + 14}); booked {
		w.must(lead, arrivals.SetFirstWorkingDay{Arrival: g.ID, FirstDay: firstDay + core.Date(w.IntN(4))})
		w.expectFirmRent(b)
	}
}

func (w *week) dropHotel(lead *colleague, g *weekGuest, host *colleague) {
	nights := w.nightsOf(g)
	w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed, Nights: core.Range{From: nights.From, To: nights.From + 3}})
	b, booked := w.bookAndTell(lead, g, host, core.Range{From: nights.From + 3, To: nights.To})
	if !booked {
		return
	}
	w.must(lead, bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: nights})
	w.tellHosts()
	w.must(lead, bookings.AnswerChange{Booking: b.ID, Agree: true})
	w.must(lead, arrivals.Unarrange{Arrival: g.ID, Gap: core.GapBed})
	w.tellHosts()
	if !strings.Contains(w.beliefs[b.ID]["landings"], timeOfDay(g.Facts.At)) {
		w.breaks("promised", "%s comes straight from a landing that %s has not heard", w.nameOf(g.ID), host.name)
	}
}

// extendAsAgreed goes past the trust's nights. The host has agreed to the dates, and still believes the old shares.
func (w *week) extendAsAgreed(lead *colleague, g *weekGuest, host *colleague) {
	b, booked := w.bookAndTell(lead, g, host, w.nightsOf(g))
	if !booked {
		return
	}
	w.must(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14 + w.IntN(3)}})
	w.tellHosts()
	shares := w.sharesOf(b.Booking)
	w.must(lead, bookings.CorrectBooking{Booking: b.ID, Dates: core.Range{To: b.Dates.To + 7}, Agreed: true})
	w.learn(b.ID, shares)
	w.tellHosts()
}

// The listener remembers each guest's landing and each payer's share. These draws change them without anyone meaning to.

const trustShare, guestShare = "trust's share", "guest's share"

var (
	sharePhrases = []phrase{
		says(trustShare, "", `(?:Trust pays:|(?:Trust|RXX|RTP) pays you) (POUNDS)`),
		says(guestShare, "", `(?:Guest pays[a-z ]*:|The guest pays you) (POUNDS)`),
	}
	aboutLandings = regexp.MustCompile(`lands?(?: on|:) [^.\n]*`)
	anyTime       = regexp.MustCompile(`\d\d:\d\d`)
)

// sharesIn takes a payer who is left out to owe nothing.
func sharesIn(words string) belief {
	heard := understand(words, sharePhrases)
	if len(heard) == 0 {
		return nil
	}
	shares := belief{trustShare: "£0", guestShare: "£0"}
	maps.Copy(shares, heard)
	return shares
}

func landingsIn(words string) belief {
	times := anyTime.FindAllString(strings.Join(aboutLandings.FindAllString(words, -1), " "), -1)
	if times == nil {
		return nil
	}
	return belief{"landings": strings.Join(times, " ")}
}

// sharesOf trusts the arithmetic, which other promises check.
func (w *week) sharesOf(b *core.Booking) belief {
	pay := storetest.Must(w.coordinator.store.WhoPays(w.t.Context(), b.ID))
	trust, guest := pay.Corrected(b, nightsToPay(b), nil).Parts()
	return belief{trustShare: payment.Pounds(trust.Rent), guestShare: payment.Pounds(guest.Rent)}
}

func nightsToPay(b *core.Booking) core.Range {
	nights := b.Dates
	if !b.ArrivedOn.IsZero() {
		nights.From = b.ArrivedOn
	}
	return nights
}

// checkLandings expects a host who has heard of any landing to have heard of each.
func (w *week) checkLandings(b weekStay) {
	host, heard := w.hostOf(b.room), w.beliefs[b.ID]["landings"]
	if heard == "" || host == noHost || host.left || host.stopped || b.State != core.StateConfirmed || w.truthOfStay(b)["plan"] != planOn {
		return
	}
	for _, id := range b.Guests() {
		g := w.guest(id)
		lands := timeOfDay(g.Facts.At)
		if w.lostFirstBed(g, b) {
			continue
		}
		if w.isToLand(g) && !w.staysElsewhereFirst(g, b) && !strings.Contains(heard, lands) && !w.isOnCard(host, b.ID, "landing", lands) {
			w.breaks("told", "%s lands at %s, but %s last heard %s (%s)", w.nameOf(id), lands, host.name, heard, w.nameOf(b.ID))
		}
	}
}

// lostFirstBed reports whether an earlier room fell through for a guest who lands before this booking. She still comes
// on its first night, so its host has no news.
func (w *week) lostFirstBed(g *weekGuest, b weekStay) bool {
	return g.Facts.At.Date() < b.Dates.From && slices.ContainsFunc(w.staysOf(g), func(x weekStay) bool {
		return !x.AcceptedAt.IsZero() && !w.isPromised(x) && x.Dates.From < b.Dates.From
	})
}

// upsetTerms does one thing that alters what someone was told.
func (w *week) upsetTerms() {
	anyOf(w, w.arriveLate, w.bookSharers, w.delayBuddysGuest, w.outrunCalendar, w.phoneFromOldNews, w.fundSomeNights)()
}

func (w *week) aStayThat(suits func(weekStay) bool) (weekStay, *colleague, bool) {
	s := w.newScene()
	b := s.stayThat(func(b weekStay) bool { return w.hostOf(b.room) != noHost && suits(b) })
	if s.impossible {
		return b, nil, false
	}
	return b, w.leads[b.Facts.GuestOrg], true
}

func (w *week) arriveLate() {
	if b, lead, found := w.aStayThat(func(b weekStay) bool { return b.State == core.StateConfirmed && b.Dates.From < w.today() }); found {
		w.attempt(lead, bookings.MarkArrived{Booking: b.ID, On: w.today()})
	}
}

func (w *week) fundSomeNights() {
	if b, lead, found := w.aStayThat(isFirm); found {
		w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2 + w.IntN(12)}})
	}
}

// bookSharers books 2 guests who fly separately, and may delay either once the host has heard.
func (w *week) bookSharers() {
	c := w.newScene().recordArrival()
	c.Facts.At = w.landing(w.today() + 5)
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[3:]...)
	first := w.guest(w.must(lead, c))
	c.Personal, c.Facts.At = w.newScene().newPersonal(), w.landing(w.today()+5)
	second, listing := w.guest(w.must(lead, c)), w.importedRoom(host.org, host.id)
	w.must(w.leads[host.org], listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{first.ID, second.ID}, Dates: w.nightsOf(first)})
	w.attempt(w.leads[host.org], bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	w.tellEveryone()
	for _, g := range where([]*weekGuest{first, second}, func(*weekGuest) bool { return w.chance(60) }) {
		w.delay(g)
	}
}

func (w *week) delayBuddysGuest() {
	g, lead := w.newGuest()
	buddy := anyOf(w, w.hosts...)
	facts := w.offerOf(buddy)
	facts.Kind = core.OfferBuddy
	match := w.attempt(lead, volunteers.AskVolunteer{Offer: w.attempt(w.leads[buddy.org], volunteers.MakeOffer{Facts: facts}), Arrival: g.ID})
	w.attempt(w.leads[buddy.org], volunteers.AcceptPairing{Pairing: match})
	w.tellEveryone()
	later := g.Facts
	later.At = w.landing(later.At.Date() + core.Date(w.IntN(3))) // a new time on the same day is no news
	w.attempt(lead, arrivals.ChangeArrival{Arrival: g.ID, Facts: later, Personal: &g.personal})
}

// outrunCalendar gives a host other news while her agreed extension is waiting for a computer that is off.
func (w *week) outrunCalendar() {
	b, lead, found := w.aStayThat(func(b weekStay) bool {
		return isFirm(b) && !hasComputer(w.hostOf(b.room)) && b.room.Keeper != w.leads[b.Facts.GuestOrg].store.Device()
	})
	if !found {
		return
	}
	w.attempt(lead, bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: core.Range{From: b.Dates.From, To: b.Dates.To + 3}})
	for _, step := range []struct {
		by      *colleague
		command command.Command
	}{
		{w.coordinator, bookings.AnswerChange{Booking: b.ID, Agree: true}},
		{lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 2 + w.IntN(12)}}},
	} {
		w.share(step.by)
		_, _ = w.save(step.by, step.command) // either may be refused
	}
	defer w.holdClock()()
	w.makeCalls(lead)
}

// phoneFromOldNews has a lead read out a call that another has already made, and that a later change has overtaken.
func (w *week) phoneFromOldNews() {
	b, lead, found := w.aStayThat(func(b weekStay) bool {
		return isFirm(b) && !hasComputer(w.hostOf(b.room)) && b.Facts.GuestOrg != b.room.Facts.HostOrg
	})
	if !found {
		return
	}
	other := w.leads[b.room.Facts.HostOrg]
	w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 1}})
	w.share(other)
	tasks := where(w.tasks(other), func(t command.Task) bool { return t.About == b.ID && t.Kind == "telephone" })
	w.attempt(lead, payment.Set{Booking: b.ID, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 3}})
	if w.chance(50) {
		w.delay(w.guest(b.Guests()[0]))
	}
	w.makeCalls(lead)
	for _, task := range tasks {
		if i := slices.IndexFunc(task.Ways(), func(way command.Way) bool { _, isCall := way.Do.(bookings.RecordNotices); return isCall }); i >= 0 {
			w.hear(b.ID, task.Detail)
			_, _ = w.save(other, task.Ways()[i].Do) // the call was made, whether or not it can be recorded
		}
	}
}

// TestListener plays a fortnight in which plans keep failing, for people with and without Settle. Every other history has
// no relay.
func TestListener(t *testing.T) {
	playHistories(t, func(w *week, seed uint64) {
		w.noRelay, w.bounces = seed%2 == 1, 15
		w.begin()
		upsets := upsetDraws()
		for range 12 {
			w.askSomeoneWithoutSettle()
			w.askAMember()
			for range 7 {
				w.try(anyOf(w, upsets...))
			}
			w.upsetTerms()
			w.upsetTerms()
			if w.chance(75) { // or else the leads are busy
				w.tellEveryone()
			}
			w.passDay()
		}
		w.tellEveryone()
	})
}

func upsetDraws() []commandDraw {
	usual := strings.Fields(`ChangeArrival EditPersonal AcceptBooking ConfirmBooking WithdrawBooking DeclineBooking CancelBooking
		ProposeChange MarkArrived MarkNoShow MarkLeft UndoDeparture CorrectBooking AddGuest RemoveGuest Set AcceptPairing TakeBackPairing`)
	draws := where(everyDraw(), func(d commandDraw) bool {
		_, name, _ := strings.Cut(d.name, ".")
		return slices.Contains(usual, name)
	})
	answer := draw(func(s *scene) bookings.AnswerChange {
		b := s.stayThat(func(b weekStay) bool { _, isOpen := b.OpenChange(s.now()); return isOpen })
		return bookings.AnswerChange{Booking: b.ID, Agree: s.chance(50), ForHost: s.chance(30)}
	})
	late := draw(func(s *scene) bookings.AcceptExpired {
		return bookings.AcceptExpired{Request: s.stayThat(func(b weekStay) bool { return b.StateAt(s.now()) == core.StateExpired }).ID}
	})
	return append(draws, answer, answer, late, draw((*scene).proposeChange), draw((*scene).proposeChange))
}

// askSomeoneWithoutSettle often leaves the booking or match half made, so that deadlines pass.
func (w *week) askSomeoneWithoutSettle() {
	c := w.newScene().recordArrival()
	c.Facts.Nights += 7
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[3:]...)
	g, listing := w.guest(w.must(lead, c)), w.importedRoom(host.org, host.id)
	w.must(w.leads[host.org], listing)
	room := firstWhere(inOrder(w.rooms), func(r *core.Room) bool { return r.Facts.Import == listing.Facts.Import })
	stay := w.attempt(lead, bookings.RequestBooking{Room: room.ID, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
	if w.chance(75) {
		w.attempt(w.leads[host.org], bookings.AcceptBooking{Booking: stay})
		w.shareAll()
	}
	if w.chance(70) {
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if w.chance(50) {
		offer := w.attempt(w.leads[host.org], volunteers.MakeOffer{Facts: w.offerOf(host)})
		match := w.attempt(lead, volunteers.AskVolunteer{Offer: offer, Arrival: g.ID})
		if w.chance(60) {
			w.attempt(w.leads[host.org], volunteers.AcceptPairing{Pairing: match})
		}
	}
}

// askAMember books a host who reads Home, and may then ask for other dates.
func (w *week) askAMember() {
	if w.chance(50) {
		w.findHelp()
		return
	}
	c := w.newScene().recordArrival()
	c.Facts.Nights += 7
	lead, host := w.leads[c.Facts.Org], anyOf(w, w.hosts[:3]...)
	g := w.guest(w.must(lead, c))
	room := w.must(host, w.listing(w.must(host, rooms.AddHome{LodgerLimit: 4, Address: w.address()})))
	nights := w.nightsOf(g)
	stay := w.attempt(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{g.ID}, Dates: nights})
	w.attempt(host, bookings.AcceptBooking{Booking: stay})
	w.shareAll()
	if w.chance(80) {
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if w.chance(50) {
		w.attempt(host, bookings.ProposeChange{Booking: stay, Dates: core.Range{From: nights.From, To: nights.To - 1}})
	}
}

func (w *week) tellEveryone() {
	w.shareAll()
	defer w.holdClock()()
	w.sendEmails()
	asked := len(w.matches()) // a lead's computer may ask another volunteer meanwhile
	w.checkTold()
	for _, g := range w.guests {
		lead := w.leads[g.Facts.Org]
		p := storetest.Must(pack.Read(w.t.Context(), lead.store, g.ID, w.clock.Time))
		w.checkPack(&leadDesk{lead: lead}, g, p, textIn(p.Document()))
	}
	if again := w.sendEmails(); len(again) > len(w.matches())-asked {
		w.breaks("told", "a second round has more emails: %s", again)
	}
}
