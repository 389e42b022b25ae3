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
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/safety"
)

// placing is one data folder, open in the window and in settlectl, with a guest and two hosts.
type placing struct {
	*desktop
	program                       string
	guest, first, second, booking m.ID
	offer                         m.ID
}

var (
	placingNow    = time.Date(2037, time.March, 2, 9, 0, 0, 0, time.UTC)
	placingNights = m.Range{From: m.NewDate(2037, time.March, 10), To: m.NewDate(2037, time.April, 7)}
	laterNights   = m.Range{From: placingNights.From + 7, To: placingNights.To + 7} // they outlast the gas check
)

const placingRooms = `Title,Host,Email,Address,Postcode,Weekly rent,Max guests,Gas check,Smoke alarm,CO alarm,Electrical check
Attic,Hana Host,hana@example.org,1 Test Lane,GU2 7XX,100,1,2036-04-10,2037-02-01,2037-02-01,2037-02-01
Loft,Nora Field,nora@example.org,4 Invented Road,GU1 1AA,100,1,,,,
`

func newPlacing(t *testing.T, program string) *placing {
	dir := t.TempDir()
	p := &placing{desktop: newDesktop(t), program: program}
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
	p.guest = firstOf[m.ArrivalRow](t)(p.store.Arrivals(t.Context(), m.ArrivalFilter{})).Arrival
	hits, err := p.store.FindRooms(t.Context(), m.RoomSearch{Dates: placingNights})
	expect.NoError(t, err)
	rooms := map[string]m.ID{}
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

func (p *placing) lands(on m.Date) {
	p.imports("arrivals", "Name,Email,Role,Arrival date,Time,Nights,Needs\nAda Guest,ada@example.org,Nurse,"+on.String()+",10:00,28,parking\n")
}

func (p *placing) request(room m.ID) m.Command {
	return m.RequestBooking{Room: room, Arrivals: []m.ID{p.guest}, Dates: placingNights}
}

func (p *placing) requestForm() ui.Route {
	form := ui.ToID(ui.PageRoom, p.second).Set("do", "request").SetID("arrival", p.guest)
	return form.Set("arrive", placingNights.From.String()).Set("leave", placingNights.To.String())
}

func (p *placing) bookFirst() {
	p.booking = p.do(p.request(p.first)).Began[0]
	p.do(m.AcceptBooking{Booking: p.booking, Via: m.ViaPhone})
	p.do(m.ConfirmBooking{Booking: p.booking})
}

func (p *placing) secondAccepts() m.Command {
	p.do(m.CallHosts{Arrivals: []m.ID{p.guest}, Nights: placingNights, Rooms: []m.ID{p.second}})
	p.booking = firstOf[m.CallRow](p.t)(p.store.Calls(p.t.Context())).Booking
	p.do(m.AcceptBooking{Booking: p.booking, Via: m.ViaPhone})
	return m.ConfirmBooking{Booking: p.booking}
}

func (p *placing) noteOnBuddy() {
	buddy := m.PersonOf(p.do(m.InvitePerson{Name: "Dario Vale", Org: "RA2", Roles: m.RoleVolunteer}).Refs[0])
	p.offer = p.do(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Volunteer: buddy, Capacity: 1}}).Began[0]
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
			defer p.do(m.ConfirmBooking{Booking: p.booking})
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
		arrange func(*placing) m.Command
	}{
		"confirm for a reported guest": {toConfirm, "Speak to a coordinator", func(p *placing) m.Command {
			confirm := p.secondAccepts()
			p.reportGuest()
			return confirm
		}},
		"confirm with a reported host": {toConfirm, "Behaviour incident about Nora", func(p *placing) m.Command {
			p.reportHost()
			return p.secondAccepts()
		}},
		"request a reported host": {toRequest, "Behaviour incident about Nora", func(p *placing) m.Command {
			p.reportHost()
			return p.request(p.second)
		}},
		"confirm a traceable room": {toConfirm, m.TraceWarning, func(p *placing) m.Command {
			p.do(p.request(p.first))
			confirm := p.secondAccepts()
			room, err := p.store.RoomDetail(p.t.Context(), p.first)
			expect.NoError(p.t, err)
			p.settlectl("invite", "--for", room.HostPerson().String(), "--out", filepath.Join(p.t.TempDir(), "invitation"))
			p.do(safety.StopPlacements{Subject: p.first})
			return confirm
		}},
		"confirm a replacement": {toConfirm, "also cancels", func(p *placing) m.Command {
			p.bookFirst()
			p.do(safety.StopPlacements{Subject: p.first})
			return p.secondAccepts()
		}},
		"confirm one of two rooms": {toConfirm, "Another host has also accepted", func(p *placing) m.Command {
			rival := p.do(p.request(p.first)).Began[0]
			confirm := p.secondAccepts()
			p.do(m.AcceptBooking{Booking: rival, Via: m.ViaPhone})
			return confirm
		}},
		"confirm after an earlier flight": {toConfirm, "The guest arrives on 7 March", func(p *placing) m.Command {
			confirm := p.secondAccepts()
			p.lands(placingNights.From - 3)
			return confirm
		}},
		"request for a reported guest": {toRequest, "Speak to a coordinator", func(p *placing) m.Command {
			p.reportGuest()
			return p.request(p.second)
		}},
		"ask a volunteer with a note": {toAsk, "On leave", func(p *placing) m.Command {
			p.noteOnBuddy()
			return m.AskVolunteer{Offer: p.offer, Arrival: p.guest}
		}},
		"ask volunteers in turn": {toAskInTurn, "On leave", func(p *placing) m.Command {
			p.noteOnBuddy()
			return match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: p.guest, Kind: m.OfferBuddy}}}}
		}},
		"replace a room with its own terms": {toRequest, "keeps the terms", func(p *placing) m.Command {
			p.bookFirst()
			p.settlectl("book", "pays", p.booking.String(), "--payer=trust")
			p.do(m.CancelBooking{Booking: p.booking, Side: m.SideGuest})
			return p.request(p.second)
		}},
		"propose dates after the gas check": {toPropose, "gas check", func(p *placing) m.Command {
			p.bookFirst()
			p.lands(laterNights.From)
			return m.ProposeChange{Booking: p.booking, Dates: laterNights}
		}},
		"agree to dates after the gas check": {toAgree, "gas check", func(p *placing) m.Command {
			p.bookFirst()
			p.do(m.ProposeChange{Booking: p.booking, Side: m.SideGuest, Dates: laterNights})
			return m.AnswerChange{Booking: p.booking, Agree: true}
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
