package held

import (
	"slices"

	"settle.example/settle/marketplace"
)

// addImportedStays adds the finished stays from lists in which a person was a guest or the host.
func (r *Record) addImportedStays(v marketplace.View, person marketplace.ID) error {
	all, err := v.Statements(marketplace.StayImported{}.Kind())
	for _, s := range marketplace.ImportedStays(all) {
		if f := s.Fact.(*marketplace.StayImported); f.Host == person || slices.Contains(f.People, person) {
			stay := f.Counted(v.System(), 0)
			r.add("A stay that was imported from a list", "Dates", f.Nights.String(), "Rent for the room", stay.Rent().String())
		}
	}
	return err
}
