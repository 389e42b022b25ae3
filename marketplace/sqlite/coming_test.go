package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// coming returns the plans on someone's Home page as one text.
func (p *mailing) coming(s *sqlite.Store) string {
	var all []string
	for _, c := range sure(s.Agenda(p.t.Context(), today.Query{Summary: true})).Coming {
		all = append(all, c.Title, c.Detail)
	}
	return strings.Join(all, "\n")
}

func (p *mailing) expects(s *sqlite.Store, words ...string) {
	p.t.Helper()
	for _, w := range words {
		expect.Contains(p.t, p.coming(s), w)
	}
}

// edit changes the guest's record on the lead's computer, and shares it with the node.
func (p *mailing) edit(edit func(*arrivals.ArrivalSeen)) {
	p.change(p.lead, edit)
	even(p.t, p.lead, p.node)
}

// at sets the clock to an hour in London, some days from the first night.
func (p *mailing) at(days core.Date, hour time.Duration) {
	p.c.now = core.LandingOn(p.dates.From + days).Time().Add((hour - 12) * time.Hour)
}

// emails records everything that is due, and returns its text.
func (p *mailing) emails() (text string) {
	for _, e := range p.due() {
		text += e.To + " " + e.Subject + " " + e.Body
		p.do(p.node, e.Record(core.NoticeMailed))
	}
	return text
}

func (p *mailing) unread(s *sqlite.Store) int { return p.tasksOf(s, "read_message") }

func (p *mailing) write(s *sqlite.Store) {
	p.do(s, bookings.WriteLetter{About: p.booking, Text: "Three suitcases"})
}

