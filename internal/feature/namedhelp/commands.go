package namedhelp

import (
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// Note writes down a guest's buddy or mentor. An empty name removes them.
type Note struct {
	Guest       marketplace.ID
	Kind        marketplace.OfferKind
	Name, Phone string
}

// Decide implements [marketplace.Command].
func (c Note) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return marketplace.EditPersonal{Arrival: c.Guest, Edit: func(p *marketplace.Personal) { p.SetHelper(c.Kind, c.Name, c.Phone) }}.Decide(v)
}

// One returns a guest's helper of one kind, or says that there is none.
func One(v marketplace.View, guest marketplace.ID, kind marketplace.OfferKind) (Helper, error) {
	all, err := Of(v, guest)
	if i := slices.IndexFunc(all, func(h Helper) bool { return h.Kind == kind }); i >= 0 {
		return all[i], nil
	} else if err != nil {
		return Helper{}, err
	}
	return Helper{}, marketplace.Errorf(marketplace.NotFound, "Nobody is waiting to become this person’s %s. Enter a name first.", kind)
}

// Add makes a helper a volunteer, with the name and number that were written down.
type Add struct {
	Guest marketplace.ID
	Kind  marketplace.OfferKind
}

// Decide implements [marketplace.Command].
func (c Add) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	h, err := One(v, c.Guest, c.Kind)
	if err != nil {
		return nil, err
	}
	add := marketplace.ImportPerson{Name: h.Name, Org: h.Org, Roles: marketplace.RoleVolunteer, Phone: written.WithoutMistyped(h.Phone)}
	if add.Person, err = marketplace.MemberKnownAs(v, h.Name, h.Phone); err != nil {
		return nil, err
	}
	if add.Person.IsZero() {
		if err := add.RefuseDouble(v); err != nil {
			return nil, err
		}
	}
	return add.Decide(v)
}

// Match asks a helper who has been added, which gives them the guest's details. Someone who has no computer and no offer
// has only agreed to this guest, so their acceptance is recorded too.
type Match struct {
	Guest marketplace.ID
	Kind  marketplace.OfferKind
}

// Decide implements [marketplace.Command].
func (c Match) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	h, err := One(v, c.Guest, c.Kind)
	if err != nil {
		return nil, err
	}
	if h.Member.IsZero() {
		return nil, marketplace.Errorf(marketplace.Refused, "%s is not a volunteer yet. A coordinator must add them first.", h.Name)
	}
	steps := []marketplace.Command{marketplace.AskVolunteer{Offer: h.offer, Arrival: h.Guest}}
	if h.offer.IsZero() {
		facts := marketplace.OfferFacts{Kind: h.Kind, Volunteer: h.Member, Org: v.System().Persons[h.Member].Org, Capacity: 1}
		steps = []marketplace.Command{
			marketplace.MakeOffer{Facts: facts},
			marketplace.AskVolunteer{Offer: marketplace.SubjectOf(v.Next(0)), Arrival: h.Guest},
		}
		if !v.System().Reachable(h.Member) {
			steps = append(steps, marketplace.AcceptPairing{Pairing: marketplace.SubjectOf(v.Next(1)), Phone: h.Phone})
		}
	}
	return marketplace.Batch{Commands: append(steps, Note{Guest: h.Guest, Kind: h.Kind})}.Decide(v)
}
