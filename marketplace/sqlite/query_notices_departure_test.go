package sqlite_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// vacated is a plan whose guest has left early, with a request for some of her nights.
type vacated struct {
	*storetest.Plan
	request bookings.RequestBooking
}

func newVacated(t *testing.T) vacated {
	p := storetest.NewPlan(t)
	next := storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.SetDay(3)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
	return vacated{p, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{next}, Dates: core.Range{From: p.Dates.From + 10, To: p.Dates.To + 10}}}
}

func (p vacated) hits(s *sqlite.Store, suggest bool) []bookings.RoomHit {
	return storetest.Must(s.FindRooms(p.T.Context(), bookings.RoomSearch{Dates: p.request.Dates, Suggest: suggest}))
}

func (p vacated) isProposed(s *sqlite.Store) bool {
	return slices.ContainsFunc(storetest.Must(s.Market(p.T.Context())).Rooms, func(r cohort.Room) bool {
		return r.ID == p.Room && slices.ContainsFunc(r.Free, core.Range{From: p.request.Dates.From, To: p.Dates.To}.Overlaps)
	})
}

const tellHostFirst = "Tell the host first"

func TestNoRequestTellsAHostThatTheirGuestHasGone(t *testing.T) {
	p := newVacated(t)
	r := p.request
	after := bookings.RequestBooking{Room: p.Room, Arrivals: r.Arrivals, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 28}}
	later := p.Do(p.Lead, after)
	p.Do(p.Host, bookings.AcceptBooking{Booking: later})
	p.WantRefused(p.Lead, bookings.ProposeChange{Booking: later, Dates: core.Range{From: p.Dates.To - 1, To: after.Dates.To}}, tellHostFirst)
	p.Do(p.Lead, bookings.CancelBooking{Booking: later, Side: core.SideGuest})

	draft := p.Do(p.Lead, bookings.DraftBooking{Room: p.Room, Arrivals: r.Arrivals, Dates: r.Dates})
	for _, c := range []command.Command{
		r, bookings.RequestBooking{Booking: draft}, bookings.BookByPhone{Request: &r}, bookings.CallHosts{Arrivals: r.Arrivals, Nights: r.Dates, Rooms: []core.ID{p.Room}},
	} {
		p.WantRefused(p.Lead, c, tellHostFirst)
	}
	p.Do(p.Founder, members.RecordOrganisation{Code: "RTK", Name: "Third Trust", Type: core.OrgTrust, ValidFrom: core.DateOf(p.Clock.Time) - 365})
	stranger := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Uma Shah", "RTK", core.RoleLead)
	storetest.ExchangeAll(t, p.Founder, stranger)
	p.WantRefused(stranger, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{storetest.AddArrival(t, stranger, p.Clock, "RTK")}, Dates: r.Dates}, tellHostFirst)
	for _, s := range []*sqlite.Store{p.Lead, stranger} {
		p.Equal(p.hits(s, false)[0].Findings.Has(rooms.Untold), true)
		expect.Len(t, p.hits(s, true), 0)
	}
	p.Equal(p.isProposed(p.Lead), false)

	p.Do(p.Lead, storetest.Must(phonecall.OpenNotice(t.Context(), p.Lead, p.Booking)).Told(core.InstantOf(p.Clock.Time)))
	p.Equal(p.hits(p.Lead, true)[0].Findings.Has(rooms.Untold), false)
	p.Equal(p.isProposed(p.Lead), true)
	p.Do(p.Lead, r)
}

