package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// introducing has Nora, who only gets emails, as the confirmed host and driver of the founder's guest.
type introducing struct {
	*storetest.Mailing
	nora, pickup core.ID
}

func newIntroducing(t *testing.T) *introducing {
	p := &introducing{Mailing: &storetest.Mailing{Plan: &storetest.Plan{T: t}}}
	storetest.SetUpOnce(t, "introducing", func() {
		base := storetest.NewMailing(t)
		*p.Plan, p.Node = *base.Plan, base.Node
		importSignUps(p.Mailing.Plan, signUpForm)
		room := roomAt(p.Mailing.Plan, "4 Invented")
		p.nora, p.Room = room.Owner, room.ID
		p.Do(p.Founder, amend.SetContact{Phone: new("01632 960777")})
		p.Offer = p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: p.nora, Capacity: 3}})
		p.Guest = p.newGuest("Zuri", "RA2")
		p.Booking, p.pickup = p.hosts(p.Room, p.Guest), p.drives(p.Offer)
		expect.Lacks(t, p.send(), "Zuri")
	}, &p.Clock, p.FieldsAnd(&p.Node, &p.nora, &p.pickup)...)
	return p
}

func (p *introducing) newGuest(name, org string) core.ID {
	return p.Do(p.Founder, storetest.Nurse(p.Dates.From, name, "Quill", func(a *arrivals.RecordArrival) {
		a.Facts.Org, a.Facts.Airport, a.Personal.Flight, a.Personal.Phone = org, "LHR", "ZQ417", "07700 900888"
	}))
}

func (p *introducing) hosts(room core.ID, guests ...core.ID) core.ID {
	id := p.Do(p.Founder, bookings.RequestBooking{Room: room, Arrivals: guests, Dates: p.Dates})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	p.Do(p.Founder, bookings.ConfirmBooking{Booking: id})
	return id
}

func (p *introducing) drives(offer core.ID) core.ID {
	id := p.Do(p.Founder, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})
	p.Do(p.Founder, volunteers.AcceptPairing{Pairing: id})
	return id
}

func (p *introducing) allow(domains string) {
	p.Do(p.Founder, members.SetMailDomains{Domains: domains})
}

// send records the emails that are due over TLS, and returns Nora's.
func (p *introducing) send() (text string) {
	storetest.ExchangeAll(p.T, p.Node, p.Founder)
	for _, e := range storetest.Must(p.Node.DueEmailsOverTLS(p.T.Context(), 0)) {
		if p.Do(p.Node, e.Record(core.NoticeMailed)); e.Person == p.nora {
			body, _ := e.Parts("leads@example.org")
			text += e.Subject + body
		}
	}
	expect.Lacks(p.T, text, "900888")
	expect.Lacks(p.T, text, "Invented Road")
	return text
}

func (p *introducing) notices(about core.ID) []notice.Notice {
	return storetest.Must(p.Founder.Notices(p.T.Context(), about))
}

func (p *introducing) phone(about core.ID) {
	p.Do(p.Founder, p.notices(about)[0].Told(core.InstantOf(p.Clock.Time)))
}

func (p *introducing) wants(untold string, calls int) {
	p.T.Helper()
	p.Equal(fmt.Sprint(storetest.Must(p.Founder.Untold(p.T.Context(), p.Guest))), untold)
	p.Equal(notice.CountCalls(notice.CallSheet(p.notices(core.ID{}))), calls)
}

