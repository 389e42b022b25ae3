package sqlite_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/members/leaver"
	"settle.example/settle/marketplace/members/merge"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// logged returns the entries of a kind in the founder's access log.
func (p *plan) logged(kind accesslog.Kind) accesslog.Log {
	return sure(accesslog.Read(p.t.Context(), p.founder)).Where(accesslog.Filter{Kind: kind})
}

// oneBed books the guest into the duplicate's listing, and then declares the two listings to be one bed.
func oneBed(t *testing.T) (p *twice, booking core.ID) {
	p = newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	booking = p.book(p.founder, p.sameRoom)
	p.merge()
	p.do(p.founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	return p, booking
}

func TestAHostCanKeepTheListingThatWasImportedForThem(t *testing.T) {
	p := newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.do(p.founder, merge.Merge{Keep: sure(p.host.Me(t.Context())).Person, Duplicate: p.again})
	laptop := p.anotherLaptop()
	asked := p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
	even(t, p.founder, laptop)
	do(t, laptop, merge.KeepListing{Keep: p.sameRoom, Other: p.room})
	p.do(p.host, bookings.AcceptBooking{Booking: asked}) // before hearing of that
	even(t, p.founder, laptop)
	expect.Len(t, p.listing(p.sameRoom).Blocks, 1)
}

func TestTwoListingsOfOneBedShareACalendar(t *testing.T) {
	p, booking := oneBed(t)
	expect.Equal(t, p.listing(p.sameRoom).Facts.Home, p.listing(p.ownRoom).Facts.Home)
	expect.Len(t, p.logged("merge"), 1)
	longer := core.Range{From: p.dates.From, To: p.dates.To + 14}
	p.do(p.lead, bookings.ProposeChange{Booking: booking, Dates: longer})
	p.do(p.founder, bookings.AnswerChange{Booking: booking, Agree: true})
	expect.Equal(t, p.listing(p.ownRoom).Blocks, []core.Block{{Range: longer}})

	next := bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: core.Range{From: longer.To, To: longer.To + 28}}
	p.do(p.founder, bookings.AcceptBooking{Booking: p.do(p.lead, next)})
	p.refuses(p.lead, bookings.ProposeChange{Booking: booking, Dates: core.Range{From: longer.From, To: longer.To + 1}}, "This bed has 2 listings")

	p.do(p.lead, bookings.CancelBooking{Booking: booking, Reason: core.ReasonOther})
	expect.Len(t, p.listing(p.ownRoom).Blocks, 0)
}

// promiseBedTwice has a lead who is offline agree to a longer stay, while the other listing accepts a second guest.
func (p *twice) promiseBedTwice(booking core.ID, local *sqlite.Store) (second core.ID) {
	t, extra := p.t, core.Range{From: p.dates.To, To: p.dates.To + 14}
	p.do(p.lead, bookings.ProposeChange{Booking: booking, Dates: core.Range{From: p.dates.From, To: extra.To}})
	even(t, p.founder, local)
	do(t, local, bookings.AnswerChange{Booking: booking, Agree: true})
	second = p.do(p.lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: extra})
	p.do(p.founder, bookings.AcceptBooking{Booking: second})
	evenAll(t, p.founder, local, p.lead)
	return second
}

func TestTheKeeperRefusesNightsThatTheOtherListingHasTaken(t *testing.T) {
	p, booking := oneBed(t)
	second := p.promiseBedTwice(booking, p.localLead())
	first := sure(p.lead.BookingDetail(t.Context(), booking))
	expect.Equal(t, first.Dates, p.dates)
	expect.Equal(t, first.Fold.Changes[0].State, core.ChangeNotFree)
	expect.Len(t, p.listing(p.sameRoom).Blocks, 0)
	p.do(p.lead, bookings.ConfirmBooking{Booking: second})
}

