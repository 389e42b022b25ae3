//go:build trials

package simulation_test

import (
	"slices"
	"sync"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func (view) Statements(string) ([]marketplace.Statement, error)    { return nil, nil }
func (view) Messages(marketplace.ID) ([]*marketplace.Entry, error) { return nil, nil }
func (v view) Index() marketplace.Index                            { return index{view: v} }

// index finds only offers and arrivals, because these runs are about keepers and sharing.
type index struct {
	view
	markettest.Stubs
}

func (x index) JourneysBegun(landed marketplace.Span) ([]marketplace.ID, error) {
	ids, err := x.LandingSince(landed.From)
	return slices.DeleteFunc(ids, func(id marketplace.ID) bool { return x.fold(id).arrival.Facts.At >= landed.Until }), err
}

func (index) Links(string, marketplace.ID) ([]*marketplace.Entry, error)   { return nil, nil }
func (index) Contacts(marketplace.ID) ([]*marketplace.Entry, error)        { return nil, nil }
func (index) Rooms(marketplace.RoomSet) ([]marketplace.RoomPlace, error)   { return nil, nil }
func (index) RoomsOf(marketplace.ID) ([]marketplace.ID, error)             { return nil, nil }
func (index) HomesOf(marketplace.ID) ([]marketplace.ID, error)             { return nil, nil }
func (index) Addresses(marketplace.ID) ([]marketplace.AddressEntry, error) { return nil, nil }
func (index) House(marketplace.ID) (marketplace.ID, error)                 { return marketplace.ID{}, nil }
func (index) HomeChanges() ([]*marketplace.Entry, error)                   { return nil, nil }
func (index) GuestNames(*marketplace.Booking) ([]string, error)            { return nil, nil }
func (index) BedsOf(marketplace.ID) ([]marketplace.PlannedBed, error)      { return nil, nil }
func (index) Offers([]marketplace.ID) ([]marketplace.OfferedHelp, error)   { return nil, nil }
func (index) LeavesOut(marketplace.Ref, marketplace.ID) (bool, error)      { return false, nil }
func (index) Membership() ([]marketplace.AccessRow, error)                 { return nil, nil }
func (index) Listed(marketplace.SafetyKey) ([]*marketplace.Entry, error)   { return nil, nil }
func (index) ListedSince(marketplace.SafetyList, marketplace.Instant) ([]*marketplace.Entry, error) {
	return nil, nil
}
func (index) EndedForSafety() ([]marketplace.ID, error) { return nil, nil }
func (index) Cache() (*sync.Map, error)                 { return &sync.Map{}, nil }
func (index) Safeguards() marketplace.Safeguards        { return allClear{} }

// allClear is the safeguards of a system with no approvals, stops or incidents.
type allClear struct{}

func (allClear) RoomClearance(marketplace.View, *marketplace.Room) (marketplace.Clearance, error) {
	return marketplace.Clearance{}, nil
}
func (allClear) OfferClearance(marketplace.View, *marketplace.Offer) (marketplace.Clearance, error) {
	return marketplace.Clearance{}, nil
}
func (allClear) ConfirmCautions(marketplace.View, *marketplace.Room, *marketplace.Booking) ([]string, error) {
	return nil, nil
}
func (allClear) Resembles(marketplace.View, string, string) ([]string, error) { return nil, nil }
func (allClear) Avoided(marketplace.View) (map[marketplace.ID][]marketplace.ID, error) {
	return nil, nil
}
func (allClear) Traceable(marketplace.View, marketplace.ID) (bool, error) { return false, nil }
func (allClear) Reported(marketplace.View, marketplace.ID) (bool, error)  { return false, nil }
func (allClear) LastIncidents(marketplace.View) (map[marketplace.ID]marketplace.Instant, error) {
	return nil, nil
}
func (allClear) MayInvite(marketplace.View, *marketplace.Person) error { return nil }
func (allClear) KeptFromGuests(marketplace.View) []marketplace.ID      { return nil }
func (allClear) BooksLate(marketplace.View, []marketplace.ID, marketplace.Range) (bool, error) {
	return false, nil
}
