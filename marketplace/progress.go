package marketplace

import (
	"cmp"
	"slices"
)

// Pledge is a pledge as it is now.
type Pledge struct {
	PledgeMade
	ID        ID
	Text      string
	State     PledgeState
	ClosedOn  Date   // zero while it is open
	OwnerLeft bool   // the system or the organisation
	OwnerName string // filled in by the store

	holders []ID // its writer and every owner so far: an owner may finish it offline while a lead hands it on
}

// Overdue reports whether the pledge is open after its date.
func (p *Pledge) Overdue(today Date) bool { return p.State == PledgeOpen && p.Due < today }

// MayChange reports whether the actor wrote or has owned the pledge, or leads its organisation.
func (p *Pledge) MayChange(sys *System, a Actor, on Date) bool {
	return sys.actsFor(a, p.Org, on) || sys.belongs(a, p.Org, on) && slices.Contains(p.holders, a.Person)
}

// MayOwnPledge reports whether a person works for the organisation or is a coordinator.
func (s *System) MayOwnPledge(person ID, org string, on Date) bool {
	p := s.Persons[person]
	return p != nil && !s.HasLeft(person, 0) && (p.Roles.Has(RoleCoordinator) || s.belongs(Actor{Org: p.Org}, org, on))
}

// PledgesOf works out all pledges: open ones by date, then the most recently closed. A successor inherits its predecessor's.
func PledgesOf(sys *System, statements func(kind string) ([]Statement, error), today Date) ([]Pledge, error) {
	made, err := statements(PledgeMade{}.Kind())
	if err != nil || len(made) == 0 {
		return nil, err
	}
	moved, err := statements(PledgeMoved{}.Kind())
	if err != nil {
		return nil, err
	}
	moves := map[ID][]Statement{}
	for _, s := range moved {
		if f, ok := s.Fact.(*PledgeMoved); ok {
			moves[f.Pledge] = append(moves[f.Pledge], s)
		}
	}
	var all []Pledge
	for _, s := range made {
		f, ok := s.Fact.(*PledgeMade)
		if !ok {
			continue
		}
		writer, _, _ := sys.Author(s.Entry)
		p := Pledge{PledgeMade: *f, ID: s.Subject, State: PledgeOpen, holders: []ID{writer.Person, f.Owner}}
		p.Text = cmp.Or(s.Text, "The text of this pledge is not available on this computer.")
		for _, move := range moves[p.ID] {
			p.applyMove(sys, move)
		}
		p.Org, p.OwnerLeft = sys.OrgOn(p.Org, today), !sys.MayOwnPledge(p.Owner, p.Org, today)
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b Pledge) int {
		return cmp.Or(cmp.Compare(cmp.Or(b.ClosedOn, MaxDate), cmp.Or(a.ClosedOn, MaxDate)), cmp.Compare(a.Due, b.Due))
	})
	return all, nil
}

func (p *Pledge) applyMove(sys *System, s Statement) {
	f, ok := s.Fact.(*PledgeMoved)
	if actor, _, _ := sys.Author(s.Entry); !ok || !p.MayChange(sys, actor, s.date()) {
		return
	}
	p.Text, p.Owner, p.Due = cmp.Or(s.Text, p.Text), cmp.Or(f.Owner, p.Owner), cmp.Or(f.Due, p.Due)
	p.holders = append(p.holders, p.Owner)
	switch f.State {
	case PledgeOpen:
		p.State, p.ClosedOn = f.State, 0
	case PledgeDone, PledgeDropped:
		p.State, p.ClosedOn = f.State, s.date()
	}
}

// ProgressFacts is what all organisations have recorded about their progress.
type ProgressFacts struct {
	System               *System
	Assessments, Figures []Statement // oldest first
	Pledges              []Pledge
}
