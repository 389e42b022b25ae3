//go:build trials

package simulation_test

import (
	"slices"
	"sync"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func (view) Statements(string) ([]command.Statement, error) { return nil, nil }
func (view) Messages(core.ID) ([]*core.Entry, error)        { return nil, nil }

func (v view) Index() command.Index {
	assumeNone := func(markettest.Subject) bool { return true }
	return index{view: v, Stubs: markettest.Stubs{HasNone: assumeNone}}
}

// index finds only offers and arrivals, because these runs are about keepers and sharing.
type index struct {
	view
	markettest.Stubs
}

func (x index) JourneysBegun(landed core.Span) ([]core.ID, error) {
	ids, err := x.LandingSince(landed.From)
	return slices.DeleteFunc(ids, func(id core.ID) bool { return x.fold(id).arrival.Facts.At >= landed.Until }), err
}

func (index) Links(string, core.ID) ([]*core.Entry, error)       { return nil, nil }
func (index) OwnColumns(core.ID) ([]*core.Entry, error)          { return nil, nil }
func (index) Contacts(core.ID) ([]*core.Entry, error)            { return nil, nil }
func (index) Rooms(command.RoomSet) ([]command.RoomPlace, error) { return nil, nil }
func (index) RoomsOf(core.ID) ([]core.ID, error)                 { return nil, nil }
func (index) HomesOf(core.ID) ([]core.ID, error)                 { return nil, nil }
func (index) Addresses(core.ID) ([]command.AddressEntry, error)  { return nil, nil }
func (index) House(core.ID) (core.ID, error)                     { return core.ID{}, nil }
func (index) HomeChanges() ([]*core.Entry, error)                { return nil, nil }
func (index) GuestNames(*core.Booking) ([]string, error)         { return nil, nil }
func (index) BedsOf(core.ID) ([]command.PlannedBed, error)       { return nil, nil }
func (index) Offers([]core.ID) ([]command.OfferedHelp, error)    { return nil, nil }
func (index) LeavesOut(core.Ref, core.ID) (bool, error)          { return false, nil }
func (index) Membership() ([]command.AccessRow, error)           { return nil, nil }
func (index) Listed(command.SafetyKey) ([]*core.Entry, error)    { return nil, nil }
func (index) ListedSince(command.SafetyList, core.Instant) ([]*core.Entry, error) {
	return nil, nil
}
func (index) IsPartial() bool                    { return false }
func (index) IsCatchingUp() bool                 { return false }
func (index) EndedForSafety() ([]core.ID, error) { return nil, nil }
func (index) Cache() (*sync.Map, error)          { return &sync.Map{}, nil }
func (index) Safeguards() command.Safeguards     { return allClear{} }

// allClear is the safeguards of a system with no approvals, stops or incidents.
type allClear struct{}

func (allClear) RoomClearance(command.View, *core.Room) (command.Clearance, error) {
	return command.Clearance{}, nil
}

func (allClear) OfferClearance(command.View, *core.Offer) (command.Clearance, error) {
	return command.Clearance{}, nil
}

func (allClear) ConfirmCautions(command.View, *core.Room, *core.Booking) ([]string, error) {
	return nil, nil
}
func (allClear) Resembles(command.View, string, string) ([]string, error) { return nil, nil }
func (allClear) Avoided(command.View) (map[core.ID][]core.ID, error) {
	return nil, nil
}
func (allClear) Traceable(command.View, core.ID) (bool, error) { return false, nil }
func (allClear) Reported(command.View, core.ID) (bool, error)  { return false, nil }
func (allClear) LastIncidents(command.View) (map[core.ID]core.Instant, error) {
	return nil, nil
}
func (allClear) KeptFromGuests(command.View) []core.ID { return nil }
