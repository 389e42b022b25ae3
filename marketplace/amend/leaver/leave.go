package leaver

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress/recorded"
)

// Leave records that a member has left. A registrar or coordinator may do it. Doing it again removes only what is new.
type Leave struct {
	Person    core.ID
	Successor core.ID // may be zero if they have no work to hand over
	Phone     string  // the successor's work number, which every member can read; may be empty
}

// phoneKept is how long a successor's number is kept, in days. It outlasts the bookings that were open.
const phoneKept = 366

var phoneNumber = regexp.MustCompile(`^[+(0-9][0-9A-Za-z +().,-]{4,39}$`)

// Decide implements [command.Command].
func (c Leave) Decide(v command.View) ([]core.Draft, error) {
	d := newDesk(v)
	w, err := d.workOf(c.Person)
	if err != nil {
		return nil, err
	}
	if c.Phone = strings.TrimSpace(c.Phone); c.Successor.IsZero() && !w.handedTo.IsZero() {
		c.Successor = w.handedTo
	}
	if err := cmp.Or(d.refuseRemoval(w), d.checkSuccessor(w, c), command.RefuseStopped(v, c.Successor, "successor"), d.err); err != nil {
		return nil, err
	}
	var all command.Batch
	for _, ref := range w.invitations {
		all.Commands = append(all.Commands, members.WithdrawInvitation{Invitation: ref})
	}
	for _, id := range w.computers {
		all.Commands = append(all.Commands, members.RevokeDevice{Device: id, Reason: core.ReasonLeft})
	}
	for _, id := range w.records {
		all.Commands = append(all.Commands, members.ChangeRoles{Person: id, Org: d.sys.Persons[id].Org})
	}
	drafts, err := all.Decide(v)
	if err != nil || w.recorded && c.Successor == w.handedTo {
		return drafts, err
	}
	return append(drafts, c.statement(w, d.today)), nil
}

func (c Leave) statement(w *work, today core.Date) core.Draft {
	fact := &core.MemberLeft{Person: c.Person, Successor: c.Successor}
	for _, a := range w.led[:min(len(w.led), core.MaxArrivalsLeft)] {
		fact.Arrivals = append(fact.Arrivals, a.ID)
	}
	draft := core.Draft{Fact: fact}
	if c.Phone != "" {
		draft.Private.Text, draft.DeleteAfter = map[core.Field]string{core.FieldDescription: c.Phone}, today+phoneKept
	}
	return draft
}

// work is everything that names a member.
type work struct {
	person   *core.Person
	name     string
	recorded bool    // they have been recorded as having left
	handedTo core.ID // who has their work since then

	records     []core.ID       // their own, and any merged into it, which still hold their offers
	computers   []core.DeviceID // that have not been removed
	invitations []core.Ref      // for them, that could still be used

	led, supported    []command.OpenArrival
	requested, agreed []command.OpenAgreement // as a lead; as a host or volunteer
	calendars, offers int                     // that their computers manage
	pledges           []recorded.Pledge
}

func (d *desk) workOf(person core.ID) (*work, error) {
	w := &work{person: d.sys.Persons[person], name: d.name(person), computers: d.activeComputersOf(person)}
	switch {
	case !d.me.Roles.Has(core.RoleRegistrar | core.RoleCoordinator):
		return nil, core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) or a coordinator "+
			"can record that someone has left. Ask one of them.")
	case w.person == nil:
		return nil, core.Errorf(core.NotFound, "Settle cannot find this person. This computer may not be up to date. "+
			"Check the list of members.")
	}
	_, w.recorded = d.departureOf(person)
	if x, ok := d.lastHandover(person); ok {
		w.handedTo = x.Successor
	}
	for i := range d.sys.Invitations {
		invitation := &d.sys.Invitations[i]
		state := invitation.StateAt(core.InstantOf(d.Now()))
		if invitation.Person == person && !invitation.Withdrawn && (state == core.InvitationOpen || state == core.InvitationUsedTwice) {
			w.invitations = append(w.invitations, invitation.Ref)
		}
	}
	for _, a := range keep[[]command.OpenArrival](d)(d.index.ArrivalsOf(person)) {
		if a.Lead == person {
			w.led = append(w.led, a)
		}
		if a.Pastoral == person {
			w.supported = append(w.supported, a)
		}
	}
	var agreements []command.OpenAgreement
	merges := keep[command.Merges](d)(d.View.Index().Merges())
	for _, id := range merges.Records(person) {
		if id == person || merges.Kept(id) == person && d.sys.Persons[id] != nil {
			w.records = append(w.records, id)
			agreements = append(agreements, keep[[]command.OpenAgreement](d)(d.index.AgreementsOf(id))...)
		}
	}
	for _, g := range agreements {
		if g.Lead == person {
			w.requested = append(w.requested, g)
		}
		if slices.Contains(w.records, g.Person) {
			w.agreed = append(w.agreed, g)
		}
	}
	for _, kept := range keep[[]command.KeptRecords](d)(d.index.KeptOn(d.computersOf(person))) {
		w.calendars, w.offers = w.calendars+len(kept.Rooms), w.offers+len(kept.Offers)
	}
	w.pledges = d.openPledgesOf(person)
	return w, d.err
}

