package sqlite_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// mailing is a plan whose host's trust has a node without a lead's role. The founder leads that trust.
type mailing struct {
	*plan
	node *sqlite.Store
}

// newMailing returns a copy of the plan and its node for one test.
func newMailing(t *testing.T) *mailing {
	p := &mailing{plan: &plan{t: t}}
	setUpOnce(t, "mailing", func() {
		*p.plan = *newPlan(t)
		p.node = invite(t, p.founder, p.c, t.TempDir(), "IT", "RA2", core.RoleVolunteer)
		p.do(p.founder, amend.SetContact{Person: p.person(p.host), Email: new("sian@example.org"), Phone: new("07700 900321")})
		p.do(p.founder, members.NameNode{Device: p.node.Device()})
	}, &p.c, p.fieldsAnd(&p.node)...)
	return p
}

// do runs a command, shares it through the node and returns the ID of what it began.
func (p *mailing) do(s *sqlite.Store, c command.Command) core.ID {
	p.t.Helper()
	id := do(p.t, s, c).Began[0]
	evenAll(p.t, p.node, s, p.founder, p.lead, p.host)
	p.c.now = p.c.now.Add(time.Minute)
	return id
}

// due returns the emails that the node would send now.
func (p *mailing) due() []notice.Email { return sure(p.node.DueEmails(p.t.Context(), 0)) }

// sends expects one email, and no more once it is recorded.
func (p *mailing) sends(words ...string) {
	p.t.Helper()
	due := p.due()
	expect.Len(p.t, due, 1)
	text := due[0].To + " " + due[0].Subject + " " + due[0].Body
	p.t.Log(text)
	for _, w := range words {
		expect.Contains(p.t, text, w)
	}
	for _, secret := range []string{"Adaeze", "Nwosu", "suitcases", "07700", "Lane"} {
		expect.Lacks(p.t, text, secret)
	}
	p.equal(p.due()[0].ID, due[0].ID)
	p.do(p.node, due[0].Record(core.NoticeMailed))
	expect.Len(p.t, p.due(), 0)
}

// request asks for the room for a second guest, from the day that the first one leaves.
func (p *mailing) request() core.ID {
	dates := core.Range{From: p.dates.To, To: p.dates.To + 28}
	guest := p.do(p.lead, nurse(dates.From, "Adaeze", "Second", func(a *arrivals.RecordArrival) { a.Facts.Org = "RXX" }))
	return p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{guest}, Dates: dates, Note: "Three suitcases"})
}

func (p *mailing) states(about core.ID) string {
	var all []string
	for _, n := range sure(p.lead.Notices(p.t.Context(), about)) {
		all = append(all, n.Label()+" "+string(n.State))
	}
	return strings.Join(all, ", ")
}

// wait lets some hours pass.
func (p *mailing) wait(hours time.Duration) { p.c.now = p.c.now.Add(hours * time.Hour) }

