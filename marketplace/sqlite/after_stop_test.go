package sqlite_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// refuses expects a command to fail with these words.
func (k *keeping) refuses(s *sqlite.Store, c command.Command, words string) {
	k.t.Helper()
	_, err := s.Do(k.t.Context(), c)
	if err == nil {
		k.t.Fatalf("%T is not refused", c)
	}
	k.wantAll("the refusal", err.Error(), words)
}

// movesIn records, 3 days later, that the guest moved in with Hana on her first night.
func (k *keeping) movesIn() {
	k.c.set(k.dates.From + 3)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
}

func TestNobodyWhoIsStoppedIsGivenAGuest(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.isNamed(core.TeamPastoral)
	k.stop()
	k.wantAll("the lead's tasks", k.pages(k.lead), "Ada Guest needs another contact")
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral})
	k.wantNone("the lead's tasks", k.pages(k.lead), "needs another contact")
	for _, role := range []core.TeamRole{core.TeamLead, core.TeamPastoral, core.TeamManager} {
		k.refuses(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: role, Person: k.person(k.hana)}, "not available")
	}
	k.refuses(k.coordinator, leaver.Leave{Person: k.person(k.lead), Successor: k.person(k.hana)}, "not available")
}

func TestAStoppedHostCannotLengthenAStay(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	k.movesIn()
	k.do(k.lead, bookings.ProposeChange{Booking: k.own, Dates: core.Range{From: k.dates.From, To: k.dates.To + 7}})
	before := k.pages(k.hana)
	k.stop()
	expect.Equal(t, k.pages(k.hana), before)
	k.refuses(k.hana, bookings.AnswerChange{Booking: k.own, Agree: true}, "lead needs to make this change")
	k.do(k.hana, bookings.MarkLeft{Booking: k.own})
	k.refuses(k.hana, bookings.UndoDeparture{Booking: k.own}, "lead needs to make this change")
}

func TestAPackIsDueAgainAfterAStop(t *testing.T) {
	for _, tie := range []func(*keeping){(*keeping).hosts, func(k *keeping) { k.helps(core.OfferPickup) }} {
		k := newKeeping(t, core.RoleHost|core.RoleVolunteer)
		tie(k)
		journey := func() *arrivals.Journey { return new(sure(k.lead.Journey(t.Context(), k.guest))) }
		k.do(k.lead, journey().Tick(core.StepPack, core.StepDone, 0))
		k.stop()
		expect.Equal(t, journey().Step(core.StepPack).Status, arrivals.StatusOpen)
		k.do(k.lead, journey().Tick(core.StepPack, core.StepDone, 0))
		expect.Equal(t, journey().Step(core.StepPack).Status, arrivals.StatusDone)
	}
}

func TestALeadCanKeepTheNextBedOffAStoppedHostsDisk(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	k.movesIn()
	warned := func(s *sqlite.Store) bool {
		hits := sure(s.FindRooms(t.Context(), bookings.RoomSearch{For: []core.ID{k.guest}}))
		return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Findings.Has(rooms.Traceable) })
	}
	expect.Equal(t, warned(k.lead), false)
	k.stop()
	expect.Equal(t, warned(k.lead), true)
	expect.Equal(t, warned(k.hana), false)
	k.wantAll("the lead's tasks", k.pages(k.lead), bookings.TraceWarning)

	const hotel = "Wey Lodge, 7 Sample Street"
	k.do(k.lead, arrivals.Arrange{Arrival: k.guest, Gap: core.GapBed, Nights: core.Range{From: core.DateOf(k.c.now), To: k.dates.To}, Address: hotel})
	k.wantAll("the lead's pages", k.pages(k.lead), hotel, "They do not need another room")
	k.wantNone("her keys", k.keys(k.hana), hotel)

	k.do(k.coordinator, members.RevokeDevice{Device: k.hana.Device(), Reason: core.ReasonOther})
	expect.Equal(t, warned(k.lead), false, "once she has no computer")
	k.do(k.lead, bookings.MarkLeft{Booking: k.own})
	k.do(k.lead, amend.EraseSubject{Subject: k.guest})
	k.wantNone("after an erasure", k.keys(k.lead), hotel)
}

