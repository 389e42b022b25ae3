package packscreen_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/packscreen"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/pack"
)

// fake is a newcomer without a bed, whose trust has one paragraph in Tamil.
type fake struct {
	pack.Source
	changed string
}

var tamil = m.Words{{WordsSet: m.WordsSet{Org: "RA2", Topic: "welcome", Language: "ta"}, Text: "வணக்கம்"}}

func (fake) Me(context.Context) (m.Me, error) {
	return m.Me{Name: "Ada Price", Actor: m.Actor{Person: m.ID{1}}}, nil
}

func (fake) Offers(context.Context, m.OfferFilter) ([]m.OfferRow, error) { return nil, nil }
func (fake) Organisations(context.Context) ([]m.OrgRow, error)           { return nil, nil }
func (fake) Words(context.Context, string) (m.Words, error)              { return tamil, nil }

func (fake) PackFacts(context.Context, m.ID, string) (m.PackFacts, error) {
	return m.PackFacts{Words: tamil, History: []*m.Entry{{}}}, nil
}

func (fake) ArrivalDetail(context.Context, m.ID) (m.ArrivalDetail, error) {
	return m.ArrivalDetail{ArrivalRow: m.ArrivalRow{Org: "RA2", At: m.InstantOf(m.NewDate(2026, 12, 20).Time())}, Given: "Anjali"}, nil
}

func (f fake) Journey(context.Context, m.ID) (m.Journey, error) {
	today := m.NewDate(2026, 11, 21)
	return m.Journey{Leads: true, Today: today, Steps: []m.PlannedStep{{JourneyStep: m.JourneyStep{Key: m.StepPack}, On: today, Changed: f.changed}}}, nil
}

func TestOnePressWritesThePageAndTheCalendar(t *testing.T) {
	d, dir := uitest.New(t), t.TempDir()
	d.Prefs[pack.SettingPhone], d.Pick = "+44 7700 900555", dir
	d.Put(packscreen.New(d, fake{changed: "the bed has changed"}, ui.To(ui.PagePack)))
	uitest.Wants(t, d.Page(), "Plans have changed since this pack was sent", "Save pack", "Ada Price: +44 7700 900555")
	uitest.Lacks(t, uitest.Unfold(d.Page()), "clocks go")

	language := uitest.All[*xwidget.Select](d.Page())[0]
	language.SetValue("ta")
	language.OnChanged(xwidget.Option{})
	uitest.Press(t, d, "Save pack")
	uitest.Wants(t, d.Page(), "a PDF cannot show Tamil")
	for name, want := range map[string]string{".html": "வணக்கம்", ".ics": "DTSTART;VALUE=DATE:20261220"} {
		got, err := os.ReadFile(filepath.Join(dir, "arrival-pack-2026-12-20-000000"+name))
		expect.NoError(t, err)
		expect.Contains(t, string(got), want)
	}
	expect.Len(t, d.Done, 0, "saving ticks nothing")
	uitest.Press(t, d, "Mark as sent")
	expect.Equal(t, d.Done, []m.Command{m.TickStep{Step: m.StepPack, State: m.StepDone}})
}

func TestACoordinatorWritesForTheWholeSystem(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewWords(d, fake{}, ui.To(ui.PageWords).Set("org", "system").Set("language", "fr")))
	uitest.Press(t, d, "Edit")
	uitest.All[*xwidget.TextField](d.Dialogs[0].Content)[0].SetText("Bienvenue")
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []m.Command{m.SetWords{Topic: "welcome", Language: "fr", Text: "Bienvenue"}})
}

// numberless is a trust whose out-of-hours text has no phone number.
type numberless struct{ fake }

func (numberless) Words(context.Context, string) (m.Words, error) {
	return m.Words{{WordsSet: m.WordsSet{Topic: "out_of_hours", Language: m.English}, Text: "Ask for bleep 1234."}}, nil
}

func TestPackTextHasTheSafetyContactsAndMarksOneWithoutANumber(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewWords(d, numberless{}, ui.To(ui.PageWords).Set("org", "system")))
	uitest.Wants(t, d.Page(), "Out-of-hours number", "No phone number", "Packs will not use this text", "Safeguarding contact")
}

func TestOnePackIsADraftWithItsFilesAttached(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.New(d, cohort{}, ui.ToID(ui.PagePack, m.ID{1})))
	uitest.Press(t, d, "Email pack")
	draft, err := os.ReadFile(d.Drafts("arrival-pack-2026-12-20-anjali-menon-010000.eml")[0])
	expect.NoError(t, err)
	for _, want := range []string{"anjali@example.org", ".pdf", ".html", ".ics"} {
		expect.Contains(t, string(draft), want)
	}
	uitest.Lacks(t, d.Page(), "Write email")
}

// ownLead is an arrival whose lead is the user, who has a number in their contact details.
type ownLead struct{ fake }

func (ownLead) Me(context.Context) (me m.Me, _ error) {
	me.Person, me.Name = m.ID{1}, "Ada Price"
	return me, nil
}

func (f ownLead) Journey(ctx context.Context, id m.ID) (m.Journey, error) {
	j, err := f.fake.Journey(ctx, id)
	j.Team[m.TeamLead] = m.TeamMember{Person: m.ID{1}, Name: "Ada Price"}
	return j, err
}

func (ownLead) Contact(context.Context, m.ID) (m.ContactDetails, error) {
	return m.ContactDetails{Phone: "07700 900111"}, nil
}

func TestAnEmptyPhoneBoxShowsTheNumberThatThePackGives(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.New(d, ownLead{}, ui.To(ui.PagePack)))
	uitest.Wants(t, d.Page(), "Ada Price: 07700 900111")
	expect.Equal(t, uitest.All[*xwidget.TextField](d.Page())[0].Placeholder, "Using 07700 900111")
}
