package marketplace

// ArrivalFilter restricts a list of arrivals.
type ArrivalFilter struct {
	Org        string
	From, To   Date // of the arrival, To exclusive
	Within7    bool // what [Today.ArrivingIn7] counts: landing within seven days from now, for the person's organisation
	WithoutBed bool
	Closed     bool // also closed ones
	Text       string
	Offset     int
	Limit      int
	Sort       string // "at" (default), "name", "bed", "group"
	Desc       bool
}

// ArrivalRow is an arrival in the cohort grid.
type ArrivalRow struct {
	Arrival   ID
	Name      string // given and family name where they may be opened, else the alias
	Alias     string
	Org       string
	Site      string
	Group     string
	Route     Route
	At        Instant
	Airport   string
	Nights    int
	Needs     Needs
	Budget    Pence
	Closed    bool
	Booking   ID // the one that counts most; zero is no bed
	BedState  BookingState
	BedRoom   ID
	BedTitle  string
	Pickup    PairingState
	HasPickup bool
	HasBuddy  bool
	Buddy     PairingState
	Ref       string

	BedGap, PickupGap           Gap  // the worst that shows now; Kind is zero where none does
	BedArranged, PickupArranged bool // outside Settle, for some of the nights or for the landing
}

// ArrivalDetail is an arrival's page.
type ArrivalDetail struct {
	ArrivalRow
	Given, Family string
	Email, Phone  string
	Flight        string
	Terminal      string
	Note          string
	Languages     []string
	Bookings      []BookingRow
	Pairings      []PairingRow
	Mine          bool
	Tasks         []Task // one for each gap that shows now
	Arranged      []Arrangement
}
