package callsheet

import (
	"context"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/pack"
)

// checkPacks finds out whether there are packs to create. It runs after the list is shown, because packs are slow to read.
func (s *screen) checkPacks() {
	source, canCheck := s.data.(pack.Source)
	guests, now := s.expected(s.shownItems()), s.desk.Now()
	ui.Load(s.desk.Work(), &s.latestPacks, func(ctx context.Context) (bool, error) {
		if !canCheck {
			return true, nil
		}
		return pack.AnyToSend(ctx, source, guests, now)
	}, func(due bool, err error) {
		if due = due || err != nil; due != s.packsDue && !s.closed { // the packs page reports the error
			s.packsDue = due
			s.showNextStep(s.shownItems())
			s.showPane()
			s.page.Refresh()
		}
	})
}