func TestAnotherListingOfTheSameBedAlsoWaitsUntilTheHostIsTold(t *testing.T) {
	relist := func(p *storetest.Plan, title string) core.ID {
		room := storetest.AddRoom(p.T, p.Host, p.Clock, 0)
		p.Do(p.Host, rooms.ChangeRoom{Room: room, Facts: storetest.Must(p.Host.RoomDetail(p.T.Context(), room)).Facts, Words: &rooms.RoomWords{Title: title}})
		return room
	}
	for name, c := range map[string]struct {
		list  func(*storetest.Plan) core.ID
		waits bool
	}{
		"with the same title": {func(p *storetest.Plan) core.ID { return relist(p, "quiet double room") }, true},
		"that has been joined with it": {func(p *storetest.Plan) core.ID {
			room := relist(p, "Back bedroom")
			p.Do(p.Host, merge.KeepListing{Keep: room, Other: p.Room})
			return room
		}, true},
		"but not the host's other room": {func(p *storetest.Plan) core.ID { return relist(p, "Loft") }, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newVacated(t)
			p.Room = c.list(p.Plan)
			p.request.Room = p.Room
			isThatRoom := func(h bookings.RoomHit) bool { return h.Room == p.Room }
			hits := p.hits(p.Lead, false)
			p.Equal(hits[slices.IndexFunc(hits, isThatRoom)].Findings.Has(rooms.Untold), c.waits)
			p.Equal(slices.ContainsFunc(p.hits(p.Lead, true), isThatRoom), !c.waits)
			p.Equal(p.isProposed(p.Lead), !c.waits)
			if c.waits {
				p.WantRefused(p.Lead, p.request, tellHostFirst)
				p.request.Told = storetest.Must(phonecall.DepartureBefore(t.Context(), p.Lead, p.request)).Told
			}
			p.Do(p.Lead, p.request)
		})
	}
}

func TestAListingFromAMergedRecordAlsoWaitsUntilTheHostIsTold(t *testing.T) {
	p := newTwice(t)
	p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
	p.Booking = p.Book(p.Founder, p.sameRoom)
	p.Do(p.Founder, rooms.ChangeRoom{Room: p.ownRoom, Facts: p.listing(p.ownRoom).Facts, Words: &rooms.RoomWords{Title: "Another title"}})
	p.merge()
	next := storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.SetDay(3)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
	nights := core.Range{From: p.Dates.From + 10, To: p.Dates.To + 10}
	p.refuses(p.Lead, bookings.RequestBooking{Room: p.ownRoom, Arrivals: []core.ID{next}, Dates: nights}, tellHostFirst)
}

func TestAHostWhoIsALeadIsNotToldWhyTheirRoomIsNotProposed(t *testing.T) {
	p := newVacated(t)
	p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RXX", Roles: core.RoleHost | core.RoleLead})
	p.Equal(p.hits(p.Host, false)[0].Findings.Has(rooms.Untold), false)
	expect.Len(t, storetest.Must(p.Host.RoomDetail(t.Context(), p.Room)).Untold, 0)
	expect.Len(t, p.hits(p.Host, true), 0)
	p.Equal(p.isProposed(p.Host), false)
}

func TestTheNightsOfAGuestWhoHasGoneAreFreeIfNobodyNeedsToTellTheHost(t *testing.T) {
	p := storetest.NewPlan(t)
	p.SetDay(3)
	p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
	p.Do(p.Host, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
	expect.Len(t, storetest.Must(p.Lead.RoomDetail(t.Context(), p.Room)).Untold, 0)
}

func guestPaysInAdvance(p *storetest.Mailing) {
	p.Do(p.Lead, payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: core.WeeklyInAdvance}})
}

func guideText(p *storetest.Mailing) string {
	return textIn(storetest.Must(pack.Read(ctx, p.Lead, p.Guest, p.Clock.Time)).Document())
}

func callTasks(p *storetest.Mailing) string {
	return storetest.TaskText(p.T, p.Lead, today.Query{Kind: "telephone"})
}

func TestAnEarlyLeaverIsToldWhatSheOwes(t *testing.T) {
	p := storetest.NewMailing(t)
	bookNora(p)
	guestPaysInAdvance(p)
	leaveEarly(p)
	left := p.Dates.From + 3
	page, room := storetest.Must(p.Lead.BookingDetail(ctx, p.Booking)), storetest.Must(p.Lead.RoomDetail(ctx, p.Room))
	agreement := textIn(report.Agreement(&page, &room, report.Payment{}, "Trial", p.Clock.Time))
	expect.Contains(t, agreement, "ended on "+left.Long())
	expect.Contains(t, agreement, "The total for the stay is £42.00")
	for _, want := range []string{"Your stay that ended on " + left.DayAndMonth(), "£42 for 3 nights", "which is £56 more"} {
		expect.Contains(t, guideText(p), want)
	}
	expect.Lacks(t, guideText(p), "Nora")
	expect.Contains(t, callTasks(p), "Tell the guest too")
	next := bookings.RequestBooking{Room: p.Room, Dates: core.Range{From: left, To: left + 2}} // that call ends the task
	expect.Contains(t, storetest.Must(phonecall.DepartureBefore(ctx, p.Lead, next)).Say, "Tell the guest too")
	wantHostHearsNothing(p)
}

