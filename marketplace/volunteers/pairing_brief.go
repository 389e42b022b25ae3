package volunteers

import (
	"maps"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// MayReplaceBrief reports whether a new copy would lose nothing, such as the lead's note. Either this computer can read
// the last one, or that was erased and the guest's details have been entered again.
func MayReplaceBrief(v command.View, p *core.Pairing, a *core.Arrival, shared map[core.Field]string) (bool, error) {
	if len(shared) > 0 || a.Erased || p.IsBriefedOn(a) {
		return len(shared) > 0, nil
	}
	return v.Index().WasErased(p.NamesIn())
}

// BriefFields returns what a volunteer reads of the arrival, with the lead's note to them.
func BriefFields(v command.View, a *core.Arrival, note string) (fields map[core.Field]string, readable bool, err error) {
	opened, err := a.Opened(v.Opened)
	_, readable = opened[core.FieldGivenName]
	fields = map[core.Field]string{core.FieldGivenName: opened[core.FieldGivenName]}
	for _, f := range []core.Field{core.FieldFamilyName, core.FieldEmail, core.FieldPhone, core.FieldFlight, core.FieldTerminal} {
		if opened[f] != "" {
			fields[f] = opened[f]
		}
	}
	if note != "" {
		fields[core.FieldNote] = note
	}
	return fields, readable, err
}

// SealForPairing seals fields to the volunteer and the guest's leads.
func SealForPairing(o *core.Offer, guestOrg string, fields map[core.Field]string) core.Private {
	return core.Private{Seal: []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingPerson, Person: o.Facts.Volunteer}, {Ring: core.RingLeads, Org: guestOrg}}, Fields: fields}}}
}

// SendsBrief reports whether the actor's computer sends the volunteer new details. Once the guest has moved to another
// trust, only a coordinator can both read them and write to the pairing.
func SendsBrief(v command.View, p *core.Pairing) bool {
	if own := members.IsResponsibleFor(v, p.Facts.GuestOrg); own || !v.Actor().Roles.Has(core.RoleCoordinator) {
		return own
	}
	a, err := v.Arrival(p.Facts.Arrival)
	return err == nil && a.Facts.Org != p.Facts.GuestOrg
}

// IsBriefOutOfDate reports whether a volunteer's copy of a guest's details is out of date. A driver without Settle is phoned about
// each new copy, and is only given the email address of a guest with no phone number.
func IsBriefOutOfDate(v command.View, o *core.Offer, shared, fields map[core.Field]string) bool {
	if o.Facts.Kind == core.OfferPickup && !v.System().Reachable(o.Facts.Volunteer) && fields[core.FieldPhone] != "" {
		shared, fields = maps.Clone(shared), maps.Clone(fields)
		for _, f := range []core.Field{core.FieldEmail, core.FieldContactBy} {
			delete(shared, f)
			delete(fields, f)
		}
	}
	return !maps.Equal(shared, fields)
}
