package staycmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// listingJourneyCmd records how a guest would get to work.
type listingJourneyCmd struct {
	roomArg
	To      string `required:"" placeholder:"WORKPLACE" help:"The hospital or other workplace, by name or code."`
	By      string `required:"" enum:"walk,cycle,bus,train,shuttle,other,none,unknown" help:"How they would travel: walk, cycle, bus, train, shuttle or other. Use none if they would need a car or taxi, or unknown to remove the answer."`
	Minutes int    `placeholder:"N" help:"The minutes from door to door. Settle rounds this up to the next 5."`
}

// Help gives the question.
func (*listingJourneyCmd) Help() string { return rooms.CommuteQuestion }

// Run records it.
func (c *listingJourneyCmd) Run(e *cli.Env) error {
	work, err := e.PlaceNamed(c.To)
	if err != nil {
		return err
	}
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		answer := core.Commute{Site: work.Code, By: rooms.TravelModeOf(c.By).Code, Minutes: c.Minutes}
		if _, err := e.Do(s, rooms.StateCommute{Room: id, Commute: answer}); err != nil {
			return err
		}
		return printListingState(e, s, id, func(e *cli.Env, d *rooms.RoomDetail) { e.Say("%s", rooms.TripTo(&d.Room, work).Sentence()) })
	})
}

// commuteOut is a stated journey.
type commuteOut struct {
	Site    string `json:"workplace"`
	By      string `json:"by"`
	Minutes int    `json:"minutes,omitempty"`
}

// commuteOf is nil if the journey has not been checked.
func commuteOf(a rooms.CommuteAnswer) *commuteOut {
	if a.By == "" {
		return nil
	}
	return new(commuteOut(a))
}

func showCommutes(p *cli.Paper, ref *assets.Reference, all []core.Commute) {
	p.Printf("\nGetting to work for 7am without a car, including on Sundays\n")
	for _, c := range all {
		p.Printf("  %s: %s\n", cli.OneLine(ref.SiteName(c.Site)), rooms.CommuteAnswer(c).Label())
	}
	if len(all) == 0 {
		p.Printf("  %s\n", rooms.CommuteNotChecked)
	}
}

// livingOut is [rooms.HouseholdNotes] in JSON.
type livingOut struct {
	Pets         string `json:"pets,omitempty"`
	Residents    string `json:"who_lives_there,omitempty"`
	Availability string `json:"when_free,omitempty"`
}

// livingFlags are nil unless given, because an empty text removes an answer.
type livingFlags struct {
	Pets          *string `placeholder:"TEXT" help:"The pets in the home, such as 'A small dog' or 'None'."`
	WhoLivesThere *string `placeholder:"TEXT" help:"Who lives in the home, without names, such as 'A woman and her teenage son'."`
	WhenFree      *string `placeholder:"TEXT" help:"When the room is free, such as 'Term time only'. This does not block any nights."`
}

// over applies the flags to the stored answers.
func (f livingFlags) over(n rooms.HouseholdNotes) rooms.HouseholdNotes {
	return rooms.HouseholdNotes{
		Pets: *cmp.Or(f.Pets, &n.Pets), Residents: *cmp.Or(f.WhoLivesThere, &n.Residents), Availability: *cmp.Or(f.WhenFree, &n.Availability),
	}
}
