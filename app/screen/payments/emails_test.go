package payments_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// hostedForAWeek returns a scheme whose trust owes £70 to each of 3 hosts. Hazel has no email address.
func hostedForAWeek(t *testing.T) (s *scheme, hosts map[string]core.ID) {
	t.Helper()
	s, hosts = &scheme{Scheme: smallscheme.New(t)}, map[string]core.ID{}
	s.Now = s.Now.Add(5 * time.Hour)
	lead, today := s.Founder, s.Today()
	s.trustPays(0)
	for name, email := range map[string]string{"Priya": "priya@example.org", "Omar": "omar@example.org", "Hazel": ""} {
		hosts[name] = core.PersonOf(s.Do(lead, imports.ImportPerson{Name: name, Org: lead.Org, Roles: core.RoleHost}).Refs[0])
		s.Do(lead, amend.SetContact{Person: hosts[name], Email: &email, Phone: new("07700 900111")})
		facts := core.RoomFacts{HostOrg: lead.Org, Outcode: "GU2", Area: "Guildford", Guests: 1, Import: core.ImportKey(core.AggregateRoom, lead.Org, name)}
		room := s.Do(lead, imports.ImportRoom{Facts: facts, Words: rooms.RoomWords{Title: "Attic"}, Week: 7000, Owner: hosts[name]}).Began[0]
		guest := s.Do(lead, arrivals.RecordArrival{
			Facts: core.ArrivalFacts{Org: lead.Org, Group: "nurse", At: core.InstantOf(s.Now), Nights: 7}, Personal: core.Personal{Given: "Ada", Family: name},
		}).Began[0]
		booking := s.Do(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: today, To: today + 7}}).Began[0]
		s.Do(lead, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
		s.Do(lead, bookings.ConfirmBooking{Booking: booking})
		s.Do(lead, bookings.MarkArrived{Booking: booking, On: today})
	}
	s.Now = s.Now.AddDate(0, 1, 0)
	return s, hosts
}

func TestAnExportEndsByOfferingTheRentEmails(t *testing.T) {
	s, hosts := hostedForAWeek(t)
	d, page := s.open(january.Set("do", "export"))
	d.Pick = filepath.Join(t.TempDir(), "rent.xlsx")
	d.Dialogs[0].Verbs[1].Do()
	offer := d.Dialogs[1]
	uitest.Wants(t, offer.Content, "has been exported", "Priya", "£70 for 7 nights · 07700 900111", "No email")
	expect.Equal(t, offer.Verbs[1].Text, "Email 2 hosts")
	opened := uitest.Opened(t)
	offer.Verbs[1].Do()
	expect.Len(t, d.Drafts("*.eml"), 2)
	expect.Equal(t, *opened, []string{filepath.Dir(d.Drafts("*.eml")[0])}, "several open as a folder")

	s.Do(s.Founder, safety.StopPlacements{Subject: hosts["Omar"]}) // while the dialog is open
	offer.Verbs[1].Do()
	expect.Equal(t, d.Drafts("*.eml"), (*opened)[1:], "one opens itself, and the earlier ones have gone")
	expect.Contains(t, (*opened)[1], "priya")
	expect.Contains(t, contentOf(t, (*opened)[1]), "\r\n\r\nHello Priya,\r\n\r\nWe have asked finance")
	expect.Len(t, d.Offered, 1, "only the list asks for a folder")

	uitest.Button(offer.Content, "Email finance").OnTapped()
	finance := contentOf(t, (*opened)[2])
	expect.Contains(t, finance, "To pay: =C2=A3210")
	expect.Contains(t, finance, "2027-01.xlsx")

	page.(ui.Reloader).Reload(core.Change{})
	uitest.Button(d.Page(), "Rent emails").OnTapped()
	uitest.Wants(t, d.Dialogs[2].Content, "Left out", "have been stopped")
	uitest.Button(d.Dialogs[2].Content, "Email finance").OnTapped()
	expect.Contains(t, contentOf(t, (*opened)[3]), "-copy.xlsx")
}

func TestEveryPaidHostIsEmailedFromOneFolder(t *testing.T) {
	s, _ := hostedForAWeek(t)
	d, page := s.open(january.Set("do", "export"))
	d.Pick = filepath.Join(t.TempDir(), "rent.xlsx")
	d.Dialogs[0].Verbs[1].Do()
	page.(ui.Reloader).Reload(core.Change{})
	uitest.Press(t, d, "Mark as paid")
	d.Dialogs[2].Verbs[1].Do()
	page.(ui.Reloader).Reload(core.Change{})
	uitest.Press(t, d, "Email paid hosts")
	expect.Len(t, d.Drafts("priya*.eml"), 1)
	expect.Len(t, d.Drafts("omar*.eml"), 1)
}

func contentOf(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	expect.NoError(t, err)
	return string(content)
}

func TestAHostWhoHasBeenToldOfADepartureGetsTheirRentEmail(t *testing.T) {
	s, _ := hostedForAWeek(t)
	stay := storetest.Must(s.Founder.Bookings(t.Context(), bookings.BookingFilter{Text: "Priya"}))[0]
	s.Do(s.Founder, bookings.MarkLeft{Booking: stay.Booking, On: stay.Dates.To - 2})
	d, _ := s.open(january.Set("do", "export"))
	d.Pick = filepath.Join(t.TempDir(), "rent.xlsx")
	d.Dialogs[0].Verbs[1].Do()
	offer := d.Dialogs[1]
	uitest.Wants(t, offer.Content, "Left out", "left on 10 January 2027", "Check that it is safe to tell them", "I have told them")
	expect.Equal(t, offer.Verbs[1].Text, "Email 1 host")

	uitest.Button(offer.Content, "I have told them").OnTapped()
	expect.Equal(t, d.Dialogs[1].Closed, true)
	uitest.Lacks(t, d.Dialogs[2].Content, "Left out")
	uitest.Wants(t, d.Dialogs[2].Content, "has been exported")
	expect.Equal(t, d.Dialogs[2].Verbs[1].Text, "Email 2 hosts")
}
