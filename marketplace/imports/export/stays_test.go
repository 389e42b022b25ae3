package export_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/held"
)

const stayHeadings = "Guest,Host,Postcode,Moved in,Moved out,Weekly rent\n"

func TestOldStaysCountWithoutNamesOrSavings(t *testing.T) {
	s, list := found(t, march), string(must(os.ReadFile("../../../docs/examples/stays.csv")))
	s.load(intake.Stays, "pilot.csv", list)
	want := nights.Row{Nights: 112, NoAverage: 112, NotedLater: 112, People: 5, Rooms: 3, Stays: 5, Rent: 129950, Average: 129950}
	expect.Equal(t, s.total(), want)
	expect.Len(t, must(s.KnownArrivals(t.Context())), 0)
	expect.Len(t, s.rooms(), 0)
	expect.Equal(t, s.load(intake.Stays, "copy.csv", list).Unchanged, 5)

	expect.Equal(t, s.load(intake.Stays, "corrected.csv", strings.Replace(list, "08/08", "09/08", 1)).Updated, 1)
	expect.Equal(t, s.total().Nights, 113)
	expect.Len(t, s.undo("pilot.csv").Stays, 5)
	s.undo("corrected.csv")
	expect.Equal(t, s.total(), want)
	s.undo("pilot.csv")
	expect.Equal(t, s.total().Nights, 0)
	s.load(intake.Stays, "pilot.csv", list)
	expect.Equal(t, s.total(), want)
}

func TestAListThatTwoPeoplePlannedCountsOnce(t *testing.T) {
	s, list := found(t, march), stayHeadings+"Ada Osei,Kim Gone,GU2,2030-01-01,2030-01-08,70"
	other := s.plan(intake.Stays, "a.csv", list)
	s.load(intake.Stays, "a.csv", list)
	must(other.Apply(t.Context(), s.Store, nil))
	expect.Equal(t, s.total().Nights, 7)
	s.load(intake.Stays, "b.csv", strings.Replace(list, "Ada Osei,Kim", "Bea Moyo,Lee", 1))
	expect.Equal(t, s.total().Nights, 14)
}

func TestARecentGuestCanBeErased(t *testing.T) {
	s, list := withRooms(t, march), stayHeadings+"Ada Osei,Nora Field,GU2,2037-04-01,2037-04-08,63\n"
	s.now = march.AddDate(0, 2, 0)
	s.load(intake.Stays, "a.csv", list)
	stay := must(s.Stays(t.Context(), nights.Filter{}))[0]
	expect.Equal(t, stay.Guest, "Ada Osei")
	expect.Equal(t, stay.Rent(), 6300)
	expect.Equal(t, stay.Saving() > 0, true)
	expect.Len(t, s.arrivals(), 0)
	ref := must(assets.Builtin())
	expect.Contains(t, fmt.Sprint(must(held.Read(t.Context(), s.Store, ref, stay.Persons[0])).Sections), "£63.00")
	expect.Contains(t, fmt.Sprint(must(held.ReadMember(t.Context(), s.Store, ref, stay.HostID)).Sections), "£63.00")
	_, err := s.Do(t.Context(), bookings.NoteStay{Room: stay.Room, Arrivals: stay.Persons, Nights: core.Range{From: stay.Paid.From + 1, To: stay.Paid.To - 1}})
	expect.Contains(t, core.Sentence(err), "already been imported")
	s.do(amend.EraseSubject{Subject: stay.Persons[0]})
	s.load(intake.Stays, "a.csv", list+"Ada Osei,Omar Hale,GU1,2037-04-08,2037-04-15,63")
	for _, stay := range must(s.Stays(t.Context(), nights.Filter{})) {
		expect.Equal(t, stay.Guest, "")
	}
	expect.Equal(t, s.total().Nights, 14)
}

