package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// placement is separate people on real stores. A guest of the lead has just moved into the host's room.
type placement struct {
	t                              *testing.T
	c                              *storetest.Clock
	coordinator, lead, other, host *sqlite.Store
	room, guest, booking           core.ID
}

func newPlacement(t *testing.T, hostRoles core.Roles) *placement {
	t.Helper()
	h := &placement{t: t}
	storetest.SetUpOnce(t, "placement "+hostRoles.String(), func() {
		h.coordinator, h.c = storetest.Found(t, storetest.CapForEngland(t))
		h.lead, h.other = h.join("Lea Lead", "RXX", core.RoleLead), h.join("Otto Other", "RTP", core.RoleLead)
		h.host = h.join("Hana Host", "RXX", hostRoles)
		h.share()
		h.room = storetest.AddRoom(t, h.host, h.c, 0)
		h.guest = storetest.Do(t, h.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(h.c.Time.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
			Personal: core.Personal{Given: "Ada", Family: "Guest"},
		}).Began[0]
		h.share()
		first := core.DateOf(h.c.Time) + 1
		h.booking = storetest.Do(t, h.lead, bookings.RequestBooking{
			Room: h.room, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: first, To: first + 28},
		}).Began[0]
		h.share()
		storetest.Do(t, h.host, bookings.AcceptBooking{Booking: h.booking})
		h.share()
		storetest.Do(t, h.lead, bookings.ConfirmBooking{Booking: h.booking})
		h.c.SetDay(first + 2)
		storetest.Do(t, h.lead, bookings.MarkArrived{Booking: h.booking, On: first})
		h.share()
	}, &h.c, &h.coordinator, &h.lead, &h.other, &h.host, &h.room, &h.guest, &h.booking)
	return h
}

func (h *placement) join(name, org string, roles core.Roles) *sqlite.Store {
	s := storetest.Invite(h.t, h.coordinator, h.c, h.t.TempDir(), name, org, roles)
	storetest.Exchange(h.t, h.coordinator, s)
	return s
}

func (h *placement) share() {
	storetest.ExchangeAll(h.t, h.coordinator, h.lead, h.other, h.host)
}

func (h *placement) feelsUnsafe() {
	storetest.Do(h.t, h.lead, safety.Answers{Booking: h.booking, From: core.SideGuest, Safe: core.WishNo})
	h.share()
}

func (h *placement) finds(s *sqlite.Store) bool {
	hits := must[[]bookings.RoomHit](h.t)(s.FindRooms(h.t.Context(), bookings.RoomSearch{}))
	return slices.ContainsFunc(hits, func(hit bookings.RoomHit) bool { return hit.Room == h.room })
}

func (h *placement) tasks(s *sqlite.Store) []command.Task {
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
	b := must[bookings.BookingDetail](h.t)(s.BookingDetail(h.t.Context(), h.booking))
	r := must[rooms.RoomDetail](h.t)(s.RoomDetail(h.t.Context(), h.room))
	fmt.Fprintln(&text, h.finds(s), b.Clearance, b.Cautions, b.Steps, b.Fold.Reason, r.Clearance, r.Reason, r.Bookings[0].Trail)
	return text.String()
}

