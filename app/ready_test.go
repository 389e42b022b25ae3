package app

import (
	"testing"

	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// newGuest fills in the form for a guest who flies, without saving it.
func newGuest(t *testing.T) (*uitest.Desk, data) {
	d, source := alone(t)
	d.Put(arrival.New(d, source, ui.To(ui.PageArrival)))
	typeAt(d, "Given name", "Ancy")
	controlOf(d, "Staff group").(*xwidget.Select).SetValue("nurse")
	controlOf(d, "Workplace").(*xwidget.Select).SetValue("RA201")
	controlOf(d, "Airport").(*xwidget.Select).SetValue("LHR")
	controlOf(d, "Landing date").(*xwidget.DateField).SetValue((core.DateOf(d.Now()) + 20).Time())
	return d, source
}

func typeAt(d *uitest.Desk, label, text string) {
	controlOf(d, label).(*xwidget.TextField).SetText(text)
}

// addedGuest shows a new guest's page, and returns its route.
func addedGuest(t *testing.T) (*uitest.Desk, data, ui.Route) {
	d, source := newGuest(t)
	uitest.Press(t, d, "Add arrival")
	d.Put(arrival.New(d, source, d.Routes[0]))
	return d, source, d.Routes[0]
}

func TestThePackNamesWhoWillMeetThem(t *testing.T) {
	for answer, c := range map[string]struct {
		typed []string
		want  string
	}{
		"me":        {[]string{"07700 900111"}, " will meet you"},
		"colleague": {[]string{"Nora Field", "07700 900112"}, "Nora Field will meet you"},
		"taxi":      {[]string{"Wey Cars", "01632 960160"}, "A taxi is arranged"},
		"nobody":    {nil, "You are making your own way"},
	} {
		t.Run(answer, func(t *testing.T) {
			d, source, guest := addedGuest(t)
			uitest.Press(t, d, "Who will meet them?")
			form := d.Dialogs[0]
			form.Verbs[1].Do()
			uitest.Wants(t, form.Content, "Select who will meet them")
			who := uitest.All[*xwidget.RadioGroup](form.Content)[0]
			who.SetValue(answer)
			who.OnChanged(xwidget.Option{})
			for i, text := range c.typed {
				uitest.All[*xwidget.TextField](form.Content)[i].SetText(text)
			}
			form.Verbs[1].Do()
			d.Put(packscreen.New(d, source, ui.ToID(ui.PagePack, guest.ID)))
			uitest.Wants(t, d.Page(), append(c.typed, c.want)...)
		})
	}
}

func TestAnotherArrivalKeepsOnlyWhatIsShared(t *testing.T) {
	d, _ := newGuest(t)
	typeAt(d, "Email", "a@example.org; b@example.org")
	uitest.Press(t, d, "Save and add another")
	expect.Len(t, d.Done, 0)
	typeAt(d, "Email", "Cherian, Ancy <ancy@example.org>")
	uitest.Press(t, d, "Save and add another")
	typeAt(d, "Given name", "Bea")
	uitest.Press(t, d, "Add arrival")
	first, second := d.Done[0].(arrivals.RecordArrival), d.Done[1].(arrivals.RecordArrival)
	expect.Equal(t, first.Personal.Email, "ancy@example.org")
	expect.Equal(t, second.Personal, core.Personal{Given: "Bea"})
	expect.Equal(t, second.Facts, first.Facts)
}

func TestAButtonOpensItsField(t *testing.T) {
	d, source, guest := addedGuest(t)
	hasCursor := func(label string) bool { return d.Window().Canvas().Focused() == controlOf(d, label).FocusTarget() }
	uitest.Press(t, d, "Enter landing time")
	expect.Equal(t, hasCursor("Landing time"), true)

	page := arrival.New(d, source, guest.Set("do", "start"))
	d.Put(page)
	page.(ui.Shower).Shown()
	expect.Equal(t, hasCursor("First working day"), true)
	start := core.DateOf(d.Now()) + 25
	controlOf(d, "First working day").(*xwidget.DateField).SetValue(start.Time())
	uitest.Press(t, d, "Save changes")
	uitest.Wants(t, uitest.Unfold(d.Page()), start.Long())
}

func TestCancelAsksBeforeDiscardingAnswers(t *testing.T) {
	d, source, guest := addedGuest(t)
	d.Put(arrival.New(d, source, guest.Set("do", "answers")))
	typeAt(d, "Is anything worrying you?", "The exam")
	d.SayYes = false
	uitest.Press(t, d, "Cancel")
	uitest.Wants(t, d.Page(), "Save answers")
}

func TestALeadReportsAProblemFromTheGuestsPage(t *testing.T) {
	d, _, _ := addedGuest(t)
	uitest.Press(t, d, "Report a problem")
	uitest.Wants(t, d.Dialogs[0].Content, "What happened?")
}
