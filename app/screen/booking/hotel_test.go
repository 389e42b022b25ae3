package booking_test

import (
	"testing"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

// hotelMove is a guest who has stayed with Ruth for a week, and has 21 nights left.
type hotelMove struct {
	*smallscheme.Scheme
	host, guest, stay core.ID
}

func newHotelMove(t *testing.T) hotelMove {
	t.Helper()
	s := smallscheme.New(t)
	m := hotelMove{Scheme: s, host: s.Member("Ruth Adams"), guest: s.Guest("Anju", 1)}
	m.stay = s.MoveIn(s.Room(m.host), m.guest)
	return m
}

func (m hotelMove) open(t *testing.T) *uitest.Desk {
	t.Helper()
	d := openChange(m.Scheme, m.Founder, m.stay)
	uitest.Choose(t, d, "Move to a hotel or family")
	return d
}

func tickBox(d *uitest.Desk, label string) *xwidget.CheckBox {
	return uitest.Find(d.LastDialog().Content, func(b *xwidget.CheckBox) bool { return b.Label == label })
}

func TestOneFormRecordsAHotelAndEndsTheStay(t *testing.T) {
	m := newHotelMove(t)
	d := m.open(t)
	form := d.LastDialog().Content
	uitest.All[*xwidget.TextField](form)[0].SetText("Mill Hotel, Guildford")
	uitest.All[*xwidget.MoneyField](form)[0].SetText("79.50")
	uitest.Choose(t, d, "The trust")
	uitest.Answer(t, d, "Save")
	uitest.Wants(t, form, "Select the reason", "only end the booking once they have left safely")
	expect.Len(t, d.Done, 0)

	uitest.Choose(t, d, core.ReasonSafety.Label())
	uitest.Wants(t, form, "This opens a safety incident")
	uitest.Choose(t, d, core.ReasonTooFar.Label())
	uitest.Answer(t, d, "Save")
	expect.Len(t, d.Done, 1)
	expect.Len(t, d.Dialogs, 2, "Change, and this form")
	b, hotel := m.Booking(m.stay), m.Arrival(m.guest).OtherStays[0]
	expect.Equal(t, []any{b.State, b.LeftOn, b.Fold.Reason}, []any{core.StateEndedEarly, m.Today(), core.ReasonTooFar})
	expect.Equal(t, hotel.Nights, core.Range{From: m.Today(), To: m.Today() + 21})
	expect.Equal(t, hotel.OtherPlace, guests.OtherPlace{Kind: guests.Hotel, Address: "Mill Hotel, Guildford", Night: 79_50, Payer: core.PayerTrust})
}

func TestALaterMoveToAHotelNeedsTheHostsAgreement(t *testing.T) {
	for _, agreed := range []bool{false, true} {
		m := newHotelMove(t)
		d := m.open(t)
		dates := uitest.All[*xwidget.DateRangeField](d.LastDialog().Content)[0]
		from, to := (m.Today() + 7).Time(), (m.Today() + 30).Time()
		dates.SetValue(from, to)
		dates.OnRange(from, to)
		uitest.Wants(t, d.LastDialog().Content, "The host will be asked to end the booking on 20 January")
		tickBox(d, "The host has already agreed to this").SetChecked(agreed)
		uitest.Answer(t, d, "Save")
		b := m.Booking(m.stay)
		expect.Equal(t, b.HasChange, !agreed)
		expect.Equal(t, b.Dates.To == m.Today()+7, agreed)
		expect.Len(t, m.Arrival(m.guest).OtherStays, 1)
	}
}

func TestAGuestCanKeepHerRoomWhileSheIsInAHotel(t *testing.T) {
	m := newHotelMove(t)
	d := m.open(t)
	tickBox(d, "End the booking with Ruth Adams").Tapped(nil)
	uitest.Wants(t, d.LastDialog().Content, "The booking and its rent will continue until 3 February")
	uitest.Answer(t, d, "Save")
	expect.Equal(t, m.Booking(m.stay).State, core.StateArrived)
	expect.Len(t, m.Arrival(m.guest).OtherStays, 1)
}

func TestAStoppedHostHearsNothingOfAMoveToAHotel(t *testing.T) {
	m := newHotelMove(t)
	m.Do(m.Founder, safety.StopPlacements{Subject: m.host})
	d := m.open(t)
	uitest.Wants(t, d.LastDialog().Content, "The host will not be told")
	uitest.Answer(t, d, "Save")
	expect.Equal(t, m.Booking(m.stay).State, core.StateArrived)
	expect.Len(t, m.Arrival(m.guest).OtherStays, 1)
}

func TestAHotelInsteadOfARoomCancelsIt(t *testing.T) {
	s := smallscheme.New(t)
	m := hotelMove{Scheme: s, guest: s.Guest("Anju", 9)}
	m.stay = s.Book(s.Room(s.Member("Ruth Adams")), m.guest, 9)
	d := m.open(t)
	uitest.Choose(t, d, core.ReasonPlansChanged.Label())
	uitest.Answer(t, d, "Save")
	expect.Equal(t, m.Booking(m.stay).State, core.StateCancelled)
	expect.Len(t, m.Arrival(m.guest).OtherStays, 1)
}

func TestARouteOpensTheChangeOfRent(t *testing.T) {
	m := newHotelMove(t)
	d := m.Desk(m.Founder)
	d.Put(booking.New(d, m.Founder.Store, ui.ToID(ui.PageBooking, m.stay).Set("do", "rent")))
	uitest.Wants(t, d.LastDialog().Content, "New rent")
}

func TestAHotelHasATotalAndTheUsualPayer(t *testing.T) {
	m := newHotelMove(t)
	m.Do(m.Founder, payment.SetDefault{Org: m.Founder.Org, From: core.MinDate, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	d := m.open(t)
	form := d.LastDialog().Content
	price := in[*xwidget.MoneyField](t, form)
	price.SetText("82")
	price.OnChanged("82")
	uitest.Wants(t, form, "The total for 21 nights is £1,722.00.")

	dates := in[*xwidget.DateRangeField](t, form)
	from, to := m.Today().Time(), (m.Today() + 3).Time()
	dates.SetValue(from, to)
	dates.OnRange(from, to)
	uitest.Wants(t, form, "The total for 3 nights is £246.00.")

	tickBox(d, "End the booking with Ruth Adams").SetChecked(false)
	submit(t, d, "Save")
	expect.Equal(t, d.Toasts, []string{"You have recorded 3 nights in a hotel."})
	expect.Equal(t, m.Arrival(m.guest).OtherStays[0].Payer, core.PayerTrust)
}
