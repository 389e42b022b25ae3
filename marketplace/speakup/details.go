package speakup

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// Details is what a guardian tells all staff. Change the exported fields, then run it as a command.
type Details struct {
	Phone, Hours string
	Deputy       bool
	ReadsHere    bool // this computer accepts new concerns; only guardians themselves can set it

	fact      core.GuardianNamed
	published bool // fact.Key is already in the log
}

var errNotGuardian = core.Errorf(core.NotAllowed,
	"Only a Freedom to Speak Up guardian can do this. If you are a guardian, ask your Settle registrar (who manages "+
		"access) to give you that role.")

// DetailsOf returns a guardian's details for editing, or the user's if person is zero. A registrar may edit them until the
// guardian has entered their own.
func DetailsOf(ctx context.Context, src Source, person core.ID) (Details, error) {
	me, err := src.Me(ctx)
	if err != nil {
		return Details{}, err
	}
	all, err := src.Guardians(ctx)
	if err != nil {
		return Details{}, err
	}
	person = cmp.Or(person, me.Person)
	i := slices.IndexFunc(all, func(g members.Guardian) bool { return g.Person == person && g.Serving })
	if i < 0 {
		return Details{}, errNotGuardian
	}
	g := all[i]
	if !MayEdit(me, g) {
		return Details{}, core.Errorf(core.NotAllowed, "You cannot change these details. Ask %s to change them.", g.Name)
	}
	d := Details{Phone: g.Phone, Hours: g.Hours, Deputy: g.Deputy, fact: core.GuardianNamed{Org: g.Org, Person: person}}
	if person != me.Person {
		return d, nil
	}
	for n, secret := range src.GuardianSecrets() {
		key := publicKey(secret)
		if n == 0 {
			d.fact.Key = key
		}
		for _, c := range g.Computers {
			if c.Trusted && c.Key == key { // after a restore this is still the same computer
				d.fact.Key, d.fact.Org, d.ReadsHere, d.published = key, c.Org, c.Reads, true
				return d, nil
			}
		}
	}
	return d, nil
}

// MayEdit reports whether the user may change a guardian's details.
func MayEdit(me command.Me, g members.Guardian) bool {
	return g.Person == me.Person || me.Roles.Has(core.RoleRegistrar) && !g.OwnDetails
}

// Decide implements [command.Command]. It publishes the details.
func (d Details) Decide(v command.View) ([]core.Draft, error) {
	if d.ReadsHere && d.fact.Person != v.Actor().Person {
		return nil, core.Errorf(core.NotAllowed, "Only the guardian can choose to read concerns in Settle. "+
			"Ask them to turn this on from their own computer.")
	}
	d.fact.Deputy, d.fact.Reads = d.Deputy, d.ReadsHere
	if !d.ReadsHere && !d.published {
		d.fact.Key = [32]byte{}
	}
	return members.NameGuardian{GuardianNamed: d.fact, Phone: d.Phone, Hours: d.Hours}.Decide(v)
}
