package guests

import (
	"cmp"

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
		texts = append(texts, command.FieldText{Name: f.Name, Value: *f.Text, MaxLen: f.MaxLen, Field: f.Field})
	}
	fields, err := command.TidyAll(texts...)
	if err == nil {
		// Always present, so that readers can distinguish an empty part from one that they cannot open.
		fields[core.FieldGivenName] += ""
	}
	return fields, err
}
