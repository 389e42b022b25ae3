//go:build trials && !windows

package app

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/feature/movedin"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/membermerge"
	"settle.example/settle/marketplace/sqlite"
)

// situations prepare what a dialog needs and the demo lacks. Each returns the record that it is about, if any.
var situations = map[string]func(*randomUser) m.ID{
	"arrival": (*randomUser).addArrival,
	"room":    func(u *randomUser) m.ID { return u.addRoom(m.ID{}) },
	"couple":  func(u *randomUser) m.ID { return u.book(u.addArrival(), u.addArrival()) },
	"reminder": func(u *randomUser) m.ID {
		guest := u.addArrival()
		u.act(diary.Add{About: guest, Text: "Do not book yet", Due: m.DateOf(u.now())})
		return guest
	},
	"one-left": func(u *randomUser) m.ID {
		guest := u.addArrival()
		booking := u.book(u.addArrival(), guest)
		u.act(m.RemoveGuest{Booking: booking, Arrival: guest})
		return booking
	},
	"free-bed": func(u *randomUser) m.ID {
		booking := u.book(u.addArrival())
		u.act(m.ConfirmBooking{Booking: booking})
		u.addArrival()
		return booking
	},
	"due-today": func(u *randomUser) m.ID { return u.addGuestDueToday(m.ID{}) },
	"first-call": func(u *randomUser) m.ID {
		guest := u.addGuestDueToday(u.addMember(m.RoleHost)) // a host is not given the call
		u.act(m.TickStep{Arrival: guest, Step: "checkin_1", State: m.StepPlanned, On: m.DateOf(u.now())})
		return guest
	},
	"unrecorded": func(u *randomUser) m.ID {
		staying := m.BookingFilter{States: []m.BookingState{m.StateArrived}, GuestOrg: u.shell.Me().Org}
		for _, b := range must(u.store.Bookings(u.t.Context(), staying)) {
			u.act(m.UndoArrival{Booking: b.Booking})
		}
		return m.ID{}
	},
	"two-rooms":   func(u *randomUser) m.ID { return u.bookAndMove(u.addArrival()) },
	"three-rooms": func(u *randomUser) m.ID { return u.bookAndMove(u.addArrival(), u.addArrival()) },
	"wrong-area": func(u *randomUser) m.ID {
		room := liveRoom(u.act(m.AddHome{LodgerLimit: 2, Address: "2 Mill Lane, Guildford"}), "Attic room")
		room.Facts.Area = "Walton"
		return u.act(room)
	},
	"accepted": func(u *randomUser) m.ID { return u.book(u.addArrival()) },
	"colleague": func(u *randomUser) m.ID {
		return u.act(m.RecordColleague{Org: "RA2", Group: "nurse", Personal: m.Personal{Given: "Mira", Family: "Das"}})
	},
	"driver-asked": func(u *randomUser) m.ID {
		need := match.Need{Arrival: u.addArrival(), Kind: m.OfferPickup}
		u.act(match.AskInTurn{Requests: []match.Request{{Need: need, Offers: []m.ID{u.addDriver()}}}})
		return need.Arrival
	},
	"phone-host": func(u *randomUser) m.ID {
		u.addArrival()
		return u.addRoom(u.addMember(m.RoleHost))
	},
	"late-flight": func(u *randomUser) m.ID {
		early := m.Range{From: u.stay().From - 3, To: u.stay().To}
		request := m.RequestBooking{Room: u.addRoom(u.addMember(m.RoleHost)), Arrivals: []m.ID{u.addArrival()}, Dates: early}
		return u.act(m.BookByPhone{Request: &request})
	},
	"host-asked": func(u *randomUser) m.ID {
		host := u.addMember(m.RoleHost)
		u.act(m.SetContact{Person: host, Email: new("sam@example.org")})
		return u.act(m.RequestBooking{Room: u.addRoom(host), Arrivals: []m.ID{u.addArrival()}, Dates: u.stay()})
	},
	"shared-car": func(u *randomUser) (pairing m.ID) {
		offer := u.addDriver()
		for range 2 {
			pairing = u.act(m.AskVolunteer{Offer: offer, Arrival: u.addArrival()})
			u.act(m.AnswerPairing{Pairing: pairing, Accept: true})
		}
		return pairing
	},
	"outing": func(u *randomUser) (pairing m.ID) {
		offer := u.act(m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferTour, Volunteer: u.addMember(m.RoleVolunteer), Org: "RA2", Capacity: 6}})
		at := m.InstantOf(u.stay().To.Time())
		for range 2 {
			pairing = u.act(m.AskVolunteer{Offer: offer, Arrival: u.addArrival(), At: at})
			u.act(m.AnswerPairing{Pairing: pairing, Accept: true})
		}
		return pairing
	},
	"duplicate": func(u *randomUser) m.ID {
		u.addMember(m.RoleHost)
		return u.addMember(m.RoleHost)
	},
	"merged": func(u *randomUser) m.ID { return u.merge(u.addMember(m.RoleHost), u.addMember(m.RoleHost)) },
	"same-bed": func(u *randomUser) m.ID {
		keep, duplicate := u.addMember(m.RoleHost), u.addMember(m.RoleHost)
		u.addRoom(keep)
		u.addRoom(duplicate)
		return u.merge(keep, duplicate)
	},
	"listed-twice": func(u *randomUser) m.ID {
		host := u.addMember(m.RoleHost)
		u.addRoom(host)
		return u.addRoom(host)
	},
	"laptop": func(u *randomUser) m.ID {
		u.addComputer()
		return u.addRoom(m.ID{})
	},
	"lost-laptop": func(u *randomUser) m.ID {
		u.act(m.RevokeDevice{Device: u.addComputer().Device, Reason: m.ReasonLost})
		return u.shell.Me().Person
	},
	"removed": func(u *randomUser) m.ID {
		u.doElsewhere(m.RevokeDevice{Device: u.shell.Me().Device, Reason: m.ReasonOther})
		u.shell.Share(ui.Sharing{}, u.now())
		return m.ID{}
	},
	"no-year": func(u *randomUser) m.ID {
		expect.NoError(u.t, os.WriteFile("figures.csv", []byte("Group,Headcount,Leavers\nall,200,21\n"), 0o600))
		return m.ID{}
	},
}

