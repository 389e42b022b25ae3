package volunteers

import (
	"cmp"
	"reflect"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// fromAbroad is the text of a VolunteerDescribed. It is text, not a fact, so that it can be erased.
const fromAbroad = "abroad"

// VolunteerProfile is what a volunteer has said about themselves. Every part is optional.
type VolunteerProfile struct {
	Limit      int          // the most people at one time across all offers; zero leaves it to each offer
	Away       []core.Range // To is the day they are back
	Group      string       // staff group
	Site       string       // workplace
	FromAbroad bool
}

// AwayOn reports whether the volunteer is away on a day.
func (p *VolunteerProfile) AwayOn(day core.Date) bool {
	return core.OverlapsAny(p.Away, core.Range{From: day, To: day + 1})
}

// Volunteer is a person with all their offers.
type Volunteer struct {
	VolunteerProfile
	Person      core.ID
	Offers      []*core.Offer
	Commitments []Commitment // accepted, or waiting for an answer

	described core.Entry // of the profile
}

// VolunteerOf reads a volunteer.
func VolunteerOf(v command.View, person core.ID) (*Volunteer, error) {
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
func profileOf(v command.View, person core.ID) (*Volunteer, error) {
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
func DaysAwayOf(v command.View, person core.ID) ([]core.Range, error) {
	if person.IsZero() {
		return nil, nil
	}
	w, err := profileOf(v, person)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(w.Away, func(r core.Range) bool { return r.To <= core.DateOf(v.Now()) }), nil
}

// volunteerOfOffer returns the offer's volunteer, including this offer even if no index lists it yet.
func volunteerOfOffer(v command.View, o *core.Offer) (*Volunteer, error) {
	volunteer, err := VolunteerOf(v, o.Facts.Volunteer)
	if err == nil && volunteer.offer(o.ID) == nil {
		err = volunteer.addOffer(v, o)
	}
	return volunteer, err
}

func (w *Volunteer) offer(id core.ID) *core.Offer {
	if i := slices.IndexFunc(w.Offers, func(o *core.Offer) bool { return o.ID == id }); i >= 0 {
		return w.Offers[i]
	}
	return nil
}

func (w *Volunteer) addOffer(v command.View, o *core.Offer) error {
	w.Offers = append(w.Offers, o)
	for _, p := range o.Pairings {
		if state := p.StateAt(core.InstantOf(v.Now())); state != core.PairingAsked && state != core.PairingAccepted {
			continue
		}
		c, err := commitmentOf(v, o, p)
		if err != nil {
			return err
		}
		w.Commitments = append(w.Commitments, c)
	}
	return nil
}

// readProfile skips what leads of another organisation wrote. The fold cannot, because people change organisation.
func (w *Volunteer) readProfile(v command.View) error {
	all, err := v.Index().Descriptions(w.Person)
	sys := v.System()
	for _, e := range slices.Backward(all) {
		f, ok := e.Fact.(*core.VolunteerDescribed)
		person, writer := sys.Persons[w.Person], sys.Devices[e.Ref.Device]
		if !ok || person == nil || writer == nil || writer.Person != w.Person && !sys.WorkedFor(person, f.Org, e, core.DateOf(v.Now())) {
			continue
		}
		text, err := v.Text(e.Ref)
		w.described = *e
		w.VolunteerProfile = VolunteerProfile{f.Limit, slices.Clone(f.Away), f.Group, f.Site, text[core.FieldDescription] == fromAbroad}
		return err
	}
	return err
}

// DescribeVolunteer replaces a volunteer's profile. They or a lead of their organisation may do it.
type DescribeVolunteer struct {
	Person  core.ID // zero is oneself
	Profile VolunteerProfile
}

// Decide implements [command.Command].
func (c DescribeVolunteer) Decide(v command.View) ([]core.Draft, error) {
	sys, today, next := v.System(), core.DateOf(v.Now()), c.Profile
	merges, err := v.Index().Merges()
	person := sys.Persons[merges.Kept(cmp.Or(c.Person, v.Actor().Person))]
	switch {
	case err != nil:
		return nil, err
	case person == nil:
		return nil, core.Errorf(core.NotFound, "This volunteer is not a member of this system. Check the list of people.")
	case person.ID != v.Actor().Person && !sys.ActsFor(v.Actor(), person.Org, today):
		return nil, core.Errorf(core.NotAllowed, "Only the volunteer or a lead at %s can change these details.", command.OrgLabel(person.Org))
	case next.Limit < 0 || next.Limit > core.MaxCapacity:
		return nil, core.Errorf(core.Invalid, "Enter a limit from 1 to %d people.", core.MaxCapacity).On("limit")
	case slices.ContainsFunc(next.Away, func(r core.Range) bool { return r.To <= r.From }):
		return nil, core.Errorf(core.Invalid, "The last day away must be on or after the first day away.").On("away")
	case slices.ContainsFunc(next.Away, func(r core.Range) bool { return !r.Valid() }):
		return nil, core.Errorf(core.Invalid, "Time away can last for up to 3 years. Check the year of the last day.").On("away")
	}
	next.Group = core.PlainGroup(next.Group)
	next.Away = core.JoinRanges(slices.DeleteFunc(slices.Clone(next.Away), func(r core.Range) bool { return r.To <= today }))
	if len(next.Away) == 0 {
		next.Away = nil
	}
	fact := &core.VolunteerDescribed{Person: person.ID, Org: person.Org, Limit: next.Limit, Away: next.Away, Group: next.Group, Site: next.Site}
	if !fact.Valid(today) {
		return nil, core.Errorf(core.Invalid, "You can enter up to %d periods of time away. "+
			"Check the dates, and select the role and workplace from the lists.", core.MaxAway).On("away")
	}
	if was, err := VolunteerOf(v, person.ID); err != nil || reflect.DeepEqual(was.VolunteerProfile, next) {
		return nil, err
	}
	if next.FromAbroad {
		return command.StatementDraft(fact, fromAbroad), nil
	}
	return command.StatementDraft(fact, ""), nil
}

// addProfilesOf adds what a volunteer's merged records said, until the profile is next saved.
func (w *Volunteer) addProfilesOf(v command.View, merges command.Merges) error {
	for _, id := range merges.Duplicates(w.Person) {
		if w.described.Clock > merges.Since(id) {
			continue
		}
		other := Volunteer{Person: id}
		if err := other.readProfile(v); err != nil {
			return err
		}
		if len(other.Away) > 0 {
			w.Away = core.JoinRanges(slices.Concat(w.Away, other.Away))
		}
		if w.Limit == 0 || other.Limit != 0 && other.Limit < w.Limit {
			w.Limit = other.Limit
		}
		w.Group, w.Site, w.FromAbroad = cmp.Or(w.Group, other.Group), cmp.Or(w.Site, other.Site), w.FromAbroad || other.FromAbroad
	}
	return nil
}

// longAbsences objects to each time away that takes more than a holiday from a buddy's weeks, until they are back.
func (p *VolunteerProfile) longAbsences(weeks core.Span, today core.Date) (all []command.Objection) {
	const holiday = 16 // days: a fortnight with its weekends
	for _, away := range p.Away {
		if missed := away.Clip(core.Range{From: weeks.From.Date(), To: weeks.Until.Date()}); missed.Nights() > holiday && missed.To > today {
			words := "They are away from " + core.Range{From: away.From, To: away.To - 1}.String() + "."
			all = append(all, command.Objection{Cause: command.CauseChanged, Words: words, Key: "back " + away.To.String()})
		}
	}
	return all
}
