package bookings_test

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

func TestPlacementFindings(t *testing.T) {
	today, ada, bea := core.NewDate(2027, 3, 1), core.ID{1}, core.ID{2}
	now, nights := core.StartOf(today), core.Range{From: today + 10, To: today + 38}
	type edit = func(*bookings.Placement)
	needs := func(n core.Needs, has core.Features, bathroom core.Bathroom) edit {
		return func(p *bookings.Placement) {
			p.Party, p.Room.Facts.Features, p.Room.Facts.Bathroom = bookings.PartyOf(&guests.ArrivalRow{Arrival: ada, Needs: n}), has, bathroom
		}
	}
	booked := func(guest core.ID, b core.Booking, more ...edit) edit {
		return func(p *bookings.Placement) {
			b.ID, b.Dates, b.Facts = core.ID{9}, nights, core.BookingFacts{People: []core.ID{guest}, Deadline: now + 1}
			p.Room.Bookings = []*core.Booking{&b}
			for _, change := range more {
				change(p)
			}
		}
	}
	forBooking := func(id core.ID) edit {
		return func(p *bookings.Placement) {
			own := bookings.Placing(p.Room, &core.Booking{ID: id}, p.Nights)
			own.Party, own.Now, own.System = p.Party, p.Now, p.System
			*p = *own
		}
	}
	later := func(p *bookings.Placement) { p.Nights = core.Range{From: nights.To + 1, To: nights.To + 8} }
	ended := func(p *bookings.Placement) { p.Room.Bookings[0].Dates = core.Range{From: today - 9, To: today - 1} }
	gap := func(days int) edit { return func(p *bookings.Placement) { p.Room.Facts.GapDays = days } }
	held, requested := core.Booking{State: core.StateConfirmed, Held: nights}, core.Booking{State: core.StateRequested, RequestedAt: now}
	var undone core.Booking
	undone.Undo.Ask, undone.Undo.Step.At = core.ID{8}, now
	unapproved := func(required bool) edit {
		return func(p *bookings.Placement) {
			p.Clearance = command.Clearance{Unapproved: "Not approved.", Required: required}
		}
	}
	works := func(north float64, stated ...core.Commute) edit {
		return func(p *bookings.Placement) {
			p.Room.Facts.Cell.Lat, p.Room.Commutes = 5100, stated
			p.Party.Workplaces = []assets.Place{{Code: "H", Name: "the hospital", Lat: 51 + north}}
		}
	}

	var seen rooms.Findings
	for _, c := range []struct {
		name string
		edit edit
		want rooms.Findings
	}{
		{"tonight", func(p *bookings.Placement) { p.Nights.From = today }, 0},
		{"last night", func(p *bookings.Placement) { p.Nights.From = today - 1 }, rooms.FirstNightPast},
		{"nights that a guest left early", func(p *bookings.Placement) {
			p.Untold = []command.UntoldNights{{Nights: core.Range{From: today, To: nights.From + 1}}}
		}, rooms.Untold},
		{"the nights after those", func(p *bookings.Placement) {
			p.Untold = []command.UntoldNights{{Nights: core.Range{From: today, To: nights.From}}}
		}, 0},
		{"stopped", func(p *bookings.Placement) { p.Clearance.Stopped = true }, rooms.Stopped},
		{"approval is optional", unapproved(false), rooms.Unapproved},
		{"approval is required", unapproved(true), rooms.Unapproved | rooms.Barred},
		{"paused", func(p *bookings.Placement) { p.Room.State = core.RoomPaused }, rooms.NotLive},
		{"lapsed", func(p *bookings.Placement) { p.Room.ConfirmedOn = today - 200 }, rooms.NotLive},
		{"just within the terms", func(p *bookings.Placement) {
			p.Room.Facts = core.RoomFacts{MinNights: 28, MaxNights: 28, NoticeDays: 10}
		}, 0},
		{"too short", func(p *bookings.Placement) { p.Room.Facts.MinNights = 29 }, rooms.TooShort},
		{"too long", func(p *bookings.Placement) { p.Room.Facts.MaxNights = 27 }, rooms.TooLong},
		{"too soon", func(p *bookings.Placement) { p.Room.Facts.NoticeDays = 11 }, rooms.TooSoon},
		{"two in a single", func(p *bookings.Placement) {
			p.Party = bookings.PartyOf(&guests.ArrivalRow{Arrival: ada}, &guests.ArrivalRow{Arrival: bea})
		}, rooms.TooMany | rooms.FamilyTooLarge},
		{"taken", booked(bea, held), rooms.Taken},
		{"booked in what may be the same bed", func(p *bookings.Placement) { p.MaybeTaken = []core.Range{nights} }, rooms.MaybeSameBed},
		{"taken in its other listing", func(p *bookings.Placement) { p.TwinNights = []core.Range{nights} }, rooms.SameBed},
		{"her own nights", booked(ada, held, forBooking(core.ID{9})), 0},
		{"enough days between", booked(bea, held, later, gap(1)), 0},
		{"too few days between", booked(bea, held, later, gap(2)), rooms.NoGap},
		{"another guest's undoing", booked(bea, undone), rooms.Reopening},
		{"her own undoing", booked(ada, undone), 0},
		{"the last lodger", func(p *bookings.Placement) { p.LodgerLimit, p.Lodgers = 2, 1 }, 0},
		{"a full home", func(p *bookings.Placement) { p.LodgerLimit, p.Lodgers = 2, 2 }, rooms.HomeFull},
		{"a small home", func(p *bookings.Placement) { p.LodgerLimit, p.Room.Facts.Guests, p.Party.People = 1, 2, 2 }, rooms.HomeTooSmall},
		{"traceable", func(p *bookings.Placement) { p.Party = bookings.PartyOf(&guests.ArrivalRow{Traceable: true}) }, rooms.Traceable},
		{"reported", func(p *bookings.Placement) { p.Party = bookings.PartyOf(&guests.ArrivalRow{Reported: true}) }, rooms.Reported},
		{"her incident", func(p *bookings.Placement) { p.Avoided = []core.ID{ada} }, rooms.Avoided},
		{"another guest's incident", func(p *bookings.Placement) { p.Avoided = []core.ID{bea} }, 0},
		{"declined", booked(ada, core.Booking{State: core.StateDeclined}), rooms.TurnedDown},
		{"declined for other nights", booked(ada, core.Booking{State: core.StateDeclined}, later), 0},
		{"declined for another guest", booked(bea, core.Booking{State: core.StateDeclined}), rooms.Declined},
		{"declined for another guest's nights", booked(bea, core.Booking{State: core.StateDeclined}, later), 0},
		{"asked again since", booked(bea, core.Booking{State: core.StateDeclined}, forBooking(core.ID{7})), 0},
		{"given up", booked(ada, core.Booking{State: core.StateCancelled, Reason: core.ReasonTooFar}, later), rooms.TurnedDown},
		{"host away", func(p *bookings.Placement) { p.AwayUntil = nights.From + 1 }, rooms.HostAway},
		{"days away on the first night", func(p *bookings.Placement) { p.DaysAway = []core.Range{{From: nights.From, To: nights.From + 1}} }, rooms.DaysAway},
		{"days away around it", func(p *bookings.Placement) {
			p.DaysAway = []core.Range{{From: nights.From - 3, To: nights.From}, {From: nights.From + 1, To: nights.To}}
		}, 0},
		{"host back", func(p *bookings.Placement) { p.AwayUntil = nights.From }, 0},
		{"her request", booked(ada, requested), rooms.AskedAlready},
		{"her call's request", booked(ada, requested, func(p *bookings.Placement) { p.Sent = []core.ID{{9}} }), 0},
		{"another request", booked(bea, requested), rooms.AskedByOthers},
		{"a partner", needs(core.NeedCouple, core.CouplesWelcome, 0), rooms.FamilyTooLarge},
		{"women only", needs(0, core.WomenOnly, 0), rooms.WomenOnly},
		{"women only, as she asked", needs(core.NeedWomenOnly, core.WomenOnly, 0), 0},
		{"a shared bathroom", needs(core.NeedOwnBathroom, 0, core.BathroomShared), rooms.SharedBathroom | rooms.AskOther},
		{"no answer about the bathroom", needs(core.NeedOwnBathroom, 0, 0), rooms.AskOther},
		{"no answer about a kitchen", needs(core.NeedHalalKitchen, 0, 0), rooms.AskKitchen | rooms.AskOther},
		{"some kitchen", needs(core.NeedHalalKitchen, core.Kitchen, 0), rooms.AskOther},
		{"a halal kitchen", needs(core.NeedHalalKitchen, core.HalalKitchen, 0), 0},
		{"no answer about the household", needs(guests.NeedsOfHealth|core.NeedWomenOnly, 0, 0), rooms.HealthFindings | rooms.AskWomenOnly},
		{"any other note", func(p *bookings.Placement) {
			p.Party = bookings.PartyOf(&guests.ArrivalRow{Personal: core.Personal{Note: "Likes tea"}})
		}, rooms.Remarked},
		{"just declined for another guest", booked(bea, core.Booking{State: core.StateDeclined, EndedAt: now}), rooms.JustDeclined},
		{"a dog", func(p *bookings.Placement) { p.Party.Needs, p.Household.Pets = core.NeedNoPets, "Dog" }, rooms.HasPets},
		{"no departure recorded", booked(bea, core.Booking{State: core.StateArrived, ArrivedOn: today - 9}, ended), rooms.NotLeft},
		{"her own last stay", booked(ada, core.Booking{State: core.StateArrived, ArrivedOn: today - 9}, ended), 0},
		{"term time", func(p *bookings.Placement) { p.Household.Availability = "Term time" }, rooms.SometimesFree},
		{"work is close", works(0.04), 0},
		{"work is far", works(0.05), rooms.UncheckedJourney},
		{"an hour to work", works(0.05, core.Commute{Site: "H", By: "bus", Minutes: 60}), 0},
		{"over an hour to work", works(0.01, core.Commute{Site: "H", By: "bus", Minutes: 65}), rooms.LongJourney},
		{"a journey to another hospital", works(0.05, core.Commute{Site: "X", By: "bus", Minutes: 10}), rooms.UncheckedJourney},
		{"an allergy and a cat", func(p *bookings.Placement) {
			p.Party = bookings.PartyOf(&guests.ArrivalRow{Personal: core.Personal{Note: "Allergic to cats"}})
			p.Household.Pets = "A cat"
		}, rooms.NoteFindings},
		{"a note", func(p *bookings.Placement) {
			p.Party = bookings.PartyOf(&guests.ArrivalRow{Personal: core.Personal{Note: "Needs: a cot"}})
		}, rooms.Noted},
	} {
		p := &bookings.Placement{
			Room: &core.Room{State: core.RoomLive, ConfirmedOn: today}, Party: bookings.PartyOf(&guests.ArrivalRow{Arrival: ada}),
			Nights: nights, Now: now, System: &core.System{},
		}
		c.edit(p)
		expect.Equal(t, p.Check(rooms.AllFindings), c.want, c.name)
		for code := range rooms.AllFindings.Each() {
			expect.Equal(t, p.Refusal(p.Check(code)) != nil, c.want.Has(code), c.name)
		}
		seen |= c.want
	}
	expect.Equal(t, rooms.AllFindings&^seen, rooms.HostLeft|rooms.OverCap, "only these need a system, and the commands' tests have them")
}

func TestCautionsForAListing(t *testing.T) {
	p := bookings.Placement{Room: &core.Room{}, Party: bookings.PartyOf(&guests.ArrivalRow{Needs: core.NeedCouple | core.NeedStepFree | core.NeedHalalKitchen})}
	expect.Equal(t, p.Cautions(p.Check(rooms.MismatchFindings|rooms.QuestionFindings)),
		[]string{"This room sleeps 1, but 2 people are coming.", bookings.StepFreeCaution})
}
