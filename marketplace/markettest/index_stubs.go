package markettest

import (
	"errors"
	"fmt"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Stubs is the part of a [command.Index] that a system in memory does not keep. Each lookup fails, because an empty
// answer would let a test pass without checking anything.
type Stubs struct {
	// HasNone lets the lookups of a subject answer that there is nothing. It may be nil.
	HasNone func(Subject) bool
}

// Subject is what some lookups find.
type Subject string

// The subjects that a test can assume to be empty.
const (
	Merges        Subject = "merges"
	Notices       Subject = "notices"
	Erasures      Subject = "erasures"
	UnsentRent    Subject = "unsent rent"
	KeptRecords   Subject = "kept records"
	RoomsInHomes  Subject = "rooms in homes"
	Departures    Subject = "untold departures"
	SharedBeds    Subject = "beds listed twice"
	Lodgings      Subject = "lodgings"
	Moves         Subject = "moves between trusts"
	HeldEntries   Subject = "entries that are held back"
	Ties          Subject = "ties to guests"
	Unreadable    Subject = "unreadable details"
	Messages      Subject = "unread messages"
	OtherLandings Subject = "other trusts’ landings"
	Notes         Subject = "notes"
	HostsAway     Subject = "absences in a host’s other rooms"
)

var errNeedsStore = errors.New("markettest: this lookup needs a real store")

// needNone fails unless a subject is known or assumed to be empty.
func (s Stubs) needNone(subject Subject) error {
	if s.HasNone != nil && s.HasNone(subject) {
		return nil
	}
	return fmt.Errorf("%w, or World.AssumeNo for %s", errNeedsStore, subject)
}

func (s Stubs) Merges() (command.Merges, error)          { return command.Merges{}, s.needNone(Merges) }
func (s Stubs) NoticesTo(core.ID) ([]*core.Entry, error) { return nil, s.needNone(Notices) }
func (s Stubs) Erasures(core.ID) ([]*core.Entry, error)  { return nil, s.needNone(Erasures) }
func (s Stubs) WasErased(core.Ref) (bool, error)         { return false, s.needNone(Erasures) }
func (s Stubs) UnsentRent(core.ID) (core.Date, error)    { return 0, s.needNone(UnsentRent) }
func (s Stubs) RoomsIn(core.ID) ([]core.ID, error)       { return nil, s.needNone(RoomsInHomes) }

func (s Stubs) HostsIn(core.ID) ([]core.ID, error) { return nil, s.needNone(RoomsInHomes) }

func (s Stubs) MaybeTaken(_, _ core.ID) ([]core.Range, error)  { return nil, s.needNone(SharedBeds) }
func (s Stubs) Lodgings(core.Range) ([]command.Lodging, error) { return nil, s.needNone(Lodgings) }
func (s Stubs) Moved() ([]core.ID, error)                      { return nil, s.needNone(Moves) }
func (s Stubs) StopsMayBeAhead() (bool, error)                 { return false, s.needNone(HeldEntries) }
func (s Stubs) Ties([]core.ID) ([]command.Tie, error)          { return nil, s.needNone(Ties) }
func (s Stubs) Awaits(core.Ref) (bool, error)                  { return false, s.needNone(HeldEntries) }

func (s Stubs) IsUnreadable(core.Ref) (bool, error) { return false, s.needNone(Unreadable) }

func (s Stubs) OpenNotes() (*command.OpenNotes, error) {
	return &command.OpenNotes{}, s.needNone(Notes)
}

func (s Stubs) KeptOn([]core.DeviceID) ([]command.KeptRecords, error) {
	return nil, s.needNone(KeptRecords)
}

func (s Stubs) Untold(*core.Room) ([]command.UntoldNights, error) {
	return nil, s.needNone(Departures)
}

func (s Stubs) UnreadMessages(core.ID) ([]command.UnreadMessage, error) {
	return nil, s.needNone(Messages)
}

func (s Stubs) LandingElsewhere([]core.Instant) ([]command.OtherLanding, error) {
	return nil, s.needNone(OtherLandings)
}

func (s Stubs) HostAwayUntil(r *core.Room) (core.Date, error) {
	return r.HostAwayUntil(), s.needNone(HostsAway)
}

// Memo keeps nothing, which is only slower.
func (Stubs) Memo() map[any]any { return map[any]any{} }

// No test can assume anything of the rest.

func (Stubs) MemberName(core.ID) (string, error)                      { return "", errNeedsStore }
func (Stubs) EverReachedBy(func(_, _ string) bool) ([]core.ID, error) { return nil, errNeedsStore }
func (Stubs) Left(core.ID, core.Instant) ([]*core.Entry, error)       { return nil, errNeedsStore }
func (Stubs) ArrivalsOf(core.ID) ([]command.OpenArrival, error)       { return nil, errNeedsStore }
func (Stubs) AgreementsOf(core.ID) ([]command.OpenAgreement, error)   { return nil, errNeedsStore }
func (Stubs) Keeper(core.DeviceID) (command.KeeperRow, error) {
	return command.KeeperRow{}, errNeedsStore
}
func (Stubs) HostsOf([]core.ID) ([]core.ID, error)              { return nil, errNeedsStore }
func (Stubs) ArrivalName(core.ID) (string, error)               { return "", errNeedsStore }
func (Stubs) BookedUntil([]core.ID) (core.Date, error)          { return 0, errNeedsStore }
func (Stubs) TiedGuests(command.RoomSet) ([]core.ID, error)     { return nil, errNeedsStore }
func (Stubs) Changes(core.ID) ([]command.GuestChange, error)    { return nil, errNeedsStore }
func (Stubs) Encode(core.Fact) ([]byte, error)                  { return nil, errNeedsStore }
func (Stubs) OpenNotesFrom(core.ID) (*command.OpenNotes, error) { return nil, errNeedsStore }
func (Stubs) KeptFromNotes([]core.ID) (command.Exclusion, error) {
	return command.Exclusion{}, errNeedsStore
}
func (Stubs) Stated(string, core.ID) ([]command.AccessRow, error) { return nil, errNeedsStore }
func (Stubs) AboutArrivals([]string) ([]command.AccessRow, error) { return nil, errNeedsStore }
func (Stubs) ErasedParts() ([]command.AccessRow, error)           { return nil, errNeedsStore }
func (Stubs) FirstArrival([]string) (core.Clock, error)           { return 0, errNeedsStore }
func (Stubs) Upgraded() (core.Clock, error)                       { return 0, errNeedsStore }
