package cohort

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// Confirmations confirms every yes that needs no second look.
func Confirmations(calls []marketplace.CallRow) (all []marketplace.Command) {
	for _, c := range calls {
		if c.State == marketplace.CallAccepted && c.Check == "" {
			all = append(all, marketplace.ConfirmBooking{Booking: c.Booking})
		}
	}
	return all
}

// ConfirmWarning says what the rooms of [Confirmations] lack, including approval, and how many are probably tenancies.
// It ends with what to ask the hosts, and may be empty.
//
// Deprecated: Settle no longer uses it, so it does not get new warnings.
func ConfirmWarning(calls []marketplace.CallRow) string {
	var noAddress, noSafetyDates, unapproved, tenancies int
	var questions []string
	for _, c := range calls {
		if c.State != marketplace.CallAccepted || c.Check != "" {
			continue
		}
		if c.Lacks.Address {
			noAddress++
		}
		if c.Lacks.SafetyDates {
			noSafetyDates++
		}
		if c.Clearance.Unapproved != "" {
			unapproved++
		}
		if c.Tenancy {
			tenancies++
		}
		if c.Question != "" {
			questions = append(questions, c.Name+" has needs that the listing does not cover. "+c.Question)
		}
	}
	warning := ""
	if noAddress > 0 {
		warning += plural.Count(noAddress, "room has", "rooms have") + " no address. "
	}
	if noSafetyDates > 0 {
		warning += plural.Count(noSafetyDates, "room has", "rooms have") + " no safety check dates. "
	}
	if warning != "" {
		warning += "You will see a reminder on the Home page until the missing details have been entered. "
	}
	if unapproved > 0 {
		warning += plural.Count(unapproved, "room has a host who is", "rooms have hosts who are") + " not approved. "
	}
	if tenancies > 0 {
		warning += plural.Count(tenancies, "booking is probably an assured tenancy", "bookings are probably assured tenancies") +
			". A tenancy has no fixed end date and needs a written statement of its terms. Get advice before you confirm. "
	}
	return strings.TrimSpace(warning + strings.Join(questions, " "))
}

// Stops ends every call that has no yes.
func Stops(calls []marketplace.CallRow) (all []marketplace.Command) {
	var last marketplace.ID
	for _, c := range calls {
		if c.Arrival != last && (c.State == marketplace.CallAsking || c.State == marketplace.CallRanOut) {
			all, last = append(all, marketplace.StopCalls{Arrival: c.Arrival}), c.Arrival
		}
	}
	return all
}

// Tally counts what became of many commands.
type Tally struct {
	Done    int
	Refused []error

	positions []int // of the refused commands
}

// Batch returns the commands as one act in which a refusal leaves out only that command.
func (t *Tally) Batch(commands []marketplace.Command) marketplace.Batch {
	return marketplace.Batch{Commands: commands, Each: func(i int, drafts []marketplace.Draft, err error) {
		if i == 0 { // a transaction may be tried again
			*t = Tally{}
		}
		if err != nil {
			t.Refused, t.positions = append(t.Refused, err), append(t.positions, i)
		} else if len(drafts) > 0 {
			t.Done++
		}
	}}
}

// DropRefused shows the stays whose requests were refused as nights without a bed. The tally must be of p.Calls.
func (t *Tally) DropRefused(p *Proposal) {
	position := 0
	for i := range p.Lines {
		line := &p.Lines[i]
		var asked []Stay
		for _, s := range line.Stays {
			if n := slices.Index(t.positions, position); n >= 0 {
				line.Without, line.Why = append(line.Without, s.Nights), marketplace.Sentence(t.Refused[n])
			} else {
				asked = append(asked, s)
			}
			position++
		}
		line.Stays = asked
	}
}

// Words is "3 bookings confirmed.", with the first refusal if there is one.
func (t *Tally) Words(noun, verb string) string {
	s := plural.Of(t.Done, noun) + " " + verb + "."
	if len(t.Refused) > 0 {
		s += fmt.Sprintf(" %s could not be %s. %s", plural.Of(len(t.Refused), noun), verb, t.Refused[0])
	}
	return s
}
