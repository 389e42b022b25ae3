package payment_test

import (
	"testing"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
)

var january, february, march2027 = core.NewDate(2027, 1, 1), core.NewDate(2027, 2, 1), core.NewDate(2027, 3, 1)

// office is a trust's books, and the latest file of each month that its finance team has.
type office struct {
	payment.Books
	view  command.View
	files map[core.Date]payment.List
}

func newOffice(t *testing.T, terms core.PaymentTerms) *office {
	o := &office{view: markettest.NewWorld(t).Founder.View(), files: map[core.Date]payment.List{}}
	o.Orgs, o.Today, o.Facts.Org = []string{"RA2"}, march2027+40, "RA2"
	o.Facts.Entries = []*core.Entry{{Fact: &core.PaymentDefaultSet{From: january - 100, Terms: terms}}}
	return o
}

// stay adds or replaces the nth stay.
func (o *office) stay(n int, paid core.Range, week core.Pence, earlier ...core.EarlierRent) {
	if n == len(o.Stays) {
		o.Stays, o.Bookings = append(o.Stays, nights.Stay{}), append(o.Bookings, payment.Booking{})
	}
	id := core.ID{1, byte(n), byte(n >> 8)}
	o.Stays[n] = nights.Stay{Booking: id, Paid: paid, Week: week, Earlier: earlier}
	o.Bookings[n].BookingRow = bookings.BookingRow{Booking: id, GuestOrg: "RA2", State: core.StateCompleted, Dates: paid}
}

// knowing is the view of a computer that has some exports.
type knowing struct {
	command.View
	exports []*core.Entry
}

func (v knowing) Statements(string) (all []command.Statement, _ error) {
	for _, e := range v.exports {
		all = append(all, command.Statement{Entry: e})
	}
	return all, nil
}

// save records a list on a computer that knows some of the exports.
func (o *office) save(list payment.List, month core.Date, known []*core.Entry) payment.List {
	drafts, err := list.Decide(knowing{o.view, known})
	if err != nil {
		panic(err)
	}
	for _, d := range drafts {
		clock := core.Clock(o.Today.Time().UnixMilli()) << 16
		o.Exports = append(o.Exports, &core.Entry{Ref: core.Ref{Seq: uint64(len(o.Exports) + 1)}, Clock: clock, Fact: d.Fact})
	}
	o.files[month] = list
	return list
}

func (o *office) export(month core.Date) payment.List { return o.save(o.List(month), month, o.Exports) }

func nightsFrom(from core.Date, n int) core.Range {
	return core.Range{From: from, To: from + core.Date(n)}
}

func TestAChangeIsAdjustedOnce(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january+4, 14), 7700)
	expect.Equal(t, o.export(january).Total(), 15400)
	o.export(january)
	expect.Len(t, o.Exports, 1, "a copy records nothing")
	expect.Len(t, changes(&o.Books), 0)

	o.stay(0, nightsFrom(january+4, 9), 7700)
	o.List(february)
	expect.Contains(t, changes(&o.Books)[0].Detail, "£55.00 less", "looking changes nothing")
	want := []core.RentRow{{Booking: o.Stays[0].Booking, From: january + 13, Nights: -5, Week: 7700, Owed: -5500, Adjusts: true, Exported: o.Today}}
	expect.Equal(t, o.export(february).Rows, want)
	expect.Len(t, changes(&o.Books), 0)
	expect.Equal(t, o.export(february).Rows, want)
	expect.Equal(t, o.export(january).Total(), 15400)
	expect.Len(t, o.export(march2027).Rows, 0)
}

func TestOnlyExportedNightsCanChange(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.Today = february + 9
	o.stay(0, nightsFrom(january+20, 20), 7000)
	expect.Equal(t, o.export(february).Total(), 9000, "January was never exported")
	o.export(march2027)
	expect.Len(t, o.Exports, 1, "a future month records nothing")

	o.Today = march2027 + 1
	o.stay(0, nightsFrom(january+19, 31), 7000)
	expect.Len(t, changes(&o.Books), 0)
	expect.Equal(t, []bool{o.List(february).Rows[1].Adjusts, o.List(march2027).Rows[0].Adjusts}, []bool{false, true})
}

func TestTwoComputersExportOneMonth(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 14), 7700)
	first := o.List(january)
	o.save(first, january, nil)
	o.save(first, january, nil)
	expect.Len(t, changes(&o.Books), 0)
	expect.Len(t, o.List(february).Rows, 0)

	o.Exports = nil
	o.stay(0, nightsFrom(january, 9), 7700)
	second := o.List(january)
	o.save(first, january, nil)
	o.save(second, january, nil)
	expect.Contains(t, changes(&o.Books)[0].Detail, "later list (£99.00), not the earlier one (£154.00)")
	expect.Equal(t, o.export(january).Total(), 9900)
	expect.Len(t, changes(&o.Books), 0)
}

func TestALongListCountsOnlyWhenWhole(t *testing.T) {
	o := newOffice(t, trustPays(0))
	for n := range core.MaxRentRows + 1 {
		o.stay(n, nightsFrom(january, 7), 7000)
	}
	o.export(january)
	expect.Len(t, o.Exports, 2)
	expect.Equal(t, o.List(january).New, 0)
	o.Exports = o.Exports[:1]
	expect.Len(t, changes(&o.Books), 0)
}

func TestAMergedTrustAdjustsOnlyWhatWasExported(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 7), 7000)
	o.export(january)
	o.stay(1, nightsFrom(january, 7), 7000)
	o.Orgs, o.Bookings[1].GuestOrg = []string{"RA2", "RXX"}, "RXX"
	expect.Len(t, o.List(february).Rows, 0)
}

func TestAllListsAddUpToWhatIsOwed(t *testing.T) {
	o := newOffice(t, core.PaymentTerms{Payer: core.PayerTrust, Nights: 11, ViaTrust: true})
	rapid.Check(t, func(r *rapid.T) {
		o.Stays, o.Bookings, o.Exports, o.files = nil, nil, nil, map[core.Date]payment.List{}
		number := func(most int) int { return rapid.IntRange(0, most).Draw(r, "number") }
		for range 1 + number(12) {
			rent := core.EarlierRent{Until: january + core.Date(number(90)), Week: 9999}
			o.stay(number(len(o.Stays)), nightsFrom(january+core.Date(number(40)), number(45)), core.Pence(8500+number(2)), rent)
			month := []core.Date{january, february, march2027}[number(2)]
			unaware, known := o.List(month), o.Exports
			if number(1) == 0 {
				o.export([]core.Date{january, february, march2027}[number(2)])
			}
			o.save(unaware, month, known)
		}
		for _, month := range []core.Date{january, february} {
			if _, done := o.files[month]; !done {
				o.export(month)
			}
		}
		o.export(march2027)
		var balance core.Pence
		for _, list := range o.files {
			balance += list.Total()
			for _, row := range list.Rows {
				off := 7*row.Owed - row.Week*core.Pence(row.Nights)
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