func TestTheKeeperRefusesAGuestWhoWasAcceptedOfflineInTheOtherListing(t *testing.T) {
	p := newTwice(t)
	local := p.localLead()
	ask := func(room core.ID) core.ID {
		return p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: p.dates})
	}
	first, second := ask(p.ownRoom), ask(p.sameRoom)
	even(t, p.founder, local)
	do(t, local, bookings.AcceptBooking{Booking: second})
	p.merge()
	p.do(p.founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	p.do(p.founder, bookings.AcceptBooking{Booking: first})
	evenAll(t, p.founder, local, p.lead)
	expect.Equal(t, sure(p.lead.BookingDetail(t.Context(), second)).State, core.StateDeclined)
	p.do(p.lead, bookings.ConfirmBooking{Booking: first})
}

func TestLeadsHearOfTwoGuestsInAMergedBed(t *testing.T) {
	p, booking := oneBed(t)
	local := p.localLead()
	even(t, p.founder, local)
	p.do(p.founder, rooms.HandKeeper{Room: p.sameRoom, To: sure(local.Me(t.Context())).Device})
	second := p.promiseBedTwice(booking, local)
	p.reads(p.lead, "This bed is listed twice")
	p.refuses(p.lead, bookings.ConfirmBooking{Booking: second}, "This bed has 2 listings")
}

func TestListingsThatMayBeOneBedAreNotBothSuggested(t *testing.T) {
	p := newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	second := []core.ID{theArrival(t, p.lead, p.c, "RXX")}
	p.merge()
	isDoubted := func(r cohort.Room) bool { return slices.ContainsFunc(r.MaybeTaken, p.dates.Overlaps) }
	expect.Equal(t, slices.ContainsFunc(sure(p.lead.Market(t.Context())).Rooms, isDoubted), true)
	suggested := func() bool {
		hits := sure(p.lead.FindRooms(t.Context(), bookings.RoomSearch{For: second, Dates: p.dates, Suggest: true}))
		return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Room == p.ownRoom })
	}
	expect.Equal(t, suggested(), true)
	p.book(p.founder, p.sameRoom)
	expect.Equal(t, suggested(), false)
	expect.Equal(t, p.listing(p.ownRoom).MaybeTaken, []core.Range{p.dates})
	p.do(p.founder, bookings.AcceptBooking{Booking: p.do(p.lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: second, Dates: p.dates})})
	p.reads(p.lead, "may be the same bed")
	p.undo()
	expect.Len(t, p.listing(p.ownRoom).MaybeTaken, 0)
}

func TestAMergeLeavesOneHomeAtAnAddress(t *testing.T) {
	p := &twice{plan: newPlan(t)}
	p.signUp(firstSignUp)
	own := p.roomAt("4 Invented")
	// Under a similar name, the import would notice the second listing.
	p.signUp(strings.NewReplacer("Rose Cottage", "4 INVENTED ROAD", "Nora Meadows", "Ellie Meadows").Replace(secondSignUp))
	other := p.roomAt("4 INVENTED")
	p.nora, p.again = own.Owner, other.Owner
	p.do(p.founder, safety.Approve{People: []core.ID{p.again}, Checks: safety.CheckIdentity | safety.CheckHome | safety.CheckHousehold | safety.CheckReference})
	p.merge()
	expect.Equal(t, p.listing(other.ID).Facts.Home, own.Facts.Home)
	expect.Equal(t, p.clearance(own.ID).Unapproved+p.clearance(other.ID).Unapproved, "")
	p.undo()
	expect.Equal(t, p.listing(other.ID).Facts.Home, other.Facts.Home)
	expect.Equal(t, p.clearance(other.ID).Unapproved, "")
	expect.Equal(t, p.clearance(own.ID).Unapproved != "", true)
}

func TestContactDetailsAndDaysAwayFollowAMember(t *testing.T) {
	p := newTwice(t)
	local, away := p.localLead(), []core.Range{p.dates}
	p.do(p.founder, volunteers.DescribeVolunteer{Person: p.again, Profile: volunteers.VolunteerProfile{Away: away}})
	p.do(p.founder, members.ChangeRoles{Person: p.again, Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer})
	even(t, p.founder, local)
	for _, s := range []*sqlite.Store{p.founder, p.lead, local} {
		expect.NoError(t, s.WithView(t.Context(), func(v command.View) error {
			expect.Equal(t, sure(members.ContactOf(v, p.again)).Phone, "07700 900102")
			expect.Equal(t, sure(volunteers.VolunteerOf(v, p.again)).Away, away)
			return nil
		}))
	}
}

