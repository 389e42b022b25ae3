package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// scheme is a new system on 10 April 2037, whose founder keeps a tracker.
type scheme struct {
	*testing.T
	store *sqlite.Store
	clock *storetest.Clock
	org   string
}

func newScheme(t *testing.T) *scheme {
	clock := &storetest.Clock{Time: time.Date(2037, time.April, 10, 9, 0, 0, 0, time.UTC)}
	store := storetest.FoundIn(t, t.TempDir(), clock, storetest.CapForEngland(t))
	return &scheme{T: t, store: store, clock: clock, org: storetest.Must(store.Me(t.Context())).Org}
}

func (s *scheme) today() core.Date { return core.DateOf(s.clock.Time) }

// tryPlan gives the usual answers, and then any others, such as "replace=yes".
func (s *scheme) tryPlan(store intake.Store, text string, answers ...string) (*intake.Tracker, error) {
	all := map[string]string{"checked": "yes", "paid_until": "2037-02", "payer": "trust", "outcode": "GU2"}
	for _, answer := range answers {
		field, value, _ := strings.Cut(answer, "=")
		all[field] = value
	}
	file, err := intake.ReadTracker("tracker.csv", []byte(text), "")
	if err != nil {
		return nil, err
	}
	return intake.PlanTracker(s.Context(), store, file, intake.Answers{Org: s.org, Today: s.clock.Time, All: all})
}

func (s *scheme) plan(text string, answers ...string) *intake.Tracker {
	s.Helper()
	plan, err := s.tryPlan(s.store, text, answers...)
	expect.NoError(s, err)
	return plan
}

func (s *scheme) imports(text string, answers ...string) *intake.Tracker {
	s.Helper()
	plan := s.plan(text, answers...)
	_, err := plan.Apply(s.Context(), s.store, nil)
	expect.NoError(s, err)
	return plan
}

func (s *scheme) undo() intake.Undone {
	s.Helper()
	undone, err := storetest.Must(intake.Imports(s.Context(), s.store))[0].Undo(s.Context(), s.store, nil)
	expect.NoError(s, err)
	return undone
}

func (s *scheme) guest(name string) arrivals.ArrivalDetail {
	s.Helper()
	rows := storetest.Must(s.store.Arrivals(s.Context(), guests.ArrivalFilter{Closed: true}))
	rows = slices.DeleteFunc(rows, func(r guests.ArrivalRow) bool { return r.Name != name })
	expect.Len(s, rows, 1, name)
	return storetest.Must(s.store.ArrivalDetail(s.Context(), rows[0].Arrival))
}

// stays describes each booking that counts, such as "Ada Obi, Nora Field, 2037-03-01 to 2037-05-01, £98.00, Staying".
func (s *scheme) stays() []string {
	var all []string
	for _, b := range storetest.Must(s.store.Bookings(s.Context(), bookings.BookingFilter{Limit: 500})) {
		nights := bookings.ShownDates(b)
		if nights.Nights() > 0 && !b.State.In(core.StateCancelled, core.StateWithdrawn) {
			all = append(all, fmt.Sprintf("%s, %s, %s to %s, %s", b.AllGuests(), b.HostName, nights.From.String(), nights.To.String(), b.Week))
		}
	}
	slices.Sort(all)
	return all
}

func (s *scheme) month(number time.Month) *payment.Month {
	return storetest.Must(payment.ReadMonth(s.Context(), s.store, s.org, core.NewDate(2037, number, 1), s.today()))
}

// toPay returns what finance would be asked to pay for a month.
func (s *scheme) toPay(number time.Month) core.Pence { return s.month(number).Balances().Total().ToPay }

// tasks returns the kinds of Home's tasks about guests, hosts and rent.
func (s *scheme) tasks() []string {
	var kinds []string
	for _, task := range storetest.Must(s.store.Today(s.Context())).Tasks {
		if isYearly := strings.HasPrefix(string(task.Kind), "review_"); !isYearly {
			kinds = append(kinds, string(task.Kind))
		}
	}
	slices.Sort(kinds)
	return kinds
}

