package sqlite_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// partialOf returns a copy of a store that holds only its user's records.
func partialOf(t *testing.T, s *sqlite.Store) *sqlite.Store {
	t.Helper()
	own, err := sqlite.Partial(t.Context(), s, t.TempDir())
	expect.NoError(t, err)
	t.Cleanup(storetest.Closing(t, own))
	return own
}

// ownPlan returns what a host's or volunteer's partial copy says about an agreement.
func ownPlan(t *testing.T, s *sqlite.Store, agreement core.ID) string {
	t.Helper()
	plan, text := storetest.Must(partialOf(t, s).Plan(t.Context(), agreement)), ""
	for _, line := range plan.Lines() {
		text += line.Label + ": " + line.Value + "\n"
	}
	return text
}

func ownPays(t *testing.T, s *sqlite.Store, booking core.ID) string {
	t.Helper()
	return strings.Join(storetest.Must(partialOf(t, s).WhoPays(t.Context(), booking)).ForReader(true), " ")
}

// stayWithHana has the guest move in with Hana, under a default of 14 paid nights, and lets 3 nights pass.
func stayWithHana(t *testing.T) *storetest.KeptAway {
	t.Helper()
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14}})
	k.BookWithHana()
	k.Clock.SetDay(k.Dates.From + 3)
	k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
	k.Dates.From += 3
	return k
}

func TestTheNextHostIsToldHerRentWithoutTheEarlierStay(t *testing.T) {
	k := stayWithHana(t)
	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	before := storetest.Must(sqlite.OwnEntries(t.Context(), k.Hana))
	next := k.Book(k.NewHost, k.NewRoom)
	k.Do(k.Lead, bookings.MarkArrived{Booking: next, On: k.Dates.From})
	expect.Contains(t, ownPays(t, k.NewHost, next), "pays you £172.86 for 11 nights")
	for _, e := range storetest.Must(sqlite.OwnEntries(t.Context(), k.Hana))[len(before):] {
		t.Errorf("the move adds a %s to the old host's copy", e.Kind)
	}

	rent := func() string {
		return strings.Join(storetest.Must(partialOf(t, k.NewHost).HostRent(t.Context(), k.Person(k.NewHost))).Lines(), " ")
	}
	month := func() *payment.Month {
		return storetest.Must(payment.ReadMonth(t.Context(), k.Lead, "RXX", k.Dates.From, core.DateOf(k.Clock.Time)))
	}
	k.Clock.SetDay(core.NewDate(2026, 12, 2))
	expect.Equal(t, rent(), "November 2026: £172.86 not sent to finance yet.")
	k.Do(k.Lead, month().List)
	expect.Equal(t, rent(), "November 2026: £172.86 sent to finance on 2 December 2026.")
	k.Do(k.Lead, month().MarkPaid(core.DateOf(k.Clock.Time)))
	expect.Equal(t, rent(), "November 2026: £172.86 paid on 2 December 2026.")
}

func TestLeadsWhoCopiedDifferentValuesAgreeOnceInStep(t *testing.T) {
	k := stayWithHana(t)
	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	next := k.Book(k.NewHost, k.NewRoom)
	storetest.Do(t, k.Lead, bookings.CorrectBooking{Booking: k.WithHana, Dates: core.Range{From: k.Dates.From - 2}})
	storetest.Do(t, k.Coordinator, bookings.CorrectBooking{Booking: k.WithHana, Dates: core.Range{To: k.Dates.From - 1}})
	k.Share()
	full := strings.Join(storetest.Must(k.NewHost.WhoPays(t.Context(), next)).ForReader(true), " ")
	expect.Lacks(t, full, "for 11 nights")
	expect.Equal(t, ownPays(t, k.NewHost, next), full)
	expect.NoError(t, sqlite.DoAllMemberDuties(t.Context(), k.Lead))
	expect.Equal(t, storetest.Carry(t, k.Lead, k.Coordinator).Entries, 0)
}

func TestRentIsNotKnownUntilALeadHasHeardOfTheHostsComputer(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleRegistrar)
	k.Do(k.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	k.BookWithHana()
	storetest.Do(t, k.Hana, members.ChangeRoles{Person: k.Person(k.Hana), Org: "RXX", Roles: core.RoleHost})
	expect.Contains(t, ownPays(t, k.Hana, k.WithHana), "Who pays the rent is not known yet.")
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), "Driver: not known yet")
	k.Share()
	expect.Contains(t, ownPays(t, k.Hana, k.WithHana), "pays you £440.00")
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), "Driver: not arranged yet")
}

func TestAHostIsToldTheDriverAndTheDriverTheTown(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	k.MatchWithHana(core.OfferPickup)
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), "Going to: not known yet")
	stay := k.Book(k.NewHost, k.NewRoom)
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), "Going to: Guildford GU2")
	expect.Contains(t, ownPlan(t, k.NewHost, stay), "Driver: Hana Host")

	k.StopHana()
	expect.Contains(t, ownPlan(t, k.NewHost, stay), "Driver: not arranged yet")
	k.Do(k.Lead, bookings.CancelBooking{Booking: stay, Side: core.SideGuest})
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed})
	expect.Contains(t, ownPlan(t, k.Hana, k.WithHana), "Going to: Guildford GU2")

	k.Clock.RunOn(t, 3, k.Hana)
	expect.Lacks(t, ownPlan(t, k.Hana, k.WithHana), "GU2")
}

