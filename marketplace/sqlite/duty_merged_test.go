package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// oneBed books the guest into the duplicate's listing, and then declares the two listings to be one bed.
func oneBed(t *testing.T) (p *twice, booking core.ID) {
	p = newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	booking = p.Book(p.Founder, p.sameRoom)
	p.merge()
	p.Do(p.Founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	return p, booking
}

func TestAHostCanKeepTheListingThatWasImportedForThem(t *testing.T) {
	p := newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Do(p.Founder, merge.Merge{Keep: storetest.Must(p.Host.Me(t.Context())).Person, Duplicate: p.again})
	laptop := anotherLaptop(p.Plan)
	asked := p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
	storetest.Exchange(t, p.Founder, laptop)
	storetest.Do(t, laptop, merge.KeepListing{Keep: p.sameRoom, Other: p.Room})
	p.Do(p.Host, bookings.AcceptBooking{Booking: asked}) // before hearing of that
	storetest.Exchange(t, p.Founder, laptop)
	expect.Len(t, p.listing(p.sameRoom).Blocks, 1)
}

func TestTwoListingsOfOneBedShareACalendar(t *testing.T) {
	p, booking := oneBed(t)
	expect.Equal(t, p.listing(p.sameRoom).Facts.Home, p.listing(p.ownRoom).Facts.Home)
	expect.Len(t, p.AccessLog("merge"), 1)
	longer := core.Range{From: p.Dates.From, To: p.Dates.To + 14}
	p.Do(p.Lead, bookings.ProposeChange{Booking: booking, Dates: longer})
	p.Do(p.Founder, bookings.AnswerChange{Booking: booking, Agree: true})
	expect.Equal(t, p.listing(p.ownRoom).Blocks, []core.Block{{Range: longer}})

	next := bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: core.Range{From: longer.To, To: longer.To + 28}}
	p.Do(p.Founder, bookings.AcceptBooking{Booking: p.Do(p.Lead, next)})
	p.refuses(p.Lead, bookings.ProposeChange{Booking: booking, Dates: core.Range{From: longer.From, To: longer.To + 1}}, "This bed has 2 listings")

	p.Do(p.Lead, bookings.CancelBooking{Booking: booking, Reason: core.ReasonOther})
	expect.Len(t, p.listing(p.ownRoom).Blocks, 0)
}

// promiseBedTwice has a lead who is offline agree to a longer stay, while the other listing accepts a second guest.
func (p *twice) promiseBedTwice(booking core.ID, local *sqlite.Store) (second core.ID) {
	t, extra := p.T, core.Range{From: p.Dates.To, To: p.Dates.To + 14}
	p.Do(p.Lead, bookings.ProposeChange{Booking: booking, Dates: core.Range{From: p.Dates.From, To: extra.To}})
	storetest.Exchange(t, p.Founder, local)
	storetest.Do(t, local, bookings.AnswerChange{Booking: booking, Agree: true})
	second = p.Do(p.Lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: extra})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: second})
	storetest.ExchangeAll(t, p.Founder, local, p.Lead)
	return second
}

func TestTheKeeperRefusesNightsThatTheOtherListingHasTaken(t *testing.T) {
	p, booking := oneBed(t)
	second := p.promiseBedTwice(booking, p.localLead())
	first := storetest.Must(p.Lead.BookingDetail(t.Context(), booking))
	expect.Equal(t, first.Dates, p.Dates)
	expect.Equal(t, first.Fold.Changes[0].State, core.ChangeNotFree)
	expect.Len(t, p.listing(p.sameRoom).Blocks, 0)
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: second})
}

func TestTheKeeperRefusesAGuestWhoWasAcceptedOfflineInTheOtherListing(t *testing.T) {
	p := newTwice(t)
	local := p.localLead()
	ask := func(room core.ID) core.ID {
		return p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: p.Dates})
	}
	first, second := ask(p.ownRoom), ask(p.sameRoom)
	storetest.Exchange(t, p.Founder, local)
	storetest.Do(t, local, bookings.AcceptBooking{Booking: second})
	p.merge()
	p.Do(p.Founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: first})
	storetest.ExchangeAll(t, p.Founder, local, p.Lead)
	expect.Equal(t, storetest.Must(p.Lead.BookingDetail(t.Context(), second)).State, core.StateDeclined)
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: first})
}

