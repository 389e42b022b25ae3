package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

func TestMoveHistories(t *testing.T) {
	for seed := range expect.Rounds[uint64](100) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			store, clock := found(t)
			checkMovesCostNothing(t, rand.New(rand.NewPCG(seed, 2)), store, clock, "RA2")
		})
	}
}

// mover books one trust's guests into new rooms of equal rent.
type mover struct {
	t      *testing.T
	store  *sqlite.Store
	clock  *clock
	org    string
	serial byte
}

func (o *mover) do(c m.Command) m.Receipt {
	o.t.Helper()
	o.t.Logf("%T %+[1]v", c)
	o.clock.now = o.clock.now.Add(time.Second)
	return do(o.t, o.store, c)
}

func (o *mover) today() m.Date { return m.DateOf(o.clock.now) }

func (o *mover) waitUntil(day m.Date) {
	if day > o.today() {
		o.clock.runOn(o.t, int(day-o.today()), o.store)
	}
}

func (o *mover) room() m.ID {
	o.serial++
	return do(o.t, o.store, m.ListRoom{Words: m.RoomWords{Title: "Flat"}, Week: 7 * nightly, Live: true, Facts: m.RoomFacts{
		HostOrg: o.org, Supply: m.SupplyTrust, Outcode: "GU2", Area: "Guildford", Cell: m.Cell{Lat: 5124, Lon: -60}, Guests: 2,
		Pending: true, Import: [16]byte{9, o.serial},
	}}).Subjects[0]
}

func (o *mover) guest(name string, nights m.Range) m.ID {
	return do(o.t, o.store, nurse(nights.From, name, "Mover", func(c *m.RecordArrival) {
		c.Facts.Org, c.Facts.Nights, c.Facts.Needs = o.org, nights.Nights(), 0
		c.Personal.Email, c.Personal.Reference = "", ""
	})).Began[0]
}

func (o *mover) request(guest m.ID, nights m.Range, instead m.ID) m.RequestBooking {
	return m.RequestBooking{Room: o.room(), Arrivals: []m.ID{guest}, Dates: nights, Instead: instead}
}

func (o *mover) agree(booking m.ID) m.ID {
	o.do(m.AcceptBooking{Booking: booking})
	o.do(m.ConfirmBooking{Booking: booking})
	return booking
}

func (o *mover) book(guest m.ID, nights m.Range, instead m.ID) m.ID {
	return o.agree(o.do(o.request(guest, nights, instead)).Began[0])
}

func (o *mover) pay(booking m.ID) payment.Stay {
	b := sure(o.store.BookingDetail(o.t.Context(), booking))
	return sure(payment.Read(o.t.Context(), o.store, &b))
}

// checkMovesCostNothing moves a guest by every route, early and late. She and her trust must pay what they would have
// in her first room, both in her pack and in the rent owed.
func checkMovesCostNothing(t *testing.T, random *rand.Rand, store *sqlite.Store, clock *clock, org string) {
	o := &mover{t: t, store: store, clock: clock, org: org}
	nights := m.Range{From: o.today() + 2, To: o.today() + 30}
	terms := []m.PaymentTerms{
		{Payer: m.PayerTrust, Nights: 1 + random.IntN(30)},
		{Payer: m.PayerGuest},
		{Payer: m.PayerTrust},
		{Payer: m.PayerTrust, Nights: 1 + random.IntN(30), ViaTrust: true},
		{Payer: m.PayerTrust, Until: nights.From + m.Date(random.IntN(28))},
		{},
	}
	o.do(payment.SetDefault{Org: org, Terms: terms[random.IntN(3)]})
	guest := o.guest("Ada", nights)
	booking := o.book(guest, nights, m.ID{})
	o.do(payment.Set{Booking: booking, Terms: terms[random.IntN(len(terms))]})
	trustPays, shePays := o.pay(booking).Parts()

	for range random.IntN(3) {
		booking = o.replace(random, guest, booking, nights)
	}
	o.waitUntil(nights.From)
	o.do(m.MarkArrived{Booking: booking})
	slept := []m.ID{booking}
	for range 1 + random.IntN(3) {
		booking = o.move(random, guest, booking, m.Range{From: o.today() + m.Date(3+random.IntN(4)), To: nights.To})
		slept = append(slept, booking)
	}
	o.waitUntil(nights.To)
	o.do(m.MarkLeft{Booking: booking})

	owed := sure(store.PaymentBooks(t.Context(), org)).Cost(m.Range{From: m.MinDate, To: m.MaxDate})
	var trustPaid, shePaid m.Pence
	for _, id := range slept {
		trust, own := o.pay(id).Parts()
		expect.Equal(t, owed[id], trust.Rent, "rent owed agrees with the booking")
		trustPaid, shePaid = trustPaid+trust.Rent, shePaid+own.Rent
	}
	expect.Equal(t, trustPaid, trustPays.Rent, "the trust's part")
	expect.Equal(t, shePaid, shePays.Rent, "the guest's part")
}

// replace changes a guest's booking before she arrives.
func (o *mover) replace(random *rand.Rand, guest, old m.ID, nights m.Range) m.ID {
	if random.IntN(3) == 0 {
		next := o.do(o.request(guest, nights, old)).Began[0]
		o.do(m.AcceptBooking{Booking: next})
		o.do(m.MoveBooking{Booking: old, To: next})
		o.do(m.ConfirmBooking{Booking: next})
		return next
	}
	o.do(m.CancelBooking{Booking: old, Side: m.SideGuest})
	if random.IntN(2) == 0 {
		return o.do(m.CorrectBooking{Booking: old, Reinstate: true, Agreed: true}).Began[0]
	}
	return o.agree(o.do(m.CallHosts{Arrivals: []m.ID{guest}, Nights: nights, Rooms: []m.ID{o.room()}}).Began[1])
}

// move gives a guest another room for about the rest of her nights.
func (o *mover) move(random *rand.Rand, guest, old m.ID, rest m.Range) (next m.ID) {
	if random.IntN(3) == 0 { // she has to leave before there is another room
		o.waitUntil(rest.From)
		o.do(m.MarkLeft{Booking: old})
		next = o.book(guest, rest, m.ID{})
	} else {
		next = o.book(guest, rest, old)
		o.do(o.pay(next).Change(o.ownTerms(next), m.Pence(random.IntN(2))*nightly))
		o.waitUntil(rest.From + m.Date(random.IntN(3)-1))
		o.do(m.MoveBooking{Booking: old, To: next})
	}
	o.do(m.MarkArrived{Booking: next, On: o.today()})
	if random.IntN(3) == 0 { // it was really yesterday
		o.do(m.CorrectBooking{Booking: old, Dates: m.Range{To: o.today() - 1}})
		o.do(m.CorrectBooking{Booking: next, Dates: m.Range{From: o.today() - 1}})
	}
	return next
}

// ownTerms is what the form for who pays opens with.
func (o *mover) ownTerms(booking m.ID) m.PaymentTerms {
	if pay := o.pay(booking); pay.Own {
		return pay.Terms
	}
	return m.PaymentTerms{}
}
