package coming

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
)

// Line is one fact of a plan, such as the flight.
type Line struct{ Label, Value string }

const (
	notKnown = "not known yet"
	waiting  = "waiting for a lead’s computer"
)

func (d Detail) words() string {
	switch {
	case d.Text != "":
		return d.Text
	case d.Private:
		return "not shared with you"
	case d.Waiting:
		return waiting
	}
	return notKnown
}

// FirstToCome leaves out sharers who land after [Plan.Day].
func (p Plan) FirstToCome() *Plan {
	day := p.Day()
	isLater := func(g Guest) bool { return p.IsStay() && !g.Lands.IsZero() && guests.NightOf(g.Lands) > day }
	if first := slices.DeleteFunc(slices.Clone(p.Guests), isLater); len(first) > 0 {
		p.Guests = first
	}
	return &p
}

// Names joins the guests' names.
func (p *Plan) Names() string {
	var names []string
	for _, g := range p.Guests {
		names = append(names, g.Name)
	}
	if n := len(names); n > 1 {
		return strings.Join(names[:n-1], ", ") + " and " + names[n-1]
	}
	return cmp.Or(strings.Join(names, ""), "your guest")
}

// When returns "tomorrow at 07:15" or "on Tuesday 10 March 2037". A stay has no time, because the guest still has to
// travel from the airport.
func (p *Plan) When(today core.Date) string {
	on := p.Day()
	when := cmp.Or(map[core.Date]string{today: "today", today + 1: "tomorrow"}[on], on.Time().Format("on Monday 2 January 2006"))
	switch at := p.Time(); {
	case p.IsStay():
		switch {
		case p.Starts().Date() == on:
			return when
		case on <= today: // they land after midnight
			return "tonight"
		}
		return when + ", after midnight"
	case p.Help == core.OfferBuddy:
		return when
	case p.Help == core.OfferPickup && core.MayLackTime(at):
		return when + " (time not known yet)"
	default:
		return when + at.Time().In(core.London).Format(" at 15:04")
	}
}

// Lines returns all the facts, the most useful first.
func (p *Plan) Lines() []Line {
	all := p.Travel()
	if p.IsStay() {
		all = append(all, Line{"Room", p.RoomTitle + ", " + p.Dates.String()}, Line{"Who pays", strings.Join(p.Pays, " ")})
	} else if p.Help == core.OfferPickup {
		going := notKnown
		if p.Going != "" {
			going = p.Going + ". The full address is in your colleague’s arrival pack."
		}
		all = append(all, Line{"Going to", going})
	}
	return slices.Concat(all, p.Contacts(), p.ToDo)
}

// StepsForHost returns what a confirmation asks of a host. Their right to rent check and safety dates have their own tasks.
func (p *Plan) StepsForHost(hasLodger bool) (all []Line) {
	if p.State != Confirmed && p.State != Started && p.Untold == nil {
		return nil
	}
	if p.Stay != nil && p.Stay.IsPaidByFinance() {
		all = append(all, bankDetails)
	}
	if hasLodger && p.State == Confirmed {
		all = append(all, Line{"Agreement", "Save your lodger agreement from the booking, and sign it with your guest."})
	}
	what := "leaves early."
	if p.State == Confirmed {
		what = "does not come or " + what
	}
	return append(all, Line{"If plans change", "Tell the lead if your guest " + what})
}

// AsksForBankDetails reports whether a step is only needed until the trust has paid the host once.
func (l Line) AsksForBankDetails() bool { return l == bankDetails }

var bankDetails = Line{"To be paid", payment.GiveBankDetails}

// Travel returns how the guests arrive. Guests who travel together share their lines.
func (p *Plan) Travel() []Line {
	return p.perGuest(func(g Guest) (all []Line) {
		if g.Lands.IsZero() || p.State == Started || p.State == Over {
			return nil
		}
		if g.Airport == "" && g.Flight.Text == "" && g.Pickup.Driver == "" && p.IsStay() { // they may live in the UK already
			return []Line{{"Arrives", core.LandingInFull(g.Lands)}}
		}
		place := cmp.Or(g.Airport, "airport "+notKnown)
		if g.Terminal != "" {
			place += ", terminal " + g.Terminal
		}
		all = []Line{{"Lands", core.LandingInFull(g.Lands) + ", " + place}}
		if p.State == Confirmed {
			all = append(all, Line{"Flight", g.Flight.words()})
		}
		if g.People > 1 {
			all = append(all, Line{"People travelling", strconv.Itoa(g.People)})
		}
		if p.State == Confirmed && p.IsStay() {
			all = append(all, Line{"Driver", g.Pickup.words()})
		}
		return all
	})
}

func (p Pickup) words() string {
	switch {
	case p.Driver != "" && p.InDoubt:
		return p.Driver + " (not confirmed for this landing)"
	case p.Driver == "" && p.Arranged:
		return "arranged by the lead. Ask them when to expect your guest"
	case p.Awaited:
		return notKnown
	}
	return cmp.Or(p.Driver, "not arranged yet")
}

// CorrectedNames returns a line for each name that has changed since the host was asked.
func (p *Plan) CorrectedNames() []Line { return p.perGuest(Guest.correctedName) }

