//go:build trials

package sqlite_test

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// If any one lead stops working without notice, every guest's pack and first call still reach someone who is working. That
// needs another lead at her trust, who is neither her host nor kept from her.

// loseALead gives a trust a second lead, and then lets either of them do nothing at all.
func (w *week) loseALead() {
	org := anyOf(w, weekTrusts...)
	leads := []*colleague{w.leads[org], w.join("Bea", org, core.RoleLead)}
	w.shareAll()
	w.Shuffle(len(leads), func(i, j int) { leads[i], leads[j] = leads[j], leads[i] })
	absent, working := leads[0], leads[1]
	var expected []*weekGuest
	for range 3 {
		expected = append(expected, w.expectGuestOf(absent))
	}
	for range 12 {
		w.clock.set(w.today() + 1)
		w.diary = append(w.diary, "It is "+w.today().Long()+", and "+absent.name+" is away")
		w.share(working)
		tasks := where(w.tasks(working), func(t command.Task) bool { return t.Quiet == "" })
		for _, g := range expected {
			w.checkCover(g, absent, where(tasks, func(t command.Task) bool { return t.About == g.ID }))
		}
	}
}

// expectGuestOf gives a guest a hotel or a room, and may leave her calls to a pastoral contact who does not make them either.
func (w *week) expectGuestOf(lead *colleague) *weekGuest {
	c := w.newScene().recordArrival()
	c.Facts.Org, c.Facts.At, c.Facts.Nights = lead.org, w.landing(w.today()+core.Date(2+w.IntN(4))), 28
	g := w.guest(w.must(lead, c))
	w.attempt(lead, arrivals.NameTeam{Arrival: g.ID, Role: core.TeamLead, Person: lead.id})
	if w.chance(40) {
		w.attempt(lead, arrivals.NameTeam{Arrival: g.ID, Role: core.TeamPastoral, Person: anyOf(w, lead, w.node).id})
	}
	if w.chance(60) {
		room, _ := w.newRoomOf(&colleague{org: lead.org}, lead)
		stay := w.attempt(lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{g.ID}, Dates: w.nightsOf(g)})
		w.attempt(lead, bookings.AcceptBooking{Booking: stay})
		w.attempt(lead, bookings.ConfirmBooking{Booking: stay})
	}
	if !slices.ContainsFunc(w.staysOf(g), isFirm) {
		w.must(lead, arrivals.Arrange{Arrival: g.ID, Gap: core.GapBed})
	}
	return g
}

func (w *week) checkCover(g *weekGuest, absent *colleague, tasks []command.Task) {
	lands := g.Facts.At.Date()
	workingDays := func(after, until core.Date) (n int) {
		for day := after + 1; day <= until; day++ {
			if day.IsWorkingDay() {
				n++
			}
		}
		return n
	}
	has := func(title string) bool {
		return slices.ContainsFunc(tasks, func(t command.Task) bool {
			return strings.Contains(t.Title, title) && strings.Contains(t.Detail, absent.name)
		})
	}
	isLastChance := w.today() < lands && workingDays(w.today(), lands-2) == 0 // she may fly on the day before she lands
	if isLastChance && !has("arrival pack") {
		w.breaks("cover", "%s flies without a pack, and only %s was asked to send it", w.nameOf(g.ID), absent.name)
	}
	if workingDays(lands, w.today()) >= 3 && !has("has arrived safely") {
		w.breaks("cover", "%s landed 3 working days ago, and only %s was asked to phone", w.nameOf(g.ID), absent.name)
	}
	if w.today() == lands+1 && has("has arrived safely") {
		w.breaks("cover", "a colleague is asked to phone %s before %s has had the chance", w.nameOf(g.ID), absent.name)
	}
	w.saved["a day of cover"]++
}
