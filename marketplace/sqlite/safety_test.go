package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// placement is separate people on real stores. A guest of the lead has just moved into the host's room.
type placement struct {
	t                              *testing.T
	c                              *clock
	coordinator, lead, other, host *sqlite.Store
	room, guest, booking           marketplace.ID
}

func newPlacement(t *testing.T, hostRoles marketplace.Roles) *placement {
	t.Helper()
	h := &placement{t: t}
	setUpOnce(t, "placement "+hostRoles.String(), func() {
		h.coordinator, h.c = found(t, capForEngland(t))
		h.lead, h.other = h.join("Lea Lead", "RXX", marketplace.RoleLead), h.join("Otto Other", "RTP", marketplace.RoleLead)
		h.host = h.join("Hana Host", "RXX", hostRoles)
		h.share()
		h.room = live(t, h.host, h.c, 0)
		h.guest = do(t, h.lead, marketplace.RecordArrival{
			Facts:    marketplace.ArrivalFacts{Group: "nurse", At: marketplace.InstantOf(h.c.now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
			Personal: marketplace.Personal{Given: "Ada", Family: "Guest"},
		}).Began[0]
		h.share()
		first := marketplace.DateOf(h.c.now) + 1
		h.booking = do(t, h.lead, marketplace.RequestBooking{
			Room: h.room, Arrivals: []marketplace.ID{h.guest}, Dates: marketplace.Range{From: first, To: first + 28},
		}).Began[0]
		h.share()
		do(t, h.host, marketplace.AcceptBooking{Booking: h.booking})
		h.share()
		do(t, h.lead, marketplace.ConfirmBooking{Booking: h.booking})
		h.c.set(first + 2)
		do(t, h.lead, marketplace.MarkArrived{Booking: h.booking, On: first})
		h.share()
	}, &h.c, &h.coordinator, &h.lead, &h.other, &h.host, &h.room, &h.guest, &h.booking)
	return h
}

func (h *placement) join(name, org string, roles marketplace.Roles) *sqlite.Store {
	s := invite(h.t, h.coordinator, h.c, h.t.TempDir(), name, org, roles)
	even(h.t, h.coordinator, s)
	return s
}

func (h *placement) share() {
	evenAll(h.t, h.coordinator, h.lead, h.other, h.host)
}

func (h *placement) feelsUnsafe() {
	do(h.t, h.lead, safety.Answers{Booking: h.booking, From: marketplace.SideGuest, Safe: marketplace.WishNo})
	h.share()
}

func (h *placement) finds(s *sqlite.Store) bool {
	hits := must[[]marketplace.RoomHit](h.t)(s.FindRooms(h.t.Context(), marketplace.RoomSearch{}))
	return slices.ContainsFunc(hits, func(hit marketplace.RoomHit) bool { return hit.Room == h.room })
}

func (h *placement) tasks(s *sqlite.Store) []marketplace.Task {
	return must[today.Agenda](h.t)(s.Agenda(h.t.Context(), today.Query{Every: true, Limit: 100})).Tasks
}

func (h *placement) incidents(s *sqlite.Store) []safety.Incident {
	return must[[]safety.Incident](h.t)(safety.ReadAll(h.t.Context(), s, safety.Incidents))
}

// pages returns what someone's Home, search, room and booking say.
func (h *placement) pages(s *sqlite.Store) string {
	var text strings.Builder
	for _, task := range h.tasks(s) {
		fmt.Fprintln(&text, task.Kind, task.Title, task.Detail, task.Also, task.Why)
	}
	b := must[marketplace.BookingDetail](h.t)(s.BookingDetail(h.t.Context(), h.booking))
	r := must[marketplace.RoomDetail](h.t)(s.RoomDetail(h.t.Context(), h.room))
	fmt.Fprintln(&text, h.finds(s), b.Clearance, b.Cautions, b.Steps, b.Fold.Reason, r.Clearance, r.Reason, r.Bookings[0].Trail)
	return text.String()
}

func TestAGuestWhoFeelsUnsafeIsProtectedOnEveryComputer(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost|marketplace.RoleLead)
	otherRoom := liveAt(t, h.coordinator, h.c, 1, "9 Other Street")
	h.share()
	before := h.pages(h.host)
	expect.Equal(t, h.finds(h.other), true)
	h.feelsUnsafe()

	expect.Equal(t, h.pages(h.host), before, "a host who is a lead of the guest's trust")
	expect.Equal(t, h.finds(h.other), false)
	live(t, h.host, h.c, 2)
	h.share()
	expect.Len(t, must[[]marketplace.RoomHit](t)(h.other.FindRooms(t.Context(), marketplace.RoomSearch{})), 1, "nor her later room")
	expect.Len(t, h.incidents(h.other), 0)
	expect.Equal(t, h.tasks(h.coordinator)[0].Title, "Safety incident about Hana Host needs an owner")
	move := h.tasks(h.lead)[0]
	expect.Equal(t, move.Title, "Ada Guest needs to move to another room")
	expect.Equal(t, move.Ways()[0].Label, "Mark as arranged")

	market := must[*cohort.Market](t)(h.lead.Market(t.Context()))
	expect.Len(t, market.People, 1, "she is proposed another room")
	expect.Len(t, market.Rooms, 1)
	expect.Equal(t, market.Rooms[0].ID, otherRoom)

	do(t, h.lead, marketplace.MarkLeft{Booking: h.booking, Reason: marketplace.ReasonSafety})
	h.share()
	expect.Lacks(t, h.pages(h.host), "safety")
	expect.Equal(t, must[marketplace.BookingDetail](t)(h.lead.BookingDetail(t.Context(), h.booking)).Fold.Reason, marketplace.ReasonSafety)

	do(t, h.coordinator, safety.ResumePlacements{Subject: h.room, Note: "Investigated."})
	h.share()
	expect.Equal(t, h.finds(h.other), true)
	market = must[*cohort.Market](t)(h.lead.Market(t.Context()))
	i := slices.IndexFunc(market.Rooms, func(r cohort.Room) bool { return r.ID == h.room })
	expect.Equal(t, market.Rooms[i].Avoided, []marketplace.ID{h.guest})
}

func TestNobodyIsAskedToPhoneAStoppedHost(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost)
	first := marketplace.DateOf(h.c.now) + 40
	do(t, h.lead, marketplace.RequestBooking{
		Room: h.room, Arrivals: []marketplace.ID{arrival(t, h.lead, h.c, "RXX")}, Dates: marketplace.Range{From: first, To: first + 7},
	})
	h.c.now = h.c.now.Add(60 * time.Hour)
	calls := func() []notice.Notice {
		return notice.CallSheet(must[[]notice.Notice](t)(h.lead.Notices(t.Context(), marketplace.ID{})))
	}
	expect.AtLeast(t, len(calls()), 1)
	h.feelsUnsafe()
	expect.Len(t, calls(), 0)
}

