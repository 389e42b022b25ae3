package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// comingText returns the plans on someone's Home page as one text.
func comingText(p *storetest.Mailing, s *sqlite.Store) string {
	var all []string
	for _, c := range storetest.Must(s.Agenda(p.T.Context(), today.Query{Summary: true})).Coming {
		all = append(all, c.Title, c.Detail)
	}
	return strings.Join(all, "\n")
}

func wantComing(p *storetest.Mailing, s *sqlite.Store, words ...string) {
	p.T.Helper()
	for _, w := range words {
		expect.Contains(p.T, comingText(p, s), w)
	}
}

// sendDueEmails records everything that is due, and returns its text.
func sendDueEmails(p *storetest.Mailing) (text string) {
	for _, e := range p.DueEmails() {
		text += e.To + " " + e.Subject + " " + e.Body
		p.Do(p.Node, e.Record(core.NoticeMailed))
	}
	return text
}

func countUnread(p *storetest.Mailing, s *sqlite.Store) int { return p.CountTasks(s, "read_message") }

func writeMessage(p *storetest.Mailing, s *sqlite.Store) {
	p.Do(s, bookings.WriteLetter{About: p.Booking, Text: "Three suitcases"})
}

var comings = map[string]func(*storetest.Mailing){
	"a message from another trust's coordinator is a task for the host and the lead": func(p *storetest.Mailing) {
		writeMessage(p, p.Founder)
		p.Equal(fmt.Sprint(countUnread(p, p.Host), countUnread(p, p.Lead), countUnread(p, p.Founder)), "1 1 0")
		expect.Contains(p.T, storetest.Must(p.Founder.Conversation(p.T.Context(), p.Booking)).Advice(), "Settle tells Siân Rees")
	},
	"a host gets the numbers, and loses them when their owners are erased": func(p *storetest.Mailing) {
		wantComing(p, p.Host, "is coming to stay on", "Driver: Siân Rees", "Tom Price (phone number not known yet)", "not yet recorded who pays")
		p.Do(p.Lead, amend.SetContact{Phone: new("01632 960111")})
		p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone, a.Personal.Flight = "+234 555 0100", "BA74" })
		p.Equal(strings.Count(comingText(p, p.Host), "Lead: Tom Price, 01632 960111"), 2) // as host and as driver
		p.Equal(strings.Count(comingText(p, p.Host), "Flight: BA74"), 2)
		wantComing(p, p.Host, "pays you")
		p.Equal(storetest.Must(p.Host.Plan(p.T.Context(), p.Booking)).Guests[0].Phone.Text, "+234 555 0100")
		expect.Contains(p.T, storetest.Must(p.Host.Conversation(p.T.Context(), p.Booking)).Advice(), "01632 960111")
		p.Equal(comingText(p, p.Lead), "")
		p.Do(p.Lead, amend.SetContact{Phone: new("")})
		p.Do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		expect.Lacks(p.T, comingText(p, p.Host), "01632")
		expect.Lacks(p.T, comingText(p, p.Host), "+234")
		expect.Lacks(p.T, comingText(p, p.Host), "BA74")
	},
	"a guest's number waits for the confirmation": func(p *storetest.Mailing) {
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "+234 555 0100" })
		next := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 28}})
		p.WantTask(p.Host, "not yet recorded who pays")
		wantEmail(p, "Who pays: Not recorded yet")
		p.Do(p.Host, bookings.AcceptBooking{Booking: next})
		p.Equal(storetest.Must(p.Host.Plan(p.T.Context(), next)).Guests[0].Phone.Text, "")
		wantComing(p, p.Host, "waiting for the lead to confirm")
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
		p.Equal(storetest.Must(p.Host.Plan(p.T.Context(), next)).Guests[0].Phone.Text, "+234 555 0100")
	},
	"emails speak to the host about who pays": func(p *storetest.Mailing) {
		p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		next := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 28}})
		p.Do(p.Lead, payment.Set{Booking: next, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		expect.Contains(p.T, sendDueEmails(p), "Guest pays: £")
		p.Do(p.Lead, bookings.WithdrawBooking{Booking: next})
		sendDueEmails(p)
		p.SetHour(-1, 8)
		reminders := sendDueEmails(p)
		expect.Contains(p.T, reminders, "Your guest is coming")
		expect.Contains(p.T, reminders, "Trust pays: £")
	},
	"reminders come the day before, and again after a delay": func(p *storetest.Mailing) {
		p.SetHour(-2, 12)
		p.Equal(p.CountTasks(p.Host, "guest_due")+p.CountTasks(p.Host, "help_due"), 0)
		expect.Lacks(p.T, sendDueEmails(p), "tomorrow")
		p.SetHour(-1, 7)
		p.Equal(p.CountTasks(p.Host, "guest_due")+p.CountTasks(p.Host, "help_due"), 2)
		expect.Len(p.T, p.DueEmails(), 0)
		p.SetHour(-1, 8)
		wantEmail(p, "Your guest is coming to stay tomorrow", "at the airport tomorrow", "Tom Price")
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		expect.Lacks(p.T, sendDueEmails(p), "tomorrow")
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 24 * 3600 })
		wantComing(p, p.Host, "The room is still booked from", "You agreed to")
		p.Equal(p.CountTasks(p.Host, "guest_due"), 0)
		p.Equal(p.CountTasks(p.Host, "guest_plans_changed")+p.CountTasks(p.Host, "help_plans_changed"), 2)
		p.SetHour(1, 9)
		p.Equal(p.CountTasks(p.Host, command.TaskMarkArrived)+p.CountTasks(p.Host, command.TaskFinishPairing), 0)
		expect.Lacks(p.T, sendDueEmails(p), "tomorrow")
		p.SetHour(2, 9)
		wantEmail(p, "Your guest is coming to stay tomorrow", "now lands tomorrow")
	},
	"the same driver is asked about a new time": func(p *storetest.Mailing) {
		p.Do(p.Lead, amend.SetContact{Phone: new("01632 960111")})
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "+234 555 0100" })
		was := *p.Lift()
		p.Equal(new(storetest.Must(p.Host.Plan(p.T.Context(), was.Pairing))).LeadLine().Value, "Tom Price, 01632 960111")
		p.Clock.Time = was.At.Time().Add(-2 * time.Hour)
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 1800 })
		p.Wait(1)
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 600 })
		lands := was.At + 2400
		wantComing(p, p.Host, "now lands at LHR on "+lands.String()+", instead of "+was.At.String(), "“Stop helping”", "address is in your colleague’s arrival pack")

		p.Do(p.Lead, volunteers.AskVolunteer{Arrival: p.Guest, Instead: was.Pairing})
		next := p.Lift().Pairing
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 0)
		p.WantTask(p.Host, "instead? This is a new time for the pickup that was agreed for "+was.At.String()+". Answer as soon as you can")
		p.WantTask(p.Host, "if needed. Lead: Tom Price, 01632 960111.")
		p.Equal(storetest.Must(p.Host.Plan(p.T.Context(), next)).Guests[0].Phone.Text, "")
		wantComing(p, p.Host, "Driver: Siân Rees (not confirmed for this landing)")
		expect.Lacks(p.T, comingText(p, p.Host), "driver has changed")

		p.Do(p.Host, volunteers.AcceptPairing{Pairing: next})
		storetest.ExchangeAll(p.T, p.Node, p.Founder, p.Lead, p.Host)
		p.Equal(p.Lift().State, core.PairingAccepted)
		p.Clock.Time = lands.Time().Add(time.Minute)
		expect.Lacks(p.T, comingText(p, p.Host), "You are due to meet")
		p.WantTask(p.Host, "up to date. Lands: "+lands.String())
	},
	"a driver who declines the new time is no longer expected": func(p *storetest.Mailing) {
		p.Edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		was := p.Lift().Pairing
		p.Do(p.Lead, volunteers.AskVolunteer{Arrival: p.Guest, Instead: was})
		p.Equal(storetest.Must(p.Lead.Notices(p.T.Context(), was))[0].Label(), "Replaced by a new request")
		p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Lift().Pairing})
		p.Equal(storetest.Must(p.Lead.Notices(p.T.Context(), was))[0].Label(), "Cancellation")
		wantComing(p, p.Host, "The driver has changed", "Driver: not arranged yet")
	},
	"a backlog is only searched for the numbers that its own lead owes": func(p *storetest.Mailing) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Una Vale", "RXX", core.RoleLead)
		next := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 28}})
		p.Do(p.Host, bookings.AcceptBooking{Booking: next})
		storetest.ExchangeAll(p.T, p.Lead, colleague, p.Founder)
		// The number and the confirmation cross, so neither author can pass the number on.
		arrival := p.Page(colleague)
		seen := arrival.Seen()
		seen.Personal.Phone = "+234 555 0100"
		storetest.Do(p.T, colleague, arrivals.ChangeArrival{Arrival: p.Guest, Facts: seen.Facts, Personal: &seen.Personal})
		storetest.Do(p.T, p.Lead, bookings.ConfirmBooking{Booking: next})
		for _, s := range []*sqlite.Store{colleague, p.Lead} {
			storetest.Carry(p.T, s, p.Host)
		}
		storetest.Do(p.T, p.Host, command.Batch{Commands: slices.Repeat([]command.Command{rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}}, 200)})
		for _, c := range []struct {
			lead *sqlite.Store
			want string
		}{{colleague, ""}, {p.Lead, "+234 555 0100"}} {
			storetest.Carry(p.T, p.Host, c.lead)
			storetest.Carry(p.T, c.lead, p.Host)
			p.Equal(storetest.Must(p.Host.Plan(p.T.Context(), next)).Guests[0].Phone.Text, c.want)
		}
	},
	"a host gets the number of a lead's successor": func(p *storetest.Mailing) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Una Vale", "RXX", core.RoleLead)
		storetest.ExchangeAll(p.T, colleague, p.Founder, p.Lead)
		p.Do(colleague, amend.SetContact{Phone: new("01632 960222")})
		storetest.Do(p.T, p.Founder, leaver.Leave{Person: p.Person(p.Lead), Successor: p.Person(colleague)})
		storetest.ExchangeAll(p.T, p.Founder, colleague, p.Host)
		storetest.ExchangeAll(p.T, p.Founder, colleague, p.Host)
		p.WantTask(p.Host, "Una Vale’s phone number is 01632 960222.")
	},
	"a host hears of another driver, another lead and a cancellation": func(p *storetest.Mailing) {
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing, Reason: core.ReasonPlansChanged})
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Una Vale", "RXX", core.RoleLead)
		storetest.ExchangeAll(p.T, colleague, p.Founder, p.Lead)
		p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: core.TeamLead, Person: p.Person(colleague), Contact: "01632 960222"})
		wantComing(p, p.Host, "The driver has changed", "Driver: not arranged yet", "lead is now Una Vale", "Una Vale, 01632 960222")
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.SetHour(-1, 9)
		p.WantTask(p.Host, "has been cancelled")
		p.Equal(p.CountTasks(p.Host, "guest_due"), 0)
		expect.Lacks(p.T, sendDueEmails(p), "tomorrow")
	},
	"a message to a host is announced until the host reads it": func(p *storetest.Mailing) {
		writeMessage(p, p.Lead)
		wantEmail(p, "You have a new message", p.Booking.String()[:10])
		writeMessage(p, p.Lead)
		expect.Len(p.T, p.DueEmails(), 0)
		p.Equal(countUnread(p, p.Lead)+countUnread(p, p.Founder), 0)
		storetest.Do(p.T, p.Founder, bookings.ReadMessages{Booking: p.Booking})
		p.Share()
		p.WantTask(p.Host, "You have 2 new messages")
		p.Do(p.Host, bookings.ReadMessages{Booking: p.Booking})
		p.Equal(countUnread(p, p.Host), 0)
		writeMessage(p, p.Lead)
		wantEmail(p, "You have a new message")
		writeMessage(p, p.Host)
		p.Equal(countUnread(p, p.Host), 0)
		p.Equal(countUnread(p, p.Lead), 1)
	},
	"a colleague who only looks leaves the message for the guest's lead": func(p *storetest.Mailing) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Una Vale", "RXX", core.RoleLead)
		meet := func() { storetest.ExchangeAll(p.T, colleague, p.Lead, p.Founder, p.Host) }
		meet()
		writeMessage(p, p.Host)
		meet()
		p.Equal(countUnread(p, colleague), 1)
		p.Do(colleague, bookings.ReadMessages{Booking: p.Booking})
		p.Equal(countUnread(p, colleague), 0)
		p.Equal(countUnread(p, p.Lead), 1)
		writeMessage(p, colleague)
		p.Equal(countUnread(p, p.Lead), 0)
		writeMessage(p, p.Host)
		p.Do(p.Lead, bookings.ReadMessages{Booking: p.Booking})
		meet()
		p.Equal(countUnread(p, colleague), 0)
	},
	"a reply does not hide a message that crossed with it": func(p *storetest.Mailing) {
		storetest.Do(p.T, p.Host, bookings.WriteLetter{About: p.Booking, Text: "Does she eat fish?"})
		p.Wait(1)
		writeMessage(p, p.Lead)
		p.Equal(countUnread(p, p.Lead)+countUnread(p, p.Host), 2)
		p.Do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		p.Equal(countUnread(p, p.Lead)+countUnread(p, p.Host), 0)
	},
}

func TestWhatIsComing(t *testing.T) {
	for name, story := range comings {
		t.Run(name, func(t *testing.T) { story(storetest.NewMailing(t)) })
	}
}

func TestADriverIsNotSentToARoomThatTheGuestNoLongerNeeds(t *testing.T) {
	p := storetest.NewPlan(t)
	expect.NotEqual(t, p.Lift().Destination, "")
	p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Place: guests.OtherPlace{Address: "3 Quiet Close"}})
	expect.Contains(t, p.Lift().Destination, "ask the lead")
}
