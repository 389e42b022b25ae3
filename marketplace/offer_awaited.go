package marketplace

import (
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// A new volunteer has no room to keep their details. So each of their offers waits in a [HostAwaited], with its own seal.

// awaitedDays is how long those details are kept if nobody decides.
const awaitedDays = 90

// AwaitedVolunteer is someone whose emailed offers a lead has saved, and who is not yet a member.
type AwaitedVolunteer struct {
	Name, Email string
	Offers      []MakeOffer // the newest of each kind
	Until       Date        // when the first of the details are deleted

	org, phone string
	entries    []*Entry
}

// AwaitedVolunteers returns those at the organisations that the actor acts for, if this computer can read their details.
func AwaitedVolunteers(v View) (all []AwaitedVolunteer, _ error) {
	statements, err := v.Statements(HostAwaited{}.Kind())
	for _, s := range statements {
		f, ok := s.Fact.(*HostAwaited)
		if !ok || !f.Room.IsZero() || !v.System().actsFor(v.Actor(), f.Org, DateOf(v.Now())) {
			continue
		}
		fields, err := v.Opened(s.Ref)
		if err != nil {
			return nil, err
		} else if fields[FieldEmail] == "" {
			continue
		}
		i := indexOfAwaited(all, fields[FieldEmail])
		if i < 0 {
			i, all = len(all), append(all, AwaitedVolunteer{Email: fields[FieldEmail], Until: s.date() + awaitedDays})
		}
		w := &all[i]
		w.Name, w.org, w.phone, w.entries = fields[FieldName], f.Org, fields[FieldPhone], append(w.entries, s.Entry)
		w.Offers = append(slices.DeleteFunc(w.Offers, func(o MakeOffer) bool { return o.Facts.Kind == f.Offer.Kind }),
			MakeOffer{Facts: f.Offer, Title: fields[FieldTitle], Note: fields[FieldDescription]})
	}
	return all, err
}

func indexOfAwaited(all []AwaitedVolunteer, email string) int {
	return slices.IndexFunc(all, func(w AwaitedVolunteer) bool { return strings.EqualFold(w.Email, email) })
}

// awaitedVolunteer returns a zero value if nobody with that address is waiting.
func awaitedVolunteer(v View, email string) (AwaitedVolunteer, error) {
	all, err := AwaitedVolunteers(v)
	if i := indexOfAwaited(all, email); i >= 0 {
		return all[i], err
	}
	return AwaitedVolunteer{}, err
}

// await drafts the request to add a volunteer with this offer, unless it has been made.
func (c MakeOffer) await(v View, who ImportPerson) ([]Draft, error) {
	if err := v.System().mayState(v.Actor(), c.Facts.Org, DateOf(v.Now())); err != nil {
		return nil, err
	}
	if _, err := c.Decide(v); err != nil {
		return nil, err
	}
	fields, err := tidyAll(fieldText{"name", who.Name, MaxName, FieldName}, fieldText{"phone", who.Phone, MaxName, FieldPhone})
	if err != nil {
		return nil, err
	}
	was, err := awaitedVolunteer(v, who.Email)
	same := func(o MakeOffer) bool { return o.Facts.equal(&c.Facts) && o.Title == c.Title && o.Note == c.Note }
	if err != nil || was.Name == fields[FieldName] && was.phone == fields[FieldPhone] && slices.ContainsFunc(was.Offers, same) {
		return nil, err
	}
	sealed := map[Field]string{FieldEmail: who.Email, FieldTitle: c.Title, FieldDescription: c.Note}
	maps.Copy(sealed, fields)
	return []Draft{{
		Fact: &HostAwaited{Org: c.Facts.Org, Offer: c.Facts}, DeleteAfter: DateOf(v.Now()) + awaitedDays,
		Private: Private{Seal: []Seal{{Class: ClassB, To: []Audience{{Ring: RingLeads, Org: c.Facts.Org}}, Fields: sealed}}},
	}}, nil
}

// AddAwaitedVolunteer adds an [AwaitedVolunteer] with their offers, and erases the details that were waiting.
type AddAwaitedVolunteer struct {
	Email   string
	Discard bool // only erase the details
}

// Decide implements [Command].
func (c AddAwaitedVolunteer) Decide(v View) ([]Draft, error) {
	w, err := awaitedVolunteer(v, c.Email)
	if err != nil {
		return nil, err
	} else if w.entries == nil {
		return nil, Errorf(NotFound, "Nobody with this email address is waiting to be added.")
	}
	erased, err := eraseEntries(v, w.entries)
	if err != nil || c.Discard {
		return erased, err
	}
	member, doubt, err := memberLike(v, RoomContact{HostName: w.Name, Email: w.Email}, w.org)
	if err != nil {
		return nil, err
	} else if doubt || !member.IsZero() {
		return nil, Errorf(Refused, "This volunteer may already have a record. "+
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
	Offers []MakeOffer
}

// Decide implements [Command].
func (c AddVolunteer) Decide(v View) (drafts []Draft, _ error) {
	if err := c.Who.RefuseDouble(v); err != nil {
		return nil, err
	}
	if v.Actor().manages() {
		return c.add(v)
	}
	if c.Who.Email == "" {
		return nil, Errorf(Invalid, "Enter their work email address, so that a coordinator can check who they are.").On("email")
	}
	for _, offer := range c.Offers {
		offer.Facts.Org = c.Who.Org
		saved, err := offer.await(v, c.Who)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, saved...)
	}
	return drafts, nil
}

func (c AddVolunteer) add(v View) ([]Draft, error) {
	c.Who.Roles = RoleVolunteer
	drafts, err := c.Who.Decide(v)
	if err != nil {
		return nil, err
	}
	for _, offer := range c.Offers {
		offer.Facts.Volunteer, offer.Facts.Org = ID{}, c.Who.Org // checked as the actor's, because the member does not exist yet
		made, err := offer.Decide(v)
		if err != nil {
			return nil, err
		}
		switch f := made[0].Fact.(type) {
		case *OfferMade:
			f.Facts.Volunteer = PersonOf(v.Next(0))
		case *OfferMadeV2:
			f.Facts.Volunteer = PersonOf(v.Next(0))
		}
		drafts = append(drafts, made...)
	}
	return drafts, nil
}

// awaitedOffers undoes the offers that are still waiting, and returns the entries to erase.
func (c TakeBack) awaitedOffers(v View, written []*Entry) (refs []Ref, _ error) {
	for _, e := range written {
		if f, ok := e.Fact.(*HostAwaited); !ok || !f.Room.IsZero() || c.skips(e.Subject) {
			continue
		}
		if fields, err := v.Opened(e.Ref); err != nil {
			return nil, err
		} else if len(fields) == 0 {
			continue
		}
		if refs = append(refs, e.Ref); c.Each != nil {
			c.Each(e.Subject, nil)
		}
	}
	return refs, nil
}