func TestAPastStayTakesOverImportedNightsUntilItIsUndone(t *testing.T) {
	for _, taken := range []core.Date{3, 7} {
		s := withRooms(t, march)
		s.now = march.AddDate(0, 2, 0)
		s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-04-01,2037-04-08,63\n")
		stay := must(s.Stays(t.Context(), nights.Filter{}))[0]

		note := bookings.NoteStay{Room: stay.Room, Arrivals: stay.Persons, Nights: core.Range{From: stay.Paid.To - taken, To: stay.Paid.To}}
		receipt := must(s.Do(t.Context(), note))
		expect.Len(t, s.bookings(), 1)
		expect.Equal(t, s.total().Nights, 7, "taken over")

		undo, _ := note.Undo(receipt)
		s.do(undo)
		expect.Equal(t, s.total().Nights, 7, "given back")
	}
}

func TestAFirstWorkingDayIsNotAFirstNight(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Stays, "a.csv", "Guest,Arrival date,Start date,Host,Moved in,Leaving date,Rent pw\n"+
		"Bea Moyo,2037-01-04,2037-01-12,Nora Field,2037-01-05,2037-02-02,70\n"+
		"Ada Osei,2037-04-20,2037-04-27,Nora Field,,2037-06-15,70\n")
	expect.Len(t, s.bookings(), 1)
	expect.Equal(t, s.bookings()[0].Dates.From, core.NewDate(2037, 4, 20))
}

func TestACurrentStayIsOneBooking(t *testing.T) {
	s, list := withRooms(t, march), stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,70"
	s.load(intake.Stays, "a.csv", list)
	expect.Len(t, s.bookings(), 1)
	expect.Equal(t, s.bookings()[0].State, core.StateArrived)
	b := must(s.BookingDetail(t.Context(), s.bookings()[0].Booking))
	expect.Equal(t, fmt.Sprint(b.WholeStay().Nights(), b.Total), "12 £120.00")
	s.do(bookings.ProposeChange{Booking: b.Booking, Dates: core.Range{From: b.ArrivedOn, To: b.Dates.To + 1}})
	s.load(intake.Stays, "cheaper.csv", stayHeadings+"Bea Moyo,Omar Hale,GU1,2037-03-10,2037-03-22,63")
	s.now = march.AddDate(0, 0, 7)
	expect.Equal(t, s.load(intake.Stays, "a.csv", list).Unchanged, 1)
	expect.Equal(t, s.total().Rent, 12*1000+12*900)
}

func TestAListDoesNotBringBackACancelledBooking(t *testing.T) {
	s, list := withRooms(t, march), stayHeadings+"Ada Osei,Nora Field,GU2,2037-04-10,2037-04-22,70"
	s.all = map[string]string{intake.AskAgreed: "yes"}
	s.load(intake.Stays, "a.csv", list)
	s.do(bookings.CancelBooking{Booking: s.bookings()[0].Booking})
	expect.Contains(t, fmt.Sprint(s.plan(intake.Stays, "a.csv", list).Refusals()), "already has a booking")
}

func TestAWarningOnlyHoldsBackAFutureStay(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Arrivals, "people.csv", "Name,Arrival date,Needs\nAda Osei,2037-03-10,family of 4")
	const list = "Guest,Host,From,To,Weekly rent,Status\nAda Osei,Nora Field,%s,2037-04-22,70,Confirmed"
	expect.Contains(t, fmt.Sprint(s.plan(intake.Stays, "a.csv", fmt.Sprintf(list, "2037-04-01")).Notes()), "becomes a request")
	s.load(intake.Stays, "a.csv", fmt.Sprintf(list, "2037-03-10"))
	expect.Equal(t, s.bookings()[0].State, core.StateArrived)
}