func TestANewTrustTakesOverTheRestOfAStay(t *testing.T) {
	for _, slept := range []int{0, 10} {
		p := newPlan(t)
		ned := invite(t, p.founder, p.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
		state := core.StateConfirmed
		if slept > 0 {
			p.day(slept)
			p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
			state = core.StateArrived
		}
		even(t, p.founder, ned)
		p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
		expect.Len(t, p.logged("move"), 1)
		even(t, p.founder, ned)
		_, err := ned.Do(t.Context(), bookings.ProposeChange{Booking: p.booking, Week: 9000})
		expect.Contains(t, err.Error(), "continue the booking with your trust")
		ways := p.reads(ned, "take over the booking")
		next := do(t, ned, ways[len(ways)-1].Do).Began[0]
		evenAll(t, p.founder, ned, p.host)
		expect.Equal(t, p.stay(p.host).State, state, "until the host agrees")
		expect.Equal(t, sure(p.host.BookingDetail(t.Context(), next)).Note, bookings.TakeOverWords)

		p.do(p.host, bookings.AcceptBooking{Booking: next})
		evenAll(t, p.founder, ned, p.host, p.lead)
		now := sure(ned.BookingDetail(t.Context(), next))
		expect.Equal(t, now.State, state)
		expect.Equal(t, now.Dates, core.Range{From: p.dates.From + core.Date(slept), To: p.dates.To})
		expect.Equal(t, p.page(ned).BedGap, command.Gap{})
		nights, _ := nights.SleptBy(new(p.stay(p.lead).Fold), p.dates.To)
		expect.Equal(t, nights, slept, "the first trust's nights")
	}
}

func TestAPlannedMoveIsNeverCalledAMistake(t *testing.T) {
	p := newPlan(t)
	p.day(5)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	room, rest := live(t, p.founder, p.c, 1), core.Range{From: p.dates.From + 9, To: p.dates.To}
	p.meet()
	next := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: rest, Instead: p.booking})
	p.do(p.founder, bookings.AcceptBooking{Booking: next})
	p.do(p.lead, bookings.ConfirmBooking{Booking: next})
	shorter := bookings.ProposeChange{Booking: p.booking, Side: core.SideGuest, Dates: core.Range{From: p.dates.From, To: rest.From}}
	p.equal(p.reads(p.lead, "is moving from")[0].Do, shorter)
	var marks []string
	for _, b := range sure(p.lead.Bookings(t.Context(), bookings.BookingFilter{})) {
		marks = append(marks, b.Gap.Words()+b.Gap.Label())
	}
	expect.Equal(t, strings.Join(marks, ""), "Move planned"+"Two rooms", "scripts read the label")
	expect.Equal(t, sure(p.lead.ArrivalDetail(t.Context(), p.guest)).BedGap.Words(), "Move planned")
	page, twice := p.pack()
	expect.Contains(t, page, "Your room until "+shorter.Dates.To.Time().Format("2 January"))
	expect.Equal(t, twice, false)
	lacks := sure(p.lead.Gaps(t.Context(), arrivals.GapFilter{})).Rows[0].Lacks
	expect.Equal(t, slices.ContainsFunc(lacks, func(l arrivals.Lack) bool { return l.Label == "move planned" }), true, lacks)
	p.day(9)
	p.equal(p.reads(p.lead, "is moving from")[0].Do, bookings.MoveBooking{Booking: p.booking, To: next})
}

func TestADelayedGuestDoesNotKeepAnEmptyRoom(t *testing.T) {
	for _, nightsNeeded := range []core.Date{0, 2} {
		p := newPlan(t)
		p.change(p.lead, func(a *arrivals.ArrivalSeen) { a.Facts.At = core.LandingOn(p.dates.From + 14) })
		room, rest := live(t, p.founder, p.c, 1), core.Range{From: p.dates.From + 14 + nightsNeeded, To: p.dates.To + 14}
		p.meet()
		next := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: rest, Instead: p.booking})
		p.do(p.founder, bookings.AcceptBooking{Booking: next})
		way := p.reads(p.lead, "is moving from")[0].Do
		if nightsNeeded > 0 {
			p.equal(way, bookings.ProposeChange{Booking: p.booking, Side: core.SideGuest, Dates: core.Range{From: rest.From - nightsNeeded, To: rest.From}})
			continue
		}
		p.equal(way, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
		p.reads(p.lead, "so cancel that booking")
		p.do(p.lead, way)
		p.do(p.lead, bookings.ConfirmBooking{Booking: next})
	}
}

