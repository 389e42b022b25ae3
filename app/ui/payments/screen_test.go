package payments_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/payments"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/delivery"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// fake is one completed stay of ten nights at £100 a week.
type fake struct{ entries []*m.Entry }

var nights = m.Range{From: m.NewDate(2026, 11, 2), To: m.NewDate(2026, 11, 12)}

func (fake) AwaitLock(context.Context, string) (release func(), ok bool, err error) {
	return func() {}, true, nil
}

func (f fake) PaymentFacts(context.Context, string) (m.PaymentFacts, error) {
	return m.PaymentFacts{Org: "RA2", OrgName: "Royal Surrey", MayChange: true, Entries: f.entries}, nil
}

func (fake) Bookings(context.Context, m.BookingFilter) ([]m.BookingRow, error) { return nil, nil }
func (fake) Organisations(context.Context) ([]m.OrgRow, error)                 { return nil, nil }

func (fake) Stays(context.Context, m.NightsFilter) ([]m.Stay, error) {
	return []m.Stay{{Booking: m.ID{1}, GuestOrg: "RA2", Paid: nights, Week: 10000}}, nil
}

func (fake) BookingDetail(_ context.Context, id m.ID) (m.BookingDetail, error) {
	row := m.BookingRow{Booking: id, State: m.StateCompleted, Dates: nights, Week: 10000, Guest: "Anju Kurian"}
	return m.BookingDetail{BookingRow: row, Fold: m.Booking{ID: id}}, nil
}

func (fake) RoomDetail(context.Context, m.ID) (m.RoomDetail, error) {
	return m.RoomDetail{HostName: "Joan Whitfield"}, nil
}

func TestALeadSetsTheDefault(t *testing.T) {
	d := uitest.New(t)
	d.Put(payments.New(d, fake{}, ui.To(ui.PagePayments)))
	uitest.Wants(t, d.Page(), "1 stay is not included", "Anju Kurian")
	uitest.Press(t, d, "Set who usually pays")
	d.Dialogs[0].Verbs[1].Do()
	want := payment.SetDefault{Org: "RA2", Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 28}}
	expect.Equal(t, d.Done, []m.Command{want})
}

func TestReplacingALaterDefaultIsWarnedOfBeforeSaving(t *testing.T) {
	d := uitest.New(t)
	later := &m.PaymentDefaultSet{From: m.NewDate(2027, 4, 1), Terms: m.PaymentTerms{Payer: m.PayerGuest}}
	standing.EditPaymentDefault(d, m.PaymentFacts{Org: "RA2", Entries: []*m.Entry{{Fact: later}}})
	uitest.Wants(t, d.Dialogs[0].Content, "This will replace your defaults from 1 April 2027")
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done[0].(payment.SetDefault).Terms.Payer, m.PayerTrust) // not April's
}

func TestARowGivesTheNightsThatItPaysForAndTheirRent(t *testing.T) {
	d := uitest.New(t)
	usual := &m.PaymentDefaultSet{From: nights.From, Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 8}}
	d.Put(payments.New(d, fake{[]*m.Entry{{Fact: usual}}}, ui.To(ui.PagePayments).Set("month", "2026-11")))
	expect.Equal(t, uitest.All[*xwidget.Grid](d.Page())[0].Cells(0)[2].Text, "2 to 9 November, £100 a week")
}

func TestAMonthIsExported(t *testing.T) {
	d := uitest.New(t)
	d.Pick = filepath.Join(t.TempDir(), "owed.csv")
	usual := &m.PaymentDefaultSet{From: nights.From, Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 8}}
	d.Put(payments.New(d, fake{[]*m.Entry{{Fact: usual}}}, ui.To(ui.PagePayments).Set("month", "2026-11")))
	uitest.Wants(t, d.Page(), "Joan Whitfield", "£114.29 for 8 nights")
	uitest.Press(t, d, "Export November 2026")
	uitest.Wants(t, d.Dialogs[0].Content, "To pay: £114.29.")
	uitest.All[*xwidget.RadioGroup](d.Dialogs[0].Content)[0].SetValue("csv")
	d.Dialogs[0].Verbs[1].Do()
	got, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(got), "Joan Whitfield,,,8,114.29")
}

func TestADepositThatCannotBeReadIsNotSaved(t *testing.T) {
	d := uitest.New(t)
	standing.EditWhoPays(d, payment.Stay{Booking: m.ID{1}})
	deposit := uitest.All[*xwidget.MoneyField](d.Dialogs[0].Content)[0]
	deposit.SetText("some")
	d.Dialogs[0].Verbs[1].Do()
	expect.Len(t, d.Done, 0)
	deposit.SetText("50")
	d.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, d.Done, []m.Command{payment.Set{Booking: m.ID{1}, Deposit: 5000}})
}

