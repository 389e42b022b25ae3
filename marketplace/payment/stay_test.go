package payment_test

import (
	"context"
	"errors"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
)

// source is one person's bookings, and their trust's statements in the order of their clocks.
type source struct {
	facts    []core.Fact
	bookings []bookings.BookingRow
}

func (s source) PaymentFacts(context.Context, string) (f bookings.PaymentFacts, _ error) {
	for i, fact := range s.facts {
		f.Entries = append(f.Entries, &core.Entry{Clock: core.Clock(i + 1), Fact: fact})
	}
	return f, nil
}

func (s source) Bookings(context.Context, bookings.BookingFilter) ([]bookings.BookingRow, error) {
	return s.bookings, nil
}

func (source) BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 42)}, nil
}

var first = core.NewDate(2027, 1, 14)

func booking(id byte, state core.BookingState, from core.Date, nights core.Date) bookings.BookingRow {
	row := bookings.BookingRow{Booking: core.ID{id}, Arrival: core.ID{9}, State: state, Week: 7000, Dates: core.Range{From: from, To: from + nights}}
	if state == core.StateMoved {
		row.ArrivedOn = from
	}
	return row
}

func trustPays(nights int) core.PaymentTerms {
	return core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}
}

func TestHowManyNightsTheTrustPaysFor(t *testing.T) {
	usual := &core.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)}
	own := &core.PaymentSet{Booking: core.ID{1}, Terms: core.PaymentTerms{Payer: core.PayerTrust, Until: first + 4}}
	elsewhere := booking(2, core.StateMoved, first-20, 10)
	elsewhere.GuestOrg = "RXX"
	for name, c := range map[string]struct {
		source
		want int
	}{
		"the default":              {source{facts: []core.Fact{usual}}, 28},
		"a default that is later":  {source{facts: []core.Fact{usual, &core.PaymentDefaultSet{From: first + 1, Terms: trustPays(7)}}}, 28},
		"a corrected default":      {source{facts: []core.Fact{usual, &core.PaymentDefaultSet{From: first - 60, Terms: trustPays(7)}}}, 7},
		"every night":              {source{facts: []core.Fact{&core.PaymentDefaultSet{From: first, Terms: trustPays(0)}}}, 42},
		"its own last night":       {source{facts: []core.Fact{own, usual}}, 5},
		"back to the default":      {source{facts: []core.Fact{usual, own, &core.PaymentSet{Booking: core.ID{1}}}}, 28},
		"a second room":            {source{[]core.Fact{usual}, []bookings.BookingRow{booking(2, core.StateMoved, first-20, 10)}}, 18},
		"paid nights already used": {source{[]core.Fact{usual}, []bookings.BookingRow{booking(2, core.StateCompleted, first-30, 30)}}, 0},
		"another trust's nights":   {source{[]core.Fact{usual}, []bookings.BookingRow{elsewhere}}, 28},
		"a cancelled first room":   {source{[]core.Fact{usual}, []bookings.BookingRow{booking(2, core.StateCancelled, first-10, 10)}}, 28},
	} {
		stay, err := payment.ReadStay(t.Context(), stubs{c.source}, &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 42)})
		expect.NoError(t, err)
		trust, guest := stay.Parts()
		expect.Equal(t, []int{trust.Nights.Nights(), guest.Nights.Nights()}, []int{c.want, 42 - c.want}, name)
	}
}

func TestThePartsAddUpToThePenny(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		number := func(most int, name string) int { return rapid.IntRange(1, most).Draw(r, name) }
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, core.Date(number(200, "nights")))}
		b.Week = core.Pence(number(20000, "rent"))
		b.Fold = core.Booking{Dates: b.Dates, Week: b.Week, Earlier: []core.EarlierRent{{Until: first + core.Date(number(60, "change")), Week: 9999}}}
		stay, err := payment.ReadStay(t.Context(), stubs{source{facts: []core.Fact{&core.PaymentSet{Booking: b.Booking, Terms: trustPays(number(100, "paid"))}}}}, b)
		expect.NoError(r, err)
		trust, guest := stay.Parts()
		expect.Equal(r, trust.Rent+guest.Rent, nights.TotalRent(&b.Fold))
	})
}

