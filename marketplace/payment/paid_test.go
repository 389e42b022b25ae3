package payment_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// A step happens on its own day. The first is on 4 February.
type (
	step  func(*trust)
	steps []step
)

func (x *trust) after(all ...step) *trust {
	for _, do := range all {
		x.AdvanceTo(x.Today() + 1)
		do(x)
	}
	return x
}

func export(x *trust)         { x.lead.Do(x.month(january).List) }
func exportFebruary(x *trust) { x.lead.Do(x.month(february).List) }
func pay(x *trust)            { x.lead.Do(x.month(january).MarkPaid(x.Today())) }
func undo(x *trust)           { x.lead.Do(x.month(january).MarkPaid(0)) }
func payOutside(x *trust)     { x.lead.Do(x.month(january).PaidOutside(january, january)) }
func paySamOutside(x *trust)  { x.lead.Do(x.month(january).HostPaidOutside(x.payee("Sam"))) }
func payUmaOutside(x *trust)  { x.lead.Do(x.month(january).HostPaidOutside(x.payee("Uma"))) }
func payAllButSam(x *trust) {
	x.lead.Do(x.month(january).MarkPaidExcept(x.Today(), nil, x.payee("Sam")))
}
func settleSam(x *trust)  { x.lead.Do(x.markSam(x.Today())) }
func undoSam(x *trust)    { x.lead.Do(x.markSam(0)) }
func samLoses30(x *trust) { x.lead.Do(bookings.MarkLeft{Booking: x.sam, On: january + 11}) }

func payOn(day core.Date) step { return func(x *trust) { x.lead.Do(x.month(january).MarkPaid(day)) } }

func settleSamOn(day core.Date) step { return func(x *trust) { x.lead.Do(x.markSam(day)) } }

func (x *trust) markSam(on core.Date) command.Command {
	month := x.month(january)
	sam, err := month.FindPayee("sam")
	expect.NoError(x.t, err)
	return month.MarkPayee(sam, on)
}

// onTwoComputers lets a colleague take some steps without hearing of the lead's, which come later.
func onTwoComputers(colleague, own steps) step {
	return func(x *trust) {
		lead, other := x.lead, x.Join("Tom Price", "RA2", core.RoleLead)
		other.Offline()
		x.lead = other
		x.after(colleague...).lead = lead
		x.after(own...)
		other.Online()
	}
}