func TestDoubtsAboutStaysAreShown(t *testing.T) {
	const ada = "Ada Osei,Kim Gone,GU2,2030-01-01,2030-01-08,70\n"
	s := withRooms(t, march)
	s.load(intake.Arrivals, "twins.csv", "Ref,Name,Arrival date\nA1,Cy Twin,2037-04-01\nB7,Cy Twin,2037-04-02")
	for _, c := range []struct {
		list, says string
		rejected   int
	}{
		{stayHeadings + ada + ada, "already has some of these nights on line 2", 1},
		{stayHeadings + ada + "Bea Moyo,Kim Gone,GU2,2030-01-07,2030-01-09,70", "counts them as 2 rooms", 0},
		{stayHeadings + ada + "Ada Osei,Lee Gone,GU2,2030-01-07,2030-01-09,70", "stayed somewhere else", 0},
		{stayHeadings + "Ada Osei,Kim Gone,GU2,18 July,8 August,70", "does not include a year", 1},
		{stayHeadings + "Ada Osei,Kim Gone,GU2,2037-04-01,2037-04-09,70", "needs a listed room", 1},
		{stayHeadings + "Ada Osei,Nora Field,GU2,2037-04-01,2037-04-09,500", "is over the rent cap", 1},
		{stayHeadings + "Cy Twin,Nora Field,GU2,2037-04-01,2037-04-09,70", "more than one arrival", 1},
		{"Guest,Room,From,To,Rent pw\nAda Osei,Loft,2037-04-01,2037-04-09,70", "2 rooms match", 1},
		{"Guest,Room,From,To,Rent pw\nAda Osei,A1,2030-04-01,2030-04-09,70\nBea Moyo,A1,2030-04-01,2030-04-09,70", "Another guest has", 1},
		{"Guest,From,To,Rent paid\nAda Osei,2030-04-01,2030-04-09,210", "for a week or for the whole stay", 1},
		{"Guest,From,To,Nights,Rent\nAda Osei,2030-04-01,2030-04-09,9,70", "cover 8 nights", 1},
	} {
		p := s.plan(intake.Stays, "a.csv", c.list)
		expect.Contains(t, fmt.Sprint(p.Refusals(), p.Notes()), c.says)
		expect.Len(t, p.Rejected, c.rejected, c.says)
	}
}

func TestHeadingsOfStays(t *testing.T) {
	s := found(t, march)
	for _, list := range []string{
		"Host name,Guest name,Start date,End date,Rent (total)\nKim Gone,Ada Osei,1 Jan 2030,22 Jan 2030,210",
		"First name,Surname,Landlord,Check-in,Nights,Rent per night\nAda,Osei,Kim Gone,2030-01-01,21,10",
		"Tenant,Host,Host phone,First night,Last night,Total paid\nAda Osei,Kim Gone,07700900123,2030-01-01,2030-01-21,£210",
		"Name,Host,Arrived,Planned departure,Actual departure,Rent,Deposit\nAda Osei,Kim Gone,2030-01-01,2030-02-01,2030-01-22,£70 pw,50",
		"Host trust,Nurse,Host,Arrival date,Moved in,Left,Rent pw\nRXX,Ada Osei,Kim Gone,2029-12-28,2030-01-01,2030-01-22,70",
	} {
		c := s.load(intake.Stays, "a.csv", list).Commands[0].(imports.ImportStay)
		got := fmt.Sprintln(c.Guests[0].Family, c.Stay.Org, c.Place, s.total().Nights, s.total().Rent)
		expect.Equal(t, got, "Osei RA2 Kim Gone 21 £210.00\n", list)
		s.undo("a.csv")
	}
}

func FuzzRowOfStays(f *testing.F) {
	f.Add("Ada Osei & Bea Moyo", "2030-01-01", "21", "100.01")
	f.Add(";", "1/1/30", "3 weeks", "free")
	s := found(f, march)
	f.Fuzz(func(t *testing.T, guest, from, nights, rent string) {
		table := must(intake.ReadList("a.csv", []byte("Guest,From,Nights,Total rent\nAda Osei,2030-01-01,1,1"), "", intake.StayColumns))
		mapping := intake.Map(table, intake.StayColumns)
		table.Rows[0].Cells = []string{guest, from, nights, rent}
		for _, c := range must(intake.PlanStays(t.Context(), s.Store, table, mapping, intake.Answers{Org: "RA2", Today: march}, "")).Commands {
			stay := c.(imports.ImportStay).Stay
			expect.Equal(t, new(imports.CountedStay(&stay, &core.System{}, 0)).Rent(), stay.Total)
		}
	})
}

