package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// listBooking gives the page a booking of Sam's room for Ada.
func (h *home) listBooking(state core.BookingState) *today.Booking {
	h.Bookings = append(h.Bookings, today.Booking{
		ID: someID, Arrival: h.ada, Host: h.sam.Person, HostOrg: "RA2", GuestOrg: "RXX",
		State: state, Dates: fortnight, Deadline: at(5, 9),
	})
	return &h.Bookings[len(h.Bookings)-1]
}

func TestARequestSaysWhoMustAnswerAndByWhen(t *testing.T) {
	var b *today.Booking
	managed := func(h *home) { h.reader, b.Host = h.maya, core.ID{} }
	checkHome(t, func(h *home) { h.reader, b = h.sam, h.listBooking(core.StateRequested) }, homeCases{
		{"the host", asIs, "stay in your room … The trust pays the host £140.00 … by 20 January … will expire"},
		{"during their turn", func(h *home) { h.row.TurnEnds = at(1, 9) }, "by 16 January … another host may also be asked"},
		{"after their turn", func(h *home) { h.row.TurnEnds = morning }, "You can still accept"},
		{"a host without Settle", managed, "Sam does not use Settle"},
		{"a host who has joined", func(h *home) {
			managed(h)
			h.room = &core.Room{Owner: h.sam.Person}
		}, "Sam has joined Settle"},
		{"the lead's own unclaimed room", func(h *home) {
			managed(h)
			h.room = &core.Room{Owner: h.maya.Person}
		}, "would like to stay … never Settle"},
		{"taken nights, for the host", func(*home) { b.Overtaken = true }, "cannot be accepted … [Decline]"},
		{"taken nights, for the lead", func(h *home) {
			h.reader, b.Overtaken = h.ruth, true
		}, "[Withdraw request] … never [Decline]"},
		{"a bed listed twice", func(h *home) {
			h.Twins = []today.Twin{{Booking: b.ID, SameBed: true}}
		}, "is listed twice … never would like to stay"},
		{"a bed with 2 titles", func(h *home) {
			h.Twins, h.titles = []today.Twin{{Booking: b.ID, Other: otherID, SameBed: true}}, map[core.ID]string{otherID: "Loft"}
		}, "is also listed as “Loft”"},
		{"a guest imported twice", func(h *home) { h.Twins = []today.Twin{{SameGuest: true}} }, "Ada has 2 arrival records"},
	})
}

func TestAcceptancesToConfirm(t *testing.T) {
	accepted := func(n int) func(*home) {
		return func(h *home) {
			for range n {
				h.listBooking(core.StateAccepted).InCall = true
			}
		}
	}
	checkHome(t, asIs, homeCases{
		{"3 are confirmed one by one", accepted(3), "Sam has accepted … never all at once"},
		{"4 can be confirmed together", accepted(4), "accepted 4 room requests"},
		{"an unapproved host", func(h *home) { h.listBooking(core.StateAccepted).ID = h.book() }, "has not been approved"},
	})
}

func TestAConsentThatWaitsForAnotherComputer(t *testing.T) {
	start := func(h *home) {
		h.reader, h.room, h.whole = h.sam, &core.Room{}, &core.Booking{}
		b := h.listBooking(core.StateRequested)
		b.PendingAt, b.Deadline = at(0, 8), 0
	}
	checkHome(t, start, homeCases{
		{"under a day", asIs, nothing},
		{"a removed computer", func(h *home) { h.keeper.Revoked = true }, "has been removed … Your Settle registrar"},
		{"their own computer, today", func(h *home) {
			h.keeper.Hosts, h.query.Urgent = true, true
		}, "Open Settle on your other computer"},
		{"a room that has gone", func(h *home) { h.keeper.Revoked, h.room = true, nil }, nothing},
	})
}

func TestAConfirmedStay(t *testing.T) {
	var b *today.Booking
	checkHome(t, func(h *home) { h.reader, b = h.sam, h.listBooking(core.StateConfirmed) }, homeCases{
		{"all is well", asIs, nothing},
		{"a new rent", func(*home) { b.Changes = []today.Change{{By: core.SideGuest, Dates: fortnight, Week: 9000}} }, "changed to £90"},
		{"new dates", func(h *home) {
			h.Bookings[0].Changes = []today.Change{{By: core.SideGuest, Dates: h.w.Stay(36, 7)}}
		}, "changed to 20 February"},
		{"a suspended room", func(h *home) {
			b.Suspended, h.room = true, &core.Room{}
		}, "is suspended, but Ada is booked … Reason:"},
		{"an address that is on its way", func(h *home) {
			h.reader, h.unread, b.HasHome, b.Dates = h.ruth, notice.UnreadableNotArrived, true, h.w.Stay(2, 7)
		}, "have not reached this computer"},
		{"the host accepted it", func(h *home) {
			h.sam.Do(amend.SetContact{LeadsAnswer: core.SwitchOff})
			b.ID = h.book()
		}, nothing},
	})
}

