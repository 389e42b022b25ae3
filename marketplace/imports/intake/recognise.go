package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// recognise matches rows to stored records and sets the ids in their commands. It returns the rows for the dry run.
func (p *Plan) recognise(ctx context.Context, store Store, rows []row) ([]row, error) {
	if len(rows) == 0 {
		return rows, nil
	}
	switch rows[0].command.(type) {
	case imports.ImportArrival:
		known, err := store.KnownArrivals(ctx)
		if err != nil {
			return nil, err
		}
		others, err := readOtherTrusts(ctx, store, rows)
		if err != nil {
			return nil, err
		}
		d := indexArrivals(known)
		p.arrivals = d
		d.fromStays = func(arrival core.ID) (only bool) {
			if err == nil {
				err = inspect(ctx, store, func(v command.View) error {
					only = onlyFromStays(v, p.memory, arrival)
					return nil
				})
			}
			return only
		}
		d.isSame = func(i int, who *person) (same bool) {
			if err == nil {
				err = inspect(ctx, store, func(v command.View) (err error) {
					same, err = hadName(v, known[i].Arrival, who)
					return err
				})
			}
			other := OtherName{who.line, spreadsheet.Short(who.name), spreadsheet.Short(nameOf(&known[i].Personal))}
			if !same && !slices.Contains(p.OtherNames, other) {
				p.OtherNames = append(p.OtherNames, other)
			}
			return same || p.Reading.samePersonAnswer(who.line) == "yes"
		}
		rows = p.recogniseArrivals(d, others, rows)
		return rows, err
	case imports.ImportRoom:
		if err := p.followMergedHosts(ctx, store, rows); err != nil {
			return nil, err
		}
		return rows, p.recogniseRooms(ctx, store, rows)
	case imports.ImportOffer:
		return rows, recogniseOffers(ctx, store, rows)
	}
	return rows, nil
}

func (p *Plan) recogniseArrivals(d *arrivalIndex, others *otherTrusts, rows []row) []row {
	known := d.known
	people := make([]person, len(rows))
	for i := range rows {
		c := rows[i].command.(imports.ImportArrival)
		people[i] = personOf(&c.Personal, c.Facts.Org, c.Facts.At, c.Facts.Import)
		people[i].line, people[i].name = rows[i].source.Line, nameOf(&c.Personal)
		if guest := rows[i].source.tracked; guest != nil {
			people[i].anyDay = guest.landing.IsZero() // her first night only stands in for it
		}
		people[i].oldOrg = p.oldTrustOf(&rows[i], "trust_ods", c.Facts.Org)
	}
	dropShared(people)
	found, record := make([]bool, len(rows)), make([]int, len(rows))
	for _, rule := range arrivalRules {
		for i := range rows {
			if found[i] {
				continue
			}
			k, ok := rule(d, &people[i])
			if !ok && people[i].oldOrg != "" {
				k, ok = rule(d, people[i].beforeMerger())
			}
			if ok && !d.taken[k] {
				d.taken[k], found[i], record[i] = true, true, k
				d.byLine[people[i].line] = k
				c := rows[i].command.(imports.ImportArrival)
				c.Arrival = known[k].Arrival
				if known[d.keptOf(k)].Org == people[i].oldOrg {
					c.Facts.Org = people[i].oldOrg
				}
				keepBetter(&c, &known[k], &people[i], &d.who[k])
				rows[i].command = c
			}
		}
	}
	sealed := map[string]bool{}
	for i := range known {
		sealed[known[i].Org] = sealed[known[i].Org] || known[i].Sealed && !known[i].Closed
	}
	tried := rows[:0]
	var shared []sharedLanding
	for i, r := range rows {
		c := r.command.(imports.ImportArrival)
		var elsewhere string
		if found[i] {
			elsewhere = others.whyNotMatched(&c, &known[d.keptOf(record[i])])
		} else {
			elsewhere = others.whyNotNew(d, &people[i], &c)
		}
		switch {
		case elsewhere != "":
			p.reject(r.source, "trust_ods", core.Refused, elsewhere)
			continue
		case found[i] && !d.claimKept(record[i]):
			p.Unchanged++
			p.remark(r.source, "This person is in the list twice, and their 2 records in Settle have already been merged. "+
				"Settle has used the other row for this person.")
			continue
		case found[i]:
		case d.wasErased(&people[i], &c), people[i].oldOrg != "" && d.wasErased(people[i].beforeMerger(), &c):
			p.leaveOutErased(r.source)
			continue
		case p.askIfSame(d, r.source, &people[i]):
			continue
		case sealed[c.Facts.Org] && c.Facts.Import == [16]byte{}:
			p.reject(r.source, "ref", core.NotAllowed, fmt.Sprintf("Settle cannot check for duplicates, because "+
				"only leads at %s can see the names of their arrivals. If you have just joined them, share changes with a coordinator "+
				"first. Otherwise ask one of those leads to import this list, or add a “Candidate ID” column.", c.Facts.Org))
			continue
		default:
			r.alike = d.alike(&people[i])
			if org := others.mayBeElsewhere(&c); org != "" {
				shared = append(shared, sharedLanding{r.source, cmp.Or(nameOf(&c.Personal), "This person"), org})
			}
			if _, ok := d.keys[c.Facts.Import]; ok {
				c.Facts.Import = [16]byte{} // it is somebody else's
				r.command = c
			}
		}
		tried = append(tried, r)
	}
	p.remarkOnSharedLandings(shared)
	return tried
}