func (g Guest) correctedName() []Line {
	if !g.NameCorrected {
		return nil
	}
	return []Line{{"Guest’s name", "corrected to " + g.Name + ". Check any agreement that you have already printed."}}
}

// Contacts returns who to phone.
func (p *Plan) Contacts() []Line {
	who := guests.NounFor(p.IsStay())
	all := p.perGuest(func(g Guest) (lines []Line) {
		switch p.State {
		case Confirmed, Started:
			lines = g.correctedName()
			for _, l := range who.Lines(g.Phone.words(), g.Email, g.ContactBy) {
				lines = append(lines, Line(l))
			}
			return lines
		case Asked, Accepted:
			return []Line{{string(who) + "’s phone", "shared once the booking is confirmed"}}
		default:
			return nil
		}
	})
	return append(all, p.LeadLine())
}

// LeadLine says who to phone: the recruitment lead, and then the number that is answered at night.
func (p *Plan) LeadLine() Line {
	var lead string
	switch {
	case p.LeadName == "":
		lead = "not named yet. Ask the recruitment team at " + p.LeadOrgName
	case p.LeadPhone.Text != "":
		lead = p.LeadName + ", " + p.LeadPhone.Text
	default:
		lead = p.LeadName + " (phone number " + p.LeadPhone.words() + ")"
	}
	if p.OutOfHours != "" {
		lead += ". " + OutOfHoursLabel + p.OutOfHours
	}
	return Line{"Lead", lead}
}

// OutOfHoursLabel introduces a trust's out-of-hours number, on pages and in emails.
const OutOfHoursLabel = "Urgent or out of hours: "

// perGuest names the guests only where their lines differ.
func (p *Plan) perGuest(linesOf func(Guest) []Line) (all []Line) {
	var each [][]Line
	for _, g := range p.Guests {
		each = append(each, linesOf(g))
	}
	if len(each) > 0 && !slices.ContainsFunc(each, func(l []Line) bool { return !slices.Equal(l, each[0]) }) {
		return each[0]
	}
	for i, lines := range each {
		for _, l := range lines {
			all = append(all, Line{l.Label, p.Guests[i].Name + ": " + l.Value})
		}
	}
	return all
}

// Changes returns a sentence for everything that differs from what was agreed.
func (p *Plan) Changes() (all []string) {
	if p.State != Accepted && p.State != Confirmed {
		return nil
	}
	for _, g := range p.Guests {
		all = append(all, p.changesOf(g)...)
	}
	if rent := p.FirstNight.ForHost(); rent != "" && !p.InDoubt() {
		all = append(all, rent)
	}
	if p.Dates != p.AgreedDates {
		all = append(all, fmt.Sprintf("The dates have changed. They were %s.", p.AgreedDates))
	}
	if p.Week != p.AgreedWeek {
		all = append(all, fmt.Sprintf("The rent has changed from %s to %s.", p.AgreedWeek.Week(), p.Week.Week()))
	}
	if !p.LeadChanged.IsZero() && p.LeadName != "" {
		all = append(all, fmt.Sprintf("The recruitment lead is now %s.", p.LeadName))
	}
	return all
}

func (p *Plan) changesOf(g Guest) (all []string) {
	switch {
	case g.Closed:
		return []string{g.Name + " may no longer be coming. Check with the recruitment lead."}
	case p.misses(g):
		return []string{g.Name + " now arrives after the booking ends. Check the dates with the recruitment lead."}
	case g.Moved.IsZero():
	case !p.IsStay():
		all = append(all, AdviceForDriver(p.Meeting))
	case guests.NightOf(g.Lands) != p.Dates.From:
		all = append(all, fmt.Sprintf("%s The room is still booked from %s.", g.newLanding(), p.Dates.From.Long()))
	default:
		all = append(all, g.newLanding())
	}
	if g.NewAirport && !g.Moved.IsZero() {
		all = slices.Insert(all, 0, "The flight now lands at a different airport ("+g.Airport+").")
	}
	if !g.Redirected.IsZero() {
		all = append(all, g.Name+" is now going to a different address.")
	}
	if !g.Pickup.Changed.IsZero() {
		all = append(all, fmt.Sprintf("The driver has changed for %s.", g.Name))
	}
	return all
}

// FlightChanged is for someone about to answer a request for a pickup.
func FlightChanged(lands core.Instant, airport string) string {
	return "The flight has changed since this request was sent. " + Guest{Name: "It", Lands: lands, Airport: airport}.newLanding()
}

// AdviceForDriver tells a driver what to do when the landing is no longer the one that they agreed to.
func AdviceForDriver(agreed core.Instant) string {
	return "The landing has changed. You agreed to " + core.LandingInFull(agreed) + ". If you can still go, select " +
		"“I can still go”. If you cannot go, select “Stop helping”."
}

func (g Guest) newLanding() string {
	verb, instead := "arrives", ""
	if g.Airport != "" {
		verb = "lands at " + g.Airport
	}
	if !g.Earlier.IsZero() {
		instead = ", instead of " + core.LandingInFull(g.Earlier)
	}
	return fmt.Sprintf("%s now %s on %s%s.", g.Name, verb, core.LandingInFull(g.Lands), instead)
}
