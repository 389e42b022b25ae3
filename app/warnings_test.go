//go:build trials

package app

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// hosting is separate computers. Hana is a host, a buddy and a lead. Ada is booked with her, Bea has been accepted, and Cai
// has no room yet.
type hosting struct {
	*placing
	world            storetest.World
	dirs             map[*storetest.Computer]string
	cora             *storetest.Computer
	lea, otto, hana  *storetest.Computer // Otto leads another trust
	bea, cai         core.ID
	accepted, paired core.ID
}

var caisNights = core.Range{From: placingNights.From + 20, To: placingNights.From + 27}

func newHosting(t *testing.T, program string) *hosting {
	h := &hosting{placing: newPlacing(t, program), world: storetest.World{T: t, Now: placingNow}, dirs: map[*storetest.Computer]string{}}
	h.cora = h.world.Add(setup.Open(t.Context(), h.dir, h.world.Options()))
	room, err := h.cora.RoomDetail(t.Context(), h.first)
	expect.NoError(t, err)
	h.lea = h.join(members.InvitePerson{Name: "Lea Second", Org: "RA2", Roles: core.RoleLead})
	h.otto = h.join(members.InvitePerson{Name: "Otto Other", Org: "RTP", Roles: core.RoleLead})
	h.imports("arrivals", "Name,Role,Arrival date,Time,Nights\nBea Next,Nurse,2037-03-20,10:00,7\nCai Last,Nurse,2037-03-30,10:00,7\n")
	h.bea = firstOf[guests.ArrivalRow](t)(h.cora.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Bea"})).Arrival
	h.cai = firstOf[guests.ArrivalRow](t)(h.cora.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Cai"})).Arrival
	h.booking, h.accepted = h.accept(h.guest, placingNights.From), h.accept(h.bea, placingNights.From+10)
	h.do(bookings.ConfirmBooking{Booking: h.booking})
	h.do(bookings.MoveRoom{Room: h.second, To: core.RoomPaused})
	h.do(members.ChangeRoles{Person: room.HostPerson(), Org: "RA2", Roles: core.RoleHost | core.RoleVolunteer | core.RoleLead})
	h.offer = h.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: room.HostPerson(), Capacity: 3}}).Began[0]
	h.paired = h.do(volunteers.AskVolunteer{Offer: h.offer, Arrival: h.guest}).Began[0]
	h.hana = h.join(members.InvitePerson{Person: room.HostPerson()})
	return h
}

func (h *hosting) join(c members.InvitePerson) *storetest.Computer {
	invitation, err := h.cora.Invite(h.t.Context(), c)
	expect.NoError(h.t, err)
	dir := h.t.TempDir()
	joined := h.world.Add(sqlite.Join(h.t.Context(), dir, invitation, h.world.Options()))
	h.dirs[joined] = dir
	return joined
}

