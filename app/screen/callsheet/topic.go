package callsheet

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// topic is one thing to talk about: a single item, or an item for each guest on an outing.
type topic []*item

// topics joins the items of each outing, unless the user has asked to see this person's guests separately.
func (s *screen) topics(r *row) (all []topic) {
	for _, it := range r.items {
		i := slices.IndexFunc(all, func(t topic) bool { return t[0].sharesOuting(it) })
		if i < 0 || r.key == s.pane.separate {
			all = append(all, topic{it})
		} else {
			all[i] = append(all[i], it)
		}
	}
	return all
}

func (it *item) sharesOuting(other *item) bool {
	switch {
	case it.status != other.status || it.unsaved != other.unsaved || it.cover.Do != nil:
		return false
	case it.notice != nil && other.notice != nil:
		return it.notice.SharesCall(other.notice)
	}
	return it.notice == other.notice && it.isAgreed == other.isAgreed && it.outing.Same(other.outing)
}

// notice covers all the guests. The topic must have one.
func (t topic) notice() *notice.Notice { return t[0].notice.WithOuting(callsIn(t)) }

// distinct returns the texts of all the items, each once.
func distinct(items []*item, texts func(*item) []string) (all []string) {
	for _, it := range items {
		for _, text := range texts(it) {
			if text != "" && !slices.Contains(all, text) {
				all = append(all, text)
			}
		}
	}
	return all
}

func guestsOf(items []*item) []string {
	return distinct(items, func(it *item) []string { return []string{it.guest} })
}

func (t topic) title() string {
	if len(t) > 1 {
		return t[0].what + " for " + plural.Of(len(t), "guest")
	}
	return t[0].title()
}

// script is empty if there is nothing to read out. If it is whole, it replaces the first line.
func (t topic) script(now core.Instant) notice.Script {
	it := t[0]
	if it.notice == nil {
		return notice.Script{Rows: it.facts, Whole: len(it.facts) > 0}
	}
	script := t.notice().Script(now)
	if it.isOwn || it.notice.OfTrust { // there is nobody to ask
		script.Opening = ""
	}
	return script
}

func notesOf(items []*item) []string {
	return distinct(items, func(it *item) []string { return it.notes })
}
