package leaver

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/progress/recorded"
)

// Choices is what to ask before recording that someone has left.
type Choices struct {
	Obstacle       string // why it cannot be done yet; usually empty
	NeedsSuccessor bool
	Successors     []core.ID // who could take over, in no order; empty if there is nothing to take over
}

// ChoicesFor returns who could take over from a person.
func ChoicesFor(v command.View, person core.ID) (Choices, error) {
	d := newDesk(v)
	w, err := d.workOf(person)
	if err != nil {
		return Choices{}, err
	}
	if err := d.refuseRemoval(w); err != nil {
		return Choices{Obstacle: core.Sentence(err)}, nil
	}
	c := Choices{NeedsSuccessor: w.needsSuccessor() && w.handedTo.IsZero()}
	leads := w.person.Roles.Has(core.RoleLead | core.RoleCoordinator)
	if !w.handedTo.IsZero() || !w.needsSuccessor() && !leads && len(w.pledges) == 0 {
		return c, nil
	}
	for id := range d.sys.Persons {
		if id != person && d.canTakeOver(w, id) && command.RefuseStopped(v, id, "successor") == nil {
			c.Successors = append(c.Successors, id)
		}
	}
	if c.NeedsSuccessor && len(c.Successors) == 0 {
		c.Obstacle = "Nobody can take over yet. First make someone a recruitment lead at " + d.orgName(w.person.Org) + "."
	}
	return c, d.err
}

// Plan is what recording a departure will do. It names no arrival.
type Plan struct {
	Name     string
	Steps    []string // empty if it has all been done before
	Warnings []string // what people must still do
}

// PlanOf describes a command, or returns its refusal.
func PlanOf(v command.View, c Leave) (Plan, error) {
	if _, err := c.Decide(v); err != nil {
		return Plan{}, err
	}
	d := newDesk(v)
	w, err := d.workOf(c.Person)
	if err != nil {
		return Plan{}, err
	}
	p := planner{desk: d, work: w, Leave: c, Plan: Plan{Name: w.name}}
	p.addAccess()
	if !w.recorded || !c.Successor.IsZero() && c.Successor != w.handedTo {
		p.addHandover()
		p.addCalendars()
		p.addOwnOffers()
		p.addOtherRoles()
	}
	return p.Plan, d.err
}

type planner struct {
	*desk
	*work
	Leave
	Plan
}

func (p *planner) step(applies bool, format string, args ...any) {
	if applies {
		p.Steps = append(p.Steps, fmt.Sprintf(format, args...))
	}
}

func (p *planner) warn(applies bool, format string, args ...any) {
	if applies {
		p.Warnings = append(p.Warnings, fmt.Sprintf(format, args...))
	}
}

// some counts arrivals or bookings only for a user who may see them.
func (p *planner) some(n int, one, many string) string {
	if !visibility.Stays.OpenTo(p.me.Roles) {
		return "their " + many
	}
	return plural.Count(n, one, many)
}

func (p *planner) addAccess() {
	p.step(len(p.computers) > 0, "Settle will remove %s. The work that they have already shared will be kept.",
		plural.Of(len(p.computers), "computer"))
	p.step(p.person.Roles != 0, "Settle will remove all their roles.")
	p.step(len(p.invitations) > 0, "Settle will withdraw %s.", plural.Of(len(p.invitations), "unused invitation"))
	p.step(!p.recorded, "The access log will show that they have left.")
	p.warn(p.person.Roles.Has(core.RoleRegistrar), "If they have the recovery file, or know where it is kept, get it from them now. "+
		"No backup opens on a new computer without it.")
}

func countIf[T any](all []T, wanted func(T) bool) (n int) {
	for _, x := range all {
		if wanted(x) {
			n++
		}
	}
	return n
}