var comings = map[string]func(*mailing){
	"a message from another trust's coordinator is a task for the host and the lead": func(p *mailing) {
		p.write(p.founder)
		p.equal(fmt.Sprint(p.unread(p.host), p.unread(p.lead), p.unread(p.founder)), "1 1 0")
		expect.Contains(p.t, sure(p.founder.Conversation(p.t.Context(), p.booking)).Advice(), "Settle tells Siân Rees")
	},
	"a host gets the numbers, and loses them when their owners are erased": func(p *mailing) {
		p.expects(p.host, "is coming to stay on", "Driver: Siân Rees", "Tom Price (phone number not known yet)", "not yet recorded who pays")
		p.do(p.lead, amend.SetContact{Phone: new("01632 960111")})
		p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone, a.Personal.Flight = "+234 555 0100", "BA74" })
		p.equal(strings.Count(p.coming(p.host), "Lead: Tom Price, 01632 960111"), 2) // as host and as driver
		p.equal(strings.Count(p.coming(p.host), "Flight: BA74"), 2)
		p.expects(p.host, "pays you")
		p.equal(sure(p.host.Plan(p.t.Context(), p.booking)).Guests[0].Phone.Text, "+234 555 0100")
		expect.Contains(p.t, sure(p.host.Conversation(p.t.Context(), p.booking)).Advice(), "01632 960111")
		p.equal(p.coming(p.lead), "")
		p.do(p.lead, amend.SetContact{Phone: new("")})
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		expect.Lacks(p.t, p.coming(p.host), "01632")
		expect.Lacks(p.t, p.coming(p.host), "+234")
		expect.Lacks(p.t, p.coming(p.host), "BA74")
	},
	"a guest's number waits for the confirmation": func(p *mailing) {
		p.edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "+234 555 0100" })
		next := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 28}})
		p.reads(p.host, "not yet recorded who pays")
		p.sends("Who pays: Not recorded yet")
		p.do(p.host, bookings.AcceptBooking{Booking: next})
		p.equal(sure(p.host.Plan(p.t.Context(), next)).Guests[0].Phone.Text, "")
		p.expects(p.host, "waiting for the lead to confirm")
		p.do(p.lead, bookings.ConfirmBooking{Booking: next})
		p.equal(sure(p.host.Plan(p.t.Context(), next)).Guests[0].Phone.Text, "+234 555 0100")
	},
	"emails speak to the host about who pays": func(p *mailing) {
		p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		next := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 28}})
		p.do(p.lead, payment.Set{Booking: next, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		expect.Contains(p.t, p.emails(), "Guest pays: £")
		p.do(p.lead, bookings.WithdrawBooking{Booking: next})
		p.emails()
		p.at(-1, 8)
		reminders := p.emails()
		expect.Contains(p.t, reminders, "Your guest is coming")
		expect.Contains(p.t, reminders, "Trust pays: £")
	},
	"reminders come the day before, and again after a delay": func(p *mailing) {
		p.at(-2, 12)
		p.equal(p.tasksOf(p.host, "guest_due")+p.tasksOf(p.host, "help_due"), 0)
		expect.Lacks(p.t, p.emails(), "tomorrow")
		p.at(-1, 7)
		p.equal(p.tasksOf(p.host, "guest_due")+p.tasksOf(p.host, "help_due"), 2)
		expect.Len(p.t, p.due(), 0)
		p.at(-1, 8)
		p.sends("Your guest is coming to stay tomorrow", "at the airport tomorrow", "Tom Price")
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		expect.Lacks(p.t, p.emails(), "tomorrow")
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3 * 24 * 3600 })
		p.expects(p.host, "The room is still booked from", "You agreed to")
		p.equal(p.tasksOf(p.host, "guest_due"), 0)
		p.equal(p.tasksOf(p.host, "guest_plans_changed")+p.tasksOf(p.host, "help_plans_changed"), 2)
		p.at(1, 9)
		p.equal(p.tasksOf(p.host, command.TaskMarkArrived)+p.tasksOf(p.host, command.TaskFinishPairing), 0)
		expect.Lacks(p.t, p.emails(), "tomorrow")
		p.at(2, 9)
		p.sends("Your guest is coming to stay tomorrow", "now lands tomorrow")
	},
	"the same driver is asked about a new time": func(p *mailing) {
		p.do(p.lead, amend.SetContact{Phone: new("01632 960111")})
		p.edit(func(a *arrivals.ArrivalSeen) { a.Personal.Phone = "+234 555 0100" })
		was := *p.lift()
		p.equal(new(sure(p.host.Plan(p.t.Context(), was.Pairing))).LeadLine().Value, "Tom Price, 01632 960111")
		p.c.now = was.At.Time().Add(-2 * time.Hour)
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 1800 })
		p.wait(1)
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 600 })
		lands := was.At + 2400
		p.expects(p.host, "now lands at LHR on "+lands.String()+", instead of "+was.At.String(), "“Stop helping”", "address is in your colleague’s arrival pack")

		p.do(p.lead, volunteers.AskVolunteer{Arrival: p.guest, Instead: was.Pairing})
		next := p.lift().Pairing
		p.equal(p.tasksOf(p.host, command.TaskSeePairing), 0)
		p.reads(p.host, "instead? This is a new time for the pickup that was agreed for "+was.At.String()+". Answer as soon as you can")
		p.reads(p.host, "if needed. Lead: Tom Price, 01632 960111.")
		p.equal(sure(p.host.Plan(p.t.Context(), next)).Guests[0].Phone.Text, "")
		p.expects(p.host, "Driver: Siân Rees (not confirmed for this landing)")
		expect.Lacks(p.t, p.coming(p.host), "driver has changed")

		p.do(p.host, volunteers.AcceptPairing{Pairing: next})
		evenAll(p.t, p.node, p.founder, p.lead, p.host)
		p.equal(p.lift().State, core.PairingAccepted)
		p.c.now = lands.Time().Add(time.Minute)
		expect.Lacks(p.t, p.coming(p.host), "You are due to meet")
		p.reads(p.host, "up to date. Lands: "+lands.String())
	},
	"a driver who declines the new time is no longer expected": func(p *mailing) {
		p.edit(func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		was := p.lift().Pairing
		p.do(p.lead, volunteers.AskVolunteer{Arrival: p.guest, Instead: was})
		p.equal(sure(p.lead.Notices(p.t.Context(), was))[0].Label(), "Replaced by a new request")
		p.do(p.host, volunteers.AnswerPairing{Pairing: p.lift().Pairing})
		p.equal(sure(p.lead.Notices(p.t.Context(), was))[0].Label(), "Cancellation")
		p.expects(p.host, "The driver has changed", "Driver: not arranged yet")
	},
	"a backlog is only searched for the numbers that its own lead owes": func(p *mailing) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Una Vale", "RXX", core.RoleLead)
		next := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 28}})
		p.do(p.host, bookings.AcceptBooking{Booking: next})
		evenAll(p.t, p.lead, colleague, p.founder)
		// The number and the confirmation cross, so neither author can pass the number on.
		arrival := p.page(colleague)
		seen := arrival.Seen()
		seen.Personal.Phone = "+234 555 0100"
		do(p.t, colleague, arrivals.ChangeArrival{Arrival: p.guest, Facts: seen.Facts, Personal: &seen.Personal})
		do(p.t, p.lead, bookings.ConfirmBooking{Booking: next})
		for _, s := range []*sqlite.Store{colleague, p.lead} {
			carry(p.t, s, p.host)
		}
		do(p.t, p.host, command.Batch{Commands: slices.Repeat([]command.Command{rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}}, 200)})
		for _, c := range []struct {
			lead *sqlite.Store
			want string
		}{{colleague, ""}, {p.lead, "+234 555 0100"}} {
			carry(p.t, p.host, c.lead)
			carry(p.t, c.lead, p.host)
			p.equal(sure(p.host.Plan(p.t.Context(), next)).Guests[0].Phone.Text, c.want)
		}
	},
	"a host gets the number of a lead's successor": func(p *mailing) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Una Vale", "RXX", core.RoleLead)
		evenAll(p.t, colleague, p.founder, p.lead)
		p.do(colleague, amend.SetContact{Phone: new("01632 960222")})
		do(p.t, p.founder, leaver.Leave{Person: p.person(p.lead), Successor: p.person(colleague)})
		evenAll(p.t, p.founder, colleague, p.host)
		evenAll(p.t, p.founder, colleague, p.host)
		p.reads(p.host, "Una Vale’s phone number is 01632 960222.")
	},
	"a host hears of another driver, another lead and a cancellation": func(p *mailing) {
		p.do(p.lead, volunteers.TakeBackPairing{Pairing: p.lift().Pairing, Reason: core.ReasonPlansChanged})
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Una Vale", "RXX", core.RoleLead)
		evenAll(p.t, colleague, p.founder, p.lead)
		p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamLead, Person: p.person(colleague), Contact: "01632 960222"})
		p.expects(p.host, "The driver has changed", "Driver: not arranged yet", "lead is now Una Vale", "Una Vale, 01632 960222")
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.at(-1, 9)
		p.reads(p.host, "has been cancelled")
		p.equal(p.tasksOf(p.host, "guest_due"), 0)
		expect.Lacks(p.t, p.emails(), "tomorrow")
	},
	"a message to a host is announced until the host reads it": func(p *mailing) {
		p.write(p.lead)
		p.sends("You have a new message", p.booking.String()[:10])
		p.write(p.lead)
		expect.Len(p.t, p.due(), 0)
		p.equal(p.unread(p.lead)+p.unread(p.founder), 0)
		do(p.t, p.founder, bookings.ReadMessages{Booking: p.booking})
		p.meet()
		p.reads(p.host, "You have 2 new messages")
		p.do(p.host, bookings.ReadMessages{Booking: p.booking})
		p.equal(p.unread(p.host), 0)
		p.write(p.lead)
		p.sends("You have a new message")
		p.write(p.host)
		p.equal(p.unread(p.host), 0)
		p.equal(p.unread(p.lead), 1)
	},
	"a colleague who only looks leaves the message for the guest's lead": func(p *mailing) {
		colleague := invite(p.t, p.founder, p.c, p.t.TempDir(), "Una Vale", "RXX", core.RoleLead)
		meet := func() { evenAll(p.t, colleague, p.lead, p.founder, p.host) }
		meet()
		p.write(p.host)
		meet()
		p.equal(p.unread(colleague), 1)
		p.do(colleague, bookings.ReadMessages{Booking: p.booking})
		p.equal(p.unread(colleague), 0)
		p.equal(p.unread(p.lead), 1)
		p.write(colleague)
		p.equal(p.unread(p.lead), 0)
		p.write(p.host)
		p.do(p.lead, bookings.ReadMessages{Booking: p.booking})
		meet()
		p.equal(p.unread(colleague), 0)
	},
	"a reply does not hide a message that crossed with it": func(p *mailing) {
		do(p.t, p.host, bookings.WriteLetter{About: p.booking, Text: "Does she eat fish?"})
		p.wait(1)
		p.write(p.lead)
		p.equal(p.unread(p.lead)+p.unread(p.host), 2)
		p.do(p.lead, amend.EraseSubject{Subject: p.guest})
		p.equal(p.unread(p.lead)+p.unread(p.host), 0)
	},
}

func TestWhatIsComing(t *testing.T) {
	for name, story := range comings {
		t.Run(name, func(t *testing.T) { story(newMailing(t)) })
	}
}
