package match

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// NoteHelper writes down a guest's buddy or mentor. An empty name removes them.
type NoteHelper struct {
	Guest       core.ID
	Kind        core.OfferKind
	Name, Phone string
}

// Decide implements [command.Command].
func (c NoteHelper) Decide(v command.View) ([]core.Draft, error) {
	return arrivals.EditPersonal{Arrival: c.Guest, Edit: func(p *core.Personal) { p.SetHelper(c.Kind, c.Name, c.Phone) }}.Decide(v)
}

// HelperOf returns a guest's helper of one kind, or says that there is none.
func HelperOf(v command.View, guest core.ID, kind core.OfferKind) (Helper, error) {
	all, err := HelpersOf(v, guest)
	if i := slices.IndexFunc(all, func(h Helper) bool { return h.Kind == kind }); i >= 0 {
		return all[i], nil
	} else if err != nil {
		return Helper{}, err
	}
	return Helper{}, core.Errorf(core.NotFound, "Nobody is waiting to become this person’s %s. Enter a name first.", kind)
}

// AddHelper makes a helper a volunteer, with the name and number that were written down.
type AddHelper struct {
	Guest core.ID
	Kind  core.OfferKind
}

// Decide implements [command.Command].
func (c AddHelper) Decide(v command.View) ([]core.Draft, error) {
	h, err := HelperOf(v, c.Guest, c.Kind)
	if err != nil {
		return nil, err
	}
	add := imports.ImportPerson{Name: h.Name, Org: h.Org, Roles: core.RoleVolunteer, Phone: written.WithoutMistyped(h.Phone)}
	if add.Person, err = members.KnownAs(v, h.Name, h.Phone); err != nil {
		return nil, err
	}
	if add.Person.IsZero() {
		if err := add.RefuseDouble(v); err != nil {
			return nil, err
		}
	}
	return add.Decide(v)
}

// ConfirmHelper asks a helper who has been added, which gives them the guest's details. Someone who has no computer and no offer
// has only agreed to this guest, so their acceptance is recorded too.
type ConfirmHelper struct {
	Guest core.ID
	Kind  core.OfferKind
}

// Decide implements [command.Command].
func (c ConfirmHelper) Decide(v command.View) ([]core.Draft, error) {
	h, err := HelperOf(v, c.Guest, c.Kind)
	if err != nil {
		return nil, err
	}
	if h.Member.IsZero() {
		return nil, core.Errorf(core.Refused, "%s is not a volunteer yet. A coordinator must add them first.", h.Name)
	}
	steps := []command.Command{volunteers.AskVolunteer{Offer: h.offer, Arrival: h.Guest}}
	if h.offer.IsZero() {
		facts := core.OfferFacts{Kind: h.Kind, Volunteer: h.Member, Org: v.System().Persons[h.Member].Org, Capacity: 1}
		steps = []command.Command{
			volunteers.MakeOffer{Facts: facts},
			volunteers.AskVolunteer{Offer: core.SubjectOf(v.Next(0)), Arrival: h.Guest},
		}
		if !v.System().Reachable(h.Member) {
			steps = append(steps, volunteers.AcceptPairing{Pairing: core.SubjectOf(v.Next(1)), Phone: h.Phone})
		}
	}
	return command.Batch{Commands: append(steps, NoteHelper{Guest: h.Guest, Kind: h.Kind})}.Decide(v)
}