func TestAPastoralContactReportsAndTheGuestIsNotErasedMeanwhile(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	pat := k.join("Pat Pastoral", core.RoleVolunteer)
	report := safety.Report{Booking: k.own, Kind: safety.KindSafety, Text: "She is afraid of her host."}
	k.refuses(pat, report, "You can only report")
	k.do(k.lead, arrivals.NameTeam{Arrival: k.guest, Role: core.TeamPastoral, Person: k.person(pat)})
	incidents := []core.ID{k.do(pat, report), k.do(pat, safety.Report{Person: k.guest, Kind: report.Kind, Text: report.Text})}
	expect.Len(t, sure(safety.ReadAll(t.Context(), k.coordinator, safety.Incidents)), 2)
	k.wantNone("the host's keys", k.keys(k.hana), report.Text)

	for _, id := range incidents {
		k.refuses(k.coordinator, amend.EraseSubject{Subject: k.guest}, "open safety incident")
		k.do(k.coordinator, safety.CloseIncident{Incident: id, Outcome: "She has moved."})
	}
	k.do(k.coordinator, amend.EraseSubject{Subject: k.guest})
}

func TestErasingOneSharerKeepsTheOthersAnswers(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.do(k.newHost, rooms.ChangeRoom{Room: k.newRoom, Facts: core.RoomFacts{Guests: 2}, Was: &rooms.RoomDetail{}})
	bea := theArrival(t, k.lead, k.c, "RXX")
	booking := k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest, bea}, Dates: k.dates})
	k.do(k.newHost, bookings.AcceptBooking{Booking: booking})
	k.do(k.lead, bookings.ConfirmBooking{Booking: booking})
	for _, guest := range []core.ID{k.guest, bea} {
		k.do(k.lead, safety.Answers{Booking: booking, From: core.SideGuest, Guest: guest, Safe: core.WishYes})
	}
	k.do(k.lead, amend.EraseSubject{Subject: k.guest})
	given := sure(safety.Read(t.Context(), k.coordinator, safety.FeedbackOn, booking)).Given
	expect.Len(t, given, 1)
	expect.Equal(t, given[0].Guest, bea)
}

func TestSomeoneWhoSignsUpAgainIsStillStopped(t *testing.T) {
	for _, erased := range []bool{false, true} {
		p := &twice{plan: newPlan(t)}
		isStopped := func(person core.ID) bool {
			return slices.ContainsFunc(sure(safety.ReadAll(t.Context(), p.lead, safety.Stops)), func(s safety.Stop) bool { return s.Person == person })
		}
		dev, earlier := p.add("Dev Driver", "RA2", core.RoleVolunteer), p.add("Dev Driver", "RXX", core.RoleVolunteer)
		p.day(-20)
		p.do(p.lead, safety.StopPlacements{Subject: dev})
		if erased {
			p.do(p.founder, amend.ErasePerson{Person: dev})
		}
		again := p.add("DRIVER, Dév", "RTP", core.RoleVolunteer)
		expect.Equal(t, isStopped(again), true)
		expect.Equal(t, isStopped(earlier), false)
		p.reads(p.founder, "has signed up with the same name")

		p.do(p.founder, safety.ResumePlacements{Subject: again, Note: "He is someone else."})
		expect.Equal(t, isStopped(p.add("Devi Driver", "RA2", core.RoleVolunteer)), false)
		expect.Equal(t, isStopped(again), false)
	}
}

func TestAReplacedDataFileIsDeletedAfterAnErasureOr30Days(t *testing.T) {
	c, dir := &clock{now: time.Date(2030, time.May, 1, 9, 0, 0, 0, time.UTC)}, t.TempDir()
	aside := func(day string) string {
		path := filepath.Join(dir, "settle.db.before-"+day+"T090000Z")
		expect.NoError(t, os.WriteFile(path, []byte("Ada Guest"), 0o600))
		return path
	}
	left := func() []string { return sure(filepath.Glob(filepath.Join(dir, "settle.db.before-*"))) }
	expect.NoError(t, foundIn(t, dir, c).Close())
	old, recent, afterErasure := aside("2020-01-01"), aside("2030-04-30"), aside("2030-05-02")
	expect.NoError(t, os.Chtimes(old, time.Unix(1e9, 0), time.Unix(1e9, 0)))
	s := sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
	t.Cleanup(closing(t, s))
	hana := invite(t, s, c, t.TempDir(), "Hana Host", "RA2", core.RoleHost)
	even(t, s, hana)
	host := sure(hana.Me(t.Context())).Person
	do(t, s, safety.StopPlacements{Subject: host})
	do(t, s, safety.ResumePlacements{Subject: host, Note: "Stopped by mistake."})
	expect.Equal(t, left(), []string{recent, afterErasure})
	do(t, s, amend.EraseSubject{Subject: theArrival(t, s, c, "RA2")})
	expect.Equal(t, left(), []string{afterErasure})
}