func said(plan *intake.Tracker) string {
	var lines []string
	for _, q := range plan.Questions {
		lines = append(lines, q.Field+": "+q.Text)
	}
	for _, line := range slices.Concat(plan.Refusals(), plan.LeftOut) {
		lines = append(lines, line.String())
	}
	for _, note := range plan.Notes() {
		lines = append(lines, note.String())
	}
	return strings.Join(lines, "\n")
}

const (
	plainHeadings = "Name,Ward,Landed,Host,Host phone,Postcode,Until,Rent pw,Notes\n"
	adaWithNora   = "Ada Obi,Elm,01/02/2037,Nora Field,07700 900101,GU2 7XX,01/05/2037,98,\n"
	trackedStay   = "Ada Obi, Nora Field, 2037-02-01 to 2037-05-01, £98.00"
)

func TestATrackersHabitsGiveTheSameStays(t *testing.T) {
	for habit, text := range map[string]string{
		"plain":                     plainHeadings + adaWithNora,
		"an address with the host":  "Nurse,Accommodation,From,To,Rent (pcm)\nAda Obi,\"Nora Field, 5 Larch Road GU2 7XX\",1/2/37,1/5/37,£424.67\n",
		"both dates in a cell":      "Who,Living with,Dates,Rent\nAda Obi,w/ Mrs Nora Field,1 Feb - 1 May 2037,£14 a night\n",
		"no years":                  "Name,Host,Moved in,Leaving,Wkly rent (£)\nAda Obi,Nora Field (box room),1 Feb,1 May,98\n",
		"a length":                  "Name,Host,Check in,Nights,Rent\nAda Obi,Nora Field,01/02/2037,89,98\n",
		"a first working day":       "Name,Arrival date,Start date,Host,Moved in,Moving out,Rent pw\nAda Obi,01/02/2037,09/02/2037,Nora Field,,01/05/2037,98\n",
		"a planned and actual end":  "Name,Host,Stay start,Planned end,Actual end,Rent pw\nAda Obi,Nora Field,01/02/2037,01/06/2037,01/05/2037,98\n",
		"a hotel with plain dates":  "Name,Hotel,In,Out,Host,In,Out,Rent pw\nAda Obi,Station Inn,28/01/2037,01/02/2037,Nora Field,01/02/2037,01/05/2037,98\n",
		"a withdrawal in a note":    plainHeadings + adaWithNora + "Bea Ray,Oak,01/03/2037,Omar Khan,,,01/05/2037,98,Withdrew - took another offer\n",
		"a total and an empty room": plainHeadings + adaWithNora + "VACANT,,,Omar Khan,,GU1 1XX,,98,\nHeadcount,1,,,,,,,\n",
	} {
		t.Run(habit, func(t *testing.T) {
			s := newScheme(t)
			plan := s.imports(text)
			expect.Equal(t, s.stays(), []string{trackedStay}, said(plan))
			expect.Len(t, plan.Refusals(), 0)
			expect.Equal(t, []core.Pence{s.toPay(time.February), s.toPay(time.March)}, []core.Pence{0, 434_00})
			expect.Len(t, s.month(time.March).Checks(), 0, "the lead has said that March is unpaid")
			expect.Equal(t, s.plan(text).Counts().Total(), 0, "the same file again")
		})
	}
}

func TestATrackerWritesNothingWithoutItsAnswers(t *testing.T) {
	s := newScheme(t)
	before := storetest.Digest(t, s.store)
	text := "Name,Landed,Host,Until,Rent pw\nAda Obi,01/02/2037,Nora Field,01/05/2037,98\n"
	for _, field := range []string{"checked", "paid_until", "payer", "outcode"} {
		plan := s.plan(text, field+"=")
		expect.Len(t, plan.Unanswered(), 1, field)
		_, err := plan.Apply(t.Context(), s.store, nil)
		expect.Equal(t, core.CodeOf(err), core.Invalid, field)
	}
	for _, wrong := range []string{"paid_until=2037-04", "paid_until=March", "payer=nobody", "outcode=Guildford"} {
		_, err := s.tryPlan(s.store, text, wrong)
		expect.Equal(t, core.CodeOf(err), core.Invalid, wrong)
	}

	lead := storetest.Invite(t, s.store, s.clock, t.TempDir(), "Lea Lane", s.org, core.RoleLead)
	storetest.Exchange(t, s.store, lead)
	expect.NotEqual(t, storetest.Digest(t, s.store), before)
	_, err := s.tryPlan(lead, text)
	expect.Contains(t, core.Sentence(err), "only a coordinator can add them: Nora Field")
	expect.Len(t, s.stays(), 0)
}

