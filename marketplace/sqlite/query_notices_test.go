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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// wantEmail expects one email, and no more once it is recorded.
func wantEmail(p *storetest.Mailing, words ...string) {
	p.T.Helper()
	due := p.DueEmails()
	expect.Len(p.T, due, 1)
	text := due[0].To + " " + due[0].Subject + " " + due[0].Body
	p.T.Log(text)
	for _, w := range words {
		expect.Contains(p.T, text, w)
	}
	for _, secret := range []string{"Adaeze", "Nwosu", "suitcases", "07700", "Lane"} {
		expect.Lacks(p.T, text, secret)
	}
	p.Equal(p.DueEmails()[0].ID, due[0].ID)
	p.Do(p.Node, due[0].Record(core.NoticeMailed))
	expect.Len(p.T, p.DueEmails(), 0)
}

func noticeStates(p *storetest.Mailing, about core.ID) string {
	var all []string
	for _, n := range storetest.Must(p.Lead.Notices(p.T.Context(), about)) {
		all = append(all, n.Label()+" "+string(n.State))
	}
	return strings.Join(all, ", ")
}

var mailings = map[string]func(*storetest.Mailing){
	"a request is emailed, repeated once, chased and asked again": func(p *storetest.Mailing) {
		expect.Len(p.T, p.DueEmails(), 0) // what was confirmed before is not news
		id := p.RequestNext()
		p.Equal(p.CountTasks(p.Lead, "telephone"), 0)
		p.Wait(1)
		p.WantTask(p.Lead, "still not been sent")
		expect.Len(p.T, storetest.Must(p.Founder.DueEmails(p.T.Context(), 0)), 0)
		p.Do(p.Host, p.DueEmails()[0].Record(core.NoticeMailed)) // only a node's word counts
		wantEmail(p, "sian@example.org", "Hello Siân,", id.String()[:10], "Open Settle", "Tom Price")
		p.Wait(36)
		wantEmail(p, "Reminder")
		p.Equal(p.CountTasks(p.Lead, "telephone"), 0)
		p.Wait(12)
		p.WantTask(p.Founder, "Please phone Siân Rees on 07700 900321")
		expect.Lacks(p.T, fmt.Sprint(storetest.Must(p.Lead.Today(p.T.Context())).Tasks), "07700")
		p.Do(p.Lead, p.WantTask(p.Lead, "not answered yet")[0].Do)
		p.Equal(p.CountTasks(p.Founder, "telephone"), 0)
		p.Equal(noticeStates(p, id), "Reminder mailed, Request telephoned")
		p.Wait(24)
		again := p.Do(p.Lead, p.WantTask(p.Lead, "has expired")[0].Do)
		p.Equal(p.CountTasks(p.Lead, "request_expired"), 0)
		wantEmail(p, again.String()[:10])
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: again})
		wantEmail(p, "withdrawn")
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: p.RequestNext()})
		expect.Len(p.T, p.DueEmails(), 0)
	},
	"the history names who agreed to new dates, not the node": func(p *storetest.Mailing) {
		p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
		d := storetest.Must(p.Lead.BookingDetail(p.T.Context(), p.Booking))
		last := len(d.Steps) - 1
		p.Equal(d.Fold.Trail[last].Ref.Device, p.Node.Device())
		expect.Contains(p.T, d.Steps[last].Who+" "+d.Steps[last].What, "Siân Rees changed the booking")
	},
	"changes of plan reach host and driver": func(p *storetest.Mailing) {
		p.Do(p.Founder, pack.SetWords{Topic: "out_of_hours", Text: "01632 960150"})
		for range 2 {
			p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
			storetest.Exchange(p.T, p.Lead, p.Node)
			wantEmail(p, "guest's flight has changed", "01632 960150", "you are picking up is now landing later.", p.Page(p.Lead).At.String())
		}
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Airport = "MAN" })
		storetest.Exchange(p.T, p.Lead, p.Node)
		wantEmail(p, "including a flight change", "later, and at a different airport", "(MAN)\nOld details for this person (do not use): "+
			core.LandingInFull(p.Lift().At)+" at ", "(LHR)\nGoing to: Guildford GU")
		p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
		wantEmail(p, "New leaving date", "35 nights")
		p.Do(p.Founder, notice.CallSheet(storetest.Must(p.Founder.Notices(p.T.Context(), core.ID{})))[0].Answer(true))
		p.Equal(p.Stay(p.Lead).Dates.Nights(), 35)
		p.Clock.Time = (p.Dates.From - 1).Time().Add(7 * time.Hour)
		expect.Len(p.T, p.DueEmails(), 0)
		p.Wait(1)
		wantEmail(p, "right to rent")
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		wantEmail(p, "booking has been cancelled", "Thank you for offering")
		p.Equal(p.CountTasks(p.Lead, "telephone"), 2)
	},
	"only the host is emailed about a clash and each correction": func(p *storetest.Mailing) {
		p.Do(p.Founder, amend.SetContact{Email: new("lead@example.org")})
		p.Do(p.Lead, amend.SetContact{Email: new("tom@example.org")})
		won, lost := p.RequestNext(), p.RequestNext()
		storetest.Do(p.T, p.Host, bookings.AcceptBooking{Booking: lost})
		storetest.Do(p.T, p.Founder, bookings.AcceptBooking{Booking: won, Via: core.ViaPhone})
		storetest.Exchange(p.T, p.Founder, p.Node)
		storetest.ExchangeAll(p.T, p.Node, p.Host, p.Founder, p.Lead)
		wantEmail(p, "sian@example.org", "We could not book your room", "already taken", lost.String()[:10])

		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking})
		wantEmail(p, "sian@example.org", "Your booking has been cancelled")
		p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, Reinstate: true})
		expect.Lacks(p.T, p.DueEmails()[0].Body, "gets your address")
		wantEmail(p, "sian@example.org", "Can we restore a booking from 7 December?")
		stay := p.Stay(p.Lead).Fold.Corrected.ReinstatedAs
		p.Do(p.Lead, payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.Do(p.Host, bookings.AcceptBooking{Booking: stay})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: stay})

		p.SetDay(28)
		p.Do(p.Lead, bookings.MarkArrived{Booking: stay, On: p.Dates.From})
		p.Do(p.Founder, bookings.CorrectBooking{Booking: stay, Dates: core.Range{From: p.Dates.From + 1}, Agreed: true})
		wantEmail(p, "Please check who pays", "Guest pays: £424.29")
		slept := core.Range{From: p.Dates.From + 2, To: p.Dates.From + 16}
		p.Do(p.Host, bookings.MarkLeft{Booking: stay, On: slept.To}) // or the news would be left to a lead
		p.Do(p.Lead, bookings.CorrectBooking{Booking: stay, Dates: slept})
		wantEmail(p, "sian@example.org", "We have corrected a stay", slept.From.Long(), slept.To.Long(), "£220 for 14 nights", "may need to repay")
		p.Do(p.Lead, bookings.CorrectBooking{Booking: stay, Pays: payment.Set{Booking: stay, Terms: core.PaymentTerms{Payer: core.PayerTrust}}})
		wantEmail(p, "sian@example.org", "Who pays your rent has changed", slept.From.Long(), slept.To.Long())
		p.Do(p.Lead, bookings.CorrectBooking{Booking: stay, Week: 5000})
		wantEmail(p, "sian@example.org", slept.From.Long(), slept.To.Long(), "New rent: £50 a week", "14 nights (was £220)")
		expect.Contains(p.T, notice.CallSheet(storetest.Must(p.Lead.Notices(p.T.Context(), stay)))[0].Summary(), slept.String())
		p.Do(p.Lead, bookings.CorrectBooking{Booking: stay, Mistake: true})
		wantEmail(p, "sian@example.org", "booked from "+p.Dates.String(), "no rent is due")
	},
	"a driver who is sent a new flight number is still told what changed": func(p *storetest.Mailing) {
		was := p.Lift().At
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At, a.Personal.Flight = a.Facts.At+3600, "ZZ 999" })
		storetest.Exchange(p.T, p.Lead, p.Node)
		wantEmail(p, "is now landing later.", "Old details for this person (do not use): "+core.LandingInFull(was)+" at ")
	},
	"a driver who is asked without news of a flight change is told that the time is old": func(p *storetest.Mailing) {
		lift, laptop := *p.Lift(), storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Ann", "RXX", core.RoleLead)
		storetest.ExchangeAll(p.T, laptop, p.Founder, p.Lead)
		d := p.Page(laptop)
		d.At += 24 * 3600
		storetest.Do(p.T, laptop, arrivals.ChangeArrival{Arrival: p.Guest, Facts: d.Seen().Facts})
		p.Wait(1)
		p.Do(p.Lead, volunteers.AskVolunteer{Arrival: p.Guest, Instead: lift.Pairing})
		storetest.Exchange(p.T, laptop, p.Node)
		wantEmail(p, "Flight now lands: "+core.LandingInFull(lift.At+24*3600), "Old details for this person (do not use): "+core.LandingInFull(lift.At)+"\n")
	},
	"a refused or unwanted address means a call, and an erased one gets no email": func(p *storetest.Mailing) {
		id, host := p.RequestNext(), p.Person(p.Host)
		p.Do(p.Node, p.DueEmails()[0].Record(core.NoticeRefused))
		p.Equal(noticeStates(p, id), "Request refused")
		p.Do(p.Founder, amend.SetContact{Email: new("lead@example.org")})
		wantEmail(p, "lead@example.org", "1 phone call to make")
		p.Do(p.Host, amend.SetContact{Email: new("rees@example.org"), Mail: core.SwitchOff})
		p.WantTask(p.Lead, "asked not to receive emails")
		p.Do(p.Founder, amend.SetContact{Person: host, Mail: core.SwitchOn})
		p.Equal(p.DueEmails()[0].To, "rees@example.org")
		p.Equal(storetest.Must(p.Node.Contact(p.T.Context(), host)).Phone, "")
		freeHost(p.Plan)
		p.Do(p.Host, amend.ErasePerson{})
		expect.Len(p.T, p.DueEmails(), 0)
		expect.NoError(p.T, p.Node.WithView(p.T.Context(), func(v command.View) error {
			p.Equal(storetest.Must(storetest.Must(members.ContactChoicesOf(v, host)).EmailOnNode(v)), "")
			return nil
		}))
	},
	"declined help is listed until its deadline": func(p *storetest.Mailing) {
		guest := storetest.Must(p.Lead.BookingDetail(p.T.Context(), p.RequestNext())).Arrival
		p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: guest})
		wantEmail(p, "Can you help", "stay with you")
		asked := storetest.Must(p.Lead.Pairings(p.T.Context(), volunteers.PairingFilter{Arrival: guest}))[0]
		declined := func(after core.Instant) int {
			return len(storetest.Must(p.Founder.Pairings(p.T.Context(), volunteers.PairingFilter{Declined: true, DueAfter: after})))
		}
		p.Equal(declined(0), 0)
		storetest.Do(p.T, p.Founder, volunteers.AnswerPairing{Pairing: asked.Pairing})
		p.Equal(declined(asked.Deadline-1), 1)
		p.Equal(declined(asked.Deadline), 0)
	},
	"the node answers while the host's computer is off": func(p *storetest.Mailing) {
		id := p.RequestNext()
		guest := storetest.Must(p.Lead.BookingDetail(p.T.Context(), id)).Arrival
		p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: guest})
		wantEmail(p, "Can you help", "stay with you")
		for _, n := range notice.CallSheet(storetest.Must(p.Founder.Notices(p.T.Context(), core.ID{}))) {
			storetest.Do(p.T, p.Founder, n.Answer(true))
		}
		storetest.ExchangeAll(p.T, p.Node, p.Founder, p.Lead)
		p.Equal(storetest.Must(p.Lead.Pairings(p.T.Context(), volunteers.PairingFilter{Arrival: guest}))[0].State, core.PairingAccepted)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: id})
		wantEmail(p, "Your booking is confirmed", "Thank you for volunteering")
		p.Do(p.Node, rooms.HandKeeper{Room: p.Room, To: p.Host.Device()})
		p.Equal(detail(p.T, p.Lead, p.Room).Keeper, p.Host.Device())
	},
	"only one copy of a node sends, and a registrar can choose which": func(p *storetest.Mailing) {
		first := p.Node.Device()
		named := func() (device core.DeviceID) {
			expect.NoError(p.T, sqlite.InView(p.Founder, func(v command.View) { device = v.System().NodeOf("RA2", core.DateOf(v.Now())).Device }))
			return device
		}
		for range 2 {
			storetest.Must(p.Node.Reissue(p.T.Context()))
			storetest.Exchange(p.T, p.Node, p.Founder)
			p.Wait(1)
			p.Equal(named(), p.Node.Device())
		}
		p.RequestNext()
		expect.Len(p.T, p.DueEmails(), 1)
		p.Do(p.Founder, members.NameNode{Device: first})
		p.Equal(named(), first)
		expect.Len(p.T, p.DueEmails(), 0)
	},
	"a restored node carries on under its new key": func(p *storetest.Mailing) {
		id := p.RequestNext()
		p.Node = (&speakUpTrust{t: p.T, clock: p.Clock, coordinator: p.Founder}).restore(p.Node, p.Node.Dir(), "")
		storetest.Exchange(p.T, p.Node, p.Founder)
		wantEmail(p, id.String()[:10])
		p.Equal(detail(p.T, p.Lead, p.Room).Keeper, p.Node.Device())
		p.Equal(p.CountTasks(p.Founder, "name_node"), 0)
		p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Offer, Arrival: storetest.Must(p.Lead.BookingDetail(p.T.Context(), id)).Arrival})
		p.Wait(73)
		wantEmail(p, "Our request has closed") // and nothing of the pickup, which she never knew of
		p.Do(p.Lead, p.WantTask(p.Lead, "did not answer the request to meet Adaeze Second at the airport")[0].Do)
		wantEmail(p, "Can you help")
	},
}

func TestNotices(t *testing.T) {
	for name, story := range mailings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(storetest.NewMailing(t))
		})
	}
}
