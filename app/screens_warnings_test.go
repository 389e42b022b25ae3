//go:build trials

package app

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// placing is one data folder, open in the window and in settlectl, with a guest and two hosts.
type placing struct {
	*testDesktop
	program                       string
	guest, first, second, booking core.ID
	offer                         core.ID
}

var (
	placingNow    = time.Date(2037, time.March, 2, 9, 0, 0, 0, time.UTC)
	placingNights = core.Range{From: core.NewDate(2037, time.March, 10), To: core.NewDate(2037, time.April, 7)}
	laterNights   = core.Range{From: placingNights.From + 7, To: placingNights.To + 7} // they outlast the gas check
)

const placingRooms = `Title,Host,Email,Address,Postcode,Weekly rent,Max guests,Gas check,Smoke alarm,CO alarm,Electrical check
Attic,Hana Host,hana@example.org,1 Test Lane,GU2 7XX,100,1,2036-04-10,2037-02-01,2037-02-01,2037-02-01
Loft,Nora Field,nora@example.org,4 Invented Road,GU1 1AA,100,1,,,,
`

func newPlacing(t *testing.T, program string) *placing {
	dir := t.TempDir()
	p := &placing{testDesktop: newDesktop(t), program: program}
	expect.NoError(t, p.store.Close())
	p.dir, p.o.Now = dir, placingNow
	p.settlectl("found", "--system=Trial", "--org=RA2", "--person=Lea Lead", "--rehearsal", "--no-require-approval")
	p.imports("rooms", placingRooms)
	p.lands(placingNights.From)
	var err error
	p.store, err = setup.Open(t.Context(), dir, setup.Options(placingNow, ""))
	expect.NoError(t, err)
	p.outside = p.store
	expect.NoError(t, p.store.SetSetting(t.Context(), ui.SettingApart, "yes"))
	p.guest = firstOf[guests.ArrivalRow](t)(p.store.Arrivals(t.Context(), guests.ArrivalFilter{})).Arrival
	hits, err := p.store.FindRooms(t.Context(), bookings.RoomSearch{Dates: placingNights})
	expect.NoError(t, err)
	rooms := map[string]core.ID{}
	for _, h := range hits {
		rooms[h.Outcode] = h.Room
	}
	p.first, p.second = rooms["GU2"], rooms["GU1"]
	return p
}

func (p *placing) settlectl(args ...string) string {
	p.t.Helper()
	said, err := exec.Command(p.program, append(args, "--data", p.dir, "--now", placingNow.Format(time.RFC3339))...).CombinedOutput()
	expect.NoError(p.t, err, string(said))
	return string(said)
}

func (p *placing) imports(kind, list string) {
	file := filepath.Join(p.t.TempDir(), "list.csv")
	expect.NoError(p.t, os.WriteFile(file, []byte(list), 0o600))
	p.settlectl("import", kind, file)
}

func (p *placing) lands(on core.Date) {
	p.imports("arrivals", "Name,Email,Role,Arrival date,Time,Nights,Needs\nAda Guest,ada@example.org,Nurse,"+on.String()+",10:00,28,parking\n")
}

func (p *placing) request(room core.ID) command.Command {
	return bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: placingNights}
}

func (p *placing) requestForm() ui.Route {
	form := ui.ToID(ui.PageRoom, p.second).Set("do", "request").SetID("arrival", p.guest)
	return form.Set("arrive", placingNights.From.String()).Set("leave", placingNights.To.String())
}

func (p *placing) bookFirst() {
	p.booking = p.do(p.request(p.first)).Began[0]
	p.do(bookings.AcceptBooking{Booking: p.booking, Via: core.ViaPhone})
	p.do(bookings.ConfirmBooking{Booking: p.booking})
}

func (p *placing) secondAccepts() command.Command {
	p.do(bookings.CallHosts{Arrivals: []core.ID{p.guest}, Nights: placingNights, Rooms: []core.ID{p.second}})
	p.booking = firstOf[bookings.CallRow](p.t)(p.store.Calls(p.t.Context())).Booking
	p.do(bookings.AcceptBooking{Booking: p.booking, Via: core.ViaPhone})
	return bookings.ConfirmBooking{Booking: p.booking}
}

func (p *placing) noteOnBuddy() {
	buddy := core.PersonOf(p.do(members.InvitePerson{Name: "Dario Vale", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	p.offer = p.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: buddy, Capacity: 1}}).Began[0]
	p.do(diary.Add{About: buddy, Text: "On leave until May"})
}

