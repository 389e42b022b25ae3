package imports

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// A new volunteer has no room to keep their details. So each of their offers waits in a [core.HostAwaited], with its own seal.

// awaitedDays is how long those details are kept if nobody decides.
const awaitedDays = 90

// AwaitedVolunteer is someone whose emailed offers a lead has saved, and who is not yet a member.
type AwaitedVolunteer struct {
	Name, Email string
	Offers      []volunteers.MakeOffer // the newest of each kind
	Until       core.Date              // when the first of the details are deleted

	org, phone string
	entries    []*core.Entry
}

// AwaitedVolunteers returns those at the organisations that the actor acts for, if this computer can read their details.
func AwaitedVolunteers(v command.View) (all []AwaitedVolunteer, _ error) {
	statements, err := v.Statements(core.HostAwaited{}.Kind())
	for _, s := range statements {
		f, ok := s.Fact.(*core.HostAwaited)
		if !ok || !f.Room.IsZero() || !v.System().ActsFor(v.Actor(), f.Org, core.DateOf(v.Now())) {
			continue
		}
		fields, err := v.Opened(s.Ref)
		if err != nil {
			return nil, err
		} else if fields[core.FieldEmail] == "" {
			continue
		}
		i := indexOfAwaited(all, fields[core.FieldEmail])
		if i < 0 {
			i, all = len(all), append(all, AwaitedVolunteer{Email: fields[core.FieldEmail], Until: s.Date() + awaitedDays})
		}
		w := &all[i]
		w.Name, w.org, w.phone, w.entries = fields[core.FieldName], f.Org, fields[core.FieldPhone], append(w.entries, s.Entry)
		w.Offers = append(slices.DeleteFunc(w.Offers, func(o volunteers.MakeOffer) bool { return o.Facts.Kind == f.Offer.Kind }),
			volunteers.MakeOffer{Facts: f.Offer, Title: fields[core.FieldTitle], Note: fields[core.FieldDescription]})
	}
	return all, err
}

func indexOfAwaited(all []AwaitedVolunteer, email string) int {
	return slices.IndexFunc(all, func(w AwaitedVolunteer) bool { return strings.EqualFold(w.Email, email) })
}

// awaitedVolunteer returns a zero value if nobody with that address is waiting.
func awaitedVolunteer(v command.View, email string) (AwaitedVolunteer, error) {
	all, err := AwaitedVolunteers(v)
	if i := indexOfAwaited(all, email); i >= 0 {
		return all[i], err
	}
	return AwaitedVolunteer{}, err
}

// awaitVolunteer drafts the request to add a volunteer with this offer, unless it has been made.
func awaitVolunteer(v command.View, c volunteers.MakeOffer, who ImportPerson) ([]core.Draft, error) {
	if err := command.MayState(v.System(), v.Actor(), c.Facts.Org, core.DateOf(v.Now())); err != nil {
		return nil, err
	}
	if _, err := c.Decide(v); err != nil {
		return nil, err
	}
	fields, err := command.TidyAll(command.FieldText{Name: "name", Value: who.Name, MaxLen: core.MaxName, Field: core.FieldName}, command.FieldText{Name: "phone", Value: who.Phone, MaxLen: core.MaxName, Field: core.FieldPhone})
	if err != nil {
		return nil, err
	}
	was, err := awaitedVolunteer(v, who.Email)
	same := func(o volunteers.MakeOffer) bool {
		return sameOfferFacts(&o.Facts, &c.Facts) && o.Title == c.Title && o.Note == c.Note
	}
	if err != nil || was.Name == fields[core.FieldName] && was.phone == fields[core.FieldPhone] && slices.ContainsFunc(was.Offers, same) {
		return nil, err
	}
	sealed := map[core.Field]string{core.FieldEmail: who.Email, core.FieldTitle: c.Title, core.FieldDescription: c.Note}
	maps.Copy(sealed, fields)
	return []core.Draft{{
		Fact: &core.HostAwaited{Org: c.Facts.Org, Offer: c.Facts}, DeleteAfter: core.DateOf(v.Now()) + awaitedDays,
		Private: core.Private{Seal: []core.Seal{{Class: core.ClassB, To: []core.Audience{{Ring: core.RingLeads, Org: c.Facts.Org}}, Fields: sealed}}},
	}}, nil
}

// AddAwaitedVolunteer adds an [AwaitedVolunteer] with their offers, and erases the details that were waiting.
type AddAwaitedVolunteer struct {
	Email   string
	Discard bool // only erase the details
}

// Decide implements [command.Command].
func (c AddAwaitedVolunteer) Decide(v command.View) ([]core.Draft, error) {
	w, err := awaitedVolunteer(v, c.Email)
	if err != nil {
		return nil, err
	} else if w.entries == nil {
		return nil, core.Errorf(core.NotFound, "Nobody with this email address is waiting to be added.")
	}
	erased, err := amend.EraseEntries(v, w.entries)
	if err != nil || c.Discard {
		return erased, err
	}
	member, doubt, err := memberLike(v, rooms.RoomContact{HostName: w.Name, Email: w.Email}, w.org)
	if err != nil {
		return nil, err
	} else if doubt || !member.IsZero() {
		return nil, core.Errorf(core.Refused, "This volunteer may already have a record. "+
			"Find or add them on the People page, then discard this offer. "+
			"Ask the lead to paste the email again, unless the same offer is already listed.")
	}
	who := ImportPerson{Name: w.Name, Org: w.org, Email: w.Email, Phone: written.WithoutMistyped(w.phone)}
	drafts, err := AddVolunteer{who, w.Offers}.add(v)
	if err != nil {
		return nil, err
	}
	return append(drafts, erased...), nil
}

// AddVolunteer adds someone who has no computer, with their offers. If the actor cannot add members, the offers wait for a coordinator.
type AddVolunteer struct {
	Who    ImportPerson
	Offers []volunteers.MakeOffer
}

// Decide implements [command.Command].
func (c AddVolunteer) Decide(v command.View) (drafts []core.Draft, _ error) {
	if err := c.Who.RefuseDouble(v); err != nil {
		return nil, err
	}
	if v.Actor().Manages() {
		return c.add(v)
	}
	if c.Who.Email == "" {
		return nil, core.Errorf(core.Invalid, "Enter their work email address, so that a coordinator can check who they are.").On("email")
	}
	for _, offer := range c.Offers {
		offer.Facts.Org = c.Who.Org
		saved, err := awaitVolunteer(v, offer, c.Who)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, saved...)
	}
	return drafts, nil
}

func (c AddVolunteer) add(v command.View) ([]core.Draft, error) {
	c.Who.Roles = core.RoleVolunteer
	drafts, err := c.Who.Decide(v)
	if err != nil {
		return nil, err
	}
	for _, offer := range c.Offers {
		offer.Facts.Volunteer, offer.Facts.Org = core.ID{}, c.Who.Org // checked as the actor's, because the member does not exist yet
		made, err := offer.Decide(v)
		if err != nil {
			return nil, err
		}
		switch f := made[0].Fact.(type) {
		case *core.OfferMade:
			f.Facts.Volunteer = core.PersonOf(v.Next(0))
		case *core.OfferMadeV2:
			f.Facts.Volunteer = core.PersonOf(v.Next(0))
		}
		drafts = append(drafts, made...)
	}
	return drafts, nil
}