// prompts call the window directly, for dialogs that follow an event and not a button on a page.
var prompts = map[string]func(*randomUser){
	"apology": func(u *randomUser) { u.apologise() },
	"contact": func(u *randomUser) { ui.AskContact(u.shell) },
	"reading": func(u *randomUser) { u.shell.ReadPage() },
	"palette": func(u *randomUser) { u.shell.OpenPalette() },
	"error":   func(u *randomUser) { u.shell.Fail(m.Errorf(m.Refused, "%s", strings.Repeat("This failed. ", 40))) },
	"reply": func(u *randomUser) {
		for _, n := range must(u.store.Notices(u.t.Context(), m.ID{})) {
			if n.AsksDriver() {
				standing.RecordAccepted(u.shell, &n, nil)
			}
		}
	},
	"hotel":     func(u *randomUser) { u.suggest(m.Arrange{Arrival: u.subject, Gap: m.GapBed, Nights: u.stay()}) },
	"departure": func(u *randomUser) { u.suggest(m.MarkLeft{Booking: u.subject}) },
	"moved-in":  func(u *randomUser) { u.suggest(m.MarkArrived{Booking: u.subject}) },
	"stayed":    func(u *randomUser) { u.suggest(movedin.Stayed{Booking: u.subject, Nights: u.stay()}) },
	"meeting":   func(u *randomUser) { u.suggest(m.LogContact{Pairing: u.subject}) },
	"merge":     func(u *randomUser) { u.shell.Act(m.SamePerson{Arrival: u.subject, Other: u.addArrival()}, "", nil) },
	"put-off":   func(u *randomUser) { u.suggest(diary.PutOff{Note: u.addReminder()}) },
	"hand-over": func(u *randomUser) {
		me := u.shell.Me()
		u.suggest(diary.HandOver{Note: u.addReminder(), Choices: []diary.Reader{{Person: me.Person, Name: me.Name}}})
	},
	"settled": func(u *randomUser) { u.suggest(rentpaid.MarkNet{Org: u.shell.Me().Org, Name: "Sam Reed"}) },
	"new-dates": func(u *randomUser) {
		u.suggest(m.ProposeChange{Booking: u.subject, Dates: m.Range{From: u.stay().From + 1, To: u.stay().To}})
	},
	"request": func(u *randomUser) {
		u.suggest(m.RequestBooking{Room: u.subject, Arrivals: []m.ID{u.addArrival(), u.addArrival()}, Dates: u.stay()})
	},
}

