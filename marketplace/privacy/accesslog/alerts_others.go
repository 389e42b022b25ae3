package accesslog

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The alerts about other people who have gained access.

// trusted are the roles that open other people's details.
const trusted = managers | core.RoleLead | core.RoleGuardian

// grant is a change of roles, or a computer that joined for somebody who has no other on which to hear of it.
type grant struct {
	command.AccessRow
	person   core.ID
	by       core.DeviceID
	was, to  post
	computer bool
}

// gained returns the roles that are new, at least at this organisation.
func (f *finder) gained(g grant) core.Roles {
	if f.sameOrg(g.was.org, g.to.org) {
		return g.to.roles &^ g.was.roles
	}
	return g.to.roles &^ (g.was.roles & managers) // those roles apply everywhere already
}

func (f *finder) findAppointments() {
	if !f.me.Roles.Has(trusted) {
		return
	}
	var own, given []grant
	earlier := map[core.ID][]core.DeviceID{}
	for _, r := range f.rows {
		switch fact := r.Fact.(type) {
		case *core.MemberRoles:
			// Another task reports the use of the recovery file.
			if fact.Person == f.me.Person || !f.isNews(r) || f.isMine(r) || f.sys.IsRecovery(r.Ref.Device) || !f.counts(r, managers) {
				continue
			}
			g := grant{AccessRow: r, person: fact.Person, by: r.Ref.Device, was: f.postBefore(fact.Person, r.Clock), to: post{org: fact.Org, roles: fact.Roles}}
			if f.owner(g.by) != g.person {
				given = append(given, g)
			} else if f.gained(g) != 0 || !f.sameOrg(g.was.org, g.to.org) {
				own = append(own, g)
			}
		case *core.SystemFounded, *core.MemberJoined:
			person := f.owner(r.Ref.Device)
			if to := f.postBefore(person, r.Clock); to.roles.Has(trusted) {
				if g, ok := f.unheardComputer(r, person, to, earlier[person]); ok {
					given = append(given, g)
				}
			}
			earlier[person] = append(earlier[person], r.Ref.Device)
		}
	}
	row := func(g grant) command.AccessRow { return g.AccessRow }
	own = slices.DeleteFunc(own, func(g grant) bool { return !f.isAffected(g, true) })
	given = slices.DeleteFunc(given, func(g grant) bool { return !f.isAffected(g, false) })
	addGrouped(f, SelfAppointed, own, row, f.selfAppointedWords)
	addGrouped(f, AccessGiven, given, row, f.accessGivenWords)
}

// unheardComputer returns the grant for a computer that somebody else invited, unless its owner is warned of it on an
// earlier one.
func (f *finder) unheardComputer(r command.AccessRow, person core.ID, to post, earlier []core.DeviceID) (grant, bool) {
	j := f.joined(r.Ref.Device)
	if j == nil || j.Proof != core.ProofInvitation || person == f.me.Person || !f.isNews(r) {
		return grant{}, false
	}
	invitation := f.invitations[j.Invitation]
	if f.isHere(j.Invitation.Device) || f.isMine(invitation) || f.owner(j.Invitation.Device) == person {
		return grant{}, false
	}
	warned := slices.ContainsFunc(earlier, func(device core.DeviceID) bool {
		return f.isActive(device) || slices.ContainsFunc(f.sys.Removals(), func(x core.Removal) bool {
			return x.Device == device && x.At > (r.Clock+timeToHear).Instant()
		})
	})
	g := grant{AccessRow: r, person: person, by: j.Invitation.Device, to: to, computer: true}
	return g, !warned && (len(earlier) > 0 || !f.isSetUp(invitation, to))
}

// timeToHear is how long an earlier computer must stay a member for its user to have seen a warning.
const timeToHear = 30 * day

// isSetUp reports whether an invitation is one of the founder's first, and opens none of the user's records.
func (f *finder) isSetUp(invitation command.AccessRow, to post) bool {
	founding := f.joins[f.sys.Founded.Device]
	if f.owner(invitation.Ref.Device) != f.owner(f.sys.Founded.Device) || invitation.Clock > founding.Clock+settingUp {
		return false
	}
	opens := to.roles.Has(core.RoleCoordinator) || to.roles.Has(core.RoleLead) && f.sameOrg(to.org, f.me.Org)
	if !opens || !f.me.Roles.Has(core.RoleLead) {
		return true
	}
	if f.firstArrival == nil {
		first, err := f.index.FirstArrival([]string{f.me.Org})
		f.firstArrival, f.err = &first, cmp.Or(f.err, err)
	}
	return *f.firstArrival == 0 || *f.firstArrival > invitation.Clock
}

// isAffected reports whether the user must hear of a grant. They need the role now and before the grant, but not at the
// time: whoever made it could have taken the role away for a while.
func (f *finder) isAffected(g grant, self bool) bool {
	gained := f.gained(g)
	hears := func(p post) bool {
		local := f.sameOrg(p.org, g.to.org)
		switch {
		case p.roles.Has(managers) && (self || gained.Has(trusted)):
			return true
		case p.roles.Has(core.RoleLead) && gained.Has(core.RoleCoordinator):
			return true
		case self:
			return local && p.roles.Has(trusted) && (gained.Has(trusted) || !f.sameOrg(g.was.org, g.to.org))
		}
		return local && (p.roles & gained).Has(trusted)
	}
	return hears(f.postNow(f.me.Person)) && slices.ContainsFunc(f.posts[f.me.Person], func(p post) bool { return p.from < g.Clock && hears(p) })
}