func TestWhatIsLeftToPayAHost(t *testing.T) {
	type pounds struct{ paid, toPay, missed, toRecover core.Pence }
	const sent, paid, changed = payment.Sent, payment.Paid, payment.Changed
	for name, c := range map[string]struct {
		steps steps
		state payment.State
		sam   pounds     // on January's next list
		uma   core.Pence // to pay, in pounds
	}{
		"not sent":                       {nil, payment.NotSent, pounds{toPay: 100}, 200},
		"sent":                           {steps{export}, sent, pounds{toPay: 100}, 200},
		"paid":                           {steps{export, pay}, paid, pounds{paid: 100}, 0},
		"payment undone":                 {steps{export, pay, undo}, sent, pounds{toPay: 100}, 200},
		"paid outside Settle":            {steps{payOutside}, paid, pounds{paid: 100}, 0},
		"that undone":                    {steps{payOutside, undo}, payment.NotSent, pounds{toPay: 100}, 200},
		"only Sam was paid outside":      {steps{paySamOutside}, payment.NotSent, pounds{paid: 100}, 200},
		"and the rest is exported":       {steps{paySamOutside, export}, sent, pounds{paid: 100}, 200},
		"and then paid":                  {steps{paySamOutside, export, pay}, paid, pounds{paid: 100}, 0},
		"but February is exported first": {steps{paySamOutside, exportFebruary}, payment.NotSent, pounds{paid: 100}, 200},
		"each was paid outside":          {steps{paySamOutside, payUmaOutside}, paid, pounds{paid: 100}, 0},
		"one, then everyone":             {steps{payUmaOutside, payOutside}, paid, pounds{paid: 100}, 0},
		"the wrong one was chosen":       {steps{paySamOutside, undo, payUmaOutside}, payment.NotSent, pounds{toPay: 100}, 0},
		"the second was a mistake":       {steps{paySamOutside, payUmaOutside, undo}, payment.NotSent, pounds{paid: 100}, 200},
		"and Uma's rent is exported":     {steps{paySamOutside, payUmaOutside, undo, export}, sent, pounds{paid: 100}, 200},
		"both were mistakes":             {steps{paySamOutside, payUmaOutside, undo, undo}, payment.NotSent, pounds{toPay: 100}, 200},
		"colleagues marked one each":     {steps{onTwoComputers(steps{paySamOutside}, steps{payUmaOutside}), export}, paid, pounds{paid: 100}, 0},
		"paid before the others":         {steps{export, settleSam}, sent, pounds{paid: 100}, 200},
		"left out":                       {steps{export, payAllButSam}, sent, pounds{toPay: 100, missed: 100}, 0},
		"left out, then paid":            {steps{export, payAllButSam, settleSam}, paid, pounds{paid: 100}, 0},
		"left out, then on a new list":   {steps{export, payAllButSam, export, pay}, paid, pounds{paid: 100}, 0},
		"left out of both lists":         {steps{export, payAllButSam, export, payAllButSam}, sent, pounds{toPay: 100, missed: 100}, 0},
		"only the second payment undone": {steps{export, payAllButSam, export, pay, undo}, sent, pounds{toPay: 100, missed: 100}, 0},
		"returned":                       {steps{export, pay, undoSam}, sent, pounds{toPay: 100, missed: 100}, 0},
		"lowered before payment":         {steps{export, samLoses30}, changed, pounds{toPay: 70}, 200},
		"lowered, exported and paid":     {steps{export, samLoses30, export, pay}, paid, pounds{paid: 70}, 0},
		"the first list was paid":        {steps{export, samLoses30, export, payOn(february + 3)}, sent, pounds{paid: 100, toRecover: 30}, 0},
		"lowered after payment":          {steps{export, pay, samLoses30, export}, sent, pounds{paid: 100, toRecover: 30}, 0},
		"paying a list recovers nothing": {steps{export, pay, samLoses30, export, pay}, sent, pounds{paid: 100, toRecover: 30}, 0},
		"recovered":                      {steps{export, pay, samLoses30, export, settleSam}, paid, pounds{paid: 70}, 0},
		"repaid before a list asked":     {steps{export, pay, samLoses30, export, settleSamOn(february + 5)}, paid, pounds{paid: 70}, 0},
		"paid alone from the first list": {steps{export, samLoses30, export, settleSamOn(february + 3)}, sent, pounds{paid: 100, toRecover: 30}, 200},
		"recovery undone":                {steps{export, pay, samLoses30, export, settleSam, undoSam}, sent, pounds{paid: 100, toRecover: 30}, 0},
		"held rent stays on its list":    {steps{export, payAllButSam, samLoses30, exportFebruary}, changed, pounds{toPay: 70, missed: 70}, 0},
		"a colleague's list was paid":    {steps{onTwoComputers(steps{export, pay}, steps{samLoses30, export})}, changed, pounds{paid: 100, toRecover: 30}, 0},
		"both lists were paid":           {steps{onTwoComputers(steps{export, pay}, steps{samLoses30, export, pay})}, changed, pounds{paid: 70}, 0},
		"the host was settled since":     {steps{onTwoComputers(steps{export, pay}, steps{samLoses30, export, settleSam})}, changed, pounds{paid: 70}, 0},
		"a colleague's was only sent":    {steps{onTwoComputers(steps{export}, steps{samLoses30, export})}, changed, pounds{toPay: 70}, 200},
	} {
		t.Run(name, func(t *testing.T) {
			x := newTrust(t).owingForJanuary().after(c.steps...)
			month := x.month(january)
			sam := month.Balances().Of(x.payee("Sam"))
			expect.Equal(t, []core.Pence{sam.Paid, sam.ToPay, sam.Missed, sam.ToRecover},
				[]core.Pence{100 * c.sam.paid, 100 * c.sam.toPay, 100 * c.sam.missed, 100 * c.sam.toRecover})
			expect.Equal(t, month.Balances().Of(x.payee("Uma")).ToPay, 100*c.uma)
			expect.Equal(t, month.Progress().State, c.state)
		})
	}
}

