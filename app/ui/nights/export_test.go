package nights_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/nights"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// smallScheme shows the page of a scheme whose only guest stayed for 7 nights, 2 months ago.
func smallScheme(t *testing.T) *uitest.Desk {
	w := &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}
	today := m.DateOf(w.Now)
	f := markettest.Founding(today)
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | m.RoleLead, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	lead := w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, w.Options()))
	host := m.PersonOf(w.Do(lead, m.ImportPerson{Name: "Pat Lane", Org: f.Org, Roles: m.RoleHost}).Refs[0])
	facts := m.RoomFacts{HostOrg: f.Org, Outcode: "GU2", Area: "Guildford", Guests: 1, Import: m.ImportKey(m.AggregateRoom, f.Org, "Pat")}
	room := w.Do(lead, m.ImportRoom{Facts: facts, Words: m.RoomWords{Title: "Attic"}, Week: 7000, Owner: host}).Began[0]
	guest := w.Do(lead, m.RecordArrival{
		Facts: m.ArrivalFacts{Org: f.Org, Group: "nurse", At: m.InstantOf(w.Now), Nights: 7}, Personal: m.Personal{Given: "Ada", Family: "Obi"},
	}).Began[0]
	booking := w.Do(lead, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: m.Range{From: today, To: today + 7}}).Began[0]
	w.Do(lead, m.AcceptBooking{Booking: booking, Via: m.ViaPhone})
	w.Do(lead, m.ConfirmBooking{Booking: booking})
	w.Do(lead, m.MarkArrived{Booking: booking, On: today})
	w.Now = w.Now.AddDate(0, 2, 0)
	d := uitest.New(t)
	d.Time = w.Now
	d.Put(nights.New(d, lead, ui.To(ui.PageNights)))
	return d
}

func TestASmallSchemeIsLedToTheInternalReport(t *testing.T) {
	d := smallScheme(t)
	d.Pick = filepath.Join(t.TempDir(), "nights.html")
	uitest.Press(t, d, "Export")
	uitest.All[*xwidget.RadioGroup](d.Dialogs[0].Content)[0].SetValue("html")
	d.Dialogs[0].Verbs[0].Do()
	uitest.Wants(t, d.Dialogs[1].Content, "for the scheme’s managers")
	uitest.Lacks(t, d.Dialogs[1].Content, "longer period", "Ask a coordinator")
	d.Dialogs[1].Verbs[2].Do()
	page, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(page), "Total: 7 nights for 1 person.")
	expect.Contains(t, string(page), "No host should read this.")

	d.Person.Roles = m.RoleLead
	d.Dialogs[0].Verbs[0].Do()
	uitest.Wants(t, d.Dialogs[2].Content, "Ask a coordinator")
	expect.Len(t, d.Dialogs[2].Verbs, 2)
}

func TestTheChartHasEveryMonthOfThePeriod(t *testing.T) {
	d := smallScheme(t)
	choosePeriod(d, "This financial year")
	expect.Len(t, uitest.All[*xwidget.BarChart](d.Page())[0].Table().Rows, 12)
}