var introductions = map[string]func(*introducing){
	"the calls stay until they are made": func(p *introducing) {
		p.Wait(20 * 24)
		p.wants("[bed pickup]", 2)
		p.WantTask(p.Founder, "Guest’s name: Zuri Quill")
		call := notice.CallSheet(p.notices(p.pickup))[0]
		link, _ := call.Mailto(core.InstantOf(p.Clock.Time))
		for _, detail := range []string{"Zuri", "417", "960777", "GU2"} {
			expect.Contains(p.T, call.ToPassOn(), detail)
			expect.Contains(p.T, link, detail)
		}
		p.phone(p.pickup)
		p.phone(p.Booking)
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.Nights-- })
		p.wants("[]", 0)
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		p.wants("[pickup]", 1)
		expect.Lacks(p.T, readableAt(p.Mailing.Plan, p.Node), "Zuri")
	},
	"the note is emailed to a listed domain, and only over TLS": func(p *introducing) {
		p.allow("example.org")
		p.Dates = core.Range{From: p.Dates.To + 7, To: p.Dates.To + 35}
		guests := []core.ID{p.newGuest("Yara", "RA2")}
		id := p.Do(p.Founder, bookings.RequestBooking{Room: p.Room, Arrivals: guests, Dates: p.Dates, Note: "Her toddler joins her"})
		expect.Lacks(p.T, p.DueEmails()[0].Body, "toddler")
		expect.Contains(p.T, p.send(), "toddler")
		expect.Lacks(p.T, readableAt(p.Mailing.Plan, p.Node), "Yara")
		expect.Len(p.T, p.notices(id), 1)
		p.Equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
		p.Do(p.Founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		p.Do(p.Founder, bookings.ConfirmBooking{Booking: id})
		p.send()
		p.Equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
	},
	"a note from before the domain was listed is passed on by the lead": func(p *introducing) {
		p.Dates = core.Range{From: p.Dates.To + 7, To: p.Dates.To + 35}
		guests := []core.ID{p.newGuest("Yara", "RA2")}
		id := p.Do(p.Founder, bookings.RequestBooking{Room: p.Room, Arrivals: guests, Dates: p.Dates, Note: "Her toddler joins her"})
		p.Wait(1)
		p.allow("example.org")
		expect.Lacks(p.T, p.send(), "toddler")
		p.Do(p.Founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		p.Do(p.Founder, bookings.ConfirmBooking{Booking: id})
		expect.Lacks(p.T, p.send()+readableAt(p.Mailing.Plan, p.Node), "toddler")
		expect.Contains(p.T, notice.CallSheet(p.notices(id))[0].ToPassOn(), "toddler")
		draft := notice.Drafts(p.notices(id), core.InstantOf(p.Clock.Time))[0]
		expect.Contains(p.T, draft.Body, "toddler")
		p.Do(p.Founder, draft.Sent)
		p.Equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
	},
	"a lead who cannot read the details yet cannot end the calls": func(p *introducing) {
		invitation := storetest.Must(p.Founder.Invite(p.T.Context(), newLeadAt("RA2", "Lee")))
		storetest.Carry(p.T, p.Founder, p.Host)
		lee := joinWith(p.T, p.Clock, invitation)
		storetest.Exchange(p.T, p.Host, lee)
		calls := notice.CallSheet(storetest.Must(lee.Notices(p.T.Context(), core.ID{})))
		expect.Len(p.T, calls, 2)
		for _, call := range calls {
			expect.Contains(p.T, call.ToPassOn(), "cannot read the guest’s details yet")
			storetest.Must(lee.Do(p.T.Context(), call.Told(core.InstantOf(p.Clock.Time))))
		}
		storetest.Exchange(p.T, p.Founder, lee)
		p.wants("[bed pickup]", 2)
		p.WantTask(lee, "Guest’s name: Zuri Quill")
	},
	"details go once, only over TLS, and again the day before": func(p *introducing) {
		p.allow("@Example.org, nhs.net")
		p.wants("[bed pickup]", 0)
		expect.Len(p.T, p.DueEmails(), 0)
		p.Wait(1)
		p.wants("[bed pickup]", 2)
		text := p.send()
		for _, detail := range []string{"[Practice]", "Zuri Quill", "417", "960777", "Guildford GU2"} {
			expect.Contains(p.T, text, detail)
		}
		p.wants("[]", 1) // the driver still needs her number
		p.Equal(p.send(), "")
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		expect.Contains(p.T, p.send(), "Flight number: ZQ555")
		p.SetDay(-1)
		expect.Lacks(p.T, fmt.Sprint(p.DueEmails()), "Zuri")
		expect.Contains(p.T, p.send(), "Flight number: ZQ555")
	},
	"nothing is released for another domain": func(p *introducing) {
		p.allow("mail.example.org ample.org")
		p.wants("[bed pickup]", 2)
		expect.Lacks(p.T, readableAt(p.Mailing.Plan, p.Node), "Zuri")
	},
	"switching off stops what was released": func(p *introducing) {
		p.allow("example.org")
		p.allow("")
		p.Equal(p.send(), "")
		p.wants("[bed pickup]", 2)
	},
	"a bounce or a corrected address undoes an email": func(p *introducing) {
		p.allow("example.org")
		p.send()
		expect.Len(p.T, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.Clock.Time)-7200), 0)
		p.Do(p.Founder, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.Clock.Time)))
		p.wants("[bed pickup]", 2)
		p.Do(p.Founder, amend.SetContact{Person: p.nora, Email: new("field@example.org")})
		expect.Contains(p.T, p.send(), "Zuri")
		p.wants("[]", 1)
		p.Do(p.Founder, amend.SetContact{Person: p.nora, Email: new("nora@home.example")})
		expect.Lacks(p.T, p.send(), "Zuri")
		p.wants("[bed pickup]", 2)
	},
	"a new landing that bounced stays as a call": func(p *introducing) {
		p.phone(p.Booking)
		p.phone(p.pickup)
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.send()
		p.wants("[]", 0)
		p.Do(p.Founder, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.Clock.Time)))
		p.Wait(20 * 24)
		p.wants("[bed pickup]", 2)
	},
	"a stop holds back what was released, and later details": func(p *introducing) {
		p.allow("example.org")
		p.Do(p.Founder, safety.StopPlacements{Subject: p.nora})
		expect.Lacks(p.T, p.send(), "Zuri")
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		p.SetDay(-1)
		expect.Lacks(p.T, p.send(), "Zuri")
		expect.Lacks(p.T, readableAt(p.Mailing.Plan, p.Node), "ZQ555")
		p.wants("[]", 0)
	},
	"a new pickup starts again, and erasing reaches the node": func(p *introducing) {
		p.allow("example.org")
		p.send()
		p.Do(p.Founder, volunteers.TakeBackPairing{Pairing: p.pickup})
		expect.Lacks(p.T, p.send(), "Zuri")
		p.pickup = p.drives(p.Offer)
		p.wants("[pickup]", 0)
		expect.Contains(p.T, p.send(), "Zuri")
		p.Do(p.Founder, volunteers.TakeBackPairing{Pairing: p.pickup})
		p.Do(p.Founder, bookings.CancelBooking{Booking: p.Booking})
		p.Do(p.Founder, amend.EraseSubject{Subject: p.Guest})
		expect.Lacks(p.T, readableAt(p.Mailing.Plan, p.Node), "Zuri")
	},
	"sharers are both named, and a driver hears of a destination that changes back": func(p *introducing) {
		p.allow("example.org")
		p.send()
		p.Do(p.Founder, bookings.CancelBooking{Booking: p.Booking})
		expect.Contains(p.T, p.send(), "Going to: Ask")
		facts := roomAt(p.Mailing.Plan, "4 Invented").Facts
		facts.Guests, facts.Import = 2, [16]byte{7}
		twin := p.Do(p.Founder, rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Twin"}, Week: 9000, Live: true, For: p.nora})
		p.hosts(twin, p.newGuest("Yemi", "RA2"), p.Guest)
		p.wants("[bed pickup]", 0)
		text := p.send()
		expect.Contains(p.T, text, "Yemi Quill\nGuest’s name: Zuri Quill")
		expect.Contains(p.T, text, "Going to: Guildford GU2")
	},
	"the guest's own trust decides": func(p *introducing) {
		p.allow("example.org")
		p.Guest = p.newGuest("Yemi", "RXX")
		p.drives(p.Offer)
		expect.Lacks(p.T, p.send(), "Yemi")
		p.Do(p.Lead, members.SetMailDomains{Domains: "nhs.net"})
		expect.Lacks(p.T, p.send(), "Yemi")
		p.Do(p.Lead, members.SetMailDomains{Domains: "example.org"})
		expect.Contains(p.T, p.send(), "Yemi")
	},
	"a driver can still go, for the landing that they were shown": func(p *introducing) {
		answer := func() command.Command {
			all := p.notices(p.pickup)
			if i := slices.IndexFunc(all, func(n notice.Notice) bool { return n.StillGo() != nil }); i >= 0 {
				return all[i].StillGo()
			}
			return nil
		}
		for _, airport := range []string{"LGW", "LHR"} {
			p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
			expect.Contains(p.T, p.send(), "I can still go: <mailto:leads@example.org?subject=I%20can%20still%20go")
			old := answer()
			p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.Airport = airport })
			_, err := p.Founder.Do(p.T.Context(), old)
			p.Equal(core.CodeOf(err), core.Changed)
			p.Equal(p.Page(p.Founder).PickupGap.Cause, command.CauseMoved)
			p.Do(p.Founder, answer())
			p.Equal(p.Page(p.Founder).PickupGap.Kind, core.GapKind(0))
			p.Equal(answer(), nil)
		}
	},
}

