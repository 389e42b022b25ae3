package packscreen_test

import (
	"context"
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

// leading is the user's arrivals. Only the second has a contact entered for its lead, and the third has another lead.
type leading struct {
	ownLead
	wasHost bool
}

func (leading) Arrivals(context.Context, m.ArrivalFilter) ([]m.ArrivalRow, error) { return nil, nil }

func (l leading) Journey(ctx context.Context, id m.ID) (m.Journey, error) {
	j, err := l.ownLead.Journey(ctx, id)
	switch id {
	case m.ID{2}:
		j.Team[m.TeamLead].Contact = "07700 900800"
	case m.ID{3}:
		j.Team[m.TeamLead] = m.TeamMember{Person: m.ID{9}, Name: "Ben Okoro"}
	}
	return j, err
}

func (l leading) Contact(_ context.Context, person m.ID) (m.ContactDetails, error) {
	return m.ContactDetails{Person: person, Phone: "07700 900111", PhoneBeforeLead: l.wasHost}, nil
}

func phoneBox(d *uitest.Desk) *xwidget.TextField { return uitest.All[*xwidget.TextField](d.Page())[0] }

func TestTheSavedNumberIsOnlyShownIfEveryPackGivesIt(t *testing.T) {
	for want, lists := range map[string][][]m.ID{
		"Using 07700 900111": {{{1}, {4}}},
		"Start with +44":     {{{1}, {2}}, {{2}, {1}}, {{1}, {3}}, {}},
	} {
		for _, arrivals := range lists {
			d := uitest.New(t)
			d.Put(packscreen.NewCohort(d, leading{}, ui.PacksFor(arrivals)))
			expect.Equal(t, phoneBox(d).Placeholder, want, arrivals)
		}
	}
}

func TestTextThatIsNotAPhoneNumberIsNotSavedOrRemembered(t *testing.T) {
	for save, page := range map[string]func(ui.Desk) ui.Screen{
		"Save pack":    func(d ui.Desk) ui.Screen { return packscreen.New(d, leading{}, ui.To(ui.PagePack)) },
		"Email 1 pack": func(d ui.Desk) ui.Screen { return packscreen.NewCohort(d, leading{}, ui.PacksFor([]m.ID{{1}})) },
	} {
		const refusal, number = "Enter a full phone number", "+44 1483 571122 ext 4321"
		d := uitest.New(t)
		d.Prefs[pack.SettingPhone], d.Pick = "old text", filepath.Join(t.TempDir(), "p.pdf")
		d.Put(page(d))
		uitest.Wants(t, d.Page(), refusal)
		phoneBox(d).SetText("abcabc")
		phoneBox(d).OnBlur()
		uitest.Press(t, d, save)
		uitest.Wants(t, d.Page(), refusal)
		expect.Len(t, d.Exports, 0)
		expect.Equal(t, d.Prefs[pack.SettingPhone], "old text")

		phoneBox(d).SetText(number)
		uitest.Press(t, d, save)
		uitest.Lacks(t, d.Page(), refusal)
		expect.Len(t, d.Exports, 1)
		expect.Equal(t, d.Prefs[pack.SettingPhone], number)
	}
}

func TestPacksWithoutTheirLeadsNumberSayHowToAddIt(t *testing.T) {
	d := uitest.New(t)
	d.Put(packscreen.NewCohort(d, leading{wasHost: true}, ui.PacksFor([]m.ID{{1}, {2}, {3}, {4}})))
	uitest.Wants(t, d.Page(), "2 packs do not have your phone number", "1 pack has no phone number for the recruitment lead")
	d.Put(packscreen.New(d, leading{wasHost: true}, ui.ToID(ui.PagePack, m.ID{3})))
	uitest.Wants(t, d.Page(), "This pack has no phone number for the recruitment lead")
	d.Put(packscreen.New(d, leading{}, ui.ToID(ui.PagePack, m.ID{1})))
	uitest.Lacks(t, d.Page(), "not have your phone number")
	d.Put(packscreen.New(d, leading{wasHost: true}, ui.ToID(ui.PagePack, m.ID{1})))
	uitest.Wants(t, d.Page(), "This pack does not have your phone number")

	d.Person.Roles = m.RoleLead
	uitest.Find(d.Page(), func(l *xwidget.Link) bool { return l.Text == "Your contact details" }).Tapped(nil)
	uitest.Wants(t, d.Dialogs[0].Content, "Saving makes this your number as a lead")
	const width, height = 512, 550 // of a dialog's content on a 1366×768 screen
	if got := xwidget.HeightFor(d.Dialogs[0].Content, width); got > height {
		t.Errorf("the form is %v high, so its last option is hidden", got)
	}
}
