package myrooms_test

import (
	"context"
	"strings"
	"testing"

	"settle.example/settle/app/internal/ownpage"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/feature/rentpaid"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/coming"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/today"
)

// paid adds a guest's plan and the rent from trusts.
type paid struct {
	*fake
	plan coming.Plan
	rent rentpaid.Amounts
}

func (p paid) HostRent(context.Context, m.ID) (rentpaid.Amounts, error) { return p.rent, nil }

func (p paid) Plan(context.Context, m.ID) (coming.Plan, error) { return p.plan, nil }

// onHome returns a host's cards beside some tasks.
func onHome(t *testing.T, data myrooms.Data, tasks map[m.TaskKind][]m.ID) *ownpage.Page {
	t.Helper()
	desk := uitest.New(t)
	desk.Person.Roles = m.RoleHost
	add, err := myrooms.Section(desk, data).Read(t.Context(), desk.Me())
	expect.NoError(t, err)
	page := &ownpage.Page{Agenda: today.Agenda{Counted: tasks}}
	add(page)
	return page
}

func TestMoneyToRepayComesFirst(t *testing.T) {
	for want, amount := range map[string]rentpaid.Amount{
		"You have £70 to repay":     {Pence: -70_00, State: rentpaid.Sent, Recovery: true},
		"You may need to repay £70": {Pence: -70_00, State: rentpaid.NotSent},
	} {
		page := onHome(t, paid{fake: busy(), rent: rentpaid.Amounts{amount}}, nil)
		above, _, _ := strings.Cut(uitest.Said(page.Content()), "would like to stay")
		expect.Contains(t, above, want)
		amount.Untold = true
		uitest.Lacks(t, onHome(t, paid{fake: busy(), rent: rentpaid.Amounts{amount}}, nil).Content(), want)
	}
	repaid := rentpaid.Amounts{
		{Pence: 400_00, State: rentpaid.Paid, On: on(10, 5)}, {Pence: -70_00, State: rentpaid.Paid, On: on(11, 5), Recovery: true},
	}
	uitest.Lacks(t, onHome(t, paid{fake: busy(), rent: repaid}, nil).Content(), "repay")
	d := uitest.New(t)
	d.Put(myrooms.New(d, departed{paid{fake: busy(), rent: repaid}}, taxes))
	uitest.Wants(t, d.Page(), "last payment from a trust was £400 on 5 October")
}

func TestHomeAsksForBankDetailsUntilTheGuestsTrustHasPaid(t *testing.T) {
	data := paid{fake: busy(), plan: coming.Plan{ToDo: []coming.Line{{Label: "To be paid", Value: payment.GiveBankDetails}}}}
	b := &data.bookings[0]
	b.State, data.plan.ID = m.StateArrived, b.Booking
	own := rentpaid.List{Org: b.GuestOrg}
	for name, c := range map[string]struct {
		rent rentpaid.Amounts
		asks bool
	}{
		"only sent":        {rentpaid.Amounts{{Pence: 1, State: rentpaid.Sent, List: own}}, true},
		"another trust":    {rentpaid.Amounts{{Pence: 1, State: rentpaid.Paid, List: rentpaid.List{Org: "other"}}}, true},
		"paid":             {rentpaid.Amounts{{Pence: 1, State: rentpaid.Paid, List: own}}, false},
		"payment returned": {rentpaid.Amounts{{Pence: 1, State: rentpaid.Paid, List: own}, {Pence: 1, Missed: true, List: own}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			data.rent = c.rent
			expect.Equal(t, strings.Contains(uitest.Said(onHome(t, data, nil).Content()), "bank details"), c.asks)
		})
	}
}

func TestACardLeavesToATaskWhatTheTaskSays(t *testing.T) {
	said := []string{"would like to stay", "The rent cap is now"}
	uitest.Wants(t, onHome(t, busy(), nil).Content(), said...)
	uitest.Lacks(t, onHome(t, busy(), map[m.TaskKind][]m.ID{"request_overtaken": {{50}}, m.TaskReprice: {{8}}}).Content(), said...)
}

func TestAGuestIsOnlyComingWhileNothingPutsThatInDoubt(t *testing.T) {
	data := paid{fake: busy()}
	b := &data.bookings[0]
	b.State = m.StateConfirmed
	data.plan = coming.Plan{
		ID: b.Booking, Room: b.Room, State: coming.Confirmed, Dates: b.Dates, AgreedDates: b.Dates,
		Guests: []coming.Guest{{Name: b.Guest, Phone: coming.Detail{Text: "07700 900123"}}},
	}
	uitest.Wants(t, onHome(t, data, nil).Content(), "Amara Osei is coming to stay", "07700 900123")
	data.plan.Guests[0].Closed = true
	uitest.Wants(t, onHome(t, data, nil).Content(), "Booking for Amara Osei", "may no longer be coming")
}

type proposed struct {
	*fake
	change m.BookingChange
}

func (p proposed) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) {
	b := p.bookings[0]
	return m.BookingDetail{BookingRow: b, Fold: m.Booking{Dates: b.Dates, Week: b.Week, Changes: []m.BookingChange{p.change}}}, nil
}

