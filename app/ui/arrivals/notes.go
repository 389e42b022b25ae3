package arrivals

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/roster"
	"settle.example/settle/marketplace"
)

// loadNotes fills in the Notes column afterwards, so that the grid does not wait for it.
func (s *screen) loadNotes() {
	people := roster.IDs(slices.DeleteFunc(slices.Clone(s.shown), func(p *roster.Person) bool { return !p.Complete }))
	read := func(ctx context.Context) (map[marketplace.ID]string, error) {
		return safetyforms.Read(ctx, s.data, func(v marketplace.View) (map[marketplace.ID]string, error) { return diary.Latest(v, people) })
	}
	ui.Load(s.desk.Work(), &s.notesLoad, read, func(notes map[marketplace.ID]string, err error) {
		if err != nil {
			s.put(ui.Failure(err, s.load))
		} else if !maps.Equal(notes, s.openNotes) {
			s.openNotes = notes
			s.show()
		}
	})
}
