package sqlite_test

import (
	"slices"
	"strings"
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
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func anotherLaptop(p *storetest.Plan) *sqlite.Store {
	cluster := stores{p.T, sqlite.Options{Now: p.Clock.Now}}
	return cluster.Join(p.Founder, members.InvitePerson{Person: storetest.Must(p.Host.Me(p.T.Context())).Person}).(*sqlite.Store)
}

var plans = map[string]func(*storetest.Plan){
	"an early guest's bed is offered to nobody else": func(p *storetest.Plan) {
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 33)
		p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking})
		before := core.Range{From: p.Dates.From - 2, To: p.Dates.From}
		p.Equal(len(storetest.Must(p.Lead.FindRooms(p.T.Context(), bookings.RoomSearch{Dates: before, Limit: 9}))), 0)
		_, err := p.Lead.Do(p.T.Context(), bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")}, Dates: before})
		p.Equal(core.CodeOf(err), core.NotFree)
	},
	"an early guest who moves before her first night has left": func(p *storetest.Plan) {
		p.SetDay(-2)
		p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking})
		p.SetDay(-1)
		p.Dates.From--
		room := storetest.AddRoom(p.T, p.Host, p.Clock, 1)
		p.Share()
		other := p.Do(p.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates, Instead: p.Booking})
		p.Do(p.Host, bookings.AcceptBooking{Booking: other})
		p.Do(p.Lead, bookings.MoveBooking{Booking: p.Booking, To: other})
		p.Equal(p.Stay(p.Lead).LeftOn, p.Dates.From)
		p.Equal(storetest.Must(p.Lead.FindRooms(p.T.Context(), bookings.RoomSearch{Dates: p.Dates, Limit: 9}))[0].Room, p.Room)
	},
	"a search is for the usual stay if no number of nights is recorded": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.SetDay(-3)
		search, _ := p.WantTask(p.Lead, "has no bed")[0].Do.(bookings.RequestBooking)
		p.Equal(search.Dates.Nights(), core.UsualNights)
	},
	"a task and a cohort seek the same nights after a short booking is lost": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Dates.To = p.Dates.From + 14
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Book(p.Host, p.Room), Reason: core.ReasonHostUnwell})
		search, _ := p.WantTask(p.Lead, "cancelled")[0].Do.(bookings.RequestBooking)
		p.Equal(search.Dates, p.Dates)
		expect.Equal(p.T, storetest.Must(p.Lead.Market(p.T.Context())).People[0].Missing, []core.Range{p.Dates})
	},
	"a hotel for the first night leaves a task if no number of nights is recorded": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.Nights = 0 })
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{From: p.Dates.From, To: p.Dates.From + 1}})
		for _, day := range []int{-3, 0, 2} {
			p.SetDay(day)
			p.WantTask(p.Lead, "has no home recorded from "+(p.Dates.From+1).Long())
		}
		p.Do(p.Lead, arrivals.RecordOwnHome{Arrival: p.Guest})
		p.Equal(p.CountTasks(p.Lead, "no_next_home"), 0)
	},
	"a withdrawal that crosses a confirmation is a task for the leads": func(p *storetest.Plan) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		hostsNews := p.CountTasks(p.Host, command.TaskSeeBooking)
		storetest.Do(p.T, colleague, bookings.WithdrawBooking{Booking: p.Booking})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Share()
		p.Equal(p.Stay(p.Lead).State, core.StateConfirmed)
		p.WantTask(colleague, "Lea Osei tried to withdraw the request")
		p.WantTask(p.Lead, "is still confirmed")
		p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), hostsNews)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.Equal(p.CountTasks(p.Lead, command.TaskSeeBooking), 0)
	},
	"a late withdrawal does not hide a change of guests from the host": func(p *storetest.Plan) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		twin := p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) {
			l.Facts.Home, l.Facts.Guests = storetest.Must(p.Host.RoomDetail(p.T.Context(), p.Room)).Facts.Home, 2
		}))
		sharer := storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: twin, Arrivals: []core.ID{p.Guest, sharer}, Dates: p.Dates})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		before := p.CountTasks(p.Host, command.TaskSeeBooking)
		p.Do(p.Lead, bookings.RemoveGuest{Booking: p.Booking, Arrival: sharer})
		storetest.Do(p.T, colleague, bookings.WithdrawBooking{Booking: p.Booking})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Share()
		p.WantTask(p.Lead, "is still confirmed")
		p.Equal(p.CountTasks(p.Host, command.TaskSeeBooking), before+1)
	},
	"a late withdrawal does not hide an undone arrival from the host": func(p *storetest.Plan) {
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		p.SetDay(0)
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		storetest.Do(p.T, colleague, bookings.WithdrawBooking{Booking: p.Booking})
		p.Share()
		p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking})
		p.Do(p.Lead, bookings.UndoArrival{Booking: p.Booking})
		storetest.Exchange(p.T, p.Founder, colleague)
		p.Share()
		p.WantTask(p.Lead, "is still confirmed")
		p.WantTask(p.Host, "If this is wrong, open the booking")
	},
	"older dates that overwrite newer ones are a task": func(p *storetest.Plan) {
		laptop, longer := anotherLaptop(p), core.Range{From: p.Dates.From, To: p.Dates.To + 7}
		colleague := storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Lea Osei", "RXX", core.RoleLead)
		agree := bookings.AnswerChange{Booking: p.Booking, Agree: true}
		storetest.ExchangeAll(p.T, p.Founder, colleague, laptop)
		p.Do(colleague, bookings.ProposeChange{Booking: p.Booking, Dates: core.Range{From: p.Dates.From, To: p.Dates.To - 7}})
		storetest.Exchange(p.T, colleague, laptop)
		p.Do(laptop, agree)
		p.Do(p.Lead, bookings.ProposeChange{Booking: p.Booking, Dates: longer})
		p.Do(p.Host, agree)
		p.HearFrom(laptop)
		p.Do(p.Lead, p.WantTask(p.Lead, "The newer one was "+longer.String())[0].Do)
		p.Do(p.Host, agree)
		p.Equal(p.Stay(p.Lead).Dates, longer)
		p.Equal(p.Page(p.Lead).BedGap, command.Gap{})
	},
	"nights that were blocked offline are a task at every stage, until the room is kept": func(p *storetest.Plan) {
		laptop := anotherLaptop(p)
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Reason: core.ReasonOther})
		storetest.Exchange(p.T, p.Founder, laptop)
		week := []core.Range{{From: p.Dates.From + 7, To: p.Dates.From + 14}}
		storetest.Do(p.T, laptop, rooms.BlockDates{Room: p.Room, Ranges: week})
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		storetest.Exchange(p.T, p.Founder, laptop)
		p.Share()
		words := "7 blocked nights from " + week[0].String()
		p.WantTask(p.Lead, words)
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		p.WantTask(p.Lead, words)
		p.SetDay(0)
		p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking})
		p.Do(p.Lead, p.WantTask(p.Lead, words)[1].Do)
		p.SetDay(9)
		p.Equal(p.Page(p.Lead).BedGap.Kind, core.GapKind(0))
	},
	"who did not come, and came after all, stays on": func(p *storetest.Plan) {
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 37)
		p.Do(p.Host, bookings.MarkNoShow{Booking: p.Booking})
		p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From + 1})
		p.Equal(p.Stay(p.Host).Gap.Label(), "Staying, not booked")
		again := p.Do(p.Lead, p.WantTask(p.Lead, "the booking has ended")[0].Do)
		p.Do(p.Host, bookings.AcceptBooking{Booking: again})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: again})
		p.Do(p.Lead, bookings.MarkArrived{Booking: again})
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 2)
		p.Equal(len(p.Page(p.Lead).Tasks), 0)
		p.Equal(storetest.Must(p.Founder.Today(p.T.Context())).NightsMonth, 3)
	},
	"dates to which the host said no are not proposed again": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At -= 86400 })
		p.Equal(p.Lift().Lands, p.Page(p.Lead).At)
		p.Do(p.Lead, p.WantTask(p.Lead, "Propose the new dates")[0].Do)
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking})
		p.Equal(p.WantTask(p.Lead, "not available for the new dates")[0].Label, "Find a room")
	},
	"a hotel covers its own nights alone": func(p *storetest.Plan) {
		p.Do(p.Host, bookings.CancelBooking{Booking: p.Booking})
		p.Equal(p.Page(p.Lead).BedGap.Label(), "Host cancelled")
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapBed, Nights: core.Range{To: p.Dates.From + 3}})
		p.Do(p.Lead, p.WantTask(p.Lead, "another bed from 10 December")[1].Do)
		p.Equal(len(p.Page(p.Lead).Tasks), 0)
		p.Do(p.Lead, arrivals.Unarrange{Arrival: p.Guest, Gap: core.GapBed})
		p.WantTask(p.Lead, "another bed from 7 December")
	},
	"a new bed replaces a suspended one": func(p *storetest.Plan) {
		p.Do(p.Founder, rooms.SetListingState{Room: p.Room, To: core.RoomSuspended})
		p.WantTask(p.Host, "is suspended")
		p.Equal(p.Stay(p.Lead).Gap.Label(), "Room suspended")
		p.Book(p.Founder, storetest.AddRoom(p.T, p.Founder, p.Clock, 1))
		p.WantTask(p.Host, "Your booking has been cancelled")
	},
	"a later flight takes bed and driver along": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 86400 })
		ways := p.WantTask(p.Lead, "arrives on 8 December 2026, but their bed is booked from 7")
		p.Do(p.Lead, ways[0].Do)
		p.Do(p.Lead, ways[len(ways)-1].Do)
		p.Equal(p.Lift().Note, "Two suitcases")
		p.Do(p.Host, bookings.AnswerChange{Booking: p.Booking, Agree: true})
		p.Equal(len(p.Page(p.Lead).Tasks), 0)
	},
	"a driver who is not needed is told": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) { a.Facts.At += 3600 })
		p.Do(p.Lead, arrivals.Arrange{Arrival: p.Guest, Gap: core.GapPickup})
		p.Do(p.Lead, p.WantTask(p.Lead, "Tell the volunteer not to collect them")[0].Do)
		p.WantTask(p.Host, "has been cancelled")
	},
	"a driver reads the flight that came later": func(p *storetest.Plan) {
		p.Change(p.Lead, func(a *arrivals.ArrivalSeen) {
			a.Personal.Flight, a.Personal.Terminal, a.Personal.Note = "BA 76", "5", "For leads"
		})
		p.Equal(strings.Join(p.Lift().Details(), ", "), "flight BA 76, LHR, terminal 5, going to Guildford GU2, note: Two suitcases")
		p.Equal(p.Stay(p.Lead).Pickups[0].Terminal, "5")
		p.Do(p.Lead, amend.EraseSubject{Subject: p.Guest})
		p.Equal(p.Lift().Flight, "")
	},
	"a new laptop gets calendar and names": func(p *storetest.Plan) {
		storetest.Do(p.T, p.Founder, members.RevokeDevice{Device: p.Host.Device(), Reason: core.ReasonLost})
		p.Host = anotherLaptop(p)
		p.Share()
		p.Equal(p.Stay(p.Host).KeptHere, true)
		p.Equal(p.Stay(p.Host).Guest+", "+p.Lift().Guest, "Adaeze Nwosu, Adaeze Nwosu")
		p.Equal(p.Stay(p.Host).Address, "1 Mill Lane, Guildford")
		home := storetest.Must(p.Host.Homes(p.T.Context()))[0].Home
		p.Do(p.Host, rooms.GiveAddress{Home: home, Rooms: []core.ID{p.Room}, Address: "2 Oak Road", Phone: "07700 900123"})
		p.Equal(p.Stay(p.Lead).Address+", "+p.Stay(p.Lead).Phone, "2 Oak Road, 07700 900123")
	},
	"a yes waits for a computer that is off": func(p *storetest.Plan) {
		p.Host = anotherLaptop(p)
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: core.Range{From: p.Dates.To, To: p.Dates.To + 7}})
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 1)
		p.WantTask(p.Founder, "cannot go ahead until the computer")
		p.Do(p.Host, p.WantTask(p.Host, "cannot go ahead until the computer")[0].Do)
		p.Equal(p.Stay(p.Lead).State, core.StateAccepted)
	},
	"a lead who moves reads no more what they wrote": func(p *storetest.Plan) {
		p.Equal(len(storetest.Must(p.Lead.Arrivals(p.T.Context(), guests.ArrivalFilter{Text: "nwosu"}))), 1)
		p.Do(p.Founder, members.ChangeRoles{Person: storetest.Must(p.Lead.Me(p.T.Context())).Person, Org: "RTP", Roles: core.RoleLead})
		d := p.Page(p.Lead)
		p.Equal(d.Given+d.Bookings[0].Guest+d.Pairings[0].Guest, d.Alias+d.Alias)
	},
	"the address follows a newcomer to another trust": func(p *storetest.Plan) {
		p.Lead = storetest.Invite(p.T, p.Founder, p.Clock, p.T.TempDir(), "Ola Berg", "RTP", core.RoleLead)
		p.Share()
		p.Change(p.Founder, func(a *arrivals.ArrivalSeen) { a.Facts.Org = "RTP" })
		p.Equal(p.Stay(p.Lead).Address, "1 Mill Lane, Guildford")
	},
	"a host notes a night, and a lead another guest for it": func(p *storetest.Plan) {
		night := core.Range{From: core.DateOf(p.Clock.Time) - 1, To: core.DateOf(p.Clock.Time)}
		storetest.Do(p.T, p.Host, bookings.NoteStay{Room: p.Room, Arrivals: []core.ID{p.Guest}, Nights: night})
		p.Clock.Time = p.Clock.Time.Add(time.Minute)
		p.Do(p.Lead, bookings.NoteStay{Room: p.Room, Arrivals: []core.ID{storetest.AddArrival(p.T, p.Lead, p.Clock, "RXX")}, Nights: night})
		p.WantTask(p.Lead, "Adaeze Nwosu: Siân Rees recorded that the guest")
		p.WantTask(p.Host, "” on 1 November")
		p.Equal(storetest.Must(p.Founder.Today(p.T.Context())).NightsMonth, 1)
	},
	"a guest is noted in two rooms": func(p *storetest.Plan) {
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 40)
		other := storetest.AddRoom(p.T, p.Founder, p.Clock, 1)
		p.Do(p.Host, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
		p.Do(p.Lead, bookings.NoteStay{Room: other, Arrivals: []core.ID{p.Guest}, Nights: core.Range{From: p.Dates.From + 3, To: p.Dates.From + 5}})
		p.Do(p.Lead, p.WantTask(p.Lead, "recorded as staying in 2 rooms")[0].Do)
		p.Equal(storetest.Must(p.Founder.Today(p.T.Context())).NightsMonth, 5)
	},
	"a buddy has a place again twelve weeks on": func(p *storetest.Plan) {
		offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		for _, guest := range []core.ID{p.Guest, storetest.AddArrival(p.T, p.Lead, &storetest.Clock{Time: p.Clock.Time.AddDate(0, 0, 90)}, "RXX")} {
			p.Do(p.Host, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}), Accept: true})
		}
		for days, want := range map[core.Date]int{30: 0, 180: 1} {
			p.Equal(len(storetest.Must(p.Lead.Offers(p.T.Context(), volunteers.OfferFilter{Kind: new(core.OfferBuddy), OpenOnly: true, Begins: p.Dates.From + days}))), want)
		}
	},
	"one list on two computers": func(p *storetest.Plan) {
		d := p.Page(p.Lead)
		facts, room := d.Seen().Facts, core.RoomFacts{HostOrg: "RXX", Outcode: "GU1", Area: "Guildford"}
		for i, s := range []*sqlite.Store{p.Lead, p.Founder} {
			var guest, bed core.ID
			for n, name := range []string{"Ewa", []string{"Li", "Omar"}[i]} { // the second rows only number alike
				facts.Import, room.Import = [16]byte{1, byte(n)}, [16]byte{2, byte(n)}
				guest = storetest.Do(p.T, s, imports.ImportArrival{Facts: facts, Personal: core.Personal{Given: name}}).Began[0]
				bed = storetest.Do(p.T, s, imports.ImportRoom{Facts: room, Words: rooms.RoomWords{Title: "Annexe"}, Week: 9000}).Began[0]
			}
			dates := core.Range{From: p.Dates.From + core.Date(i), To: p.Dates.To + core.Date(i)}
			storetest.Do(p.T, s, bookings.AcceptBooking{Booking: storetest.Do(p.T, s, bookings.RequestBooking{Room: bed, Arrivals: []core.ID{guest}, Dates: dates}).Began[0]})
		}
		p.Share()
		p.Equal(storetest.Must(p.Lead.CountArrivals(p.T.Context(), guests.ArrivalFilter{})), 4)
		p.Equal(storetest.Must(p.Lead.CountRooms(p.T.Context(), rooms.RoomFilter{HostOrg: "RXX", State: new(core.RoomLive)})), 2)
		p.Do(p.Lead, p.WantTask(p.Lead, "are both booked into “Annexe")[0].Do)
	},
}

// TestPlansAsTheyReallyGo follows each turn of events to the person who has to hear of it, and takes the act offered.
func TestPlansAsTheyReallyGo(t *testing.T) {
	for name, play := range plans {
		t.Run(name, func(t *testing.T) { play(storetest.NewPlan(t)) })
	}
}

func TestAnImportedStayFromBeforeTheLandingIsNoBed(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.Clock.SetDay(k.Dates.From + 1)
	k.Do(k.Lead, imports.ImportStay{Guests: []imports.StayGuest{{Arrival: k.Guest}}, Traces: "none", Stay: core.StayImported{
		Org: "RXX", HostOrg: "RXX", Stay: k.Guest, Group: "nurse", Nights: core.Range{From: k.Dates.From - 400, To: k.Dates.From - 393}, Week: 7000,
	}})
	steps := storetest.Must(k.Lead.Journey(t.Context(), k.Guest)).Steps
	booked := slices.IndexFunc(steps, func(s arrivals.PlannedStep) bool { return s.Key == "bed_booked" })
	expect.Equal(t, steps[booked].Known, false)
}