func TestNewsOfABookingGoesToTheOtherSide(t *testing.T) {
	var b *today.Booking
	cancelled := func(h *home) {
		b = h.listBooking(core.StateCancelled)
		b.ID, b.NewsAt = h.book(), morning
		h.ruth.Do(bookings.CancelBooking{Booking: b.ID, Reason: core.ReasonPlansChanged})
	}
	asManager := func(h *home) { h.reader, b.Host = h.w.Join("Hal", "RA2", core.RoleLead), core.ID{} }
	checkHome(t, cancelled, homeCases{
		{"the lead who cancelled", asIs, nothing},
		{"a lead who manages the room", asManager, "Ada: Ruth cancelled"},
		{"the host, without a notice", asSam, nothing},
		{"the host", func(h *home) {
			room, _ := h.Booking(b.ID)
			h.reader, h.News = h.sam, newsOfCancelling(b.ID, room.ID)
		}, "Your booking has been cancelled (Ada) … will not be staying"},
		{"after 14 days", func(h *home) {
			asManager(h)
			b.NewsAt = at(-14, 9)
		}, nothing},
		{"one guest has left", func(h *home) {
			b.ID = h.share()
			asManager(h)
			h.ruth.Do(bookings.RemoveGuest{Booking: b.ID, Arrival: h.ada})
		}, "is now for Bea … dates and rent have not changed"},
	})
}

// newsOfCancelling takes a zero room for a pairing.
func newsOfCancelling(id, room core.ID) map[core.ID][]notice.Notice {
	cancelled := notice.Agreement{ID: id, Room: room, Own: true, Stage: notice.Cancelled, Since: morning, Dates: fortnight}
	return map[core.ID][]notice.Notice{id: notice.Of([]notice.Agreement{cancelled}, morning)}
}

// share books Ada and Bea into one room.
func (h *home) share() core.ID {
	room := h.sam.Room(func(c *rooms.ListRoom) { c.Facts.Guests = 2 })
	bea := h.ruth.Arrival(func(c *arrivals.RecordArrival) { c.Personal = core.Personal{Given: "Bea", Family: "Lodger"} })
	id := h.ruth.Do(bookings.RequestBooking{Room: room, Arrivals: []core.ID{h.ada, bea}, Dates: fortnight}).Began[0]
	h.sam.Do(bookings.AcceptBooking{Booking: id})
	h.ruth.Do(bookings.ConfirmBooking{Booking: id})
	return id
}

func TestWhenAHostIsAskedToCheckTheRightToRent(t *testing.T) {
	var b *today.Booking
	start := func(h *home) {
		h.reader, b = h.sam, h.listBooking(core.StateConfirmed)
		b.ID, b.NeedsCheck = h.book(), true
		h.w.AdvanceTo(fortnight.From - 5)
	}
	checkHome(t, start, homeCases{
		{"shortly before", asIs, "Check Ada’s right to rent before … You must check"},
		{"before the name can be read", func(h *home) { h.nameless = true }, "Check your guest’s right to rent"},
		{"too early to count", func(h *home) { h.w.SetNow(morning.Time()) }, nothing},
		{"on the day", func(h *home) { h.w.AdvanceTo(fortnight.From) }, "today, before they move in"},
		{"just checked", func(h *home) { b.OldestCheck = h.w.Today() }, nothing},
		{"a lead who stands in", func(h *home) { h.reader, b.Host = h.maya, core.ID{} }, "The host must check"},
	})
}

