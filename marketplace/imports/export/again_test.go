package export_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
)

func TestAHostsNewDatesThatClashWithABookingArePointedOut(t *testing.T) {
	const list = "Host,Email,Postcode,Address,Weekly rent,Room available from,Room available until\n" +
		"Nora Field,nora@example.org,GU2 7XX,1 Test Lane,70,%s\n"
	s := found(t, march)
	s.load(intake.People, "hosts.csv", fmt.Sprintf(list, ","))
	s.load(intake.Rooms, "hosts.csv", fmt.Sprintf(list, ","))
	nights := core.Range{From: core.NewDate(2037, 4, 1), To: core.NewDate(2037, 4, 29)}
	facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(nights.From.Time()), Nights: nights.Nights()}
	guest := s.do(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Ada", Family: "Obi"}}).Began[0]
	booking := s.do(bookings.RequestBooking{Room: s.rooms()[0].Room, Arrivals: []core.ID{guest}, Dates: nights}).Began[0]
	s.do(bookings.AcceptBooking{Booking: booking})
	s.do(bookings.ConfirmBooking{Booking: booking})
	for dates, want := range map[string]string{
		",2037-04-15": "until 15 April 2037", ",2037-03-25": "until 25 March 2037", "2037-04-08,": "from 8 April 2037",
		",": "", "2037-04-01,2037-04-29": "", "2037-04-29,": "", "2037-03-01,2037-05-31": "",
	} {
		p := s.plan(intake.Rooms, "hosts.csv", fmt.Sprintf(list, dates))
		expect.Equal(t, strings.Contains(fmt.Sprint(p.Cautions), "A guest is booked"), want != "", dates)
		if want != "" {
			expect.Contains(t, fmt.Sprint(p.Remarks), "only available "+want+", but a guest has a booking from "+nights.String())
		}
	}
}

func TestAMovedEventIsAskedAbout(t *testing.T) {
	const list = "Name,Category,Date\nWelcome lunch,event,2037-03-10\nWelcome lunch,event,%s\nWelcome lunch,event,2037-05-26\n"
	for answer, want := range map[string]struct{ added, moved, heldBack int }{
		"": {heldBack: 1}, "no": {added: 1}, "yes": {moved: 1},
	} {
		s := found(t, march)
		expect.Len(t, s.load(intake.Directory, "events.csv", fmt.Sprintf(list, "2037-03-24")).OtherEvents, 0)
		s.all = map[string]string{intake.AskSameEvent + ":3": answer}
		p := s.plan(intake.Directory, "events.csv", fmt.Sprintf(list, "2037-03-31"))
		asked := intake.OtherEvent{Line: 3, Name: "Welcome lunch", Date: core.NewDate(2037, 3, 31), Known: core.NewDate(2037, 3, 24)}
		expect.Equal(t, p.OtherEvents, []intake.OtherEvent{asked})
		got := []int{p.New, p.Updated, len(p.Rejected)}
		expect.Equal(t, got, []int{want.added, want.moved, want.heldBack}, answer)
		must(p.Apply(t.Context(), s.Store, nil))
		expect.Len(t, must(s.Directory(t.Context(), "RA2")).Own(), 3+want.added, answer)
		if want.moved > 0 {
			s.all[intake.AskGoBack] = "yes"
			expect.Equal(t, s.load(intake.Directory, "events.csv", fmt.Sprintf(list, "2037-03-24")).New, 0, "moving it back")
		}
	}
}

func TestAnEventIsNotTakenToReplaceOneThatIsOver(t *testing.T) {
	s := found(t, march)
	s.load(intake.Directory, "events.csv", "Name,Category,Date\nWelcome lunch,event,2037-03-24\n")
	s.now = march.AddDate(0, 0, 5)
	p := s.load(intake.Directory, "events.csv", "Name,Category,Date\nWelcome lunch,event,2037-04-21\n")
	expect.Len(t, p.OtherEvents, 0)
	expect.Len(t, must(s.Directory(t.Context(), "RA2")).Find(directory.Filter{Category: directory.Event}), 2)
}

func TestAPhoneCellWithNoDigitsIsEmpty(t *testing.T) {
	const list = "Ref,First name,Surname,Arrival,Phone,Taxi firm,Taxi phone\nA1,Ada,Obi,2037-04-16T06:20,%[1]s,Acme Cars,%[1]s\n"
	for _, words := range []string{"TBC", "Yes", "WhatsApp only"} {
		s := found(t, march)
		for _, step := range [][2]string{{words, ""}, {"07700 900123", "07700 900123"}, {words, "07700 900123"}} {
			s.load(intake.Arrivals, "list.csv", fmt.Sprintf(list, step[0]))
			saved := must(s.KnownArrivals(t.Context()))[0].Personal
			expect.Equal(t, []string{saved.Phone, saved.TaxiPhone}, []string{step[1], step[1]}, words)
		}
	}
}

// BenchmarkImportRooms times all that a lead waits for: reading the file, the preview and saving.
func BenchmarkImportRooms(b *testing.B) {
	listOf := func(rooms int) string {
		var list strings.Builder
		list.WriteString("Host name,Email,Mobile,Title,Postcode,Address,Weekly rent,Languages,Description\n")
		for i := range rooms {
			name := strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprintf("%03d", i))
			fmt.Fprintf(&list, "K%[1]s H%[1]s,%[1]s@example.org,07700 900%03[2]d,Quiet double room,GU2 7XX,%[2]d Test Lane,70,"+
				"Tagalog and Yoruba,At the back of the house and near the bus stop.\n", name, i+1)
		}
		return list.String()
	}
	run := func(b *testing.B, s *system, list string) *intake.Plan {
		b.Helper()
		s.load(intake.People, "hosts.csv", list)
		return s.load(intake.Rooms, "hosts.csv", list)
	}
	b.Run("new", func(b *testing.B) {
		list := listOf(438)
		for b.Loop() {
			b.StopTimer()
			s := found(b, march)
			b.StartTimer()
			expect.Equal(b, run(b, s, list).New, 438)
		}
	})
	b.Run("unchanged", func(b *testing.B) {
		s, list := found(b, march), listOf(140)
		run(b, s, list)
		for b.Loop() {
			expect.Equal(b, run(b, s, list).Unchanged, 140)
		}
	})
}
