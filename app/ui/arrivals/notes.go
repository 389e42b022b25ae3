package arrivals

import (
	"context"
	"maps"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/caution"
	"settle.example/settle/internal/diary"
	"settle.example/settle/marketplace"
)

// loadNotes fills in the Notes column afterwards, so that the grid does not wait for it.
func (s *gaps) loadNotes() {
	source, ok := s.data.(caution.Source)
	if !ok {
		return
	}
	people := idsOf(s.all)
	read := func(ctx context.Context) (notes map[marketplace.ID]string, err error) {
		err = source.WithView(ctx, func(v marketplace.View) error {
			notes, err = diary.Latest(v, people)
			return err
		})
		return notes, err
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
