package guests

import (
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/core"
)

// PrivatePart returns the private part of an arrival: the alias for all, the rest for the leads of its organisation.
func PrivatePart(f *core.ArrivalFacts, alias string, fields map[core.Field]string) core.Private {
	return core.Private{
		Text: map[core.Field]string{core.FieldAlias: alias},
		Seal: []core.Seal{{
			Class:  core.ClassB,
			To:     []core.Audience{{Ring: core.RingLeads, Org: f.Org}, {Ring: core.RingRecovery, Org: f.Org}},
			Fields: fields,
		}},
	}
}

// SealSensitive moves the sensitive facts into fields and returns the rest. plain and opened are the previous record. Unchanged
// values stay where they are, even unsealed: moving one would count as an edit and could undo a colleague's.
func SealSensitive(f core.ArrivalFacts, fields map[core.Field]string, plain core.ArrivalFacts, opened map[core.Field]string) core.ArrivalFacts {
	was := plain.Unsealed(opened)
	for _, field := range []core.Field{core.FieldNeeds, core.FieldLanguages, core.FieldRoute} {
		if text, ok := opened[field]; ok {
			fields[field] = text
		}
	}
	if f.Needs != was.Needs {
		plain.Needs, fields[core.FieldNeeds] = 0, NeedsText(f.Needs)
	}
	if !slices.Equal(f.Languages, was.Languages) {
		plain.Languages, fields[core.FieldLanguages] = nil, strings.Join(f.Languages, ",")
	}
	if refugee := f.Group == core.GroupRefugee; f.Route != was.Route || refugee != (was.Group == core.GroupRefugee) {
		plain.Route, fields[core.FieldRoute] = core.RouteUnknown, strconv.Itoa(int(f.Route))
		if refugee {
			fields[core.FieldRoute] += " " + f.Group
		}
		if f.Route == core.RouteDomestic { // every computer works out who needs a pickup
			plain.Route = f.Route
		}
	}
	if f.Group != plain.Group {
		f.Group = core.PlainGroup(f.Group)
	}
	f.Needs, f.Languages, f.Route = plain.Needs, plain.Languages, plain.Route
	return f
}

// KeepSealedFacts fills in the sealed values wherever f equals the plain facts.
func KeepSealedFacts(f *core.ArrivalFacts, plain core.ArrivalFacts, opened map[core.Field]string) {
	whole := plain.Unsealed(opened)
	f.Needs, f.Route, f.Group = core.Rebase(whole.Needs, plain.Needs, f.Needs), core.Rebase(whole.Route, plain.Route, f.Route), core.Rebase(whole.Group, plain.Group, f.Group)
	if slices.Equal(f.Languages, plain.Languages) {
		f.Languages = whole.Languages
	}
}
