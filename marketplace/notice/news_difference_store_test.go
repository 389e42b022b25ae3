package notice_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAHostHearsOfAChangeToAGuestsOwnTerms(t *testing.T) {
	trust, guest := core.PaymentTerms{Payer: core.PayerTrust}, core.PaymentTerms{Payer: core.PayerGuest}
	for name, book := range map[string]func(*storetest.Plan) core.ID{
		"from a list": func(p *storetest.Plan) core.ID {
			p.Guest = storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
			p.Do(p.Lead, payment.Set{Arrival: p.Guest, Terms: trust})
			return p.Book(p.Host, storetest.AddRoom(p.T, p.Host, p.Clock, 0))
		},
		"from her last room": func(p *storetest.Plan) core.ID {
			p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: trust})
			p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
			return p.Book(p.Host, storetest.AddRoom(p.T, p.Host, p.Clock, 0))
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := storetest.NewPlan(t)
			p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: guest})
			booking := book(p)
			tells := func(c command.Command) bool {
				p.Do(p.Lead, c)
				return slices.ContainsFunc(storetest.Must(p.Lead.Notices(t.Context(), booking)), func(n notice.Notice) bool { return n.Key.Kind == "payer_changed" })
			}
			expect.Equal(t, tells(payment.Set{Booking: booking, Deposit: 50_00, DepositOnly: true}), false)
			expect.Equal(t, tells(payment.SetDefault{Org: "RXX", Terms: trust}), false, "the trust already pays for her")
			expect.Equal(t, tells(payment.SetDefault{Org: "RXX", Terms: guest}), false, "and still does")
			expect.Equal(t, tells(payment.Set{Booking: booking, Terms: guest}), true)
		})
	}
}

func TestAHostHearsOfANewPayer(t *testing.T) {
	p := storetest.NewPlan(t)
	calls := func() []notice.Notice {
		return slices.DeleteFunc(storetest.Must(p.Lead.Notices(t.Context(), core.ID{})), func(n notice.Notice) bool {
			return n.Key.Kind != "payer_changed" || n.Call == ""
		})
	}
	p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expect.Len(t, calls(), 1, "she accepted before anyone had recorded who pays")
	expect.Contains(t, calls()[0].Pays, "pays you")
	p.Do(p.Lead, bookings.RecordNotices{{Key: calls()[0].Key, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 0)
	p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14}})
	expect.Len(t, calls(), 1)
	p.Do(p.Lead, bookings.RecordNotices{{Key: calls()[0].Key, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 0)

	p.SetDay(3)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	expect.Len(t, calls(), 1)
	expect.Equal(t, strings.Contains(calls()[0].Pays, "guest"), true, calls()[0].Pays)
}

func TestAHostHearsThatAMergeHasChangedWhoPays(t *testing.T) {
	b, twin := withSecondRecord(t)
	b.SetHour(29, 9)
	b.post("arrived")
	b.Do(b.Lead, amend.SamePerson{Arrival: twin, Other: b.Guest})
	b.SetHour(29, 15)
	before := len(b.sent)
	b.post("merged")
	expect.Contains(t, fmt.Sprint(b.sent[before:]), "Guest pays")
}
