package callsheet

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// row is one person to contact.
type row struct {
	contact
	items []*item // all of theirs: those that pass the filter first, and otherwise the most urgent
	found []*item // those that pass the filter
}

// first returns the item that the row is sorted and labelled by.
func (r *row) first() *item {
	if len(r.items) > 0 {
		return r.items[0]
	}
	return &item{status: standing.RequestOver}
}

func (r *row) those(are func(*item) bool) []*item { return those(r.items, are) }

func those(items []*item, are func(*item) bool) []*item {
	return slices.DeleteFunc(slices.Clone(items), func(it *item) bool { return !are(it) })
}

// urgency is lowest for anything that is still open, whoever has to act. Deadlines decide between those.
func (it *item) urgency() int { return int(max(it.status, standing.RequestWaiting)) }

// turn puts the calls that only another trust's leads can make after others with the same deadline.
func (it *item) turn() standing.Request {
	if it.status == standing.RequestToPhone && !it.notice.MayAnswer {
		return standing.RequestToFollowUp
	}
	return it.status
}

func compareItems(a, b *item) int {
	const never = core.Instant(math.MaxInt32)
	return cmp.Or(a.urgency()-b.urgency(), cmp.Compare(cmp.Or(a.due, never), cmp.Or(b.due, never)), cmp.Compare(a.turn(), b.turn()),
		cmp.Compare(a.name, b.name))
}

// rowsOf groups items by who to contact. The rows include those in which the filter finds nothing.
func rowsOf(items []*item, passes func(*item) bool) (rows []*row) {
	byKey := map[contactKey]*row{}
	for _, it := range slices.SortedStableFunc(slices.Values(items), compareItems) {
		r := byKey[it.key]
		if r == nil {
			r = &row{contact: it.contact}
			byKey[it.key], rows = r, append(rows, r)
		}
		if r.number == "" {
			r.number, r.viaLeads, r.canDial = it.number, it.viaLeads, it.canDial
		}
		if passes(it) {
			r.found = append(r.found, it)
		} else {
			r.items = append(r.items, it)
		}
	}
	for _, r := range rows {
		r.items = slices.Concat(r.found, r.items)
	}
	slices.SortStableFunc(rows, func(a, b *row) int { return compareItems(a.first(), b.first()) })
	return rows
}

// arrange keeps the pinned rows in their places, even finished ones, so that a key never acts on someone else. The
// other rows that pass the filter follow them.
func arrange(pinned, all []*row) (rows []*row) {
	places := map[contactKey]int{}
	for i, r := range pinned {
		places[r.key], rows = i, append(rows, &row{contact: r.contact})
	}
	for _, r := range all {
		if i, isPinned := places[r.key]; isPinned {
			rows[i] = r
		} else if len(r.found) > 0 {
			rows = append(rows, r)
		}
	}
	return rows
}

func (s *screen) columns() []xwidget.Column[*row] {
	return []xwidget.Column[*row]{
		{Title: "Contact", Flex: 6, Cell: (*row).contactCell},
		{Title: "About", Flex: 5, HideBelow: 540, Cell: (*row).aboutCell},
		{Title: "Why", Flex: 7.5, Cell: func(r *row) xwidget.Cell { return r.whyCell(core.DateOf(s.desk.Now())) }},
		{Title: "By", Width: 76, HideBelow: 340, Cell: func(r *row) xwidget.Cell { return r.first().dueCell(core.DateOf(s.desk.Now())) }},
	}
}

func (r *row) contactCell() xwidget.Cell {
	it := r.first()
	if r.key.id != it.arrival || it.arrival.IsZero() {
		return xwidget.Cell{Text: assets.ShortOrgName(r.name), Bold: true, Secondary: it.role()}
	}
	var asked []string // the row is a guest's search
	if it.search != nil {
		for _, a := range it.search.Open {
			asked = append(asked, a.Name)
		}
	}
	return xwidget.Cell{Text: cmp.Or(strings.Join(asked, ", "), "Nobody yet"), Secondary: it.role()}
}

func (it *item) role() string {
	switch {
	case it.key.org != "": // a trust's name needs both lines
		return ""
	case it.isRoom:
		return "Host"
	}
	return it.what
}

func (r *row) aboutCell() xwidget.Cell {
	cell := xwidget.Cell{Text: r.first().guest}
	if cell.Text == "" && len(r.items) > 0 {
		cell.Text = "A new colleague"
	}
	if others := len(guestsOf(r.found)) - 1; others > 0 {
		cell.Secondary = fmt.Sprintf("and %d more", others)
	}
	return cell
}

// whyCell also shows a call about one of the person's other requests, or the last call that they did not answer.
func (r *row) whyCell(today core.Date) xwidget.Cell {
	it := r.first()
	cell := parts.QuietCell(xwidget.TagCell(it.tag()))
	if it.why != "" && it.is(standing.RequestToPhone, standing.RequestToAnswer, standing.RequestToFollowUp) {
		cell = xwidget.Cell{Text: it.why}
	}
	if !it.needsCall() && slices.ContainsFunc(r.items, (*item).needsCall) {
		cell.Secondary = "Also needs a call"
	}
	var tried arrivals.Tries
	for _, call := range r.items {
		if call.notice != nil && call.notice.Tries.Last > tried.Last {
			tried = call.notice.Tries
		}
	}
	cell.Secondary = cmp.Or(tried.Latest(today), cell.Secondary)
	return cell
}

func (it *item) dueCell(today core.Date) xwidget.Cell {
	switch day := it.due.Date(); {
	case it.status > standing.RequestWaiting:
		return xwidget.Cell{}
	case it.due.IsZero():
		return xwidget.Cell{Text: "No date"}
	case day < today:
		return xwidget.TagCell(look.Warning, "Overdue")
	case day == today:
		return xwidget.TagCell(look.Warning, "Today")
	case day == today+1:
		return xwidget.Cell{Text: "Tomorrow"}
	}
	return xwidget.Cell{Text: it.due.Date().Time().Format("2 Jan")}
}

// summary goes under the title. It names a missing room too, because that must not wait behind a tab.
func summary(items []*item) string {
	words := "Nobody to contact"
	if n := toContact.people(items); n > 0 {
		words = plural.Count(n, "person", "people") + " to contact"
	}
	if n := len(having(items, standing.RequestNeedsRoom)); n > 0 {
		words += " · " + plural.Count(n, "guest needs", "guests need") + " a room"
	}
	return words
}
