package travel_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/travel"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestSomeoneIsOnlyReadyWithAnAddressInAPackThatWasSent(t *testing.T) {
	w := newWorld(t)
	expect.Equal(t, w.check().Summary(), "No confirmed bed · Pack not sent · Pack incomplete")
	w.book(w.anju).sendPack()
	expect.Equal(t, w.check().Sentence(), "Not ready to travel: No address · Pack incomplete.")
	expect.Equal(t, w.overview(90)[0].Ready[arrivals.WantBed], arrivals.Provided{State: arrivals.ProvisionToCheck, Label: "Check", Note: "No address"})
	w.giveAddress()
	expect.Equal(t, w.check().Summary(), "Pack out of date", "her copy has no address")
	w.sendPack()
	expect.Equal(t, w.check().Sentence(), "Ready to travel.")
	expect.Equal(t, w.isAllGreen(), true)
}

func TestWhatGoesWrongLaterIsNeverGreen(t *testing.T) {
	for want, change := range map[string]func(*world){
		"Dates do not match":                    func(w *world) { w.change(func(f *core.ArrivalFacts) { f.At -= 2 * day }) },
		"Flight changed":                        func(w *world) { w.change(func(f *core.ArrivalFacts) { f.At += 5 * 3600 }) },
		"Room may not suit":                     func(w *world) { w.change(func(f *core.ArrivalFacts) { f.Needs = core.NeedStepFree }) },
		"No confirmed bed":                      func(w *world) { w.do(safety.StopPlacements{Subject: w.room}) },
		"No pickup":                             func(w *world) { w.do(safety.StopPlacements{Subject: w.driver}) },
		"Pack incomplete (out-of-hours number)": func(w *world) { w.do(pack.SetWords{Org: "RA2", Topic: "out_of_hours"}) },
		"Pack out of date": func(w *world) {
			w.do(payment.Set{Booking: w.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest, When: core.MonthlyInArrears}})
		},
	} {
		t.Run(want, func(t *testing.T) {
			w := readyWorld(t)
			change(w)
			expect.Contains(t, w.check().Summary(), want)
			expect.Equal(t, w.isAllGreen(), false)
		})
	}
}

func TestAStoppedRoomIsNotShownAsBookedBeforeAPackIsSent(t *testing.T) {
	w := newWorld(t)
	w.book(w.anju).giveAddress()
	w.do(safety.StopPlacements{Subject: w.room})
	expect.Equal(t, w.overview(90)[0].Ready[arrivals.WantBed].Note, "Not available")
}

func TestListsMarkPlansThatNoLongerFit(t *testing.T) {
	w := readyWorld(t)
	w.change(func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple })
	row := sure(w.store.Arrivals(t.Context(), guests.ArrivalFilter{}))[0]
	glance, isFinal := travel.Glance(&row, w.now)
	expect.Equal(t, glance.Summary(), "Room too small · Car may be too small")
	expect.Equal(t, isFinal, true)
	expect.Equal(t, sure(w.store.Bookings(t.Context(), bookings.BookingFilter{}))[0].Gap.Words(), "Room too small")
}

func TestASharedBookingIsMarkedWhicheverGuestsFlightMoves(t *testing.T) {
	for place := range 2 {
		w := newWorld(t)
		guests := []core.ID{w.anju, w.arrival("Bea", w.facts)}
		w.book(guests[place], guests[1-place])
		w.change(func(f *core.ArrivalFacts) { f.At -= 2 * day })
		expect.Equal(t, sure(w.store.Bookings(t.Context(), bookings.BookingFilter{}))[0].Gap.Words(), "Dates do not match", place)
	}
}

func TestAHostHearsOfAFlightChangeAlthoughTheOtherGuestLandsEarlier(t *testing.T) {
	w := newWorld(t)
	w.supply = core.SupplyHome
	early := w.facts
	early.At -= 7 * day
	bea := w.arrival("Bea", early)
	w.do(arrivals.Arrange{Arrival: bea, Gap: core.GapBed, Nights: core.Range{From: early.Wanted().From, To: w.facts.Wanted().From}})
	w.book(bea, w.anju)
	w.change(func(f *core.ArrivalFacts) { f.At += day })
	var kinds []core.TaskKind
	for _, n := range sure(w.store.Notices(t.Context(), w.booking)) {
		kinds = append(kinds, n.Key.Kind)
	}
	expect.Equal(t, slices.Contains(kinds, "landing_moved"), true, kinds)
}

func TestHomeSaysWhetherTodaysArrivalIsReadyUntilTheyLand(t *testing.T) {
	w := readyWorld(t)
	for hours, want := range map[core.Instant]string{-2: "Ready to travel.", 2: ""} {
		w.now = (w.facts.At + hours*3600).Time()
		tasks := []command.Task{{Kind: "arrives_today", About: w.anju}}
		expect.NoError(t, travel.AddTo(t.Context(), w.store, tasks, w.now))
		expect.Equal(t, tasks[0].Also, want)
		home := sure(w.store.Agenda(t.Context(), today.Query{Summary: true}))
		expect.Equal(t, []int{home.Arriving, home.ArrivingSoon, home.ArrivingIn7}, []int{1, 1, 1}, hours)
	}
}

func TestThoseStillToLandComeBeforeOldLooseEnds(t *testing.T) {
	w := readyWorld(t)
	w.now = (w.facts.At - 2*day).Time()
	for name, days := range map[string]core.Instant{"Settled": -20, "Stranded": -3, "Soon": 3, "Later": 15} {
		facts := w.facts
		facts.At += days * day
		w.arrival(name, facts)
	}
	var listed, lacking []string
	for _, p := range w.overview(0) {
		listed = append(listed, p.Name)
	}
	expect.Equal(t, listed, []string{"Stranded Kurian", "Anju Kurian", "Soon Kurian", "Later Kurian", "Settled Kurian"})
	for _, row := range sure(w.store.Gaps(t.Context(), arrivals.GapFilter{})).Rows {
		lacking = append(lacking, row.Name)
	}
	expect.Equal(t, lacking, listed)
}

func BenchmarkRead(b *testing.B) {
	w := readyWorld(b)
	for b.Loop() {
		w.check()
	}
}

func TestAfterANewFlightTheHostDriverAndGuestMustAllHear(t *testing.T) {
	w := newWorld(t)
	w.supply = core.SupplyHome
	w.book(w.anju).giveAddress()
	w.change(func(f *core.ArrivalFacts) { f.At += 5 * 3600 })
	w.do(arrivals.EditPersonal{Arrival: w.anju, Edit: func(p *core.Personal) { p.Flight = "AI 111" }})
	w.sendPack()
	w.do(volunteers.StillGo{Pairing: w.pickup, Lands: w.facts.At, Airport: "LHR"})
	expect.Equal(t, w.check().Summary(), "Host not told · Driver not told · Pack out of date")
	w.sendPack()
	expect.Equal(t, w.isAllGreen(), false)
	w.makeCalls()
	expect.Equal(t, w.check().Sentence(), "Ready to travel.")
}

func TestALateGapGivesItsDates(t *testing.T) {
	w := readyWorld(t)
	w.change(func(f *core.ArrivalFacts) { f.Nights = 35 })
	gap := core.Range{From: w.facts.At.Date() + 28, To: w.facts.At.Date() + 35}
	expect.Contains(t, w.check().Summary(), "No confirmed bed ("+gap.String()+")")
}
