package arrivallist_test

import (
	"bytes"
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
)

func savedRows(t *testing.T, desk *uitest.Desk) [][]string {
	t.Helper()
	desk.Pick = filepath.Join(t.TempDir(), "list.xlsx")
	uitest.Press(t, desk, "Save this list")
	desk.Dialogs[0].Verbs[2].Do()
	book, err := excelize.OpenFile(desk.Pick)
	expect.NoError(t, err)
	rows, err := book.GetRows(book.GetSheetName(0))
	expect.NoError(t, cmp.Or(err, book.Close()))
	return rows
}

func TestASavedListHasEveryRowAndNoFormula(t *testing.T) {
	w := newWorld(t)
	w.Do(w.office, command.Batch{Commands: slices.Repeat([]command.Command{w.arrival("Ada", "RA2", 3)}, 60)}) // more than the page has read
	w.Do(w.office, w.arrival("=1+1", "RA2", 4))
	desk := w.open(w.office, "closed=yes")
	rows := savedRows(t, desk)
	expect.Equal(t, desk.Exports, []accesslog.Export{{File: accesslog.ArrivalList, People: 61}})
	expect.Contains(t, rows[0][0], "[Practice] Arrivals")
	expect.Equal(t, rows[1][0], "61 rows · Everyone expected · All trusts · Include closed")
	expect.Equal(t, rows[len(rows)-1][0], "=1+1 Example")
	expect.Equal(t, rows[len(rows)-1][7:11], []string{"28", "No bed", "No pickup", "Not ready to travel"})
}

func TestAWardGetsItsStarters(t *testing.T) {
	w := newScheme(t)
	rows := savedRows(t, w.open(w.office, "show=gaps&text=marsh"))
	expect.Equal(t, rows[len(rows)-1][11:14], []string{"Tom Price", "Cleo Marsh", "1 February 2027"})
}

func TestTickedRowsAreCopiedAndLogged(t *testing.T) {
	w := newScheme(t)
	desk := w.open(w.office, "show=all")
	uitest.All[*xwidget.Grid](desk.Page())[0].Tick(1, false)
	uitest.Press(t, desk, "Save this list")
	desk.Dialogs[0].Verbs[3].Do()
	lines := strings.Split(strings.TrimSpace(fyne.CurrentApp().Clipboard().Content()), "\r\n")
	expect.Len(t, lines, 2)
	expect.Contains(t, lines[1], "Bea Example\t11 December 2026\t09:00\tLHR")
	expect.Equal(t, desk.Exports, []accesslog.Export{{File: accesslog.ArrivalList, People: 1}})
}

func TestLandingsGoIntoALeadsCalendar(t *testing.T) {
	w := newScheme(t)
	desk := w.open(w.office, "show=all&closed=yes")
	desk.Pick = filepath.Join(t.TempDir(), "landings.ics")
	uitest.Press(t, desk, "Save this list")
	uitest.All[*xwidget.Link](desk.Dialogs[0].Content)[0].OnTapped()
	calendar, err := os.ReadFile(desk.Pick)
	expect.NoError(t, err)
	for _, line := range []string{"DTSTART:20261211T0900", "SUMMARY:[Practice] Bea Example lands", "LOCATION:LHR AI", "CLASS:PRIVATE"} {
		expect.Contains(t, string(calendar), line)
	}
	expect.Lacks(t, string(calendar), "Eve")
	expect.Contains(t, string(calendar), "DESCRIPTION:Saved on "+core.DateOf(desk.Now()).Long())
	expect.Equal(t, desk.Exports, []accesslog.Export{{File: accesslog.ArrivalList, People: 3}})
}

func TestOnlyAWholeListReplacesTheCalendarOfLandings(t *testing.T) {
	w := newScheme(t)
	for route, replaces := range map[string]bool{"": true, "show=all": true, "show=all&text=Example": false, "show=all&org=RA2": false} {
		desk := w.open(w.office, route)
		desk.Pick = filepath.Join(t.TempDir(), "landings.ics")
		uitest.Press(t, desk, "Save this list")
		uitest.All[*xwidget.Link](desk.Dialogs[0].Content)[0].OnTapped()
		calendar, err := os.ReadFile(desk.Pick)
		expect.NoError(t, err)
		expect.AtLeast(t, bytes.Count(calendar, []byte("BEGIN:VEVENT")), 2, route)
		expect.Equal(t, bytes.Contains(calendar, []byte("X-WR-RELCALID")), replaces, route)
	}
}

func TestEachWardManagerGetsOnlyHerOwnStarters(t *testing.T) {
	w := newScheme(t)
	managed := func(name, org, group, manager string) core.ID {
		record := w.arrival(name, org, 5)
		record.Facts.Group = group
		id := w.Do(w.office, record).Subjects[0]
		w.Do(w.office, arrivals.NameTeam{Arrival: id, Role: core.TeamManager, Name: manager})
		return id
	}
	managed("Fay", "RTP", "refugee", "cleo marsh")
	managed("Gus", "RA2", "nurse", "Cleo Marsh")
	managed("Hal", "RA2", "nurse", "../Ivy Lane")
	w.Do(w.office, arrivals.CloseArrival{Arrival: managed("Joy", "RA2", "nurse", "../Ivy Lane"), Reason: core.ReasonPlansChanged})
	desk := w.open(w.office, "show=all&closed=yes&text=Example")
	desk.Pick = filepath.Join(t.TempDir(), "starters")
	uitest.Press(t, desk, "Save this list")
	uitest.All[*xwidget.Link](desk.Dialogs[0].Content)[1].OnTapped()

	files, err := os.ReadDir(desk.Pick)
	expect.NoError(t, err)
	var sheets []string
	for _, file := range files {
		pdf, err := os.ReadFile(filepath.Join(desk.Pick, file.Name()))
		expect.NoError(t, err)
		page := expect.PDFPages(t, string(pdf))[0]
		expect.Lacks(t, page, "Search")
		_, rows, _ := strings.Cut(page, "Name Job First working day Recruitment lead ")
		rows, _, _ = strings.Cut(rows, " "+desk.Me().System)
		sheets = append(sheets, rows)
	}
	slices.Sort(sheets)
	lead := desk.Me().Name
	expect.Equal(t, sheets, []string{
		"Bea Example Nurse 1 February 2027 Tom Price Fay Example Other role Not known " + lead,
		"Gus Example Nurse Not known " + lead,
		"Hal Example Nurse Not known " + lead,
	})
	expect.Equal(t, desk.Exports, []accesslog.Export{{File: accesslog.ArrivalList, People: 4}})
}