func TestTheNextChangeKeepsOneThatWaitsForTheCalendar(t *testing.T) {
	for _, second := range []string{"dates", "rent", "corrected dates"} {
		p := newPlan(t)
		longer := core.Range{From: p.dates.From, To: p.dates.To + 7}
		rent, dates := bookings.ProposeChange{Booking: p.booking, Week: 7000}, bookings.ProposeChange{Booking: p.booking, Dates: longer}
		changes := map[string][2]command.Command{
			"dates": {rent, dates}, "rent": {dates, rent}, "corrected dates": {rent, bookings.CorrectBooking{Booking: p.booking, Dates: longer}},
		}[second]
		agree := bookings.AnswerChange{Booking: p.booking, Agree: true}
		p.do(p.host, changes[0])
		do(t, p.lead, agree)
		p.do(p.lead, changes[1])
		p.do(p.host, agree)
		expect.Equal(t, p.stay(p.lead).Dates, longer, second)
		expect.Equal(t, p.stay(p.lead).Week, rent.Week, second)
	}
}

func TestPastHelpIsConfirmedOnTheVolunteersComputer(t *testing.T) {
	for _, mayAnswer := range []bool{true, false} {
		k := newKeeping(t, core.RoleVolunteer)
		guide := k.coordinator // at another trust
		if mayAnswer {
			guide = k.hana
		}
		tour := k.do(guide, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 6}})
		k.c.runOn(t, 4, k.everyone...)
		late := k.do(k.lead, volunteers.AskVolunteer{Offer: tour, Arrival: k.guest, At: core.InstantOf(k.c.now.AddDate(0, 0, -1))})
		if !mayAnswer {
			expect.Equal(t, k.hasTask(guide, command.TaskAnswerPairing), true)
			k.do(guide, volunteers.AcceptPairing{Pairing: late})
		}
		expect.Equal(t, k.hasTask(guide, command.TaskFinishPairing), true, mayAnswer)
	}
}

// pack returns the guest's pack, and whether the lead is warned that it shows 2 rooms at once.
func (p *plan) pack() (page string, twice bool) {
	made := sure(pack.Read(p.t.Context(), p.lead, p.guest, p.c.now))
	var text strings.Builder
	expect.NoError(p.t, made.WriteHTML(&text))
	return text.String(), slices.ContainsFunc(made.Missing(), func(x pack.Missing) bool { return x.Label == "2 rooms booked" })
}

func TestAGuestWhoHasMovedIsListedInTheirNewRoom(t *testing.T) {
	p := newPlan(t)
	p.day(5)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	next := p.bookNextRoom()
	expect.Equal(t, sure(p.lead.ArrivalDetail(t.Context(), p.guest)).Booking, p.booking)

	p.day(p.dates.Nights())
	p.do(p.founder, bookings.MarkArrived{Booking: next, On: p.dates.To - 1})
	expect.Equal(t, sure(p.lead.ArrivalDetail(t.Context(), p.guest)).Booking, next, "the first host has not recorded her departure")
	page, twice := p.pack()
	expect.Equal(t, twice, true, "she came a night early")
	expect.Contains(t, page, "Where you stayed before")
}

