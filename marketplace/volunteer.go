package marketplace

import (
	"cmp"
	"reflect"
	"slices"
)

// fromAbroad is the text of a VolunteerDescribed. It is text, not a fact, so that it can be erased.
const fromAbroad = "abroad"

// VolunteerProfile is what a volunteer has said about themselves. Every part is optional.
type VolunteerProfile struct {
	Limit      int     // the most people at one time across all offers; zero leaves it to each offer
	Away       []Range // To is the day they are back
	Group      string  // staff group
	Site       string  // workplace
	FromAbroad bool
}

// AwayOn reports whether the volunteer is away on a day.
func (p *VolunteerProfile) AwayOn(day Date) bool { return overlapsAny(p.Away, Range{day, day + 1}) }

// Volunteer is a person with all their offers.
type Volunteer struct {
	VolunteerProfile
	Person      ID
	Offers      []*Offer
	Commitments []Commitment // accepted, or waiting for an answer

	described Entry // of the profile
}

// VolunteerOf reads a volunteer.
func VolunteerOf(v View, person ID) (*Volunteer, error) {
	volunteer, err := profileOf(v, person)
	if err != nil {
		return volunteer, err
	}
	ids, err := v.Index().OffersBy(volunteer.Person)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		o, err := v.Offer(id)
		if err == nil {
			err = volunteer.addOffer(v, o)
		}
		if err != nil {
			return nil, err
		}
	}
	return volunteer, nil
}

// profileOf is [VolunteerOf] without the offers.
func profileOf(v View, person ID) (*Volunteer, error) {
	merges, err := v.Index().Merges()
	volunteer := &Volunteer{Person: merges.Kept(person)}
	if err != nil {
		return volunteer, err
	}
	if err := volunteer.readProfile(v); err != nil {
		return nil, err
	}
	return volunteer, volunteer.addProfilesOf(v, merges)
}

// DaysAwayOf returns a member's days away that are not over, in order. They apply to their rooms as well as their help.
func DaysAwayOf(v View, person ID) ([]Range, error) {
	if person.IsZero() {
		return nil, nil
	}
	w, err := profileOf(v, person)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(w.Away, func(r Range) bool { return r.To <= DateOf(v.Now()) }), nil
}

// volunteer returns the offer's volunteer, including this offer even if no index lists it yet.
func (o *Offer) volunteer(v View) (*Volunteer, error) {
	volunteer, err := VolunteerOf(v, o.Facts.Volunteer)
	if err == nil && volunteer.offer(o.ID) == nil {
		err = volunteer.addOffer(v, o)
	}
	return volunteer, err
}

func (w *Volunteer) offer(id ID) *Offer {
	if i := slices.IndexFunc(w.Offers, func(o *Offer) bool { return o.ID == id }); i >= 0 {
		return w.Offers[i]
	}
	return nil
}

func (w *Volunteer) addOffer(v View, o *Offer) error {
	w.Offers = append(w.Offers, o)
	for _, p := range o.Pairings {
		if state := p.StateAt(InstantOf(v.Now())); state != PairingAsked && state != PairingAccepted {
			continue
		}
		c, err := o.commitmentOf(v, p)
		if err != nil {
			return err
		}
		w.Commitments = append(w.Commitments, c)
	}
	return nil
}

// readProfile skips what leads of another organisation wrote. The fold cannot, because people change organisation.
func (w *Volunteer) readProfile(v View) error {
	all, err := v.Index().Descriptions(w.Person)
	sys := v.System()
	for _, e := range slices.Backward(all) {
		f, ok := e.Fact.(*VolunteerDescribed)
		person, writer := sys.Persons[w.Person], sys.Devices[e.Ref.Device]
		if !ok || person == nil || writer == nil || writer.Person != w.Person && !sys.workedFor(person, f.Org, e, DateOf(v.Now())) {
			continue
		}
		text, err := v.Text(e.Ref)
		w.described = *e
		w.VolunteerProfile = VolunteerProfile{f.Limit, slices.Clone(f.Away), f.Group, f.Site, text[FieldDescription] == fromAbroad}
		return err
	}
	return err
}

// DescribeVolunteer replaces a volunteer's profile. They or a lead of their organisation may do it.
type DescribeVolunteer struct {
	Person  ID // zero is oneself
	Profile VolunteerProfile
}

// Decide implements [Command].
func (c DescribeVolunteer) Decide(v View) ([]Draft, error) {
	sys, today, next := v.System(), DateOf(v.Now()), c.Profile
	merges, err := v.Index().Merges()
	person := sys.Persons[merges.Kept(cmp.Or(c.Person, v.Actor().Person))]
	switch {
	case err != nil:
		return nil, err
	case person == nil:
		return nil, Errorf(NotFound, "This volunteer is not a member of this system. Check the list of people.")
	case person.ID != v.Actor().Person && !sys.actsFor(v.Actor(), person.Org, today):
		return nil, Errorf(NotAllowed, "Only the volunteer or a lead at %s can change these details.", OrgLabel(person.Org))
	case next.Limit < 0 || next.Limit > maxCapacity:
		return nil, Errorf(Invalid, "Enter a limit from 1 to %d people.", maxCapacity).On("limit")
	case slices.ContainsFunc(next.Away, func(r Range) bool { return r.To <= r.From }):
		return nil, Errorf(Invalid, "The last day away must be on or after the first day away.").On("away")
	case slices.ContainsFunc(next.Away, func(r Range) bool { return !r.Valid() }):
		return nil, Errorf(Invalid, "Time away can last for up to 3 years. Check the year of the last day.").On("away")
	}
	next.Group = PlainGroup(next.Group)
	next.Away = joinRanges(slices.DeleteFunc(slices.Clone(next.Away), func(r Range) bool { return r.To <= today }))
	if len(next.Away) == 0 {
		next.Away = nil
	}
	fact := &VolunteerDescribed{person.ID, person.Org, next.Limit, next.Away, next.Group, next.Site}
	if !fact.valid(today) {
		return nil, Errorf(Invalid, "You can enter up to %d periods of time away. "+
			"Check the dates, and select the role and workplace from the lists.", maxAway).On("away")
	}
	if was, err := VolunteerOf(v, person.ID); err != nil || reflect.DeepEqual(was.VolunteerProfile, next) {
		return nil, err
	}
	if next.FromAbroad {
		return statementDraft(fact, fromAbroad), nil
	}
	return statementDraft(fact, ""), nil
}
