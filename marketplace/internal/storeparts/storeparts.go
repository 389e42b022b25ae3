// Package storeparts names the single methods that rules look for in a store at run time. The rule and the store both
// use the name, so the compiler sees a change to either. Type parameters stand for the types of package marketplace,
// which imports this one.
package storeparts

// Parts of a view.
type (
	// Indexed leads to the index.
	Indexed[HelpIndex any] interface{ HelpIndex() HelpIndex }
	// Preview lets a query's view try a command that reads the past.
	Preview[PastView any] interface{ WithPast() PastView }
	// Refusals says whether the store would refuse to write some drafts.
	Refusals[View, Draft any] interface{ RefusalOf(View, []Draft) error }
)

// Parts of the index.
type (
	// Beds finds a guest's bookings.
	Beds[ID, PlannedBed any] interface {
		BedsOf(guest ID) ([]PlannedBed, error)
	}
	// Keepers describes the computer that decides a room's nights.
	Keepers[DeviceID, KeeperRow any] interface {
		Keeper(DeviceID) (KeeperRow, error)
	}
	// Rooms finds a member's rooms.
	Rooms[ID any] interface{ RoomsOf(person ID) ([]ID, error) }
	// Homes finds the rooms in a home.
	Homes[ID any] interface{ RoomsIn(home ID) ([]ID, error) }
	// Names reads the names of a booking's guests.
	Names[Booking any] interface {
		GuestNames(*Booking) ([]string, error)
	}
	// Erasures says whether someone erased an entry's details. Those that expired do not count.
	Erasures[Ref any] interface{ WasErased(Ref) (bool, error) }
	// Absences says when a room's host is back.
	Absences[Room, Date any] interface{ HostAwayUntil(*Room) (Date, error) }
	// Departures finds the nights that a room's host does not know are free.
	Departures[Room, UntoldNights any] interface {
		Untold(*Room) ([]UntoldNights, error)
	}
	// Doubts finds the nights that may be taken.
	Doubts[ID, Range any] interface {
		MaybeTaken(room, host ID) ([]Range, error)
	}
	// Rent finds the first month for which finance has not been sent all of a host's rent. It is zero if there is none.
	Rent[ID, Date any] interface{ UnsentRent(host ID) (Date, error) }
	// Links finds the statements that join a record to others.
	Links[ID, Entry any] interface {
		Links(kind string, record ID) ([]*Entry, error)
	}
)
