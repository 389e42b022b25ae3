package marketplace

import (
	"math/bits"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/fit"
	"settle.example/settle/marketplace/written"
)

// needFeatures says which feature of a room meets which need.
var needFeatures = []struct {
	need    Needs
	feature Features
}{
	{NeedStepFree, StepFree},
	{NeedVegetarianKitchen, VegetarianKitchen},
	{NeedHalalKitchen, HalalKitchen},
	{NeedWomenOnly, WomenOnly},
	{NeedCouple, CouplesWelcome},
	{NeedChildren, ChildrenWelcome},
	{NeedParking, Parking},
	{NeedNoPets, NoPets},
	{NeedNoSmoking, NoSmoking},
}

// Unsaid returns the needs that a listing does not promise to meet. A missing feature means "not said" as often as "no".
func (n Needs) Unsaid(f *RoomFacts) Needs {
	for _, m := range needFeatures {
		if f.Features.Has(m.feature) {
			n &^= m.need
		}
	}
	if f.Bathroom == BathroomPrivate {
		n &^= NeedOwnBathroom
	}
	if n.family() <= f.capacity() {
		n &^= needsOfSize
	}
	return n
}

// Heads returns how many sleep in the room of some recruits. Unless a larger family is recorded, it counts a partner,
// who may be the other recruit, and one child.
func (n Needs) Heads(recruits int) int {
	if n&NeedCouple != 0 {
		recruits = max(recruits, 2)
	}
	if n&NeedChildren != 0 {
		recruits++
	}
	return max(recruits, n.family())
}

// MaxFamily is the largest number of people that [Needs] can record.
const MaxFamily = 6

// needsOfSize has a bit for each size rather than a number, so that the union of two sets gives the larger family.
const needsOfSize = ^(needSleeps2 - 1)

// family returns the recorded number of people, or 1.
func (n Needs) family() int { return 1 + bits.Len16(uint16(n/needSleeps2)) }

// WithFamily returns the needs for so many people, including the recruit. It records the number only if partner and
// children do not already add up to it.
func (n Needs) WithFamily(people int) Needs {
	if n &^= needsOfSize; people > n.Heads(1) {
		n |= needSleeps2 << (min(people, MaxFamily) - 2)
	}
	return n
}

// NeedsOfHealth are the needs that make a room unusable if they are not met.
const NeedsOfHealth = NeedStepFree | NeedNoPets | NeedNoSmoking

// needInNote finds folded words that suggest a need.
var needInNote = regexp.MustCompile(`allerg|asthma|wheelchair|stairs|step free|ground floor|mobility|disab|pregnan|smok|(women|female) only|` +
	`\b(pets?|cats?|dogs?|wife|husband|partner|spouse|child|children|kids|baby|family of|dependants?)\b`)

// OtherNeeds returns the lines of the note that placing cannot take into account: needs that an import did not
// understand, and anything else that reads like one. They keep a booking from being confirmed with a whole cohort.
// To show a lead the note, use [Personal.Notes].
func (p Personal) OtherNeeds() (all []string) {
	for line := range strings.Lines(p.Note) {
		label, need, _ := strings.Cut(line, ":")
		switch written.Fold(label) {
		case "needs", "need":
		case "also recorded as", "known as", "name in the list":
			continue
		default:
			if need = line; !needInNote.MatchString(written.Fold(line)) {
				continue
			}
		}
		if need = strings.Trim(need, " .\r\n"); need != "" && !slices.Contains(all, need) {
			all = append(all, need)
		}
	}
	return all
}

// Question returns what to ask a host before confirming: the needs that the listing does not mention, apart from those in
// [Placement.Cautions]. It may be empty. A need can reveal a religion, so this must never go into an email.
func (n Needs) Question(f *RoomFacts) string {
	n = n.Unsaid(f) &^ needsOfSize
	for _, c := range needCautions {
		n &^= c.need
	}
	if n == 0 {
		return ""
	}
	return "Ask the host first about: " + strings.ToLower(strings.Join(n.Labels(), ", ")) + ". Emails to hosts do not mention needs."
}

// Facts returns what a [Placement] needs to know about a room that a search found.
func (h *RoomHit) Facts() *RoomFacts {
	return &RoomFacts{Guests: h.Sleeps, Features: h.Features, Bathroom: h.Bathroom}
}

// CautionsAbout words the asked findings for a booking, or for a request that is about to be sent.
func (r *Room) CautionsAbout(v View, b *Booking, asked fit.Findings) ([]string, error) {
	party, err := ReadParty(v, b.Guests())
	if err != nil {
		return nil, err
	}
	p, confirmed := Placement{Room: r, Party: party, Nights: b.Dates}, b.State.In(StateConfirmed, StateArrived)
	asked &^= (fit.Traceable | fit.WarnedOfAtConfirming | fit.SharedBathroom).If(confirmed)
	if err := p.read(v, asked); err != nil {
		return nil, err
	}
	return p.cautions(p.Check(asked), confirmed), nil
}

// Cautions returns what a lead must check about a booking, with its guests' needs as they are now.
func (r *Room) Cautions(v View, b *Booking) ([]string, error) {
	all, err := r.uncheckedCautions(v, b)
	if err != nil {
		return nil, err
	}
	if awaited, err := r.AwaitsOwnAnswer(v, b); err != nil {
		return nil, err
	} else if awaited {
		all = append(all, "The host has chosen to answer requests themselves, and has not accepted this one yet. "+
			"Ask them to accept it in Settle, so that their address is shared.")
	}
	more, err := v.Index().Safeguards().ConfirmCautions(v, r, b)
	return append(all, more...), err
}
