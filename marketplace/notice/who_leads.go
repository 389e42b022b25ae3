package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// LeadChoice is who could be the lead that a host or volunteer deals with.
type LeadChoice struct {
	Helper core.ID // the host or volunteer
	Guest  core.ID
	Named  core.ID      // in the guest's row, which does not say whether they were named or only entered her
	Asked  core.ID      // who made the request
	Agreed core.Instant // when the helper accepted; it may be zero
}

// ChosenLead is the lead whom a host or volunteer deals with.
type ChosenLead struct {
	Person  core.ID      // zero if nobody is left
	Changed core.Instant // when it became this person, if that was since the plan was agreed
	Contact core.Ref     // the entry that says how the guest can contact them
}

// LeadOf prefers a lead who was named for the guest, then the one who asked, then whoever entered her. It passes over
// anyone who is no longer a lead, or whom the helper must not contact about the guest.
func (d *Desk) LeadOf(c LeadChoice) (lead ChosenLead) {
	preferred, atAgreement := []core.ID{c.Asked, c.Named}, c.Asked
	for _, e := range d.namingsOfLead(c) {
		naming := e.Fact.(*core.TeamNamed)
		preferred = []core.ID{c.Named, c.Asked}
		lead = ChosenLead{Changed: e.Clock.Instant()}
		if naming.Sealed {
			lead.Contact = e.Ref
		}
		if lead.Changed <= c.Agreed {
			atAgreement = cmp.Or(naming.Person, c.Asked)
		}
	}

	rule := d.keptAway()
	mayBeContacted := func(person core.ID) bool {
		isStillLead := !person.IsZero() && !d.Sys.HasLeft(person, core.RoleLead|core.RoleCoordinator)
		return isStillLead && !rule.HidesContact(c.Guest, person, c.Helper, d.Me)
	}
	if i := slices.IndexFunc(preferred, mayBeContacted); i >= 0 {
		lead.Person = preferred[i]
	}

	if lead.Person != c.Named {
		lead.Contact = core.Ref{}
	}
	lead.Changed = max(lead.Changed, c.Agreed)
	if c.Agreed.IsZero() || lead.Person == atAgreement {
		lead.Changed = 0
	}
	return lead
}

func (d *Desk) namingsOfLead(c LeadChoice) []*core.Entry {
	if c.Named.IsZero() {
		return nil
	}
	return slices.DeleteFunc(d.store.TeamChanges(c.Guest), func(e *core.Entry) bool {
		naming, ok := e.Fact.(*core.TeamNamed)
		return !ok || naming.Role != core.TeamLead
	})
}

// PhoneIn returns the entry with a lead's number: the one given for this guest, or else their own.
func (d *Desk) PhoneIn(lead ChosenLead) core.Ref {
	return cmp.Or(lead.Contact, d.contactChoices(lead.Person).AsLead().PhoneIn)
}

// recentLeavers returns [Scope.Leavers].
func (d *Desk) recentLeavers() (all []core.ID) {
	statements, err := d.View.Index().Left(core.ID{}, d.since+1)
	d.store.Keep(err)
	for _, e := range statements {
		if left, ok := e.Fact.(*core.MemberLeft); ok {
			all = slices.Concat(all, []core.ID{left.Person, left.Successor}, left.Arrivals)
		}
	}
	return slices.DeleteFunc(all, core.ID.IsZero)
}

// nameNewLeads names whoever has taken over from a lead who has left.
func (d *Desk) nameNewLeads(all []Agreement) {
	recent, err := leaver.RecentOf(d.View)
	d.store.Keep(err)
	for i := range all {
		g := &all[i]
		successor, err := recent.ContactFor(g.Lead, g.Arrival, g.GuestOrg, g.Since)
		if err == nil && successor.Person.IsZero() {
			successor, err = leaver.ContactFor(d.View, g.Lead, g.GuestOrg)
		}
		d.store.Keep(err)
		if !successor.Person.IsZero() {
			g.Lead, g.LeadPhone = successor.Person, successor.Phone
			g.LeadChanged = successor.Since
		}
	}
}

// replaceStoppedLeads names the guest's own lead, or nobody, instead of a lead who is kept from her.
func (d *Desk) replaceStoppedLeads(all []Agreement) {
	rule := d.keptAway()
	for i := range all {
		g := &all[i]
		if !rule.HidesContact(g.Arrival, g.Lead, g.Person, d.Me) {
			continue
		}
		named := d.store.Guest(g.Arrival).Lead
		g.Lead = d.LeadOf(LeadChoice{Helper: g.Person, Guest: g.Arrival, Named: named, Asked: g.Lead}).Person
		g.LeadPhone, g.LeadChanged = "", 0
	}
}

// newLeadNumbers returns when the lead's number changed, for each agreement with someone who cannot look it up in Settle.
func (d *Desk) newLeadNumbers() map[core.ID]core.Instant {
	changed := map[core.ID]core.Instant{}
	for _, person := range d.store.EditedLeads(d.since) {
		at := d.contactChoices(person).AsLead().PhoneSince.Instant()
		if at <= d.since {
			continue
		}
		for _, agreement := range d.relyingOnNumberOf(person) {
			changed[agreement] = at
		}
	}
	return changed
}

// relyingOnNumberOf returns the stays and matches of people without Settle whose number for a lead follows the lead's record.
func (d *Desk) relyingOnNumberOf(person core.ID) (agreements []core.ID) {
	history := d.contactHistory(person)
	if !history.HasChanges() {
		return nil
	}
	for _, led := range d.store.LedBy(person) {
		if d.Sys.Reachable(led.Helper) {
			continue
		}
		lead := d.LeadOf(led.LeadChoice)
		entered := d.opened(lead.Contact)[core.FieldPhone]
		followsRecord := lead.Contact.IsZero() || history.Current(entered) != entered
		if lead.Person == person && followsRecord {
			agreements = append(agreements, led.ID)
		}
	}
	return agreements
}

// addLeadsNumber adds the lead's work number, if the user can read it, for a draft.
func (d *Desk) addLeadsNumber(g *Agreement) {
	contact, err := members.ContactOf(d.View, g.Lead)
	d.store.Keep(err)
	g.LeadsOwnNumber = cmp.Or(contact.AsLead().Phone, g.LeadPhone)
	if g.LeadsOwnNumber == "" && g.Lead == d.Me.Person {
		g.LeadsOwnNumber = d.store.UsualLeadPhone()
	}
}
