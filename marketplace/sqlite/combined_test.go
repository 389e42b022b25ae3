package sqlite_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// Fixed examples of features that meet only in a few of TestBusyWeeks' histories.

func TestSomeoneAppointedWhileStoppedCannotOpenWhatTheyMissed(t *testing.T) {
	k := newKeeping(t, core.RoleHost)
	k.hosts()
	k.stop()
	k.changeEverything()
	k.do(k.coordinator, members.ChangeRoles{Person: k.person(k.hana), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	k.wantNone("her keys", k.keys(k.hana), newPhone, newFlight, newAddress, newMessage)
	k.do(k.coordinator, safety.ResumePlacements{Subject: k.person(k.hana), Note: "It was a mistake."})
	k.wantAll("her keys after the stop has ended", k.keys(k.hana), newPhone, newFlight)
}

func TestAStoppedLeadIsNotShownAnotherStoppedPersonsMatch(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	k.stop()
	buddy := k.join("Bo Buddy", core.RoleVolunteer)
	offer := k.do(buddy, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	k.do(k.lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.lead, safety.StopPlacements{Subject: k.person(buddy)})
	expect.Len(t, sure(safety.ReadAll(t.Context(), k.hana, safety.DisplacedGuests)), 0)
}

func TestAStopFollowsAGuestIntoAMergedRecord(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	k.stop()
	k.do(k.lead, bookings.CancelBooking{Booking: k.own, Side: core.SideGuest})
	k.do(k.lead, arrivals.EditPersonal{Arrival: k.guest, Edit: func(p *core.Personal) { p.Phone = newPhone }})
	k.do(k.lead, arrivals.Arrange{Arrival: k.guest, Gap: core.GapBed, Address: "9 Refuge Row"})
	first := k.guest
	k.guest = k.do(k.lead, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.c.now), Nights: 28}, Personal: core.Personal{Given: "Ada", Family: "Twice"},
	})
	k.book(k.newHost, k.newRoom)
	k.do(k.lead, amend.SamePerson{Arrival: k.guest, Other: first})
	k.do(k.lead, arrivals.EditPersonal{Arrival: k.guest, Edit: func(p *core.Personal) { p.Flight = newFlight }})
	k.wantNone("her keys", k.keys(k.hana), newPhone, newFlight, "Refuge")
	k.wantAll("the kept record", textIn(sure(k.lead.ArrivalDetail(t.Context(), k.guest))), newPhone, newFlight, "Refuge")
}

func TestANewTrustGetsAGuestsGapsAndHerDriversNumber(t *testing.T) {
	k := newKeeping(t, core.RoleVolunteer)
	newLead := k.add(invite(t, k.coordinator, k.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead))
	k.helps(core.OfferPickup)
	k.do(k.hana, volunteers.GivePhone{Pairing: k.own, Phone: newPhone})
	k.c.now = k.c.now.Add(time.Minute)
	k.do(k.coordinator, arrivals.MoveArrival{Arrival: k.guest, Org: "RTP"})
	needsBed := func(task command.Task) bool { return task.Kind == command.TaskPlaceArrival }
	expect.Equal(t, slices.ContainsFunc(sure(newLead.Today(t.Context())).Tasks, needsBed), true)
	expect.Equal(t, sure(newLead.ArrivalDetail(t.Context(), k.guest)).Pairings[0].VolunteerPhone, newPhone)

	k.do(newLead, arrivals.EditPersonal{Arrival: k.guest, Edit: func(p *core.Personal) { p.Flight = newFlight }})
	k.wantAll("the driver's pages", k.pages(k.hana), newFlight)
}

func TestAFormerLeadStillSendsHerOwnNumberToGuests(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.do(k.hana, amend.SetContact{Phone: new(newPhone)})
	k.do(k.coordinator, members.ChangeRoles{Person: k.person(k.hana), Org: "RXX", Roles: core.RoleHost})
	k.hosts()
	expect.Equal(t, sure(k.hana.BookingDetail(t.Context(), k.own)).Phone, newPhone)
}