func TestAGuestWithNoRefundNeedsNoCall(t *testing.T) {
	p := storetest.NewMailing(t)
	bookNora(p)
	leaveEarly(p)
	expect.Contains(t, callTasks(p), checkSafe)
	expect.Lacks(t, callTasks(p), "Tell the guest too")
	expect.Contains(t, guideText(p), "You do not pay any rent for that stay")
}

func TestASharerWhoLeavesEarlyIsToldHerPart(t *testing.T) {
	p := storetest.NewMailing(t)
	moveTwoIn(p)
	guestPaysInAdvance(p)
	p.Do(p.Lead, bookings.RemoveGuest{Booking: p.Booking, Arrival: p.Guest, On: p.Dates.From + 3})
	for _, want := range []string{"Your part: ", "for 3 nights", "was due in advance"} {
		expect.Contains(t, guideText(p), want)
	}
	expect.Contains(t, callTasks(p), "Tell the guest too")
}

const checkSafe = "Check that it is safe to tell them"

func leaveEarly(p *storetest.Mailing) {
	moveInWithPack(p)
	p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
}

func wantHostHearsNothing(p *storetest.Mailing) {
	p.T.Helper()
	for _, e := range p.DueEmails() {
		expect.Lacks(p.T, e.Body, p.Booking.String()[:10])
	}
	p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), 0)
}

func tellHost(p *storetest.Mailing, by *sqlite.Store) {
	p.T.Helper()
	p.Do(by, p.WantTask(by, checkSafe)[0].Do)
}

func wantCardKeptAfter(p *storetest.Mailing, departure command.Command) {
	ctx := p.T.Context()
	p.Do(p.Lead, p.TrustPays())
	row := storetest.Must(p.Host.BookingDetail(ctx, p.Booking)).BookingRow
	payers := storetest.Must(p.Host.WhoPays(ctx, p.Booking)).Rows(payment.ToHost).Payers()
	p.Do(p.Lead, departure)
	card := storetest.Must(p.Host.Plan(ctx, p.Booking)).Untold
	p.Equal(fmt.Sprint(plural.And(card.Names), card.Payers), fmt.Sprint(row.AllGuests(), payers))
	tellHost(p, p.Lead)
	p.Equal(storetest.Must(p.Host.Plan(ctx, p.Booking)).Untold == nil, true)
}

func moveToOtherRoom(p *storetest.Mailing, from core.Date) {
	home := storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts.Home
	p.Do(p.Host, rooms.ChangeHome{Home: home, LodgerLimit: 4})
	other := p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home = home }))
	next := p.Do(p.Lead, bookings.RequestBooking{Room: other, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: from, To: p.Dates.To}, Instead: p.Booking})
	p.Do(p.Host, bookings.AcceptBooking{Booking: next})
	p.Do(p.Lead, bookings.MoveBooking{Booking: p.Booking, To: next})
	p.Do(p.Lead, bookings.ConfirmBooking{Booking: next})
}

