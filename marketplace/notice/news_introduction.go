package notice

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// kindIntroduction tells a confirmed host or volunteer who their guest is. Unlike news, it stays due until it is given.
const kindIntroduction = "guest_details"

// Introduction is what a confirmed host or volunteer has to know about their guests.
type Introduction struct {
	Version  string       // changes when they must be told again; empty if they can look in Settle, or know already
	Since    core.Instant // when Version or Released last changed
	Allowed  bool         // the trusts let such details be emailed
	Released bool         // a lead's computer has passed the present details to the node

	// The [Desk] adds these for a lead who has to pass them on, and for a node that may email them to this person.
	Guests []Guest
	Lead   string // their name and phone number

	Unreadable bool // this computer cannot read who is coming, so Guests is empty
}

// Guest is one person in an introduction.
type Guest struct {
	ID                     core.ID
	Name, Flight, Terminal string
	Phone                  string // never emailed
	Email, ContactBy       string // only for a volunteer, and never emailed

	People int // with their family
}

func (a *Agreement) needsIntroduction(now core.Instant) bool {
	underWay := a.Room.IsZero() && a.Meeting.IsZero() && max(a.Arrives, a.Since.Date()) < now.Date()-NewsDays
	return a.Introduction.Version != "" && a.Stage == Confirmed && !a.OfTrust && !a.Stopped && !a.isPast(now) && !underWay
}

// applyIntroductions counts only what they heard last, because plans can change back. An email does not count once it has
// bounced, or their address has been corrected.
func (n *Notice) applyIntroductions() {
	untold := n.State
	for _, g := range n.Given {
		switch {
		case g.Key.Kind != kindIntroduction:
		case g.Key != n.Key:
			n.State, n.At = untold, n.arose
		case g.Outcome == core.NoticePhoned:
			n.State, n.At = Telephoned, g.At
		case n.State == Telephoned:
		case g.ByLead && n.Contact.EmailIn.IsZero(): // the address is their room's
			n.State, n.At = Mailed, g.At
		case g.Address != core.SubjectOf(n.Contact.EmailIn):
		case g.Outcome == core.NoticeMailed:
			n.State, n.At = Mailed, g.At
		default:
			n.State, n.At = Refused, g.At
		}
	}
}

// introductions counts the earlier ones.
func (a *Agreement) introductions() (count int) {
	for _, g := range a.Given {
		if g.Key.Kind == kindIntroduction {
			count++
		}
	}
	return count
}

func (n *Notice) detailsChanged() bool {
	return slices.ContainsFunc(n.Given, func(g Given) bool { return g.Key.Kind == kindIntroduction && g.Key != n.Key })
}

func (n *Notice) reasonToIntroduce(now core.Instant) string {
	why := "They have not been given the guest’s details. "
	changed := n.detailsChanged()
	if changed {
		why = "The guest’s details have changed. "
	}
	isTimeToPhone := !n.wasPhonedDetails() || n.Due < now+soon

	switch {
	case n.State == Mailed && changed && !n.Due.IsZero() && n.At >= n.Due-nearLanding:
		return shortNotice
	case n.State == Mailed && n.Room.IsZero() && !n.Help.OneOff():
		return "The email does not say how to contact the guest."
	case n.OnlyLacksNumber() && n.At >= n.Upgraded && isTimeToPhone:
		return "The email does not have the guest’s phone number, which they will need at the airport."
	case n.isTold() || n.State == Waiting && now < n.arose+patience:
		return ""
	case n.State == Waiting:
		return why + "The email has still not been sent."
	case n.State != Off || n.state() == Off:
		return why + n.obstacle()
	case n.Introduction.Allowed:
		return why + "Settle cannot email these to their address."
	}
	return why + "Settle has not been set up to email these."
}

// OnlyLacksNumber reports whether a driver has been emailed everything but the guest's phone number, in good time.
func (n *Notice) OnlyLacksNumber() bool {
	isLateChange := n.detailsChanged() && n.At >= n.Due-nearLanding
	return n.Key.Kind == kindIntroduction && n.State == Mailed && n.Help == core.OfferPickup && !isLateChange
}

// wasPhonedDetails lets a second call wait until the last week, so that it covers every change since.
func (a *Agreement) wasPhonedDetails() bool {
	return slices.ContainsFunc(a.Given, func(g Given) bool { return g.Key.Kind == kindIntroduction && g.Outcome == core.NoticePhoned })
}

func (n *Notice) isTold() bool { return n.State == Mailed || n.State == Telephoned }

func isNeededToTravel(k core.NoticeKey) bool {
	return k.Kind == kindIntroduction || k.Kind == kindMoved
}

// mustArrive leaves out questions, which are chased until they are answered, and a first confirmation.
func mustArrive(k core.NoticeKey) bool {
	switch k.Kind {
	case kindCancelled, kindWithdrawn, kindPayer, kindCorrected, kindGuests, kindChangeMade, kindChangeOff, kindLead, kindLeft, kindTerms:
		return true
	}
	return isNeededToTravel(k) || k.Kind == kindConfirmed && k.Cause != 0
}

// IsChange reports whether the notice replaces the dates or sums in earlier emails.
func (n *Notice) IsChange() bool { return mustArrive(n.Key) && n.Key.Kind != kindIntroduction }