func TestANewNumberReachesAnotherTrustsLead(t *testing.T) {
	p := newPlan(t) // the host is the driver too
	p.do(p.host, amend.SetContact{Phone: new("07700 900101")})
	pickup := p.lift().Pairing
	p.do(p.host, volunteers.GivePhone{Pairing: pickup, Phone: "07700 900101"})
	p.do(p.lead, p.journey(p.lead).Tick(core.StepPack, core.StepDone, 0))
	p.do(p.host, amend.SetContact{Phone: new("07700 900999")})
	expect.Equal(t, p.stay(p.lead).Phone, "07700 900999")
	expect.Equal(t, p.lift().VolunteerPhone, "07700 900999")
	expect.Equal(t, p.journey(p.lead).Step(core.StepPack).Status, arrivals.StatusOpen)

	p.do(p.host, volunteers.GivePhone{Pairing: pickup, Phone: "07700 900555"})
	p.do(p.host, amend.SetContact{Phone: new("07700 900777")})
	expect.Equal(t, p.lift().VolunteerPhone, "07700 900555", "a number for this pickup only")
}

func TestAHostHearsOfAChangeToAGuestsOwnTerms(t *testing.T) {
	trust, guest := core.PaymentTerms{Payer: core.PayerTrust}, core.PaymentTerms{Payer: core.PayerGuest}
	for name, book := range map[string]func(*plan) core.ID{
		"from a list": func(p *plan) core.ID {
			p.guest = theArrival(p.t, p.lead, p.c, "RXX")
			p.do(p.lead, payment.Set{Arrival: p.guest, Terms: trust})
			return p.book(p.host, live(p.t, p.host, p.c, 0))
		},
		"from her last room": func(p *plan) core.ID {
			p.do(p.lead, payment.Set{Booking: p.booking, Terms: trust})
			p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
			return p.book(p.host, live(p.t, p.host, p.c, 0))
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlan(t)
			p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: guest})
			booking := book(p)
			tells := func(c command.Command) bool {
				p.do(p.lead, c)
				return slices.ContainsFunc(sure(p.lead.Notices(t.Context(), booking)), func(n notice.Notice) bool { return n.Key.Kind == "payer_changed" })
			}
			expect.Equal(t, tells(payment.Set{Booking: booking, Deposit: 50_00, DepositOnly: true}), false)
			expect.Equal(t, tells(payment.SetDefault{Org: "RXX", Terms: trust}), false, "the trust already pays for her")
			expect.Equal(t, tells(payment.SetDefault{Org: "RXX", Terms: guest}), false, "and still does")
			expect.Equal(t, tells(payment.Set{Booking: booking, Terms: guest}), true)
		})
	}
}

func TestAHostHearsOfANewPayer(t *testing.T) {
	p := newPlan(t)
	calls := func() []notice.Notice {
		return slices.DeleteFunc(sure(p.lead.Notices(t.Context(), core.ID{})), func(n notice.Notice) bool {
			return n.Key.Kind != "payer_changed" || n.Call == ""
		})
	}
	p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust}})
	expect.Len(t, calls(), 0)
	p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 14}})
	expect.Len(t, calls(), 1)
	p.do(p.lead, bookings.RecordNotices{{Key: calls()[0].Key, Outcome: core.NoticePhoned}})
	expect.Len(t, calls(), 0)

	p.day(3)
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, payment.Set{Booking: p.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}})
	expect.Len(t, calls(), 1)
	expect.Equal(t, strings.Contains(calls()[0].Pays, "guest"), true, calls()[0].Pays)
}

func TestAMergedVolunteerLeavesWithAllTheirRecords(t *testing.T) {
	p := newTwice(t)
	p.merge()
	p.do(p.founder, leaver.Leave{Person: p.nora})
	expect.NoError(t, p.lead.WithView(t.Context(), func(v command.View) error {
		expect.Equal(t, v.System().HasLeft(p.again, 0), true)
		return nil
	}))
}

