package merge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// world has a lead, and 2 records of a host who has no computer.
type world struct {
	*markettest.World
	t               *testing.T
	lead            *markettest.Device
	keep, duplicate core.ID
}

func newWorld(t *testing.T) *world {
	w := &world{World: markettest.NewWorld(t), t: t}
	w.lead = w.Join("Tom Price", "RA2", core.RoleLead)
	w.keep, w.duplicate = w.member("RA2", core.RoleHost), w.member("RA2", core.RoleHost)
	return w
}

func (w *world) member(org string, roles core.Roles) core.ID {
	return core.PersonOf(w.Founder.Do(members.InvitePerson{Name: "Sam Reed", Org: org, Roles: roles}).Refs[0])
}

func (w *world) room(host core.ID, edits ...func(*rooms.ListRoom)) core.ID {
	home := w.lead.Home(func(c *rooms.AddHome) { c.For = host })
	return w.lead.Room(append(edits, func(c *rooms.ListRoom) { c.For, c.Facts.Home = host, home })...)
}

func (w *world) merge() merge.Merge {
	return merge.Merge{Keep: w.keep, Duplicate: w.duplicate}
}

// try decides a command as the lead, with the indexes that a store has.
func (w *world) try(c command.Command) error {
	w.Later()
	drafts, err := c.Decide(w.view())
	if err == nil {
		w.lead.Write(drafts...)
	}
	return err
}

func (w *world) do(c command.Command) {
	w.t.Helper()
	expect.NoError(w.t, w.try(c))
}

func (w *world) contact(person core.ID) members.ContactDetails {
	contact, err := members.ContactOf(w.view(), person)
	expect.NoError(w.t, err)
	return contact
}

func (w *world) view() command.View { return view{w.lead.View().(command.PastView), w} }

type view struct {
	command.PastView
	w *world
}

func (v view) Index() command.Index {
	return index{v.PastView.Index(), v.w}
}

// index adds the merges and erasures, which a world does not index.
type index struct {
	command.Index
	w *world
}

func (x index) Merges() (command.Merges, error) {
	all, err := x.Listed(command.SafetyKey{List: safety.ListMerges})
	return members.MergesIn(x.w.System(), all), err
}

func (x index) Erasures(person core.ID) (all []*core.Entry, _ error) {
	for _, written := range x.w.Written() {
		if f, ok := written.Entry.Fact.(*core.MemberErased); ok && f.Person == person {
			all = append(all, written.Entry)
		}
	}
	return all, nil
}
