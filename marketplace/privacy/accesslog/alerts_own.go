package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// The alerts about what was done in the user's name, or to their own roles and details.

func (f *finder) findComputers(upgraded core.Clock) {
	used := map[core.Ref]bool{}
	for _, r := range slices.Backward(f.rows) {
		switch fact := r.Fact.(type) {
		case *core.MemberJoined:
			if f.owner(r.Ref.Device) != f.me.Person {
				continue
			}
			used[fact.Invitation] = true
			if f.isUnexpected(r, fact, upgraded) {
				title, detail := f.computerWords(r, fact)
				f.add(ComputerAdded, []core.Ref{r.Ref}, title, detail)
			}
		case *core.MemberInvited:
			if fact.Person == f.me.Person && !used[r.Ref] && f.isNews(r) && !f.isMine(r) && f.counts(r, managers) {
				title, detail := f.invitationWords(r)
				f.add(ComputerAdded, []core.Ref{r.Ref}, title, detail)
			}
		}
	}
}

// isUnexpected reports whether the user must hear of a computer in their name.
func (f *finder) isUnexpected(r command.AccessRow, j *core.MemberJoined, upgraded core.Clock) bool {
	if f.sys.IsRecovery(r.Ref.Device) || f.isHere(j.Invitation.Device) {
		return false
	}
	if r.Clock > f.began.Clock {
		return f.isNews(r)
	}
	// An earlier computer is nearly always their own. It is only worth a check if their role opens other people's details.
	if !f.me.Roles.Has(trusted) {
		return false
	}
	// Somebody may have joined in their name before they did. If they invited this computer themselves, they know.
	mine := f.joined(f.began.Ref.Device)
	return f.began.Clock > upgraded && f.isActive(r.Ref.Device) && !f.read[r.Ref] && !f.isHere(r.Ref.Device) &&
		mine != nil && mine.Proof == core.ProofInvitation && f.owner(mine.Invitation.Device) != f.me.Person
}

func (f *finder) computerWords(r command.AccessRow, j *core.MemberJoined) (title, detail string) {
	how := "It joined using the recovery file."
	switch j.Proof {
	case core.ProofInvitation:
		how = f.author(j.Invitation.Device) + " created the invitation."
	case core.ProofSuccessor:
		how = "It is a restored copy or new key of your computer " + computerID(j.Of) + "."
	case core.ProofRoot:
	}
	state, todo := "Anyone who uses it can see what you can see.", "If it is not yours, ask a registrar who was not involved to remove it."
	title = "Another computer was added in your name"
	if r.Clock < f.began.Clock {
		title = "Check that the earlier computer in your name is yours"
		how += " It joined before this one, so it may be the computer that you already use."
	}
	if !f.isActive(r.Ref.Device) {
		state, todo = "It no longer has access, but it may have kept what it received.", f.advice("it was not yours")
	}
	return title, sentences(
		"Computer "+computerID(r.Ref.Device)+" was added on "+r.Clock.Instant().String()+".", how, state, todo)
}

func (f *finder) invitationWords(r command.AccessRow) (title, detail string) {
	state := "Anyone who has the invitation can join as you."
	if i, ok := f.sys.InvitationByRef(r.Ref); !ok || i.Withdrawn {
		state = "The invitation has since been withdrawn."
	} else if i.StateAt(core.InstantOf(f.view.Now())) == core.InvitationRunOut {
		state = "The invitation has since expired."
	}
	return f.author(r.Ref.Device) + " invited another computer in your name",
		sentences(happened(r), state, f.advice("you did not ask for it"))
}

func (f *finder) findOwnRoles() {
	var changes []command.AccessRow
	for _, r := range f.rows {
		m, ok := r.Fact.(*core.MemberRoles)
		// The recovery file only changes the roles of the person who uses it.
		if !ok || m.Person != f.me.Person || !f.isNews(r) || f.isMine(r) || f.sys.IsRecovery(r.Ref.Device) || !f.counts(r, managers) {
			continue
		}
		// Settle gives the role of an always-on computer automatically, and it opens nobody's details.
		if was := f.postBefore(m.Person, r.Clock); m.Org != was.org || m.Roles != was.roles|core.RoleAlwaysOn {
			changes = append(changes, r)
		}
	}
	addGrouped(f, RolesChanged, changes, itself, func(all []command.AccessRow) (string, string) {
		first := all[0]
		m, was := first.Fact.(*core.MemberRoles), f.postBefore(f.me.Person, first.Clock)
		to := post{org: m.Org, roles: m.Roles}
		return f.author(first.Ref.Device) + " changed your roles", sentences(happened(first),
			"They changed from "+f.postWords(was)+" to "+f.postWords(to)+".", f.postSince(f.me.Person, was, to), f.advice("this is wrong"))
	})
}

// postSince says what has become of a change of somebody's post, if anything.
func (f *finder) postSince(person core.ID, was, to post) string {
	switch now := f.postNow(person); {
	case now.is(to):
		return ""
	case now.is(was), now.org == "":
		return hasBeenUndone
	default:
		return "The roles have since changed to " + f.postWords(now) + "."
	}
}

