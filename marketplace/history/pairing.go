package history

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

const accepted, declined = "accepted the request", "declined the request"

func (r *reader) addPairings(of core.ID) {
	entries, offers := map[core.ID][]*core.Entry{}, map[core.ID]*core.Offer{}
	for _, row := range ask(r, r.shown.ShownPairings, of) {
		if offers[row.Offer] == nil {
			entries[row.Offer], offers[row.Offer] = ask(r, r.shown.ShownEntries, row.Offer), ask(r, r.view.Offer, row.Offer)
		}
		if r.err != nil {
			return
		}
		if p, ok := offers[row.Offer].PairingByID(row.Pairing); ok {
			r.addPairing(&row, p, entries[row.Offer])
		}
	}
}

func (r *reader) addPairing(row *volunteers.PairingRow, p *core.Pairing, entries []*core.Entry) {
	volunteer, last := r.name(row.VolunteerID), ""
	for _, e := range entries {
		id, what := pairingStep(e, p)
		if id != p.ID || what == last { // the computer that keeps the offer repeats what others decided
			continue
		}
		last = what
		if (what == accepted || what == declined) && r.author(e.Ref) != row.VolunteerID {
			what = "recorded that " + volunteer + " " + what
		}
		r.add(e, what, row.Kind.Label()+": "+volunteer+" for "+row.Guest)
	}
}

func pairingStep(e *core.Entry, p *core.Pairing) (pairing core.ID, what string) {
	switch f := e.Fact.(type) {
	case *core.PairingAskedFor:
		return core.SubjectOf(e.Ref), "asked a volunteer"
	case *core.PairingNoted:
		if e.Clock.Instant() == p.ConsentAt {
			return f.Pairing, accepted
		}
	case *core.PairingAnswered:
		if f.Accept {
			return f.Pairing, accepted
		}
		return f.Pairing, declined
	case *core.PairingRetimed:
		return f.Pairing, "changed the time to " + core.LandingInFull(f.At)
	case *core.PairingTakenBack:
		return f.Pairing, "cancelled the match"
	case *core.PairingFinished:
		return f.Pairing, "marked the match as “" + f.To.Label() + "”"
	case *core.PairingReopened:
		return f.Pairing, "reopened the match"
	}
	return pairing, ""
}