func TestANewTrustCanMarkANumberAsPassedOn(t *testing.T) {
	p := newPlan(t)
	newLead := invite(t, p.founder, p.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	even(t, p.founder, newLead)
	var calls []command.Command
	for _, about := range []core.ID{p.booking, p.lift().Pairing} {
		call := bookings.RecordNotices{{Key: core.NoticeKey{Kind: notice.TaskGiveNumber, About: about, Cause: 1}, Outcome: core.NoticePhoned}}
		_, err := newLead.Do(t.Context(), call)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
		calls = append(calls, call)
	}
	p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
	even(t, p.founder, newLead)
	expect.Len(t, do(t, newLead, command.Batch{Commands: calls}).Refs, 2)
}

func TestAGuestsPageSaysHowToReachTheComputerWithTheCalendar(t *testing.T) {
	p := newPlan(t)
	p.c.set(p.dates.From - 3)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	booking := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
	do(t, p.founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone}) // while the host's computer is off
	even(t, p.founder, p.lead)
	expect.Contains(t, textIn(p.page(p.lead).Tasks), "Ask Siân Rees to open Settle.")

	held := map[oplog.DeviceID][]oplog.Held{oplog.DeviceID(p.founder.Device()): nil}
	expect.NoError(t, p.lead.NoteReceipts(t.Context(), computer.ByHand, p.c.now, held))
	expect.Contains(t, textIn(p.page(p.lead).Tasks), "Send Siân Rees a transfer file")
}

func TestAGuestsOwnPayerOutlastsAMergeAndIsOnlyShownToHerHost(t *testing.T) {
	for listedFirst := range 2 { // because the lower ID is kept
		p := newPlan(t)
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		records := []core.ID{theArrival(t, p.lead, p.c, "RXX"), theArrival(t, p.lead, p.c, "RXX")}
		p.do(p.lead, payment.Set{Arrival: records[listedFirst], Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		expect.Len(t, valuesIn[core.GuestPayerSet](sure(p.host.PaymentFacts(t.Context(), "RXX"))), 0)

		p.do(p.lead, amend.SamePerson{Arrival: records[0], Other: records[1]})
		p.guest = slices.MinFunc(records, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
		booking := p.book(p.host, p.room)
		for _, reader := range []*sqlite.Store{p.lead, p.host} {
			detail := sure(reader.BookingDetail(t.Context(), booking))
			expect.Equal(t, sure(payment.ReadStay(t.Context(), reader, &detail)).Terms.Payer, core.PayerGuest)
		}
	}
}

func TestADriverWhoseLastComputerLeftTakesHerMergedRecordWithHer(t *testing.T) {
	for reason, hasDriver := range map[core.Reason]bool{core.ReasonLost: true, core.ReasonLeft: false} {
		p := newPlan(t)
		guest := theArrival(t, p.lead, p.c, "RXX")
		listed := core.PersonOf(do(t, p.founder, imports.ImportPerson{Name: "Sian Rees", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
		offer := p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: listed, Org: "RA2", Capacity: 1}})
		p.do(p.founder, volunteers.AnswerPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}), Accept: true})
		p.do(p.founder, merge.Merge{Keep: sure(p.host.Me(t.Context())).Person, Duplicate: listed})
		do(t, p.founder, members.RevokeDevice{Device: p.host.Device(), Reason: reason})
		even(t, p.founder, p.lead)
		expect.Equal(t, sure(p.lead.ArrivalDetail(t.Context(), guest)).PickupGap.Kind == 0, hasDriver, reason)
	}
}

func TestAListTellsAnOwnHomeFromAHotel(t *testing.T) {
	s, c := found(t, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	atHome, inHotel := theArrival(t, s, c, "RXX"), theArrival(t, s, c, "RXX")
	do(t, s, arrivals.RecordOwnHome{Arrival: atHome})
	do(t, s, arrivals.Arrange{Arrival: inHotel, Gap: core.GapBed})
	rows := sure(s.Arrivals(t.Context(), guests.ArrivalFilter{}))
	expect.Len(t, rows, 2)
	for _, r := range rows {
		expect.Equal(t, []bool{r.BedArranged, r.OwnHome}, []bool{true, r.Arrival == atHome})
	}
}
