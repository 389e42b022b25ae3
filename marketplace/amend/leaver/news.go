package leaver

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// News tells the user of a departure that affects them. It stays until they mark it as read.
type News struct {
	Ref           core.Ref // of the statement
	Title, Detail string
	Contact       core.ID // the new contact, if Detail does not have their number
}

// newsDays is long, because many hosts rarely open Settle.
const newsDays = 90

// Recent is the departures that hosts and volunteers may not have heard of.
type Recent struct {
	d   *desk
	all []departure
}

// RecentOf reads them.
func RecentOf(v command.View) (Recent, error) {
	d := newDesk(v)
	all := d.departures(core.ID{}, core.InstantOf(v.Now().AddDate(0, 0, -newsDays)))
	return Recent{d, all}, d.err
}

// ContactFor returns the new contact for a request that was made before its lead, or its arrival's, left. Person is
// zero if there is none.
func (r Recent) ContactFor(lead, arrival core.ID, org string, asked core.Instant) (Contact, error) {
	for _, x := range slices.Backward(r.all) {
		if x.affects(command.OpenAgreement{Lead: lead, Arrival: arrival, Asked: asked}) {
			c := r.d.contactFor(x.Person, org)
			return c, r.d.err
		}
	}
	return Contact{}, nil
}

func (x departure) affects(g command.OpenAgreement) bool {
	return g.Lead == x.Person || g.Asked <= x.Clock.Instant() && slices.Contains(x.Arrivals, g.Arrival)
}

// NewsFor returns what the user has not read yet.
func NewsFor(v command.View) (all []News, _ error) {
	r, err := RecentOf(v)
	if err != nil || len(r.all) == 0 {
		return nil, err
	}
	d := r.d
	read, mine := d.read(), keep[[]command.OpenAgreement](d)(d.index.AgreementsOf(d.me.Person))
	orgs := members.AffairsOf(v).Orgs
	for i, x := range r.all {
		replaced := slices.ContainsFunc(r.all[i+1:], func(later departure) bool { return later.Person == x.Person })
		if read[x.Ref] || replaced {
			continue
		}
		title, detail, contact := d.newsOfWork(x, mine)
		if guests := d.newsOfGuests(x, orgs); guests != "" {
			detail = strings.TrimSpace(detail + " " + guests)
		}
		if detail != "" {
			all = append(all, News{x.Ref, title, detail, contact})
		}
	}
	return all, d.err
}

// read returns the changes that the user has marked as read, on any of their computers.
func (d *desk) read() map[core.Ref]bool {
	read := map[core.Ref]bool{}
	for _, r := range keep[[]command.AccessRow](d)(d.index.Stated(core.AccessRead{}.Kind(), core.ID{})) {
		if by := d.sys.Devices[r.Ref.Device]; by != nil && by.Person == d.me.Person {
			for _, ref := range r.Fact.(*core.AccessRead).Changes {
				read[ref] = true
			}
		}
	}
	return read
}

// newsOfWork is for the successor, and for hosts and volunteers who have a new contact.
func (d *desk) newsOfWork(x departure, mine []command.OpenAgreement) (title, detail string, withoutPhone core.ID) {
	name := d.name(x.Person)
	if x.Successor == d.me.Person {
		return "You have taken over from " + name + ", who has left", d.inherited(x), withoutPhone
	}
	for _, g := range mine {
		if g.Person != d.me.Person || !x.affects(g) {
			continue
		}
		if c := d.contactFor(x.Person, g.GuestOrg); !c.Person.IsZero() {
			if c.Phone == "" {
				withoutPhone = c.Person
			}
			return name + " has left, and your contact is now " + d.name(c.Person),
				"Your arrangements have not changed. If you have a question, contact " + withPhone(d.name(c.Person), c.Phone) + ".", withoutPhone
		}
	}
	return name + " has left", "", withoutPhone
}

// inherited describes a successor's work as it is now.
func (d *desk) inherited(x departure) string {
	arrivals := keep[[]command.OpenArrival](d)(d.index.ArrivalsOf(d.me.Person))
	led := countIf(arrivals, func(a command.OpenArrival) bool {
		return a.Lead == d.me.Person && slices.Contains(x.Arrivals, a.ID)
	})
	supported := countIf(arrivals, func(a command.OpenArrival) bool { return a.Pastoral == d.me.Person })
	requested := countIf(keep[[]command.OpenAgreement](d)(d.index.AgreementsOf(x.Person)), func(g command.OpenAgreement) bool {
		return g.Lead == x.Person && d.canLead(d.me.Person, g.GuestOrg)
	})
	var kept int
	for _, k := range keep[[]command.KeptRecords](d)(d.index.KeptOn(d.activeComputersOf(d.me.Person))) {
		kept += len(k.Rooms) + len(k.Offers)
	}
	var said []string
	leaver := d.name(x.Person)
	say := func(n int, sentence string) {
		if n > 0 {
			said = append(said, sentence)
		}
	}
	say(led, "You are responsible for "+plural.Of(led, "more arrival")+".")
	say(requested, "You are the contact for "+plural.Count(requested, "request or booking", "requests and bookings")+" that "+leaver+" made.")
	say(supported, "You now give pastoral support to "+plural.Of(supported, "arrival")+" in total.")
	say(kept, "Your computer now manages "+plural.Count(kept, "room calendar or offer", "room calendars and offers")+", so open Settle regularly.")
	say(led+supported, "Any packs that name "+leaver+" need to be sent again.")
	if phone := d.phoneForPacks(x); phone != "" {
		say(led+supported, "New packs give your number as "+phone+".")
	} else {
		say(led+supported, "To put your phone number in new packs, add it to your name on each arrival’s page.")
	}
	if said == nil {
		return "They had no arrivals or open bookings."
	}
	return strings.Join(said, " ")
}

// newsOfGuests is for the leads whose arrivals were relying on a host or volunteer who has left, however far ahead.
func (d *desk) newsOfGuests(x departure, orgs []string) string {
	if len(orgs) == 0 {
		return ""
	}
	n := countIf(keep[[]command.OpenAgreement](d)(d.index.AgreementsOf(x.Person)), func(g command.OpenAgreement) bool {
		return g.Person == x.Person && slices.Contains(orgs, g.GuestOrg)
	})
	if n == 0 {
		return ""
	}
	return "They are still the host or volunteer for " + plural.Count(n, "of your requests or bookings", "of your requests and bookings") +
		". Nothing has been cancelled. Ask them whether they can still help, or make other plans from the Arrivals page."
}
