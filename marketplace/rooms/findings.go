package rooms

import (
	"iter"
	"math/bits"
)

// Findings is a set of codes for what can count against a room for some guests. [bookings.Placement.Check] decides which
// apply. They are never stored, so their values can change.
type Findings uint64

// The codes, in the order in which people are told of them.
const (
	FirstNightPast Findings = 1 << iota // the first night has gone
	Stopped                             // see package safety
	Barred                              // the host lacks an approval that is required
	NotLive                             // a draft, or paused, suspended, lapsed or retired
	HostLeft                            // and no longer uses Settle
	OverCap                             // the rent is
	TooMany                             // more people on the booking than the room sleeps
	TooShort                            // for the host's terms
	TooLong                             // likewise
	TooSoon                             // likewise
	Taken                               // blocked, or held for another booking
	SameBed                             // likewise, in another listing of the bed
	NoGap                               // too close to another guest's stay
	Reopening                           // another booking is waiting for the keeper to hold the nights
	HomeTooSmall                        // the party alone is over the lodger limit
	HomeFull                            // with the guests of its other rooms
	Untold                              // a guest left these nights early, and the host has not been told
	Traceable                           // someone who is kept from a guest could find any booking of hers on their own computer

	Reported // a safety incident about a guest is open; only a warning, because the report may be a reprisal

	Avoided        // a guest reported this host, or had a safety incident with them
	TurnedDown     // the host refused a guest these nights, or a guest gave the room up
	JustDeclined   // the host has lately refused another guest some of these nights
	HostAway       // ill, or having repairs
	MaybeSameBed   // booked in a listing that a merge of its host's records may have duplicated
	FamilyTooLarge // counting partners and children
	WomenOnly      // and nobody has recorded that every guest can have such a room
	SharedBathroom // and a guest needs their own
	HasPets        // and a guest needs a home without
	AskedAlready   // for one of these guests
	AskedByOthers  // and likely to be accepted

	AskSteps // this and the next five: the listing does not say that it meets a need
	AskPets
	AskSmoking
	AskWomenOnly
	AskKitchen // a guest has a diet, and the listing does not even mention a kitchen
	AskOther
	NotedPets  // the home has a pet, and a guest's note mentions animals or an allergy
	Noted      // a guest's note has a need that Settle does not understand
	DaysAway   // the first night is in the host's days away; only a warning, because someone else may be at home
	Declined   // as JustDeclined, but longer ago
	Unapproved // whether or not approval is required

	LongJourney      // to a guest's workplace, as someone has stated it
	UncheckedJourney // and the workplace is probably too far to walk to
	Remarked         // a guest has a note that is not Noted
	SometimesFree    // the listing says in words when the room is free
	NotLeft          // the last guest’s booking is over, but their departure is not recorded

	AllFindings Findings = 1<<iota - 1
)

// Groups of codes that depend on the same facts.
const (
	ClearanceFindings = Stopped | Barred | Unapproved
	ListingFindings   = NotLive | HostLeft | OverCap
	TermsFindings     = TooMany | TooShort | TooLong | TooSoon
	WaivableFindings  = TooShort | TooSoon | NoGap // for a stay that the host has agreed to already
	CalendarFindings  = Taken | SameBed | NoGap | Reopening
	LodgerFindings    = HomeTooSmall | HomeFull
	RequestFindings   = AskedAlready | AskedByOthers
	HealthFindings    = AskSteps | AskPets | AskSmoking
	QuestionFindings  = HealthFindings | AskWomenOnly | AskKitchen | AskOther | NoteFindings
	NoteFindings      = NotedPets | Noted
	MismatchFindings  = FamilyTooLarge | WomenOnly | SharedBathroom | HasPets
	RefusalFindings   = JustDeclined | Declined
	JourneyFindings   = LongJourney | UncheckedJourney
	// FindingsToRead is shown to a lead, but is no reason to hold back a booking.
	FindingsToRead = UncheckedJourney | Remarked | SometimesFree | NotLeft
)

// The levels. Each code has exactly one.
const (
	// LevelRefuse means that nobody can request the room.
	LevelRefuse = FirstNightPast | Stopped | ListingFindings | TermsFindings | CalendarFindings | LodgerFindings | Untold | Traceable
	// LevelNeverSuggest means that Settle does not propose or request the room, but a lead can after a warning.
	LevelNeverSuggest = Barred | Avoided | TurnedDown | JustDeclined | HostAway | MaybeSameBed | MismatchFindings | RequestFindings
	// LevelWarn means that the room can be suggested, with something to check.
	LevelWarn = Reported | QuestionFindings | DaysAway | Declined | Unapproved | LongJourney | FindingsToRead
)

// Has reports whether any of the codes was found.
func (f Findings) Has(codes Findings) bool { return f&codes != 0 }

// If returns the codes if the condition is true, and otherwise none.
func (f Findings) If(condition bool) Findings {
	if condition {
		return f
	}
	return 0
}

// First returns the code to mention first, or zero.
func (f Findings) First() Findings { return f & -f }

// Each yields the codes in order.
func (f Findings) Each() iter.Seq[Findings] {
	return func(yield func(Findings) bool) {
		for rest := f; rest != 0 && yield(rest.First()); {
			rest &^= rest.First()
		}
	}
}

// Doubt orders rooms, the lowest first. A need of health outweighs all other warnings.
func (f Findings) Doubt() int {
	count := func(codes Findings) int { return bits.OnesCount64(uint64(f & codes)) }
	return 100*count(LevelRefuse|LevelNeverSuggest) + 12*count(HealthFindings|NotedPets) + count(Unapproved|LongJourney) + count(LevelWarn&^FindingsToRead)
}
