package intake

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// directoryEntry is [Last.What] for an import of a directory.
const directoryEntry = "entry"

const maxDirectoryRows = 2000

// aboutRecruits matches the headings of a list of arrivals that was chosen by mistake.
var aboutRecruits = regexp.MustCompile(`\b(flight|landing|lands|arrival|arrives|airport|passport|birth|dob|candidate)\b`)

// PlanDirectory plans an import of directory entries with a dry run, and changes nothing. A nil mapping is detected. The
// organisation "system" is the whole system.
func PlanDirectory(ctx context.Context, store Store, t *Table, m Mapping, a Answers) (*Plan, error) {
	if len(t.Rows) > maxDirectoryRows {
		return nil, invalid("%s has more than %s rows. Keep only the entries that new colleagues need.", t.Name, plural.Number(maxDirectoryRows))
	}
	for _, heading := range t.Header {
		if aboutRecruits.MatchString(written.Fold(heading)) {
			return nil, core.Errorf(core.Refused, "%s looks like a list of people. "+
				"Everyone in your system can see the directory, so check that this is the right file. "+
				"If it is, remove the column “%s” and try again.", t.Name, spreadsheet.Short(heading))
		}
	}
	read, err := readingFor(t, DirectoryColumns, m, a)
	if err != nil {
		return nil, err
	}
	p := &Plan{Reading: read, Remarks: read.remarks(t, DirectoryColumns), table: t, mapping: read.Mapping, one: directoryEntry}
	var orgs []string
	byOrg, trust := map[string][]*directoryReader{}, OffersBy(read.reference, nil).Trust
	for _, line := range p.screen() {
		r := &directoryReader{reader: newReader(t, read, DirectoryColumns, line)}
		org := r.owner(a.Org, trust)
		if r.readDetails(); r.reason != "" {
			p.reject(line, r.field, core.Invalid, r.reason)
			continue
		}
		if byOrg[org] == nil {
			orgs = append(orgs, org)
		}
		byOrg[org] = append(byOrg[org], r)
	}
	if err := p.recall(ctx, store); err != nil {
		return nil, err
	}
	for _, org := range orgs {
		var rows []row
		d, err := store.Directory(ctx, org)
		if err == nil {
			err = inspect(ctx, store, func(v command.View) error {
				versions, err := directory.Versions(v, org)
				rows = p.directoryRows(v, d, versions, byOrg[org])
				return err
			})
		}
		if err == nil {
			err = p.try(ctx, store, rows)
		}
		if err != nil {
			return nil, err
		}
	}
	return p, nil
}

// itemVersions holds the history of each item of a directory.
type itemVersions = map[core.ID][]directory.Version

func (p *Plan) directoryRows(v command.View, d *directory.Directory, versions itemVersions, readers []*directoryReader) (rows []row) {
	recogniseItems(d, versions, readers)
	readers = p.askIfSameEvents(d, readers, core.DateOf(v.Now()))
	lineOf := map[core.ID]int{}
	var removed []*Row
	for _, r := range readers {
		next := row{source: r.row}
		save, past := d.Save(r.merged()), p.pastOf(v, &next)
		listed, hasID := save.Item.Details, strings.EqualFold(r.text("ref"), r.stored.ID.String())
		if past.Item(versions[save.Item.ID], &save.Item.Details, r.stored.Details, hasID) {
			removed = append(removed, r.row)
			continue
		}
		p.askIfGoesBack(&next, r.stored.Name, past)
		if save.Item.Details != listed {
			save = d.Save(save.Item)
			p.remarkKept(r.row, r.stored.Name, past)
		}
		if line := lineOf[save.Item.ID]; line != 0 {
			p.reject(r.row, "title", core.Invalid, fmt.Sprintf("This entry is already on line %d. "+
				"Remove or rename one of the 2 entries.", line))
			continue
		}
		lineOf[save.Item.ID] = r.row.Line
		for _, text := range r.remarks {
			p.remark(r.row, text)
		}
		next.command = save
		if !save.Was.ID.IsZero() {
			next.change = itemChange(r.row.Line, save.Was, save.Item)
		}
		rows = append(rows, next)
	}
	p.leaveOut(removed, "is about an entry that has been removed. To show it again, restore or add it on the Directory page")
	return rows
}