func TestHostsAndDriversAreToldWhoIsComing(t *testing.T) {
	for name, run := range introductions {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run(newIntroducing(t))
		})
	}
}

func TestADriverAgreesToANewTimeOnHome(t *testing.T) {
	p := storetest.NewPlan(t)
	p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 5 * 3600 })
	still := p.WantTask(p.Host, "I can still go")[0].Do
	_, err := p.Lead.Do(t.Context(), still)
	p.Equal(core.CodeOf(err), core.NotAllowed)
	p.Do(p.Host, still)
	p.Equal(p.Lift().At, p.Page(p.Lead).At)
	p.Equal(p.Page(p.Lead).PickupGap.Kind, core.GapKind(0))
	expect.Lacks(t, fmt.Sprint(storetest.Must(p.Host.Today(t.Context())).Tasks), "I can still go")
}

func TestCorrectedStayIsExplainedByEmail(t *testing.T) {
	p := newIntroducing(t)
	dates := p.Stay(p.Founder).Dates
	email := func() string {
		return p.notices(p.Booking)[0].Draft(core.InstantOf(p.Clock.Time)).Body
	}
	p.Clock.SetDay(dates.From + 3)
	p.Do(p.Founder, bookings.CancelBooking{Booking: p.Booking})
	p.Do(p.Founder, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true})
	p.Booking = p.Stay(p.Founder).Fold.Corrected.ReinstatedAs
	expect.Contains(t, email(), "restore it for the same guest")
	expect.Contains(t, email(), dates.From.Long()+"\nLeaves: Monday "+dates.To.Long())
	tasks := storetest.Must(p.Founder.Agenda(t.Context(), today.Query{Every: true, Limit: 100})).Tasks
	expect.Contains(t, fmt.Sprint(tasks), "the remaining nights are not booked yet")

	p.Do(p.Founder, bookings.AcceptBooking{Booking: p.Booking})
	p.Do(p.Founder, bookings.ConfirmBooking{Booking: p.Booking})
	p.Do(p.Founder, bookings.CorrectBooking{Booking: p.Booking, Dates: core.Range{To: dates.From + 2}})
	expect.Contains(t, email(), "for 2 nights")
	expect.Equal(t, strings.Contains(email(), dates.To.Long()), false)
}