func TestANewTrustKnowsWhichHostToAvoid(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	k.movesIn()
	k.do(k.lead, safety.RecordChoice{Booking: k.own, Agreed: true})
	k.do(k.lead, safety.Answers{Booking: k.own, From: core.SideGuest, Safe: core.WishNo, Going: safety.GoingBadly})
	k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "Looked into."})
	early := invite(t, k.coordinator, k.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	k.do(k.coordinator, arrivals.MoveArrival{Arrival: k.guest, Org: "RTP"})
	late := invite(t, k.coordinator, k.c, t.TempDir(), "Nia Lead", "RTP", core.RoleLead)
	for _, lead := range []*sqlite.Store{early, late} {
		even(t, k.coordinator, lead)
		avoided := sure(safety.ReadAll(t.Context(), lead, safety.Guards{}.Avoided))
		expect.Equal(t, avoided, map[core.ID][]core.ID{k.person(k.hana): {k.guest}})
		k.wantNone("the new lead's pages", k.pages(lead), "Safety incident")
	}
}

func TestAReportIsHiddenFromAGuestsEarlierHostAndDriver(t *testing.T) {
	for _, tie := range []func(*keeping){
		func(k *keeping) { k.hosts(); k.movesIn(); k.do(k.lead, bookings.MarkLeft{Booking: k.own}) },
		func(k *keeping) { k.helps(core.OfferPickup) },
	} {
		k := newKeeping(t, core.RoleHost|core.RoleVolunteer|core.RoleLead)
		tie(k)
		k.do(k.lead, safety.Report{Person: k.guest, Kind: safety.KindSafety, Text: "She was frightened."})
		k.wantAll("the coordinator's pages", k.pages(k.coordinator), "Safety incident")
		k.wantNone("their pages", k.pages(k.hana), "Safety incident")
	}
}

func TestAStoppedLeadSeesNoNamelessBookingOnACalendar(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	k.stop()
	k.do(k.newHost, bookings.AcceptBooking{Booking: k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest}, Dates: k.dates})})
	expect.Len(t, sure(k.lead.RoomDetail(t.Context(), k.newRoom)).Busy, 1)
	expect.Len(t, sure(k.hana.RoomDetail(t.Context(), k.newRoom)).Busy, 0)
}

func TestALeadIsWarnedOfComputersThatMayPassDetailsOn(t *testing.T) {
	k := newKeeping(t, core.RoleVolunteer)
	k.helps(core.OfferPickup)
	idle := invite(t, k.coordinator, k.c, t.TempDir(), "Olga Old", "RXX", core.RoleHost)
	even(t, k.coordinator, idle)
	// Her computer has not heard of this, so it has not announced itself.
	k.do(k.coordinator, members.ChangeRoles{Person: k.person(idle), Org: "RXX", Roles: core.RoleLead})
	k.stop()
	k.wantAll("the lead's tasks", k.pages(k.lead), "cannot confirm that the stop has reached Olga Old")
	even(t, k.lead, idle)
	k.wantNone("the lead's tasks", k.pages(k.lead), "reached Olga Old")
}

func TestAHostCannotTellThatHerGuestHasArrivedElsewhere(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		k := newKeeping(t, roles)
		k.hosts()
		k.movesIn()
		k.stop()
		next := k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{k.guest}, Dates: core.Range{From: k.dates.From + 3, To: k.dates.To}})
		k.do(k.newHost, bookings.AcceptBooking{Booking: next})
		k.do(k.lead, bookings.ConfirmBooking{Booking: next})
		k.do(k.lead, bookings.MarkArrived{Booking: next})
		k.c.set(k.dates.From + 5)
		expect.Equal(t, sure(k.lead.BookingDetail(t.Context(), k.own)).Gap.Kind, core.GapCountedTwice)
		expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).Gap, command.Gap{})
	}
}