func TestDatesAndRentsAsPeopleTypeThem(t *testing.T) {
	const fortnight = "01/03/2023,15/03/2023,"
	s := found(t, march)
	s.all = map[string]string{intake.AskRentPeriod: "week"}
	for rows, want := range map[string]string{
		fortnight + "£200 total":             "14 £200.00 0",
		fortnight + "200 for the whole stay": "14 £200.00 0",
		fortnight + "£70 a week in total":    "14 £140.00 0",
		fortnight + "£520 pcm":               "14 £240.00 0",
		fortnight + "£520 per month":         "14 £240.00 0",
		fortnight + "£15 a night":            "14 £210.00 0",
		fortnight + "Free":                   "14 £0.00 0",
		fortnight + "no charge":              "14 £0.00 0",

		fortnight + "70\nBea Moyo,03/20/2023,03/25/2023,70": "19 £190.00 0",
		fortnight + "70\nBea Moyo,03/01/2023,03/25/2023,70": "38 £380.00 0",
		fortnight + "70\nBea Moyo,03/20/2023,04/05/2023,70": "0 £0.00 2",
	} {
		p := s.plan(intake.Stays, "a.csv", "Guest,Check in,Check out,Rent\nAda Osei,"+rows)
		var sum nights.Row
		for _, c := range p.Commands {
			stay := imports.CountedStay(new(c.(imports.ImportStay).Stay), &core.System{}, 0)
			sum.Nights, sum.Rent = sum.Nights+stay.Paid.Nights(), sum.Rent+stay.Rent()
		}
		expect.Equal(t, fmt.Sprint(sum.Nights, sum.Rent, len(p.Rejected)), want, rows)
	}
}

func TestAStaysDatesMayBeHeadedInThePresentTense(t *testing.T) {
	p := withRooms(t, march).plan(intake.Stays, "a.csv", "Guest,Arrives,Leaves,Weekly rent\nAda Osei,01/03/2023,15/03/2023,70")
	expect.Len(t, p.Commands, 1)
	expect.Equal(t, imports.CountedStay(new(p.Commands[0].(imports.ImportStay).Stay), &core.System{}, 0).Paid.Nights(), 14)
}

func TestRequestsSentOneAtATimeAreWithdrawnWithTheirList(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Arrivals, "wrong.csv", "Name,Arrival date\nAda Osei,2037-04-01")
	a := s.arrivals()[0]
	s.do(bookings.RequestBooking{Room: s.rooms()[0].Room, Arrivals: []core.ID{a.Arrival}, Dates: core.Range{From: a.At.Date(), To: a.At.Date() + 9}})
	expect.Equal(t, s.undo("wrong.csv").Stays[0].Name, "Ada Osei")
	expect.Equal(t, must(must(intake.Imports(t.Context(), s))[0].StopSearches(t.Context(), s.Store)), 1)
	expect.Len(t, s.undo("wrong.csv").Stays, 0)
}

func TestStaysThatDidNotHappenAreLeftOut(t *testing.T) {
	s := found(t, march)
	for column, leftOut := range map[[2]string]int{
		{"Notes", "Cancelled - visa refused"}: 1, {"Comments", "no-show"}: 1, {"Status", "Cancelled"}: 1, {"Stay status", "No show"}: 1,
		{"Notes", "Cancelled her last week"}: 0, {"Notes", "Flight cancelled"}: 0, {"Pickup", "Cancelled"}: 0,
	} {
		p := s.plan(intake.Stays, "a.csv", "Guest,From,To,Rent pw,"+column[0]+"\nAda Osei,2030-01-01,2030-01-08,70,"+column[1])
		expect.Len(t, p.Commands, 1-leftOut, fmt.Sprint(column))
		expect.Contains(t, fmt.Sprint(p.Notes()), column[1])
	}
}