// keptOf returns the position of the record that stands for one.
func (d *arrivalIndex) keptOf(record int) int {
	if kept, joined := d.keptAs[record]; joined {
		return kept
	}
	return record
}

// claimKept reports whether a row that matched a record may update the person. It may not if the record was joined to
// one that another row updates.
func (d *arrivalIndex) claimKept(record int) bool {
	kept, joined := d.keptAs[record]
	if !joined {
		return true
	}
	free := !d.taken[kept] || d.known[kept].Erased
	d.taken[kept] = true
	return free
}

// leaveOutErased does not quote the row, so that the person's name is not repeated in a report.
func (p *Plan) leaveOutErased(r *Row) {
	p.LeftOut = append(p.LeftOut, LeftOut{Line: r.Line, Why: "erased on request"})
	slices.SortFunc(p.LeftOut, func(a, b LeftOut) int { return a.Line - b.Line })
	p.Remarks = slices.DeleteFunc(p.Remarks, func(x Remark) bool { return x.Line == r.Line })
	p.remark(r, "This row was left out because it matches a person whose details were erased. "+
		"Delete the row from your list. If they are still coming, or this is someone else, add them on the Arrivals page.")
}

// keepBetter clears a row's values if the stored ones are better: the reference from another list, a middle name, the
// order of names, mixed case or accents.
func keepBetter(c *imports.ImportArrival, known *amend.KnownArrival, row, here *person) {
	is, was := &c.Personal, &known.Personal
	if was.Reference != "" && c.Facts.Import != known.Import || is.Reference == known.Arrival.String() {
		is.Reference = ""
	}
	if len(row.words) == 0 || sharedWords(row.words, here.words) < len(row.words) {
		return
	}
	name := nameOf(is)
	plain := name == strings.ToUpper(name) || name == strings.ToLower(name) || len(name) < len(nameOf(was)) // a letter with an accent has two bytes
	if len(row.words) < len(here.words) || !slices.Equal(row.given, here.given) || plain {
		is.Given, is.Family = "", ""
	}
}

// Alike is a new arrival who may be the same person as a stored one. The user decides, and [amend.SamePerson]
// merges the two after the import.
type Alike struct {
	Line    int
	Name    string             // of the row
	Known   amend.KnownArrival // the stored arrival
	Arrival core.ID            // the new arrival, once the plan is applied
	command int
}

