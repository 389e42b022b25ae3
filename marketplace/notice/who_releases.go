package notice

import (
	"crypto/sha256"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// A Release lets a node email one agreement's details to one address. It is a [core.ContactShared] whose About is the
// release's ID. So it stops counting when the node, the address or the trust's choice changes.
type Release struct {
	ID core.ID // zero if the trusts do not allow one
	members.MailDomains
}

// ReleaseFor needs both trusts to have turned these emails on. The guest's trust chooses the domains.
func (d *Desk) ReleaseFor(agreement core.ID, guestOrg string, to Reach) Release {
	if !to.Node.Active || !to.Contact.Mail() || len(d.mailDomains(to.Node.Org).Domains) == 0 {
		return Release{}
	}
	allowed := d.mailDomains(guestOrg)
	if len(allowed.Domains) == 0 {
		return Release{}
	}

	address, choice := core.SubjectOf(to.Contact.EmailIn), core.SubjectOf(allowed.SetIn)
	sum := sha256.Sum256(slices.Concat(agreement[:], to.Node.Device[:], address[:], choice[:]))
	return Release{core.ID(sum[:]), allowed}
}

// MayReach allows for another trust's address, which cannot be read here. The node checks every address.
func (r Release) MayReach(to Reach) bool {
	return !r.ID.IsZero() && (to.Contact.Email == "" || r.Allows(to.Contact.Email))
}

// ReachForRelease returns how someone is emailed, with their address if the user can read it.
func (d *Desk) ReachForRelease(person core.ID) Reach {
	member := d.Sys.Persons[person]
	if member == nil {
		return Reach{}
	}
	contact, err := members.ContactOf(d.View, person)
	d.store.Keep(err)
	return Reach{Contact: contact, Node: d.Sys.NodeOf(member.Org, d.Today)}
}

type mailDomainsOf string

func (d *Desk) mailDomains(org string) members.MailDomains {
	memo := d.View.Index().Memo()
	if known, ok := memo[mailDomainsOf(org)].(members.MailDomains); ok {
		return known
	}
	domains, err := members.MailDomainsOf(d.View, org)
	d.store.Keep(err)
	memo[mailDomainsOf(org)] = domains
	return domains
}
