package merge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func TestMergesThatAreRefused(t *testing.T) {
	leaves := func(w *world, person core.ID) { w.Founder.Do(members.ChangeRoles{Person: person, Org: "RA2"}) }
	for name, c := range map[string]struct {
		change func(*world)
		want   core.Code
	}{
		"one record twice":           {func(w *world) { w.duplicate = w.keep }, core.Invalid},
		"by another trust's lead":    {func(w *world) { w.lead = w.Join("Ruth Vale", "RXX", core.RoleLead) }, core.NotAllowed},
		"by a registrar":             {func(w *world) { w.lead = w.Join("Ruth Vale", "RA2", core.RoleRegistrar) }, core.NotAllowed},
		"into your own record":       {func(w *world) { w.lead, w.keep = w.Founder, w.Founder.Person }, core.NotAllowed},
		"by a lead, into a guardian": {func(w *world) { w.keep = w.member("RA2", core.RoleHost|core.RoleGuardian) }, core.NotAllowed},
		"at different trusts":        {func(w *world) { w.lead, w.duplicate = w.Founder, w.member("RXX", core.RoleHost) }, core.Refused},
		"a duplicate has a computer": {func(w *world) { w.duplicate = w.Join("Sam Reed", "RA2", core.RoleHost).Person }, core.Refused},
		"a duplicate is invited":     {func(w *world) { w.Founder.Do(members.InvitePerson{Person: w.duplicate, Key: [32]byte{1}}) }, core.Refused},
		"it would add a role":        {func(w *world) { w.duplicate = w.member("RA2", core.RoleVolunteer) }, core.Refused},
		"the kept record has left":   {func(w *world) { leaves(w, w.keep) }, core.Refused},
		"the duplicate has left":     {func(w *world) { leaves(w, w.duplicate) }, core.Refused},
		"the duplicate is erased":    {func(w *world) { w.Founder.Write(core.Draft{Fact: &core.MemberErased{Person: w.duplicate}}) }, core.Refused},
		"merged the other way":       {func(w *world) { w.do(merge.Merge{Keep: w.duplicate, Duplicate: w.keep}) }, core.Refused},
		"a duplicate is a lead": {func(w *world) {
			w.lead, w.keep, w.duplicate = w.Founder, w.member("RA2", core.RoleLead), w.member("RA2", core.RoleLead)
		}, core.Refused},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c.change(w)
			expect.Equal(t, core.CodeOf(w.try(w.merge())), c.want)
		})
	}
}

func TestOnlyMergesThatWillWorkAreOffered(t *testing.T) {
	w := newWorld(t)
	joined := w.Join("Sam Reed", "RA2", core.RoleHost).Person
	w.member("RXX", core.RoleHost)
	w.member("RA2", core.RoleVolunteer)
	offered, err := merge.Possible(w.view(), w.keep)
	expect.NoError(t, err)
	expect.Equal(t, offered, map[core.ID]merge.Merge{w.duplicate: w.merge(), joined: {Keep: joined, Duplicate: w.keep}})

	w.lead = w.Join("Ruth Vale", "RXX", core.RoleLead)
	offered, err = merge.Possible(w.view(), w.keep)
	expect.NoError(t, err)
	expect.Equal(t, len(offered), 0, "to another trust's lead")
}

func TestAMergeFillsGapsAndAnUndoReturnsOnlyWhatItMoved(t *testing.T) {
	w := newWorld(t)
	w.do(amend.SetContact{Person: w.keep, Email: new("sam@example.org")})
	w.do(amend.SetContact{Person: w.duplicate, Email: new("old@example.org"), Phone: new("07700 900321"), Mail: core.SwitchOff})
	own, moved := w.room(w.keep), w.room(w.duplicate)
	undo := merge.Undo{Duplicate: w.duplicate}
	expect.Equal(t, core.CodeOf(w.try(undo)), core.Refused, "before the merge")

	w.do(w.merge())
	later := w.room(w.keep)
	owners := func() []core.ID {
		return []core.ID{w.Room(own).Owner, w.Room(later).Owner, w.Room(moved).Owner, w.Home(w.Room(moved).Facts.Home).Owner}
	}
	expect.Equal(t, owners(), []core.ID{w.keep, w.keep, w.keep, w.keep})
	c := w.contact(w.keep)
	expect.Equal(t, []any{c.Email, c.Phone, c.MailOff}, []any{"sam@example.org", "07700 900321", true})

	outsider := *w
	outsider.lead = w.Join("Ruth Vale", "RXX", core.RoleLead)
	expect.Equal(t, core.CodeOf(outsider.try(undo)), core.NotAllowed)
	w.do(undo)
	expect.Equal(t, owners(), []core.ID{w.keep, w.keep, w.duplicate, w.duplicate})
	c = w.contact(w.keep)
	expect.Equal(t, []any{c.Email, c.Phone, c.MailOff}, []any{"sam@example.org", "", true})
}

func TestAMergeGivesNoEmailAddressToSomeoneWithAComputer(t *testing.T) {
	w := newWorld(t)
	w.keep = w.Join("Sam Reed", "RA2", core.RoleHost).Person
	w.do(amend.SetContact{Person: w.duplicate, Email: new("old@example.org")})
	w.do(w.merge())
	expect.Equal(t, w.contact(w.keep).Email, "")
}

func TestAMergeDoesNotMakeAHostsNumberALeads(t *testing.T) {
	w := newWorld(t)
	w.lead, w.keep = w.Founder, w.member("RA2", core.RoleLead|core.RoleHost)
	w.do(amend.SetContact{Person: w.duplicate, Email: new("sam@example.org"), Phone: new("07700 900321")})
	w.do(w.merge())
	c := w.contact(w.keep)
	expect.Equal(t, []string{c.Email, c.Phone}, []string{"sam@example.org", ""})
}

func TestARoomListedForADuplicateAfterTheMergeIsHandedOver(t *testing.T) {
	w := newWorld(t)
	w.do(w.merge())
	room := w.room(w.duplicate)
	due, err := merge.RoomsDue(w.view(), []core.ID{w.keep, w.duplicate})
	expect.NoError(t, err)
	w.lead.Write(due...)
	expect.Equal(t, w.Room(room).Owner, w.keep)
}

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