// suggest presses the button that a task has for a command.
func (u *randomUser) suggest(c m.Command) {
	ui.WayButtons(u.shell, []m.Way{{Label: "Continue", Do: c, Open: true}})[0].(*xwidget.Button).OnTapped()
}

// addReminder returns the last reminder again if the other computer has since erased its person, as a stale task would.
func (u *randomUser) addReminder() m.ID {
	receipt, err := u.store.Do(u.t.Context(), diary.Add{About: u.subject, Text: "Ask about the flight", Due: m.DateOf(u.now())})
	if m.CodeOf(err) != m.Refused || u.reminder.IsZero() {
		u.reminder = must(receipt, err).Began[0]
	}
	return u.reminder
}

// act runs a command on the user's computer, and returns the first record that it creates.
func (u *randomUser) act(c m.Command) m.ID {
	return cmp.Or(must(u.store.Do(u.t.Context(), c)).Began...)
}

func (u *randomUser) stay() m.Range {
	from := m.DateOf(u.now()) + 10
	return m.Range{From: from, To: from + 28}
}

func (u *randomUser) addArrival() m.ID {
	lands := m.InstantOf(u.stay().From.Time().Add(14 * time.Hour))
	return u.act(m.RecordArrival{
		Facts:    m.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: "Adaeze", Family: fmt.Sprint("Obi ", u.Uint32())},
	})
}

func (u *randomUser) addMember(roles m.Roles) m.ID {
	return m.PersonOf(must(u.store.Do(u.t.Context(), m.InvitePerson{Name: "Sam Reed", Org: "RA2", Roles: roles})).Refs[0])
}

func (u *randomUser) merge(keep, duplicate m.ID) m.ID {
	u.act(membermerge.Merge{Keep: keep, Duplicate: duplicate})
	return keep
}

func (u *randomUser) addDriver() m.ID {
	return u.act(m.MakeOffer{Facts: m.OfferFacts{
		Kind: m.OfferPickup, Volunteer: u.addMember(m.RoleVolunteer), Org: "RA2", Airports: []string{"LHR"}, Capacity: 3,
	}})
}

// addRoom lists a double room for a host, or else for the user.
func (u *randomUser) addRoom(host m.ID) m.ID {
	room := liveRoom(u.act(m.AddHome{For: host, LodgerLimit: 2, Address: "1 Mill Lane, Guildford"}), "Garden room")
	room.For, room.Facts.Guests = host, 2
	return u.act(room)
}

func (u *randomUser) book(guests ...m.ID) m.ID {
	booking := u.act(m.RequestBooking{Room: u.addRoom(m.ID{}), Arrivals: guests, Dates: u.stay()})
	u.act(m.AcceptBooking{Booking: booking})
	return booking
}

func (u *randomUser) addComputer() m.Me {
	ctx := u.t.Context()
	invitation := must(u.outside.Invite(ctx, m.InvitePerson{Person: u.shell.Me().Person}))
	second := must(sqlite.Join(ctx, u.t.TempDir(), invitation, setup.Options(u.o.Now, "")))
	defer func() { expect.NoError(u.t, second.Close()) }()
	u.exchange(second)
	u.exchange(second)
	u.exchange(u.store)
	return must(second.Me(ctx))
}

func (u *randomUser) addGuestDueToday(host m.ID) m.ID {
	now := m.InstantOf(u.now())
	guest := u.act(m.RecordArrival{
		Facts: m.ArrivalFacts{Org: "RA2", Group: "nurse", At: now, Nights: 28}, Personal: m.Personal{Given: "Mira", Family: "Das"},
	})
	booking := u.act(m.RequestBooking{Room: u.addRoom(host), Arrivals: []m.ID{guest}, Dates: m.Range{From: now.Date(), To: now.Date() + 28}})
	u.act(m.AcceptBooking{Booking: booking})
	u.act(m.ConfirmBooking{Booking: booking})
	return guest
}

// bookAndMove returns a confirmed booking, each of whose guests has been accepted at another room.
func (u *randomUser) bookAndMove(guests ...m.ID) m.ID {
	first := u.book(guests...)
	u.act(m.ConfirmBooking{Booking: first})
	for _, guest := range guests {
		other := u.act(m.RequestBooking{Room: u.addRoom(m.ID{}), Arrivals: []m.ID{guest}, Dates: u.stay(), Instead: first})
		u.act(m.AcceptBooking{Booking: other})
	}
	return first
}
