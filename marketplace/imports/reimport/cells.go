package reimport

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// labels are what people call the fields whose name in lower case will not do.
var labels = map[string]string{
	"Org": "organisation", "Site": "workplace", "Group": "profession", "Route": "recruitment route", "At": "landing",
	"Nights": "number of nights", "Given": "name", "Family": "name", "Email": "email address", "Phone": "phone number",
	"Week": "rent", "Outcode": "postcode", "Cell": "location", "Area": "rental area", "Guests": "number of guests",
	"MinNights": "minimum stay", "MaxNights": "maximum stay", "HouseRules": "house rules", "Outcodes": "areas",
	"Capacity": "number of people", "From": "first day", "Until": "last day",
	"Taxi": "taxi firm", "TaxiPhone": "taxi phone number", "Wish": "wish about a volunteer", "LastDay": "last day",
	"MetBy": "name for the pickup", "MetByPhone": "phone number for the pickup",
	"BuddyPhone": "buddy’s phone number", "MentorPhone": "mentor’s phone number",
	"TaxiFare": "payer of the taxi", "WomensRoom": "answer about rooms for women", "Residents": "household",
}

// fieldsOf returns the fields of the struct that p points to, with those of its embedded structs. Each is one cell, so a
// new column needs nothing here.
func fieldsOf(p any) map[string]reflect.Value {
	all, v := map[string]reflect.Value{}, reflect.ValueOf(p).Elem()
	for _, f := range reflect.VisibleFields(v.Type()) {
		if f.IsExported() && !f.Anonymous && f.Name != "Import" {
			all[f.Name] = v.FieldByIndex(f.Index)
		}
	}
	return all
}

// valueOf returns a field as text that is equal for equal values, and empty for none.
func valueOf(name string, v reflect.Value) string {
	switch {
	case v.IsZero(), v.Kind() == reflect.Slice && v.Len() == 0:
		return ""
	case v.Kind() != reflect.String:
		return fmt.Sprintf("%#v", v.Interface())
	case name == "Phone":
		return strings.Join(strings.Fields(v.String()), "")
	case name == "Address":
		return written.Fold(v.String())
	}
	return plain(v.String())
}

func plain(text string) string { return strings.Join(strings.Fields(text), " ") }

// step is a value that a cell had, and the entry that set it.
type step struct {
	value string
	entry core.Ref
}

// trail holds the values of each cell of a record, oldest first.
type trail map[string][]step

func (t trail) set(entry core.Ref, cell, value string) {
	if len(t[cell]) == 0 || t.last(cell) != value {
		t[cell] = append(t[cell], step{value, entry})
	}
}

// add notes the values of the struct that p points to.
func (t trail) add(entry core.Ref, p any) {
	for name, v := range fieldsOf(p) {
		t.set(entry, name, valueOf(name, v))
	}
}

func (t trail) last(cell string) string {
	if steps := t[cell]; len(steps) > 0 {
		return steps[len(steps)-1].value
	}
	return ""
}

// isOld reports whether a cell has had a value since the row's list last changed it.
func (r *Row) isOld(steps []step, value string) bool {
	return slices.ContainsFunc(steps, func(s step) bool { return s.value == value }) && !replacedBy(steps, value, r.Wrote)
}

// replacedBy reports whether some writer has changed a cell since it last had a value.
func replacedBy(steps []step, value string, wrote func(core.Ref) bool) bool {
	for _, s := range slices.Backward(steps) {
		if s.value == value {
			break
		}
		if wrote(s.entry) {
			return true
		}
	}
	return false
}

// keeps reports whether the row's value for a cell would bring back an old one that must stay replaced, and then notes the label.
func (r *Row) keeps(steps []step, value, current, label string) bool {
	had := slices.ContainsFunc(steps, func(s step) bool { return s.value == value })
	if value == "" || value == current || !had || r.goesBack(steps, value, label) {
		return false
	}
	r.note(label)
	r.Unsure = r.Unsure || !slices.ContainsFunc(steps, func(s step) bool { return r.m.runOf(s.entry) != nil })
	return true
}

// goesBack reports whether a cell may return to a value that it has had. If a copy of the list replaced the value, only the
// user can tell an old copy from a real return.
func (r *Row) goesBack(steps []step, value, label string) bool {
	mayBeLatest := !r.isOld(steps, value)
	if mayBeLatest && (r.CorrectsImports || !r.answered.IsZero()) {
		return true
	}
	if !mayBeLatest && !replacedBy(steps, value, r.sharesHeadings) {
		return false
	}
	if !slices.Contains(r.InDoubt, label) {
		r.InDoubt = append(r.InDoubt, label)
	}
	if r.GoBack != core.SwitchKept {
		return r.GoBack == core.SwitchOn
	}
	r.NeedsAnswer = r.NeedsAnswer || mayBeLatest
	return mayBeLatest
}

func (r *Row) note(label string) {
	if i, found := slices.BinarySearch(r.Kept, label); !found {
		r.Kept = slices.Insert(r.Kept, i, label)
	}
}

// keep replaces each old value in the struct that row points to with that of current, which has the same type.
func (r *Row) keep(t trail, row, current any) {
	now := fieldsOf(current)
	for name, v := range fieldsOf(row) {
		if r.keeps(t[name], valueOf(name, v), valueOf(name, now[name]), cmp.Or(labels[name], strings.ToLower(name))) {
			v.Set(now[name])
		}
	}
}