func TestATrackerAsksWhenRecordsConflict(t *testing.T) {
	const overlap = plainHeadings + adaWithNora + "Bea Ray,Oak,01/03/2037,Nora Field,,,01/05/2037,98,\n"
	const namesake = plainHeadings + adaWithNora + "Bea Ray,Oak,02/05/2037,Nora Field,07700 900999,GU2 7XX,01/06/2037,98,\n"
	const twoNoras = plainHeadings + adaWithNora + "Cal Day,Oak,01/03/2037,Nora Hill,,GU1 1XX,01/04/2037,98,\nBea Ray,Oak,02/05/2037,w/ Nora,,,01/06/2037,98,\n"
	for name, c := range map[string]struct {
		text, answer string
		stays, hosts int
		march        core.Pence
	}{
		"an overlap waits":      {overlap, "shared:3=", 0, 0, 0},
		"one room":              {overlap, "shared:3=yes", 2, 1, 434_00},
		"two rooms":             {overlap, "shared:3=no", 2, 1, 868_00},
		"wrong dates":           {overlap, "shared:3=skip", 1, 1, 434_00},
		"another number waits":  {namesake, "which_host:3=", 1, 1, 434_00},
		"the same host":         {namesake, "which_host:3=1", 2, 1, 434_00},
		"a namesake":            {namesake, "which_host:3=new", 2, 2, 434_00},
		"a short name waits":    {twoNoras, "which_host:4=", 2, 2, 868_00},
		"the second of 2 Noras": {twoNoras, "which_host:4=2", 3, 2, 868_00},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScheme(t)
			plan := s.imports(c.text, c.answer)
			field, answer, _ := strings.Cut(c.answer, "=")
			expect.Contains(t, said(plan), field+": ")
			expect.Len(t, s.stays(), c.stays, said(plan))
			expect.Len(t, plan.Hosts(), c.hosts)
			expect.Equal(t, s.toPay(time.March), c.march)
			if answer != "" && answer != "skip" {
				again := s.plan(c.text)
				expect.Equal(t, []int{again.Counts().Total(), len(again.Refusals())}, []int{0, 0}, said(again))
			}
		})
	}
}

func TestARowThatCannotBeReadLosesNoOther(t *testing.T) {
	s := newScheme(t)
	plan := s.imports(plainHeadings + adaWithNora +
		"Bea Ray,Oak,01/03/2037,Omar Khan,,GU1 1XX,31/02/2037,98,\n" +
		"Cal Day,Oak,01/03/2037,Pia Wood,,GU1 1XX,01/05/2037,900,\n" +
		"Dee Fox,Oak,soon,,,,,,\n")
	expect.Equal(t, s.stays(), []string{trackedStay})
	expect.Len(t, plan.Refusals(), 3, said(plan))
	for _, want := range []string{"Line 3 (Bea Ray): “31/02/2037” is not a real date", "Line 4 (Cal Day): ", "cap", "Line 5 (Dee Fox): “soon” is not a date"} {
		expect.Contains(t, said(plan), want)
	}
	expect.Len(t, plan.Hosts(), 1)
}

