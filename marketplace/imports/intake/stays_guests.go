package intake

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// identifies compares two people of one name by email address, or else by reference. known is false if it cannot.
func (p *person) identifies(o *person) (same, known bool) {
	emails, references := p.email != "" && o.email != "", p.reference != "" && o.reference != ""
	return emails && p.email == o.email || references && strings.EqualFold(p.reference, o.reference), emails || references
}

// onlyFromStays reports whether a record is as a list of stays made it, so that its landing is only a first night.
func onlyFromStays(v command.View, memory *reimport.Memory, arrival core.ID) bool {
	a, err := v.Arrival(arrival)
	return err == nil && memory.KindOf(a.Last) == oneStay
}

// byStay matches someone who landed before the stay that a list of stays recorded for them.
func (d *arrivalIndex) byStay(p *person) (int, bool) {
	return d.nearestWhere(p, func(i int) bool {
		o := &d.who[i]
		same, known := p.identifies(o)
		fits := p.org == o.org && (same || !known && p.at <= o.at) && p.within(o, sameJourney)
		return fits && core.MayLackTime(d.known[i].At) && d.fromStays(d.known[i].Arrival)
	})
}

func (l *stayList) findGuests(r *stayRow) {
	f, d, doubt := &r.Stay, l.arrivals, r.warn
	if f.Nights.To > l.today { // a wrong guess would leave someone without a bed
		doubt = func(format string, args ...any) { r.fail("name", format, args...) }
	}
	for i := range r.Guests {
		g := &r.Guests[i]
		personal := core.Personal{Given: g.Given, Family: g.Family, Email: g.Email, Reference: g.Reference}
		who, name := personOf(&personal, f.Org, core.InstantOf(f.Nights.From.Time()), [16]byte{}), spreadsheet.Short(nameOf(&personal))
		g.Key = l.idFor(l.tellApart(r.names[i], who), f)
		_, found := d.nearest(&who)
		switch {
		case found:
			g.Arrival = l.chooseArrival(r, &who, name, doubt)
		case slices.ContainsFunc(d.erased, func(i int) bool { had, _ := d.known[i].HadName(personal); return had }):
			g.Given, g.Family, g.Email, g.Reference = "", "", "", ""
			doubt("This guest’s details have been erased, so Settle cannot keep their name. Remove the name from your list.")
		case l.sealed[f.Org]:
			doubt("Only leads at %s can check whether this guest is already in Settle. Ask one of them to import the list.",
				command.OrgLabel(f.Org))
		}
	}
}

// tellApart adds a guest's details to their name if an earlier row has a different person of that name.
func (l *stayList) tellApart(name string, who person) string {
	first := l.named[name]
	if same, known := who.identifies(&first); known && !same {
		return name + " " + who.email + " " + who.reference
	}
	if first.email+first.reference == "" {
		l.named[name] = who
	}
	return name
}

// chooseArrival returns which of the arrivals with a guest's name they are. It returns zero for none, or if in doubt.
func (l *stayList) chooseArrival(r *stayRow, who *person, name string, doubt func(string, ...any)) core.ID {
	const howToTell = " Add a “Guest email” column, or record this stay on the Bookings page."
	d := l.arrivals
	nearest := func(identified bool, except int) (int, bool) {
		return d.nearestWhere(who, func(i int) bool {
			same, known := who.identifies(&d.who[i])
			return d.who[i].org == who.org && same == identified && known == identified && d.keptOf(i) != except
		})
	}
	if at, found := nearest(true, -1); found {
		return d.known[d.keptOf(at)].Arrival
	}
	at, found := nearest(false, -1)
	if !found {
		r.warn("The arrival called “%s” has a different email address or reference, so Settle has treated them as 2 people.", name)
		return core.ID{}
	}
	known := &d.known[d.keptOf(at)]
	switch other, twice := nearest(false, d.keptOf(at)); {
	case twice && distance(who, &d.who[other]) <= distance(who, &d.who[at])+sameFlight:
		doubt("Settle has more than one arrival called “%s”, and cannot tell who this guest is."+howToTell, name)
		return core.ID{}
	case who.at+sameFlight < d.who[at].at && !onlyFromStays(l.view, l.plan.memory, known.Arrival):
		doubt("The arrival called “%s” lands on %s, long after this stay starts, so may be someone else."+howToTell,
			name, known.At.Date().Long())
		return core.ID{}
	case !who.within(&d.who[at], sameJourney) || !slices.Equal(who.words, d.who[at].words):
		r.warn("Settle has assumed that “%s” is the arrival “%s, %s”. Check that this is right.",
			name, nameOf(&known.Personal), known.At.Date().Long())
	}
	return known.Arrival
}
