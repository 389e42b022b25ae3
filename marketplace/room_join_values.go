package marketplace

import (
	"cmp"
	"strconv"

	"settle.example/settle/internal/commute"
	"settle.example/settle/internal/differ"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/written"
)

// TakeDetails drafts the change that gives a room the details of another listing for the same bed. If the room cannot
// be changed, as when its host manages it, the choices only name what the other listing says.
func (r *Room) TakeDetails(v View, other *Room, choices *differ.Choices) ([]Draft, error) {
	_, refusal := r.takeDetails(v, other, nil)
	if !isRefusal(refusal) {
		return r.takeDetails(v, other, choices)
	}
	choices.Lock()
	if _, err := r.takeDetails(v, other, choices); !isRefusal(err) {
		return nil, err
	}
	return nil, nil
}

func (r *Room) takeDetails(v View, other *Room, choices *differ.Choices) ([]Draft, error) {
	change := ChangeRoom{Room: r.ID, Facts: r.Facts.clone()}
	if week := differ.Pick(choices, "Rent", r.Week, other.Week, Pence.Week); week != r.Week {
		change.Week = week
	}
	if err := change.takeSealed(v, r, other, choices); err != nil {
		return nil, err
	}
	change.Facts.take(&other.Facts, choices)
	if err := change.takeWords(v, r, other, choices); err != nil {
		return nil, err
	}
	if len(other.Photos) > 0 {
		choices.Drop("Photos", plural.Of(len(r.Photos), "photo"), plural.Of(len(other.Photos), "photo")+" in the duplicate")
	}
	journeys, err := r.takeCommutes(v, other, choices)
	if err != nil {
		return nil, err
	}
	drafts, err := change.Decide(v)
	return append(drafts, journeys...), err
}

func (f *RoomFacts) take(other *RoomFacts, choices *differ.Choices) {
	choices.Drop("Postcode", f.Outcode, other.Outcode)
	if f.Outcode == other.Outcode {
		f.Home = cmp.Or(f.Home, other.Home)
	}
	f.Included = differ.Pick(choices, "The rent includes", f.Included, other.Included, func(i Included) string { return joinKnown(i.Labels()...) })
	f.Bed = differ.Pick(choices, "Bed", f.Bed, other.Bed, Bed.Label)
	f.Bathroom = differ.Pick(choices, "Bathroom", f.Bathroom, other.Bathroom, Bathroom.Label)
	f.Shared = differ.Pick(choices, "Shared space", f.Shared, other.Shared, Shared.Label)
	number := func(label string, own *int, other int) { *own = differ.Pick(choices, label, *own, other, strconv.Itoa) }
	number("Maximum guests", &f.Guests, other.Guests)
	number("Minimum nights", &f.MinNights, other.MinNights)
	number("Maximum nights", &f.MaxNights, other.MaxNights)
	number("Days of notice", &f.NoticeDays, other.NoticeDays)
	number("Days between guests", &f.GapDays, other.GapDays)
	number("Adults in the home", &f.Household.Adults, other.Household.Adults)
	number("Children in the home", &f.Household.Children, other.Household.Children)
	f.Household.Languages = joinLanguages(f.Household.Languages, other.Household.Languages, choices)

	// In a listing with any features, one that is not ticked may mean no. A host's limit on guests is always kept.
	words := func(all Features) string { return joinKnown(all.Labels()...) }
	const apart = NoPets | WomenGuests
	f.Features |= differ.Pick(choices, "Features", f.Features&^apart, (f.Features|other.Features)&^apart, words)
	f.Features |= differ.Pick(choices, "Guests", f.Features&WomenGuests, other.Features&WomenGuests, words)
}

func (c *ChangeRoom) takeWords(v View, r, other *Room, choices *differ.Choices) error {
	own, ownErr := r.givenWords(v)
	theirs, err := other.givenWords(v)
	if theirs.Title != other.Facts.title("") {
		own.Title = choices.Text("Title", own.Title, theirs.Title)
	}
	own.Description = choices.Text("Description", own.Description, theirs.Description)
	own.HouseRules = choices.Text("House rules", own.HouseRules, theirs.HouseRules)
	own.Pets = choices.Text("Pets", own.Pets, theirs.Pets)
	own.Residents = choices.Text("Who lives there", own.Residents, theirs.Residents)
	own.Availability = choices.Text("When the room is free", own.Availability, theirs.Availability)
	c.Words = &own
	return cmp.Or(ownErr, err)
}

// givenWords also puts the feature NoPets into words.
func (r *Room) givenWords(v View) (RoomWords, error) {
	text, err := r.Words(v.Text)
	words := RoomWords{text[FieldTitle], text[FieldDescription], text[FieldHouseRules], HouseholdIn(text[FieldHousehold], r.Facts.Features)}
	if r.Facts.Features.Has(NoPets) {
		words.Pets = "No pets"
	}
	return words, err
}

// takeSealed merges the contact details and safety checks. The later date of each check counts.
func (c *ChangeRoom) takeSealed(v View, r, other *Room, choices *differ.Choices) error {
	own, ownErr := r.Opened(v.Opened)
	theirs, otherErr := other.Opened(v.Opened)
	was := RoomContact{Phone: own[FieldPhone], Email: own[FieldEmail], DoorNotes: own[FieldDoorNotes]}
	c.Contact = RoomContact{
		Phone:     choices.Text("Phone", was.Phone, written.WithoutMistyped(theirs[FieldPhone])),
		Email:     choices.Text("Email", was.Email, theirs[FieldEmail]),
		DoorNotes: choices.Text("How to get in", was.DoorNotes, theirs[FieldDoorNotes]),
	}.Changed(was)
	answers := ImportRoom{Facts: other.Facts, Checks: other.Facts.safetyIn(theirs), Declared: other.Declared(), Renew: true}
	err := answers.fillAnswers(v, r, c)
	c.Declared.Premises = differ.Pick(choices, "Type of home", r.Declared().Premises, other.Declared().Premises, Premises.Label)
	return cmp.Or(ownErr, otherErr, err)
}

func (r *Room) takeCommutes(v View, other *Room, choices *differ.Choices) (drafts []Draft, _ error) {
	ref, err := v.Index().Reference()
	if err != nil || r.Facts.Outcode != other.Facts.Outcode {
		return nil, err
	}
	words := func(a commute.Answer) string {
		if a.By == "" {
			return ""
		}
		return a.Label()
	}
	for _, c := range other.Commutes {
		answer := differ.Pick(choices, "Journey to "+ref.SiteName(c.Site), r.CommuteTo(c.Site), commute.Answer(c), words)
		drafts = append(drafts, r.commuteDrafts(r.Facts.Outcode, Commute(answer))...)
	}
	return drafts, nil
}
