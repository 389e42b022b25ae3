package sqlite_test

import (
	"fmt"
	"slices"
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
	"settle.example/settle/marketplace/volunteers"
)

// introducing has Nora, who only gets emails, as the confirmed host and driver of the founder's guest.
type introducing struct {
	*mailing
	nora, pickup core.ID
}

func newIntroducing(t *testing.T) *introducing {
	p := &introducing{mailing: &mailing{plan: &plan{t: t}}}
	setUpOnce(t, "introducing", func() {
		base := newMailing(t)
		*p.plan, p.node = *base.plan, base.node
		p.signUp(signUpForm)
		room := p.roomAt("4 Invented")
		p.nora, p.room = room.Owner, room.ID
		p.do(p.founder, amend.SetContact{Phone: new("01632 960777")})
		p.offer = p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: p.nora, Capacity: 3}})
		p.guest = p.newGuest("Zuri", "RA2")
		p.booking, p.pickup = p.hosts(p.room, p.guest), p.drives(p.offer)
		expect.Lacks(t, p.send(), "Zuri")
	}, &p.c, p.fieldsAnd(&p.node, &p.nora, &p.pickup)...)
	return p
}

func (p *introducing) newGuest(name, org string) core.ID {
	return p.do(p.founder, nurse(p.dates.From, name, "Quill", func(a *arrivals.RecordArrival) {
		a.Facts.Org, a.Facts.Airport, a.Personal.Flight, a.Personal.Phone = org, "LHR", "ZQ417", "07700 900888"
	}))
}

func (p *introducing) hosts(room core.ID, guests ...core.ID) core.ID {
	id := p.do(p.founder, bookings.RequestBooking{Room: room, Arrivals: guests, Dates: p.dates})
	p.do(p.founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	p.do(p.founder, bookings.ConfirmBooking{Booking: id})
	return id
}

func (p *introducing) drives(offer core.ID) core.ID {
	id := p.do(p.founder, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest})
	p.do(p.founder, volunteers.AcceptPairing{Pairing: id})
	return id
}

func (p *introducing) allow(domains string) {
	p.do(p.founder, members.SetMailDomains{Domains: domains})
}

// send records the emails that are due over TLS, and returns Nora's.
func (p *introducing) send() (text string) {
	evenAll(p.t, p.node, p.founder)
	for _, e := range sure(p.node.DueEmailsOverTLS(p.t.Context(), 0)) {
		if p.do(p.node, e.Record(core.NoticeMailed)); e.Person == p.nora {
			body, _ := e.Parts("leads@example.org")
			text += e.Subject + body
		}
	}
	expect.Lacks(p.t, text, "900888")
	expect.Lacks(p.t, text, "Invented Road")
	return text
}

func (p *introducing) notices(about core.ID) []notice.Notice {
	return sure(p.founder.Notices(p.t.Context(), about))
}

func (p *introducing) phone(about core.ID) {
	p.do(p.founder, p.notices(about)[0].Told(core.InstantOf(p.c.now)))
}

func (p *introducing) wants(untold string, calls int) {
	p.t.Helper()
	p.equal(fmt.Sprint(sure(p.founder.Untold(p.t.Context(), p.guest))), untold)
	p.equal(notice.CountCalls(notice.CallSheet(p.notices(core.ID{}))), calls)
}

