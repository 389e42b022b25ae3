package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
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

func (o *mover) do(c command.Command) command.Receipt {
	o.t.Helper()
	o.t.Logf("%T %+[1]v", c)
	o.clock.now = o.clock.now.Add(time.Second)
	return do(o.t, o.store, c)
}

func (o *mover) today() core.Date { return core.DateOf(o.clock.now) }

func (o *mover) waitUntil(day core.Date) {
	if day > o.today() {
		o.clock.runOn(o.t, int(day-o.today()), o.store)
	}
}

func (o *mover) room() core.ID {
	o.serial++
	return do(o.t, o.store, rooms.ListRoom{Words: rooms.RoomWords{Title: "Flat"}, Week: 7 * nightly, Live: true, Facts: core.RoomFacts{
		HostOrg: o.org, Supply: core.SupplyTrust, Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 2,
		Pending: true, Import: [16]byte{9, o.serial},
	}}).Subjects[0]
}

func (o *mover) guest(name string, nights core.Range) core.ID {
	return do(o.t, o.store, nurse(nights.From, name, "Mover", func(c *arrivals.RecordArrival) {
		c.Facts.Org, c.Facts.Nights, c.Facts.Needs = o.org, nights.Nights(), 0
		c.Personal.Email, c.Personal.Reference = "", ""
	})).Began[0]
}

func (o *mover) request(guest core.ID, nights core.Range, instead core.ID) bookings.RequestBooking {
	return bookings.RequestBooking{Room: o.room(), Arrivals: []core.ID{guest}, Dates: nights, Instead: instead}
}

func (o *mover) agree(booking core.ID) core.ID {
	o.do(bookings.AcceptBooking{Booking: booking})
	o.do(bookings.ConfirmBooking{Booking: booking})
	return booking
}

func (o *mover) book(guest core.ID, nights core.Range, instead core.ID) core.ID {
	return o.agree(o.do(o.request(guest, nights, instead)).Began[0])
}

func (o *mover) pay(booking core.ID) payment.Stay {
	b := sure(o.store.BookingDetail(o.t.Context(), booking))
	return sure(payment.ReadStay(o.t.Context(), o.store, &b))
}

// checkMovesCostNothing moves a guest by every route, early and late. She and her trust must pay what they would have
// in her first room, both in her pack and in the rent owed.
func checkMovesCostNothing(t *testing.T, random *rand.Rand, store *sqlite.Store, clock *clock, org string) {
	o := &mover{t: t, store: store, clock: clock, org: org}
	nights := core.Range{From: o.today() + 2, To: o.today() + 30}
	terms := []core.PaymentTerms{
		{Payer: core.PayerTrust, Nights: 1 + random.IntN(30)},
		{Payer: core.PayerGuest},
		{Payer: core.PayerTrust},
		{Payer: core.PayerTrust, Nights: 1 + random.IntN(30), ViaTrust: true},
		{Payer: core.PayerTrust, Until: nights.From + core.Date(random.IntN(28))},
		{},
	}
	o.do(payment.SetDefault{Org: org, Terms: terms[random.IntN(3)]})
	guest := o.guest("Ada", nights)
	booking := o.book(guest, nights, core.ID{})
	o.do(payment.Set{Booking: booking, Terms: terms[random.IntN(len(terms))]})
	trustPays, shePays := o.pay(booking).Parts()

	for range random.IntN(3) {
		booking = o.replace(random, guest, booking, nights)
	}
	o.waitUntil(nights.From)
	o.do(bookings.MarkArrived{Booking: booking})
	slept := []core.ID{booking}
	for range 1 + random.IntN(3) {
		booking = o.move(random, guest, booking, core.Range{From: o.today() + core.Date(3+random.IntN(4)), To: nights.To})
		slept = append(slept, booking)
	}
	o.waitUntil(nights.To)
	o.do(bookings.MarkLeft{Booking: booking})

	owed := sure(store.PaymentBooks(t.Context(), org)).Cost(core.Range{From: core.MinDate, To: core.MaxDate})
	var trustPaid, shePaid core.Pence
	for _, id := range slept {
		trust, own := o.pay(id).Parts()
		expect.Equal(t, owed[id], trust.Rent, "rent owed agrees with the booking")
		trustPaid, shePaid = trustPaid+trust.Rent, shePaid+own.Rent
	}
	expect.Equal(t, trustPaid, trustPays.Rent, "the trust's part")
	expect.Equal(t, shePaid, shePays.Rent, "the guest's part")
}

// replace changes a guest's booking before she arrives.
func (o *mover) replace(random *rand.Rand, guest, old core.ID, nights core.Range) core.ID {
	if random.IntN(3) == 0 {
		next := o.do(o.request(guest, nights, old)).Began[0]
		o.do(bookings.AcceptBooking{Booking: next})
		o.do(bookings.MoveBooking{Booking: old, To: next})
		o.do(bookings.ConfirmBooking{Booking: next})
		return next
	}
	o.do(bookings.CancelBooking{Booking: old, Side: core.SideGuest})
	if random.IntN(2) == 0 {
		return o.do(bookings.CorrectBooking{Booking: old, Reinstate: true, Agreed: true}).Began[0]
	}
	return o.agree(o.do(bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: nights, Rooms: []core.ID{o.room()}}).Began[1])
}

// move gives a guest another room for about the rest of her nights.
func (o *mover) move(random *rand.Rand, guest, old core.ID, rest core.Range) (next core.ID) {
	if random.IntN(3) == 0 { // she has to leave before there is another room
		o.waitUntil(rest.From)
		o.do(bookings.MarkLeft{Booking: old})
		next = o.book(guest, rest, core.ID{})
	} else {
		next = o.book(guest, rest, old)
		o.do(o.pay(next).Change(o.ownTerms(next), core.Pence(random.IntN(2))*nightly))
		o.waitUntil(rest.From + core.Date(random.IntN(3)-1))
		o.do(bookings.MoveBooking{Booking: old, To: next})
	}
	o.do(bookings.MarkArrived{Booking: next, On: o.today()})
	if random.IntN(3) == 0 { // it was really yesterday
		o.do(bookings.CorrectBooking{Booking: old, Dates: core.Range{To: o.today() - 1}})
		o.do(bookings.CorrectBooking{Booking: next, Dates: core.Range{From: o.today() - 1}})
	}
	return next
}

// ownTerms is what the form for who pays opens with.
func (o *mover) ownTerms(booking core.ID) core.PaymentTerms {
	if pay := o.pay(booking); pay.Own {
		return pay.Terms
	}
	return core.PaymentTerms{}
}
