package ui

import (
	"context"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// reloadGuardians reads the guardians for the help of every page.
func (s *Shell) reloadGuardians() {
	// After an error, the help only points to the page.
	Load(s.o.Work, &s.guardianLoad, s.o.Store.Guardians, func(all []members.Guardian, _ error) { s.guardians = all })
}

func (s *Shell) speakUpHelp() xwidget.HelpSection {
	body := "You can talk to a Freedom to Speak Up guardian in confidence. Select Speak up in the menu."
	for _, g := range s.guardians {
		if g.Serving && g.Local {
			body += "\n" + g.Label() + ". " + g.Contact()
		}
	}
	return xwidget.HelpSection{Heading: "Worried about something at work?", Body: body}
}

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
