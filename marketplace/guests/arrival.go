package guests

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// ArrivalFilter restricts a list of arrivals.
type ArrivalFilter struct {
	Org        string
	From, To   core.Date // of the arrival, To exclusive
	Within7    bool      // what [query.Today.ArrivingIn7] counts: landing within seven days from now, for the person's organisation
	EveryOrg   bool      // with Within7: not only the person's organisation
	WithoutBed bool
	Closed     bool // also closed ones
	Text       string
	Offset     int
	Limit      int
	Sort       string // "at" (default), "name", "bed", "group"
	Desc       bool

	Lead      core.ID // see [core.Arrival.Lead]
	Manager   string  // words in their manager's name
	OrManager bool    // Text also finds people by their manager's name

	NeedsBed bool // WithoutBed, but not someone who has landed and whom Home no longer counts
}

// ArrivalRow is an arrival in the cohort grid.
type ArrivalRow struct {
	Arrival   core.ID
	Name      string // given and family name where they may be opened, else the alias
	Alias     string
	Org       string
	Site      string
	Group     string
	Route     core.Route
	At        core.Instant
	Airport   string
	Nights    int
	Needs     core.Needs
	Budget    core.Pence
	Closed    bool
	Booking   core.ID // the most certain booking; zero if there is no bed
	BedState  core.BookingState
	BedFrom   core.Date // the booking's first night
	BedRoom   core.ID
	BedTitle  string
	Pickup    core.PairingState
	HasPickup bool
	HasBuddy  bool
	Buddy     core.PairingState
	Ref       string
	JoinedTo  core.ID       // see [core.Arrival]
	Personal  core.Personal // empty where this device cannot open it

	Own OwnColumns // likewise

	BedGap, PickupGap           command.Gap // the worst that shows now; Kind is zero where none does
	BedArranged, PickupArranged bool        // outside Settle, for some of the nights or for the landing
	OwnHome                     bool        // so they need no bed, and have no booking

	Traceable bool // see [bookings.TraceWarning]
	Reported  bool // the reader can see an open safety incident about this guest
}

// ReopenArrival undoes [arrivals.CloseArrival].
type ReopenArrival struct {
	Arrival core.ID
}

// Decide implements [command.Command].
func (c ReopenArrival) Decide(v command.View) ([]core.Draft, error) {
	a, err := ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	if !a.Closed {
		return nil, core.Errorf(core.Refused, "This arrival’s record is already open.")
	}
	return []core.Draft{{Subject: a.ID, Fact: &core.ArrivalReopened{}}}, nil
}

// ArrivalToChange returns an arrival, if the actor may change it.
func ArrivalToChange(v command.View, id core.ID) (*core.Arrival, error) {
	a, err := v.Arrival(id)
	if err != nil {
		return nil, err
	}
	if !v.System().ActsFor(v.Actor(), a.Facts.Org, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change this arrival’s record.", command.OrgLabel(a.Facts.Org))
	}
	return a, nil
}

// RefuseClosed returns the refusal for a closed arrival, with a way to reopen it.
func RefuseClosed(v command.View, a *core.Arrival) *core.Error {
	return command.AttachWay(v, core.Errorf(core.Refused, "This arrival’s record is closed (%s). Reopen it first.", core.LowerFirst(a.Reason.Label())), command.Way{Label: "Reopen arrival", Do: ReopenArrival{Arrival: a.ID}})
}

// MovedGuest is a guest who is no longer at the organisation that made their booking.
type MovedGuest struct {
	Arrival core.ID
	Org     string // where they are now
	Mine    bool   // the user acts for Org
}
