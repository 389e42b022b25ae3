package notice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// block is the lines of one paragraph.
type block []string

func (b *block) add(label, value string) { *b = append(*b, label+": "+value) }

func (b *block) addRows(rows ...payment.Row) {
	for _, row := range rows {
		if row == (payment.Row{}) {
			continue
		}
		*b = append(*b, row.String())
		if row.Note != "" {
			*b = append(*b, row.Note)
		}
	}
}

// These rows must not stand out.
const oldFlight, oldMeeting = "Old details for this person (do not use)", "Old date and time (now replaced)"

// rows takes lines that [block.add] has labelled.
func (b block) rows() (all []payment.Row) {
	for _, line := range b {
		label, value, _ := strings.Cut(line, ": ")
		row := payment.Row{Label: label, Value: value}
		if label == oldFlight || label == oldMeeting {
			row = payment.Row{Label: label, Detail: value}
		}
		all = append(all, row)
	}
	return all
}

// signOff takes the lead's name, trust and phone number, any of which may be empty.
func signOff(about core.ID, lead ...string) (b block) {
	lead = slices.DeleteFunc(lead, func(part string) bool { return part == "" })
	b.add("Recruitment lead", CleanText(strings.Join(lead, ", ")))
	b.add("Reference", reference(about))
	return b
}

func weekday(d core.Date) string { return d.Time().Format("Monday 2 January") }

func (n *Notice) whoAndWhen(now core.Instant) (b block) {
	if n.Room.IsZero() && !n.isOpenPickup() {
		b.add("Type of help", n.Help.Label())
	}
	if n.People > 1 || n.Key.Kind == kindGuests {
		b.add("Guests", fmt.Sprint(n.People))
	}
	if n.Key.Kind == command.TaskAnswerRequest && n.aJob == "" && n.jobs != "" {
		b.add("Guest’s job", n.jobs)
	}
	n.addTimes(&b, now)
	if n.introduces() {
		b = append(b, n.guestLines(false)...)
	}
	if n.isOpenPickup() {
		b.add("Going to", cmp.Or(CleanText(n.Going), "Ask the recruitment lead"))
	}
	if start := n.start(now); start != "" {
		b.add("Starts", start)
	}
	if n.Stage == Cancelled && !n.Arrives.IsZero() { // a volunteer may have several, and the email names none
		b.add("Colleague’s arrival date", n.Arrives.Long())
	}
	return b
}

// introduces includes a question in a lead's own email, which has to cover everything.
func (n *Notice) introduces() bool { return !n.NeedsAnswer() || n.Call != "" }

func (a *Agreement) whoToCall() block {
	if a.Introduction.Lead == "" {
		return nil
	}
	return block{"Questions? Call " + CleanText(a.Introduction.Lead) + "."}
}

// onlyGuest is empty unless the introduction names exactly one person.
func (a *Agreement) onlyGuest() string {
	if len(a.Introduction.Guests) != 1 {
		return ""
	}
	return CleanText(a.Introduction.Guests[0].Name)
}

// headline says who is coming and when. It is empty if the landing puts the day in doubt.
func (n *Notice) headline() string {
	dayInDoubt := len(n.Changes) > 0 || !n.Moved.IsZero() || n.Key.Kind == kindMoved || n.flightChanged() || n.thinksCancelled() || n.Unconfirmed
	switch {
	case n.Stage != Confirmed || n.NeedsAnswer() || dayInDoubt:
	case n.isOpenPickup():
		return "You are meeting " + cmp.Or(n.onlyGuest(), "a new colleague") + " on " + weekday(n.pickupDay()) + "."
	case n.Room.IsZero() || n.People > 1:
	case n.Lands.IsZero() || n.Lands.Date() == n.Dates.From:
		return cmp.Or(n.onlyGuest(), "Your guest") + " is coming on " + weekday(n.Dates.From) + "."
	}
	return ""
}

// addTimes never gives a time that a flight change has replaced without saying so.
func (n *Notice) addTimes(b *block, now core.Instant) {
	isOff := n.Stage == Cancelled || n.Stage == Withdrawn
	lands := n.isToLand(now) && !isOff || n.Key.Kind == kindMoved
	switch {
	case n.flightChanged():
		b.add("Flight now lands", n.newFlight())
		b.add(oldFlight, n.oldPickup())
		lands = false
	case n.Meeting.IsZero() || n.Meeting == n.Lands && lands:
	case n.endsMovedPickup():
		b.add("Was arranged for", n.Help.When(n.Meeting))
	case n.Replaced:
		b.add(oldMeeting, n.Help.When(n.Meeting))
	default:
		b.add("Date and time", n.Help.When(n.Meeting))
	}
	if lands {
		*b = append(*b, n.landingLine())
	}
}

func (a *Agreement) landingLine() string {
	if a.flies() {
		return "Flight lands: " + a.newFlight()
	}
	return "Expected: " + a.landing()
}

// whatAcceptingShares says who will get their address or phone number.
func (n *Notice) whatAcceptingShares() []string {
	switch {
	case n.Key.Kind == command.TaskAnswerRequest && n.arrived.IsZero() && !n.reinstates: // else the guest may have the address
		return []string{"Your guest only gets your address once we confirm."}
	case n.AsksDriver() && !n.InPerson:
		return []string{"If you accept by email, we will give the person you are meeting the phone number that we have for you. " +
			"If you do not want that, reply and tell us."}
	}
	return nil
}

const askForNumber = "Ask us for your guest’s number and arrival time."