// booked is a fake that also has the books, in which the trust pays for every night.
type booked struct {
	fake
	exports, paid []*m.Entry
}

func (b booked) PaymentBooks(ctx context.Context, org string) (*payment.Books, error) {
	stays, err := b.Stays(ctx, m.NightsFilter{})
	usual := &m.PaymentDefaultSet{From: nights.From, Terms: m.PaymentTerms{Payer: m.PayerTrust}}
	return &payment.Books{
		Facts: m.PaymentFacts{Org: org, Entries: []*m.Entry{{Fact: usual}}}, Today: m.NewDate(2026, 12, 1), Stays: stays, Exports: b.exports, Paid: b.paid,
		Bookings: []payment.Booking{{BookingRow: m.BookingRow{Booking: m.ID{1}, GuestOrg: org, State: m.StateCompleted, Dates: nights}}},
	}, err
}

func TestThePageOpensOnTheMonthsToSend(t *testing.T) {
	d := uitest.New(t)
	d.Put(payments.New(d, booked{}, ui.To(ui.PagePayments)))
	uitest.Wants(t, d.Page(), "£142.86 for past months has not been sent")
	uitest.Press(t, d, "View November 2026")
	expect.Equal(t, d.Routes[0].Get("month"), "2026-11")
	uitest.Press(t, d, "Paid outside Settle")
	d.Dialogs[0].Verbs[1].Do()
	expect.Len(t, d.Done, 0, "no month is chosen by default")
}

func TestASentMonthIsCopiedOrMarkedAsPaid(t *testing.T) {
	d := uitest.New(t)
	sent := &m.RentExported{
		Org: "RA2", Month: m.NewDate(2026, 11, 1), Through: m.NewDate(2026, 12, 1), Covers: []string{"RA2"}, Parts: 1,
		Rows: []m.RentRow{{Booking: m.ID{1}, From: nights.From, Nights: 10, Week: 10000, Owed: 14286}},
	}
	d.Put(payments.New(d, booked{exports: []*m.Entry{{Fact: sent}}}, ui.To(ui.PagePayments).Set("month", "2026-11")))
	uitest.Press(t, d, "Mark as paid")
	d.Dialogs[0].Verbs[1].Do()
	expect.Len(t, d.Done, 1)
	uitest.Press(t, d, "Save a copy")
	d.Dialogs[1].Verbs[1].Do()
	expect.Equal(t, d.Offered, []string{"rent-owed-RA2-2026-11-copy.xlsx"})
}

// behind is a computer that lacks a colleague's changes.
type behind struct{ booked }

func (behind) Delivery(context.Context) (delivery.Standing, error) {
	return delivery.Standing{Others: []delivery.Computer{{Ahead: true}}}, nil
}

func TestAPaidMonthOnlyAsksForItsDifference(t *testing.T) {
	d := uitest.New(t)
	sent := &m.RentExported{
		Org: "RA2", Month: m.NewDate(2026, 11, 1), Through: m.NewDate(2026, 12, 1), Covers: []string{"RA2"}, Parts: 1,
		Rows: []m.RentRow{{Booking: m.ID{1}, From: nights.From, Nights: 10, Week: 7000, Owed: 10000}},
	}
	books := booked{exports: []*m.Entry{{Fact: sent}}, paid: []*m.Entry{{Fact: &m.RentPaid{On: sent.Through}}}}
	d.Put(payments.New(d, behind{books}, ui.To(ui.PagePayments).Set("month", "2026-11")))
	uitest.Wants(t, d.Page(), "To pay: £42.86. Already paid: £100.00.", "next month’s list")
	uitest.Press(t, d, "Export the change now")
	uitest.Wants(t, d.Dialogs[0].Content, "To pay: £42.86.", delivery.Behind)
	uitest.Press(t, d, "Mark as not paid")
	d.Dialogs[1].Verbs[1].Do()
	expect.Len(t, d.Done, 0, "no payment is chosen by default")
}

func TestASentListIsShownWithoutAnEarlierMonthsLaterChange(t *testing.T) {
	d := uitest.New(t)
	var books booked
	for _, month := range []m.Date{m.NewDate(2026, 11, 1), m.NewDate(2026, 12, 1)} {
		books.exports = append(books.exports, &m.Entry{Ref: m.Ref{Seq: uint64(month)}, Fact: &m.RentExported{
			Org: "RA2", Month: month, Through: m.NewDate(2026, 12, 1), Covers: []string{"RA2"}, Parts: 1,
			Rows: []m.RentRow{{Booking: m.ID{1}, From: nights.From, Nights: 1, Week: 7000, Owed: 1000}},
		}})
	}
	d.Put(payments.New(d, books, ui.To(ui.PagePayments).Set("month", "2026-12")))
	uitest.Wants(t, d.Page(), "To pay: £10.00.")
}