func TestWhatALeadAndAHostAreToldOfAMonth(t *testing.T) {
	const sent, paid = "sent to finance on 4 February 2027", "paid on 5 February 2027"
	withFebruary := func(x *trust) {
		month := x.month(february)
		x.lead.Do(month.MarkPaidExcept(x.Today(), month.EarlierUnpaid()))
	}
	for name, c := range map[string]struct {
		steps  steps
		status string
		sam    []string
	}{
		"not sent":          {nil, "Not sent to finance yet", []string{"£100.00 not sent to finance yet"}},
		"sent":              {steps{export}, "Sent to finance on 4 February 2027", []string{"£100.00 " + sent}},
		"paid":              {steps{export, pay}, "Paid on 5 February 2027", []string{"£100.00 " + paid}},
		"a corrected date":  {steps{export, pay, payOn(february + 3)}, "Paid on 4 February 2027", []string{"£100.00 paid on 4 February 2027"}},
		"left out":          {steps{export, payAllButSam}, "1 host not paid", []string{"£100.00 not paid yet"}},
		"paid late":         {steps{export, payAllButSam, settleSam}, "Paid, most recently on 6 February 2027", []string{"£100.00 paid on 6 February 2027"}},
		"with a later list": {steps{export, samLoses30, exportFebruary, withFebruary}, "Paid (date not recorded)", []string{"£100.00 paid (date not recorded)", "a reduction of £30.00, not recorded as repaid to the trust"}},
		"repaid": {
			steps{export, pay, samLoses30, export, settleSam},
			"Paid, most recently on 8 February 2027",
			[]string{"£100.00 " + paid, "a reduction of £30.00, repaid to the trust on 8 February 2027"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			x := newTrust(t).owingForJanuary().after(c.steps...)
			expect.Equal(t, x.month(january).Progress().Status(), c.status)
			books := x.books()
			lines := books.HostRent(x.hosts["Sam"].Person, []*core.Room{books.Rooms[x.sam], books.Rooms[x.uma]}, command.Merges{}).Lines()
			expect.Len(t, lines, len(c.sam))
			for i, want := range c.sam {
				expect.Equal(t, lines[i], "January 2027: "+want+".")
			}
		})
	}
}

func TestTheSameListFromTwoComputers(t *testing.T) {
	for name, c := range map[string]struct {
		steps            steps
		twice, paidTwice bool
	}{
		"both sent":                  {steps{onTwoComputers(steps{export}, steps{export})}, true, false},
		"one paid":                   {steps{onTwoComputers(steps{export}, steps{export, pay})}, true, false},
		"both paid":                  {steps{onTwoComputers(steps{export, pay}, steps{export, pay})}, true, true},
		"marked after sharing":       {steps{onTwoComputers(steps{export, pay}, steps{export, pay}), pay}, false, false},
		"both paid outside":          {steps{onTwoComputers(steps{payOutside}, steps{payOutside})}, false, false},
		"one sent, one paid outside": {steps{onTwoComputers(steps{export}, steps{payOutside})}, true, false},
		"different totals":           {steps{onTwoComputers(steps{export}, steps{samLoses30, export})}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			month := newTrust(t).owingForJanuary().after(c.steps...).month(january).Progress()
			expect.Equal(t, []bool{month.Twice, month.PaidTwice}, []bool{c.twice, c.paidTwice})
		})
	}
}

func TestPaymentsThatCannotBeRecorded(t *testing.T) {
	on := func(day core.Date) func(*trust) command.Command {
		return func(x *trust) command.Command { return x.month(january).MarkPaid(day) }
	}
	for name, c := range map[string]struct {
		steps   steps
		command func(*trust) command.Command
		want    string
	}{
		"never exported":               {nil, on(february), "No rent has been exported"},
		"nothing to undo":              {steps{export}, on(0), "is not marked as paid"},
		"tomorrow":                     {steps{export}, on(february + 4), "Enter a date between"},
		"before the month":             {steps{export}, on(january - 1), "Enter a date between"},
		"a late host's date":           {steps{export, payAllButSam}, on(february + 3), "choose that host"},
		"a host who is not paid":       {steps{export}, func(x *trust) command.Command { return x.markSam(0) }, "Sam is not marked as paid"},
		"repaid on the day of payment": {steps{export, pay, samLoses30, export}, func(x *trust) command.Command { return x.markSam(february + 4) }, "sent to finance after"},
		"outside, once exported":       {steps{export}, func(x *trust) command.Command { return x.month(january).PaidOutside(january, march2027) }, "Choose a month"},
		"outside, other months":        {nil, func(x *trust) command.Command { return x.month(january).PaidOutside(february, march2027) }, "Choose a month"},
	} {
		t.Run(name, func(t *testing.T) {
			x := newTrust(t).owingForJanuary().after(c.steps...)
			_, err := x.lead.Try(c.command(x))
			expect.NotEqual(t, err, nil)
			expect.Contains(t, err.Error(), c.want)
		})
	}
}

