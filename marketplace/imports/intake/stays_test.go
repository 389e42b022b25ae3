package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/safety"
)

const (
	twoHosts = `Name,Email,Address,Postcode,Weekly rent
Nora Field,nora@example.org,4 Invented Road,GU2 7XX,70
Omar Hill,omar@example.org,9 Invented Lane,GU1 3AA,84`
	stayHeadings = "Guest,Host,First night,Leaving date,Weekly rent,Status\n"
)

func (w *trust) share() {
	w.swap()
	w.swap()
}

// useAlwaysOn makes the other computer manage the calendars.
func (w *trust) useAlwaysOn() {
	w.share()
	w.do(members.NameNode{Device: w.other.Device()})
	w.share()
}

func withHosts(t *testing.T, alwaysOn bool) *trust {
	w := newTrust(t)
	w.bring("form", "hosts.csv", twoHosts)
	if alwaysOn {
		w.useAlwaysOn()
	}
	return w
}

// booked describes every booking, with its nights and rent.
func (w *trust) booked() string {
	var all []string
	for _, row := range must(w.here.Bookings(w.t.Context(), bookings.BookingFilter{}))(w) {
		b := must(w.here.BookingDetail(w.t.Context(), row.Booking))(w)
		all = append(all, fmt.Sprintf("%s %s %d %s", b.Guest, b.State, b.WholeStay().Nights(), b.Week))
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

func (w *trust) nights() int {
	return append(must(w.here.Nights(w.t.Context(), nights.Filter{}))(w), nights.Row{})[0].Nights
}

func TestAStayIsConfirmedHoweverLateTheCalendarAnswers(t *testing.T) {
	const list = stayHeadings + "Ana Lopez,Nora Field,2027-03-10,2027-04-10,63,\nBea Cruz,Omar Hill,2027-04-01,2027-04-15,80,Confirmed"
	w := withHosts(t, true)
	w.bring("stays", "stays.csv", list)
	expect.Contains(t, w.booked(), "Ana Lopez requested")
	expect.Lacks(t, w.bring("stays", "stays.csv", list), "already has")
	w.now = w.now.AddDate(0, 0, 2)
	w.send(w.here, w.other)
	w.now = w.now.AddDate(0, 0, 6)
	w.share()
	expect.Equal(t, w.booked(), "Ana Lopez arrived 31 £63.00; Bea Cruz confirmed 14 £80.00")
	expect.Equal(t, w.nights(), 18)
	w.undo()
	expect.Equal(t, w.nights(), 0)
}

func TestAGuestWhoLivesInAStoppedHomeIsHelpedToMove(t *testing.T) {
	for _, alwaysOn := range []bool{false, true} {
		w := withHosts(t, alwaysOn)
		for _, r := range w.rooms() {
			w.do(safety.StopPlacements{Subject: r.Room})
		}
		w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,2027-03-10,2027-04-10,70,\n"+
			"Bea Cruz,Omar Hill,2027-04-01,2027-04-15,84,Confirmed")
		w.share()
		expect.Equal(t, w.booked(), "Ana Lopez arrived 31 £70.00")
		expect.Contains(t, fmt.Sprint(must(w.here.Today(t.Context()))(w).Tasks), "Ana Lopez needs to move")
		expect.Len(t, must(w.here.Notices(t.Context(), core.ID{}))(w), 0)
	}
}

func TestOnlyAPlainStatusRecordsThatAHostAgreed(t *testing.T) {
	w := withHosts(t, false)
	for _, c := range []struct{ from, status, agreed, want string }{
		{"04-01", "Confirmed", "", "becomes a confirmed booking"},
		{"04-01", "", "", "becomes a request"},
		{"04-01", "", "yes", "becomes a confirmed booking"},
		{"04-01", "Awaiting host", "", "becomes a request"},
		{"04-01", "Not confirmed", "", "becomes a request"},
		{"04-01", "Confirmed?", "", "becomes a request"},
		{"04-01", "Host said no", "yes", "was left out"},
		{"03-01", "", "", "becomes a confirmed booking"},
		{"03-01", "Moved in", "", "becomes a confirmed booking"},
		{"03-01", "Awaiting host", "", "does not say that the guest is staying"},
	} {
		w.all = map[string]string{intake.AskAgreed: c.agreed}
		p := w.preview("stays", stayHeadings+"Ana Lopez,Nora Field,2027-"+c.from+",2027-04-15,70,"+c.status)
		expect.Contains(t, fmt.Sprint(p.Refusals(), p.Notes()), c.want, c)
	}
	w.all = map[string]string{intake.AskMarked: intake.MarkedSkip}
	expect.Len(t, w.preview("stays", stayHeadings+"Ana Lopez,Nora Field,2027-04-01,2027-04-15,70,Awaiting host").LeftOut, 1)
}

func (w *trust) preview(what, text string) *intake.Plan {
	w.t.Helper()
	plans, _, err := w.plan(what, "list.csv", text)
	expect.NoError(w.t, err)
	return plans[0]
}

func TestThePeriodOfARentMustBeClear(t *testing.T) {
	w := withHosts(t, false)
	for _, c := range []struct{ heading, amount, per, want string }{
		{"Total price", "336", "", "£336.00"},
		{"Cost (total)", "336", "week", "£336.00"},
		{"Total weekly rent", "84", "", "£336.00"},
		{"Price", "336", "", "rejected"},
		{"Rent", "84", "", "£336.00"},
		{"Rent", "84", "stay", "£84.00"},
		{"Rent", "70", "", "£280.00"}, // as the room is listed
		{"Price", "336", "stay", "£336.00"},
		{"Price", "12", "night", "£336.00"},
		{"Price", "£84 pw", "stay", "£336.00"},
	} {
		w.all = map[string]string{intake.AskRentPeriod: c.per}
		got := "rejected"
		list := "Guest,Host,From,To," + c.heading + "\nAna Lopez,Nora Field,2027-01-13,2027-02-10," + c.amount
		for _, command := range w.preview("stays", list).Commands {
			stay := command.(imports.ImportStay).Stay
			got = new(imports.CountedStay(&stay, &core.System{}, 0)).Rent().String()
		}
		expect.Equal(t, got, c.want, c)
	}
}

func TestABareRentIsWeeklyIfNothingElseIsPlausible(t *testing.T) {
	w := withHosts(t, false)
	for nightsAndRents, accepted := range map[string]int{
		"28,95":               1,
		"28,95 10,110":        2,
		"28,95 28,100 28,380": 2,
		"28,95 28,380 21,285": 0,
		"10,110":              0,
		"1,60":                0,
		"28,45":               0,
		"90,300":              0,
	} {
		list := "Guest,From,Nights,Rent"
		for i, cells := range strings.Fields(nightsAndRents) {
			list += fmt.Sprintf("\n%s Lopez,2026-10-01,%s", []string{"Ana", "Bea", "Cleo"}[i], cells)
		}
		p := w.preview("stays", list)
		expect.Equal(t, p.Accepted(), accepted, nightsAndRents)
		expect.Equal(t, strings.Contains(fmt.Sprint(p.Cautions), "as weekly rents"), accepted > 0, nightsAndRents)
	}
}

func TestAGuessNeverReplacesAChosenRentPeriod(t *testing.T) {
	const list = "Guest,From,Nights,Rent\nAna Lopez,2026-10-01,28,95"
	w := withHosts(t, false)
	w.all = map[string]string{intake.AskRentPeriod: "stay"}
	w.bring("stays", "list.csv", list)
	w.all = nil
	expect.Len(t, w.preview("stays", list).Rejected, 1)
}

func TestOnlySettlesOwnExportNeedsNoStatus(t *testing.T) {
	const list = "guest,trust_ods,profession,host,host_email,host_trust,room,room_ref,outcode,rental_area,rent_includes," +
		"first_night,leaving_date,nights,rent_week,rent_total%s\nAna Lopez,RA2,Nurse,Nora Field,,RA2,,,,,,2027-04-01,2027-04-15,14,70.00,"
	w := withHosts(t, false)
	for _, c := range []struct {
		more, agreed string
		requested    int
	}{{"", "", 0}, {"," + intake.ReasonColumn, "", 0}, {",status", "", 1}, {"", "no", 1}} {
		w.all = map[string]string{intake.AskAgreed: c.agreed}
		expect.Equal(t, w.preview("stays", fmt.Sprintf(list, c.more)).Result(), intake.Result{Accepted: 1, Requested: c.requested}, c)
	}
	saved := must(w.preview("stays", fmt.Sprintf(list, ",status")).Apply(t.Context(), w.here, nil))(w)
	expect.Equal(t, saved.Requested, 1)
}

func TestAGuestIsNotTakenForANamesake(t *testing.T) {
	w := withHosts(t, false)
	w.bring("arrivals", "a.csv", "Ref,Name,Arrival date,Email\nN7,Anju Thomas,2027-04-20,anju@example.org")
	for row, want := range map[string]string{
		"2027-04-20,,":                   "same",
		"2027-03-10,,":                   "rejected",
		"2027-03-10,ANJU@example.org,":   "same",
		"2027-03-10,work@example.org,N7": "same",
		"2027-04-20,other@example.org,":  "other",
		"2027-04-20,,N8":                 "other",
	} {
		got := "rejected"
		const list = "name,guest_name,Host,To,Weekly rent,From,Guest email,Guest ref\nNora Field,Anju Thomas,Nora Field,2027-05-20,70,"
		for _, c := range w.preview("stays", list+row).Commands {
			got = map[bool]string{true: "other", false: "same"}[c.(imports.ImportStay).Guests[0].Arrival.IsZero()]
		}
		expect.Equal(t, got, want, row)
	}
	w.bring("stays", "b.csv", `Guest,Host,From,To,Weekly rent,Guest email
Bea Cruz,Nora Field,2027-03-10,2027-03-30,70,bea@example.org
Bea Cruz,Omar Hill,2027-03-10,2027-03-30,84,cruz@example.org`)
	expect.Equal(t, w.booked(), "Bea Cruz arrived 20 £70.00; Bea Cruz arrived 20 £84.00")
}

func TestAListOffersToReplaceItsFinishedStays(t *testing.T) {
	const ana = stayHeadings + "Ana Lopez,Nora Field,2027-01-01,2027-01-11,70,\n"
	w := withHosts(t, false)
	w.bring("stays", "stays.csv", ana+"Bea Cruz,Omar Hill,2027-01-14,2027-01-28,84,")
	for row, nights := range map[string]int{
		"Bea Cruz,Omar Hill,2027-02-14,2027-02-21,84,":          17,
		"Bee Cruz,Omar Hill,2027-01-14,2027-01-28,84,":          24,
		"Bea Cruz,Nora Field,2027-01-15,2027-01-28,84,":         23,
		"Bea Cruz,Omar Hill,2027-01-14,2027-01-28,,Cancelled":   10,
		"Bea Cruz,Omar Hill,2027-04-14,2027-04-28,84,Confirmed": 10,
	} {
		w.all = nil
		expect.Contains(t, w.bring("stays", "stays.csv", ana+row), "the stay from 14 January 2027", row)
		expect.Equal(t, w.nights(), 24, row)
		w.all = map[string]string{intake.AskReplace: "yes"}
		expect.Contains(t, w.bring("stays", "stays.csv", ana+row), "Cruz – Th", row)
		expect.Equal(t, w.nights(), nights, row)
		w.undo()
	}
	w.bring("stays", "stays.csv", ana)
	expect.Equal(t, w.nights(), 24, "a missing row removes nothing")
	w.bring("stays", "february.csv", stayHeadings+"Bea Cruz,Omar Hill,2027-02-14,2027-02-21,84,")
	expect.Equal(t, w.nights(), 31, "another month's list replaces nothing")
	w.all[intake.AskReplace] = "no"
	w.bring("stays", "stays.csv", ana+"Bea Cruz,Omar Hill,2027-03-01,2027-03-02,84,")
	expect.Equal(t, w.nights(), 32)
}

func TestAListCorrectsItsBookings(t *testing.T) {
	for _, alwaysOn := range []bool{false, true} {
		w := withHosts(t, alwaysOn)
		for _, step := range []struct{ row, replace, want string }{
			{"2027-04-01,2027-04-10,70,Asked", "", "requested 9"},
			{"2027-04-01,2027-04-15,70,Asked", "yes", "requested 14"},
			{"2027-04-01,2027-04-15,70,Confirmed", "", "confirmed 14"},
			{"2027-05-01,2027-05-11,63,Confirmed", "", "confirmed 14"},
			{"2027-05-01,2027-05-11,63,Confirmed", "yes", "confirmed 10 £63.00"},
			{"2027-05-01,2027-05-11,63,Cancelled", "", "confirmed 10"},
			{"2027-05-01,2027-05-11,63,Cancelled", "yes", "cancelled 10"},
			{"2027-03-01,2027-03-25,70,", "", "arrived 24"},
			{"2027-03-01,2027-03-27,70,", "yes", "arrived 26"},
		} {
			w.all = map[string]string{intake.AskReplace: step.replace}
			said := w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,"+step.row)
			w.share()
			expect.Contains(t, w.booked(), step.want, step, said)
		}
		expect.Equal(t, strings.Count(w.booked(), "Ana"), 3)
		w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,2027-03-01,2027-03-18,70,")
		expect.Equal(t, w.nights(), 17)
	}
}

func TestAFinishedStayThatWasExtendedGetsABooking(t *testing.T) {
	w := withHosts(t, false)
	for _, to := range []string{"03-15", "03-25", "03-25"} {
		w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,2027-03-01,2027-"+to+",70,")
	}
	expect.Equal(t, w.booked(), "Ana Lopez arrived 10 £70.00")
	expect.Equal(t, w.nights(), 19)
}

func TestRentOwedSaysThatItLeavesOutFinishedStays(t *testing.T) {
	w := withHosts(t, false)
	said := w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,2027-02-10,2027-03-05,70,Finished\n"+
		"Bea Cruz,Omar Hill,2027-02-10,2027-03-01,84,Left")
	expect.Contains(t, said, "not in rent owed")
	expect.Lacks(t, said, "unknown status")
	expect.Contains(t, fmt.Sprint(w.owed().Warnings()), "leaves out 1 stay that")
}

func TestIncomeSaysThatItLeavesOutAnUnrecordedArrival(t *testing.T) {
	w := withHosts(t, false)
	w.bring("stays", "stays.csv", stayHeadings+"Ana Lopez,Nora Field,2027-04-01,2027-04-15,70,Confirmed")
	years := func() []nights.HostYear { return must(w.here.HostYears(t.Context(), w.member("Nora Field")))(w) }
	expect.Equal(t, years()[0].Unrecorded, 0)
	w.now = w.now.AddDate(0, 2, 0)
	expect.Contains(t, years()[0].Notes(core.DateOf(w.now))[0], "leave out 5 booked nights")
	expect.Equal(t, years()[1].Unrecorded, 9)
}
