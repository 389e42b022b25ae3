package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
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
	w.do(m.NameNode{Device: w.other.Device()})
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
	for _, row := range must(w.here.Bookings(w.t.Context(), m.BookingFilter{}))(w) {
		b := must(w.here.BookingDetail(w.t.Context(), row.Booking))(w)
		all = append(all, fmt.Sprintf("%s %s %d %s", b.Guest, b.State, b.WholeStay().Nights(), b.Week))
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

func (w *trust) nights() int {
	return append(must(w.here.Nights(w.t.Context(), m.NightsFilter{}))(w), m.NightsRow{})[0].Nights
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
		expect.Len(t, must(w.here.Notices(t.Context(), m.ID{}))(w), 0)
	}
}