func (p proposed) WhoPays(ctx context.Context, booking m.ID) (payment.Stay, error) {
	detail, err := p.BookingDetail(ctx, booking)
	funded := &m.PaymentSet{Booking: booking, Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 28}}
	return payment.Of(m.PaymentFacts{Entries: []*m.Entry{{Fact: funded}}}, &detail, nil), err
}

func TestAChangesCardSaysWhoWouldPayBeforeSheAnswers(t *testing.T) {
	data := proposed{fake: busy()}
	b, change := &data.bookings[0], &data.change.Facts
	b.State, b.HasChange = m.StateConfirmed, true
	change.Dates, change.Week, change.Deadline = m.Range{From: b.Dates.From, To: on(1, 11)}, b.Week, b.Deadline
	task, tasks := m.Task{Kind: m.TaskAnswerChange, About: b.Booking}, map[m.TaskKind][]m.ID{m.TaskAnswerChange: {b.Booking}}
	page := onHome(t, data, tasks)
	uitest.Wants(t, page.Content(), "Can Amara Osei stay 7 more nights?", "Monday 11 January 2027\n(was Monday 4 January 2027)",
		"Extra rent\n£110\nfrom the guest, who pays you directly", "Trust pays\n£440")
	expect.Equal(t, page.Covers(task), true)
	change.Week -= 10_00
	uitest.Wants(t, onHome(t, data, tasks).Content(), "Can the rent change for Amara Osei?", "New rent\n£100 a week")
}

func TestAnUntoldDepartureKeepsItsCardAndIsNotAPastGuest(t *testing.T) {
	was := coming.AsBooked{Names: []string{"Amara Osei", "Bola Ade"}, Terms: payment.Rows{
		Nights: m.Range{From: on(12, 7), To: on(1, 4)}, Trust: payment.Row{Label: "Trust pays", Value: "£280 for 28 nights"},
	}}
	data := paid{fake: busy(), plan: coming.Plan{Untold: &was}}
	data.unclaimed = nil // opening their fold would start a search
	b := &data.bookings[0]
	b.State, b.ArrivedOn, b.LeftOn = m.StateEndedEarly, b.Dates.From, b.Dates.From+3
	page := onHome(t, data, nil).Content()
	uitest.Unfold(page)
	uitest.Wants(t, page, "Amara Osei and Bola Ade are staying", "4 January", "£280 for 28 nights")
	uitest.Wants(t, page, "You have no past guests.")

	data.plan.Untold = nil
	page = onHome(t, data, nil).Content()
	uitest.Unfold(page)
	uitest.Lacks(t, page, " staying", "You have no past guests.")
}

func TestIncomeNamesEachGuestWithoutShowingAnUntoldDeparture(t *testing.T) {
	data := departed{paid{fake: busy(), plan: coming.Plan{Untold: &coming.AsBooked{Names: []string{"Amara Osei", "Bola Ade"}}}}}
	table := func() string {
		d := uitest.New(t)
		d.Put(myrooms.New(d, data, taxes))
		return uitest.Said(d.Page())
	}
	expect.Contains(t, table(), "Amara Osei and Bola Ade", "7 Dec 2026 to 4 Jan 2027")
	data.plan.Untold = nil
	expect.Contains(t, table(), "Amara Osei", "7 Dec 2026 to 10 Dec 2026")
}

// departed has guests who left after 3 nights.
type departed struct{ paid }

func (departed) BookingDetail(context.Context, m.ID) (m.BookingDetail, error) {
	b := request()
	b.State, b.ArrivedOn, b.LeftOn = m.StateEndedEarly, b.Dates.From, b.Dates.From+3
	return m.BookingDetail{BookingRow: b}, nil
}

func TestARoomsCardSaysWhoCanStayAndWhenItsHostIsAway(t *testing.T) {
	for want, away := range map[string]m.Range{
		"3 to 11 March":          {From: on(3, 3), To: on(3, 12)},
		"27 February to 2 March": {From: on(2, 27), To: on(3, 3)},
		"3 March":                {From: on(3, 3), To: on(3, 4)},
	} {
		data := busy()
		data.rooms[0].Host = uitest.New(t).Me().Person
		data.detail.Facts.Features, data.detail.DaysAway = m.WomenGuests|m.Wifi, []m.Range{away}
		uitest.Wants(t, onHome(t, data, nil).Content(), "Women guests only · Away "+want)
	}
}

// earning adds a tax year.
type earning struct {
	*fake
	year rentpaid.Year
}

func (e earning) OwnYear(context.Context) (rentpaid.Year, error) { return e.year, nil }

func TestEveryPartOfWhatSheEarnedHasALine(t *testing.T) {
	year := rentpaid.Year{Paid: 300_00, Sent: 407_14, NotSent: 21_43, FromGuests: 180_00, Reductions: -70_00, NoPayer: 50_00, Other: 20_00, Earlier: 99_00}
	uitest.Wants(t, onHome(t, earning{busy(), year}, nil).Content(), "Earned\n£908.57", "Paid by the trust\n£300", "With finance\n£407.14",
		"Not with finance yet\n£21.43", "Charged to guests\n£180", "Reductions\n−£70", "No payer recorded\n£50", "Other\n£20", "£99 for nights before 6 April")
}