func TestACurrentStayThatIsUndoneOrEnds(t *testing.T) {
	s, list := withRooms(t, march), stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-29,70"
	s.load(intake.Stays, "a.csv", list)
	expect.Len(t, s.undo("a.csv").Stays, 0)
	expect.Equal(t, s.bookings()[0].State, core.StateCancelled)
	expect.Equal(t, s.total().Nights, 0)
	s.load(intake.Stays, "a.csv", list)
	s.now = march.AddDate(0, 0, 2)
	for _, b := range s.bookings() {
		if b.State == core.StateArrived {
			s.do(bookings.MarkLeft{Booking: b.Booking})
		}
	}
	expect.Contains(t, fmt.Sprint(s.plan(intake.Stays, "a.csv", list).Refusals()), "10 March 2037 to 29 March 2037, and they left on 22 March")
}

func TestACurrentStayAtALowerRentIsOneBooking(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,63")
	expect.Len(t, s.bookings(), 1)
	b := must(s.BookingDetail(t.Context(), s.bookings()[0].Booking))
	expect.Equal(t, fmt.Sprint(b.WholeStay().Nights(), b.Total, must(s.RoomDetail(t.Context(), b.Room)).Week), "12 £108.00 £70.00")
	expect.Len(t, s.undo("a.csv").Stays, 0)
	expect.Equal(t, s.bookings()[0].State, core.StateCancelled)
	expect.Len(t, s.undo("rooms.csv").Stays, 0)
}

func TestAnAgreedRentCanLaterBeListed(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,63")
	expect.Equal(t, s.load(intake.Rooms, "rooms.csv", strings.Replace(hosts, ",70,", ",63,", 1)).Updated, 1)
}

func TestAHostIsToldOfTheWholeStay(t *testing.T) {
	s := withRooms(t, march)
	s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,70")
	b := s.bookings()[0]
	expect.Equal(t, must(s.Plan(t.Context(), b.Booking)).Dates.String(), "10 March 2037 to 22 March 2037")
	s.do(bookings.ProposeChange{Booking: b.Booking, Side: core.SideGuest, Dates: core.Range{From: b.ArrivedOn, To: b.Dates.To + 1}})
	expect.Contains(t, must(s.Notices(t.Context(), b.Booking))[0].Summary(), "10 March 2037 to 23 March 2037")
}

func TestCorrectingAnImportDoesNotTellTheHostThatNobodyIsComing(t *testing.T) {
	s := withRooms(t, march)
	news := func() (all string) {
		for _, n := range must(s.Notices(t.Context(), core.ID{})) {
			_, text := n.Mailto(core.InstantOf(march))
			all += text
		}
		return all
	}
	s.load(intake.Stays, "a.csv", stayHeadings+"Ada Osei,Nora Field,GU2,2037-03-10,2037-03-22,70")
	s.undo("a.csv")
	expect.Equal(t, news(), "")

	const future = stayHeadings + "Bea Moyo,Nora Field,GU2,2037-04-10,2037-04-22,70"
	s.all = map[string]string{intake.AskAgreed: "yes"}
	s.load(intake.Stays, "b.csv", future)
	s.do(must(s.Notices(t.Context(), core.ID{}))[0].Told(core.InstantOf(march)))
	s.undo("b.csv")
	expect.Contains(t, news(), "recorded by mistake")
	s.load(intake.Stays, "c.csv", strings.Replace(future, "04-22", "04-23", 1))
	expect.Lacks(t, news(), "will not be staying")
	expect.Contains(t, news(), "23 April")
}

// BenchmarkImportStays previews and saves a list. Each host has 10 stays over 3 years, so that some guests keep their names.
func BenchmarkImportStays(b *testing.B) {
	name := func(n int) string {
		return strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprintf("%05d", n))
	}
	for _, stays := range []int{1000, 10000} {
		var list strings.Builder
		for i := range stays {
			from := core.DateOf(march) - core.Date(30+i%10*110)
			fmt.Fprintf(&list, "A%[1]s G%[1]s,K%[2]s H%[2]s,GU2,%s,%s,70\n", name(i), name(i/10), from, from+14)
		}
		b.Run(fmt.Sprint(stays), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				s := found(b, march)
				b.StartTimer()
				expect.Equal(b, s.load(intake.Stays, "stays.csv", stayHeadings+list.String()).New, stays)
			}
		})
	}
}
