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
	"settle.example/settle/marketplace/query"
)

// IsChoice reports whether someone with these roles could take part without a copy of the records.
func IsChoice(roles core.Roles) bool {
	return roles&^(core.RoleHost|core.RoleVolunteer) == 0
}

// Notice is what someone must read before they give a copy of the records. It is zero if there is no choice.
type Notice struct{ Question, Text string }

func (n Notice) String() string { return strings.TrimSpace(n.Question + " " + n.Text) }

const (
	holds = " will hold every booking, without guests’ names or addresses. " +
		"Someone who examines it could work out who a guest is staying with. You cannot take a copy back."
	notApproved = " They are not approved at the moment."
)

// For returns the part of the notice that needs no records.
func For(name string, roles core.Roles) Notice {
	if !IsChoice(roles) || strings.EqualFold(name, core.AlwaysOnName) {
		return Notice{}
	}
	own := "offers of help"
	if roles.Has(core.RoleHost) {
		own = "room"
	}
	return Notice{
		Question: "Give " + cmp.Or(strings.TrimSpace(name), "this person") + " a copy of the records?",
		Text:     "They can then manage their own " + own + " in Settle. Their computer" + holds,
	}
}

// ForNew is for someone who is not a member yet, and so has had no checks.
func ForNew(name string, roles core.Roles) Notice {
	n := For(name, roles)
	if n != (Notice{}) {
		n.Text += notApproved
	}
	return n
}

// ForMember adds what the user may know of a member's approval, and any removal. A removal is mentioned whatever their
// roles, because a host who is stopped can also be a lead.
func ForMember(v command.View, person core.ID) (Notice, error) {
	p := v.System().Persons[person]
	name, err := nameOf(v, person)
	if err != nil || p == nil || person == v.Actor().Person || v.System().IsAlwaysOn(person, name) {
		return Notice{}, err
	}
	n := For(name, p.Roles)
	approval, err := ApprovalOf(v, person)
	if err != nil {
		return n, err
	}
	if IsChoice(p.Roles) && !approval.Person.IsZero() && approval.State != Approved {
		n.Text += notApproved
	}
	removed, err := removals(v, []core.ID{person})
	if removed != "" {
		n.Question = cmp.Or(n.Question, "Give "+name+" a copy of the records again?")
		n.Text = strings.TrimSpace(n.Text + removed)
	}
	return n, err
}

// ForList is [ForMember] for the people in a list who have no computer.
func ForList(v command.View, list []members.KnownMember) (Notice, error) {
	var people []core.ID
	for _, p := range list {
		if IsChoice(p.Roles) && !v.System().Reachable(p.ID) {
			people = append(people, p.ID)
		}
	}
	n := Notice{
		Question: "Give everyone in this list a copy of the records?",
		Text:     "They can then manage their own rooms and offers of help in Settle. Each person’s computer" + holds,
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
	removed, err := removals(v, people)
	n.Text += removed
	return n, err
}

// removals says who last removed a computer of each person. It leaves out any that they removed themselves.
func removals(v command.View, people []core.ID) (words string, _ error) {
	sys, said := v.System(), map[core.ID]bool{}
	for _, r := range slices.Backward(sys.Removals()) {
		d := sys.Devices[r.Device]
		_, by := sys.StandingOf(r.Ref)
		if d == nil || by.Person == d.Person || said[d.Person] || !slices.Contains(people, d.Person) {
			continue
		}
		said[d.Person] = true
		owner, err := nameOf(v, d.Person)
		if err != nil {
			return "", err
		}
		remover, advice := "You", ""
		if by.Person != v.Actor().Person {
			if remover, err = nameOf(v, by.Person); err != nil {
				return "", err
			}
			advice = " Check with " + remover + " before you send the invitation."
		}
		words += fmt.Sprintf(" %s removed %s’s computer on %s.%s", remover, owner, r.At.Date().Long(), advice)
	}
	return words, nil
}

func nameOf(v command.View, person core.ID) (string, error) {
	p := v.System().Persons[person]
	if p == nil {
		return "Someone", nil
	}
	text, err := v.Text(p.Name)
	return cmp.Or(text[core.FieldName], "Someone"), err
}

// Held counts one person's copies. An invitation counts even once it has ended, because its file can include the records.
type Held struct{ Active, Removed, Invitations int }

// Holders returns everyone who holds a copy, or may do.
func Holders(members []query.MemberRow, invitations []query.InvitationRow) map[core.ID]Held {
	all := map[core.ID]Held{}
	unused := map[core.ID]int{}
	for _, i := range invitations {
		if i.State != core.InvitationUsed {
			unused[i.Person]++
		}
	}
	for _, m := range members {
		h := Held{Invitations: unused[m.Person.ID]}
		for _, d := range m.Devices {
			switch {
			case slices.ContainsFunc(m.Devices, func(next core.Device) bool { return next.Of == d.ID }): // an earlier key
			case d.Revoked:
				h.Removed++
			default:
				h.Active++
			}
		}
		if h != (Held{}) {
			all[m.Person.ID] = h
		}
	}
	return all
}

// Computers returns, for example, "1 active, 2 removed".
func (h Held) Computers() string {
	var parts []string
	if h.Active > 0 {
		parts = append(parts, fmt.Sprint(h.Active, " active"))
	}
	if h.Removed > 0 {
		parts = append(parts, fmt.Sprint(h.Removed, " removed"))
	}
	return cmp.Or(strings.Join(parts, ", "), "None")
}
