package members

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// copyForNode returns the copy that the member's node needs, and the entry that already holds it, if any.
func (d ContactDetails) copyForNode(v command.View) (want *core.AddressCopied, held core.Ref, err error) {
	sys, today := v.System(), core.DateOf(v.Now())
	if !d.Mail() {
		return nil, held, nil
	}
	org := sys.Persons[d.Person].Org
	node := sys.NodeOf(org, today)
	if !node.Active {
		return nil, held, nil
	}
	all, err := v.Index().Contacts(d.Person)
	if i := slices.IndexFunc(all, func(e *core.Entry) bool {
		f, ok := e.Fact.(*core.AddressCopied)
		return ok && f.Of == d.EmailIn && f.Node == node.Device && sys.StatesFor(f.Org, org, today)
	}); i >= 0 {
		held = all[i].Ref
	}
	return &core.AddressCopied{Person: d.Person, Org: org, Of: d.EmailIn, Node: node.Device}, held, err
}

// Duties seals the email address to the member's node, if this device can read it and nobody has done so.
func (d ContactDetails) Duties(v command.View) ([]core.Draft, error) {
	want, held, err := d.copyForNode(v)
	if err != nil || want == nil || !held.IsZero() || !want.Allows(v.System(), v.Actor(), core.DateOf(v.Now())) {
		return nil, err
	}
	fields, err := v.Opened(d.EmailIn)
	if err != nil || fields[core.FieldEmail] == "" {
		return nil, err
	}
	seal := core.Seal{
		Class: core.ClassB, Keys: [][32]byte{v.System().Devices[want.Node].Recipient},
		Fields: map[core.Field]string{core.FieldEmail: fields[core.FieldEmail]},
	}
	return []core.Draft{{Fact: want, Private: core.Private{Seal: []core.Seal{seal}}}}, nil
}

// EmailOnNode returns the address to write to. It is empty unless this device is the member's node and has its copy.
func (d ContactDetails) EmailOnNode(v command.View) (string, error) {
	_, held, err := d.copyForNode(v)
	if err != nil || held.IsZero() {
		return "", err
	}
	fields, err := v.Opened(held)
	return fields[core.FieldEmail], err
}
