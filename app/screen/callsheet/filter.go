package callsheet

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
)

// filter is what the user has narrowed the list to. Its status names a tab.
type filter struct{ who, status, text string }

const (
	onlyHosts      = "hosts"
	onlyVolunteers = "volunteers"
)

// tab is one list of people. Someone with several requests can be on several tabs.
type tab struct {
	status, label string
	has           func(*item) bool
	under         string // for one of the shortLists, the tab that it appears on
}

const (
	toDoTab    = "todo"
	waitingTab = "asked"
	doneTab    = "done"
)

// tabs have every item between them.
var tabs = []tab{
	{status: toDoTab, label: "To do", has: func(it *item) bool { return toContact.has(it) || isToConfirm(it) || hasNobodyToAsk(it) }},
	{status: waitingTab, label: "Waiting", has: isAny(standing.RequestWaiting, standing.RequestUnsettled, standing.RequestUnsaved)},
	{status: doneTab, label: "Done", has: func(it *item) bool { return it.status > standing.RequestUnsaved }},
}

var (
	isToConfirm    = isAny(standing.RequestReady, standing.RequestToCheck)
	hasNobodyToAsk = isAny(standing.RequestNeedsRoom, standing.RequestNeedsVolunteer)
)

var toContact = tab{status: "contact", label: "To contact", under: toDoTab, has: func(it *item) bool {
	return it.needsCall() || it.is(standing.RequestToAnswer, standing.RequestToFollowUp, standing.RequestUnavailable,
		standing.RequestAcceptedTwice, standing.RequestDelayed)
}}

// shortLists only appear when a route asks for one, so that a count on another page opens exactly that many people.
var shortLists = []tab{
	toContact,
	{"confirm", "To confirm", isToConfirm, toDoTab},
	{"nobody", "Nobody left to ask", hasNobodyToAsk, toDoTab},
	{"phone", "To phone", (*item).needsCall, toDoTab},
	{"answer", "Answers you can record", (*item).canAnswer, toDoTab},
	{"problem", "Problems", func(it *item) bool { return it.status <= standing.RequestToCheck }, toDoTab},
	{"follow-up", "To follow up", isAny(standing.RequestToFollowUp, standing.RequestUnavailable), toDoTab},
	{"waiting", "Not answered", func(it *item) bool { return it.isUnanswered() && !it.isOwn }, waitingTab},
	{"accepted", "Accepted or confirmed", func(it *item) bool { return it.isAgreed }, doneTab},
	{"arranged", "Arranged", (*item).isArranged, doneTab},
	{"news", "Recent changes", func(it *item) bool { return it.isNews || it.status > standing.RequestUnsaved && !it.isArranged() }, doneTab},
}

func (it *item) is(statuses ...standing.Request) bool { return slices.Contains(statuses, it.status) }

func isAny(statuses ...standing.Request) func(*item) bool {
	return func(it *item) bool { return it.is(statuses...) }
}

func (it *item) isArranged() bool { return it.is(standing.RequestAccepted, standing.RequestConfirmed) }

func (it *item) isUnanswered() bool { return it.notice != nil && it.notice.NeedsAnswer() }

// people counts the rows that the tab has for the items.
func (t tab) people(items []*item) int {
	keys := map[contactKey]bool{}
	for _, it := range those(items, t.has) {
		keys[it.key] = true
	}
	return len(keys)
}

// matcher tests an item against everything but the tab.
func (f filter) matcher() func(*item) bool {
	typed := strings.Fields(written.Fold(f.text))
	return func(it *item) bool {
		isOther := f.who == onlyHosts && !it.isRoom || f.who == onlyVolunteers && it.isRoom
		return !isOther && !slices.ContainsFunc(typed, func(word string) bool { return !strings.Contains(it.words, word) })
	}
}

// tab returns the tab that the filter names, or else the first that has any of the items.
func (f filter) tab(items []*item) tab {
	all := slices.Concat(tabs, shortLists)
	i := slices.IndexFunc(all, func(t tab) bool { return t.status == f.status })
	if i < 0 {
		i = slices.IndexFunc(tabs, func(t tab) bool { return slices.ContainsFunc(items, t.has) })
	}
	return all[max(i, 0)]
}

// tabOptions counts a short list in place of its tab, so that the number matches the rows.
func tabOptions(items []*item, current tab) (options []xwidget.Option) {
	for _, t := range tabs {
		if t.status == current.under {
			t.has = current.has
		}
		if t.status != doneTab {
			t.label += fmt.Sprintf(" (%d)", t.people(items))
		}
		options = append(options, xwidget.Option{Value: t.status, Label: t.label})
	}
	return options
}
