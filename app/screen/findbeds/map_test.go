package findbeds_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/findbeds"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAPinOpensItsPerson(t *testing.T) {
	s := newMarket(t)
	d := s.desk()
	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort).WithPeople([]core.ID{s.people["Ben"]})))
	uitest.Press(t, d, "Show map")
	area := uitest.All[*xwidget.AreaMap](d.Page())[0]
	area.TypedKey(&fyne.KeyEvent{Name: fyne.KeyDown})
	area.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	expect.Equal(t, d.Sheets[0].Title, "Ben")
}

func TestASelectionOverridesOldFiltersAndIsNotKept(t *testing.T) {
	s := newMarket(t)
	d := s.desk()
	d.Prefs[ui.SettingCohort] = "group=midwife&within=20"
	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort).WithPeople([]core.ID{s.people["Ben"]})))
	uitest.Wants(t, d.Page(), "the 1 person you selected", "Ask 1 host")
	expect.Equal(t, d.Noted[0].Get("within"), "20")
	d.SayYes = true
	uitest.Press(t, d, "Ask 1 host")
	expect.Equal(t, d.Backs, 1)
	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort)))
	uitest.Wants(t, d.Page(), "Anu", "Ask 1 host") // Ben has his request now
	uitest.Lacks(t, d.Page(), "you selected")
}
