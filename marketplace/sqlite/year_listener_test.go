//go:build trials

package sqlite_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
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
