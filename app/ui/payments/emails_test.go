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
	uitest.Wants(t, offer.Content, "Exported", "Priya", "£70 for 7 nights · 07700 900111", "No email")
	expect.Equal(t, offer.Verbs[1].Text, "Save 2 emails")

	w.Do(lead, safety.StopPlacements{Subject: hosts["Omar"]}) // while the dialog is open
	d.Pick = filepath.Join(t.TempDir(), "emails")
	offer.Verbs[1].Do()
	files, err := os.ReadDir(d.Pick)
	expect.NoError(t, err)
	expect.Len(t, files, 2, "one email, and the page that lists it")
	expect.Contains(t, files[1].Name(), "priya")

	page.(ui.Reloader).Reload(m.Change{})
	uitest.Button(d.Page(), "Rent emails").OnTapped()
	uitest.Wants(t, d.Dialogs[2].Content, "Left out", "have been stopped")
	uitest.Lacks(t, d.Dialogs[2].Content, "Exported")
}
