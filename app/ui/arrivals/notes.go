package arrivals

import (
	"context"
	"maps"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/safetyforms"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
)

// loadNotes fills in the Notes column afterwards, so that the grid does not wait for it.
func (s *gaps) loadNotes() {
	people := idsOf(s.all)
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
