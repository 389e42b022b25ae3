package marketplace

import (
	"slices"
	"strings"
)

// editsSince says which details were edited after the pack was last marked as sent, until the day of the landing. It
// compares the times of entries, so it decrypts nothing.
func (p *planner) editsSince(tick *StepTicked) string {
	if tick.Step != StepPack || tick.State != StepDone || p.Today > p.landing {
		return ""
	}
	var sent Clock
	for _, t := range p.ticks[StepPack] {
		if t.fact.State == StepDone {
			sent = max(sent, t.clock)
		}
	}
	var all []string
	add := func(changed bool, what string) {
		if changed {
			all = append(all, what)
		}
	}
	edited, was := &p.log.edited, tick.Told
	add(was.Pickup == p.told.Pickup && slices.ContainsFunc(p.pairings, func(h JourneyPairing) bool {
		return h.Pairing == was.Pickup && h.Noted > sent.Instant()
	}), "the driver’s phone number has changed")
	add(edited.taxi > sent && p.told.Pickup.IsZero(), "the taxi details have changed")
	add(edited.flight > sent, "the flight number or terminal has changed")
	add(edited.workplace > sent, "the workplace has changed")
	add(edited.numbers[TeamLead] > sent && was.Lead == p.told.Lead, "the recruitment lead’s phone number has changed")
	add(edited.numbers[TeamPastoral] > sent && was.Pastoral == p.told.Pastoral, "the phone number for pastoral support has changed")
	return strings.Join(all, "; ")
}

// IsDetails reports whether the note changes the pairing's sealed details. For a pickup, they are the driver's number.
func (f *PairingNoted) IsDetails() bool { return f.Event == noteDetails }
