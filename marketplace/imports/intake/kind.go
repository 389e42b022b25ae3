package intake

import "context"

// List is a table, and what the user has said about it.
type List struct {
	Table   *Table
	Mapping Mapping // nil: the columns are detected
	Answers Answers // its Reference must be set

	Source      string // the list's name; see [RoomOptions]
	Unavailable *Table // for rooms, the dates on which they are not free; nil for none
}

// Kind is one kind of import, with its columns and its planner. The window and settlectl both plan through it, and add
// only their own words, previews and flags.
type Kind struct {
	Name     string // as routes and remembered layouts have it, so it cannot change
	Record   string // as [Last] has it
	Columns  []Column
	OrgField string // the field for the organisation
	// Plan makes a dry run, and changes nothing.
	Plan func(ctx context.Context, s Store, l List) (*Plan, error)
}

// The kinds of import.
var (
	Arrivals = Kind{
		Name: "arrivals", Record: "arrival", Columns: ArrivalColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			o := ArrivalsBy(l.Answers.Reference)
			o.Mapping, o.Answers, o.Source = l.Mapping, l.Answers, l.Source
			return PlanArrivals(ctx, s, l.Table, o)
		},
	}
	Rooms = Kind{
		Name: "rooms", Record: "room", Columns: RoomColumns, OrgField: "host_org",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			o := RoomsBy(l.Answers.Reference)
			o.Mapping, o.Answers, o.Source, o.Unavailable = l.Mapping, l.Answers, l.Source, l.Unavailable
			return PlanRoomsAndHosts(ctx, s, l.Table, o)
		},
	}
	Offers = Kind{
		Name: "offers", Record: "offer", Columns: OfferColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			members, err := s.Members(ctx)
			if err != nil {
				return nil, err
			}
			o := OffersBy(l.Answers.Reference, members)
			o.Mapping, o.Answers, o.Source = l.Mapping, l.Answers, l.Source
			return PlanOffers(ctx, s, l.Table, o)
		},
	}
	// People plans the people alone. [PlanSignUps] adds their rooms and offers.
	People = Kind{
		Name: "people", Record: "person", Columns: PeopleColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			return PlanPeople(ctx, s, l.Table, l.Mapping, l.Answers)
		},
	}
	Stays = Kind{
		Name: "stays", Record: "stay", Columns: StayColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			return PlanStays(ctx, s, l.Table, l.Mapping, l.Answers, l.Source)
		},
	}
	Directory = Kind{
		Name: "directory", Record: "entry", Columns: DirectoryColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s Store, l List) (*Plan, error) {
			return PlanDirectory(ctx, s, l.Table, l.Mapping, l.Answers)
		},
	}
)
