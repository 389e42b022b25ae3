package sqlite

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// Invite runs the command with a new key and returns the invitation, which holds the only copy of its secret. The
// joining device reaches the system at the addresses. It fails like Do, and with Invalid for a malformed address.
func (s *Store) Invite(ctx context.Context, c members.InvitePerson, addresses ...identity.Address) (identity.Invitation, error) {
	var made identity.Invitation
	err := s.InviteMany(ctx, []members.InvitePerson{c}, addresses, func(all []identity.Invitation) error {
		made = all[0]
		return nil
	})
	if err != nil {
		return identity.Invitation{}, err
	}
	return made, nil
}

// InviteMany is like Invite for several people, in one transaction. It gives save their invitations, in order, just before
// it commits, so that none exists whose secret could not be saved. After any error nobody has been invited. save must not
// use the store.
func (s *Store) InviteMany(ctx context.Context, people []members.InvitePerson, addresses []identity.Address, save func([]identity.Invitation) error) error {
	if err := checkAddresses(addresses); err != nil {
		return err
	}
	all, firstDraft, drafted := make([]identity.Invitation, len(people)), make([]int, len(people)), 0
	var refusal error
	batch := command.Batch{Each: func(i int, drafts []core.Draft, err error) {
		firstDraft[i], drafted, refusal = drafted, drafted+len(drafts), cmp.Or(refusal, err)
	}}
	for n, c := range people {
		all[n] = identity.Invitation{Person: c.Name, OneUse: identity.NewOneUseKey(), Addresses: addresses}
		if !c.Until.IsZero() {
			all[n].Until = c.Until.Time().In(core.London)
		}
		c.Key = all[n].OneUse.Signing().PublicKey()
		batch.Commands = append(batch.Commands, c)
	}
	_, err := s.do(ctx, batch, func(t *tx, r command.Receipt) error {
		if refusal != nil {
			return errNotInvited
		}
		for n := range all {
			if err := t.describeInvitation(ctx, &all[n], r.Refs[firstDraft[n]], people[n]); err != nil {
				return err
			}
		}
		if refusal = save(all); refusal != nil {
			return errNotInvited // not save's error, which may be about another disk
		}
		return nil
	})
	return cmp.Or(refusal, err)
}

var errNotInvited = errors.New("nobody was invited")

// describeInvitation adds what the joining device needs to know about the system and the entry at ref.
func (t *tx) describeInvitation(ctx context.Context, i *identity.Invitation, ref core.Ref, c members.InvitePerson) (err error) {
	read := func(in core.Ref, field core.Field) string {
		text, failed := t.s.text(ctx, t, in)
		err = cmp.Or(err, failed)
		return text[field]
	}
	i.Inviter, i.Seq = oplog.DeviceID(ref.Device), ref.Seq
	i.System, i.Subject, i.Rehearsal = t.meta.system, oplog.ID(t.sys.ID), t.sys.Rehearsal
	if d := t.sys.Devices[ref.Device]; d != nil {
		i.Recipient = d.Recipient
		if sender := t.sys.Persons[d.Person]; sender != nil {
			i.Sender = read(sender.Name, core.FieldName)
		}
	}
	if p := t.sys.Persons[c.Person]; p != nil {
		i.Person, c.Org, c.Roles = cmp.Or(i.Person, read(p.Name, core.FieldName)), p.Org, p.Roles
	}
	if org := t.sys.Orgs[c.Org]; org != nil {
		i.Org = cmp.Or(read(org.Name, core.FieldName), command.OrgLabel(c.Org))
	}
	i.Name, i.Roles = read(t.sys.Founded, core.FieldTitle), strings.Join(c.Roles.Names(), ", ")
	return err
}

func checkAddresses(addresses []identity.Address) error {
	if len(addresses) > identity.MaxAddresses {
		return core.Errorf(core.Invalid, "An invitation can include up to %d addresses. "+
			"Remove some, but keep the addresses of any always-on computers.", identity.MaxAddresses).On("addresses")
	}
	for _, a := range addresses {
		err := identity.CheckAddress(a.HostPort)
		switch {
		case err != nil:
			e := core.Errorf(core.Invalid, "“%.60s” is not a valid address. Enter a computer name or IP "+
				"address and a port, like node.example.org:7946.", a.HostPort).On("addresses")
			e.Err = err
			return e
		case a.Device.IsZero():
			return core.Errorf(core.Invalid, "Enter the ID of the computer at %.60s.", a.HostPort).On("addresses")
		}
	}
	return nil
}
