package callsheet

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/internal/quiet"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/orgname"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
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

func (r *row) those(are func(*item) bool) []*item {
	return slices.DeleteFunc(slices.Clone(r.items), func(it *item) bool { return !are(it) })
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
	const never = marketplace.Instant(math.MaxInt32)
	return cmp.Or(a.urgency()-b.urgency(), cmp.Compare(cmp.Or(a.due, never), cmp.Or(b.due, never)), cmp.Compare(a.turn(), b.turn()),
		cmp.Compare(a.name, b.name))
}

// filter is what the user has narrowed the list to.
type filter struct{ who, status, text string }

const (
	hosts      = "hosts"
	volunteers = "volunteers"
)

var statusOptions = []xwidget.Option{
	{Label: "Any status"},
	{Value: "phone", Label: "To phone"},
	{Value: "waiting", Label: "Not answered"},
	{Value: "answer", Label: "Answers you can record"},
	{Value: "confirm", Label: standing.Word(standing.RequestReady)},
	{Value: "problem", Label: "Problems"},
	{Value: "follow-up", Label: "To follow up"},
	{Value: "accepted", Label: "Accepted or confirmed"},
	{Value: "news", Label: "Recent changes"},
}

func (f filter) hasStatus(it *item) bool {
	switch f.status {
	case "phone":
		return it.needsCall()
	case "waiting":
		return it.isUnanswered() && !it.isOwn // as the Home page counts them
	case "answer":
		return it.canAnswer()
	case "confirm":
		return it.status == standing.RequestReady || it.status == standing.RequestToCheck
	case "problem":
		return it.status <= standing.RequestToCheck
	case "follow-up":
		return it.status == standing.RequestToFollowUp || it.status == standing.RequestUnavailable
	case "accepted":
		return it.isAgreed
	case "news":
		return it.isNews
	}
	return it.status != standing.RequestNews
}

func (it *item) isUnanswered() bool { return it.notice != nil && it.notice.NeedsAnswer() }

// rowsOf groups items by who to contact. The rows include those in which the filter finds nothing.
func rowsOf(items []*item, f filter) (rows []*row) {
	typed, byKey := strings.Fields(written.Fold(f.text)), map[contactKey]*row{}
	for _, it := range slices.SortedStableFunc(slices.Values(items), compareItems) {
		r := byKey[it.key]
		if r == nil {
			r = &row{contact: it.contact}
			byKey[it.key], rows = r, append(rows, r)
		}
		if r.number == "" {
			r.number, r.viaLeads = it.number, it.viaLeads
		}
		isOther := f.who == hosts && !it.isRoom || f.who == volunteers && it.isRoom
		if !isOther && f.hasStatus(it) && !slices.ContainsFunc(typed, func(word string) bool { return !strings.Contains(it.words, word) }) {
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

func columns() []xwidget.Column[*row] {
	return []xwidget.Column[*row]{
		{Title: "Name", Flex: 5, Bold: true, Text: func(r *row) string { return orgname.Short(r.name) }},
		{Title: "Requests", Flex: 5, HideBelow: 560, Text: (*row).summary},
		{Title: "Due", Width: 56, HideBelow: 340, Text: func(r *row) string {
			if it := r.first(); it.status <= standing.RequestWaiting && !it.due.IsZero() {
				return it.due.Date().Time().Format("2 Jan")
			}
			return ""
		}},
		{Title: "Status", Width: 150, Cell: (*row).statusCell},
	}
}

// statusCell also shows a call about one of the person's other requests, so that the rows agree with the count of calls.
func (r *row) statusCell() xwidget.Cell {
	cell := xwidget.TagCell(r.first().tag())
	if !r.first().needsCall() && slices.ContainsFunc(r.items, (*item).needsCall) {
		cell.Secondary = "Also needs a call"
	}
	return quiet.Cell(cell)
}

func (r *row) summary() string {
	switch n := len(r.items); {
	case n == 0:
		return ""
	case n > 1:
		return fmt.Sprintf("%s and %d more", r.first().what, n-1)
	case r.first().guest == r.name:
		return r.first().what
	}
	return r.first().title()
}

// counts is the page's summary: the 2 most pressing counts. It counts the same items as the button that confirms.
func counts(items []*item) string {
	toPhone, n := map[contactKey]bool{}, map[standing.Request]int{}
	own, unanswered := 0, 0
	for _, it := range items {
		if n[it.status]++; it.needsCall() {
			toPhone[it.key] = true
		}
		if it.isOwn {
			own++
		} else if it.isUnanswered() {
			unanswered++
		}
	}
	var parts []string
	add := func(count int, one, many string) {
		if count > 0 {
			parts = append(parts, xwidget.CountOf(count, one, cmp.Or(many, one)))
		}
	}
	add(n[standing.RequestUnsaved], "answer being saved", "answers being saved")
	add(n[standing.RequestNeedsRoom], "needs a room", "need a room")
	add(own, "for you to answer", "")
	add(len(toPhone), "person to phone", "people to phone")
	add(n[standing.RequestReady], "ready to confirm", "")
	add(n[standing.RequestToCheck], "to check first", "")
	add(n[standing.RequestToFollowUp], "to follow up", "")
	add(n[standing.RequestNeedsVolunteer], "needs a volunteer", "need a volunteer")
	add(unanswered, "not answered", "")
	return cmp.Or(strings.Join(parts[:min(len(parts), 2)], " · "), "You have no calls to make or bookings to confirm.")
}