func TestHeldRentAndADebtOnAnotherListAreSettledTogether(t *testing.T) {
	x := newTrust(t)
	second := x.book("Sam", nightsFrom(february, 2), february)
	x.owingForJanuary().lead.Do(bookings.MarkArrived{Booking: second, On: february})
	x.AdvanceTo(march2027)
	x.after(export, pay, exportFebruary, func(x *trust) {
		x.lead.Do(x.month(february).MarkPaidExcept(x.Today(), nil, x.payee("Sam")))
	}, samLoses30, export)
	account := x.month(january).Months.Accounts()[x.payee("Sam")]
	expect.Equal(t, []core.Pence{account.ToPay, account.ToRecover}, []core.Pence{2000, 3000})
	expect.Equal(t, labels(x.month(january)), []string{"Still owed rent"})

	x.lead.Do(payment.MarkNet{Account: account, Org: "RA2", On: x.Today()})
	months := x.month(january).Months
	expect.Equal(t, []core.Pence{months[0].Paid, months[1].Paid, months.Unpaid()}, []core.Pence{27000, 2000, 0})
}

func labels(month *payment.Month) (all []string) {
	for _, check := range month.Checks() {
		all = append(all, check.Label)
	}
	return all
}

func TestFinanceIsWarnedBeforePayingTwice(t *testing.T) {
	payer := func(terms core.PaymentTerms) step {
		return func(x *trust) { x.lead.Do(payment.Set{Booking: x.sam, Terms: terms}) }
	}
	for name, c := range map[string]struct {
		steps steps
		want  []string
	}{
		"an ordinary month":        {steps{export}, nil},
		"a paid month":             {steps{export, pay}, nil},
		"a missed payment":         {steps{export, payAllButSam}, []string{"Not paid"}},
		"held rent has gone down":  {steps{export, payAllButSam, samLoses30}, []string{"Rent has gone down"}},
		"the guest used to pay it": {steps{payer(core.PaymentTerms{Payer: core.PayerGuest}), payer(trustPays(0))}, []string{"Guest may have paid"}},
	} {
		t.Run(name, func(t *testing.T) {
			expect.Equal(t, labels(newTrust(t).owingForJanuary().after(c.steps...).month(january)), c.want)
		})
	}
}

func TestAListIsNotExportedWithoutAHiddenStaysNights(t *testing.T) {
	x := newTrust(t).owingForJanuary()
	for firstNight, isRefused := range map[core.Date]bool{0: false, february - 1: true, february: false} {
		books := x.books()
		books.Hidden = map[core.ID]core.Date{{7}: firstNight}
		expect.Equal(t, books.List(january).Refusal() != nil, isRefused, firstNight)
	}
}

func TestAHiddenStayIsNeitherShownNorAdjusted(t *testing.T) {
	x := newTrust(t).owingForJanuary().after(export)
	books := x.books()
	books.Hidden = map[core.ID]core.Date{x.sam: 0}
	books.Stays = books.Stays[1:]
	expect.Equal(t, core.CodeOf(books.List(january).Refusal()), core.Changed)
	expect.Len(t, books.List(february).Rows, 0)
	expect.Len(t, books.HostRent(x.hosts["Sam"].Person, []*core.Room{books.Rooms[x.sam]}, command.Merges{}), 0)
}