func TestAnExpiredRequestCanBeSentAgain(t *testing.T) {
	expire := func(h *home, id core.ID, help bool) {
		h.Expired = []today.ExpiredRequest{{ID: id, Arrival: h.ada, Person: h.sam.Person, IsPairing: help}}
		h.w.AdvanceTo(friday + 20)
	}
	checkHome(t, asIs, homeCases{
		{"a room", func(h *home) {
			expire(h, h.ruth.Request(h.sam.Room(), h.ada, fortnight), false)
		}, "Sam did not answer … [Ask again][Find another room]"},
		{"a pickup", func(h *home) {
			expire(h, h.ruth.Ask(h.sam.Offer(), h.ada), true)
		}, "meet Ada at the airport … [Find another volunteer]"},
		{"a room that has gone", func(h *home) { expire(h, someID, false) }, "has expired … never ["},
	})
}

func TestAPhoneCallSaysWhoToRing(t *testing.T) {
	var a *notice.Agreement
	start := func(h *home) {
		a = &notice.Agreement{Person: h.sam.Person, Org: "RA2", Help: core.OfferBuddy}
		h.reader, h.CallSheet = h.maya, []notice.Notice{{Agreement: a, Call: "They have not answered yet."}}
	}
	checkHome(t, start, homeCases{
		{"no number", asIs, "Please phone Sam about helping Bea. … No phone number recorded"},
		{"a stopped volunteer", func(*home) { a.ForCoordinator = true }, "Ask a coordinator to contact Sam"},
		{"a room that cannot be read", func(*home) { a.Room = someID }, "Please phone the host or volunteer"},
	})
}

func TestWhoGetsABookingsTasks(t *testing.T) {
	c := newColleagues(t)
	now, bothSides := c.Instant(), []string{"guest's lead", "host"}
	type row = today.Booking
	change := func(by core.Side) []today.Change { return []today.Change{{By: by, Deadline: now + 1}} }
	for name, x := range map[string]struct {
		state  core.BookingState
		inDays int
		edit   func(*row)
		want   []string
	}{
		"a request":                   {core.StateRequested, 40, func(*row) {}, tasksFor(command.TaskAnswerRequest, "host")},
		"for a room without a host":   {core.StateRequested, 40, func(b *row) { b.Host = core.ID{} }, tasksFor(command.TaskAnswerRequest, "host's lead")},
		"a request that has expired":  {core.StateRequested, 40, func(b *row) { b.Deadline = now - 1 }, nil},
		"accepted":                    {core.StateAccepted, 40, func(*row) {}, tasksFor(command.TaskConfirmBooking, "guest's lead")},
		"accepted, then suspended":    {core.StateAccepted, 40, func(b *row) { b.Suspended = true }, nil},
		"accepted by a host who left": {core.StateAccepted, 40, func(b *row) { b.HostLeft = true }, nil},
		"not confirmed in time":       {core.StateAccepted, 40, func(b *row) { b.Deadline, b.Held = now-1, true }, tasksFor(command.TaskReleaseNights, "host")},
		"double-booked":               {core.StateConflict, 40, func(*row) {}, tasksFor(command.TaskConflict, bothSides...)},
		"the lead proposes a change":  {core.StateConfirmed, 40, func(b *row) { b.Changes = change(core.SideGuest) }, tasksFor(command.TaskAnswerChange, "host")},
		"the host proposes a change":  {core.StateConfirmed, 40, func(b *row) { b.Changes = change(core.SideHost) }, tasksFor(command.TaskAnswerChange, "guest's lead")},
		"right to rent, 28 days":      {core.StateConfirmed, 28, func(b *row) { b.NeedsCheck = true }, tasksFor(command.TaskRightToRent, "host")},
		"too early for that check":    {core.StateConfirmed, 29, func(b *row) { b.NeedsCheck = true }, nil},
		"no address yet":              {core.StateConfirmed, 2, func(b *row) { b.HasHome = true }, tasksFor(command.TaskAwaitAddress, "guest's lead")},
		"due today":                   {core.StateConfirmed, 0, func(*row) {}, nil},
		"due yesterday":               {core.StateConfirmed, -1, func(*row) {}, tasksFor(command.TaskMarkArrived, bothSides...)},
		"due to leave tomorrow":       {core.StateArrived, -27, func(b *row) { b.ArrivedOn = b.Dates.From }, nil},
		"due to leave today":          {core.StateArrived, -28, func(b *row) { b.ArrivedOn = b.Dates.From }, tasksFor(command.TaskMarkLeft, bothSides...)},
	} {
		t.Run(name, func(t *testing.T) {
			b := row{ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: x.state, Dates: c.Stay(x.inDays, 28), Deadline: now + 1}
			x.edit(&b)
			expect.Equal(t, c.whose(today.Rows{Bookings: []row{b}}), x.want)
		})
	}
}