// IsUntold reports whether the host or volunteer has yet to hear who is coming, or that the landing has changed.
func (a *Agreement) IsUntold(now core.Instant) bool {
	return slices.ContainsFunc(a.currentNotices(now), func(n Notice) bool {
		lacksDetails := a.needsIntroduction(now) && isNeededToTravel(n.Key) && !n.isTold()
		return lacksDetails || n.holdsUpTravel(now)
	})
}

// Bounced returns the command that records that an email to a person came back at a time. Guests' details and changes of
// plan that were emailed in the days before then count as not given. It is empty if there are none.
func Bounced(all []Notice, person core.ID, at core.Instant) (c bookings.RecordNotices) {
	const retriesFor, clockSlack = 7 * day, 10 * 60
	for _, n := range all {
		inTime := at.IsZero() || n.At <= at+clockSlack && n.At > at-retriesFor
		if n.Current && mustArrive(n.Key) && n.Person == person && n.State == Mailed && inTime {
			c = append(c, core.NoticeGiven{Key: n.Key, Outcome: core.NoticeRefused, Address: n.Contact.EmailIn})
		}
	}
	return c
}

// IsBounce reports whether this could be a record from [Bounced]. It counts from any computer, as it only causes a call.
func (g Given) IsBounce() bool {
	return mustArrive(g.Key) && g.Outcome == core.NoticeRefused
}

func (a *Agreement) who() guests.Noun { return guests.NounFor(!a.Room.IsZero()) }

func (a *Agreement) nameLabel() string { return string(a.who()) + "’s name" }

// guestLines returns the details, a line each. It is empty unless the [Desk] has added them.
func (a *Agreement) guestLines(byPhone bool) (all []string) {
	add := func(label, value string) {
		if value != "" {
			all = append(all, label+": "+CleanText(value))
		}
	}
	for _, g := range a.Introduction.Guests {
		if add(a.nameLabel(), g.Name); a.isOpenPickup() {
			g.Flight = cmp.Or(g.Flight, "not known yet")
		}
		if g.People > 1 {
			add("People travelling", strconv.Itoa(g.People))
		}
		if !a.Lands.IsZero() && a.Room.IsZero() { // a host only needs the time
			add("Flight number", g.Flight)
			add("Terminal", g.Terminal)
		}
		if byPhone {
			for _, l := range a.who().Lines(g.Phone, g.Email, g.ContactBy) {
				add(l.Label, l.Value)
			}
		}
	}
	if byPhone {
		add("Lead’s phone", a.Introduction.Lead)
	}
	return all
}

func (a *Agreement) whereTheAddressIs() string {
	if a.Going == "" { // their pack may have a room that has been cancelled
		return "Check the address with the recruitment lead before you set off."
	}
	return "The guest will show you the full address, which is in their arrival pack."
}

const cannotReadGuest = "This computer cannot read the guest’s details yet. Ask another lead or a coordinator to pass them on. " +
	"The call stays on the list until the details have been given."

// ToPassOn is the [Notice.Script] as one paragraph, to follow the [Notice.Summary]. It may be empty.
func (n *Notice) ToPassOn() string {
	switch {
	case n.Call == "":
		return ""
	case n.hasNothingToTell():
		return cannotReadGuest
	case n.Introduction.Unreadable:
		return joinKnown(" ", n.tellThem(), cannotReadGuest)
	}
	return n.tellThem()
}

// hasNothingToTell is false for any other news, which [Agreement.Told] records even if the guest cannot be named.
func (n *Notice) hasNothingToTell() bool {
	return n.Introduction.Unreadable && n.Key.Kind == kindIntroduction
}

func (n *Notice) tellThem() string {
	var lines []string
	if words := n.point(); words != "" {
		lines = append(lines, words)
	}
	if len(n.Introduction.Guests) > 0 {
		lines = append(lines, n.guestLines(true)...)
		if n.isOpenPickup() {
			lines = append(lines, "Going to: "+cmp.Or(n.Going, "not booked in Settle"), n.whereTheAddressIs())
		}
	}
	if !n.Room.IsZero() && n.expectsGuest() && !n.Lands.IsZero() && n.Moved.IsZero() {
		lines = append(lines, n.landingLabel()+": "+n.landing())
	}
	if start := n.Arrives; !start.IsZero() && n.Key.Kind != kindTerms && n.expectsGuest() {
		lines = append(lines, "Your colleague’s arrival date is "+start.Long())
	}
	if n.Pays != "" && n.change == (Change{}) && !n.withholdsTerms() {
		lines = append(lines, "Who pays: "+n.Pays)
	}
	if n.Stay != nil && n.change != (Change{}) {
		rows, terms := n.rows(), block{}
		terms.addRows(rows.Total, rows.Extra)
		lines = slices.Concat(lines, terms, n.payers(rows))
	}
	if lines = append(lines, n.reminders()...); len(lines) == 0 {
		return ""
	}
	for i := range lines {
		lines[i] = sentence(lines[i])
	}
	return "Tell them: “" + strings.Join(lines, " ") + "”"
}

func sentence(text string) string {
	if strings.TrimRight(text, ".?!") == text {
		return text + "."
	}
	return text
}
