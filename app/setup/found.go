package setup

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// Founding is what a person gives to found a system.
type Founding struct {
	System    string
	Person    string
	Org       string // ODS code
	Roles     core.Roles
	Rehearsal bool
	// Recovery is where the recovery file is written; beside the data when empty. Passphrase, where set, encrypts it.
	Recovery, Passphrase string

	Board string // code of the integrated care board; empty is the organisation's own
	// OrgName and Postcode describe an organisation that is not in the reference data. Org may then be empty.
	OrgName, Postcode string

	RequireApproval bool   // of hosts and volunteers
	MailDomains     string // see [members.SetMailDomains]
}

// Found founds a system in dir with the organisations of its board, and a cap for every rental area.
func Found(ctx context.Context, dir string, ref *assets.Reference, f Founding, o sqlite.Options) (*sqlite.Store, error) {
	now := time.Now
	if o.Now != nil {
		now = o.Now
	}
	own, err := f.employer(ref)
	if err != nil {
		return nil, err
	}
	orgs, err := f.organisations(ref, own.Record)
	if err != nil {
		return nil, err
	}
	s, err := sqlite.Found(ctx, dir, sqlite.Founding{
		System: f.System, Person: f.Person, Org: own.Record.Code, Roles: f.Roles, Rehearsal: f.Rehearsal,
		Orgs: orgs, Cap: rentcap.FirstCap(ref, core.DateOf(now())),
		Recovery: f.Recovery, Passphrase: f.Passphrase,
	}, o)
	if err != nil {
		return nil, err
	}
	for _, choice := range f.choices(own) {
		if _, err := s.Do(context.WithoutCancel(ctx), choice); err != nil { // the system exists by now
			return nil, errors.Join(err, s.Close())
		}
	}
	return s, nil
}

// choices returns the commands that follow the founding entries.
func (f Founding) choices(own region.AddEmployer) (all []command.Command) {
	if f.RequireApproval {
		policy := safety.UsualPolicy()
		policy.Required = true
		all = append(all, policy)
	}
	if own.Workplace != nil {
		all = append(all, own.Workplace)
	}
	if f.MailDomains != "" {
		all = append(all, members.SetMailDomains{Domains: f.MailDomains})
	}
	return all
}

// employer returns the founder's own organisation.
func (f Founding) employer(ref *assets.Reference) (region.AddEmployer, error) {
	if f.OrgName != "" {
		return region.NewEmployer(ref, region.Employer{Name: f.OrgName, Code: f.Org, Postcode: f.Postcode})
	}
	listed, ok := ref.Organisation(f.Org)
	if !ok {
		return region.AddEmployer{}, core.Errorf(core.Invalid,
			"Settle cannot find an organisation with the code %.20s. Check the code, or enter your organisation’s name, "+
				"postcode and integrated care board.", f.Org).On("org")
	}
	return region.AddEmployer{Record: region.Records(listed)[0]}, nil
}

// organisations returns those of the board, together with the founder's own.
func (f Founding) organisations(ref *assets.Reference, own members.RecordOrganisation) ([]members.RecordOrganisation, error) {
	listed := ref.SystemOf(ref.BoardOf(cmp.Or(f.Board, own.Code)))
	if len(listed) == 0 {
		return nil, core.Errorf(core.Invalid, "Select the integrated care board for %s.", own.Name).On("board")
	}
	isOwn := func(o assets.Organisation) bool { return o.Code == own.Code }
	// Scripts that name a neighbouring trust and no board have always got Surrey's organisations.
	if surrey := ref.SystemOf(assets.SurreyBoard); f.Board == "" && slices.ContainsFunc(surrey, isOwn) {
		listed = append(listed, surrey...)
	}
	if slices.ContainsFunc(listed, isOwn) {
		return region.Records(listed...), nil
	}
	return append(region.Records(listed...), own), nil
}

// Organisations returns the organisations that a new system in Surrey records, such as the demo.
func Organisations(ref *assets.Reference) []members.RecordOrganisation {
	return region.Records(ref.SystemOf(assets.SurreyBoard)...)
}