func (h *hosting) accept(guest core.ID, from core.Date) core.ID {
	booking := h.do(bookings.RequestBooking{Room: h.first, Arrivals: []core.ID{guest}, Dates: core.Range{From: from, To: from + 7}}).Began[0]
	h.do(bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	return booking
}

func (h *hosting) deskOf(user *storetest.Computer) tour {
	desk := tour{uitest.New(h.t), (&App{store: user.Store, connection: &connection{}}).screens()}
	me, err := user.Me(h.t.Context())
	expect.NoError(h.t, err)
	desk.Person, desk.Time = me, h.world.Now
	return desk
}

// everything returns what a user reads on each page, from each settlectl command and before each action. The first word of
// a key is its type. TestEveryRouteGivesTheSameCautions follows the actions through their dialogs.
func (h *hosting) everything(user *storetest.Computer) map[string]string {
	said, desk := map[string]string{}, h.deskOf(user)
	arrive, leave, buddy := caisNights.From.String(), caisNights.To.String(), match.Need{Arrival: h.cai, Kind: core.OfferBuddy}
	for name, route := range map[string]ui.Route{
		"choice host": ui.ToID(ui.PagePeople, h.hana.Person), "choice room": ui.ToID(ui.PageRoom, h.first),
		"choice offer": ui.ToID(ui.PageOffer, h.offer), "choice booking": ui.ToID(ui.PageBooking, h.accepted),
		"choice Compare":               ui.To(ui.PageCompare).Set("rooms", h.first.String()+","+h.second.String()),
		"choice Requests of all kinds": ui.To(ui.PageCallSheet).Set("text", "buddy"),
		"choice Requests":              ui.HostsAnswers().Set("text", "Bea"),
		"record stay":                  ui.ToID(ui.PageBooking, h.booking), "record match": ui.ToID(ui.PageWelcome, h.paired),
		"record guest": ui.ToID(ui.PageArrival, h.guest), "record next guest": ui.ToID(ui.PageArrival, h.bea),
		"tag People": ui.To(ui.PagePeople), "tag Approvals": ui.To(ui.PagePeople).Set("view", "approvals"),
		"tag Find a room":      ui.To(ui.PageFind).Set("arrive", arrive).Set("leave", leave).SetID("arrival", h.cai),
		"tag Find beds":        ui.To(ui.PageCohort),
		"tag Find a volunteer": ui.FindVolunteer(buddy),
	} {
		said[name+" page"] = uitest.Said(desk.open(route))
	}
	for name, line := range map[string]string{
		"choice host": "member show " + h.hana.Person.String(), "choice room": "room " + h.first.String(),
		"choice offer": "offer " + h.offer.String(), "choice booking": "booking " + h.accepted.String(),
		"choice place": "place --dry-run", "record guest": "arrival " + h.guest.String(),
		"record search": "search rooms --arrive " + arrive + " --leave " + leave + " --for " + h.cai.String(),
	} {
		for _, format := range []string{"", " --json"} {
			args := append(strings.Fields(line+format), "--data", h.dirs[user], "--now=2037-03-02T09:00:00Z")
			out, _ := exec.Command(h.program, args...).CombinedOutput() // a refusal must not change either
			said[name+" command"+format] = string(out)
		}
	}
	for name, command := range map[string]command.Command{
		"request": bookings.RequestBooking{Room: h.first, Arrivals: []core.ID{h.cai}, Dates: caisNights},
		"search":  bookings.CallHosts{Rooms: []core.ID{h.first}, Arrivals: []core.ID{h.cai}, Nights: caisNights},
		"confirm": bookings.ConfirmBooking{Booking: h.accepted}, "ask": volunteers.AskVolunteer{Offer: h.offer, Arrival: h.cai},
		"ask in turn": match.AskInTurn{Requests: []match.Request{{Need: buddy}}},
	} {
		said["choice to "+name] = strings.Join(caution.Load(h.t.Context(), user, command).WithNames(), " ")
	}
	return said
}

func buildSettlectl(t *testing.T) string {
	program := filepath.Join(t.TempDir(), "settlectl.exe")
	built, err := exec.Command("go", "build", "-o", program, "./settlectl").CombinedOutput()
	expect.NoError(t, err, string(built))
	return program
}

func TestEveryWarningReachesItsReadersAndNobodyElse(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	badly := func(from core.Side) command.Command {
		return safety.Answers{Booking: h.booking, From: from, Safe: core.WishYes, Going: safety.GoingBadly}
	}
	misfile := func(id core.ID) command.Command {
		return safety.CorrectIncident{Incident: id, Text: "It was someone else."}
	}
	everywhere := []string{"choice", "record", "tag"}
	before := map[*storetest.Computer]map[string]string{h.otto: h.everything(h.otto), h.hana: h.everything(h.hana)}
	for _, c := range []struct {
		words string
		on    []string
		raise command.Command
		end   func(core.ID) command.Command
	}{
		{"Behaviour incident about Hana Host", everywhere, safety.Report{Booking: h.booking, Kind: safety.KindBehaviour, Text: "Shouts"}, misfile},
		{"Money incident about Hana Host", everywhere, safety.Report{Pairing: h.paired, Kind: safety.KindMoney, Text: "Borrows"}, misfile},
		{
			"Money incident involving Ada Guest",
			[]string{"choice host", "choice Requests", "record stay", "record guest", "record match"},
			safety.Report{Booking: h.booking, AboutGuest: true, Kind: safety.KindMoney, Text: "Pays late"},
			misfile,
		},
		{"Ada Guest is unhappy", everywhere, badly(core.SideGuest), func(core.ID) command.Command { return safety.FollowUpGuest{Booking: h.booking} }},
		{"Hana Host is unhappy", everywhere, badly(core.SideHost), func(core.ID) command.Command { return safety.FollowUpHost{Booking: h.booking} }},
		{
			"Ring first",
			[]string{"choice", "tag Find a volunteer"},
			diary.Add{About: h.hana.Person, Text: "Ring first"},
			func(id core.ID) command.Command { return diary.Erase{Note: id} },
		},
	} {
		check := func(open bool) {
			for place, said := range h.everything(h.lea) {
				shown := strings.Contains(said, c.words) || strings.HasPrefix(place, "tag") && strings.Contains(said, standing.WarningLabel)
				wanted := open && slices.ContainsFunc(c.on, func(prefix string) bool { return strings.HasPrefix(place, prefix) })
				if shown != wanted && !strings.Contains(said, c.words+" (filed by mistake)") {
					t.Errorf("%q on %s: shown is %t, and open is %t\n%s", c.words, place, shown, open, said)
				}
			}
		}
		id := h.world.Do(h.cora, c.raise).Began[0]
		check(true)
		if slices.Contains(c.on, "tag") {
			out, _ := exec.Command(h.program, "place", "--dry-run", "--data", h.dirs[h.lea], "--now=2037-03-02T09:00:00Z").Output()
			_, afterWhy, _ := strings.Cut(string(out), "only room that Settle can suggest")
			expect.Contains(t, afterWhy, c.words, "under CHECK")
		}
		for outsider, was := range before {
			for place, said := range h.everything(outsider) {
				expect.Equal(t, said, was[place], c.words+" on "+place)
			}
		}
		h.world.Do(h.cora, c.end(id))
		check(false)
	}
	for place, said := range h.everything(h.lea) {
		if strings.HasPrefix(place, "choice") && place != "choice to search" && place != "choice to ask in turn" { // their lists say it
			expect.Contains(t, said, "not been approved", place)
		}
	}
}

func TestAHostWhoWouldNotHostAgainIsNotProposed(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	h.world.Online = slices.DeleteFunc(h.world.Online, func(c *storetest.Computer) bool { return c == h.hana })
	sue := h.join(members.InvitePerson{Name: "Sue New", Org: "RA2", Roles: core.RoleLead})
	h.world.Online = append(h.world.Online, h.hana) // she answers before she hears of Sue
	h.world.Do(h.hana, safety.Answers{Booking: h.booking, From: core.SideHost, Safe: core.WishYes, Again: core.WishNo})
	uitest.Lacks(t, h.deskOf(sue).open(ui.To(ui.PageCohort)), "Attic")
	h.world.Do(sue, safety.FollowUpHost{Booking: h.booking})
	uitest.Wants(t, h.deskOf(sue).open(ui.To(ui.PageCohort)), "Attic")
}

func TestABookingAndItsGuestOfferTheSameNextStep(t *testing.T) {
	h := newHosting(t, buildSettlectl(t))
	booking, guest := ui.ToID(ui.PageBooking, h.booking), ui.ToID(ui.PageArrival, h.guest)
	h.do(bookings.CancelBooking{Booking: h.accepted, Side: core.SideGuest})
	uitest.Wants(t, h.deskOf(h.cora).open(ui.ToID(ui.PageBooking, h.accepted)), "Find another room")
	h.do(arrivals.CloseArrival{Arrival: h.bea, Reason: core.ReasonArrivalCancelled})
	uitest.Lacks(t, h.deskOf(h.cora).open(ui.ToID(ui.PageBooking, h.accepted)), "Find another room")

	h.imports("arrivals", "Name,Email,Role,Arrival date,Time,Nights,Needs\nAda Guest,ada@example.org,Nurse,2037-03-10,10:00,7,step-free\n")
	uitest.Wants(t, h.deskOf(h.cora).open(booking), "Keep this room", "The listing does not cover")

	h.do(safety.StopPlacements{Subject: h.hana.Person})
	for _, route := range []ui.Route{booking, guest} {
		page := h.deskOf(h.cora).open(route)
		uitest.Wants(t, page, "Arrange a bed by phone", "Find a host to phone")
		uitest.Lacks(t, page, "Find a room")
	}

	h.world.Now = (placingNights.From + 1).Time()
	h.world.Do(h.cora, bookings.MarkNoShow{Booking: h.booking})
	uitest.Lacks(t, h.deskOf(h.cora).open(booking), "Find another room")
	desk := h.deskOf(h.cora)
	desk.open(guest)
	uitest.Press(t, desk.Desk, "Change arrival date")
	uitest.Wants(t, desk.Page(), "Landing date")
}