func TestAHostIsNotToldOfALandingThatAHotelComesAfter(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.Lead, arrivals.Arrange{Arrival: k.Guest, Gap: core.GapBed, Nights: core.Range{From: k.Dates.From, To: k.Dates.From + 1}})
	k.Dates.From++
	k.BookWithHana()
	expect.Lacks(t, ownPlan(t, k.Hana, k.WithHana), "Lands")
}

func TestAHostInASearchKnowsWhenHerTurnEnds(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	guest, first := storetest.AddArrival(t, k.Lead, k.Clock, "RXX"), core.DateOf(k.Clock.Time)+35
	spare := storetest.AddRoom(t, k.Hana, k.Clock, 0)
	k.Share()
	k.Do(k.Lead, bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: core.Range{From: first, To: first + 28}, Rooms: []core.ID{k.NewRoom, spare}})
	asked := storetest.Must(partialOf(t, k.NewHost).Bookings(t.Context(), bookings.BookingFilter{}))
	expect.Len(t, asked, 1)
	expect.Equal(t, asked[0].TurnEnds, command.EndOfTurn(core.InstantOf(k.Clock.Time), 48, first))
}

func TestACalendarThatIsHandedToAPartialComputerWorksThere(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Do(k.NewHost, rooms.HandKeeper{Room: k.NewRoom, To: k.Lead.Device()})
	booking := k.Do(k.Lead, bookings.RequestBooking{Room: k.NewRoom, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
	storetest.Do(t, k.Lead, rooms.HandKeeper{Room: k.NewRoom, To: k.NewHost.Device()})
	sqlite.SkipDuties(k.NewHost)
	storetest.Carry(t, k.Lead, k.NewHost)
	own := partialOf(t, k.NewHost)
	storetest.Do(t, own, bookings.AcceptBooking{Booking: booking})
	expect.Equal(t, storetest.Must(own.BookingDetail(t.Context(), booking)).State, core.StateAccepted)
}

// buddyOfHanasGuest returns a volunteer's partial copy and their match. Hana hosts the guest, and is a lead.
func buddyOfHanasGuest(k *storetest.KeptAway) (*sqlite.Store, core.ID) {
	k.BookWithHana()
	buddy := k.Join("Vic Buddy", core.RoleVolunteer)
	offer := k.Do(buddy, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	match := k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(buddy, volunteers.AcceptPairing{Pairing: match})
	return partialOf(k.T, buddy), match
}

// sendOwnLog gives a full computer what a partial one has written.
func sendOwnLog(k *storetest.KeptAway, own *sqlite.Store) {
	k.Everyone = slices.DeleteFunc(k.Everyone, func(s *sqlite.Store) bool { return s.Device() == own.Device() })
	storetest.Carry(k.T, own, k.Coordinator)
	k.Share()
}

func canRead(t *testing.T, s *sqlite.Store, words string) bool {
	t.Helper()
	return strings.Contains(storetest.Must(sqlite.EverythingOpened(t.Context(), s)), words)
}

func TestAVolunteersReportReachesEveryLeadExceptTheGuestsHost(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	otherHost := k.Join("Olu Other", core.RoleHost|core.RoleLead)
	own, match := buddyOfHanasGuest(k)
	const words = "She is afraid of her host."
	report := storetest.Do(t, own, safety.Report{Pairing: match, Kind: safety.KindSafety, Text: words}).Began[0]
	sendOwnLog(k, own)
	k.Do(k.Lead, safety.AddNote{Incident: report, Text: words + " We have phoned her."})
	expect.Equal(t, canRead(t, k.Hana, words), false)
	for _, reader := range []*sqlite.Store{k.Lead, otherHost} {
		expect.Equal(t, storetest.Must(safety.Read(t.Context(), reader, safety.IncidentByID, report)).Text, words)
	}
}

func TestAHostsOrderKeepsAStoppedLeadFromHerMessages(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.NameHana(core.TeamLead)
	driver := k.Join("Vic Wheel", core.RoleVolunteer)
	offer := k.Do(driver, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	k.Do(driver, volunteers.AcceptPairing{Pairing: k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})})
	stay := k.Book(k.NewHost, k.NewRoom)
	k.StopHana()

	own := partialOf(t, k.NewHost)
	expect.Equal(t, storetest.Must(own.Plan(t.Context(), stay)).LeadName, "Lea Lead")
	expect.Equal(t, canRead(t, own, driver.Device().String()[:16]), false, "the order names another helper's log")
	storetest.Do(t, own, bookings.WriteLetter{About: stay, Text: storetest.HostsMessage})
	sendOwnLog(k, own)
	expect.Equal(t, canRead(t, k.Lead, storetest.HostsMessage), true)
	expect.Equal(t, canRead(t, k.Hana, storetest.HostsMessage), false)
}

func TestAHostKeepsHerOrdersWithANewKey(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	source := k.Join("The node", core.RoleAlwaysOn) // it cannot write another order
	k.NameHana(core.TeamLead)
	stay := k.Book(k.NewHost, k.NewRoom)
	k.StopHana()
	own := partialOf(t, k.NewHost)
	expect.NoError(t, own.Renew(t.Context()))
	storetest.Visit(t, own, source)
	expect.Equal(t, storetest.Must(own.Plan(t.Context(), stay)).LeadName, "Lea Lead")
}

// changeJob changes the guest's record, and returns a check that Hana's copy has not got that change.
func changeJob(t *testing.T, k *storetest.KeptAway, landed core.Date) (withheld func(after string)) {
	t.Helper()
	aMinuteLater(k)
	facts := core.ArrivalFacts{Org: "RXX", Group: "midwife", At: core.StartOf(landed), Airport: "LHR", Nights: 28}
	k.Do(k.Lead, arrivals.ChangeArrival{Arrival: k.Guest, Facts: facts})
	changed := core.InstantOf(k.Clock.Time)
	aMinuteLater(k)
	return func(after string) {
		t.Helper()
		for _, e := range storetest.Must(sqlite.OwnEntries(t.Context(), k.Hana)) {
			if e.Subject == k.Guest && e.Clock.Instant() >= changed {
				t.Errorf("%s gives her a later %s", after, e.Kind)
			}
		}
	}
}

func TestACorrectionBringsAFormerHostNothingOfHerGuestsNewJob(t *testing.T) {
	k := stayWithHana(t)
	k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	k.Clock.SetDay(k.Dates.From + 5)
	withheld := changeJob(t, k, k.Dates.From-3)
	k.Do(k.Hana, bookings.CorrectBooking{Booking: k.WithHana, Dates: core.Range{To: k.Dates.From - 1}})
	withheld("her correction")
	aMinuteLater(k)
	k.Do(k.Lead, bookings.CorrectBooking{Booking: k.WithHana, Dates: core.Range{To: k.Dates.From - 2}})
	withheld("the lead's correction")
}

func TestAHostHearsNoMoreOfAGuestWhoseDepartureNobodyRecords(t *testing.T) {
	k := stayWithHana(t)
	k.Clock.SetDay(k.Dates.To + 5)
	withheld := changeJob(t, k, k.Dates.From-3)
	withheld("the open booking")
	k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.To + 5})
	withheld("saying that the guest stayed on")
}