func (f *finder) selfAppointedWords(all []grant) (title, detail string) {
	first, last := all[0], all[len(all)-1]
	title = f.name(first.person) + " gave themselves a new role"
	if first.to.roles&^first.was.roles == 0 {
		title = f.name(first.person) + " moved themselves to " + f.orgName(first.to.org)
	}
	steps := someOf(len(all), func(i int) string { return when(i > 0, "then ") + "to " + f.postWords(all[i].to) })
	since := f.postSince(first.person, first.was, last.to)
	if len(all) > 1 && f.postNow(first.person).is(first.was) {
		since = hasBeenUndone
	}
	return title, sentences(happened(first.AccessRow), "They changed their own roles from "+f.postWords(first.was)+" "+steps+".", since,
		when(since != "", "They may have kept what they could see."), f.advice("this was not agreed"))
}

func (f *finder) accessGivenWords(all []grant) (title, detail string) {
	first := all[0]
	isUndone := func(g grant) bool {
		now := f.postNow(g.person)
		return g.computer && !f.isActive(g.Ref.Device) || !now.roles.Has(f.gained(g)&trusted) || now.is(g.was)
	}
	if len(all) > 1 {
		who := someOf(len(all), func(i int) string {
			g := all[i]
			return f.name(g.person) + " (" + when(g.computer, "new computer, ") + f.postWords(g.to) + when(isUndone(g), ", since undone") + ")"
		})
		return f.author(first.by) + " gave access to personal details " + plural.Of(len(all), "time"), sentences(
			"The first time was on "+first.Clock.Instant().String()+".", "Access was given to "+who+".", f.advice("you did not expect this"))
	}
	title = f.author(first.by) + " gave " + f.name(first.person) + " a new role"
	what, check := "They became "+f.postWords(first.to)+".", ""
	if first.computer {
		title = f.author(first.by) + " added a computer for " + f.name(first.person)
		what, check = "The computer was given access as "+f.postWords(first.to)+".", "Check with "+f.name(first.person)+" that it is theirs."
	}
	return title, sentences(happened(first.AccessRow), what, when(isUndone(first), hasBeenUndone), check, f.advice("you did not expect this"))
}

// findTeams finds outsiders who named themselves for the user's arrivals, or who chose a pastoral contact for them.
func (f *finder) findTeams() {
	if len(f.orgs) == 0 {
		return
	}
	changes := slices.DeleteFunc(f.keep(f.index.AboutArrivals(f.orgs)), func(r command.AccessRow) bool {
		named, ok := r.Fact.(*core.TeamNamed)
		if !ok || !f.isNews(r) || f.isMine(r) || !f.counts(r, core.RoleLead|core.RoleCoordinator) {
			return true
		}
		by := f.owner(r.Ref.Device)
		was, theirs := f.postBefore(by, r.Clock), f.postBefore(named.Person, r.Clock)
		isLead := func(p post) bool { return p.roles.Has(core.RoleLead) && f.sameOrg(p.org, r.Org) }
		return isLead(was) || isLead(theirs) || named.Person != by && named.Role != core.TeamPastoral
	})
	addGrouped(f, TeamChosen, changes, itself, f.teamWords)
}

func (f *finder) teamWords(all []command.AccessRow) (title, detail string) {
	var whom, roles []string
	var arrivals []core.ID
	by, stands := all[0].Ref.Device, 0
	for _, r := range all {
		named := r.Fact.(*core.TeamNamed)
		whom = with(whom, cmp.Or(when(named.Person == f.owner(by), "themselves"), f.name(named.Person)))
		roles, arrivals = with(roles, teamWords(named.Role)), with(arrivals, named.Arrival)
		if f.stillNamed(r, named) {
			stands++
		}
	}
	names := someOf(len(arrivals), func(i int) string { return f.arrivalName(arrivals[i]) })
	title = f.author(by) + " named " + someOf(len(whom), func(i int) string { return whom[i] }) + " as " + listOf(roles) + " for " +
		cmp.Or(when(len(arrivals) == 1, names), plural.Of(len(arrivals), "arrival"))
	return title, sentences(happened(all[0]), "They are not one of your trust’s leads.", when(len(arrivals) > 1, "The arrivals are "+names+"."),
		when(stands == 0, hasBeenUndone), when(stands > 0 && stands < len(all), "Some of this has since been undone."),
		when(stands > 0, "You can choose someone else on the arrival’s page."), f.advice("this was not agreed"))
}

func (f *finder) stillNamed(r command.AccessRow, named *core.TeamNamed) bool {
	a, err := f.view.Arrival(named.Arrival)
	if err != nil || r.Void {
		return false
	}
	if named.Role == core.TeamLead {
		return a.Lead() == named.Person
	}
	return a.Pastoral() == named.Person
}

func (f *finder) arrivalName(id core.ID) string {
	name, err := f.index.ArrivalName(id)
	f.err = cmp.Or(f.err, err)
	return name
}

func with[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