func TestAGuestWhoFeelsUnsafeIsProtectedOnEveryComputer(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	otherRoom := storetest.AddRoomAt(t, h.coordinator, h.c, 1, "9 Other Street")
	h.share()
	before := h.pages(h.host)
	expect.Equal(t, h.finds(h.other), true)
	h.feelsUnsafe()

	expect.Equal(t, h.pages(h.host), before, "a host who is a lead of the guest's trust")
	expect.Equal(t, h.finds(h.other), false)
	storetest.AddRoom(t, h.host, h.c, 2)
	h.share()
	expect.Len(t, must[[]bookings.RoomHit](t)(h.other.FindRooms(t.Context(), bookings.RoomSearch{})), 1, "nor her later room")
	expect.Len(t, h.incidents(h.other), 0)
	expect.Equal(t, h.tasks(h.coordinator)[0].Title, "Safety incident about Hana Host needs an owner")
	move := h.tasks(h.lead)[0]
	expect.Equal(t, move.Title, "Ada Guest needs to move to another room")
	expect.Equal(t, move.Ways()[0].Label, "Mark as arranged")

	market := must[*cohort.Market](t)(h.lead.Market(t.Context()))
	expect.Len(t, market.People, 1, "she is proposed another room")
	expect.Len(t, market.Rooms, 1)
	expect.Equal(t, market.Rooms[0].ID, otherRoom)

	storetest.Do(t, h.lead, bookings.MarkLeft{Booking: h.booking, Reason: core.ReasonSafety})
	h.share()
	expect.Lacks(t, h.pages(h.host), "safety")
	expect.Equal(t, must[bookings.BookingDetail](t)(h.lead.BookingDetail(t.Context(), h.booking)).Fold.Reason, core.ReasonSafety)

	storetest.Do(t, h.coordinator, safety.ResumePlacements{Subject: h.room, Note: "Investigated."})
	h.share()
	expect.Equal(t, h.finds(h.other), true)
	market = must[*cohort.Market](t)(h.lead.Market(t.Context()))
	i := slices.IndexFunc(market.Rooms, func(r cohort.Room) bool { return r.ID == h.room })
	expect.Equal(t, market.Rooms[i].Avoided, []core.ID{h.guest})
}

func TestNobodyIsAskedToPhoneAStoppedHost(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	first := core.DateOf(h.c.Time) + 40
	storetest.Do(t, h.lead, bookings.RequestBooking{
		Room: h.room, Arrivals: []core.ID{storetest.AddArrival(t, h.lead, h.c, "RXX")}, Dates: core.Range{From: first, To: first + 7},
	})
	h.c.Time = h.c.Time.Add(60 * time.Hour)
	calls := func() []notice.Notice {
		return notice.CallSheet(must[[]notice.Notice](t)(h.lead.Notices(t.Context(), core.ID{})))
	}
	expect.AtLeast(t, len(calls()), 1)
	h.feelsUnsafe()
	expect.Len(t, calls(), 0)
}

func TestAHostCannotLookUpWhereHerGuestIsMoving(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	otherRoom := storetest.AddRoomAt(t, h.coordinator, h.c, 1, "9 Other Street")
	h.feelsUnsafe()
	seen := func(s *sqlite.Store) []bookings.BookingRow {
		return must[[]bookings.BookingRow](t)(s.Bookings(t.Context(), bookings.BookingFilter{}))
	}
	before := seen(h.host)
	tonight := core.DateOf(h.c.Time)
	moved := storetest.Do(t, h.lead, bookings.RequestBooking{
		Room: otherRoom, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: tonight, To: tonight + 26},
	}).Began[0]
	h.share()
	storetest.Do(t, h.coordinator, bookings.AcceptBooking{Booking: moved})
	h.share()
	storetest.Do(t, h.lead, bookings.ConfirmBooking{Booking: moved})
	h.share()

	expect.Equal(t, seen(h.host), before)
	stays := must[[]nights.Stay](t)(h.host.Stays(t.Context(), nights.Filter{}))
	expect.Len(t, stays, 1, "behind the nights report")
	expect.Equal(t, stays[0].Room, h.room)
	leadSees, guest := seen(h.lead), must[arrivals.ArrivalDetail](t)(h.lead.ArrivalDetail(t.Context(), h.guest))
	expect.Len(t, leadSees, 2)
	expect.Equal(t, []command.Gap{leadSees[0].Gap, leadSees[1].Gap, guest.BedGap}, make([]command.Gap, 3), "not a double booking")
	gaps := must[arrivals.GapList](t)(h.lead.Gaps(t.Context(), arrivals.GapFilter{}))
	expect.Lacks(t, gaps.TallyWords(), "plans to check")

	storetest.Do(t, h.lead, bookings.MoveBooking{Booking: h.booking, To: moved})
	h.share()
	_, err := h.host.ArrivalDetail(t.Context(), h.guest)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	expect.Equal(t, must[query.Today](t)(h.lead.Today(t.Context())).FreeTonight, 0, "the empty room is stopped")
	_, err = h.host.BookingDetail(t.Context(), moved)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestAResumedStopIsErased(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	stop := storetest.Do(t, h.lead, safety.StopPlacements{Subject: h.room}).Refs[0]
	opened := func() (n int) {
		h.share()
		expect.NoError(t, h.other.WithView(t.Context(), func(v command.View) error {
			fields, err := v.Opened(stop)
			n = len(fields)
			return err
		}))
		return n
	}
	expect.AtLeast(t, opened(), 1)
	storetest.Do(t, h.coordinator, safety.ResumePlacements{Subject: h.room, Note: "Investigated."})
	expect.Equal(t, opened(), 0)
}

