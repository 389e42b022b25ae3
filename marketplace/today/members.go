package today

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// findMemberTasks finds the tasks about access, for registrars and coordinators.
func (r *reader) findMemberTasks() {
	if !r.me.Roles.Has(core.RoleRegistrar | core.RoleCoordinator) {
		return
	}
	r.findReusedInvitations()
	r.findExpiringInvitations()
	r.findRegistrarTasks()
	r.findRemovedRegistrars()
	r.findLeftOutWork()
	r.findVoidActions()
	r.findRemovedCallers()
	r.findRemovedKeepers()
	r.findSilentNodes()
}

func (r *reader) findReusedInvitations() {
	for i := range r.sys.Invitations {
		invitation := &r.sys.Invitations[i]
		if invitation.StateAt(r.now) != core.InvitationUsedTwice {
			continue
		}
		var ids []string
		for _, id := range invitation.Uses {
			ids = append(ids, id.String()[:4])
		}
		r.addWorded(task{kind: command.TaskChooseInvitee, about: invitation.ID()}, text{
			title: "The invitation for " + r.nameOf(invitation.Person) + " was used on 2 computers",
			detail: fmt.Sprintf("Neither computer can join until you choose one. "+
				"Phone the person you invited and ask for the computer ID on their Sharing page. It should start with %s. "+
				"Choose the computer that matches. The other computer will be removed.", strings.Join(ids, " or ")),
		})
	}
}

func (r *reader) findRegistrarTasks() {
	for _, use := range r.sys.Recovered() {
		if r.isNews(use.At) {
			r.addWorded(task{kind: command.TaskRecovered, about: use.Person}, text{
				title: fmt.Sprintf("The recovery file was used to make %s a registrar", r.nameOf(use.Person)),
				detail: fmt.Sprintf("This happened on %s. If nobody in your team did this, someone else has the recovery "+
					"file. In that case, remove this person’s registrar role.", use.At),
			})
		}
	}
	shared := !r.sys.Rehearsal || r.rows.Computer.Connected
	if shared && r.sys.Registrars() == 1 && r.me.Roles.Has(core.RoleRegistrar) && r.hasColleagues() {
		r.addWorded(task{kind: command.TaskSecondRegistrar}, text{
			title: "Add a second registrar",
			detail: "Only you can manage access to Settle. Make a colleague a registrar too, in case you are away or lose " +
				"your computer.",
			ways: []command.Way{{Label: "Invite a registrar", Do: members.InvitePerson{Roles: core.RoleRegistrar}, Open: true}},
		})
	}
}

func (r *reader) findRemovedRegistrars() {
	for _, gone := range r.sys.Removals() {
		by := gone.Ref.Device
		_, was := r.sys.StandingOf(core.Ref{Device: gone.Device, Seq: gone.LastGood})
		if !was.Roles.Has(core.RoleRegistrar) || !r.isNews(gone.At) || by == r.me.Device || by == gone.Device {
			continue
		}
		how := fmt.Sprintf("computer %s, which belongs to %s. If that computer was stolen, remove it and enter the date it "+
			"went missing. This will undo all changes made on it since that date.", shortID(by), r.ownerName(by))
		if r.sys.IsRecovery(by) {
			how = "the recovery file. If nobody in your team did this, someone else has the file."
		}
		r.addWorded(task{kind: command.TaskRegistrarRemoved, about: was.Person}, text{
			title:  fmt.Sprintf("A computer belonging to %s, a registrar, was removed", r.ownerName(gone.Device)),
			detail: fmt.Sprintf("This was done on %s using %s", gone.At, how),
		})
	}
}

// findLeftOutWork finds stored work that has no effect, after an undated removal or an invitation that became void.
func (r *reader) findLeftOutWork() {
	for _, gone := range r.sys.Undated() {
		if stored := r.rows.Members.Stored[gone.Device]; stored > gone.LastGood {
			r.addWorded(task{kind: command.TaskDateRemoval, about: r.ownerOf(gone.Device)}, text{
				title: fmt.Sprintf("A computer belonging to %s was removed, and %s not been applied",
					r.ownerName(gone.Device), plural.Count(int(stored-gone.LastGood), "change made on it has", "changes made on it have")),
				detail: fmt.Sprintf("These changes were left out when the computer was removed. "+
					"You can keep any changes that were shared before %s. "+
					"To keep them, add a removal date on the People page, or remove computer %s again.", gone.At, shortID(gone.Device)),
			})
		}
	}
	for _, o := range r.rows.Members.Outsiders {
		r.addWorded(task{kind: command.TaskLeftOut}, text{
			title: fmt.Sprintf("Changes from a computer set up for %s are being ignored", cmp.Or(o.Invitee, unnamed)),
			detail: fmt.Sprintf("The invitation for computer %s is no longer valid. "+
				"If the computer belongs to this person, invite them again. Their changes will be restored when they join.", shortID(o.Device)),
		})
	}
}

