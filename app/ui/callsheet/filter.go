package callsheet

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/written"
)

// filter is what the user has narrowed the list to. Its status names a tab.
type filter struct{ who, status, text string }

const (
	hosts      = "hosts"
	volunteers = "volunteers"
)

// tab is one list of people. Someone with several requests can be on several tabs.
type tab struct {
	status, label string
	has           func(*item) bool
	finished      bool // it needs no work, so it has no count
}

var toContact = tab{status: "contact", label: "To contact", has: func(it *item) bool {
	return it.needsCall() || it.is(standing.RequestToAnswer, standing.RequestToFollowUp, standing.RequestUnavailable,
		standing.RequestAcceptedTwice, standing.RequestDelayed)
}}

// tabs have every item between them.
var tabs = []tab{
	toContact,
	{status: "confirm", label: "To confirm", has: isAny(standing.RequestReady, standing.RequestToCheck)},
	{status: "nobody", label: "Nobody left to ask", has: isAny(standing.RequestNeedsRoom, standing.RequestNeedsVolunteer)},
	{status: "asked", label: "Waiting", has: isAny(standing.RequestWaiting, standing.RequestUnsettled, standing.RequestUnsaved)},
	{status: "arranged", label: "Arranged", finished: true, has: (*item).isArranged},
	{status: "news", label: "Recent changes", finished: true, has: func(it *item) bool {
		return it.isNews || it.status > standing.RequestUnsaved && !it.isArranged()
	}},
}

// linkedTabs only appear when a route asks for one, so that a count on another page opens exactly that many people.
var linkedTabs = []tab{
	{status: "phone", label: "To phone", has: (*item).needsCall},
	{status: "waiting", label: "Not answered", has: func(it *item) bool { return it.isUnanswered() && !it.isOwn }},
	{status: "answer", label: "Answers you can record", has: (*item).canAnswer},
	{status: "problem", label: "Problems", has: func(it *item) bool { return it.status <= standing.RequestToCheck }},
	{status: "follow-up", label: "To follow up", has: isAny(standing.RequestToFollowUp, standing.RequestUnavailable)},
	{status: "accepted", label: "Accepted or confirmed", has: func(it *item) bool { return it.isAgreed }},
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
		isOther := f.who == hosts && !it.isRoom || f.who == volunteers && it.isRoom
		return !isOther && !slices.ContainsFunc(typed, func(word string) bool { return !strings.Contains(it.words, word) })
	}
}

// tab returns the tab that the filter names, or else the first that has any of the items.
func (f filter) tab(items []*item) tab {
	all := slices.Concat(tabs, linkedTabs)
	i := slices.IndexFunc(all, func(t tab) bool { return t.status == f.status })
	if i < 0 {
		i = slices.IndexFunc(tabs, func(t tab) bool { return slices.ContainsFunc(items, t.has) })
	}
	return all[max(i, 0)]
}

func tabOptions(items []*item, current string) (options []xwidget.Option) {
	for i, t := range slices.Concat(tabs, linkedTabs) {
		if i >= len(tabs) && t.status != current {
			continue
		}
		if !t.finished {
			t.label += fmt.Sprintf(" (%d)", t.people(items))
		}
		options = append(options, xwidget.Option{Value: t.status, Label: t.label})
	}
	return options
}