func TestNobodyWaitsForNightsThatSomeoneElseHas(t *testing.T) {
	p := newPlan(t)
	ask := func() core.ID {
		nights := core.Range{From: p.dates.To + 7, To: p.dates.To + 35}
		return p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: nights})
	}
	first, second := ask(), ask()
	p.reads(p.host, "clash with another request")
	longer := bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: p.dates.From, To: p.dates.To + 8}}
	expect.Contains(t, cautionsFor(t, p.lead, longer), "clash with another guest’s request")
	p.do(p.host, bookings.AcceptBooking{Booking: first})
	p.reads(p.lead, "cannot be accepted")
	p.reads(p.host, "cannot be accepted")
	p.do(p.lead, bookings.ConfirmBooking{Booking: first})
	expect.Equal(t, p.reads(p.lead, "cannot be accepted")[0].Label, "Find another room")
	expect.Equal(t, p.reads(p.host, "cannot be accepted")[0].Label, "Decline")
	expect.Contains(t, sure(p.lead.BookingDetail(t.Context(), second)).Turn.Sentence(0), "someone else has booked")
	asksHost := func() bool {
		return slices.ContainsFunc(sure(p.lead.Notices(t.Context(), core.ID{})), func(n notice.Notice) bool { return n.ID == second })
	}
	expect.Equal(t, asksHost(), false)

	p.do(p.lead, bookings.CancelBooking{Booking: first, Reason: core.ReasonOther})
	p.reads(p.host, "would like to stay")
	expect.Equal(t, asksHost(), true)
}

func TestARegistrarIsAskedAboutANodeThatJoinsAgain(t *testing.T) {
	w := newLaterWorld(t)
	for _, s := range []*sqlite.Store{w.first, w.next} {
		w.do(s, members.PlaceNode{Addresses: []string{"node.example:7946"}})
		even(t, w.registrar, s)
	}
	w.do(w.registrar, members.NameNode{Device: sure(w.first.Me(t.Context())).Device})
	tasks := func() []command.Task {
		return slices.DeleteFunc(sure(w.registrar.Today(t.Context())).Tasks, func(t command.Task) bool { return t.Kind != "name_node" })
	}
	expect.Len(t, tasks(), 1)
	w.do(w.registrar, tasks()[0].Ways()[0].Do)
	expect.Len(t, tasks(), 0)
}

func TestAPrivateAddressFollowsAGuestToANewTrust(t *testing.T) {
	p := newPlan(t)
	ned := invite(t, p.founder, p.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	even(t, p.founder, ned)
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Address: "3 Quiet Close"})
	p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
	even(t, p.founder, ned)
	expect.Equal(t, slices.Collect(maps.Values(p.page(ned).Addresses)), []string{"3 Quiet Close"})
}

func TestADiscountIsProposedAgainAfterATakeOver(t *testing.T) {
	p := newPlan(t)
	p.do(p.lead, bookings.ProposeChange{Booking: p.booking, Week: 5000})
	p.do(p.host, bookings.AnswerChange{Booking: p.booking, Agree: true})
	p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RA2"})
	next := p.do(p.founder, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates, Instead: p.booking})
	p.do(p.host, bookings.AcceptBooking{Booking: next})
	evenAll(t, p.founder, p.host)
	p.do(p.host, bookings.AnswerChange{Booking: next, Agree: true})
	expect.Equal(t, sure(p.founder.BookingDetail(t.Context(), next)).Week, 5000)
}

func TestListingsThatAlreadyClashAreStillOneBed(t *testing.T) {
	p := newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.book(p.founder, p.sameRoom)
	second := p.do(p.lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: p.dates})
	p.do(p.founder, bookings.AcceptBooking{Booking: second})
	p.merge()
	p.do(p.founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	p.reads(p.lead, "This bed is listed twice")
	p.refuses(p.lead, bookings.ConfirmBooking{Booking: second}, "This bed has 2 listings")
	p.do(p.lead, bookings.WithdrawBooking{Booking: second})
	expect.Equal(t, p.listing(p.ownRoom).Blocks, []core.Block{{Range: p.dates}})
}

func TestAMoveRaisesNoAlertAboutTheOldLead(t *testing.T) {
	p := newTwice(t)
	local := p.localLead()
	even(t, p.founder, local)
	p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: core.TeamPastoral, Person: p.person(p.lead)})
	p.do(p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: sure(local.Me(t.Context())).Org})
	even(t, p.founder, local)
	for _, task := range sure(local.Today(t.Context())).Tasks {
		expect.Equal(t, strings.Contains(task.Title, "named themselves"), false, task.Title)
	}
}

func TestADriverIsNotSentToARoomThatTheGuestNoLongerNeeds(t *testing.T) {
	p := newPlan(t)
	expect.NotEqual(t, p.lift().Destination, "")
	p.do(p.lead, arrivals.Arrange{Arrival: p.guest, Gap: core.GapBed, Address: "3 Quiet Close"})
	expect.Contains(t, p.lift().Destination, "ask the lead")
}

