package held

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

// addImportedStays adds the finished stays from lists in which a person was a guest or the host.
func (r *Record) addImportedStays(v command.View, person core.ID) error {
	all, err := v.Statements(core.StayImported{}.Kind())
	for _, s := range bookings.ImportedStays(all) {
		if f := s.Fact.(*core.StayImported); f.Host == person || slices.Contains(f.People, person) {
			stay := imports.Counted(f, v.System(), 0)
			r.add("A stay that was imported from a list", "Dates", f.Nights.String(), "Rent for the room", stay.Rent().String())
		}
	}
	return err
}
