//go:build trials

package app

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestEveryControlOnEveryScreenHasALabel(t *testing.T) {
	d := newDesktop(t)
	invitation, _ := d.inviteByFile()
	first := d.emptyFolder()
	for _, button := range []string{"Join", "Set up a new system", "Restore a backup"} {
		first.Open()
		d.wantLabels("the start page")
		d.press(button)
		d.wantLabels(button)
	}
	d.receive(invitation)
	d.wantLabels("the invitation")
	d.show(opened{}, core.Errorf(core.Locked, "Locked."))
	d.wantLabels("the locked page")
	firstrun.NewWaiting(d.window, d.work, firstrun.Invitation{}, first)
	d.wantLabels("joining")

	d.putDemo()
	first.Open()
	d.wantLabels("the demo")
	ids := d.firstRecords()
	screens, err := os.ReadFile("../scripts/screens.txt")
	expect.NoError(t, err)
	unvisited := d.screens()
	for line := range strings.Lines(string(screens) + "\ncompare demo compare") {
		columns := strings.Fields(line)
		if len(columns) < 3 || columns[0] == "#" || columns[2] == "-" {
			continue
		}
		route, err := ui.ParseRoute(ids.Replace(columns[2]))
		expect.NoError(t, err)
		d.shell.Go(route)
		d.wantLabels(columns[0])
		wantNoTrustCodes(t, columns[0], d.window.Content())
		delete(unvisited, route.Page)
	}
	for page := range unvisited {
		t.Errorf("%s is not in scripts/screens.txt", page)
	}
}

var trustCode = regexp.MustCompile(`.*\b(RA2|RTK|RTP|RXX)\b.*`)

func wantNoTrustCodes(t *testing.T, screen string, page fyne.CanvasObject) {
	words := uitest.Said(page)
	for _, list := range uitest.All[*xwidget.Select](page) {
		for _, o := range list.Options {
			words += "\n" + o.Label + " " + o.Note
		}
	}
	expect.Equal(t, trustCode.FindString(words), "", screen)
}