func TestImportingATrackerAgainKeepsWhatWasChangedInSettle(t *testing.T) {
	s := newScheme(t)
	const others = "Bea Ray,Oak,08/04/2037,Station Hotel,,,20/04/2037,,£79 a night\n" +
		"Cal Day,Ash,20/04/2037,Omar Khan,,GU1 1XX,,98,\n"
	text := plainHeadings + adaWithNora + others
	s.imports(text)
	ada, bea, cal := s.guest("Ada Obi"), s.guest("Bea Ray"), s.guest("Cal Day")
	hotel := bea.OtherStays[0]
	expect.Equal(t, hotel.OtherPlace, guests.OtherPlace{Kind: guests.Hotel, Address: "Station Hotel", Night: 79_00, Payer: core.PayerTrust})

	storetest.Do(t, s.store, arrivals.SetOwnColumns{Arrival: ada.Arrival, Cells: guests.OwnColumns{{Heading: "Ward", Text: "Yew"}}})
	storetest.Do(t, s.store, arrivals.Unarrange{Arrival: bea.Arrival, Gap: core.GapBed, Said: hotel.Said})
	storetest.Do(t, s.store, bookings.CancelBooking{Booking: cal.Booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	s.clock.SetDay(s.today() + 3)
	s.imports(text)
	expect.Equal(t, s.guest("Ada Obi").Own.Text("Ward"), "Yew")
	expect.Len(t, s.guest("Bea Ray").OtherStays, 0)
	expect.Equal(t, s.stays(), []string{trackedStay})

	edited := strings.NewReplacer("Elm", "Fir", "01/05/2037", "15/05/2037").Replace(text)
	expect.Contains(t, said(s.plan(edited)), "Line 2 (Ada Obi): This stay has changed since you imported it.")
	expect.Len(t, s.plan(edited, "replace=no").Refusals(), 0)
	s.imports(edited, "replace=yes")
	expect.Equal(t, s.guest("Ada Obi").Own.Text("Ward"), "Fir")
	expect.Equal(t, s.stays(), []string{strings.Replace(trackedStay, "05-01", "05-15", 1)})
}

func TestOnlyALeaversRecordIsClosed(t *testing.T) {
	s := newScheme(t)
	s.imports("Name,Landed,Host,Until,Rent pw,Status\n" +
		"Ada Obi,01/02/2037,Nora Field,01/04/2037,98,Moved out\n" +
		"Bea Ray,01/02/2037,Omar Khan,01/03/2037,98,Left the trust\n" +
		"Cal Day,01/02/2036,Pia Wood,01/03/2036,98,Moved out\n")
	var closed []bool
	for _, name := range []string{"Ada Obi", "Bea Ray", "Cal Day"} {
		closed = append(closed, s.guest(name).Closed)
	}
	expect.Equal(t, closed, []bool{false, true, true})
	expect.Equal(t, s.toPay(time.March), 434_00)
	expect.Len(t, s.month(time.March).Checks(), 0)
	expect.Equal(t, slices.Compact(s.tasks()), []string{"before_settle", "complete_room", "rent_not_sent"})
}

func TestHomeAsksLittleAfterATracker(t *testing.T) {
	s := newScheme(t)
	s.imports("Name,Landed,Host,Host phone,Until,Rent pw,Buddy\n" +
		"Ada Obi,01/02/2037,Nora Field,07700 900101,01/08/2037,98,Jo Hill\n" +
		"Bea Ray,01/07/2037,,,,,Jo Hill\n" +
		"Cal Day,02/07/2037,,,,,Jo Hill\n")
	expect.Equal(t, s.tasks(), []string{"add_volunteer", "before_settle", "date_safety", "enter_address", "rent_not_sent"})

	ada := s.guest("Ada Obi").Booking
	longer := core.Range{From: s.today(), To: core.NewDate(2037, time.August, 9)}
	storetest.Do(t, s.store, bookings.ProposeChange{Booking: ada, Side: core.SideGuest, Dates: longer})
	expect.Contains(t, storetest.TaskText(t, s.store, today.Query{}), "to ask about changing Ada Obi’s stay")
}

func TestATrackerSaysWhatAnotherImportChanges(t *testing.T) {
	s := newScheme(t)
	s.imports(plainHeadings + adaWithNora)
	ada := s.guest("Ada Obi").Booking
	shorter := core.Range{From: s.today(), To: core.NewDate(2037, time.April, 20)}
	storetest.Do(t, s.store, bookings.ProposeChange{Booking: ada, Side: core.SideGuest, Dates: shorter})
	storetest.Do(t, s.store, bookings.AnswerChange{Booking: ada, Agree: true})

	plan := s.plan(plainHeadings + strings.Replace(adaWithNora, "Elm", "Fir", 1))
	expect.Len(t, plan.Refusals(), 0)
	expect.Contains(t, said(plan), "was changed in Settle, and still ends on “20 April 2037”")
	expect.Equal(t, fmt.Sprint(plan.Changes), "[Ada Obi – “Ward” is now “Fir”.]")
}

func TestOneUndoReversesATracker(t *testing.T) {
	s := newScheme(t)
	text := plainHeadings + adaWithNora +
		"Bea Ray,Oak,08/04/2037,Station Hotel,,,20/04/2037,,\n" +
		"Cal Day,Ash,05/01/2037,Omar Khan,,GU1 1XX,14/03/2037,98,\n"
	s.imports(text, "payer=trust")
	bea := s.guest("Bea Ray").Arrival
	expect.Len(t, s.undo().Stays, 0)

	expect.Len(t, s.stays(), 0)
	expect.Len(t, storetest.Must(s.store.Arrivals(t.Context(), guests.ArrivalFilter{})), 0)
	gone := storetest.Must(s.store.ArrivalDetail(t.Context(), bea))
	expect.Equal(t, []int{len(gone.OtherStays), len(gone.Own)}, []int{0, 0})
	for _, month := range s.month(time.March).Months {
		expect.Equal(t, []core.Pence{month.Paid, month.NotSent}, []core.Pence{0, 0}, month.Name())
	}
	expect.Len(t, s.month(time.March).List.Rows, 0, "nothing to recover")

	// The first answers were wrong.
	s.imports(text, "payer=guest", "paid_until=none")
	expect.Len(t, s.stays(), 2)
	expect.Equal(t, s.toPay(time.February), 0)
	s.undo()
	s.imports(text, "paid_until=2037-01")
	expect.Equal(t, []core.Pence{s.toPay(time.January), s.toPay(time.February)}, []core.Pence{0, 2 * 392_00})
}

func TestAStayThatAnUndoKeepsStaysPaid(t *testing.T) {
	s := newScheme(t)
	s.imports(plainHeadings + adaWithNora + "Cal Day,Ash,05/01/2037,Omar Khan,,GU1 1XX,14/03/2037,98,\n")
	storetest.Do(t, s.store, bookings.MarkLeft{Booking: s.guest("Ada Obi").Booking})
	expect.AtLeast(t, len(s.undo().Stays), 1)
	expect.Len(t, s.stays(), 1)
	expect.Equal(t, []core.Pence{s.toPay(time.January), s.toPay(time.February), s.toPay(time.March)}, []core.Pence{0, 0, 434_00})
	expect.Equal(t, s.month(time.February).Balances().Total().ToRecover, 0)
}

func TestATrackerAsksAboutMonthsThatFinanceAlreadyHas(t *testing.T) {
	const late = plainHeadings + adaWithNora + "Cal Day,Ash,01/03/2037,Omar Khan,,GU1 1XX,01/05/2037,98,\n"
	for answer, unsent := range map[string]core.Pence{"yes": 434_00, "no": 0} {
		s := newScheme(t)
		s.imports(plainHeadings + adaWithNora)
		storetest.Do(t, s.store, s.month(time.March).List)
		expect.Len(t, s.plan(late, "paid_until=2037-03").Unanswered(), 1)

		s.imports(late, "paid_until=2037-03", "still_owed="+answer)
		expect.Equal(t, s.month(time.March).Progress().NotSent, unsent, answer)
		expect.Len(t, s.stays(), 2)
		s.imports(late, "paid_until=2037-03")
		expect.Equal(t, s.month(time.March).Progress().NotSent, unsent, "again, after", answer)
	}
}

func TestATrackerTakesOverTheUnpaidNightsOfAnImportedStay(t *testing.T) {
	s := newScheme(t)
	table := storetest.Must(intake.ReadList("stays.csv", []byte("Guest,Host,First night,Leaving date,Weekly rent\n"+
		"Cal Day,Omar Khan,05/01/2037,14/03/2037,98\n"), "", intake.StayColumns))
	list := storetest.Must(intake.PlanStays(t.Context(), s.store, table, nil, intake.Answers{Org: s.org, Today: s.clock.Time}, ""))
	storetest.Must(list.Apply(t.Context(), s.store, nil))

	text := plainHeadings + "Cal Day,Ash,05/01/2037,Omar Khan,,GU1 1XX,14/03/2037,98,\n"
	for range 2 {
		plan := s.imports(text)
		expect.Equal(t, s.stays(), []string{"Cal Day, Omar Khan, 2037-03-01 to 2037-03-14, £98.00"}, said(plan))
		expect.Equal(t, []core.Pence{s.toPay(time.February), s.toPay(time.March)}, []core.Pence{0, 182_00})
	}
}

func TestAStayOlderThanTwoYearsIsOnlyCounted(t *testing.T) {
	s := newScheme(t)
	text := plainHeadings + adaWithNora + "Old Guest,Ash,05/01/2034,Omar Khan,,GU1 1XX,02/02/2034,98,\n" +
		"Past Guest,Ash,05/06/2035,Nora Field,,,02/07/2035,98,\n"
	expect.Equal(t, s.imports(text).Counts().Stays, 3)
	expect.Len(t, s.stays(), 2)
	again := s.plan(text)
	expect.Equal(t, []int{again.Counts().Total(), len(again.Refusals())}, []int{0, 0}, said(again))
}

func TestANewSpellingDoesNotEscapeAStop(t *testing.T) {
	for _, host := range []string{"Mrs Field,,GU1 1XX", "Norah Field,07700 900999,GU1 1XX", "Eleanor Brook,07700 900101,GU1 1XX", "Eleanor Brook,,GU2 7XX"} {
		s := newScheme(t)
		s.imports(plainHeadings + strings.Replace(adaWithNora, "Nora Field,", "\"Nora Field, 5 Larch Road\",", 1))
		storetest.Do(t, s.store, safety.StopPlacements{Subject: s.guest("Ada Obi").BedRoom})

		text := plainHeadings + "Bea Ray,Oak,02/05/2037," + host + ",01/06/2037,98,\n"
		expect.Contains(t, said(s.plan(text)), "which_host:2: ", host)
		plan := s.imports(text, "which_host:2=new")
		expect.Contains(t, said(plan), "may be someone whose placements are stopped", host)
		expect.Equal(t, s.guest("Bea Ray").BedState.In(core.StateConfirmed, core.StateAccepted), false, host)
	}
}

// FuzzTracker checks that a dry run accounts for a row, whatever its cells hold.
func FuzzTracker(f *testing.F) {
	f.Add("Ada & Bo Obi", "w/ Nora (box room), 5 Larch Road GU2 7XX", "1 Feb - ongoing", "£98 pw for both", "Couple")
	f.Add("Ada Obi", "Station Hotel", "01/02/2037-09/02/2037", "£900 total", "trust paying")
	f.Add("&", "(", "-", "£", "Withdrawn")
	f.Fuzz(func(t *testing.T, name, place, dates, rent, note string) {
		s := newScheme(t)
		row := []string{name, "01/02/2037", place, dates, rent, note}
		for i, cell := range row {
			row[i] = `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
		}
		text := "Name,Landed,Living with,Dates,Rent,Notes\nCal Day,01/02/2037,Omar Khan,1 Feb 2037 - 1 May 2037,£98 pw,\n" + strings.Join(row, ",")
		plan, err := s.tryPlan(s.store, text)
		if err != nil {
			expect.Equal(t, core.CodeOf(err), core.Invalid, err)
			return
		}
		expect.AtLeast(t, len(plan.Stays())+len(plan.LeftOut), 1)
		plan.Hosts()
	})
}
