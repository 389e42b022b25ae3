package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// Script is a phone call as a lead reads it out: the point, and then a row for each fact.
type Script struct {
	Opening string // "Ask: “Could a nurse stay with you for 28 nights?”"
	Rows    []payment.Row
	Whole   bool // [Notice.Summary] would add nothing
}

// Script returns what to say. It names a guest only if the [Desk] has added an [Introduction].
func (n *Notice) Script(now core.Instant) Script { return n.script(now, n.addStay) }

// ScriptAfterYes leaves out the terms of a stay, for a host who has agreed to them in the same call.
func (n *Notice) ScriptAfterYes(now core.Instant) Script {
	return n.script(now, func(s *Script) { s.add(n.rows().Arrives.Label, weekday(n.Dates.From), n.besideArrival(n.Dates.From)) })
}

func (n *Notice) script(now core.Instant, addStay func(*Script)) Script {
	if n.hasNothingToTell() {
		return Script{Opening: cannotReadGuest}
	}
	verb := "Say"
	if n.NeedsAnswer() {
		verb = "Ask"
	}
	s := Script{Opening: verb + ": “" + cmp.Or(n.point(), sentence(n.wording().subject)) + "”"}
	hasNews := !n.Moved.IsZero() || n.hasLeadNews() || n.flightChanged() || n.Others > 0
	givesWholePlan := n.Stage == Asked || n.Key.Kind == kindConfirmed || n.Key.Kind == kindIntroduction
	s.Whole = givesWholePlan && !hasNews
	n.addGuests(&s)
	switch {
	case n.Stage == Cancelled || n.Stage == Withdrawn || n.withholdsTerms():
	case n.Room.IsZero():
		n.addHelp(&s, now)
	case n.NeedsAnswer() || n.Stage == Confirmed || n.Pays != "":
		addStay(&s)
	}
	if n.Stage == Asked {
		s.add("Needs", strings.Join(n.Needs.Labels(), ", "), "")
	}
	n.addReminders(&s)
	s.add("Contact", CleanText(n.Introduction.Lead), "")
	if n.Introduction.Unreadable {
		s.add("For you", cannotReadGuest, "")
	}
	return s
}

func (s *Script) add(label, value, note string) {
	if value != "" {
		s.Rows = append(s.Rows, payment.Row{Label: label, Value: value, Note: note})
	}
}

// point is what the call is for. An untold confirmation comes before any later news, and a question comes last.
func (n *Notice) point() string {
	var confirmed, question string
	if n.confirms() {
		confirmed = "It is confirmed."
	}
	switch {
	case !n.NeedsAnswer():
	case n.Room.IsZero() && !n.isOpenPickup() && !n.asksForGroup():
		question = "Could you " + volunteers.TaskWords(n.Help) + "?" + n.duties()
	default:
		question = n.wording().opening
	}
	return joinKnown(" ", confirmed, n.spokenNews(), question)
}

func (n *Notice) reminders() []string {
	if _, steps := n.steps(); slices.Contains(steps, giveBankDetails) {
		return slices.Insert(n.advice(), 0, giveBankDetails)
	}
	return n.advice()
}

// addReminders shortens the usual advice, which is written for an email.
func (n *Notice) addReminders(s *Script) {
	var also []string
	for _, reminder := range n.reminders() {
		switch {
		case slices.Contains(n.rightToRent(), reminder):
			s.add("By law", "Check each adult’s right to rent before they move in", n.whenToAsk()+
				"for their share code. Use gov.uk/view-right-to-rent, or a British or Irish passport. Keep a dated copy, and tell us when it is done.")
		case reminder == giveBankDetails:
			s.add("Payment", "We will tell you how to give finance your bank details", "")
		case reminder == askForSafetyDates && n.needsElectrical:
			s.add("Safety", "We need your gas and alarm check dates, and any electrical one", "")
		case reminder == askForSafetyDates:
			s.add("Safety", "We need your gas check and alarm test dates", "")
		case reminder != askForElectrical:
			also = append(also, reminder)
		}
	}
	s.add("Also", strings.Join(also, "\n"), "")
}

func (n *Notice) addGuests(s *Script) {
	if n.Stage == Asked && n.aJob == "" {
		s.add("Job", n.Jobs(), "")
	}
	for _, g := range n.Introduction.Guests {
		s.add(string(n.who()), CleanText(joinKnown(", ", g.Name, g.Phone, g.Email)), "")
		s.add("Prefers", CleanText(g.ContactBy), "")
		if g.People > 1 {
			s.add("Travelling", plural.Count(g.People, "person", "people"), "")
		}
		if n.isOpenPickup() {
			g.Flight = cmp.Or(g.Flight, "Not known yet")
		}
		if !n.Lands.IsZero() && n.Room.IsZero() {
			s.add("Flight", CleanText(g.Flight), "")
			s.add("Terminal", CleanText(g.Terminal), "")
		}
	}
}

func (n *Notice) addStay(s *Script) {
	if !n.OnlyRoom {
		s.add("Room", joinKnown(" ", n.Reference, rooms.RoomName(n.RoomTitle, n.Name)), "")
	}
	rows := n.rows()
	comesFromLanding := n.Lands.Date() >= n.Dates.From-1 // an earlier one would read as a second arrival date
	if n.expectsGuest() && (comesFromLanding || !n.Moved.IsZero()) {
		rows.Arrives.Note = n.besideArrival(n.Dates.From)
	}
	if n.Stage == Asked { // when finance gets it can wait until they have accepted
		rows.Trust.Note = ""
	}
	if rows.Trust.Value != "" && n.GuestOrg != n.Org {
		rows.Trust.Note = joinKnown(" ", "Paid by "+n.stay().Trust+".", rows.Trust.Note)
	}
	s.Rows = append(s.Rows, rows.Arrives, rows.Leaves, rows.Rent)
	if n.change != (Change{}) {
		s.Rows = append(s.Rows, rows.Total)
	}
	if rows.Extra.Value != "" {
		s.Rows = append(s.Rows, rows.Extra)
	}
	if n.Stay != nil {
		s.Rows = append(s.Rows, rows.Payers()...)
	}
}

func (n *Notice) addHelp(s *Script, now core.Instant) {
	if !n.Meeting.IsZero() && n.Meeting != n.Lands && !n.flightChanged() {
		s.add("When", n.Help.When(n.Meeting), "")
	}
	s.add("Starts", n.start(now), "")
	if !n.isOpenPickup() {
		return
	}
	s.add("Lands", n.newFlight(), "")
	address := ""
	if n.Stage == Confirmed {
		address = n.whereTheAddressIs()
	}
	s.add("Going to", cmp.Or(n.Going, "Not booked in Settle"), address)
}

func joinKnown(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), separator)
}
