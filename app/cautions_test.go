//go:build trials

package app

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// placing is one data folder, open in the window and in settlectl, with a guest and two hosts.
type placing struct {
	*theDesktop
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
	p := &placing{theDesktop: newDesktop(t), program: program}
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
		"confirm a traceable room": {toConfirm, bookings.TraceWarning, func(p *placing) command.Command {
			p.do(p.request(p.first))
			confirm := p.secondAccepts()
			room, err := p.store.RoomDetail(p.t.Context(), p.first)
			expect.NoError(p.t, err)
			p.settlectl("invite", "--for", room.HostPerson().String(), "--out", filepath.Join(p.t.TempDir(), "invitation"))
			p.do(safety.StopPlacements{Subject: p.first})
			return confirm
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