var introductions = map[string]func(*introducing){
	"the calls stay until they are made": func(p *introducing) {
		p.wait(20 * 24)
		p.wants("[bed pickup]", 2)
		p.reads(p.founder, "Guest’s name: Zuri Quill")
		call := notice.CallSheet(p.notices(p.pickup))[0]
		link, _ := call.Mailto(core.InstantOf(p.c.now))
		for _, detail := range []string{"Zuri", "417", "960777", "GU2"} {
			expect.Contains(p.t, call.ToPassOn(), detail)
			expect.Contains(p.t, link, detail)
		}
		p.phone(p.pickup)
		p.phone(p.booking)
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.Nights-- })
		p.wants("[]", 0)
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		p.wants("[pickup]", 1)
		expect.Lacks(p.t, p.readable(p.node), "Zuri")
	},
	"the note is emailed to a listed domain, and only over TLS": func(p *introducing) {
		p.allow("example.org")
		p.dates = core.Range{From: p.dates.To + 7, To: p.dates.To + 35}
		guests := []core.ID{p.newGuest("Yara", "RA2")}
		id := p.do(p.founder, bookings.RequestBooking{Room: p.room, Arrivals: guests, Dates: p.dates, Note: "Her toddler joins her"})
		expect.Lacks(p.t, p.due()[0].Body, "toddler")
		expect.Contains(p.t, p.send(), "toddler")
		expect.Lacks(p.t, p.readable(p.node), "Yara")
		expect.Len(p.t, p.notices(id), 1)
		p.equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
		p.do(p.founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		p.do(p.founder, bookings.ConfirmBooking{Booking: id})
		p.send()
		p.equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
	},
	"a note from before the domain was listed is passed on by the lead": func(p *introducing) {
		p.dates = core.Range{From: p.dates.To + 7, To: p.dates.To + 35}
		guests := []core.ID{p.newGuest("Yara", "RA2")}
		id := p.do(p.founder, bookings.RequestBooking{Room: p.room, Arrivals: guests, Dates: p.dates, Note: "Her toddler joins her"})
		p.wait(1)
		p.allow("example.org")
		expect.Lacks(p.t, p.send(), "toddler")
		p.do(p.founder, bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		p.do(p.founder, bookings.ConfirmBooking{Booking: id})
		expect.Lacks(p.t, p.send()+p.readable(p.node), "toddler")
		expect.Contains(p.t, notice.CallSheet(p.notices(id))[0].ToPassOn(), "toddler")
		draft := notice.Drafts(p.notices(id), core.InstantOf(p.c.now))[0]
		expect.Contains(p.t, draft.Body, "toddler")
		p.do(p.founder, draft.Sent)
		p.equal(notice.CountCalls(notice.CallSheet(p.notices(id))), 0)
	},
	"a lead who cannot read the details yet cannot end the calls": func(p *introducing) {
		invitation := sure(p.founder.Invite(p.t.Context(), newLeadAt("RA2", "Lee")))
		carry(p.t, p.founder, p.host)
		lee := joinWith(p.t, p.c, invitation)
		even(p.t, p.host, lee)
		calls := notice.CallSheet(sure(lee.Notices(p.t.Context(), core.ID{})))
		expect.Len(p.t, calls, 2)
		for _, call := range calls {
			expect.Contains(p.t, call.ToPassOn(), "cannot read the guest’s details yet")
			sure(lee.Do(p.t.Context(), call.Told(core.InstantOf(p.c.now))))
		}
		even(p.t, p.founder, lee)
		p.wants("[bed pickup]", 2)
		p.reads(lee, "Guest’s name: Zuri Quill")
	},
	"details go once, only over TLS, and again the day before": func(p *introducing) {
		p.allow("@Example.org, nhs.net")
		p.wants("[bed pickup]", 0)
		expect.Len(p.t, p.due(), 0)
		p.wait(1)
		p.wants("[bed pickup]", 2)
		text := p.send()
		for _, detail := range []string{"[Practice]", "Zuri Quill", "417", "960777", "Guildford GU2"} {
			expect.Contains(p.t, text, detail)
		}
		p.wants("[]", 1) // the driver still needs her number
		p.equal(p.send(), "")
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		expect.Contains(p.t, p.send(), "Flight number: ZQ555")
		p.day(-1)
		expect.Lacks(p.t, fmt.Sprint(p.due()), "Zuri")
		expect.Contains(p.t, p.send(), "Flight number: ZQ555")
	},
	"nothing is released for another domain": func(p *introducing) {
		p.allow("mail.example.org ample.org")
		p.wants("[bed pickup]", 2)
		expect.Lacks(p.t, p.readable(p.node), "Zuri")
	},
	"switching off stops what was released": func(p *introducing) {
		p.allow("example.org")
		p.allow("")
		p.equal(p.send(), "")
		p.wants("[bed pickup]", 2)
	},
	"a bounce or a corrected address undoes an email": func(p *introducing) {
		p.allow("example.org")
		p.send()
		expect.Len(p.t, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.c.now)-7200), 0)
		p.do(p.founder, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.c.now)))
		p.wants("[bed pickup]", 2)
		p.do(p.founder, amend.SetContact{Person: p.nora, Email: new("field@example.org")})
		expect.Contains(p.t, p.send(), "Zuri")
		p.wants("[]", 1)
		p.do(p.founder, amend.SetContact{Person: p.nora, Email: new("nora@home.example")})
		expect.Lacks(p.t, p.send(), "Zuri")
		p.wants("[bed pickup]", 2)
	},
	"a new landing that bounced stays as a call": func(p *introducing) {
		p.phone(p.booking)
		p.phone(p.pickup)
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.send()
		p.wants("[]", 0)
		p.do(p.founder, notice.Bounced(p.notices(core.ID{}), p.nora, core.InstantOf(p.c.now)))
		p.wait(20 * 24)
		p.wants("[bed pickup]", 2)
	},
	"a stop holds back what was released, and later details": func(p *introducing) {
		p.allow("example.org")
		p.do(p.founder, safety.StopPlacements{Subject: p.nora})
		expect.Lacks(p.t, p.send(), "Zuri")
		p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Personal.Flight = "ZQ555" })
		p.day(-1)
		expect.Lacks(p.t, p.send(), "Zuri")
		expect.Lacks(p.t, p.readable(p.node), "ZQ555")
		p.wants("[]", 0)
	},
	"a new pickup starts again, and erasing reaches the node": func(p *introducing) {
		p.allow("example.org")
		p.send()
		p.do(p.founder, volunteers.TakeBackPairing{Pairing: p.pickup})
		expect.Lacks(p.t, p.send(), "Zuri")
		p.pickup = p.drives(p.offer)
		p.wants("[pickup]", 0)
		expect.Contains(p.t, p.send(), "Zuri")
		p.do(p.founder, volunteers.TakeBackPairing{Pairing: p.pickup})
		p.do(p.founder, bookings.CancelBooking{Booking: p.booking})
		p.do(p.founder, amend.EraseSubject{Subject: p.guest})
		expect.Lacks(p.t, p.readable(p.node), "Zuri")
	},
	"sharers are both named, and a driver hears of a destination that changes back": func(p *introducing) {
		p.allow("example.org")
		p.send()
		p.do(p.founder, bookings.CancelBooking{Booking: p.booking})
		expect.Contains(p.t, p.send(), "Going to: Ask")
		facts := p.roomAt("4 Invented").Facts
		facts.Guests, facts.Import = 2, [16]byte{7}
		twin := p.do(p.founder, rooms.ListRoom{Facts: facts, Words: rooms.RoomWords{Title: "Twin"}, Week: 9000, Live: true, For: p.nora})
		p.hosts(twin, p.newGuest("Yemi", "RA2"), p.guest)
		p.wants("[bed pickup]", 0)
		text := p.send()
		expect.Contains(p.t, text, "Yemi Quill\nGuest’s name: Zuri Quill")
		expect.Contains(p.t, text, "Going to: Guildford GU2")
	},
	"the guest's own trust decides": func(p *introducing) {
		p.allow("example.org")
		p.guest = p.newGuest("Yemi", "RXX")
		p.drives(p.offer)
		expect.Lacks(p.t, p.send(), "Yemi")
		p.do(p.lead, members.SetMailDomains{Domains: "nhs.net"})
		expect.Lacks(p.t, p.send(), "Yemi")
		p.do(p.lead, members.SetMailDomains{Domains: "example.org"})
		expect.Contains(p.t, p.send(), "Yemi")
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
			p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 3600 })
			expect.Contains(p.t, p.send(), "I can still go: <mailto:leads@example.org?subject=I%20can%20still%20go")
			old := answer()
			p.change(p.founder, func(a *arrivals.ArrivalSeen) { a.Facts.Airport = airport })
			_, err := p.founder.Do(p.t.Context(), old)
			p.equal(core.CodeOf(err), core.Changed)
			p.equal(p.page(p.founder).PickupGap.Cause, command.CauseMoved)
			p.do(p.founder, answer())
			p.equal(p.page(p.founder).PickupGap.Kind, core.GapKind(0))
			p.equal(answer(), nil)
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
	p := newPlan(t)
	p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 5 * 3600 })
	still := p.reads(p.host, "I can still go")[0].Do
	_, err := p.lead.Do(t.Context(), still)
	p.equal(core.CodeOf(err), core.NotAllowed)
	p.do(p.host, still)
	p.equal(p.lift().At, p.page(p.lead).At)
	p.equal(p.page(p.lead).PickupGap.Kind, core.GapKind(0))
	expect.Lacks(t, fmt.Sprint(sure(p.host.Today(t.Context())).Tasks), "I can still go")
}
