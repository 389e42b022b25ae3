package notice

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/safety"
)

// Mailing is what a node needs to know before it writes anyone's emails.
type Mailing struct {
	Began   core.Instant         // when the trust first had a relay
	overTLS *safety.KeptAwayRule // nil unless emails may name guests
}

// Mailing takes when this node first had a relay. It goes back to the trust's first email, so that a new node sends what
// its predecessor left.
func (d *Desk) Mailing(began core.Instant, isOverTLS bool) Mailing {
	m := Mailing{Began: began}
	if first, found := d.store.FirstEmail(); found {
		m.Began = min(first, began)
	}
	if isOverTLS && len(d.mailDomains(d.Me.Org).Domains) > 0 {
		m.overTLS = d.keptAway()
	}
	return m
}

// DueEmails returns what the node must send now about its trust's bookings and help.
func (d *Desk) DueEmails(m Mailing) []Email {
	d.overTLS = m.overTLS
	trusts := d.CodesOf(d.Me.Org)
	agreements := d.Agreements(trusts, core.ID{})
	notices := Of(agreements, d.Now)

	people := map[core.ID]*Recipient{}
	recipient := func(person core.ID) *Recipient {
		if people[person] == nil {
			people[person] = &Recipient{Reach: d.reach(person)}
		}
		return people[person]
	}
	for _, n := range notices {
		if n.State != Waiting {
			continue
		}
		d.addEmailTerms(n.Agreement)
		d.introduceByEmail(n.Agreement)
		d.addNoteByEmail(n.Agreement)
		r := recipient(n.Person)
		r.Notices = append(r.Notices, n)
	}
	for _, chore := range d.unsentChores(trusts, d.leadsChores(trusts, agreements, notices)) {
		r := recipient(chore.Key.Person)
		r.Chores = append(r.Chores, chore)
	}
	for _, prompt := range slices.Concat(d.reminders(trusts), d.messagePrompts(trusts, m.Began)) {
		r := recipient(prompt.Key.Person)
		r.Prompts = append(r.Prompts, prompt)
	}

	var all []Recipient
	for _, r := range people {
		all = append(all, *r)
	}
	emails, err := Emails(d.View, all, m.Began)
	d.store.Keep(err)
	return emails
}

// DueContactEmails returns the emails about recent changes of contact details at the node's trust.
func (d *Desk) DueContactEmails(m Mailing) (all []Email) {
	wasSent := func(key core.NoticeKey) bool { return len(d.given(key.About)) > 0 }
	for _, person := range d.store.EditedMembers(d.CodesOf(d.Me.Org), d.since) {
		emails, err := ContactEmails(d.View, person, m.Began, wasSent)
		d.store.Keep(err)
		all = append(all, emails...)
	}
	return all
}

// leadsChores counts the bookings to confirm and the calls to make. It leaves out the calls that this node's own emails
// are about to make unnecessary.
func (d *Desk) leadsChores(trusts []string, agreements []Agreement, notices []Notice) (all []Chore) {
	counts := map[core.TaskKind]int{}
	for i := range agreements {
		if g := &agreements[i]; g.Stage == Accepted && slices.Contains(trusts, g.GuestOrg) {
			counts[command.TaskConfirmBooking]++
		}
	}
	for _, n := range CallSheet(notices) {
		isAboutToBeMailed := n.State == Waiting && n.Node.Device == d.store.Device()
		if n.Call != "" && !isAboutToBeMailed {
			counts[TaskTelephone]++
		}
	}

	for id, member := range d.Sys.Persons {
		if d.Sys.HasLeft(id, core.RoleLead) || !slices.Contains(trusts, member.Org) {
			continue
		}
		for _, kind := range []core.TaskKind{command.TaskConfirmBooking, TaskTelephone} {
			if counts[kind] > 0 {
				all = append(all, Chore{Key: core.NoticeKey{Person: id, Kind: kind, About: id}, Count: counts[kind]})
			}
		}
	}
	return all
}

// unsentChores adds the chores of hosts to those of leads. It keeps them for the people who have had no digest today.
func (d *Desk) unsentChores(trusts []string, ofLeads []Chore) []Chore {
	if _, isDigestTime := DigestKey(core.ID{}, d.Now); !isDigestTime {
		return nil
	}
	all := append(d.store.HostChores(trusts), ofLeads...)
	var about []core.ID
	for _, c := range all {
		about = append(about, c.Key.About, c.Key.Person)
	}

	given, _ := d.givenAndTries(about)
	return slices.DeleteFunc(all, func(c Chore) bool {
		digest, _ := DigestKey(c.Key.Person, d.Now)
		return wasMailed(c.Key, given[c.Key.About]) || wasMailed(digest, given[digest.About])
	})
}

// reminders returns the unsent reminders for the hosts and drivers of some trusts.
func (d *Desk) reminders(trusts []string) (all []Prompt) {
	if !command.IsCivilHour(d.Now) {
		return nil
	}
	stays := slices.DeleteFunc(d.store.ImminentBookings(trusts), func(b BookingRow) bool { return b.IsSuspended || b.HostHasLeft })
	plans := append(d.stayPlans(stays), d.helpPlans(d.store.ImminentPickups(trusts))...)

	for _, p := range coming.Ahead(plans, d.Now) {
		p.Person = d.ToBeTold(p.Person)
		key, isDue := ReminderKey(&p, d.Now)
		if isDue && !wasMailed(key, d.given(key.About)) {
			all = append(all, d.reminder(&p))
		}
	}
	return all
}

func (d *Desk) reminder(p *coming.Plan) Prompt {
	d.describeOpenly(p, true)
	if p.IsStay() && p.Stay.Booking.IsZero() {
		p.Stay = nil
	}
	if p.IsStay() && d.isOnlyRoom(p.Room, p.Person) {
		p.RoomTitle = ""
	}
	reminder := Reminder(p, d.Now)
	if d.overTLS == nil {
		return reminder
	}

	found := d.Agreements([]string{p.GuestOrg}, p.ID)
	if len(found) == 0 {
		return reminder
	}
	d.addEmailTerms(&found[0])
	d.introduceByEmail(&found[0])
	return reminder.Introducing(&found[0])
}

// messagePrompts returns the unsent announcements of messages for the people of some trusts. Without a responsible lead,
// every lead gets one.
func (d *Desk) messagePrompts(trusts []string, began core.Instant) (all []Prompt) {
	unread := d.store.UnreadSince(d.since)
	if len(unread) == 0 {
		return nil
	}
	for id, member := range d.Sys.Persons {
		if !slices.Contains(trusts, member.Org) || !d.Sys.Reachable(id) {
			continue
		}
		var theirs []command.UnreadMessage
		for _, m := range unread {
			var leads []string
			if m.Lead.IsZero() && d.isLead(id) {
				leads = trusts
			}
			if m.IsFor(id, leads) {
				theirs = append(theirs, m)
			}
		}
		all = append(all, MessagePrompts(id, theirs, began, d.Now)...)
	}
	return slices.DeleteFunc(all, func(p Prompt) bool { return wasMailed(p.Key, d.given(p.Key.About)) })
}
