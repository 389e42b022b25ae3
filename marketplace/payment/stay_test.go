package payment_test

import (
	"context"
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// source is one person's bookings, and their trust's statements in the order of their clocks.
type source struct {
	facts    []m.Fact
	bookings []m.BookingRow
}

func (s source) PaymentFacts(context.Context, string) (f m.PaymentFacts, _ error) {
	for i, fact := range s.facts {
		f.Entries = append(f.Entries, &m.Entry{Clock: m.Clock(i + 1), Fact: fact})
	}
	return f, nil
}

func (s source) Bookings(context.Context, m.BookingFilter) ([]m.BookingRow, error) {
	return s.bookings, nil
}

func (source) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) {
	return m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 42)}, nil
}

var first = m.NewDate(2027, 1, 14)

func booking(id byte, state m.BookingState, from m.Date, nights m.Date) m.BookingRow {
	row := m.BookingRow{Booking: m.ID{id}, Arrival: m.ID{9}, State: state, Week: 7000, Dates: m.Range{From: from, To: from + nights}}
	if state == m.StateMoved {
		row.ArrivedOn = from
	}
	return row
}

func trustPays(nights int) m.PaymentTerms { return m.PaymentTerms{Payer: m.PayerTrust, Nights: nights} }

func TestHowManyNightsTheTrustPaysFor(t *testing.T) {
	usual := &m.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)}
	own := &m.PaymentSet{Booking: m.ID{1}, Terms: m.PaymentTerms{Payer: m.PayerTrust, Until: first + 4}}
	elsewhere := booking(2, m.StateMoved, first-20, 10)
	elsewhere.GuestOrg = "RXX"
	for name, c := range map[string]struct {
		source
		want int
	}{
		"the default":              {source{facts: []m.Fact{usual}}, 28},
		"a default that is later":  {source{facts: []m.Fact{usual, &m.PaymentDefaultSet{From: first + 1, Terms: trustPays(7)}}}, 28},
		"a corrected default":      {source{facts: []m.Fact{usual, &m.PaymentDefaultSet{From: first - 60, Terms: trustPays(7)}}}, 7},
		"every night":              {source{facts: []m.Fact{&m.PaymentDefaultSet{From: first, Terms: trustPays(0)}}}, 42},
		"its own last night":       {source{facts: []m.Fact{own, usual}}, 5},
		"back to the default":      {source{facts: []m.Fact{usual, own, &m.PaymentSet{Booking: m.ID{1}}}}, 28},
		"a second room":            {source{[]m.Fact{usual}, []m.BookingRow{booking(2, m.StateMoved, first-20, 10)}}, 18},
		"paid nights already used": {source{[]m.Fact{usual}, []m.BookingRow{booking(2, m.StateCompleted, first-30, 30)}}, 0},
		"another trust's nights":   {source{[]m.Fact{usual}, []m.BookingRow{elsewhere}}, 28},
		"a cancelled first room":   {source{[]m.Fact{usual}, []m.BookingRow{booking(2, m.StateCancelled, first-10, 10)}}, 28},
	} {
		stay, err := payment.Read(t.Context(), stubs{c.source}, &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 42)})
		expect.NoError(t, err)
		trust, guest := stay.Parts()
		expect.Equal(t, []int{trust.Nights.Nights(), guest.Nights.Nights()}, []int{c.want, 42 - c.want}, name)
	}
}

func TestThePartsAddUpToThePenny(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		number := func(most int, name string) int { return rapid.IntRange(1, most).Draw(r, name) }
		b := &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, m.Date(number(200, "nights")))}
		b.Week = m.Pence(number(20000, "rent"))
		b.Fold = m.Booking{Dates: b.Dates, Week: b.Week, Earlier: []m.EarlierRent{{Until: first + m.Date(number(60, "change")), Week: 9999}}}
		stay, err := payment.Read(t.Context(), stubs{source{facts: []m.Fact{&m.PaymentSet{Booking: b.Booking, Terms: trustPays(number(100, "paid"))}}}}, b)
		expect.NoError(r, err)
		trust, guest := stay.Parts()
		expect.Equal(r, trust.Rent+guest.Rent, b.Fold.Total())
	})
}

func TestSharersPartsAddUpToThePenny(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		number := func(most int) m.Date { return m.Date(rapid.IntRange(1, most).Draw(r, "number")) }
		b := &m.BookingDetail{BookingRow: booking(1, m.StateArrived, first, number(90))}
		b.Week = m.Pence(number(20000))
		b.Fold = m.Booking{Dates: b.Dates, Week: b.Week, Earlier: []m.EarlierRent{{Until: first + number(60), Week: 9999}}}
		b.Fold.Facts.People = []m.ID{{9}, {10}, {11}}
		b.Fold.GuestsLeft = []m.GuestLeft{{Arrival: m.ID{10}, On: first + number(90)}}
		used := number(40)
		earlier := payment.Booking{
			BookingRow: booking(2, m.StateCompleted, first-40, 40), Everyone: []m.ID{{8}, {11}},
			Left: []m.GuestLeft{{Arrival: m.ID{11}, On: first - 40 + used}},
		}
		facts := m.PaymentFacts{Entries: []*m.Entry{{Fact: &m.PaymentDefaultSet{Terms: trustPays(28)}}}}
		stay := payment.OfGuests(facts, b, []payment.Booking{earlier})
		var byTrust, byGuests m.Pence
		for _, id := range b.Fold.Facts.People {
			trust, guest := stay.For(id).Parts()
			byTrust, byGuests = byTrust+trust.Rent, byGuests+guest.Rent
		}
		trust, _ := stay.Parts()
		expect.Equal(r, []m.Pence{byTrust, byTrust + byGuests}, []m.Pence{trust.Rent, b.Fold.Total()})
		expect.Equal(r, stay.For(m.ID{11}).Terms.Nights, max(0, 28-int(used)), "only the nights that she had count")
	})
}

func TestImportedNightsUseUpPaidNights(t *testing.T) {
	for name, c := range map[string]struct {
		imported m.Range
		want     m.PaymentTerms
	}{
		"some":                     {nights(first-10, 10), trustPays(18)},
		"all":                      {nights(first-30, 30), m.PaymentTerms{Payer: m.PayerGuest}},
		"before the first default": {nights(first-90, 7), trustPays(21)},
		"after this stay":          {nights(first+40, 7), trustPays(28)},
	} {
		t.Run(name, func(t *testing.T) {
			b := &m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, first, 28)}
			facts := statements(t, &m.PaymentDefaultSet{From: first - 30, Terms: trustPays(28)})
			facts.ImportedNights = map[m.ID][]m.Range{b.Arrival: {c.imported}, {77}: {nights(first-5, 5)}}
			expect.Equal(t, payment.Of(facts, b, nil).Terms, c.want)
		})
	}
}
