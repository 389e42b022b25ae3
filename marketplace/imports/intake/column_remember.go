package intake

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

const (
	settingChoices = "import.choices"
	maxChoices     = 50
	maxChoiceText  = 60 << 10 // of all together: a setting holds no more than 64 KiB
)

// choice is the saved interpretation of one layout of list. It holds headings and answers, but no cell values.
type choice struct {
	Make    string             `json:"make"`    // the kind of list and its headings, in order of the alphabet
	Columns map[string]heading `json:"columns"` // by the keys of a Mapping
	All     map[string]string  `json:"all,omitempty"`
	Order   string             `json:"order,omitempty"` // of day and month, where the list showed it
	Hosts   bool               `json:"hosts,omitempty"` // it was made by a version that reads hosts and addresses
	Plain   bool               `json:"plain,omitempty"` // and by one that only publishes notes if the user chose to
}

// heading identifies a column by its heading and its index among equal headings.
type heading struct {
	Text string `json:"text"`
	Nth  int    `json:"nth,omitempty"`
}

// layoutKey returns the key of a list's layout: its kind, such as "arrivals", and its sorted headings.
func layoutKey(what string, t *Table) string {
	var headings []string
	for _, h := range t.Header {
		if h = written.Fold(h); h != ReasonColumn { // the file of refused rows is read like the list
			headings = append(headings, h)
		}
	}
	slices.Sort(headings)
	return what + "\n" + strings.Join(headings, "\n")
}

// Remember saves a list's interpretation in the local settings, for the next list with the same layout. It saves
// nothing for a table without a header.
func Remember(ctx context.Context, store Settings, what string, t *Table, r *Reading, a Answers) error {
	if t.HeaderLine == 0 {
		return nil
	}
	all, err := choices(ctx, store)
	if err != nil {
		return err
	}
	c := choice{Make: layoutKey(what, t), Columns: map[string]heading{}, All: maps.Clone(a.All), Hosts: true, Plain: true}
	for key, i := range r.Mapping {
		if i >= 0 && i < len(t.Header) {
			c.Columns[key] = headingAt(t, i)
		}
	}
	switch r.Order {
	case written.DayFirst:
		c.Order = DatesDayFirst
	case written.MonthFirst:
		c.Order = DatesMonthFirst
	}
	// The next list may be of another hall or another flight.
	maps.DeleteFunc(c.All, func(field, _ string) bool {
		once := []string{
			AskDates, AskMarked, AskAgreed, AskReplace, AskRenew, AskChecked, AskRename, AskSamePerson, AskSameRoom, AskSameEvent,
			AskInUK, AskMoved, AskGoBack, AskSender, AskPrivate, AskDraft, AskSharedSpace, AskFurnished, AskPermission, AskSupply, "address", "work_site_postcode",
		}
		return slices.Contains(once, WithoutLine(field)) || required[field].what != ""
	})
	all = slices.DeleteFunc(all, func(old choice) bool { return old.Make == c.Make })
	all = append([]choice{c}, all[:min(len(all), maxChoices-1)]...)
	for {
		text, err := json.Marshal(all)
		if err != nil {
			return err
		}
		if len(text) <= maxChoiceText {
			return store.SetSetting(ctx, settingChoices, string(text))
		}
		all = all[:len(all)-1]
	}
}

// Remembered returns the saved interpretation and answers for a list's layout, or false if there are none. The saved
// order of day and month applies only if this list does not prove one. A window shows "as last time" and still allows
// changes.
func Remembered(ctx context.Context, store Settings, what string, t *Table, a Answers) (r *Reading, with Answers, ok bool, err error) {
	all, err := choices(ctx, store)
	if err != nil || t.HeaderLine == 0 {
		return nil, a, false, err
	}
	is := layoutKey(what, t)
	i := slices.IndexFunc(all, func(c choice) bool { return c.Make == is })
	if i < 0 {
		return nil, a, false, nil
	}
	c, m := all[i], Mapping{}
	for i := range t.Header {
		for key, h := range c.Columns {
			if h == headingAt(t, i) {
				m[key] = i
			}
		}
	}
	if len(m) != len(c.Columns) {
		return nil, a, false, nil // the headings are spelt differently, so the choice may not fit
	}
	for _, v := range vocabularies() {
		for key, i := range m {
			if !c.Plain && v.list == what && (what == "stays" || !v.isPlain(t, i, fieldOf(key))) {
				return nil, a, false, nil // it may be an earlier version's guess
			}
		}
	}
	if !c.Hosts {
		m.addHostColumns(what, t, samplesOf(t, dayOf(a.Today), a.Reference), make([]float64, len(t.Header)))
	}
	answers := maps.Clone(c.All)
	if answers == nil {
		answers = map[string]string{}
	}
	maps.Copy(answers, a.All)
	a.All = answers
	r = Describe(t, m, a)
	if r.Order == written.Open && r.Matters && c.Order != "" && a.All[AskDates] == "" {
		a.All[AskDates] = c.Order
		r = Describe(t, m, a)
	}
	return r, a, true, nil
}

func headingAt(t *Table, i int) heading {
	h := heading{Text: t.Header[i]}
	for _, before := range t.Header[:i] {
		if before == h.Text {
			h.Nth++
		}
	}
	return h
}

// choices returns what is kept, the newest first.
func choices(ctx context.Context, store Settings) (all []choice, err error) {
	text, err := store.Setting(ctx, settingChoices)
	if err != nil || text == "" {
		return nil, err
	}
	if json.Unmarshal([]byte(text), &all) != nil { // written by a newer version
		return nil, nil
	}
	return all, nil
}
