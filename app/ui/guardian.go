package ui

import (
	"settle.example/settle/app/xwidget"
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
