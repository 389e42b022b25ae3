package imports

import (
	"cmp"
	"strconv"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// TakeRoomDetails drafts the change that gives a room the details of another listing for the same bed. If the room cannot
// be changed, as when its host manages it, the choices only name what the other listing says.
func TakeRoomDetails(v command.View, r *core.Room, other *core.Room, choices *amend.MergeChoices) ([]core.Draft, error) {
	_, refusal := takeRoomDetails(v, r, other, nil)
	if !command.IsRefusal(refusal) {
		return takeRoomDetails(v, r, other, choices)
	}
	choices.Lock()
	if _, err := takeRoomDetails(v, r, other, choices); !command.IsRefusal(err) {
		return nil, err
	}
	return nil, nil
}

func takeRoomDetails(v command.View, r *core.Room, other *core.Room, choices *amend.MergeChoices) ([]core.Draft, error) {
	change := rooms.ChangeRoom{Room: r.ID, Facts: r.Facts.Clone()}
	if week := amend.PickValue(choices, "Rent", r.Week, other.Week, core.Pence.Week); week != r.Week {
		change.Week = week
	}
	if err := takeSealed(v, &change, r, other, choices); err != nil {
		return nil, err
	}
	takeFacts(&change.Facts, &other.Facts, choices)
	if err := takeWords(v, &change, r, other, choices); err != nil {
		return nil, err
	}
	if len(other.Photos) > 0 {
		choices.Drop("Photos", plural.Of(len(r.Photos), "photo"), plural.Of(len(other.Photos), "photo")+" in the duplicate")
	}
	journeys, err := takeCommutes(v, r, other, choices)
	if err != nil {
		return nil, err
	}
	drafts, err := change.Decide(v)
	return append(drafts, journeys...), err
}

func takeFacts(f *core.RoomFacts, other *core.RoomFacts, choices *amend.MergeChoices) {
	choices.Drop("Postcode", f.Outcode, other.Outcode)
	if f.Outcode == other.Outcode {
		f.Home = cmp.Or(f.Home, other.Home)
	}
	f.Included = amend.PickValue(choices, "The rent includes", f.Included, other.Included, func(i core.Included) string { return amend.JoinKnown(i.Labels()...) })
	f.Bed = amend.PickValue(choices, "Bed", f.Bed, other.Bed, core.Bed.Label)
	f.Bathroom = amend.PickValue(choices, "Bathroom", f.Bathroom, other.Bathroom, core.Bathroom.Label)
	f.Shared = amend.PickValue(choices, "Shared space", f.Shared, other.Shared, core.Shared.Label)
	number := func(label string, own *int, other int) {
		*own = amend.PickValue(choices, label, *own, other, strconv.Itoa)
	}
	number("Maximum guests", &f.Guests, other.Guests)
	number("Minimum nights", &f.MinNights, other.MinNights)
	number("Maximum nights", &f.MaxNights, other.MaxNights)
	number("Days of notice", &f.NoticeDays, other.NoticeDays)
	number("Days between guests", &f.GapDays, other.GapDays)
	number("Adults in the home", &f.Household.Adults, other.Household.Adults)
	number("Children in the home", &f.Household.Children, other.Household.Children)
	f.Household.Languages = amend.JoinLanguages(f.Household.Languages, other.Household.Languages, choices)

	// In a listing with any features, one that is not ticked may mean no. A host's limit on guests is always kept.
	words := func(all core.Features) string { return amend.JoinKnown(all.Labels()...) }
	const apart = core.NoPets | core.WomenGuests
	f.Features |= amend.PickValue(choices, "Features", f.Features&^apart, (f.Features|other.Features)&^apart, words)
	f.Features |= amend.PickValue(choices, "Guests", f.Features&core.WomenGuests, other.Features&core.WomenGuests, words)
}

func takeWords(v command.View, c *rooms.ChangeRoom, r, other *core.Room, choices *amend.MergeChoices) error {
	own, ownErr := givenWords(v, r)
	theirs, err := givenWords(v, other)
	if theirs.Title != rooms.GeneratedTitle(&other.Facts, "") {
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
func givenWords(v command.View, r *core.Room) (rooms.RoomWords, error) {
	text, err := r.Words(v.Text)
	words := rooms.RoomWords{Title: text[core.FieldTitle], Description: text[core.FieldDescription], HouseRules: text[core.FieldHouseRules], HouseholdNotes: rooms.HouseholdIn(text[core.FieldHousehold], r.Facts.Features)}
	if r.Facts.Features.Has(core.NoPets) {
		words.Pets = "No pets"
	}
	return words, err
}

// takeSealed merges the contact details and safety checks. The later date of each check counts.
func takeSealed(v command.View, c *rooms.ChangeRoom, r, other *core.Room, choices *amend.MergeChoices) error {
	own, ownErr := r.Opened(v.Opened)
	theirs, otherErr := other.Opened(v.Opened)
	was := rooms.RoomContact{Phone: own[core.FieldPhone], Email: own[core.FieldEmail], DoorNotes: own[core.FieldDoorNotes]}
	c.Contact = rooms.RoomContact{
		Phone:     choices.Text("Phone", was.Phone, written.WithoutMistyped(theirs[core.FieldPhone])),
		Email:     choices.Text("Email", was.Email, theirs[core.FieldEmail]),
		DoorNotes: choices.Text("How to get in", was.DoorNotes, theirs[core.FieldDoorNotes]),
	}.Changed(was)
	answers := ImportRoom{Facts: other.Facts, Checks: rooms.SafetyIn(&other.Facts, theirs), Declared: other.Declared(), Renew: true}
	err := answers.fillAnswers(v, r, c)
	c.Declared.Premises = amend.PickValue(choices, "Type of home", r.Declared().Premises, other.Declared().Premises, core.Premises.Label)
	return cmp.Or(ownErr, otherErr, err)
}

func takeCommutes(v command.View, r *core.Room, other *core.Room, choices *amend.MergeChoices) (drafts []core.Draft, _ error) {
	ref, err := v.Index().Reference()
	if err != nil || r.Facts.Outcode != other.Facts.Outcode {
		return nil, err
	}
	words := func(a rooms.CommuteAnswer) string {
		if a.By == "" {
			return ""
		}
		return a.Label()
	}
	for _, c := range other.Commutes {
		answer := amend.PickValue(choices, "Journey to "+ref.SiteName(c.Site), rooms.CommuteTo(r, c.Site), rooms.CommuteAnswer(c), words)
		drafts = append(drafts, rooms.CommuteDrafts(r, r.Facts.Outcode, core.Commute(answer))...)
	}
	return drafts, nil
}
