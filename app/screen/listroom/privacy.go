package listroom

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/privacy/giveaway"
)

// checkPrivacy asks before saving words that give away the home.
func (s *screen) checkPrivacy(save func()) {
	safe, found := giveaway.Check(s.a.words(), s.a.Supply, giveaway.Known{Address: s.a.Address, DoorNotes: s.a.Door})
	if found == "" {
		save()
		return
	}
	keep := func() bool {
		save()
		return true
	}
	remove := func() bool {
		s.a.Title, s.a.Description, s.a.Rules, s.a.Household = safe.Title, safe.Description, safe.HouseRules, safe.HouseholdNotes
		return keep()
	}
	s.desk.Dialog("Remove private details?", xwidget.NewText(xwidget.Body, found+"\n\n"+giveaway.Why),
		ui.Verb{Text: "Edit text", Kind: xwidget.Secondary},
		ui.Verb{Text: "Save anyway", Kind: xwidget.Secondary, Do: keep},
		ui.Verb{Text: "Remove and save", Kind: xwidget.Primary, Do: remove})
}
