package safety

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// CopyIsOptional reports whether someone with these roles could take part without a copy of the records.
func CopyIsOptional(roles core.Roles) bool {
	return roles != core.RoleAlwaysOn && roles&^(core.RoleHost|core.RoleVolunteer|core.RoleAlwaysOn) == 0
}

// CopyNotice is what someone must read before they give a copy of the records. It is zero if there is no choice.
type CopyNotice struct{ Question, Text string }

func (n CopyNotice) String() string { return strings.TrimSpace(n.Question + " " + n.Text) }

const (
	copyHolds = " will hold every booking, without guests’ names or addresses. " +
		"Someone who examines it could work out who a guest is staying with. You cannot take a copy back."
	notApproved = " They are not approved at the moment."
)

// copyNoticeFor returns the part of the notice that needs no records.
func copyNoticeFor(name string, roles core.Roles) CopyNotice {
	if !CopyIsOptional(roles) || strings.EqualFold(name, core.AlwaysOnName) {
		return CopyNotice{}
	}
	own := "offers of help"
	if roles.Has(core.RoleHost) {
		own = "room"
	}
	return CopyNotice{
		Question: "Give " + cmp.Or(strings.TrimSpace(name), "this person") + " a copy of the records?",
		Text:     "They can then manage their own " + own + " in Settle. Their computer" + copyHolds,
	}
}

// CopyNoticeForNew is for someone who is not a member yet, and so has had no checks.
func CopyNoticeForNew(name string, roles core.Roles) CopyNotice {
	n := copyNoticeFor(name, roles)
	if n != (CopyNotice{}) {
		n.Text += notApproved
	}
	return n
}

// CopyNoticeForMember adds what the user may know of a member's approval, and any removal. A removal is mentioned whatever their
// roles, because a host who is stopped can also be a lead.
func CopyNoticeForMember(v command.View, person core.ID) (CopyNotice, error) {
	p := v.System().Persons[person]
	name, err := nameOrSomeone(v, person)
	if err != nil || p == nil || person == v.Actor().Person {
		return CopyNotice{}, err
	}
	if isComputer, err := members.IsComputer(v, person, name); isComputer || err != nil {
		return CopyNotice{}, err
	}
	n := copyNoticeFor(name, p.Roles)
	approval, err := ApprovalOf(v, person)
	if err != nil {
		return n, err
	}
	if CopyIsOptional(p.Roles) && !approval.Person.IsZero() && approval.State != Approved {
		n.Text += notApproved
	}
	removed, err := removalWords(v, []core.ID{person})
	if removed != "" {
		n.Question = cmp.Or(n.Question, "Give "+name+" a copy of the records again?")
		n.Text = strings.TrimSpace(n.Text + removed)
	}
	return n, err
}

// CopyNoticeForList is [CopyNoticeForMember] for the people in a list who have no computer.
func CopyNoticeForList(v command.View, list []members.KnownMember) (CopyNotice, error) {
	var people []core.ID
	for _, p := range list {
		if CopyIsOptional(p.Roles) && !v.System().Reachable(p.ID) {
			people = append(people, p.ID)
		}
	}
	n := CopyNotice{
		Question: "Give everyone in this list a copy of the records?",
		Text:     "They can then manage their own rooms and offers of help in Settle. Each person’s computer" + copyHolds,
	}
	waiting, err := Approvals(v)
	if err != nil {
		return n, err
	}
	waiting = slices.DeleteFunc(waiting, func(a Approval) bool {
		return a.State == Approved || !slices.Contains(people, a.Person)
	})
	if len(waiting) > 0 {
		n.Text += " " + plural.Count(len(waiting), "of them is", "of them are") + " not approved at the moment."
	}
	removed, err := removalWords(v, people)
	n.Text += removed
	return n, err
}

// removalWords says who last removed a computer of each person. It leaves out any that they removed themselves.
func removalWords(v command.View, people []core.ID) (words string, _ error) {
	sys, said := v.System(), map[core.ID]bool{}
	for _, r := range slices.Backward(sys.Removals()) {
		d := sys.Devices[r.Device]
		_, by := sys.StandingOf(r.Ref)
		if d == nil || by.Person == d.Person || said[d.Person] || !slices.Contains(people, d.Person) {
			continue
		}
		said[d.Person] = true
		owner, err := nameOrSomeone(v, d.Person)
		if err != nil {
			return "", err
		}
		remover, advice := "You", ""
		if by.Person != v.Actor().Person {
			if remover, err = nameOrSomeone(v, by.Person); err != nil {
				return "", err
			}
			advice = " Check with " + remover + " before you send the invitation."
		}
		words += fmt.Sprintf(" %s removed %s’s computer on %s.%s", remover, owner, r.At.Date().Long(), advice)
	}
	return words, nil
}

func nameOrSomeone(v command.View, person core.ID) (string, error) {
	p := v.System().Persons[person]
	if p == nil {
		return "Someone", nil
	}
	text, err := v.Text(p.Name)
	return cmp.Or(text[core.FieldName], "Someone"), err
}
