package arrival_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrival"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func (d *data) Journey(_ context.Context, id marketplace.ID) (marketplace.Journey, error) {
	due := d.d.At.Date() + 5
	return marketplace.Journey{
		Arrival: id, Lands: d.d.At, MayTick: d.d.Mine, Leads: d.d.Mine, Today: due + 2,
		Answers: marketplace.Answers{Texts: map[marketplace.Field]string{marketplace.FieldMotives: "To learn"}},
		Steps: []marketplace.PlannedStep{{
			JourneyStep: marketplace.JourneyStep{Key: "bank", Title: "Open a bank account", Phase: "first week"}, Status: marketplace.StatusLate, Due: due, Chased: due,
		}},
	}, nil
}

func (*data) Arrivals(context.Context, marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error) {
	return nil, nil
}
func (*data) Members(context.Context) ([]marketplace.MemberRow, error)    { return nil, nil }
func (*data) Organisations(context.Context) ([]marketplace.OrgRow, error) { return nil, nil }

func TestALateStepIsNotFolded(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival)))
	uitest.Wants(t, desk.Page(), "Open a bank account", "2 days late")
	uitest.Press(t, desk, "Mark as done")
	expect.Equal(t, desk.Done, []marketplace.Command{marketplace.TickStep{Arrival: empty.Arrival, Step: "bank", State: marketplace.StepDone}})
}

func TestTheQuestionnaireSurvivesAReloadAndSavesWhatChanged(t *testing.T) {
	desk := uitest.New(t)
	s := arrival.New(desk, someone(), ui.ToID(ui.PageArrival, empty.Arrival).Set("do", "answers"))
	desk.Put(s)
	uitest.Find(desk.Page(), func(f *xwidget.Field) bool { return f.Label == "Is anything worrying you?" }).Control.(*xwidget.TextField).SetText("The cold")
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Press(t, desk, "Save answers")
	expect.Equal(t, desk.Done[0].(marketplace.Batch).Commands, []marketplace.Command{
		marketplace.RecordAnswers{Arrival: empty.Arrival, Texts: map[marketplace.Field]string{marketplace.FieldWorries: "The cold"}},
	})
}

type supported struct {
	*data
	by marketplace.TeamMember
}

func (d supported) Journey(ctx context.Context, id marketplace.ID) (marketplace.Journey, error) {
	j, err := d.data.Journey(ctx, id)
	j.Team[marketplace.TeamPastoral] = d.by
	return j, err
}

func TestANewSupporterDoesNotInheritThePhoneNumber(t *testing.T) {
	for name, c := range map[string]struct {
		member      marketplace.ID
		typed, want string
	}{
		"instead of a member": {marketplace.ID{5}, "Nora Quill", ""},
		"typed over a name":   {marketplace.ID{}, "N", ""},
		"pasted over a name":  {marketplace.ID{}, "Ọla Quill", ""},
		"a corrected name":    {marketplace.ID{}, "Beth Carvers", "07700 900802"},
	} {
		desk := uitest.New(t)
		d := supported{someone(), marketplace.TeamMember{Named: true, Person: c.member, Name: "Beth Carver", Contact: "07700 900802"}}
		desk.Put(arrival.New(desk, d, ui.ToID(ui.PageArrival, empty.Arrival).Set("do", marketplace.TeamPastoral.String())))
		fields := uitest.All[*xwidget.TextField](desk.Dialogs[0].Content)
		outsider, contact := fields[len(fields)-2], fields[len(fields)-1]
		outsider.SetText(c.typed)
		outsider.OnChanged(c.typed)
		expect.Equal(t, contact.Text(), c.want, name)
	}
}
