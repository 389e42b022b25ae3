package callsheet_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

const supportRequest = "From: Remi Cole <remi@example.org>\nSubject: I would like a mentor (support page)\n\nMy job and where I work: Ward 5"

func onlyColleague(t *testing.T, s *asked) match.Colleague {
	t.Helper()
	all, err := match.Read(t.Context(), s.Founder.Store, match.Colleagues, "")
	expect.NoError(t, err)
	expect.Len(t, all, 1)
	return all[0]
}

func TestASupportRequestFillsInTheFormAndLeadsToAVolunteer(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(supportRequest)
	uitest.Wants(t, desk.Page(), "Remi Cole has asked for a mentor.")
	uitest.Press(t, desk, "Add as a colleague")
	form, save := desk.Dialogs[0].Content, desk.Dialogs[0].Verbs[1].Do
	uitest.Wants(t, form, "Ward 5", "Reply to say that you are looking for a volunteer")
	email := uitest.Find(form, func(f *xwidget.Field) bool { return f.Label == "Email" }).Control.(*xwidget.TextField)
	expect.Equal(t, email.Text(), "remi@example.org")
	email.SetText("remi")
	save()
	expect.Len(t, desk.Done, 0)
	email.SetText("remi@example.org")
	save()
	remi := onlyColleague(t, s)
	expect.Equal(t, remi.Personal, core.Personal{Given: "Remi", Family: "Cole", Email: "remi@example.org"})
	expect.Equal(t, desk.Routes, []ui.Route{ui.FindVolunteer(match.Need{Arrival: remi.Colleague, Kind: core.OfferMentor})})
}

func TestAddingAColleagueLosesNoOtherReply(t *testing.T) {
	desk, s, panel := openReplies(t)
	panel.Pasted(supportRequest)
	panel.Pasted(s.row("Nora Field"))
	uitest.Press(t, desk, "Add as a colleague")
	desk.Dialogs[0].Verbs[1].Do()
	panel.Reload(core.Change{})
	uitest.Wants(t, desk.Page(), "Added as a colleague")
	uitest.Press(t, desk, "Find a mentor")
	expect.Len(t, desk.Routes, 0)
	uitest.Press(t, desk, "Save 1 reply")
	uitest.Press(t, desk, "Find a mentor")
	expect.Equal(t, desk.Routes, []ui.Route{ui.FindVolunteer(match.Need{Arrival: onlyColleague(t, s).Colleague, Kind: core.OfferMentor})})
}
