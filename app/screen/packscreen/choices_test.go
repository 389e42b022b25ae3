package packscreen_test

import (
	"path/filepath"
	"testing"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// leading is a lead who has saved a phone number, and 4 arrivals at her trust.
type leading struct {
	*smallscheme.Scheme
	ada *storetest.Computer

	own, alsoOwn core.ID
	withContact  core.ID // hers too, but with another number entered for its lead
	colleagues   core.ID // whose lead has no number
}

// newLeading has a lead who saved her number while she had the given roles.
func newLeading(t *testing.T, roles core.Roles) *leading {
	t.Helper()
	s := &leading{Scheme: smallscheme.New(t)}
	s.ada = s.Join("Ada Price", "RA2", roles)
	s.Do(s.ada, amend.SetContact{Phone: new("07700 900111")})
	if roles != core.RoleLead {
		s.Do(s.Founder, members.ChangeRoles{Person: s.ada.Person, Org: "RA2", Roles: core.RoleLead})
	}
	ledBy := func(name string, lead *storetest.Computer, contact string) core.ID {
		guest := s.Guest(name, 15)
		s.Do(s.Founder, arrivals.NameTeam{Arrival: guest, Role: core.TeamLead, Person: lead.Person, Contact: contact})
		return guest
	}
	s.own, s.alsoOwn = ledBy("Anjali", s.ada, ""), ledBy("Kofi", s.ada, "")
	s.withContact, s.colleagues = ledBy("Maria", s.ada, "07700 900800"), ledBy("Blessing", s.Founder, "")
	return s
}

func phoneBox(d *uitest.Desk) *xwidget.TextField { return uitest.All[*xwidget.TextField](d.Page())[0] }

func TestTheSavedNumberIsOnlyShownIfEveryPackGivesIt(t *testing.T) {
	s := newLeading(t, core.RoleLead)
	d := openPack(s.Scheme, s.ada, s.own)
	uitest.Wants(t, d.Page(), "Ada Price: 07700 900111")
	uitest.Lacks(t, d.Page(), "not have your phone number")
	expect.Equal(t, phoneBox(d).Placeholder, "Using 07700 900111")

	unknown := core.ID{1} // so that there are no packs
	for want, lists := range map[string][][]core.ID{
		"Using 07700 900111": {{s.own, s.alsoOwn}},
		"Start with +44":     {{s.own, s.withContact}, {s.withContact, s.own}, {s.own, s.colleagues}, {unknown}},
	} {
		for _, arrivals := range lists {
			expect.Equal(t, phoneBox(openPacks(s.Scheme, s.ada, ui.PacksFor(arrivals))).Placeholder, want, arrivals)
		}
	}
}

func TestTextThatIsNotAPhoneNumberIsNotSavedOrRemembered(t *testing.T) {
	s := smallscheme.New(t)
	kofi := arrive(s, "RA2", kofiAnsah)
	for save, page := range map[string]func(ui.Desk) ui.Screen{
		"Save pack": func(d ui.Desk) ui.Screen { return packscreen.New(d, s.Founder.Store, ui.ToID(ui.PagePack, kofi)) },
		"Email 1 pack": func(d ui.Desk) ui.Screen {
			return packscreen.NewCohort(d, s.Founder.Store, ui.PacksFor([]core.ID{kofi}))
		},
	} {
		const refusal, number = "Enter a full phone number", "+44 1483 571122 ext 4321"
		d := s.Desk(s.Founder)
		d.Prefs[command.SettingLeadPhone], d.Pick = "old text", filepath.Join(t.TempDir(), "p.pdf")
		d.Put(page(d))
		uitest.Wants(t, d.Page(), refusal)
		phoneBox(d).SetText("abcabc")
		phoneBox(d).OnBlur()
		uitest.Press(t, d, save)
		uitest.Wants(t, d.Page(), refusal)
		expect.Len(t, d.Exports, 0)
		expect.Equal(t, d.Prefs[command.SettingLeadPhone], "old text")

		phoneBox(d).SetText(number)
		uitest.Press(t, d, save)
		uitest.Lacks(t, d.Page(), refusal)
		expect.Len(t, d.Exports, 1)
		expect.Equal(t, d.Prefs[command.SettingLeadPhone], number)
	}
}
