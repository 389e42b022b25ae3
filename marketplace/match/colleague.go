package match

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace"
)

// Colleague is someone who already lives here, as the command that would save them unchanged.
type Colleague struct {
	marketplace.RecordColleague
	Name    string
	Helpers []string // "Mentor: Joan Mensah"
}

// Colleagues lists, by name, the colleagues whose details the user can read. org may be empty.
func Colleagues(v marketplace.View, org string) ([]Colleague, error) {
	return withRoster(v, func(r *roster) (all []Colleague, _ error) {
		for _, id := range r.listed(r.index.Colleagues()) {
			a, err := r.Arrival(id)
			if !r.succeeded(err) || !r.mayActFor(a.Facts.Org) || org != "" && org != a.Facts.Org {
				continue
			}
			known, err := a.MatchFacts(r.Opened)
			if !r.succeeded(err) || !known.Readable {
				continue
			}
			f, answers := &known.Facts, known.Answers.Texts
			c := Colleague{Name: fullName(known.Personal), RecordColleague: marketplace.RecordColleague{
				Colleague: id, Org: f.Org, Site: f.Site, Group: f.Group, Languages: f.Languages, Personal: known.Personal,
				Manager: known.Team[marketplace.TeamManager].Name, ContactBy: answers[marketplace.FieldContactBy], MatchBy: answers[marketplace.FieldMatchBy],
			}}
			for _, p := range r.pairingsOf(id) {
				if p.State == marketplace.PairingAccepted {
					c.Helpers = append(c.Helpers, p.offer.Facts.Kind.Label()+": "+r.personName(p.offer.Facts.Volunteer))
				}
			}
			all = append(all, c)
		}
		slices.SortStableFunc(all, func(a, b Colleague) int { return strings.Compare(a.Name, b.Name) })
		return all, nil
	})
}

// Covered says why a need takes no more requests: a volunteer has accepted, or is being asked. Otherwise it is empty.
func Covered(v marketplace.View, n Need) (string, error) {
	return withRoster(v, func(r *roster) (string, error) {
		s, err := r.seekerFor(n)
		if err != nil {
			return "", err
		}
		return r.whyCovered(s), nil
	})
}

// RemoveColleague closes a colleague's record, ends their open pairings and erases the details that the user may erase.
type RemoveColleague struct{ Colleague marketplace.ID }

// Decide implements [marketplace.Command].
func (c RemoveColleague) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return withRoster(v, func(r *roster) ([]marketplace.Draft, error) {
		if a, err := r.Arrival(c.Colleague); err == nil && !a.Resident {
			return nil, marketplace.Errorf(marketplace.Invalid, "This person is recorded as an arrival. "+
				"Close their record on the Arrivals page instead.")
		}
		all := []marketplace.Command{marketplace.CloseArrival{Arrival: c.Colleague}}
		for _, p := range r.pairingsOf(c.Colleague) {
			if accepted := p.State == marketplace.PairingAccepted; accepted && !p.offer.Facts.Kind.OneOff() {
				all = append(all, marketplace.FinishPairing{Pairing: p.ID, To: marketplace.PairingEnded})
			} else if accepted || p.State == marketplace.PairingAsked {
				all = append(all, marketplace.TakeBackPairing{Pairing: p.ID, Reason: marketplace.ReasonPlansChanged})
			}
		}
		drafts, err := marketplace.Batch{Commands: all}.Decide(v)
		erasure, refused := marketplace.EraseSubject{Subject: c.Colleague}.Decide(v)
		r.succeeded(refused) // they may have been erased already
		return append(drafts, erasure...), err
	})
}