func TestAListDeductsHeldRentOnlyIfItHasEnoughToPay(t *testing.T) {
	for slept, want := range map[int]core.Pence{2: 2000, 3: 0, 4: 1000} {
		x := newTrust(t)
		second := x.book("Sam", nightsFrom(february, slept), february)
		x.owingForJanuary().after(export, payAllButSam, samLoses30).lead.Do(bookings.MarkArrived{Booking: second, On: february})
		expect.Equal(t, x.month(february).List.Total(), want, slept)
	}
}

func TestAMonthIsDueFromTheDayAfterItEnds(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 7), 7000)
	for day, due := range map[core.Date]int{february - 1: 0, february: 1} {
		o.Today = day
		months, _ := o.Review()
		expect.Len(t, months.Due(), due, day)
	}
}

func TestAListNeverAdjustsALaterMonth(t *testing.T) {
	o := newOffice(t, trustPays(0))
	o.export(february)
	o.stay(0, nightsFrom(february-3, 7), 7000)
	expect.Equal(t, o.List(january).Total(), 3000)
}

func TestALeadIsWarnedOfWhatMarkingLeavesOut(t *testing.T) {
	for name, c := range map[string]struct {
		steps steps
		on    core.Date
		want  string
	}{
		"an ordinary payment": {steps{export}, february + 3, ""},
		"another date":        {steps{export, pay}, february + 3, "changes the date of the payment that was recorded for 5 February"},
		"the same date":       {steps{export, pay}, february + 4, ""},
		"a returned payment":  {steps{export, settleSam, undoSam}, february + 5, "Sam has rent that is marked as not paid"},
	} {
		month := newTrust(t).owingForJanuary().after(c.steps...).month(january)
		got := month.MarkPaid(c.on).(payment.Marking).Surprises()
		expect.Len(t, got, min(len(c.want), 1), name)
		for _, warning := range got {
			expect.Contains(t, warning, c.want, name)
		}
	}
}

func TestALeadIsWarnedBeforeSettlingOneHost(t *testing.T) {
	umaLoses := func(x *trust) { x.lead.Do(bookings.MarkLeft{Booking: x.uma, On: january + 11}) }
	for name, c := range map[string]struct {
		steps steps
		want  string
	}{
		"one list":                     {steps{export}, ""},
		"2 lists that differ":          {steps{export, samLoses30, export}, "Check which list finance paid"},
		"another date":                 {steps{export, settleSam}, ""},
		"a reduction that is not sent": {steps{export, settleSam, samLoses30}, "export January 2027 again first"},
		"another host's reduction":     {steps{export, pay, umaLoses}, ""},
	} {
		x := newTrust(t).owingForJanuary().after(c.steps...)
		got := x.markSam(x.Today()).(payment.Marking).Surprises()
		expect.Len(t, got, min(len(c.want), 1), name)
		for _, warning := range got {
			expect.Contains(t, warning, c.want, name)
		}
	}
}

// trust answers a store's queries from a marketplace in memory. It pays for every night, and rooms cost £10 a night.
type trust struct {
	*markettest.World
	t        *testing.T
	lead     *markettest.Device
	hosts    map[string]*markettest.Device
	sam, uma core.ID // their bookings; see owingForJanuary
}

func newTrust(t *testing.T) *trust {
	x := &trust{World: markettest.NewWorld(t), t: t, hosts: map[string]*markettest.Device{}}
	x.lead = x.Join("Ruth Vale", "RA2", core.RoleLead)
	x.lead.Do(payment.SetDefault{Org: "RA2", Terms: trustPays(0)})
	return x
}

func (x *trust) book(host string, dates core.Range, lands core.Date) core.ID {
	if x.hosts[host] == nil {
		x.hosts[host] = x.Join(host, "RA2", core.RoleHost)
	}
	room := x.hosts[host].Room(func(c *rooms.ListRoom) { c.Week = 7000 })
	guest := x.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.At = core.InstantOf(lands.Time().Add(12 * time.Hour)) })
	return x.lead.Booked(x.hosts[host], room, guest, dates)
}

// owingForJanuary ends on 3 February. Sam is owed £100 and Uma £200, for nights from 5 January.
func (x *trust) owingForJanuary() *trust {
	x.sam, x.uma = x.book("Sam", nightsFrom(january+4, 10), january+4), x.book("Uma", nightsFrom(january+4, 20), january+4)
	x.AdvanceTo(february + 2)
	for _, id := range []core.ID{x.sam, x.uma} {
		x.lead.Do(bookings.MarkArrived{Booking: id, On: january + 4})
		x.lead.Do(bookings.MarkLeft{Booking: id})
	}
	return x
}