func (p *placing) reportGuest() {
	p.do(safety.Report{Person: p.guest, Kind: safety.KindSafety, Text: "Threats"})
}

func (p *placing) reportHost() {
	p.do(safety.Report{Person: p.second, Kind: safety.KindBehaviour, Text: "Shouts"})
}

// clicks presses buttons in turn, and returns the words of the page or dialog that had the last one.
func (p *placing) clicks(route ui.Route, buttons ...string) (said string) {
	p.t.Helper()
	p.open(route, fyne.NewSize(1280, 800))
	overlays := p.window.Canvas().Overlays()
	for _, button := range buttons {
		said = textsIn(p.window.Content())
		if overlays.Top() != nil {
			said = ""
			for _, dialog := range overlays.List() { // a question can open over a form
				said += textsIn(dialog)
			}
		}
		p.press(button)
		p.until("the window is idle", func() bool { return !p.work.Busy() })
	}
	p.shell.Go(ui.To(ui.PageHome)) // Requests saves its answers when the user leaves
	p.until("the window is idle", func() bool { return !p.work.Busy() })
	return said
}

// routes are the ways to run one command. Each returns what the user read on the way.
type routes map[string]func(*placing) string

var (
	toConfirm = routes{
		"book confirm": func(p *placing) string { return p.settlectl("book", "confirm", p.booking.String()) },
		"calls": func(p *placing) string {
			said, _, _ := strings.Cut(p.settlectl("calls", "--confirm"), "ARRIVAL")
			if strings.Contains(said, "To confirm, run") {
				return p.settlectl("book", "confirm", p.booking.String())
			}
			return said
		},
		"today": func(p *placing) string {
			defer p.do(bookings.ConfirmBooking{Booking: p.booking})
			return p.settlectl("today", "--kind=confirm_booking", "--json")
		},
		"booking page": func(p *placing) string {
			return p.clicks(ui.ToID(ui.PageBooking, p.booking), "Confirm booking", "Confirm")
		},
		"Requests": func(p *placing) string {
			return p.clicks(ui.HostsAnswers().Set("text", "nora"), "Confirm booking", "Confirm")
		},
	}
	toRequest = routes{
		"book request": func(p *placing) string {
			return p.settlectl("book", "request", "--room", p.second.String(), "--arrival", p.guest.String(),
				"--arrive", placingNights.From.String(), "--leave", placingNights.To.String())
		},
		"room page": func(p *placing) string { return p.clicks(p.requestForm(), "No answer") },
		"one call":  func(p *placing) string { return p.clicks(p.requestForm(), "They said yes: book it") },
	}
	toPropose = routes{
		"book change": func(p *placing) string {
			return p.settlectl("book", "change", p.booking.String(), "--leave", laterNights.To.String())
		},
		"task": func(p *placing) string {
			return p.clicks(ui.ToID(ui.PageArrival, p.guest), "Email Hana", "They said yes")
		},
		"booking page": func(p *placing) string {
			p.open(ui.ToID(ui.PageBooking, p.booking), fyne.NewSize(1280, 800))
			p.press("Change")
			p.until("the window is idle", func() bool { return !p.work.Busy() })
			form := p.window.Canvas().Overlays().Top()
			dates := uitest.All[*xwidget.DateRangeField](form)[0]
			dates.SetValue(laterNights.From.Time(), laterNights.To.Time())
			dates.OnRange(laterNights.From.Time(), laterNights.To.Time())
			p.until("the window is idle", func() bool { return !p.work.Busy() })
			said := textsIn(form)
			p.press("Save change")
			p.until("the window is idle", func() bool { return !p.work.Busy() })
			return said
		},
	}
	toAsk = routes{
		"pair ask": func(p *placing) string {
			return p.settlectl("pair", "ask", p.guest.String(), "--offer", p.offer.String())
		},
		"offer page": func(p *placing) string {
			return p.clicks(ui.ToID(ui.PageOffer, p.offer).SetID("arrival", p.guest), "Request help for Ada Guest", "Send request")
		},
	}
	toAskInTurn = routes{
		"pair ask": func(p *placing) string { return p.settlectl("pair", "ask", p.guest.String(), "--kind=buddy") },
	}
	toAgree = routes{
		"book change": func(p *placing) string { return p.settlectl("book", "change", p.booking.String(), "--agree") },
		"booking page": func(p *placing) string {
			return p.clicks(ui.ToID(ui.PageBooking, p.booking), "The host said yes", "The host said yes")
		},
		"Requests": func(p *placing) string { return p.clicks(ui.HostsAnswers(), "They said yes") },
	}
)