func (f *finder) findGuardianChanges() {
	if !slices.ContainsFunc(f.posts[f.me.Person], func(p post) bool { return p.roles.Has(core.RoleGuardian) }) {
		return
	}
	every := f.guardianChanges(f.me.Person)
	changes := slices.DeleteFunc(slices.Clone(every), func(c guardianChange) bool {
		return !f.isNews(c.AccessRow) || c.before == c.after && !c.readsOn && !c.readsOff
	})
	addGrouped(f, GuardianChanged, changes, func(c guardianChange) command.AccessRow { return c.AccessRow }, func(all []guardianChange) (string, string) {
		first, last := all[0], all[len(all)-1]
		var now guardianDetails
		for _, c := range every {
			if !c.Void {
				now = c.after
			}
		}
		details := slices.ContainsFunc(all, func(c guardianChange) bool { return c.before != c.after })
		on := slices.ContainsFunc(all, func(c guardianChange) bool { return c.readsOn })
		off := on && (!last.fact.Reads || !f.isActive(last.Ref.Device))
		return "Your guardian settings were changed on another computer", sentences(
			f.author(first.Ref.Device)+" did this on "+first.Clock.Instant().String()+".",
			when(details, "They changed your phone number, hours or deputy status."),
			when(details && now == first.before, "Those details have since been changed back."),
			when(on, "They turned on reading for that computer."), when(off, "Reading has since stopped there."),
			when(!on && last.readsOff, "They turned off reading for that computer."),
			"Check your details as a guardian.", f.advice("you did not ask for this"))
	})
}

func (f *finder) findContactChanges() {
	every := f.keep(f.index.Stated(core.MemberContact{}.Kind(), f.me.Person))
	changes := slices.DeleteFunc(slices.Clone(every), func(r command.AccessRow) bool {
		return !f.isNews(r) || f.isMine(r) || f.owner(r.Ref.Device) != f.me.Person && !f.counts(r, core.RoleLead|core.RoleCoordinator)
	})
	addGrouped(f, ContactChanged, changes, itself, func(all []command.AccessRow) (string, string) {
		now, err := members.ContactOf(f.view, f.me.Person)
		f.err = cmp.Or(f.err, err)
		was := f.contactBefore(every, all[0].Clock)
		var what []string
		undone := true
		note := func(words string, same bool, part func(*core.MemberContact) core.Switch) {
			if slices.ContainsFunc(all, func(r command.AccessRow) bool {
				return part(r.Fact.(*core.MemberContact)) != core.SwitchKept
			}) {
				what, undone = append(what, words), undone && same
			}
		}
		note("your email address", now.Email == was.Email, func(c *core.MemberContact) core.Switch { return c.Email })
		note("your phone number", now.Phone == was.Phone, func(c *core.MemberContact) core.Switch { return c.Phone })
		note("whether you get emails", now.MailOff == was.MailOff, func(c *core.MemberContact) core.Switch { return c.Mail })
		note("whether leads can answer for you", now.LeadsAnswer == was.LeadsAnswer,
			func(c *core.MemberContact) core.Switch { return c.LeadsAnswer })
		return f.author(all[0].Ref.Device) + " changed your contact details", sentences(happened(all[0]),
			"They changed "+listOf(what)+".", when(undone, "Your details are now the same as before."),
			"Check your contact details, and correct them if they are wrong.", f.advice("you did not ask for this"))
	})
}

// contactBefore replays the user's contact details up to a time.
func (f *finder) contactBefore(rows []command.AccessRow, at core.Clock) (d members.ContactDetails) {
	for _, r := range rows {
		if r.Void || r.Clock >= at {
			continue
		}
		c := r.Fact.(*core.MemberContact)
		fields, err := f.view.Opened(r.Ref)
		f.err = cmp.Or(f.err, err)
		if c.Email != core.SwitchKept {
			d.Email = fields[core.FieldEmail]
		}
		if c.Phone != core.SwitchKept {
			d.Phone = fields[core.FieldPhone]
		}
		if c.Mail != core.SwitchKept {
			d.MailOff = c.Mail == core.SwitchOff
		}
		if c.LeadsAnswer != core.SwitchKept {
			d.LeadsAnswer = c.LeadsAnswer == core.SwitchOn
		}
	}
	return d
}

func (f *finder) findErasure() {
	for _, r := range f.keep(f.index.Stated(core.MemberErased{}.Kind(), core.ID{})) {
		if r.Fact.(*core.MemberErased).Person == f.me.Person && !r.Void && f.isNews(r) && !f.isMine(r) {
			f.add(ContactChanged, []core.Ref{r.Ref}, f.author(r.Ref.Device)+" erased your personal details", sentences(happened(r),
				"Your name, contact details and listings have been erased from every computer.", f.advice("you did not ask for this")))
		}
	}
}