func TestAStopReachesComputersThatJoinLater(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	h.feelsUnsafe()
	storetest.Do(t, h.coordinator, members.RecordOrganisation{Code: "RTK", Name: "A trust that joins later", Type: core.OrgTrust})
	newTrust := h.join("New Lead", "RTK", core.RoleLead)
	expect.Equal(t, h.finds(newTrust), false)
	expect.Len(t, h.incidents(newTrust), 0)

	// The lead's first computer stays off, so the second never gets her own key.
	me := must[command.Me](t)(h.lead.Me(t.Context()))
	invitation, err := h.coordinator.Invite(t.Context(), members.InvitePerson{Person: me.Person})
	expect.NoError(t, err)
	second := must[*sqlite.Store](t)(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: h.c.Now}))
	t.Cleanup(storetest.Closing(t, second))
	storetest.Exchange(t, h.coordinator, second)
	expect.Equal(t, h.finds(second), false)
	expect.Len(t, h.incidents(second), 1)
}

func TestTheLongestReportReachesManyLeads(t *testing.T) {
	founder, c := storetest.Found(t)
	host := storetest.Invite(t, founder, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	storetest.Carry(t, host, founder)
	var leads []*sqlite.Store
	for i := range 26 { // too many for one entry of that size
		leads = append(leads, storetest.Invite(t, founder, c, t.TempDir(), fmt.Sprint("Lead ", i), "RA2", core.RoleLead))
		storetest.Carry(t, leads[i], founder)
	}
	storetest.Carry(t, founder, host)
	text := strings.Repeat("𠮷", safety.MaxText)
	report := storetest.Do(t, founder, safety.Report{Person: must[command.Me](t)(host.Me(t.Context())).Person, Kind: safety.KindSafety, Text: text})
	for _, lead := range leads {
		storetest.Carry(t, founder, lead)
		expect.Equal(t, must[safety.Incident](t)(safety.Read(t.Context(), lead, safety.IncidentByID, report.Began[0])).Text == text, true)
	}
}

func TestAnOlderVersionsSafetyReasonIsHidden(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	expect.NoError(t, h.lead.DoUnguarded(t.Context(), bookings.MarkLeft{Booking: h.booking, Reason: core.ReasonSafety}))
	h.share()
	expect.Contains(t, h.pages(h.host), "marked the departure")
	expect.Lacks(t, h.pages(h.host), "safety")
	expect.Lacks(t, h.pages(h.other), "safety")
	expect.Contains(t, h.pages(h.lead), "a safety concern")
	expect.Len(t, h.incidents(h.coordinator), 1)
	expect.Equal(t, h.finds(h.other), false)
}

func TestSafetyFiguresCountGuestsWhoWereNeverAsked(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	today := core.DateOf(h.c.Time)
	period := safety.Period{Org: "RXX", Days: core.Range{From: today - 30, To: today + 1}}
	unanswered := func(p safety.Period) int {
		return storetest.Must(safety.Read(t.Context(), h.coordinator, safety.FiguresOf, p)).Unanswered
	}
	expect.Equal(t, unanswered(period), 1)
	expect.Equal(t, unanswered(safety.Period{Org: "RTP", Days: period.Days}), 0)
	expect.Equal(t, unanswered(safety.Period{Days: core.Range{From: today - 30, To: today - 2}}), 0)

	hostSaw := storetest.Must(safety.Read(t.Context(), h.host, safety.FiguresOf, period))
	h.feelsUnsafe()
	expect.Equal(t, unanswered(period), 0)
	expect.Equal(t, storetest.Must(safety.Read(t.Context(), h.host, safety.FiguresOf, period)), hostSaw, "the host learns nothing")
}
