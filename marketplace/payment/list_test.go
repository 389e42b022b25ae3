package payment_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

var january, february, march = m.NewDate(2027, 1, 1), m.NewDate(2027, 2, 1), m.NewDate(2027, 3, 1)

// office is a trust's books, and the latest file of each month that its finance team has.
type office struct {
	payment.Books
	view  m.View
	files map[m.Date]payment.List
}

func newOffice(t *testing.T, terms m.PaymentTerms) *office {
	o := &office{view: markettest.NewWorld(t).Founder.View(), files: map[m.Date]payment.List{}}
	o.Orgs, o.Today, o.Facts.Org = []string{"RA2"}, march+40, "RA2"
	o.Facts.Entries = []*m.Entry{{Fact: &m.PaymentDefaultSet{From: january - 100, Terms: terms}}}
	return o
}

// stay adds or replaces the nth stay.
func (o *office) stay(n int, nights m.Range, week m.Pence, earlier ...m.EarlierRent) {
	if n == len(o.Stays) {
		o.Stays, o.Bookings = append(o.Stays, m.Stay{}), append(o.Bookings, payment.Booking{})
	}
	id := m.ID{1, byte(n), byte(n >> 8)}
	o.Stays[n] = m.Stay{Booking: id, Paid: nights, Week: week, Earlier: earlier}
	o.Bookings[n].BookingRow = m.BookingRow{Booking: id, GuestOrg: "RA2", State: m.StateCompleted, Dates: nights}
}

// knowing is the view of a computer that has some exports.
type knowing struct {
	m.View
	exports []*m.Entry
}

func (v knowing) Statements(string) (all []m.Statement, _ error) {
	for _, e := range v.exports {
		all = append(all, m.Statement{Entry: e})
	}
	return all, nil
}

// save records a list on a computer that knows some of the exports.
func (o *office) save(list payment.List, month m.Date, known []*m.Entry) payment.List {
	drafts, err := list.Decide(knowing{o.view, known})
	if err != nil {
		panic(err)
	}
	for _, d := range drafts {
		clock := m.Clock(o.Today.Time().UnixMilli()) << 16
		o.Exports = append(o.Exports, &m.Entry{Ref: m.Ref{Seq: uint64(len(o.Exports) + 1)}, Clock: clock, Fact: d.Fact})
	}
	o.files[month] = list
	return list
}

func (o *office) export(month m.Date) payment.List { return o.save(o.List(month), month, o.Exports) }

func nights(from m.Date, n int) m.Range { return m.Range{From: from, To: from + m.Date(n)} }

func TestAChangeIsAdjustedOnce(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nights(january+4, 14), 7700)
	expect.Equal(t, o.export(january).Total(), 15400)
	o.export(january)
	expect.Len(t, o.Exports, 1, "a copy records nothing")
	expect.Len(t, changes(&o.Books), 0)

	o.stay(0, nights(january+4, 9), 7700)
	o.List(february)
	expect.Contains(t, changes(&o.Books)[0].Detail, "£55.00 less", "looking changes nothing")
	want := []m.RentRow{{Booking: o.Stays[0].Booking, From: january + 13, Nights: -5, Week: 7700, Owed: -5500, Adjusts: true, Exported: o.Today}}
	expect.Equal(t, o.export(february).Rows, want)
	expect.Len(t, changes(&o.Books), 0)
	expect.Equal(t, o.export(february).Rows, want)
	expect.Equal(t, o.export(january).Total(), 15400)
	expect.Len(t, o.export(march).Rows, 0)
}

func TestOnlyExportedNightsCanChange(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.Today = february + 9
	o.stay(0, nights(january+20, 20), 7000)
	expect.Equal(t, o.export(february).Total(), 9000, "January was never exported")
	o.export(march)
	expect.Len(t, o.Exports, 1, "a future month records nothing")

	o.Today = march + 1
	o.stay(0, nights(january+19, 31), 7000)
	expect.Len(t, changes(&o.Books), 0)
	expect.Equal(t, []bool{o.List(february).Rows[1].Adjusts, o.List(march).Rows[0].Adjusts}, []bool{false, true})
}

func TestTwoComputersExportOneMonth(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nights(january, 14), 7700)
	first := o.List(january)
	o.save(first, january, nil)
	o.save(first, january, nil)
	expect.Len(t, changes(&o.Books), 0)
	expect.Len(t, o.List(february).Rows, 0)

	o.Exports = nil
	o.stay(0, nights(january, 9), 7700)
	second := o.List(january)
	o.save(first, january, nil)
	o.save(second, january, nil)
	expect.Contains(t, changes(&o.Books)[0].Detail, "later list (£99.00), not the earlier one (£154.00)")
	expect.Equal(t, o.export(january).Total(), 9900)
	expect.Len(t, changes(&o.Books), 0)
}

func TestALongListCountsOnlyWhenWhole(t *testing.T) {
	o := newOffice(t, trustPays(0))
	for n := range m.MaxRentRows + 1 {
		o.stay(n, nights(january, 7), 7000)
	}
	o.export(january)
	expect.Len(t, o.Exports, 2)
	expect.Equal(t, o.List(january).New, 0)
	o.Exports = o.Exports[:1]
	expect.Len(t, changes(&o.Books), 0)
}

func TestAMergedTrustAdjustsOnlyWhatWasExported(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nights(january, 7), 7000)
	o.export(january)
	o.stay(1, nights(january, 7), 7000)
	o.Orgs, o.Bookings[1].GuestOrg = []string{"RA2", "RXX"}, "RXX"
	expect.Len(t, o.List(february).Rows, 0)
}

func TestAllListsAddUpToWhatIsOwed(t *testing.T) {
	o := newOffice(t, m.PaymentTerms{Payer: m.PayerTrust, Nights: 11, ViaTrust: true})
	rapid.Check(t, func(r *rapid.T) {
		o.Stays, o.Bookings, o.Exports, o.files = nil, nil, nil, map[m.Date]payment.List{}
		number := func(most int) int { return rapid.IntRange(0, most).Draw(r, "number") }
		for range 1 + number(12) {
			rent := m.EarlierRent{Until: january + m.Date(number(90)), Week: 9999}
			o.stay(number(len(o.Stays)), nights(january+m.Date(number(40)), number(45)), m.Pence(8500+number(2)), rent)
			month := []m.Date{january, february, march}[number(2)]
			unaware, known := o.List(month), o.Exports
			if number(1) == 0 {
				o.export([]m.Date{january, february, march}[number(2)])
			}
			o.save(unaware, month, known)
		}
		for _, month := range []m.Date{january, february} {
			if _, done := o.files[month]; !done {
				o.export(month)
			}
		}
		o.export(march)
		var balance m.Pence
		for _, list := range o.files {
			balance += list.Total()
			for _, row := range list.Rows {
				off := 7*row.Owed - row.Week*m.Pence(row.Nights)
				expect.AtMost(r, max(off, -off), 7*4, row)
			}
		}
		for i := range o.Stays {
			balance -= o.Stays[i].Rent()
		}
		expect.Equal(r, balance, 0)
	})
}

func changes(b *payment.Books) []payment.Change {
	_, all := b.Review()
	return all
}
