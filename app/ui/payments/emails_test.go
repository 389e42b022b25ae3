package payments_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/payments"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/storetest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// hostedForAWeek returns a lead whose trust owes £70 to each of 3 hosts. Hazel has no email address.
func hostedForAWeek(t *testing.T) (w *storetest.World, lead *storetest.Computer, hosts map[string]m.ID) {
	w, hosts = &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}, map[string]m.ID{}
	today := m.DateOf(w.Now)
	f := markettest.Founding(today)
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | m.RoleLead, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	lead = w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, w.Options()))
	w.Do(lead, payment.SetDefault{Org: f.Org, Terms: m.PaymentTerms{Payer: m.PayerTrust}})
	for name, email := range map[string]string{"Priya": "priya@example.org", "Omar": "omar@example.org", "Hazel": ""} {
		hosts[name] = m.PersonOf(w.Do(lead, m.ImportPerson{Name: name, Org: f.Org, Roles: m.RoleHost}).Refs[0])
		w.Do(lead, m.SetContact{Person: hosts[name], Email: &email, Phone: new("07700 900111")})
		facts := m.RoomFacts{HostOrg: f.Org, Outcode: "GU2", Area: "Guildford", Guests: 1, Import: m.ImportKey(m.AggregateRoom, f.Org, name)}
		room := w.Do(lead, m.ImportRoom{Facts: facts, Words: m.RoomWords{Title: "Attic"}, Week: 7000, Owner: hosts[name]}).Began[0]
		guest := w.Do(lead, m.RecordArrival{
			Facts: m.ArrivalFacts{Org: f.Org, Group: "nurse", At: m.InstantOf(w.Now), Nights: 7}, Personal: m.Personal{Given: "Ada", Family: name},
		}).Began[0]
		booking := w.Do(lead, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: m.Range{From: today, To: today + 7}}).Began[0]
		w.Do(lead, m.AcceptBooking{Booking: booking, Via: m.ViaPhone})
		w.Do(lead, m.ConfirmBooking{Booking: booking})
		w.Do(lead, m.MarkArrived{Booking: booking, On: today})
	}
	w.Now = w.Now.AddDate(0, 1, 0)
	return w, lead, hosts
}

func TestAnExportEndsByOfferingTheRentEmails(t *testing.T) {
	w, lead, hosts := hostedForAWeek(t)
	d := uitest.New(t)
	d.Time = w.Now
	page := payments.New(d, lead, ui.To(ui.PagePayments).Set("org", lead.Org).Set("month", markettest.Start.Format("2006-01")).Set("do", "export"))
	d.Put(page)
	d.Pick = filepath.Join(t.TempDir(), "rent.xlsx")
	d.Dialogs[0].Verbs[1].Do()
	offer := d.Dialogs[1]
	uitest.Wants(t, offer.Content, "has been exported", "Priya", "£70 for 7 nights · 07700 900111", "No email")
	expect.Equal(t, offer.Verbs[1].Text, "Email 2 hosts")
	opened := uitest.Opened(t)
	offer.Verbs[1].Do()
	expect.Len(t, d.Drafts("*.eml"), 2)
	expect.Equal(t, *opened, []string{filepath.Dir(d.Drafts("*.eml")[0])}, "several open as a folder")

	w.Do(lead, safety.StopPlacements{Subject: hosts["Omar"]}) // while the dialog is open
	offer.Verbs[1].Do()
	expect.Equal(t, d.Drafts("*.eml"), (*opened)[1:], "one opens itself, and the earlier ones have gone")
	expect.Contains(t, (*opened)[1], "priya")
	expect.Contains(t, contentOf(t, (*opened)[1]), "\r\n\r\nHello Priya,\r\n\r\nWe have asked finance")
	expect.Len(t, d.Offered, 1, "only the list asks for a folder")

	uitest.Button(offer.Content, "Email finance").OnTapped()
	finance := contentOf(t, (*opened)[2])
	expect.Contains(t, finance, "To pay: =C2=A3210")
	expect.Contains(t, finance, markettest.Start.Format("2006-01")+".xlsx")

	page.(ui.Reloader).Reload(m.Change{})
	uitest.Button(d.Page(), "Rent emails").OnTapped()
	uitest.Wants(t, d.Dialogs[2].Content, "Left out", "have been stopped")
	uitest.Button(d.Dialogs[2].Content, "Email finance").OnTapped()
	expect.Contains(t, contentOf(t, (*opened)[3]), "-copy.xlsx")
}

func TestEveryPaidHostIsEmailedFromOneFolder(t *testing.T) {
	w, lead, _ := hostedForAWeek(t)
	d := uitest.New(t)
	d.Time, d.Pick = w.Now, filepath.Join(t.TempDir(), "rent.xlsx")
	d.Do = func(c m.Command) (m.Receipt, error) { return lead.Do(t.Context(), c) }
	page := payments.New(d, lead, ui.To(ui.PagePayments).Set("org", lead.Org).Set("month", markettest.Start.Format("2006-01")).Set("do", "export"))
	d.Put(page)
	d.Dialogs[0].Verbs[1].Do()
	page.(ui.Reloader).Reload(m.Change{})
	uitest.Press(t, d, "Mark as paid")
	d.Dialogs[2].Verbs[1].Do()
	page.(ui.Reloader).Reload(m.Change{})
	uitest.Press(t, d, "Email paid hosts")
	expect.Len(t, d.Drafts("priya*.eml"), 1)
	expect.Len(t, d.Drafts("omar*.eml"), 1)
}

func contentOf(t *testing.T, path string) string {
	content, err := os.ReadFile(path)
	expect.NoError(t, err)
	return string(content)
}