// recogniseItems finds each row's stored item, surest matches first. Two churches may share a name, so a different
// address means a different item unless a contact detail is the same.
func recogniseItems(d *directory.Directory, versions itemVersions, readers []*directoryReader) {
	named, taken := map[string][]directory.Item{}, map[core.ID]bool{}
	for _, it := range d.Find(directory.Filter{All: true}) {
		named[written.Fold(it.Name)] = append(named[written.Fold(it.Name)], it)
	}
	for _, it := range d.Find(directory.Filter{All: true}) { // an old list has an item as it used to be
		for _, former := range versions[it.ID] {
			named[written.Fold(former.Name)] = append(named[written.Fold(former.Name)], former.Item)
		}
	}
	for _, r := range readers {
		if id, err := core.ParseID(strings.ToLower(r.text("ref"))); err == nil && !taken[id] {
			if it, ok := d.Item(id); ok {
				r.stored, taken[id] = it, true
			}
		}
	}
	equal := func(a, b string) bool { return written.Fold(a) == written.Fold(b) }
	shared := func(a, b string) bool { return a != "" && equal(a, b) }
	for _, same := range []func(a, b directory.Details) bool{
		func(a, b directory.Details) bool { return equal(a.Address, b.Address) && equal(a.Times, b.Times) },
		func(a, b directory.Details) bool { return equal(a.Address, b.Address) },
		func(a, b directory.Details) bool {
			return a.Address == "" || b.Address == "" || shared(a.Phone, b.Phone) || shared(a.Email, b.Email)
		},
	} {
		for _, r := range readers {
			candidates := named[written.Fold(r.details.Name)]
			for _, former := range r.formerTexts("title", r.details.Name) { // such as 111
				candidates = slices.Concat(candidates, named[written.Fold(former)])
			}
			i := slices.IndexFunc(candidates, func(it directory.Item) bool {
				return r.stored.ID.IsZero() && !taken[it.ID] && it.Date == r.details.Date && same(it.Details, r.details)
			})
			if i >= 0 {
				r.stored, taken[candidates[i].ID] = d.Item(candidates[i].ID)
			}
		}
	}
}

// merged applies the row to its stored item. As in other imports, an empty cell changes nothing.
func (r *directoryReader) merged() directory.Item {
	is, was := r.details, r.stored
	if is.Category = cmp.Or(is.Category, was.Category); is.Category == "" {
		is.Category = directory.Service
		r.warn("The category is missing or was not recognised, so Settle has used “%s”.", is.Category.Label())
	}
	if is.Category == directory.Event {
		if is.Date = cmp.Or(is.Date, was.Date); is.Date == was.Date {
			is.LastDay = cmp.Or(is.LastDay, was.LastDay)
		}
	}
	is.Phone, is.Email, is.Website = cmp.Or(is.Phone, was.Phone), cmp.Or(is.Email, was.Email), cmp.Or(is.Website, was.Website)
	is.Address, is.Times = cmp.Or(is.Address, was.Address), cmp.Or(is.Times, was.Times)
	is.Description = cmp.Or(is.Description, was.Description)
	for _, line := range r.kept {
		if !strings.Contains(is.Description, strings.Join(strings.Fields(line), " ")) {
			is.Description += "\n" + line
		}
	}
	return directory.Item{ID: was.ID, Details: is}
}

func itemChange(line int, was, is directory.Item) Change {
	c := Change{Line: line, Subject: was.ID, Name: was.Name}
	if was.Removed { // for the whole system
		c.add("This entry had been removed. It is now back in the directory.")
	}
	before := directoryCells(was)
	for i, cell := range directoryCells(is) {
		if cell != before[i] {
			c.add("The “%s” field has changed to “%s”.", DirectoryColumns[i].Label, spreadsheet.Short(cell))
		}
	}
	if was.LastDay != is.LastDay {
		c.add("The event now ends on %s.", cmp.Or(is.LastDay, is.Date).Long())
	}
	return c
}