func TestAHostWhoUndoesADepartureHearsNoMoreOfAGuestInAnotherRoom(t *testing.T) {
	k := stayWithHana(t)
	k.Do(k.Hana, bookings.MarkLeft{Booking: k.WithHana, On: k.Dates.From})
	next := k.Book(k.NewHost, k.NewRoom)
	withheld := changeJob(t, k, k.Dates.From-3)
	// Her own computer does not hold the next booking, so it cannot refuse.
	room := storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Room
	k.Do(k.Hana, drafts{{Fact: &core.StayUndone{Room: room, Booking: k.WithHana}}})
	for _, id := range []core.ID{k.WithHana, next} {
		expect.Equal(t, storetest.Must(k.Lead.BookingDetail(t.Context(), id)).State.Open(), true)
	}
	withheld("undoing the departure")
}

// wrongCopy writes what a computer that cannot agree with the others would.
type wrongCopy struct{ core.RentStated }

func (c wrongCopy) Decide(command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: &c.RentStated}}, nil
}

func TestALeadWithASlowerClockCanCorrectACopy(t *testing.T) {
	k := stayWithHana(t)
	right := ownPays(t, k.Hana, k.WithHana)
	k.Clock.Time = k.Clock.Time.Add(time.Minute)
	storetest.Do(t, k.Coordinator, wrongCopy{core.RentStated{Org: "RXX", Booking: k.WithHana, Guests: []core.EarlierNights{{Guest: k.Guest, Nights: 9}}}})
	k.Clock.Time = k.Clock.Time.Add(-time.Minute)
	storetest.Carry(t, k.Coordinator, k.Lead)
	storetest.Carry(t, k.Lead, k.Hana)
	expect.Equal(t, ownPays(t, k.Hana, k.WithHana), right)
}

func TestLeadsStopCorrectingEachOther(t *testing.T) {
	k := stayWithHana(t)
	wrong := wrongCopy{core.RentStated{Org: "RXX", Booking: k.WithHana, Guests: []core.EarlierNights{{Guest: k.Guest, Nights: 9}}}}
	isCorrected := func() bool {
		storetest.Carry(t, k.Lead, k.Coordinator)
		storetest.Do(t, k.Coordinator, wrong)
		before := storetest.Must(k.Lead.Length(t.Context()))
		storetest.Carry(t, k.Coordinator, k.Lead)
		return storetest.Must(k.Lead.Length(t.Context())) > before
	}
	expect.Equal(t, []bool{isCorrected(), isCorrected(), isCorrected(), isCorrected(), isCorrected()}, []bool{true, true, true, false, false})
	k.Clock.SetDay(k.Dates.From + 2)
	expect.Equal(t, isCorrected(), true)
}
