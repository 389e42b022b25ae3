package guests

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// WithoutMistyped returns the details without any number that cannot be right.
func WithoutMistyped(p core.Personal) core.Personal {
	p.Phone = written.WithoutMistypedAbroad(p.Phone)
	p.TaxiPhone, p.MetByPhone = written.WithoutMistyped(p.TaxiPhone), written.WithoutMistyped(p.MetByPhone)
	p.BuddyPhone, p.MentorPhone = written.WithoutMistyped(p.BuddyPhone), written.WithoutMistyped(p.MentorPhone)
	return p
}

// CheckNumbers checks each phone number in a guest's details. saved is the details before the change.
func CheckNumbers(p core.Personal, saved core.Personal) error {
	if written.WithoutMistypedAbroad(p.Phone) == p.Phone {
		saved.Phone = p.Phone
	}
	return cmp.Or(command.CheckNumbers("phone", p.Phone, saved.Phone), command.CheckNumbers("taxi_phone", p.TaxiPhone, saved.TaxiPhone),
		command.CheckNumbers("met_by_phone", p.MetByPhone, saved.MetByPhone),
		command.CheckNumbers("helper_phone", p.BuddyPhone, saved.BuddyPhone), command.CheckNumbers("helper_phone", p.MentorPhone, saved.MentorPhone))
}

// MeeterHasLeft reports whether the colleague who is to meet them has left, or may be someone who is stopped. Only a name
// is recorded, so nobody has left while any member has that name.
func MeeterHasLeft(v command.View, a *core.Arrival) (left bool, _ error) {
	if !a.ArrangedFor(core.GapPickup) || core.LandedBy(a.Facts.At) < core.InstantOf(v.Now()) {
		return false, nil
	}
	opened, err := a.Opened(v.Opened)
	personal := PersonalOf(opened)
	name, phone := personal.Meeter()
	if err != nil || name == "" {
		return false, err
	}
	if alike, err := v.Index().Safeguards().Resembles(v, name, phone); err != nil || len(alike) > 0 {
		return err == nil, err
	}
	for _, p := range v.System().Persons {
		text, err := v.Text(p.Name)
		if err != nil {
			return false, err
		}
		if written.Fold(text[core.FieldName]) != written.Fold(name) {
			continue
		}
		if left = v.System().HasLeft(p.ID, 0); !left {
			break
		}
	}
	return left, nil
}

// PersonalOf reads a [core.Personal] from opened fields.
func PersonalOf(fields map[core.Field]string) core.Personal {
	var p core.Personal
	for _, f := range p.Texts() {
		*f.Text = fields[f.Field]
	}
	return p
}

// PersonalFields checks a guest's details, and returns them as fields to seal.
func PersonalFields(p core.Personal) (map[core.Field]string, error) {
	var texts []command.FieldText
	for _, f := range p.Texts() {
		texts = append(texts, command.FieldText{f.Name, *f.Text, f.MaxLen, f.Field})
	}
	fields, err := command.TidyAll(texts...)
	if err == nil {
		// Always present, so that readers can distinguish an empty part from one that they cannot open.
		fields[core.FieldGivenName] += ""
	}
	return fields, err
}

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