func TestLeadsHearOfTwoGuestsInAMergedBed(t *testing.T) {
	p, booking := oneBed(t)
	local := p.localLead()
	storetest.Exchange(t, p.Founder, local)
	p.Do(p.Founder, rooms.HandKeeper{Room: p.sameRoom, To: storetest.Must(local.Me(t.Context())).Device})
	second := p.promiseBedTwice(booking, local)
	p.WantTask(p.Lead, "This bed is listed twice")
	p.refuses(p.Lead, bookings.ConfirmBooking{Booking: second}, "This bed has 2 listings")
}

func TestListingsThatMayBeOneBedAreNotBothSuggested(t *testing.T) {
	p := newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	second := []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}
	p.merge()
	isDoubted := func(r cohort.Room) bool { return slices.ContainsFunc(r.MaybeTaken, p.Dates.Overlaps) }
	expect.Equal(t, slices.ContainsFunc(storetest.Must(p.Lead.Market(t.Context())).Rooms, isDoubted), true)
	suggested := func() bool {
		hits := storetest.Must(p.Lead.FindRooms(t.Context(), bookings.RoomSearch{For: second, Dates: p.Dates, Suggest: true}))
		return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Room == p.ownRoom })
	}
	expect.Equal(t, suggested(), true)
	p.Book(p.Founder, p.sameRoom)
	expect.Equal(t, suggested(), false)
	expect.Equal(t, p.listing(p.ownRoom).MaybeTaken, []core.Range{p.Dates})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: p.Do(p.Lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: second, Dates: p.Dates})})
	p.WantTask(p.Lead, "may be the same bed")
	p.undo()
	expect.Len(t, p.listing(p.ownRoom).MaybeTaken, 0)
}

func TestAMergeLeavesOneHomeAtAnAddress(t *testing.T) {
	p := &twice{Plan: storetest.NewPlan(t)}
	importSignUps(p.Plan, firstSignUp)
	own := roomAt(p.Plan, "4 Invented")
	// Under a similar name, the import would notice the second listing.
	importSignUps(p.Plan, strings.NewReplacer("Rose Cottage", "4 INVENTED ROAD", "Nora Meadows", "Ellie Meadows").Replace(secondSignUp))
	other := roomAt(p.Plan, "4 INVENTED")
	p.nora, p.again = own.Owner, other.Owner
	p.Do(p.Founder, safety.Approve{People: []core.ID{p.again}, Checks: safety.CheckIdentity | safety.CheckHome | safety.CheckHousehold | safety.CheckReference})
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
	local, away := p.localLead(), []core.Range{p.Dates}
	p.Do(p.Founder, volunteers.DescribeVolunteer{Person: p.again, Profile: volunteers.VolunteerProfile{Away: away}})
	p.Do(p.Founder, members.ChangeRoles{Person: p.again, Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer})
	storetest.Exchange(t, p.Founder, local)
	for _, s := range []*sqlite.Store{p.Founder, p.Lead, local} {
		expect.NoError(t, s.WithView(t.Context(), func(v command.View) error {
			expect.Equal(t, storetest.Must(members.ContactOf(v, p.again)).Phone, "07700 900102")
			expect.Equal(t, storetest.Must(volunteers.VolunteerOf(v, p.again)).Away, away)
			return nil
		}))
	}
}

func TestListingsThatAlreadyClashAreStillOneBed(t *testing.T) {
	p := newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Book(p.Founder, p.sameRoom)
	second := p.Do(p.Lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: p.Dates})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: second})
	p.merge()
	p.Do(p.Founder, merge.KeepListing{Keep: p.ownRoom, Other: p.sameRoom})
	p.WantTask(p.Lead, "This bed is listed twice")
	p.refuses(p.Lead, bookings.ConfirmBooking{Booking: second}, "This bed has 2 listings")
	p.Do(p.Lead, bookings.WithdrawBooking{Booking: second})
	expect.Equal(t, p.listing(p.ownRoom).Blocks, []core.Block{{Range: p.Dates}})
}

func TestLeadsHearOfGuestsConfirmedBeforeAMergeInWhatMayBeOneBed(t *testing.T) {
	p := newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Book(p.Founder, p.sameRoom)
	second := p.Do(p.Lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: p.Dates})
	p.Do(p.Founder, bookings.AcceptBooking{Booking: second})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: second})
	p.merge()
	p.WantTask(p.Lead, "may be booked into the same bed")
	p.Do(p.Lead, bookings.CancelBooking{Booking: second, Reason: core.ReasonOther})
	for _, task := range storetest.Must(p.Lead.Today(t.Context())).Tasks {
		expect.Lacks(t, task.Title, "same bed")
	}
}
