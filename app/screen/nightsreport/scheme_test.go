package nightsreport_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/screen/nightsreport"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/sqlite/storetest"
)

var (
	february = core.NewDate(2027, time.February, 1)
	may      = time.Date(2027, time.May, 10, 9, 0, 0, 0, time.UTC)
	page     = ui.To(ui.PageNights)
)

// scheme is a small scheme in which time has passed.
type scheme struct{ *smallscheme.Scheme }

// guest records a trust's nurse who lands on a day.
func (s scheme) guest(org string, lands core.Date) core.ID {
	facts := core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(lands.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 28}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Amara", Family: "Osei"}}).Subjects[0]
}

// stayed records a new guest's past stay, and returns its booking.
func (s scheme) stayed(room core.ID, org string, from, nights core.Date) core.ID {
	stay := bookings.NoteStay{Room: room, Arrivals: []core.ID{s.guest(org, from)}, Nights: core.Range{From: from, To: from + nights}}
	return s.Do(s.Founder, stay).Began[0]
}

// oneStay is on 10 May 2027. Its only guest stayed for 7 nights in February.
func oneStay(t *testing.T) scheme {
	t.Helper()
	s := scheme{smallscheme.New(t)}
	room := s.Room(s.Member("Pat Lane"))
	s.Now = may
	s.stayed(room, "RA2", february, 7)
	return s
}

// busyFebruary is on 10 May 2027, and has just enough guests for a shared report. In February, 8 from RA2 stayed for a
// week each in 2 homes. One from RTP stayed for 28 nights in that trust's room, which is the booking returned.
func busyFebruary(t *testing.T) (scheme, core.ID) {
	t.Helper()
	s := scheme{smallscheme.New(t)}
	homes := []core.ID{s.Room(s.Member("Pat Lane")), s.Room(s.Member("Ruth Adams"))}
	facts := core.RoomFacts{HostOrg: "RTP", Supply: core.SupplyTrust, Outcode: "GU2", Area: "Guildford", Import: core.ImportKey(core.AggregateRoom, "RTP", "A1")}
	trustRoom := s.Do(s.Founder, imports.ImportRoom{Facts: facts, Week: 110_00}).Began[0]
	s.Now = may
	for _, home := range homes {
		for week := range core.Date(4) {
			s.stayed(home, "RA2", february+7*week, 7)
		}
	}
	return s, s.stayed(trustRoom, "RTP", february, 28)
}

func (s scheme) open(on *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(on)
	d.Put(nightsreport.New(d, on.Store, r))
	return d
}

func choosePeriod(d *uitest.Desk, name string) {
	periods := uitest.All[*xwidget.Select](d.Page())[0]
	periods.SetValue(name)
	periods.OnChanged(periods.Options[periods.Selected])
}

// startExport opens the dialog and chooses a format and a file. It returns the dialog's tick boxes.
func startExport(t *testing.T, d *uitest.Desk, format string) []*xwidget.CheckBox {
	t.Helper()
	d.Pick = filepath.Join(t.TempDir(), "report."+format)
	uitest.Press(t, d, "Export")
	uitest.All[*xwidget.RadioGroup](d.LastDialog().Content)[0].SetValue(format)
	return uitest.All[*xwidget.CheckBox](d.LastDialog().Content)
}

// finishExport presses a button of the last dialog, and returns the file that it saves.
func finishExport(t *testing.T, d *uitest.Desk, verb string) string {
	t.Helper()
	uitest.Answer(t, d, verb)
	expect.Len(t, d.Failed, 0)
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	return string(file)
}