func TestSharersPartsAddUpToThePenny(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		number := func(most int) core.Date { return core.Date(rapid.IntRange(1, most).Draw(r, "number")) }
		b := &bookings.BookingDetail{BookingRow: booking(1, core.StateArrived, first, number(90))}
		b.Week = core.Pence(number(20000))
		b.Fold = core.Booking{Dates: b.Dates, Week: b.Week, Earlier: []core.EarlierRent{{Until: first + number(60), Week: 9999}}}
		b.Fold.Facts.People = []core.ID{{9}, {10}, {11}}
		b.Fold.GuestsLeft = []core.GuestLeft{{Arrival: core.ID{10}, On: first + number(90)}}
		used := number(40)
		earlier := payment.Booking{
			BookingRow: booking(2, core.StateCompleted, first-40, 40), Everyone: []core.ID{{8}, {11}},
			Left: []core.GuestLeft{{Arrival: core.ID{11}, On: first - 40 + used}},
		}
		facts := bookings.PaymentFacts{Entries: []*core.Entry{{Fact: &core.PaymentDefaultSet{Terms: trustPays(28)}}}}
		stay := payment.StayOfGuests(facts, b, []payment.Booking{earlier})
		var byTrust, byGuests core.Pence
		for _, id := range b.Fold.Facts.People {
			trust, guest := stay.For(id).Parts()
			byTrust, byGuests = byTrust+trust.Rent, byGuests+guest.Rent
		}
		trust, _ := stay.Parts()
		expect.Equal(r, []core.Pence{byTrust, byTrust + byGuests}, []core.Pence{trust.Rent, nights.TotalRent(&b.Fold)})
		expect.Equal(r, stay.For(core.ID{11}).Terms.Nights, max(0, 28-int(used)), "only the nights that she had count")
	})
}

func TestImportedNightsUseUpPaidNights(t *testing.T) {
	for name, c := range map[string]struct {
		imported core.Range
		want     core.PaymentTerms
	}{
		"some":                     {nightsFrom(first-10, 10), trustPays(18)},
		"all":                      {nightsFrom(first-30, 30), core.PaymentTerms{Payer: core.PayerGuest}},
		"before the first default": {nightsFrom(first-90, 7), trustPays(21)},
		"after this stay":          {nightsFrom(first+40, 7), trustPays(28)},
	} {
		t.Run(name, func(t *testing.T) {
			b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
			facts := statements(t, &core.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)})
			facts.ImportedNights = map[core.ID][]core.Range{b.Arrival: {c.imported}, {77}: {nightsFrom(first-5, 5)}}
			expect.Equal(t, payment.StayOf(facts, b, nil).Terms, c.want)
		})
	}
}

// stubs completes a source that lists all of each guest's bookings.
type stubs struct{ rows }

// rows is the queries that a test's source answers itself.
type rows interface {
	PaymentFacts(ctx context.Context, org string) (bookings.PaymentFacts, error)
	Bookings(context.Context, bookings.BookingFilter) ([]bookings.BookingRow, error)
	BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error)
}

func (s stubs) WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	b, bookingErr := s.BookingDetail(ctx, booking)
	facts, factsErr := s.PaymentFacts(ctx, b.GuestOrg)
	others, err := s.Bookings(ctx, bookings.BookingFilter{Arrival: b.Arrival})
	return payment.StayOf(facts, &b, others), errors.Join(bookingErr, factsErr, err)
}

// answering is a store that knows who pays better than a list of bookings does.
type answering struct {
	source
	known payment.Stay
}

func (a answering) WhoPays(context.Context, core.ID) (payment.Stay, error) { return a.known, nil }

func TestTheStoreCountsNightsThatTheReaderCannotList(t *testing.T) {
	usual := &core.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)}
	for name, change := range map[string]func(*bookings.BookingDetail){
		"for a host":  func(b *bookings.BookingDetail) { b.Side = core.SideHost },
		"for sharers": func(b *bookings.BookingDetail) { b.Fold.Facts.People = []core.ID{{9}, {8}} },
	} {
		t.Run(name, func(t *testing.T) {
			b := &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}
			change(b)
			known := payment.StayOf(statements(t, usual), b, []bookings.BookingRow{booking(2, core.StateCompleted, first-10, 10)})
			stay, err := payment.ReadStay(t.Context(), answering{source{facts: []core.Fact{usual}}, known}, b)
			expect.NoError(t, err)
			expect.Equal(t, stay.Terms.Nights, 18)
		})
	}
}

func statements(t *testing.T, facts ...core.Fact) bookings.PaymentFacts {
	t.Helper()
	all, err := source{facts: facts}.PaymentFacts(t.Context(), "RA2")
	expect.NoError(t, err)
	all.OrgName = "The trust"
	return all
}

func TestAHostIsOnlyToldOfARealChangeOfPayer(t *testing.T) {
	guest, b := core.PaymentTerms{Payer: core.PayerGuest}, booking(1, core.StateConfirmed, first, 7)
	for name, c := range map[string]struct {
		was, now core.PaymentTerms
		changed  bool
	}{
		"the first payer":    {core.PaymentTerms{}, guest, true},
		"another payer":      {trustPays(0), guest, true},
		"only when they pay": {guest, core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance}, false},
	} {
		t.Run(name, func(t *testing.T) {
			facts := statements(t, &core.PaymentSet{Booking: b.Booking, Terms: c.was}, &core.PaymentSet{Booking: b.Booking, Terms: c.now})
			facts.Entries[1].Clock = core.Clock(first.Time().UnixMilli()) << 16
			expect.Equal(t, !payment.StayOf(facts, &bookings.BookingDetail{BookingRow: b}, nil).PayerChanged().IsZero(), c.changed)
		})
	}
}