func (x *trust) month(day core.Date) *payment.Month {
	x.t.Helper()
	month, err := payment.ReadMonth(x.t.Context(), x, "RA2", day, x.Today())
	expect.NoError(x.t, err)
	return month
}

func (x *trust) payee(host string) payment.Payee { return payment.Payee{ID: x.hosts[host].Person} }

func (x *trust) books() *payment.Books {
	b := &payment.Books{Orgs: []string{"RA2"}, Today: x.Today(), Rooms: map[core.ID]*core.Room{}, Landings: map[core.ID]core.Instant{}}
	b.Facts, _ = x.PaymentFacts(x.t.Context(), "RA2")
	b.Exports, b.Paid, b.Payees = x.entries(core.RentExported{}.Kind()), x.entries(core.RentPaid{}.Kind()), x.entries(core.PayeePaid{}.Kind())
	for _, id := range x.RoomIDs() {
		room := x.Room(id)
		b.Stays = append(b.Stays, markettest.StaysOf(x.System(), room, b.Today)...)
		for _, each := range room.Bookings {
			b.Rooms[each.ID], b.Landings[each.ID] = room, bookings.FirstLanding(x.lead.View(), each)
			b.Bookings = append(b.Bookings, payment.Booking{BookingRow: x.row(each.ID), Everyone: each.Facts.People})
			b.AddOverdue(room, each)
		}
	}
	return b
}

// entries returns the statements that have reached the lead's computer.
func (x *trust) entries(kinds ...string) (all []*core.Entry) {
	for _, w := range x.Written() {
		if slices.Contains(kinds, w.Entry.Kind) && x.lead.View().Complete(w.Entry.Ref) {
			all = append(all, w.Entry)
		}
	}
	return all
}

func (x *trust) row(id core.ID) bookings.BookingRow {
	room, err := x.lead.View().RoomOfBooking(id)
	expect.NoError(x.t, err)
	b := x.Booking(id)
	return bookings.BookingRow{
		Booking: id, Room: room.ID, Arrival: b.Facts.People[0], GuestOrg: "RA2", Guest: "Bea Lodger",
		State: b.State, Dates: b.Dates, Week: b.Week, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn,
	}
}

func (x *trust) PaymentBooks(context.Context, string) (*payment.Books, error) { return x.books(), nil }

func (x *trust) WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	return stubs{x}.WhoPays(ctx, booking)
}

func (x *trust) WithView(_ context.Context, read func(command.View) error) error {
	return read(x.lead.View())
}

func (x *trust) PaymentFacts(_ context.Context, org string) (bookings.PaymentFacts, error) {
	terms := x.entries(core.PaymentDefaultSet{}.Kind(), core.PaymentSet{}.Kind(), core.GuestPayerSet{}.Kind(), core.TermsCarried{}.Kind())
	return bookings.PaymentFactsOf(x.System(), x.lead.View().Actor(), terms, org, x.Today()), nil
}

func (x *trust) Stays(_ context.Context, f nights.Filter) ([]nights.Stay, error) {
	return nights.SelectStays(x.books().Stays, f, x.System()), nil
}

func (x *trust) Bookings(_ context.Context, f bookings.BookingFilter) (all []bookings.BookingRow, _ error) {
	for _, b := range x.books().Bookings {
		if b.Arrival == f.Arrival || b.State.In(f.States...) && b.Dates.Overlaps(core.Range{From: f.From, To: f.To}) {
			all = append(all, b.BookingRow)
		}
	}
	return all, nil
}

func (x *trust) BookingDetail(_ context.Context, id core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{BookingRow: x.row(id), Fold: *x.Booking(id)}, nil
}

func (x *trust) RoomDetail(_ context.Context, id core.ID) (rooms.RoomDetail, error) {
	detail := rooms.RoomDetail{Room: *x.Room(id)}
	for name, host := range x.hosts {
		if host.Person == detail.Facts.Host {
			detail.HostName = name
		}
	}
	return detail, nil
}
