package markettest

import (
	"errors"

	m "settle.example/settle/marketplace"
)

// Stubs is the part of a [marketplace.Index] that a system in memory does not keep. A test of any of it needs a real store.
type Stubs struct{}

// Nothing is merged, erased, unread, unreadable, owed, in doubt or held back, and nobody is kept from a guest.

func (Stubs) Merges() (m.Merges, error)                              { return m.Merges{}, nil }
func (Stubs) NoticesTo(m.ID) ([]*m.Entry, error)                     { return nil, nil }
func (Stubs) Erasures(m.ID) ([]*m.Entry, error)                      { return nil, nil }
func (Stubs) WasErased(m.Ref) (bool, error)                          { return false, nil }
func (Stubs) UnsentRent(m.ID) (m.Date, error)                        { return 0, nil }
func (Stubs) KeptOn([]m.DeviceID) ([]m.KeptRecords, error)           { return nil, nil }
func (Stubs) RoomsIn(m.ID) ([]m.ID, error)                           { return nil, nil }
func (Stubs) HostsIn(m.ID) ([]m.ID, error)                           { return nil, nil }
func (Stubs) Untold(*m.Room) ([]m.UntoldNights, error)               { return nil, nil }
func (Stubs) MaybeTaken(_, _ m.ID) ([]m.Range, error)                { return nil, nil }
func (Stubs) Lodgings(m.Range) ([]m.Lodging, error)                  { return nil, nil }
func (Stubs) Moved() ([]m.ID, error)                                 { return nil, nil }
func (Stubs) StopsMayBeAhead() (bool, error)                         { return false, nil }
func (Stubs) Ties([]m.ID) ([]m.Tie, error)                           { return nil, nil }
func (Stubs) Awaits(m.Ref) (bool, error)                             { return false, nil }
func (Stubs) IsUnreadable(m.Ref) (bool, error)                       { return false, nil }
func (Stubs) UnreadMessages(m.ID) ([]m.UnreadMessage, error)         { return nil, nil }
func (Stubs) LandingElsewhere([]m.Instant) ([]m.OtherLanding, error) { return nil, nil }
func (Stubs) Diary() (*m.Diary, error)                               { return &m.Diary{}, nil }
func (Stubs) Memo() map[any]any                                      { return map[any]any{} }

// HostAwayUntil leaves out the host's other rooms.
func (Stubs) HostAwayUntil(r *m.Room) (m.Date, error) { return r.HostAwayUntil(), nil }

// An empty answer to the rest would let a test pass without checking anything.
var errNeedsStore = errors.New("markettest: this lookup needs a real store")

func (Stubs) MemberName(m.ID) (string, error)                      { return "", errNeedsStore }
func (Stubs) EverReachedBy(func(_, _ string) bool) ([]m.ID, error) { return nil, errNeedsStore }
func (Stubs) Left(m.ID, m.Instant) ([]*m.Entry, error)             { return nil, errNeedsStore }
func (Stubs) ArrivalsOf(m.ID) ([]m.OpenArrival, error)             { return nil, errNeedsStore }
func (Stubs) AgreementsOf(m.ID) ([]m.OpenAgreement, error)         { return nil, errNeedsStore }
func (Stubs) Keeper(m.DeviceID) (m.KeeperRow, error)               { return m.KeeperRow{}, errNeedsStore }
func (Stubs) HostsOf([]m.ID) ([]m.ID, error)                       { return nil, errNeedsStore }
func (Stubs) ArrivalName(m.ID) (string, error)                     { return "", errNeedsStore }
func (Stubs) BookedUntil([]m.ID) (m.Date, error)                   { return 0, errNeedsStore }
func (Stubs) TiedGuests(m.RoomSet) ([]m.ID, error)                 { return nil, errNeedsStore }
func (Stubs) Changes(m.ID) ([]m.GuestChange, error)                { return nil, errNeedsStore }
func (Stubs) Encode(m.Fact) ([]byte, error)                        { return nil, errNeedsStore }
func (Stubs) DiaryFrom(m.ID) (*m.Diary, error)                     { return nil, errNeedsStore }
func (Stubs) KeptFromNotes([]m.ID) (m.Exclusion, error)            { return m.Exclusion{}, errNeedsStore }
func (Stubs) Stated(string, m.ID) ([]m.AccessRow, error)           { return nil, errNeedsStore }
func (Stubs) AboutArrivals([]string) ([]m.AccessRow, error)        { return nil, errNeedsStore }
func (Stubs) ErasedParts() ([]m.AccessRow, error)                  { return nil, errNeedsStore }
func (Stubs) FirstArrival([]string) (m.Clock, error)               { return 0, errNeedsStore }
func (Stubs) Upgraded() (m.Clock, error)                           { return 0, errNeedsStore }
