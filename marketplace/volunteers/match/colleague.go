package match

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Colleague is someone who already lives here, as the command that would save them unchanged.
type Colleague struct {
	arrivals.RecordColleague
	Name    string
	Helpers []string // "Mentor: Joan Mensah"
}

// Colleagues lists, by name, the colleagues whose details the user can read. org may be empty.
func Colleagues(v command.View, org string) ([]Colleague, error) {
	return withRoster(v, func(r *roster) (all []Colleague, _ error) {
		for _, id := range r.listed(r.index.Colleagues()) {
			a, err := r.Arrival(id)
			if !r.succeeded(err) || !r.mayActFor(a.Facts.Org) || org != "" && org != a.Facts.Org {
				continue
			}
			known, err := volunteers.MatchFactsOf(a, r.Opened)
			if !r.succeeded(err) || !known.Readable {
				continue
			}
			f, answers := &known.Facts, known.Answers.Texts
			c := Colleague{Name: fullName(known.Personal), RecordColleague: arrivals.RecordColleague{
				Colleague: id, Org: f.Org, Site: f.Site, Group: f.Group, Languages: f.Languages, Personal: known.Personal,
				Manager: known.Team[core.TeamManager].Name, ContactBy: answers[core.FieldContactBy], MatchBy: answers[core.FieldMatchBy],
			}}
			for _, p := range r.pairingsOf(id) {
				if p.State == core.PairingAccepted {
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
func Covered(v command.View, n Need) (string, error) {
	return withRoster(v, func(r *roster) (string, error) {
		s, err := r.seekerFor(n)
		if err != nil {
			return "", err
		}
		return r.whyCovered(s), nil
	})
}

// RemoveColleague closes a colleague's record, ends their open pairings and erases the details that the user may erase.
type RemoveColleague struct{ Colleague core.ID }

// Decide implements [command.Command].
func (c RemoveColleague) Decide(v command.View) ([]core.Draft, error) {
	return withRoster(v, func(r *roster) ([]core.Draft, error) {
		if a, err := r.Arrival(c.Colleague); err == nil && !a.Resident {
			return nil, core.Errorf(core.Invalid, "This person is recorded as an arrival. "+
				"Close their record on the Arrivals page instead.")
		}
		all := []command.Command{arrivals.CloseArrival{Arrival: c.Colleague}}
		for _, p := range r.pairingsOf(c.Colleague) {
			if accepted := p.State == core.PairingAccepted; accepted && !p.offer.Facts.Kind.OneOff() {
				all = append(all, volunteers.FinishPairing{Pairing: p.ID, To: core.PairingEnded})
			} else if accepted || p.State == core.PairingAsked {
				all = append(all, volunteers.TakeBackPairing{Pairing: p.ID, Reason: core.ReasonPlansChanged})
			}
		}
		drafts, err := command.Batch{Commands: all}.Decide(v)
		erasure, refused := amend.EraseSubject{Subject: c.Colleague}.Decide(v)
		r.succeeded(refused) // they may have been erased already
		return append(drafts, erasure...), err
	})
}