func (d *desk) openPledgesOf(person core.ID) []recorded.Pledge {
	all := keep[[]recorded.Pledge](d)(recorded.Pledges(d.sys, d.Statements, d.today))
	return slices.DeleteFunc(all, func(p recorded.Pledge) bool { return p.Owner != person || p.State != core.PledgeOpen })
}

// needsSuccessor reports whether guests, hosts or volunteers rely on the person as their contact.
func (w *work) needsSuccessor() bool { return len(w.led)+len(w.supported)+len(w.requested) > 0 }

// refuseRemoval says why the user cannot remove the person, whoever takes over.
func (d *desk) refuseRemoval(w *work) error {
	switch {
	case w.person.ID == d.me.Person:
		return core.Errorf(core.Refused, "You cannot record that you have left. Ask another Settle registrar "+
			"(who manages access) or coordinator. If there is nobody else, give a colleague both of those roles first.")
	case d.isLast(w.person, core.RoleRegistrar):
		return core.Errorf(core.Refused, "%s is the only Settle registrar (who manages access), and the system "+
			"must have one. First give that role to someone else who has a computer.", w.name)
	case d.isLast(w.person, core.RoleCoordinator):
		return core.Errorf(core.Refused, "%s is the only coordinator, and the system must have one. "+
			"First give that role to someone else who has a computer.", w.name)
	}
	return nil
}

// isLast reports whether a person has a role that nobody else with a computer has.
func (d *desk) isLast(p *core.Person, role core.Roles) bool {
	for id, other := range d.sys.Persons {
		sameReach := role != core.RoleGuardian || other.Org == p.Org
		if id != p.ID && other.Roles.Has(role) && sameReach && d.sys.Reachable(id) {
			return false
		}
	}
	return p.Roles.Has(role)
}

func (d *desk) checkSuccessor(w *work, c Leave) error {
	refuse := func(code core.Code, format string, args ...any) error {
		return core.Errorf(code, format, args...).On("successor")
	}
	switch {
	case c.Successor.IsZero() && w.needsSuccessor():
		return refuse(core.Refused, "Choose who will take over from %s, because arrivals or bookings rely on them.", w.name)
	case c.Successor.IsZero() && c.Phone != "":
		return refuse(core.Invalid, "Choose who will take over, or leave the phone number empty.")
	case c.Successor.IsZero():
		return nil
	case c.Successor == c.Person || d.actor(c.Successor).Roles == 0:
		return refuse(core.Invalid, "Choose a colleague who is still a member.")
	case !w.handedTo.IsZero() && c.Successor != w.handedTo:
		return refuse(core.Refused, "%s has already taken over from %s. To move an arrival again, choose another lead on "+
			"the arrival’s page.", d.name(w.handedTo), w.name)
	case c.Successor != w.handedTo && !d.canTakeOver(w, c.Successor):
		return refuse(core.Refused, "%s cannot take over this work. Choose a coordinator or a recruitment lead at %s, or "+
			"change their roles first.", d.name(c.Successor), d.orgName(w.person.Org))
	case c.Phone != "" && !phoneNumber.MatchString(c.Phone):
		return core.Errorf(core.Invalid, "Enter a phone number of up to 40 characters, like 01632 960001.").On("phone")
	}
	return command.CheckNumbers("phone", c.Phone, "")
}

// canTakeOver reports whether a successor could do at least some of the work. A coordinator may have had arrivals at
// several trusts.
func (d *desk) canTakeOver(w *work, successor core.ID) bool {
	if len(w.led)+len(w.requested) > 0 {
		return slices.ContainsFunc(w.led, func(a command.OpenArrival) bool { return d.canLead(successor, a.Org) }) ||
			slices.ContainsFunc(w.requested, func(g command.OpenAgreement) bool { return d.canLead(successor, g.GuestOrg) })
	}
	if len(w.supported) > 0 {
		return slices.ContainsFunc(w.supported, func(a command.OpenArrival) bool { return d.canSupport(successor, d.me.Person, a.Org) })
	}
	return d.canLead(successor, w.person.Org)
}
