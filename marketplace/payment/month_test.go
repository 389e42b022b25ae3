package payment_test

import (
	"context"
	"encoding/csv"
	"errors"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// readingDay is the day on which these tests look at a month.
var readingDay = february + 14

// ledger is a store whose bookings each have their own room, guest and host.
type ledger struct {
	terms    core.PaymentTerms
	bookings []bookings.BookingRow
	outsider bool
}

func (l *ledger) book(state core.BookingState, dates core.Range) *bookings.BookingRow {
	id := core.ID{byte(len(l.bookings) + 1)}
	l.bookings = append(l.bookings, bookings.BookingRow{
		Booking: id, Room: id, Arrival: id, GuestOrg: "RA2", State: state, Dates: dates, Week: 7000, Guest: "Bea Lodger", RoomTitle: "Attic",
	})
	return &l.bookings[len(l.bookings)-1]
}

func (l *ledger) PaymentFacts(_ context.Context, org string) (bookings.PaymentFacts, error) {
	usual := &core.Entry{Fact: &core.PaymentDefaultSet{From: january - 100, Terms: l.terms}}
	return bookings.PaymentFacts{Org: org, MayChange: !l.outsider, Entries: []*core.Entry{usual}}, nil
}

func (l *ledger) Bookings(_ context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error) {
	return slices.DeleteFunc(slices.Clone(l.bookings), func(b bookings.BookingRow) bool {
		return b.Arrival != f.Arrival && !b.State.In(f.States...)
	}), nil
}

func (l *ledger) Stays(_ context.Context, f nights.Filter) (all []nights.Stay, _ error) {
	past := core.Range{From: f.WithMonth, To: min(readingDay, core.DateOf(f.WithMonth.Time().AddDate(0, 1, 0)))}
	for _, b := range l.bookings {
		s := nights.Stay{Booking: b.Booking, GuestOrg: b.GuestOrg, Week: b.Week, Began: b.Dates.From}
		if b.State.In(core.StateArrived, core.StateCompleted) {
			s.Paid = b.Dates.Clip(past)
		}
		if b.State != core.StateConfirmed {
			all = append(all, s)
		}
	}
	return all, nil
}

func (l *ledger) BookingDetail(_ context.Context, id core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{BookingRow: l.bookings[id[0]-1]}, nil
}

func (l *ledger) RoomDetail(_ context.Context, id core.ID) (rooms.RoomDetail, error) {
	return rooms.RoomDetail{Room: core.Room{ID: id, Facts: core.RoomFacts{Supply: core.SupplyHome, Host: id}}, HostName: "Sam Reed"}, nil
}

// monthRows is a [ledger], or one whose rooms or guests differ.
type monthRows interface {
	rows
	Stays(context.Context, nights.Filter) ([]nights.Stay, error)
	RoomDetail(context.Context, core.ID) (rooms.RoomDetail, error)
}

// withBooks adds the books and the view that a month is also read from.
type withBooks struct {
	monthRows
	stubs
	books *payment.Books
	view  command.View
}

func (s withBooks) PaymentBooks(context.Context, string) (*payment.Books, error) { return s.books, nil }

func (s withBooks) WithView(_ context.Context, read func(command.View) error) error {
	return read(s.view)
}

// booksOf returns the books of a ledger from which nothing has been exported.
func booksOf(t *testing.T, from monthRows) *payment.Books {
	t.Helper()
	facts, factsErr := from.PaymentFacts(t.Context(), "RA2")
	all, err := from.Bookings(t.Context(), bookings.BookingFilter{States: []core.BookingState{core.StateConfirmed, core.StateArrived, core.StateCompleted}})
	expect.NoError(t, errors.Join(factsErr, err))
	books := &payment.Books{Facts: facts, Orgs: []string{"RA2"}, Today: readingDay, Rooms: map[core.ID]*core.Room{}}
	for _, row := range slices.DeleteFunc(all, func(b bookings.BookingRow) bool { return b.GuestOrg != "RA2" }) {
		b, bookingErr := from.BookingDetail(t.Context(), row.Booking)
		room, err := from.RoomDetail(t.Context(), row.Room)
		expect.NoError(t, errors.Join(bookingErr, err))
		books.Bookings = append(books.Bookings, payment.Booking{BookingRow: row, Everyone: b.Fold.Facts.People, Left: b.Fold.GuestsLeft})
		books.Rooms[row.Booking] = &room.Room
		if row.State != core.StateConfirmed {
			slept := core.Range{From: row.Dates.From, To: min(row.Dates.To, readingDay)}
			books.Stays = append(books.Stays, nights.Stay{Booking: row.Booking, Week: row.Week, Paid: slept})
		}
	}
	return books
}

func readMonth(t *testing.T, from monthRows, day core.Date) *payment.Month {
	t.Helper()
	return readMonthIn(t, booksOf(t, from), from, day)
}

func readMonthIn(t *testing.T, books *payment.Books, from monthRows, day core.Date) *payment.Month {
	t.Helper()
	source := withBooks{from, stubs{from}, books, markettest.NewWorld(t).Founder.View()}
	month, err := payment.ReadMonth(t.Context(), source, "RA2", day, readingDay)
	expect.NoError(t, err)
	return month
}

// exportedCells returns some columns of a month's CSV file, a line for each row.
func exportedCells(t *testing.T, month *payment.Month, byStay bool, columns ...string) (lines []string) {
	t.Helper()
	var file strings.Builder
	expect.NoError(t, month.Writer("csv", byStay, "Trial", readingDay.Time())(&file))
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file.String(), "\ufeff"))).ReadAll()
	expect.NoError(t, err)
	for _, row := range rows[1:] {
		var cells []string
		for _, title := range columns {
			i := slices.IndexFunc(rows[0], func(heading string) bool { return strings.TrimSuffix(heading, " (£)") == title })
			expect.AtLeast(t, i, 0, title, rows[0])
			cells = append(cells, row[i])
		}
		lines = append(lines, strings.Join(cells, " | "))
	}
	return lines
}