// findVoidActions finds a lost computer's invitations, role changes and removals that its remover had not received.
func (r *reader) findVoidActions() {
	for _, e := range r.rows.Members.Void {
		if _, by := r.sys.StandingOf(e.Ref); !by.Roles.Has(core.RoleRegistrar | core.RoleCoordinator) {
			continue
		}
		if what, way := r.repeatAction(e); way.Do != nil {
			r.addWorded(task{kind: command.TaskDoAgain}, text{
				title: what + " did not take effect",
				detail: fmt.Sprintf("This change was made on %s on a computer belonging to %s. "+
					"That computer was then removed by someone who had not received the change. "+
					"If the change is still needed, make it again.",
					e.Clock.Instant(), r.ownerName(e.Ref.Device)),
				ways: []command.Way{way},
			})
		}
	}
}

// repeatAction describes a void entry and how to repeat it. The way is empty if that is no longer needed.
func (r *reader) repeatAction(e VoidEntry) (what string, way command.Way) {
	at := e.Clock.Instant()
	switch f := e.Fact.(type) {
	case *core.MemberInvited:
		for id, p := range r.sys.Persons {
			if f.Person.IsZero() && p.Org == f.Org && e.Invitee != "" && r.PersonName(id) == e.Invitee {
				return "", way
			}
		}
		if !slices.ContainsFunc(r.sys.Invitations, func(i core.Invitation) bool { return i.Person == f.Person && i.At > at }) {
			again := members.InvitePerson{Person: f.Person, Name: e.Invitee, Org: f.Org, Roles: f.Roles}
			return "The invitation for " + cmp.Or(e.Invitee, unnamed), command.Way{Label: "Invite again", Do: again, Open: true}
		}
	case *core.MemberRoles:
		p := r.sys.Persons[f.Person]
		later := slices.ContainsFunc(r.sys.Removals(), func(x core.Removal) bool { return x.Person == f.Person && x.At > at })
		if p != nil && !later && (p.Org != f.Org || p.Roles != f.Roles) {
			roles := cmp.Or(strings.Join(f.Roles.Names(), ", "), "no role")
			return fmt.Sprintf("The role change for %s (%s at %s)", r.nameOf(p.ID), roles, f.Org),
				command.Way{Label: "Change roles", Do: members.ChangeRoles{Person: p.ID, Org: f.Org, Roles: f.Roles}}
		}
	case *core.MemberRevokedV2:
		if actor, ok := r.sys.ActorOf(f.Device); ok && f.Device != r.me.Device {
			again := members.RevokeDevice{Device: f.Device, Reason: f.Reason, Since: at, LastGood: &e.LastGood}
			return "The removal of a computer belonging to " + r.nameOf(actor.Person), command.Way{Label: "Remove computer", Do: again}
		}
	}
	return "", way
}

// findRemovedCallers finds removed computers that recently tried to connect, unless they are trusted again.
func (r *reader) findRemovedCallers() {
	calls := maps.Clone(r.rows.Members.Callers)
	for _, gone := range r.sys.Removals() {
		call := calls[gone.Device]
		if delete(calls, gone.Device); call == nil || gone.Trusted && gone.Reason != core.ReasonReplaced {
			continue
		}
		r.addWorded(task{kind: command.TaskStillCalls, about: r.ownerOf(gone.Device)}, text{
			title: fmt.Sprintf("A removed computer belonging to %s is still trying to connect", r.ownerName(gone.Device)),
			detail: fmt.Sprintf("It tried to connect to %s’s computer on %s, but did not receive any data. "+
				"If you think that it was removed by mistake, ask whoever removed it. "+
				"If it was stolen, tell your IT department.",
				r.ownerName(call.Ref.Device), call.Clock.Instant()),
		})
	}
}

func (r *reader) findRemovedKeepers() {
	if !r.me.Roles.Has(core.RoleRegistrar) {
		return
	}
	for _, k := range r.rows.Members.Kept {
		var what []string
		if len(k.Rooms) > 0 {
			what = append(what, plural.Of(len(k.Rooms), "room calendar"))
		}
		if len(k.Offers) > 0 {
			what = append(what, plural.Of(len(k.Offers), "volunteer offer"))
		}
		r.addWorded(task{kind: command.TaskKeeperGone, about: r.ownerOf(k.Device)}, text{
			title: fmt.Sprintf("A removed computer belonging to %s still manages %s", r.ownerName(k.Device), strings.Join(what, " and ")),
			detail: "New requests cannot be accepted until you select “Take over”. " +
				"Anything already agreed is not affected. If its owner wants to use Settle again, ask whoever removed it.",
			ways: []command.Way{{Label: "Take over", Do: amend.TakeKept(k)}},
		})
	}
}
