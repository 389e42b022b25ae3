package payments_test

import (
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/screen/payments"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

func TestALeadSetsTheDefault(t *testing.T) {
	s := booked(t).completed()
	d, _ := s.open(january)
	uitest.Wants(t, d.Page(), "1 stay is not included", "Anju Example")
	uitest.Press(t, d, "Set who usually pays")
	d.LastDialog().Verbs[1].Do()
	expect.Equal(t, payment.DefaultOn(s.facts(), nights.From).Terms, core.PaymentTerms{Payer: core.PayerTrust, Nights: 28})
}

func TestReplacingALaterDefaultIsWarnedOfBeforeSaving(t *testing.T) {
	s := &scheme{Scheme: smallscheme.New(t)}
	april := core.NewDate(2027, time.April, 1)
	s.Do(s.Founder, payment.SetDefault{Org: "RA2", From: april, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	d, _ := s.open(allMonths.Set("show", "default"))
	uitest.Press(t, d, "Change who usually pays")
	uitest.Wants(t, d.LastDialog().Content, "This will replace your defaults from 1 April 2027")
	d.LastDialog().Verbs[1].Do()
	expect.Equal(t, payment.DefaultOn(s.facts(), april).Terms.Payer, core.PayerTrust)
}

func TestAMonthIsExported(t *testing.T) {
	d, _ := booked(t).trustPays(8).completed().open(january)
	uitest.Wants(t, d.Page(), "Joan Whitfield", "£114.29 for 8 nights")
	expect.Equal(t, uitest.All[*xwidget.Grid](d.Page())[0].Cells(0)[2].Text, "11 to 18 January, £100 a week")
	uitest.Press(t, d, "Export January 2027")
	uitest.Wants(t, d.LastDialog().Content, "To pay: £114.29.")
	uitest.Choose(t, d, "CSV with a row for each host")
	d.Pick = filepath.Join(t.TempDir(), "owed.csv")
	uitest.Answer(t, d, "Choose where to save")
	expect.Contains(t, contentOf(t, d.Pick), "Joan Whitfield,Royal Surrey NHS Foundation Trust,Spare room in Guildford,8,114.29")
}

func TestADepositThatCannotBeReadIsNotSaved(t *testing.T) {
	s := booked(t)
	whoPays := func() payment.Stay {
		stay, err := s.Founder.WhoPays(t.Context(), s.booking)
		expect.NoError(t, err)
		return stay
	}
	d := s.Desk(s.Founder)
	forms.EditWhoPays(d, whoPays())
	deposit := uitest.All[*xwidget.MoneyField](d.LastDialog().Content)[0]
	deposit.SetText("some")
	d.LastDialog().Verbs[1].Do()
	expect.Len(t, d.Done, 0)
	deposit.SetText("50")
	d.LastDialog().Verbs[1].Do()
	expect.Equal(t, whoPays().Deposit, 50_00)
}

func TestThePageOpensOnTheMonthsToSend(t *testing.T) {
	d, _ := booked(t).trustPays(0).completed().open(allMonths)
	uitest.Wants(t, d.Page(), "£142.86 for past months has not been sent")
	uitest.Press(t, d, "View January 2027")
	expect.Equal(t, d.Routes, []ui.Route{january})
	uitest.Press(t, d, "Paid outside Settle")
	uitest.Answer(t, d, "Mark as paid")
	expect.Len(t, d.Done, 0, "no month is chosen by default")
}

func TestASentMonthIsCopiedOrMarkedAsPaid(t *testing.T) {
	s := booked(t).trustPays(0).completed()
	s.export(nights.From)
	d, _ := s.open(january)
	uitest.Press(t, d, "Mark as paid")
	uitest.Answer(t, d, "Mark as paid")
	expect.Equal(t, s.month(nights.From).Progress().Paid, 142_86)
	uitest.Press(t, d, "Save a copy")
	uitest.Answer(t, d, "Choose where to save")
	expect.Equal(t, d.Offered, []string{"rent-owed-RA2-2027-01-copy.xlsx"})
}

// fallBehind lets the founder's computer learn of a colleague's changes that it does not have.
func (s *scheme) fallBehind() {
	colleague := s.Join("Siân Rees", "RA2", core.RoleLead)
	s.Online = []*storetest.Computer{s.Founder}
	s.As(colleague).Guest("Kofi", 30)
	theirs, err := colleague.Vector(s.T.Context())
	expect.NoError(s.T, err)
	device := oplog.DeviceID(colleague.Actor.Device)
	expect.NoError(s.T, s.Founder.NoteAhead(s.T.Context(), device, []oplog.Held{{Device: device, Seq: theirs[device]}}))
}

func TestAPaidMonthOnlyAsksForItsDifference(t *testing.T) {
	s := booked(t).trustPays(7).completed()
	s.export(nights.From)
	s.Do(s.Founder, s.month(nights.From).MarkPaid(s.Today()))
	s.Do(s.Founder, payment.Set{Booking: s.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	s.fallBehind()
	d, _ := s.open(january)
	uitest.Wants(t, d.Page(), "To pay: £42.86. Already paid: £100.00.", "next month’s list")
	uitest.Press(t, d, "Export the change now")
	uitest.Wants(t, d.LastDialog().Content, "To pay: £42.86.", computer.BehindWarning)
	uitest.Press(t, d, "Mark as not paid")
	uitest.Answer(t, d, "Mark as not paid")
	expect.Len(t, d.Done, 0, "no payment is chosen by default")
}

func TestASentListIsShownWithoutAnEarlierMonthsLaterChange(t *testing.T) {
	s := booked(t).trustPays(7).completed()
	s.export(nights.From)
	february := core.Range{From: s.Today(), To: s.Today() + 7}
	room, guest := s.Room(s.Member("Omar Shah")), s.Guest("Maria", 0)
	s.Now = s.Now.AddDate(0, 1, 0)
	s.Do(s.Founder, bookings.NoteStay{Room: room, Arrivals: []core.ID{guest}, Nights: february})
	s.export(february.From)
	s.Do(s.Founder, payment.Set{Booking: s.booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expect.Equal(t, s.month(february.From).Balances().Total().ToPay, 152_86, "a new list")
	d, _ := s.open(allMonths.Set("month", "2027-02"))
	uitest.Wants(t, d.Page(), "To pay: £110.00.")
}

// nights are those of every stay: 10 in January 2027.
var nights = core.Range{From: core.NewDate(2027, time.January, 11), To: core.NewDate(2027, time.January, 21)}

var (
	allMonths = ui.To(ui.PagePayments)
	january   = allMonths.Set("month", "2027-01")
)

// scheme has one stay with Joan Whitfield, at £100 a week.
type scheme struct {
	*smallscheme.Scheme
	guest, booking core.ID
}

// booked is on 5 January, when the stay is confirmed. Nobody has said who pays.
func booked(t *testing.T) *scheme {
	t.Helper()
	s := &scheme{Scheme: smallscheme.New(t)}
	s.guest, s.booking = s.book("Joan Whitfield", "Anju", 100_00)
	return s
}

func (s *scheme) book(host, name string, week core.Pence) (guest, booking core.ID) {
	room := s.Room(s.Member(host), func(c *rooms.ListRoom) { c.Week = week })
	guest = s.Guest(name, int(nights.From-s.Today()))
	booking = s.Do(s.Founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights}).Began[0]
	s.Do(s.Founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	s.Do(s.Founder, bookings.ConfirmBooking{Booking: booking})
	return guest, booking
}

// trustPays makes the trust pay for so many nights of each stay, or for all if that is zero.
func (s *scheme) trustPays(first int) *scheme {
	s.Do(s.Founder, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: first}})
	return s
}

// completed ends on 2 February, when the arrival and departure are recorded.
func (s *scheme) completed() *scheme {
	s.Now = time.Date(2027, time.February, 2, 9, 0, 0, 0, time.UTC)
	s.Do(s.Founder, bookings.MarkArrived{Booking: s.booking, On: nights.From})
	s.Do(s.Founder, bookings.MarkLeft{Booking: s.booking, On: nights.To})
	return s
}

func (s *scheme) month(day core.Date) *payment.Month {
	s.T.Helper()
	month, err := payment.ReadMonth(s.T.Context(), s.Founder.Store, "RA2", day, s.Today())
	expect.NoError(s.T, err)
	return month
}

func (s *scheme) export(day core.Date) { s.Do(s.Founder, s.month(day).List) }

func (s *scheme) facts() bookings.PaymentFacts {
	s.T.Helper()
	facts, err := s.Founder.PaymentFacts(s.T.Context(), "RA2")
	expect.NoError(s.T, err)
	return facts
}

func (s *scheme) open(r ui.Route) (*uitest.Desk, ui.Screen) {
	d := s.Desk(s.Founder)
	page := payments.New(d, s.Founder.Store, r)
	d.Put(page)
	return d, page
}
