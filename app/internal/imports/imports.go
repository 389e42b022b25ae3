// Package imports lists the kinds of import, and connects each to its columns and its planner in package intake. The
// window and settlectl both plan through it, and add only their own words, previews and flags.
package imports

import (
	"context"

	"settle.example/settle/marketplace/intake"
)

// List is a table, and what the user has said about it.
type List struct {
	Table   *intake.Table
	Mapping intake.Mapping // nil: the columns are detected
	Answers intake.Answers // its Reference must be set

	Source      string        // the list's name; see [intake.RoomOptions]
	Unavailable *intake.Table // for rooms, the dates on which they are not free; nil for none
}

// Kind is one kind of import.
type Kind struct {
	Name     string // as routes and remembered layouts have it, so it cannot change
	Record   string // as [intake.Last] has it
	Columns  []intake.Column
	OrgField string // the field for the organisation
	// Plan makes a dry run, and changes nothing.
	Plan func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error)
}

// The kinds of import.
var (
	Arrivals = Kind{
		Name: "arrivals", Record: "arrival", Columns: intake.ArrivalColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			o := intake.ArrivalsBy(l.Answers.Reference)
			o.Mapping, o.Answers, o.Source = l.Mapping, l.Answers, l.Source
			return intake.Arrivals(ctx, s, l.Table, o)
		},
	}
	Rooms = Kind{
		Name: "rooms", Record: "room", Columns: intake.RoomColumns, OrgField: "host_org",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			o := intake.RoomsBy(l.Answers.Reference)
			o.Mapping, o.Answers, o.Source, o.Unavailable = l.Mapping, l.Answers, l.Source, l.Unavailable
			return intake.RoomsAndHosts(ctx, s, l.Table, o)
		},
	}
	Offers = Kind{
		Name: "offers", Record: "offer", Columns: intake.OfferColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			members, err := s.Members(ctx)
			if err != nil {
				return nil, err
			}
			o := intake.OffersBy(l.Answers.Reference, members)
			o.Mapping, o.Answers, o.Source = l.Mapping, l.Answers, l.Source
			return intake.Offers(ctx, s, l.Table, o)
		},
	}
	// People plans the people alone. [intake.PlanSignUps] adds their rooms and offers.
	People = Kind{
		Name: "people", Record: "person", Columns: intake.PeopleColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			return intake.People(ctx, s, l.Table, l.Mapping, l.Answers)
		},
	}
	Stays = Kind{
		Name: "stays", Record: "stay", Columns: intake.StayColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			return intake.PlanStays(ctx, s, l.Table, l.Mapping, l.Answers, l.Source)
		},
	}
	Directory = Kind{
		Name: "directory", Record: "entry", Columns: intake.DirectoryColumns, OrgField: "trust_ods",
		Plan: func(ctx context.Context, s intake.Store, l List) (*intake.Plan, error) {
			return intake.Directory(ctx, s, l.Table, l.Mapping, l.Answers)
		},
	}
)