func TestAHostCannotLookUpWhereHerGuestIsMoving(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost)
	otherRoom := liveAt(t, h.coordinator, h.c, 1, "9 Other Street")
	h.feelsUnsafe()
	seen := func(s *sqlite.Store) []marketplace.BookingRow {
		return must[[]marketplace.BookingRow](t)(s.Bookings(t.Context(), marketplace.BookingFilter{}))
	}
	before := seen(h.host)
	tonight := marketplace.DateOf(h.c.now)
	moved := do(t, h.lead, marketplace.RequestBooking{
		Room: otherRoom, Arrivals: []marketplace.ID{h.guest}, Dates: marketplace.Range{From: tonight, To: tonight + 26},
	}).Began[0]
	h.share()
	do(t, h.coordinator, marketplace.AcceptBooking{Booking: moved})
	h.share()
	do(t, h.lead, marketplace.ConfirmBooking{Booking: moved})
	h.share()

	expect.Equal(t, seen(h.host), before)
	stays := must[[]marketplace.Stay](t)(h.host.Stays(t.Context(), marketplace.NightsFilter{}))
	expect.Len(t, stays, 1, "behind the nights report")
	expect.Equal(t, stays[0].Room, h.room)
	bookings, guest := seen(h.lead), must[marketplace.ArrivalDetail](t)(h.lead.ArrivalDetail(t.Context(), h.guest))
	expect.Len(t, bookings, 2)
	expect.Equal(t, []marketplace.Gap{bookings[0].Gap, bookings[1].Gap, guest.BedGap}, make([]marketplace.Gap, 3), "not a double booking")
	gaps := must[marketplace.GapList](t)(h.lead.Gaps(t.Context(), marketplace.GapFilter{}))
	expect.Lacks(t, gaps.TallyWords(), "plans to check")

	do(t, h.lead, marketplace.MoveBooking{Booking: h.booking, To: moved})
	h.share()
	_, err := h.host.ArrivalDetail(t.Context(), h.guest)
	expect.Equal(t, marketplace.CodeOf(err), marketplace.NotAllowed)
	expect.Equal(t, must[marketplace.Today](t)(h.lead.Today(t.Context())).FreeTonight, 0, "the empty room is stopped")
	_, err = h.host.BookingDetail(t.Context(), moved)
	expect.Equal(t, marketplace.CodeOf(err), marketplace.NotAllowed)
}

