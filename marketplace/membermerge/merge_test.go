package membermerge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
)

func TestMergesThatAreRefused(t *testing.T) {
	leaves := func(w *world, person m.ID) { w.Founder.Do(m.ChangeRoles{Person: person, Org: "RA2"}) }
	for name, c := range map[string]struct {
		change func(*world)
		want   m.Code
	}{
		"one record twice":           {func(w *world) { w.duplicate = w.keep }, m.Invalid},
		"by another trust's lead":    {func(w *world) { w.lead = w.Join("Ruth Vale", "RXX", m.RoleLead) }, m.NotAllowed},
		"by a registrar":             {func(w *world) { w.lead = w.Join("Ruth Vale", "RA2", m.RoleRegistrar) }, m.NotAllowed},
		"into your own record":       {func(w *world) { w.lead, w.keep = w.Founder, w.Founder.Person }, m.NotAllowed},
		"by a lead, into a guardian": {func(w *world) { w.keep = w.member("RA2", m.RoleHost|m.RoleGuardian) }, m.NotAllowed},
		"at different trusts":        {func(w *world) { w.lead, w.duplicate = w.Founder, w.member("RXX", m.RoleHost) }, m.Refused},
		"a duplicate has a computer": {func(w *world) { w.duplicate = w.Join("Sam Reed", "RA2", m.RoleHost).Person }, m.Refused},
		"a duplicate is invited":     {func(w *world) { w.Founder.Do(m.InvitePerson{Person: w.duplicate, Key: [32]byte{1}}) }, m.Refused},
		"it would add a role":        {func(w *world) { w.duplicate = w.member("RA2", m.RoleVolunteer) }, m.Refused},
		"the kept record has left":   {func(w *world) { leaves(w, w.keep) }, m.Refused},
		"the duplicate has left":     {func(w *world) { leaves(w, w.duplicate) }, m.Refused},
		"the duplicate is erased":    {func(w *world) { w.Founder.Write(m.Draft{Fact: &m.MemberErased{Person: w.duplicate}}) }, m.Refused},
		"merged the other way":       {func(w *world) { w.do(membermerge.Merge{Keep: w.duplicate, Duplicate: w.keep}) }, m.Refused},
		"a duplicate is a lead": {func(w *world) {
			w.lead, w.keep, w.duplicate = w.Founder, w.member("RA2", m.RoleLead), w.member("RA2", m.RoleLead)
		}, m.Refused},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c.change(w)
			expect.Equal(t, m.CodeOf(w.try(w.merge())), c.want)
		})
	}
}

func TestOnlyMergesThatWillWorkAreOffered(t *testing.T) {
	w := newWorld(t)
	joined := w.Join("Sam Reed", "RA2", m.RoleHost).Person
	w.member("RXX", m.RoleHost)
	w.member("RA2", m.RoleVolunteer)
	offered, err := membermerge.Possible(w.view(), w.keep)
	expect.NoError(t, err)
	expect.Equal(t, offered, map[m.ID]membermerge.Merge{w.duplicate: w.merge(), joined: {Keep: joined, Duplicate: w.keep}})

	w.lead = w.Join("Ruth Vale", "RXX", m.RoleLead)
	offered, err = membermerge.Possible(w.view(), w.keep)
	expect.NoError(t, err)
	expect.Equal(t, len(offered), 0, "to another trust's lead")
}

func TestAMergeFillsGapsAndAnUndoReturnsOnlyWhatItMoved(t *testing.T) {
	w := newWorld(t)
	w.do(m.SetContact{Person: w.keep, Email: new("sam@example.org")})
	w.do(m.SetContact{Person: w.duplicate, Email: new("old@example.org"), Phone: new("07700 900321"), Mail: m.SwitchOff})
	own, moved := w.room(w.keep), w.room(w.duplicate)
	undo := membermerge.Undo{Duplicate: w.duplicate}
	expect.Equal(t, m.CodeOf(w.try(undo)), m.Refused, "before the merge")

	w.do(w.merge())
	later := w.room(w.keep)
	owners := func() []m.ID {
		return []m.ID{w.Room(own).Owner, w.Room(later).Owner, w.Room(moved).Owner, w.Home(w.Room(moved).Facts.Home).Owner}
	}
	expect.Equal(t, owners(), []m.ID{w.keep, w.keep, w.keep, w.keep})
	c := w.contact(w.keep)
	expect.Equal(t, []any{c.Email, c.Phone, c.MailOff}, []any{"sam@example.org", "07700 900321", true})

	outsider := *w
	outsider.lead = w.Join("Ruth Vale", "RXX", m.RoleLead)
	expect.Equal(t, m.CodeOf(outsider.try(undo)), m.NotAllowed)
	w.do(undo)
	expect.Equal(t, owners(), []m.ID{w.keep, w.keep, w.duplicate, w.duplicate})
	c = w.contact(w.keep)
	expect.Equal(t, []any{c.Email, c.Phone, c.MailOff}, []any{"sam@example.org", "", true})
}

func TestAMergeGivesNoEmailAddressToSomeoneWithAComputer(t *testing.T) {
	w := newWorld(t)
	w.keep = w.Join("Sam Reed", "RA2", m.RoleHost).Person
	w.do(m.SetContact{Person: w.duplicate, Email: new("old@example.org")})
	w.do(w.merge())
	expect.Equal(t, w.contact(w.keep).Email, "")
}

func TestAMergeDoesNotMakeAHostsNumberALeads(t *testing.T) {
	w := newWorld(t)
	w.lead, w.keep = w.Founder, w.member("RA2", m.RoleLead|m.RoleHost)
	w.do(m.SetContact{Person: w.duplicate, Email: new("sam@example.org"), Phone: new("07700 900321")})
	w.do(w.merge())
	c := w.contact(w.keep)
	expect.Equal(t, []string{c.Email, c.Phone}, []string{"sam@example.org", ""})
}

func TestARoomListedForADuplicateAfterTheMergeIsHandedOver(t *testing.T) {
	w := newWorld(t)
	w.do(w.merge())
	room := w.room(w.duplicate)
	due, err := membermerge.RoomsDue(w.view(), []m.ID{w.keep, w.duplicate})
	expect.NoError(t, err)
	w.lead.Write(due...)
	expect.Equal(t, w.Room(room).Owner, w.keep)
}

func TestAnUndoKeepsTheDetailsThatBothRecordsAlreadyHad(t *testing.T) {
	w := newWorld(t)
	for _, person := range []m.ID{w.keep, w.duplicate} {
		w.do(m.SetContact{Person: person, Email: new("sam@example.org"), Phone: new("07700 900321")})
	}
	before := w.contact(w.keep)
	w.do(w.merge())
	w.do(membermerge.Undo{Duplicate: w.duplicate})
	expect.Equal(t, w.contact(w.keep), before)
}