func (p *planner) addHandover() {
	if p.Successor.IsZero() {
		return
	}
	to := p.desk.name(p.Successor)
	led := countIf(p.led, func(a command.OpenArrival) bool { return p.canLead(p.Successor, a.Org) })
	supported := countIf(p.supported, func(a command.OpenArrival) bool { return p.canSupport(p.Successor, p.me.Person, a.Org) })
	requested := countIf(p.requested, func(g command.OpenAgreement) bool { return p.canLead(p.Successor, g.GuestOrg) })
	pledges := countIf(p.pledges, func(x recorded.Pledge) bool { return p.sys.MayOwnPledge(p.Successor, x.Org, p.today) })
	p.step(led > 0, "%s will be responsible for %s.", to, p.some(led, "arrival", "arrivals"))
	p.step(supported > 0, "%s will give pastoral support to %s.", to, p.some(supported, "arrival", "arrivals"))
	p.step(requested > 0, "%s will be the contact for %s.", to, p.some(requested, "request or booking", "requests and bookings"))
	p.step(pledges > 0, "%s will own %s.", to, plural.Of(pledges, "open pledge"))
	p.step(led+requested > 0, "Hosts and volunteers who are expecting a guest will be told to contact %s.", withPhone(to, p.Phone))
	p.step(led+supported > 0, "New packs will name %s. Packs that have already been sent will be marked as out of date.", to)
	p.step(true, "%s will be told on their Home page.", to)
	p.warn(led+supported+pledges > 0 && !p.me.Roles.Has(core.RoleCoordinator) && !p.canLead(p.me.Person, p.person.Org),
		"Arrivals and pledges will move after a lead at their trust, or %s, has opened Settle.", to)
	recorded := keep[members.ContactDetails](p.desk)(members.ContactChoicesOf(p.View, p.Successor)).AsLead().PhoneIn
	p.warn(led+requested > 0 && p.Phone == "" && recorded.IsZero(), "Settle has no phone number for %s, so hosts and new packs "+
		"will only get a name.", to)
	p.warn(led < len(p.led) || supported < len(p.supported), "%s cannot take over the arrivals at other trusts. "+
		"Those trusts’ leads will be asked to choose someone.", to)
	p.warn(slices.ContainsFunc(slices.Concat(p.led, p.supported), p.isFromMergedTrust), "%s cannot read the details of arrivals who were "+
		"entered before the trusts merged. A coordinator must open each arrival and select “Move to another trust”. Notes do not move.", to)
}

// isFromMergedTrust reports whether the successor takes over an arrival whose details are sealed for another trust.
func (p *planner) isFromMergedTrust(a command.OpenArrival) bool {
	successor := p.actor(p.Successor)
	return successor.Org != a.Org && !successor.Roles.Has(core.RoleCoordinator) && p.canLead(p.Successor, a.Org)
}

func withPhone(name, phone string) string {
	if phone == "" {
		return name
	}
	return name + " on " + phone
}

func (p *planner) addCalendars() {
	what := plural.Of(p.calendars, "room calendar")
	switch {
	case p.calendars+p.offers == 0:
		return
	case p.calendars == 0:
		what = plural.Count(p.offers, "offer of help", "offers of help")
	case p.offers > 0:
		what += " and " + plural.Count(p.offers, "offer of help", "offers of help")
	}
	registrar, to := p.me.Roles.Has(core.RoleRegistrar), "A registrar’s computer"
	if len(p.activeComputersOf(p.Successor)) > 0 {
		to = p.desk.name(p.Successor) + "’s computer"
	} else if registrar {
		to = "This computer"
	}
	p.step(true, "%s will manage %s.", to, what)
	p.warn(!registrar, "Calendars and offers will move after a Settle registrar (who manages access) has opened Settle.")
}

func (p *planner) addOwnOffers() {
	offers := p.person.Roles.Has(core.RoleHost | core.RoleVolunteer)
	p.step(offers, "Any rooms or help that they offered will be hidden from searches.")
	if visibility.Stays.OpenTo(p.me.Roles) {
		p.warn(len(p.agreed) > 0, "They are the host or volunteer for %s. Settle will not cancel anything. "+
			"The guests’ leads will be told, so that they can make other plans.", plural.Count(len(p.agreed), "request or booking", "requests or bookings"))
	} else {
		p.warn(offers, "Settle will not cancel any booking or help that they have agreed to. "+
			"The guests’ leads will be told, so that they can make other plans.")
	}
}

func (p *planner) addOtherRoles() {
	roles := p.person.Roles
	p.warn(roles.Has(core.RoleGuardian), "Settle cannot pass on any concerns that they hold as a guardian. "+
		"If you can, ask them to hand these over first. Otherwise each writer will be asked to choose another guardian.")
	p.warn(p.isLast(p.person, core.RoleGuardian), "%s will have no guardian in Settle until you add one.", p.orgName(p.person.Org))
	p.warn(roles.Has(core.RoleLead|core.RoleCoordinator), "Any open incident that they own will go back to the "+
		"leads and coordinators who can read it.")
	p.warn(slices.Contains(p.computers, p.sys.NodeOf(p.person.Org, p.today).Device), "One of their computers is the trust’s "+
		"always-on computer. Emails will stop until a registrar chooses another.")
	now := core.InstantOf(p.Now())
	made := countIf(p.sys.Invitations, func(i core.Invitation) bool {
		return i.By == p.Person && i.Person != p.Person && i.StateAt(now) == core.InvitationOpen
	})
	p.warn(made > 0, "They created %s for other people. Check the list of invitations, and withdraw any that you did not expect.",
		plural.Of(made, "unused invitation"))
}
