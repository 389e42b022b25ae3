package ui

import (
	"context"

	"settle.example/settle/marketplace/core"
)

// markConcerns updates the mark beside Speak up. The tray and the Home page never show it.
func (s *Shell) markConcerns() {
	wanted := s.o.ConcernsWaiting != nil && s.o.Me.Roles.Has(core.RoleGuardian) && s.Setting(SettingConcernMark) != ""
	// Loading even when it is not wanted discards an earlier count that is still on its way.
	Load(s.o.Work, &s.markLoad, func(ctx context.Context) (int, error) {
		if !wanted {
			return 0, nil
		}
		return s.o.ConcernsWaiting(ctx)
	}, func(waiting int, _ error) { s.nav.speakUp.SetCount(waiting) }) // the page itself says what is wrong
}