var mailings = map[string]func(*mailing){
	"a request is emailed, repeated once, chased and asked again": func(p *mailing) {
		expect.Len(p.t, p.due(), 0) // what was confirmed before is not news
		id := p.request()
		p.equal(p.tasksOf(p.lead, "telephone"), 0)
		p.wait(1)
		p.reads(p.lead, "still not been sent")
		expect.Len(p.t, sure(p.founder.DueEmails(p.t.Context(), 0)), 0)
		p.do(p.host, p.due()[0].Record(core.NoticeMailed)) // only a node's word counts
		p.sends("sian@example.org", "Hello Siân,", id.String()[:10], "Open Settle", "Tom Price")
		p.wait(36)
		p.sends("Reminder")
		p.equal(p.tasksOf(p.lead, "telephone"), 0)
		p.wait(12)
		p.reads(p.founder, "Please phone Siân Rees on 07700 900321")
		expect.Lacks(p.t, fmt.Sprint(sure(p.lead.Today(p.t.Context())).Tasks), "07700")
		p.do(p.lead, p.reads(p.lead, "not answered yet")[0].Do)
		p.equal(p.tasksOf(p.founder, "telephone"), 0)
		p.equal(p.states(id), "Reminder mailed, Request telephoned")
		p.wait(24)
		again := p.do(p.lead, p.reads(p.lead, "has expired")[0].Do)
		p.equal(p.tasksOf(p.lead, "request_expired"), 0)
		p.sends(again.String()[:10])
		p.do(p.lead, bookings.WithdrawBooking{Booking: again})
		p.sends("withdrawn")
		p.do(p.lead, bookings.WithdrawBooking{Booking: p.request()})
		expect.Len(p.t, p.due(), 0)
	},
	"the history names who agreed to new dates, not the node": func(p *mailing) {
		p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To + 7}})
		p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
		d := sure(p.lead.BookingDetail(p.t.Context(), p.booking))
		last := len(d.Steps) - 1
		p.equal(d.Fold.Trail[last].Ref.Device, p.node.Device())
		expect.Contains(p.t, d.Steps[last].Who+" "+d.Steps[last].What, "Siân Rees changed the booking")
	},
	"changes of plan reach host and driver": func(p *mailing) {
		p.do(p.founder, pack.SetWords{Topic: "out_of_hours", Text: "01632 960150"})
		for range 2 {
			p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
			even(p.t, p.lead, p.node)
			p.sends("guest's flight has changed", "01632 960150", "you are picking up is now landing later.", p.page(p.lead).At.String())
		}
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "MAN" })
		even(p.t, p.lead, p.node)
		p.sends("including a flight change", "later, and at a different airport", "(MAN)\nOld details for this person (do not use): "+
			core.LandingInFull(p.lift().At)+" at ", "(LHR)\nGoing to: Guildford GU")
		p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To + 7}})
		p.sends("New leaving date", "35 nights")
		p.do(p.founder, notice.CallSheet(sure(p.founder.Notices(p.t.Context(), core.ID{})))[0].Answer(true))
		p.equal(p.stay(p.lead).Dates.Nights(), 35)
		p.c.now = (p.dates.From - 1).Time().Add(7 * time.Hour)
		expect.Len(p.t, p.due(), 0)
		p.wait(1)
		p.sends("right to rent")
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing})
		p.sends("booking has been cancelled", "Thank you for offering")
		p.equal(p.tasksOf(p.lead, "telephone"), 2)
	},
	"only the host is emailed about a clash and each correction": func(p *mailing) {
		p.do(p.founder, amend.SetContact{Email: new("lead@example.org")})
		p.do(p.lead, amend.SetContact{Email: new("tom@example.org")})
		won, lost := p.request(), p.request()
		do(p.t, p.host, bookings.AcceptBooking{Booking: lost})
		do(p.t, p.founder, bookings.AcceptBooking{Booking: won, Via: core.ViaPhone})
		even(p.t, p.founder, p.node)
		evenAll(p.t, p.node, p.host, p.founder, p.lead)
		p.sends("sian@example.org", "We could not book your room", "already taken", lost.String()[:10])

		p.do(p.lead, bookings.CancelBooking{Booking: p.booking})
		p.sends("sian@example.org", "Your booking has been cancelled")
		p.do(p.lead, bookings.CorrectBooking{Booking: p.booking, Reinstate: true})
		expect.Lacks(p.t, p.due()[0].Body, "gets your address")
		p.sends("sian@example.org", "Can we restore a booking from 7 December?")
		stay := p.stay(p.lead).Fold.Corrected.ReinstatedAs
		p.do(p.lead, payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.do(p.host, bookings.AcceptBooking{Booking: stay})
		p.do(p.lead, bookings.ConfirmBooking{Booking: stay})

		p.day(28)
		p.do(p.lead, bookings.MarkArrived{Booking: stay, On: p.dates.From})
		p.do(p.founder, bookings.CorrectBooking{Booking: stay, Dates: core.Range{From: p.dates.From + 1}, Agreed: true})
		p.sends("Please check who pays", "Guest pays: £424.29")
		slept := core.Range{From: p.dates.From + 2, To: p.dates.From + 16}
		p.do(p.host, bookings.MarkLeft{Booking: stay, On: slept.To}) // or the news would be left to a lead
		p.do(p.lead, bookings.CorrectBooking{Booking: stay, Dates: slept})
		p.sends("sian@example.org", "We have corrected a stay", slept.From.Long(), slept.To.Long(), "£220 for 14 nights", "may need to repay")
		p.do(p.lead, bookings.CorrectBooking{Booking: stay, Pays: payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerTrust}}})
		p.sends("sian@example.org", "Who pays your rent has changed", slept.From.Long(), slept.To.Long())
		p.do(p.lead, bookings.CorrectBooking{Booking: stay, Week: 5000})
		p.sends("sian@example.org", slept.From.Long(), slept.To.Long(), "New rent: £50 a week", "14 nights (was £220)")
		expect.Contains(p.t, notice.CallSheet(sure(p.lead.Notices(p.t.Context(), stay)))[0].Summary(), slept.String())
		p.do(p.lead, bookings.CorrectBooking{Booking: stay, Mistake: true})
		p.sends("sian@example.org", "booked from "+p.dates.String(), "no rent is due")
	},
	"a driver who is sent a new flight number is still told what changed": func(p *mailing) {
		was := p.lift().At
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Personal.Flight = a.Facts.At+3600, "ZZ 999" })
		even(p.t, p.lead, p.node)
		p.sends("is now landing later.", "Old details for this person (do not use): "+core.LandingInFull(was)+" at ")
	},
	"a driver who is asked without news of a flight change is told that the time is old": func(p *mailing) {
		lift, laptop := *p.lift(), invite(p.t, p.founder, p.c, p.t.TempDir(), "Ann", "RXX", core.RoleLead)
		evenAll(p.t, laptop, p.founder, p.lead)
		d := p.page(laptop)
		d.At += 24 * 3600
		do(p.t, laptop, arrivals.ChangeArrival{Arrival: p.guest, Facts: d.Seen().Facts})
		p.wait(1)
		p.do(p.lead, volunteers.AskVolunteer{Arrival: p.guest, Instead: lift.Pairing})
		even(p.t, laptop, p.node)
		p.sends("Flight now lands: "+core.LandingInFull(lift.At+24*3600), "Old details for this person (do not use): "+core.LandingInFull(lift.At)+"\n")
	},
	"a refused or unwanted address means a call, and an erased one gets no email": func(p *mailing) {
		id, host := p.request(), p.person(p.host)
		p.do(p.node, p.due()[0].Record(core.NoticeRefused))
		p.equal(p.states(id), "Request refused")
		p.do(p.founder, amend.SetContact{Email: new("lead@example.org")})
		p.sends("lead@example.org", "1 phone call to make")
		p.do(p.host, amend.SetContact{Email: new("rees@example.org"), Mail: core.SwitchOff})
		p.reads(p.lead, "asked not to receive emails")
		p.do(p.founder, amend.SetContact{Person: host, Mail: core.SwitchOn})
		p.equal(p.due()[0].To, "rees@example.org")
		p.equal(sure(p.node.Contact(p.t.Context(), host)).Phone, "")
		p.freeHost()
		p.do(p.host, amend.ErasePerson{})
		expect.Len(p.t, p.due(), 0)
		expect.NoError(p.t, p.node.WithView(p.t.Context(), func(v command.View) error {
			p.equal(sure(sure(members.ContactChoicesOf(v, host)).EmailOnNode(v)), "")
			return nil
		}))
	},
	"declined help is listed until its deadline": func(p *mailing) {
		guest := sure(p.lead.BookingDetail(p.t.Context(), p.request())).Arrival
		p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: guest})
		p.sends("Can you help", "stay with you")
		asked := sure(p.lead.Pairings(p.t.Context(), volunteers.PairingFilter{Arrival: guest}))[0]
		declined := func(after core.Instant) int {
			return len(sure(p.founder.Pairings(p.t.Context(), volunteers.PairingFilter{Declined: true, DueAfter: after})))
		}
		p.equal(declined(0), 0)
		do(p.t, p.founder, volunteers.AnswerPairing{Pairing: asked.Pairing})
		p.equal(declined(asked.Deadline-1), 1)
		p.equal(declined(asked.Deadline), 0)
	},
	"the node answers while the host's computer is off": func(p *mailing) {
		id := p.request()
		guest := sure(p.lead.BookingDetail(p.t.Context(), id)).Arrival
		p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: guest})
		p.sends("Can you help", "stay with you")
		for _, n := range notice.CallSheet(sure(p.founder.Notices(p.t.Context(), core.ID{}))) {
			do(p.t, p.founder, n.Answer(true))
		}
		evenAll(p.t, p.node, p.founder, p.lead)
		p.equal(sure(p.lead.Pairings(p.t.Context(), volunteers.PairingFilter{Arrival: guest}))[0].State, core.PairingAccepted)
		p.do(p.lead, bookings.ConfirmBooking{Booking: id})
		p.sends("Your booking is confirmed", "Thank you for volunteering")
		p.do(p.node, rooms.HandKeeper{Room: p.room, To: p.host.Device()})
		p.equal(detail(p.t, p.lead, p.room).Keeper, p.host.Device())
	},
	"only one copy of a node sends, and a registrar can choose which": func(p *mailing) {
		first := p.node.Device()
		named := func() (device core.DeviceID) {
			expect.NoError(p.t, sqlite.InView(p.founder, func(v command.View) { device = v.System().NodeOf("RA2", core.DateOf(v.Now())).Device }))
			return device
		}
		for range 2 {
			sure(p.node.Reissue(p.t.Context()))
			even(p.t, p.node, p.founder)
			p.wait(1)
			p.equal(named(), p.node.Device())
		}
		p.request()
		expect.Len(p.t, p.due(), 1)
		p.do(p.founder, members.NameNode{Device: first})
		p.equal(named(), first)
		expect.Len(p.t, p.due(), 0)
	},
	"a restored node carries on under its new key": func(p *mailing) {
		id := p.request()
		p.node = (&speakUpTrust{t: p.t, clock: p.c, coordinator: p.founder}).restore(p.node, p.node.Dir(), "")
		even(p.t, p.node, p.founder)
		p.sends(id.String()[:10])
		p.equal(detail(p.t, p.lead, p.room).Keeper, p.node.Device())
		p.equal(p.tasksOf(p.founder, "name_node"), 0)
		p.do(p.lead, volunteers.AskVolunteer{Offer: p.offer, Arrival: sure(p.lead.BookingDetail(p.t.Context(), id)).Arrival})
		p.wait(73)
		p.sends("Our request has closed") // and nothing of the pickup, which she never knew of
		p.do(p.lead, p.reads(p.lead, "did not answer the request to meet Adaeze Second at the airport")[0].Do)
		p.sends("Can you help")
	},
}

func TestNotices(t *testing.T) {
	for name, story := range mailings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(newMailing(t))
		})
	}
}