func TestWhatATrustOwesForFebruary(t *testing.T) {
	type amounts = payment.Charge
	over, begun := nightsFrom(february-7, 14), nightsFrom(february+9, 28) // at £10 a night
	for name, c := range map[string]struct {
		terms                 core.PaymentTerms
		state                 core.BookingState
		dates                 core.Range
		want                  amounts
		unchecked, unrecorded int
	}{
		"only the month's nights":    {trustPays(0), core.StateCompleted, over, amounts{Nights: 7, Owed: 7000}, 0, 0},
		"paid nights began earlier":  {trustPays(10), core.StateCompleted, over, amounts{Nights: 3, Owed: 3000}, 0, 0},
		"the guest pays the host":    {core.PaymentTerms{Payer: core.PayerGuest}, core.StateCompleted, over, amounts{}, 0, 0},
		"a guest who is still there": {trustPays(0), core.StateArrived, begun, amounts{Nights: 5, Owed: 5000, Booked: 14000}, 0, 0},
		"an arrival nobody recorded": {trustPays(0), core.StateConfirmed, begun, amounts{Booked: 19000}, 1, 0},
		"a guest who is due later":   {trustPays(0), core.StateConfirmed, nightsFrom(readingDay+5, 28), amounts{Booked: 9000}, 0, 0},
		"accepted but not confirmed": {core.PaymentTerms{}, core.StateAccepted, begun, amounts{}, 0, 0},
		"cancelled":                  {trustPays(0), core.StateCancelled, begun, amounts{}, 0, 0},
		"nobody has said who pays":   {core.PaymentTerms{}, core.StateCompleted, over, amounts{}, 0, 1},
		"the guest then pays the trust": {
			core.PaymentTerms{Payer: core.PayerTrust, Nights: 10, ViaTrust: true},
			core.StateCompleted, over,
			amounts{Nights: 7, Owed: 7000, FromGuest: 4000},
			0, 0,
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := &ledger{terms: c.terms}
			l.book(c.state, c.dates)
			l.book(core.StateCompleted, over).GuestOrg = "RXX"
			month := readMonth(t, l, readingDay)
			expect.Equal(t, month.Charge, c.want)
			expect.Equal(t, month.List.Total(), c.want.Owed, "the exported list")
			expect.Len(t, month.Unchecked(), c.unchecked)
			expect.Len(t, month.Unrecorded, c.unrecorded)
			expect.Len(t, month.Warnings(), c.unchecked+c.unrecorded)
		})
	}
}

func TestOnlyThoseWhoSetTheTermsSeeWhatIsOwed(t *testing.T) {
	_, err := payment.ReadMonth(t.Context(), withBooks{monthRows: &ledger{outsider: true}}, "RA2", readingDay, readingDay)
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
}

func TestHostsWithTheSameNameArePaidSeparately(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateCompleted, nightsFrom(february, 7))
	l.book(core.StateCompleted, nightsFrom(february, 3))
	month := readMonth(t, l, readingDay)
	expect.Len(t, month.Hosts, 2)
	expect.Equal(t, exportedCells(t, month, false, "Host", "Owed"), []string{"Sam Reed | 70.00", "Sam Reed | 30.00"})
}

func TestAStaysRentIsRoundedOnceAcrossMonths(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	l.book(core.StateCompleted, nightsFrom(february-1, 2)).Week = 10000 // £14.29 a night, but £28.57 for 2
	columns := []string{"Nights", "Weekly rent", "Rounding", "Owed"}
	expect.Equal(t, exportedCells(t, readMonth(t, l, january), true, columns...), []string{"1 | 100.00 | 0.00 | 14.29"})
	expect.Equal(t, exportedCells(t, readMonth(t, l, february), true, columns...), []string{"1 | 100.00 | -0.01 | 14.28"})
}

func TestTypedNamesAreNotFormulasInTheExport(t *testing.T) {
	l := &ledger{terms: trustPays(0)}
	b := l.book(core.StateCompleted, nightsFrom(february, 7))
	b.Guest, b.RoomTitle = "=1+1", "@SUM(A1)"
	expect.Equal(t, exportedCells(t, readMonth(t, l, readingDay), true, "Guest", "Room"), []string{"'=1+1 | '@SUM(A1)"})
}

func TestAShortenedStayIsAnAdjustmentInTheNextExport(t *testing.T) {
	l, o := &ledger{terms: trustPays(0)}, newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january+4, 14), 7700)
	o.export(january)
	o.stay(0, nightsFrom(january+4, 9), 7700)
	l.book(core.StateCompleted, nightsFrom(january+4, 9)).Week = 7700

	month := readMonthIn(t, &o.Books, l, february)
	expect.Equal(t, month.Owed, 0)
	expect.Len(t, month.Adjustments(), 1)
	expect.Equal(t, exportedCells(t, month, true, "Guest", "First night", "Last night", "Nights", "Owed", "Type"),
		[]string{"Bea Lodger | 2027-01-14 | 2027-01-18 | -5 | -55.00 | Adjustment for January 2027"})

	o.export(february)
	again := readMonthIn(t, &o.Books, l, january)
	expect.Equal(t, []core.Pence{again.List.Total(), again.Owed}, []core.Pence{15400, 9900}, "the list keeps its total")
	for _, amount := range []string{"£154.00", "£99.00"} {
		expect.Contains(t, strings.Join(again.ListNotes(), " "), amount)
	}
}
