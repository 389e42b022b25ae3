package cohort

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Confirmations confirms every yes that needs no second look.
func Confirmations(calls []bookings.CallRow) (all []command.Command) {
	for _, c := range calls {
		if c.State == bookings.CallAccepted && c.Check == "" {
			all = append(all, bookings.ConfirmBooking{Booking: c.Booking})
		}
	}
	return all
}

// Stops ends every call that has no yes.
func Stops(calls []bookings.CallRow) (all []command.Command) {
	var last core.ID
	for _, c := range calls {
		if c.Arrival != last && (c.State == bookings.CallAsking || c.State == bookings.CallRanOut) {
			all, last = append(all, bookings.StopCalls{Arrival: c.Arrival}), c.Arrival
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
func (t *Tally) Batch(commands []command.Command) command.Batch {
	return command.Batch{Commands: commands, Each: func(i int, drafts []core.Draft, err error) {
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
				line.Without, line.Why = append(line.Without, s.Nights), core.Sentence(t.Refused[n])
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