var hostsNews = map[string]func(*storetest.Mailing){
	"a declined change is on Home, in the words of its email": func(p *storetest.Mailing) {
		p.Do(p.Host, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - 7}})
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		wantEmail(p, "we have not agreed to the change")
		p.WantTask(p.Host, "we have not agreed to the change")
		p.Wait(24 * 15)
		p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), 0)
	},
	"a new payer is on Home": func(p *storetest.Mailing) {
		p.Do(p.Lead, p.TrustPays())
		p.Do(p.Lead, guestPays(p))
		p.WantTask(p.Host, "Guest pays: £")
	},
	"a declined change does not deny a new payer": func(p *storetest.Mailing) {
		p.Do(p.Host, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - 7}})
		p.Do(p.Lead, bookings.AnswerChange{Booking: p.Booking})
		p.Do(p.Lead, p.TrustPays())
		p.Do(p.Lead, guestPays(p))
		p.WantTask(p.Host, "We have changed who pays")
		p.WantTask(p.Host, "The dates and weekly rent stay as they were.")
	},
	"a new payer is news after the stay has finished": func(p *storetest.Mailing) {
		p.Do(p.Lead, guestPays(p))
		moveInWithPack(p)
		p.SetDay(28)
		p.Do(p.Host, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.To})
		p.SetDay(50)
		p.Do(p.Lead, p.TrustPays())
		p.WantTask(p.Host, "The guest may already have paid you")
		expect.Contains(p.T, sendDueEmails(p), "We have changed who pays")
	},
	"so is a backdated default, but not one for later guests": func(p *storetest.Mailing) {
		usually := func(payer core.Payer, from core.Date) {
			p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: payer}, From: from})
		}
		usually(core.PayerGuest, p.Dates.From)
		moveInWithPack(p)
		p.SetDay(28)
		p.Do(p.Host, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.To})
		p.SetDay(50)
		usually(core.PayerTrust, p.Dates.To)
		wantHostHearsNothing(p)
		usually(core.PayerTrust, p.Dates.From)
		usually(core.PayerGuest, p.Dates.From) // it was a slip
		wantHostHearsNothing(p)
		usually(core.PayerTrust, p.Dates.From)
		p.WantTask(p.Host, "The guest may already have paid you")
		expect.Contains(p.T, sendDueEmails(p), "We have changed who pays")
	},
	"an expired request is on Home until the host is asked again": func(p *storetest.Mailing) {
		p.RequestNext()
		p.Wait(24 * 6)
		p.WantTask(p.Host, "We did not record an answer in time")
		p.Do(p.Lead, p.WantTask(p.Lead, "has expired")[0].Do)
		p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), 0)
	},
	"a cancelled pickup is on Home until its day": func(p *storetest.Mailing) {
		p.Do(p.Lead, volunteers.TakeBackPairing{Pairing: p.Lift().Pairing})
		p.SetDay(-1)
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 1)
		p.SetDay(2)
		p.Equal(p.CountTasks(p.Host, command.TaskSeePairing), 0)
	},
	"a host's own cancellation is not on Home": func(p *storetest.Mailing) {
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking})
		p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), 0)
	},
	"a landing after the first night is news, although another bed is arranged": func(p *storetest.Mailing) {
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.From - 1, To: p.Dates.From + 5}})
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 2 * 24 * 3600 })
		expect.Contains(p.T, noticeStates(p, p.Booking), "Flight change")
		wantComing(p, p.Host, "The room is still booked from")
	},
	"a move to the host's other room is not a cancellation": func(p *storetest.Mailing) {
		moveToOtherRoom(p, p.Dates.From)
		expect.Lacks(p.T, sendDueEmails(p), "will not be staying")
		p.WantTask(p.Host, "A new booking for the same guest replaces this one")
	},
	"nor is it an early departure": func(p *storetest.Mailing) {
		moveInWithPack(p)
		moveToOtherRoom(p, p.Dates.From+3)
		expect.Lacks(p.T, noticeStates(p, p.Booking), "Early departure")
	},
	"an early departure reaches Home once a lead has told the host": func(p *storetest.Mailing) {
		leaveEarly(p)
		wantHostHearsNothing(p)
		p.WantTask(p.Lead, "Its total rent is £")
		p.WantTask(p.Lead, "you may need to repay")
		expect.Contains(p.T, fmt.Sprint(storetest.Must(thanks.Host(p.T.Context(), p.Founder, p.Booking)).Warnings), "left early")
		tellHost(p, p.Lead)
		wantSilence(p)
		p.WantTask(p.Host, "This stay ended on "+(p.Dates.From+3).Long())

		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3, Reason: core.ReasonFoundOwnHome})
		wantSilence(p)
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 2})
		wantHostHearsNothing(p)
		p.WantTask(p.Lead, checkSafe)
	},
	"the stay's card waits for the same call": func(p *storetest.Mailing) {
		moveInWithPack(p)
		wantCardKeptAfter(p, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
	},
	"so does a shared stay's": func(p *storetest.Mailing) {
		moveTwoIn(p)
		wantCardKeptAfter(p, bookings.RemoveGuest{Booking: p.Booking, Arrival: p.Guest, On: p.Dates.From + 3})
	},
	"rent to repay waits for the same call": func(p *storetest.Mailing) {
		p.Do(p.Lead, p.TrustPays())
		moveInWithPack(p)
		p.SetDay(27)
		p.Do(p.Lead, storetest.Must(p.Lead.PaymentBooks(p.T.Context(), "RXX")).List(p.Dates.From))
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		untold := func() int {
			rent := storetest.Must(p.Host.HostRent(p.T.Context(), p.Person(p.Host)))
			return len(rent) - len(rent.Told())
		}
		p.Equal(untold(), 1)
		tellHost(p, p.Lead)
		p.Equal(untold(), 0)
	},
	"a call with later news still gives the rent that is due": func(p *storetest.Mailing) {
		p.Do(p.Lead, guestPays(p))
		leaveEarly(p)
		p.Do(p.Lead, p.TrustPays())
		p.WantTask(p.Lead, "earlier than booked. Its total rent is £")
	},
	"time does not make it safe": func(p *storetest.Mailing) {
		leaveEarly(p)
		p.SetDay(60)
		p.WantTask(p.Lead, checkSafe)
		p.SetDay(90)
		p.Equal(p.CountTasks(p.Lead, "telephone"), 0)
		p.Do(p.Lead, bookings.CorrectBooking{Booking: p.Booking, Dates: core.Range{From: p.Dates.From + 1, To: p.Dates.From + 3}})
		wantHostHearsNothing(p)
		tellHost(p, p.Lead)
		p.WantTask(p.Host, "We have corrected our record")
	},
	"a host who recorded the departure needs no call": func(p *storetest.Mailing) {
		moveInWithPack(p)
		p.Do(p.Host, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		wantSilence(p)
	},
	"a sharer's departure waits too": func(p *storetest.Mailing) {
		moveTwoIn(p)
		p.Do(p.Lead, bookings.RemoveGuest{Booking: p.Booking, Arrival: p.Guest, On: p.Dates.From + 3})
		wantHostHearsNothing(p)
		tellHost(p, p.Lead)
		p.WantTask(p.Host, "One of your guests left")
		p.WantTask(p.Host, "has left ("+storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Title+")")
	},
	"a stopped host is left to a coordinator": func(p *storetest.Mailing) {
		leaveEarly(p)
		p.Do(p.Founder, safety.StopPlacements{Subject: p.Person(p.Host)})
		wantHostHearsNothing(p)
		p.WantTask(p.Lead, "Before you contact them, ask a coordinator")
		p.WantTask(p.Founder, checkSafe)
	},
	"upgrading neither announces a departure nor adds a call": func(p *storetest.Mailing) {
		leaveEarly(p)
		upgradeStores(p)
		expect.NoError(p.T, sqlite.UpgradeNow(p.T.Context(), p.Host))
		wantSilence(p)
		wantHostHearsNothing(p)
	},
}

func TestHostsNews(t *testing.T) {
	for name, story := range hostsNews {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			story(storetest.NewMailing(t))
		})
	}
}

func TestAHostWhoIsALeadCannotTellThemselvesOfADeparture(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	p := &storetest.Plan{T: t}
	storetest.Do(t, h.lead, bookings.MarkLeft{Booking: h.booking})
	h.share()
	told := p.WantTask(h.coordinator, checkSafe)[0].Do
	storetest.Do(t, h.host, told)
	h.share()
	expect.Len(t, storetest.Must(h.host.Notices(t.Context(), h.booking)), 0)
	for _, task := range storetest.Must(h.host.Today(t.Context())).Tasks {
		t.Log(task.Title, task.Detail)
		expect.NotEqual(t, task.About, h.booking, task.Title)
		expect.NotEqual(t, task.Kind, command.TaskPlaceArrival, task.Title)
	}
	p.Equal(p.CountTasks(h.lead, command.TaskPlaceArrival), 1)

	storetest.Do(t, h.lead, p.WantTask(h.lead, checkSafe)[0].Do)
	h.share()
	p.WantTask(h.host, "This stay ended on")
}