func TestEveryRouteGivesTheSameCautions(t *testing.T) {
	program := buildSettlectl(t)
	for name, c := range map[string]struct {
		routes  routes
		caution string
		arrange func(*placing) command.Command
	}{
		"confirm for a reported guest": {toConfirm, "Speak to a coordinator", func(p *placing) command.Command {
			confirm := p.secondAccepts()
			p.reportGuest()
			return confirm
		}},
		"confirm with a reported host": {toConfirm, "Behaviour incident about Nora", func(p *placing) command.Command {
			p.reportHost()
			return p.secondAccepts()
		}},
		"request a reported host": {toRequest, "Behaviour incident about Nora", func(p *placing) command.Command {
			p.reportHost()
			return p.request(p.second)
		}},
		"confirm a replacement": {toConfirm, "also cancels", func(p *placing) command.Command {
			p.bookFirst()
			p.do(safety.StopPlacements{Subject: p.first})
			return p.secondAccepts()
		}},
		"confirm one of two rooms": {toConfirm, "Another host has also accepted", func(p *placing) command.Command {
			rival := p.do(p.request(p.first)).Began[0]
			confirm := p.secondAccepts()
			p.do(bookings.AcceptBooking{Booking: rival, Via: core.ViaPhone})
			return confirm
		}},
		"confirm after an earlier flight": {toConfirm, "The guest arrives on 7 March", func(p *placing) command.Command {
			confirm := p.secondAccepts()
			p.lands(placingNights.From - 3)
			return confirm
		}},
		"request for a reported guest": {toRequest, "Speak to a coordinator", func(p *placing) command.Command {
			p.reportGuest()
			return p.request(p.second)
		}},
		"ask a volunteer with a note": {toAsk, "On leave", func(p *placing) command.Command {
			p.noteOnBuddy()
			return volunteers.AskVolunteer{Offer: p.offer, Arrival: p.guest}
		}},
		"ask volunteers in turn": {toAskInTurn, "On leave", func(p *placing) command.Command {
			p.noteOnBuddy()
			return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: p.guest, Kind: core.OfferBuddy}}}}
		}},
		"replace a room with its own terms": {toRequest, "keeps the terms", func(p *placing) command.Command {
			p.bookFirst()
			p.settlectl("book", "pays", p.booking.String(), "--payer=trust")
			p.do(bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest})
			return p.request(p.second)
		}},
		"propose dates after the gas check": {toPropose, "gas check", func(p *placing) command.Command {
			p.bookFirst()
			p.lands(laterNights.From)
			return bookings.ProposeChange{Booking: p.booking, Dates: laterNights}
		}},
		"agree to dates after the gas check": {toAgree, "gas check", func(p *placing) command.Command {
			p.bookFirst()
			p.do(bookings.ProposeChange{Booking: p.booking, Side: core.SideGuest, Dates: laterNights})
			return bookings.AnswerChange{Booking: p.booking, Agree: true}
		}},
	} {
		for route, follow := range c.routes {
			t.Run(name+"/"+route, func(t *testing.T) {
				p := newPlacing(t, program)
				command := c.arrange(p)
				want := caution.Load(t.Context(), p.store, command).Sentences(caution.Read)
				expect.Contains(t, strings.Join(want, " "), c.caution)
				said := follow(p)
				for _, sentence := range want {
					expect.Contains(t, said, sentence)
					if route != "today" { // each accepted booking has its own task
						expect.Equal(t, strings.Count(said, sentence), 1, said)
					}
				}
				_, err := p.store.Do(t.Context(), command)
				expect.Equal(t, err != nil, true, "the route has saved it without asking again, so it cannot be repeated")
			})
		}
	}
}

// textsIn leaves out the labels for screen readers, which repeat the texts.
func textsIn(o fyne.CanvasObject) (all string) {
	for _, text := range uitest.All[*xwidget.Text](o) {
		all += text.Content + "\n"
	}
	return all
}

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
	h.do(rooms.SetListingState{Room: h.second, To: core.RoomPaused})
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

	h.do(members.ChangeRoles{Person: h.hana.Person, Org: h.hana.Org, Roles: core.RoleHost | core.RoleRegistrar})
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