// agreedBefore gives the guest a bed and a driver, then stops her named lead.
func agreedBefore(t *testing.T) (k *keeping, pickup core.ID) {
	k = newKeeping(t, core.RoleLead)
	k.isNamed(core.TeamLead)
	dan := k.join("Dan Driver", core.RoleVolunteer)
	pickup = k.do(k.lead, volunteers.AskVolunteer{Offer: k.do(dan, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}}), Arrival: k.guest})
	k.do(dan, volunteers.AcceptPairing{Pairing: pickup})
	k.newBooking = k.book(k.newHost, k.newRoom)
	k.stop()
	return k, pickup
}

func (k *keeping) landsAt(airport, flight string) command.Command {
	return arrivals.ChangeArrival{
		Arrival: k.guest, Personal: &core.Personal{Given: "Ada", Family: "Guest", Phone: "07700 900201", Flight: flight},
		Facts: core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: airport, Nights: 28},
	}
}

func TestAStoppedLeadSeesEarlierAgreementsAsTheyWere(t *testing.T) {
	k, pickup := agreedBefore(t)
	was := sure(k.hana.ArrivalDetail(t.Context(), k.guest))
	expect.Equal(t, len(was.Bookings)+len(was.Pairings), 2)
	for _, change := range []command.Command{
		k.landsAt("LGW", newFlight),
		bookings.ProposeChange{Booking: k.newBooking, Dates: core.Range{From: k.dates.From, To: k.dates.To + 7}},
		volunteers.TakeBackPairing{Pairing: pickup, Reason: core.ReasonPlansChanged},
		bookings.CancelBooking{Booking: k.newBooking, Reason: core.ReasonOther},
	} {
		k.do(k.lead, change)
		is := sure(k.hana.ArrivalDetail(t.Context(), k.guest))
		expect.Equal(t, is.Bookings, was.Bookings)
		expect.Equal(t, is.Pairings, was.Pairings)
		expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.newBooking)).Fold.State, core.StateConfirmed)
		k.wantNone("her pages", k.pages(k.hana), newFlight, "LGW", "cancelled")
	}
}

func TestAStoppedLeadsListLosesOnlyTheRowThatChangesTheGuest(t *testing.T) {
	k := newKeeping(t, core.RoleLead)
	row := func(ref, airport string) command.Command {
		return imports.ImportArrival{Personal: core.Personal{Given: ref, Family: "Listed"}, Facts: core.ArrivalFacts{
			Org: "RXX", Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: airport, Nights: 28,
			Import: core.ImportKey(core.AggregateArrival, "RXX", ref),
		}}
	}
	k.guest = k.do(k.hana, row("Ada", "LHR"))
	k.isNamed(core.TeamLead)
	k.stop()
	k.do(k.lead, row("Ada", "LGW"))
	var refused []int
	k.do(k.hana, command.Batch{Commands: []command.Command{row("Ada", "LHR"), row("Ada", "LGW"), row("Bea", "LHR")}, Each: func(i int, _ []core.Draft, err error) {
		if err != nil {
			refused = append(refused, i)
		}
	}})
	expect.Equal(t, refused, []int{1})
	expect.Len(t, sure(k.lead.Arrivals(t.Context(), guests.ArrivalFilter{Text: "Listed"})), 2)
}

func TestAHostDoesNotExpectAStoppedDriver(t *testing.T) {
	k := newKeeping(t, core.RoleVolunteer)
	k.helps(core.OfferPickup)
	booking := k.book(k.newHost, k.newRoom)
	driver := func() string { return sure(k.newHost.Plan(t.Context(), booking)).Guests[0].Pickup.Driver }
	k.stop()
	expect.Equal(t, driver(), "")
	k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
	expect.Equal(t, driver(), "Hana Host")
}

func TestALeadLeavesTheCallToAStoppedHostToACoordinator(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	k.do(k.lead, bookings.CancelBooking{Booking: k.own, Reason: core.ReasonSafety})
	k.wantAll("the lead's tasks", k.pages(k.lead), "Ask a coordinator to contact Hana Host")
	k.wantNone("the lead's tasks", k.pages(k.lead), "Please phone Hana")
}