func TestAnAddressThatCrossesWithAMoveIsSentAgain(t *testing.T) {
	p := newPlan(t)
	ned := invite(t, p.founder, p.c, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	evenAll(t, p.founder, ned, p.host)
	do(t, p.founder, arrivals.MoveArrival{Arrival: p.guest, Org: "RTP"})
	p.c.now = p.c.now.Add(time.Hour)
	do(t, p.host, amend.SetContact{Phone: new("07700 900444")})
	evenAll(t, p.founder, p.host, ned)
	expect.Equal(t, p.stay(ned).Phone, "07700 900444")
}

func TestLeadsHearOfGuestsConfirmedBeforeAMergeInWhatMayBeOneBed(t *testing.T) {
	p := newTwice(t)
	p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Reason: core.ReasonOther})
	p.book(p.founder, p.sameRoom)
	second := p.do(p.lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{theArrival(t, p.lead, p.c, "RXX")}, Dates: p.dates})
	p.do(p.founder, bookings.AcceptBooking{Booking: second})
	p.do(p.lead, bookings.ConfirmBooking{Booking: second})
	p.merge()
	p.reads(p.lead, "may be booked into the same bed")
	p.do(p.lead, bookings.CancelBooking{Booking: second, Reason: core.ReasonOther})
	for _, task := range sure(p.lead.Today(t.Context())).Tasks {
		expect.Lacks(t, task.Title, "same bed")
	}
}

func TestALeadsFirstWorkAtANewTrustStays(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	do(t, p.founder, members.ChangeRoles{Person: sure(p.lead.Me(t.Context())).Person, Org: "RTP", Roles: core.RoleLead})
	even(t, p.founder, p.lead)
	guest := theArrival(t, p.lead, p.c, "RTP")
	p.meet() // by the others' clocks, no time has passed since the change
	// They look again at what they held whenever anyone's roles change.
	p.do(p.founder, members.ChangeRoles{Person: sure(p.host.Me(t.Context())).Person, Org: "RA2", Roles: core.RoleHost})
	for _, s := range []*sqlite.Store{p.lead, p.founder} {
		_, err := s.ArrivalDetail(t.Context(), guest)
		expect.NoError(t, err)
	}
}

// bookNextRoom confirms a week with the founder, from the day that the first booking ends.
func (p *plan) bookNextRoom() core.ID {
	room := live(p.t, p.founder, p.c, 1)
	p.meet()
	next := p.do(p.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.guest}, Dates: core.Range{From: p.dates.To, To: p.dates.To + 7}})
	p.do(p.founder, bookings.AcceptBooking{Booking: next})
	p.do(p.lead, bookings.ConfirmBooking{Booking: next})
	return next
}

func TestAMoveOnTheLastDayIsNoNewsToTheHost(t *testing.T) {
	p := newPlan(t)
	next := p.bookNextRoom()
	p.day(p.dates.Nights())
	p.do(p.lead, bookings.MarkArrived{Booking: p.booking, On: p.dates.From})
	p.do(p.lead, bookings.MoveBooking{Booking: p.booking, To: next})
	for _, task := range sure(p.host.Today(t.Context())).Tasks {
		expect.Equal(t, task.Kind == command.TaskSeeBooking, false, task.Title, task.Detail)
	}
}

func TestAFlightMovesPastTheFirstBooking(t *testing.T) {
	p := newPlan(t)
	next := p.bookNextRoom()
	lands := func() core.Instant { return sure(p.founder.Plan(t.Context(), next)).Guests[0].Lands }
	expect.Equal(t, lands(), 0, "she comes from the first room")

	later := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(p.dates.To.Time().Add(10 * time.Hour)), Airport: "LHR", Nights: 7}
	p.do(p.lead, arrivals.ChangeArrival{Arrival: p.guest, Facts: later})
	expect.Equal(t, lands(), later.At)
	page, _ := p.pack()
	expect.Equal(t, strings.Contains(page, p.dates.String()), false, "the first stay")
}
