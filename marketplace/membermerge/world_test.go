package membermerge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/safetyrows"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/membermerge"
)

// world has a lead, and 2 records of a host who has no computer.
type world struct {
	*markettest.World
	t               *testing.T
	lead            *markettest.Device
	keep, duplicate m.ID
}

func newWorld(t *testing.T) *world {
	w := &world{World: markettest.NewWorld(t), t: t}
	w.lead = w.Join("Tom Price", "RA2", m.RoleLead)
	w.keep, w.duplicate = w.member("RA2", m.RoleHost), w.member("RA2", m.RoleHost)
	return w
}

func (w *world) member(org string, roles m.Roles) m.ID {
	return m.PersonOf(w.Founder.Do(m.InvitePerson{Name: "Sam Reed", Org: org, Roles: roles}).Refs[0])
}

func (w *world) room(host m.ID, edits ...func(*m.ListRoom)) m.ID {
	home := w.lead.Home(func(c *m.AddHome) { c.For = host })
	return w.lead.Room(append(edits, func(c *m.ListRoom) { c.For, c.Facts.Home = host, home })...)
}

func (w *world) merge() membermerge.Merge {
	return membermerge.Merge{Keep: w.keep, Duplicate: w.duplicate}
}

// try decides a command as the lead, with the indexes that a store has.
func (w *world) try(c m.Command) error {
	w.Later()
	drafts, err := c.Decide(w.view())
	if err == nil {
		w.lead.Write(drafts...)
	}
	return err
}

func (w *world) do(c m.Command) {
	w.t.Helper()
	expect.NoError(w.t, w.try(c))
}

func (w *world) contact(person m.ID) m.ContactDetails {
	contact, err := m.ContactOf(w.view(), person)
	expect.NoError(w.t, err)
	return contact
}

func (w *world) view() m.View { return view{w.lead.View().(m.PastView), w} }

type view struct {
	m.PastView
	w *world
}

func (v view) Index() m.Index {
	return index{v.PastView.Index(), v.w}
}

// index adds the merges and erasures, which a world does not index.
type index struct {
	m.Index
	w *world
}

func (x index) Merges() (m.Merges, error) {
	all, err := x.Listed(m.SafetyKey{List: safetyrows.Merges})
	return m.MergesIn(x.w.System(), all), err
}

func (x index) Erasures(person m.ID) (all []*m.Entry, _ error) {
	for _, written := range x.w.Written() {
		if f, ok := written.Entry.Fact.(*m.MemberErased); ok && f.Person == person {
			all = append(all, written.Entry)
		}
	}
	return all, nil
}
