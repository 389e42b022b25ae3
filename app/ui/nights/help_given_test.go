package nights_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/nights"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/helpcount"
)

type withBuddies struct{ data }

func (*withBuddies) HelpPairings(context.Context, bool) (all []helpcount.Pairing, _ error) {
	for i := range byte(12) {
		all = append(all, helpcount.Pairing{
			Kind: marketplace.OfferBuddy, Guest: marketplace.ID{i}, Volunteer: marketplace.ID{i / 3}, FirstContact: marketplace.NewDate(2026, 9, 25) + marketplace.Date(i),
		})
	}
	return all, nil
}

func TestHelpIsExactOnScreenAndRoundedInExports(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(nights.New(desk, &withBuddies{}, ui.To(ui.PageNights).Set("show", "help")))
	expect.Contains(t, uitest.Painted(desk.Page()), "for 12 people")
	for monthly, want := range map[bool]string{false: "Practical help\r\nTotal,0,10,0,0,0", true: "October 2026,0,*,0,0,0"} {
		desk.Pick, desk.Dialogs = filepath.Join(t.TempDir(), "help.csv"), nil
		uitest.Press(t, desk, "Export")
		uitest.All[*xwidget.RadioGroup](desk.Dialogs[0].Content)[0].SetValue("csv")
		boxes := uitest.All[*xwidget.CheckBox](desk.Dialogs[0].Content)
		boxes[len(boxes)-1].Checked = monthly
		desk.Dialogs[0].Verbs[0].Do()
		got, err := os.ReadFile(desk.Pick)
		expect.NoError(t, err)
		expect.Contains(t, string(got), "Month,Airport pickups")
		expect.Contains(t, string(got), want)
	}
}