// String says it in a sentence.
func (a Alike) String() string {
	return fmt.Sprintf("%s may be the same person as %s, whose arrival date is %s. If so, merge the 2 records after the import.", a.Name, nameOf(&a.Known.Personal), a.Known.At.Date().Long())
}

// alike returns a possible duplicate of an unmatched person: one with the same name, or else with the same reference
// and part of the name, or else a namesake at another organisation.
func (d *arrivalIndex) alike(p *person) *amend.KnownArrival {
	if i, ok := d.nearest(p); ok {
		return &d.known[i]
	}
	if i, ok := d.keys[p.key]; ok && !d.taken[i] && sharedWords(p.words, d.who[i].words) > 0 {
		return &d.known[i]
	}
	if i, ok := d.nearestWhere(p, func(i int) bool { return !d.known[i].Closed && p.within(&d.who[i], sameJourney) }); ok {
		return &d.known[i] // at another organisation
	}
	return nil
}

// recogniseRooms finds rooms by organisation, outcode and title where their rows have no reference. Of several that are
// called the same it is the one with the same rent, else the next.
func (p *Plan) recogniseRooms(ctx context.Context, store Store, rows []row) error {
	type place struct{ org, outcode, title string }
	var known map[place][]rooms.RoomRow
	for i := range rows {
		c := rows[i].command.(imports.ImportRoom)
		if c.Facts.Import != [16]byte{} {
			continue
		}
		if known == nil {
			all, err := store.Rooms(ctx, rooms.RoomFilter{})
			if err != nil {
				return err
			}
			known = map[place][]rooms.RoomRow{}
			for _, r := range all {
				at := place{r.HostOrg, r.Outcode, written.Fold(r.Title)}
				known[at] = append(known[at], r)
			}
		}
		at := place{c.Facts.HostOrg, c.Facts.Outcode, written.Fold(c.Title())}
		if len(known[at]) == 0 {
			at.org = p.oldTrustOf(&rows[i], "host_org", at.org)
		}
		if all := known[at]; len(all) > 0 {
			n := max(0, slices.IndexFunc(all, func(r rooms.RoomRow) bool { return r.Week == c.Week }))
			c.Room, known[at] = all[n].Room, slices.Delete(all, n, n+1)
			rows[i].command = c
		}
	}
	return nil
}

// recogniseOffers finds offers by volunteer and kind where their rows have no reference.
func recogniseOffers(ctx context.Context, store Store, rows []row) error {
	type help struct {
		volunteer core.ID
		kind      core.OfferKind
		event     bool
	}
	var known map[help][]*volunteers.OfferRow
	for i := range rows {
		c := rows[i].command.(imports.ImportOffer)
		if c.Facts.Import != [16]byte{} {
			continue
		}
		if known == nil {
			all, err := store.Offers(ctx, volunteers.OfferFilter{})
			if err != nil {
				return err
			}
			known = map[help][]*volunteers.OfferRow{}
			for i := range all {
				f := &all[i].Facts
				what := help{f.Volunteer, f.Kind, isWelcomeEvent(all[i].Title)}
				known[what] = append(known[what], &all[i])
			}
		}
		what := help{c.Facts.Volunteer, c.Facts.Kind, isWelcomeEvent(c.Title)}
		byTitle := what.kind == core.OfferOther && namesOtherHelp(c.Title)
		at := slices.IndexFunc(known[what], func(o *volunteers.OfferRow) bool { return !byTitle || strings.EqualFold(o.Title, c.Title) })
		if at >= 0 {
			c.Offer = known[what][at].Offer
			known[what] = slices.Delete(known[what], at, at+1)
			rows[i].command = c
		}
	}
	return nil
}

// nameOf returns what people call somebody in a sentence.
func nameOf(p *core.Personal) string {
	return strings.TrimSpace(p.Given + " " + p.Family)
}
