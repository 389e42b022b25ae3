package markettest

import (
	"errors"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Stubs is the part of a [command.Index] that a system in memory does not keep. A test of any of it needs a real store.
type Stubs struct{}

// Nothing is merged, erased, unread, unreadable, owed, in doubt or held back, and nobody is kept from a guest.

func (Stubs) Merges() (command.Merges, error)                                 { return command.Merges{}, nil }
func (Stubs) NoticesTo(core.ID) ([]*core.Entry, error)                        { return nil, nil }
func (Stubs) Erasures(core.ID) ([]*core.Entry, error)                         { return nil, nil }
func (Stubs) WasErased(core.Ref) (bool, error)                                { return false, nil }
func (Stubs) UnsentRent(core.ID) (core.Date, error)                           { return 0, nil }
func (Stubs) KeptOn([]core.DeviceID) ([]command.KeptRecords, error)           { return nil, nil }
func (Stubs) RoomsIn(core.ID) ([]core.ID, error)                              { return nil, nil }
func (Stubs) HostsIn(core.ID) ([]core.ID, error)                              { return nil, nil }
func (Stubs) Untold(*core.Room) ([]command.UntoldNights, error)               { return nil, nil }
func (Stubs) MaybeTaken(_, _ core.ID) ([]core.Range, error)                   { return nil, nil }
func (Stubs) Lodgings(core.Range) ([]command.Lodging, error)                  { return nil, nil }
func (Stubs) Moved() ([]core.ID, error)                                       { return nil, nil }
func (Stubs) StopsMayBeAhead() (bool, error)                                  { return false, nil }
func (Stubs) Ties([]core.ID) ([]command.Tie, error)                           { return nil, nil }
func (Stubs) Awaits(core.Ref) (bool, error)                                   { return false, nil }
func (Stubs) IsUnreadable(core.Ref) (bool, error)                             { return false, nil }
func (Stubs) UnreadMessages(core.ID) ([]command.UnreadMessage, error)         { return nil, nil }
func (Stubs) LandingElsewhere([]core.Instant) ([]command.OtherLanding, error) { return nil, nil }
func (Stubs) Diary() (*command.Diary, error)                                  { return &command.Diary{}, nil }

func (Stubs) Memo() map[any]any { return map[any]any{} }

// HostAwayUntil leaves out the host's other rooms.
func (Stubs) HostAwayUntil(r *core.Room) (core.Date, error) { return r.HostAwayUntil(), nil }

// An empty answer to the rest would let a test pass without checking anything.
var errNeedsStore = errors.New("markettest: this lookup needs a real store")

func (Stubs) MemberName(core.ID) (string, error)                      { return "", errNeedsStore }
func (Stubs) EverReachedBy(func(_, _ string) bool) ([]core.ID, error) { return nil, errNeedsStore }
func (Stubs) Left(core.ID, core.Instant) ([]*core.Entry, error)       { return nil, errNeedsStore }
func (Stubs) ArrivalsOf(core.ID) ([]command.OpenArrival, error)       { return nil, errNeedsStore }
func (Stubs) AgreementsOf(core.ID) ([]command.OpenAgreement, error)   { return nil, errNeedsStore }
func (Stubs) Keeper(core.DeviceID) (command.KeeperRow, error) {
	return command.KeeperRow{}, errNeedsStore
}
func (Stubs) HostsOf([]core.ID) ([]core.ID, error)           { return nil, errNeedsStore }
func (Stubs) ArrivalName(core.ID) (string, error)            { return "", errNeedsStore }
func (Stubs) BookedUntil([]core.ID) (core.Date, error)       { return 0, errNeedsStore }
func (Stubs) TiedGuests(command.RoomSet) ([]core.ID, error)  { return nil, errNeedsStore }
func (Stubs) Changes(core.ID) ([]command.GuestChange, error) { return nil, errNeedsStore }
func (Stubs) Encode(core.Fact) ([]byte, error)               { return nil, errNeedsStore }
func (Stubs) DiaryFrom(core.ID) (*command.Diary, error)      { return nil, errNeedsStore }
func (Stubs) KeptFromNotes([]core.ID) (command.Exclusion, error) {
	return command.Exclusion{}, errNeedsStore
}
func (Stubs) Stated(string, core.ID) ([]command.AccessRow, error) { return nil, errNeedsStore }
func (Stubs) AboutArrivals([]string) ([]command.AccessRow, error) { return nil, errNeedsStore }
func (Stubs) ErasedParts() ([]command.AccessRow, error)           { return nil, errNeedsStore }
func (Stubs) FirstArrival([]string) (core.Clock, error)           { return 0, errNeedsStore }
func (Stubs) Upgraded() (core.Clock, error)                       { return 0, errNeedsStore }
