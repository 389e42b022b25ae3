package pack

import (
	"context"
	"regexp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// A guest may need help because of a host, so a pack only gives a host under their room, or as a plan that the guest
// has to keep. It never says why, because the host may see it.

// readHosts lists the guest's hosts, and leaves them out of the help that has been read. offered is any other booking
// that the guest is being shown.
func (p *Pack) readHosts(ctx context.Context, from Source, offered ...core.ID) error {
	err := from.WithView(ctx, func(v command.View) (err error) {
		p.hosts, err = hostsOf(v, &p.Journey, offered)
		return err
	})
	if err != nil {
		return err
	}
	p.addHostsWorkDetails()
	p.leaveOutHosts()
	return nil
}

// addHostsWorkDetails adds the numbers and addresses that were entered for a host's other roles.
func (p *Pack) addHostsWorkDetails() {
	for _, m := range p.Journey.Team {
		if p.hosts.has(m.Person) {
			p.hosts.addContacts(m.Contact)
		}
	}
	for _, g := range p.Facts.SpeakUp {
		if p.hosts.has(g.Person) {
			p.hosts.addContacts(g.Phone)
		}
	}
	for _, h := range p.Arrival.Pairings {
		if p.hosts.has(h.VolunteerID) {
			p.hosts.addContacts(h.VolunteerPhone)
		}
	}
}

// leaveOutHosts covers every source of help but the guest's own team and volunteers. For those, see [Pack.isHost].
func (p *Pack) leaveOutHosts() {
	p.Facts.SpeakUp = without(p.Facts.SpeakUp, func(g members.Guardian) bool {
		return p.isHost(core.TeamMember{Person: g.Person, Name: g.Name, Contact: g.Phone + "\n" + g.Hours})
	})
	p.Facts.Guardians = without(p.Facts.Guardians, p.hosts.hasName)
	p.contacts = without(p.contacts, func(it directory.Item) bool {
		return p.hosts.areIn(it.Name, it.Description, it.Times, it.Address, it.Phone, it.Email)
	})
	p.worship = without(p.worship, func(o volunteers.OfferRow) bool {
		return p.hosts.has(o.Facts.Volunteer) || p.hosts.areIn(o.Title)
	})
	p.withdrawTextAboutHosts()
}

// withdrawTextAboutHosts takes out the whole text with its translations, because a name and its number may be on
// different lines or in another alphabet. The system's text or the usual one then applies.
func (p *Pack) withdrawTextAboutHosts() {
	words := slices.Clone(p.Facts.Words)
	isCurrent := func(w command.Paragraph) bool { return w == p.Facts.Words.Current(w.Org, w.Topic, w.Language) }
	for _, about := range p.Facts.Words {
		topic, _ := TopicOf(about.Topic)
		if topic.Page == pageNone || !isCurrent(about) || !p.leadsToHost(about.Text) {
			continue
		}
		p.withdrawn = append(p.withdrawn, topic)
		for i, w := range words {
			if w.Org == about.Org && w.Topic == about.Topic && isCurrent(w) {
				words[i].Text = ""
			}
		}
	}
	p.Facts.Words = words
}

// turnTo finds advice in a trust's own text that gives a role instead of a name.
var turnTo = [...]*regexp.Regexp{
	core.TeamLead:     regexp.MustCompile(turnToWords + `(recruitment )?lead\b`),
	core.TeamPastoral: regexp.MustCompile(turnToWords + `pastoral\b`),
}

const turnToWords = `(?i)\b(ask|tell|call|phone|ring|text|contact|email|to|with|or) (your|the) `

func (p *Pack) leadsToHost(text string) bool {
	for role, advice := range turnTo {
		if p.isHost(p.holderOf(core.TeamRole(role))) && advice.MatchString(text) {
			return true
		}
	}
	return p.hosts.areIn(text)
}

// isHost also goes by name, number and email address, because a contact can be typed in or have a second record.
func (p *Pack) isHost(m core.TeamMember) bool {
	return p.hosts.has(m.Person) || p.hosts.hasName(m.Name) || p.hosts.areIn(m.Name, m.Contact)
}

// leftOutAsHosts tells the lead what is not in the pack, which would otherwise look as if it had never been entered.
func (p *Pack) leftOutAsHosts() (all missingList) {
	for role, m := range p.Journey.Team {
		label := core.TeamRole(role).Label()
		all.add(m.Named && !m.Gone && !p.isUnsafe(m) && p.isHost(m), "host_as_contact", label,
			"The contact for “"+label+"” has the name or contact details of one of their hosts, so the pack leaves them out. "+
				"Choose someone else.")
	}
	for _, t := range Topics {
		all.add(slices.Contains(p.withdrawn, t), "host_in_text", t.Heading,
			"The pack leaves out the text for “"+t.Heading+"”, because it would send them to one of their hosts. "+
				"Give another contact in the pack text.")
	}
	return all
}

// without leaves the original as it is, because queries may share it.
func without[T any](all []T, unwanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), unwanted)
}