func TestAResumedStopIsErased(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost)
	stop := do(t, h.lead, safety.StopPlacements{Subject: h.room}).Refs[0]
	opened := func() (n int) {
		h.share()
		expect.NoError(t, h.other.WithView(t.Context(), func(v marketplace.View) error {
			fields, err := v.Opened(stop)
			n = len(fields)
			return err
		}))
		return n
	}
	expect.AtLeast(t, opened(), 1)
	do(t, h.coordinator, safety.ResumePlacements{Subject: h.room, Note: "Investigated."})
	expect.Equal(t, opened(), 0)
}

func TestAStopReachesComputersThatJoinLater(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost)
	h.feelsUnsafe()
	do(t, h.coordinator, marketplace.RecordOrganisation{Code: "RTK", Name: "A trust that joins later", Type: marketplace.OrgTrust})
	newTrust := h.join("New Lead", "RTK", marketplace.RoleLead)
	expect.Equal(t, h.finds(newTrust), false)
	expect.Len(t, h.incidents(newTrust), 0)

	// The lead's first computer stays off, so the second never gets her own key.
	me := must[marketplace.Me](t)(h.lead.Me(t.Context()))
	invitation, err := h.coordinator.Invite(t.Context(), marketplace.InvitePerson{Person: me.Person})
	expect.NoError(t, err)
	second := must[*sqlite.Store](t)(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: h.c.Now}))
	t.Cleanup(closing(t, second))
	even(t, h.coordinator, second)
	expect.Equal(t, h.finds(second), false)
	expect.Len(t, h.incidents(second), 1)
}

func TestTheLongestReportReachesManyLeads(t *testing.T) {
	founder, c := found(t)
	host := invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", marketplace.RoleHost)
	carry(t, host, founder)
	var leads []*sqlite.Store
	for i := range 26 { // too many for one entry of that size
		leads = append(leads, invite(t, founder, c, t.TempDir(), fmt.Sprint("Lead ", i), "RA2", marketplace.RoleLead))
		carry(t, leads[i], founder)
	}
	carry(t, founder, host)
	text := strings.Repeat("𠮷", safety.MaxText)
	report := do(t, founder, safety.Report{Person: must[marketplace.Me](t)(host.Me(t.Context())).Person, Kind: safety.KindSafety, Text: text})
	for _, lead := range leads {
		carry(t, founder, lead)
		expect.Equal(t, must[safety.Incident](t)(safety.Read(t.Context(), lead, safety.IncidentByID, report.Began[0])).Text == text, true)
	}
}

func TestAnOlderVersionsSafetyReasonIsHidden(t *testing.T) {
	h := newPlacement(t, marketplace.RoleHost)
	expect.NoError(t, h.lead.DoUnguarded(t.Context(), marketplace.MarkLeft{Booking: h.booking, Reason: marketplace.ReasonSafety}))
	h.share()
	expect.Contains(t, h.pages(h.host), "marked the departure")
	expect.Lacks(t, h.pages(h.host), "safety")
	expect.Lacks(t, h.pages(h.other), "safety")
	expect.Contains(t, h.pages(h.lead), "a safety concern")
	expect.Len(t, h.incidents(h.coordinator), 1)
	expect.Equal(t, h.finds(h.other), false)
}
