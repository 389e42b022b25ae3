package intake

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
)

// memberIndex finds members by the details that this computer can read.
type memberIndex struct {
	all     []*members.KnownMember
	byEmail map[string]*members.KnownMember
	byName  map[string][]*members.KnownMember // by organisation and wordsOf
	byID    map[core.ID]*members.KnownMember  // also by those of merged records
	invited map[core.ID]bool                  // to use Settle, or already using it
	checked map[core.ID]bool                  // some checks have been recorded
	erased  erasedMembers
	mayAdd  bool
	isLead  bool
}

func indexMembers(ctx context.Context, store Store) (*memberIndex, error) {
	x := &memberIndex{byEmail: map[string]*members.KnownMember{}, byName: map[string][]*members.KnownMember{}}
	var all []members.KnownMember
	var approvals []*core.Entry
	_, err := store.Do(ctx, inspection(func(v command.View) (err error) {
		roles := v.Actor().Roles
		x.isLead = roles.Has(core.RoleLead)
		x.mayAdd = roles.Has(core.RoleCoordinator) || roles.Has(core.RoleRegistrar) && roles.Has(core.RoleLead)
		x.invited = map[core.ID]bool{}
		for _, i := range v.System().Invitations {
			x.invited[i.Person] = true
		}
		if approvals, err = v.Index().Listed(command.SafetyKey{List: safety.ListApprovals}); err != nil {
			return err
		}
		if all, err = members.AllKnown(v); err != nil {
			return err
		}
		if err := x.erased.read(v); err != nil {
			return err
		}
		return x.erased.readAdded(v, all)
	}))
	if ctx.Err() != nil {
		return nil, stopped(ctx.Err())
	}
	x.byID = map[core.ID]*members.KnownMember{}
	for i := range all {
		m := &all[i]
		if m.Name == "" || x.erased.has(m.ID) { // the founder's name cannot be erased
			continue
		}
		x.all = append(x.all, m)
		for _, record := range append([]members.KnownMember{*m}, m.Duplicates...) {
			x.byID[record.ID] = m
		}
		for _, name := range everyName(m) {
			if key := m.Org + " " + wordsOf(name); !slices.Contains(x.byName[key], m) {
				x.byName[key] = append(x.byName[key], m)
			}
		}
		for _, email := range m.Emails {
			if x.byEmail[email] == nil || strings.EqualFold(m.Contact.Email, email) {
				x.byEmail[email] = m
			}
		}
	}
	x.checked = map[core.ID]bool{}
	for _, e := range approvals {
		if m := x.byID[e.Fact.(*core.MemberChecked).Person]; m != nil {
			x.checked[m.ID] = true
		}
	}
	return x, err
}

func (x *memberIndex) withEmail(email string) *members.KnownMember {
	return x.byEmail[strings.ToLower(email)]
}

// withName returns the only member with a name, unless the row and the member have different email addresses.
func (x *memberIndex) withName(name, org, email string) *members.KnownMember {
	if all := x.byName[org+" "+wordsOf(name)]; len(all) == 1 && (email == "" || all[0].Contact.EmailIn.IsZero()) {
		return all[0]
	}
	return nil
}

// mayBeNamesake reports whether a row must not be taken for the member with its name. That would give the member's checks
// to whoever has the row's contact details, so it rejects the row until [AskSamePerson] is answered.
func (r *reader) mayBeNamesake(x *memberIndex, m *members.KnownMember, email, phone string) bool {
	if m == nil || !x.checked[m.ID] || len(m.Emails) > 0 || !m.Contact.EmailIn.IsZero() {
		return false
	}
	theirs, ours := lastDigits(m.Contact.Phone), lastDigits(phone)
	if samePhone := ours != "" && ours == theirs; samePhone || email == "" && (ours == "" || theirs != "") {
		return false
	}
	r.namesake = m.Name
	answer := r.read.samePersonAnswer(r.row.Line)
	if answer == "" {
		r.fail("name", "Someone called %s is already in Settle, and has had checks. Settle cannot match them by their contact details. "+
			"Choose whether to use their record or add a new person.", m.Name)
	}
	return answer != "yes"
}
