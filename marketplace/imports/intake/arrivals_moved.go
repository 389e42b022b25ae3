package intake

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// A person can change trust. A list that gives their reference under another trust moves them. Any other sign of it
// names the row, so that two trusts do not each look for a bed.

// otherTrusts is what an import may know of arrivals who are not at a row's organisation.
type otherTrusts struct {
	moved    map[core.ID]*core.Arrival
	gone     []departure            // for a lead, who can no longer read their records
	landings []command.OtherLanding // likewise
}

// departure is someone who moved away, as their former leads knew them.
type departure struct {
	person
	now string // their organisation
}

func readOtherTrusts(ctx context.Context, store Store, rows []row) (*otherTrusts, error) {
	x := &otherTrusts{moved: map[core.ID]*core.Arrival{}}
	var instants []core.Instant
	for i := range rows {
		instants = append(instants, rows[i].command.(imports.ImportArrival).Facts.At)
	}
	_, err := store.Do(ctx, inspection(func(v command.View) error {
		if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
			return nil
		}
		ids, err := v.Index().Moved()
		for _, id := range ids {
			if err := x.readMoved(v, id); err != nil {
				return err
			}
		}
		if err == nil && !v.Actor().Roles.Has(core.RoleCoordinator) {
			x.landings, err = v.Index().LandingElsewhere(instants)
		}
		return err
	}))
	if ctx.Err() != nil {
		return nil, stopped(ctx.Err())
	}
	return x, err
}

func (x *otherTrusts) readMoved(v command.View, id core.ID) error {
	a, err := v.Arrival(id)
	if err != nil {
		return err
	}
	x.moved[id] = a
	for _, former := range a.Former {
		if v.Actor().Speaks(a.Facts.Org) || !v.Actor().Speaks(former.Org) {
			continue
		}
		opened, err := v.Opened(former.Last)
		if err != nil {
			return err
		}
		was := guests.PersonalOf(opened)
		x.gone = append(x.gone, departure{personOf(&was, former.Org, a.Facts.At, a.Facts.Import), a.Facts.Org})
	}
	return nil
}

// byListedReference matches the same reference and name under another organisation, whose import key differs.
func (d *arrivalIndex) byListedReference(p *person) (int, bool) {
	if p.reference == "" || p.key == [16]byte{} {
		return 0, false
	}
	return d.nearestWhere(p, func(i int) bool {
		o := &d.who[i]
		return o.reference == p.reference && o.key != p.key && !d.known[i].Closed && p.within(o, sameJourney)
	})
}

// isProbably reports whether a row is about someone at another organisation, by the tests that apply within one.
func (p *person) isProbably(o *person) bool {
	others := p.email != "" && o.email != "" || p.phone != "" && o.phone != ""
	return p.sameContact(o) && p.similarName(o) && p.within(o, sameJourney) ||
		p.sameName(o) && p.within(o, sameFlight) && (!others || p.at == o.at)
}

// probablyElsewhere returns the open arrival at another organisation whom an unmatched row is probably about.
func (d *arrivalIndex) probablyElsewhere(p *person) (int, bool) {
	fits := func(i int) bool { return p.org != d.who[i].org && !d.known[i].Closed && p.isProbably(&d.who[i]) }
	if i, ok := d.emails[p.email]; ok && !d.taken[i] && fits(i) {
		return i, true
	}
	if i, ok := d.phones[p.phone]; ok && !d.taken[i] && fits(i) {
		return i, true
	}
	return d.nearestWhere(p, fits)
}

// whyNotMatched refuses a matched row that would undo a move. A list does not say how old it is.
func (x *otherTrusts) whyNotMatched(c *imports.ImportArrival, known *amend.KnownArrival) string {
	if a := x.moved[known.Arrival]; a != nil && a.WasAt(c.Facts.Org) {
		return hasMovedTo(nameOf(&known.Personal), c.Facts.Org, a.Facts.Org)
	}
	return ""
}

// whyNotNew refuses an unmatched row about someone who is at another organisation.
func (x *otherTrusts) whyNotNew(d *arrivalIndex, p *person, c *imports.ImportArrival) string {
	name := nameOf(&c.Personal)
	for i := range x.gone {
		o := &x.gone[i]
		sameKey := p.key == o.key && p.key != [16]byte{} && p.sameName(&o.person)
		if p.org == o.org && (sameKey || p.isProbably(&o.person) || p.sameName(&o.person) && p.within(&o.person, sameJourney)) {
			return hasMovedTo(name, p.org, o.now)
		}
	}
	i, ok := d.nearestWhere(p, func(i int) bool {
		a := x.moved[d.known[i].Arrival]
		return a != nil && a.WasAt(p.org) && p.within(&d.who[i], sameJourney)
	})
	if ok {
		return hasMovedTo(name, p.org, d.known[i].Org)
	}
	if i, ok = d.probablyElsewhere(p); !ok {
		return ""
	}
	return fmt.Sprintf("%s may already be in Settle at %s, landing on %s. If they have changed trust, move that record, then import "+
		"this list again. If this is someone else, add them on the Arrivals page.",
		spreadsheet.Short(name), command.OrgLabel(d.known[i].Org), d.known[i].At.Date().Long())
}

func hasMovedTo(name, from, to string) string {
	return fmt.Sprintf("%s has moved from %s to %s, so Settle has not used this row. Correct or delete the row. "+
		"If they are coming back, ask their new lead or a coordinator to move their record.",
		spreadsheet.Short(name), command.OrgLabel(from), command.OrgLabel(to))
}

// mayBeElsewhere returns the organisation of an arrival whom this computer cannot read, and who has the landing of a new
// row. Each arrival is used once. A list without times needs the same reference too.
func (x *otherTrusts) mayBeElsewhere(c *imports.ImportArrival) (org string) {
	i := slices.IndexFunc(x.landings, func(l command.OtherLanding) bool {
		if l.At != c.Facts.At || l.Group != core.PlainGroup(c.Facts.Group) {
			return false
		}
		sameReference := l.Import != [16]byte{} && l.Import == importKey(core.AggregateArrival, "", l.Org, c.Personal.Reference)
		return sameReference || !c.DayOnly && (l.Airport == c.Facts.Airport || l.Airport == "" || c.Facts.Airport == "")
	})
	if i >= 0 {
		org = x.landings[i].Org
		x.landings = slices.Delete(x.landings, i, i+1)
	}
	return org
}

// sharedLanding is a new row that lands with someone at another organisation.
type sharedLanding struct {
	source    *Row
	name, org string
}

// remarkOnSharedLandings names a few rows one by one. Many are more likely to be two groups on one flight.
func (p *Plan) remarkOnSharedLandings(all []sharedLanding) {
	const (
		few    = 3
		advice = "Settle cannot compare the names. If someone has changed trust, ask their old lead to move their record instead."
	)
	var lines []string
	for _, x := range all {
		if lines = append(lines, strconv.Itoa(x.source.Line)); len(all) <= few {
			p.remark(x.source, fmt.Sprintf("%s lands at the same time as someone in the same staff group at %s. %s",
				spreadsheet.Short(x.name), command.OrgLabel(x.org), advice))
		}
	}
	if len(all) > few {
		p.Remarks = append(p.Remarks, Remark{Text: "The people on lines " + plural.And(lines) +
			" land at the same time as people in the same staff group at another trust. " + advice})
	}
}
