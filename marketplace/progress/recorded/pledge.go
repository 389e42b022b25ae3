package recorded

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Pledge is a pledge as it is now.
type Pledge struct {
	core.PledgeMade
	ID        core.ID
	Text      string
	State     core.PledgeState
	ClosedOn  core.Date // zero while it is open
	OwnerLeft bool      // the system or the organisation
	OwnerName string    // filled in by the store

	holders []core.ID // its writer and every owner so far: an owner may finish it offline while a lead hands it on
}

// Overdue reports whether the pledge is open after its date.
func (p *Pledge) Overdue(today core.Date) bool { return p.State == core.PledgeOpen && p.Due < today }

// MayChange reports whether the actor wrote or has owned the pledge, or leads its organisation.
func (p *Pledge) MayChange(sys *core.System, a core.Actor, on core.Date) bool {
	return sys.ActsFor(a, p.Org, on) || sys.Belongs(a, p.Org, on) && slices.Contains(p.holders, a.Person)
}

// Pledges works out all pledges: open ones by date, then the most recently closed. A successor inherits its predecessor's.
func Pledges(sys *core.System, statements func(kind string) ([]command.Statement, error), today core.Date) ([]Pledge, error) {
	made, err := statements(core.PledgeMade{}.Kind())
	if err != nil || len(made) == 0 {
		return nil, err
	}
	moved, err := statements(core.PledgeMoved{}.Kind())
	if err != nil {
		return nil, err
	}
	moves := map[core.ID][]command.Statement{}
	for _, s := range moved {
		if f, ok := s.Fact.(*core.PledgeMoved); ok {
			moves[f.Pledge] = append(moves[f.Pledge], s)
		}
	}
	var all []Pledge
	for _, s := range made {
		f, ok := s.Fact.(*core.PledgeMade)
		if !ok {
			continue
		}
		writer, _, _ := sys.Author(s.Entry)
		p := Pledge{PledgeMade: *f, ID: s.Subject, State: core.PledgeOpen, holders: []core.ID{writer.Person, f.Owner}}
		p.Text = cmp.Or(s.Text, "The text of this pledge is not available on this computer.")
		for _, move := range moves[p.ID] {
			p.applyMove(sys, move)
		}
		p.Org, p.OwnerLeft = sys.OrgOn(p.Org, today), !sys.MayOwnPledge(p.Owner, p.Org, today)
		all = append(all, p)
	}
	slices.SortStableFunc(all, func(a, b Pledge) int {
		return cmp.Or(cmp.Compare(cmp.Or(b.ClosedOn, core.MaxDate), cmp.Or(a.ClosedOn, core.MaxDate)), cmp.Compare(a.Due, b.Due))
	})
	return all, nil
}

func (p *Pledge) applyMove(sys *core.System, s command.Statement) {
	f, ok := s.Fact.(*core.PledgeMoved)
	if actor, _, _ := sys.Author(s.Entry); !ok || !p.MayChange(sys, actor, s.Date()) {
		return
	}
	p.Text, p.Owner, p.Due = cmp.Or(s.Text, p.Text), cmp.Or(f.Owner, p.Owner), cmp.Or(f.Due, p.Due)
	p.holders = append(p.holders, p.Owner)
	switch f.State {
	case core.PledgeOpen:
		p.State, p.ClosedOn = f.State, 0
	case core.PledgeDone, core.PledgeDropped:
		p.State, p.ClosedOn = f.State, s.Date()
	}
}
