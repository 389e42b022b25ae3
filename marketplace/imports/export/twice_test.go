package export_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

var (
	histories    = flag.Uint64("histories", 0, "how many histories to play twice; the default is 20, or 2 with -short")
	firstHistory = flag.Uint64("history", 0, "the first of them")
)

// TestTidyingChangesNothingElse plays each history twice. The second time, a lead also corrects, merges and imports again.
//
// Each step names its people by their place in a list, because tidying changes every later ID.
func TestTidyingChangesNothingElse(t *testing.T) {
	count := *histories
	if count == 0 {
		count = expect.Rounds[uint64](20)
	}
	for seed := *firstHistory; seed < *firstHistory+count; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			plain, tidied := play(t, seed, false), play(t, seed, true)
			for i, g := range tidied.guests {
				plain.guests[i].losesTerms = g.losesTerms
			}
			if found := differences(plain.outcome(), tidied.outcome()); found != nil {
				t.Errorf("%s\n\n%s", strings.Join(tidied.diary, "\n"), strings.Join(found, "\n"))
			}
		})
	}
}

// recordsHistory is one playing.
type recordsHistory struct {
	*system
	events *rand.Rand // the same both times
	tidier *rand.Rand // nil the first time
	diary  []string

	homes  []*home
	guests []*guest
	layout layout

	hasLimit bool // on the nights that the trust pays for
}

// home is a row of the lead's list of rooms. A host can have several.
type home struct {
	host, street, title string
	week                core.Pence
	room                core.ID
}

type guest struct {
	family string
	lands  core.Date
	record core.ID // as it was first entered

	losesTerms bool // a merge has warned that it does not keep who pays
}

func play(t *testing.T, seed uint64, tidies bool) *recordsHistory {
	h := &recordsHistory{system: found(t, march), events: rand.New(rand.NewPCG(seed, 0))}
	if tidies {
		h.tidier = rand.New(rand.NewPCG(seed, 1))
	}
	h.begin()
	steps := []func(*guest, *home, int){
		h.book, h.book, h.book, h.passDays, h.passDays, h.passDays, h.endEarly, h.report, h.stop, h.changePayer, h.raiseRent, h.findBuddy,
	}
	for range 30 {
		step, g, place, n := pick(h.events, steps), pick(h.events, h.guests), pick(h.events, h.homes), h.events.IntN(12)
		if step(g, place, n); h.tidies(60) {
			pick(h.tidier, h.tidyings())()
		}
	}
	if tidies {
		h.correctSpellings()
	}
	return h
}

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (h *recordsHistory) tidies(percent int) bool {
	return h.tidier != nil && h.tidier.IntN(100) < percent
}

func (h *recordsHistory) today() core.Date { return core.DateOf(h.now) }

func (h *recordsHistory) note(format string, args ...any) {
	h.diary = append(h.diary, h.today().String()+" "+fmt.Sprintf(format, args...))
}

// try returns what a command began, or zero if it was refused.
func (h *recordsHistory) try(c command.Command) (began core.ID) {
	h.now = h.now.Add(time.Second)
	receipt, err := h.Do(h.t.Context(), c)
	expect.Equal(h.t, err != nil && core.CodeOf(err) == "internal", false, err)
	if h.note("    %T %v", c, err); err == nil && len(receipt.Began) > 0 {
		began = receipt.Began[0]
	}
	return began
}

func (h *recordsHistory) view(read func(command.View)) {
	expect.NoError(h.t, h.WithView(h.t.Context(), func(v command.View) error { read(v); return nil }))
}

// recordsOf returns a guest's records, starting with the one that is in use.
func (h *recordsHistory) recordsOf(g *guest) (all []core.ID) {
	h.view(func(v command.View) {
		for _, a := range must(guests.RecordsOf(v, g.record)) {
			all = append(all, a.ID)
		}
	})
	return all
}

// staysOf has the latest first.
func (h *recordsHistory) staysOf(g *guest) []bookings.BookingRow {
	records := h.recordsOf(g)
	all := slices.DeleteFunc(h.bookings(), func(b bookings.BookingRow) bool { return !slices.Contains(records, b.Arrival) })
	slices.SortFunc(all, func(x, y bookings.BookingRow) int { return int(y.Dates.From - x.Dates.From) })
	return all
}

func (h *recordsHistory) hostOf(place *home) (host core.ID) {
	h.view(func(v command.View) { host = must(v.Index().Merges()).Kept(must(v.Room(place.room)).HostPerson()) })
	return host
}

func (h *recordsHistory) book(g *guest, place *home, nights int) {
	stays := h.staysOf(g)
	from := max(h.today()+1, g.lands)
	if slices.ContainsFunc(stays, func(b bookings.BookingRow) bool { return b.State.Open() || b.Dates.From >= from }) {
		return
	}
	h.note("%s is booked at %s", g.family, place.street)
	request := bookings.RequestBooking{Room: place.room, Arrivals: h.recordsOf(g)[:1], Dates: core.Range{From: from, To: from + core.Date(3+nights)}}
	var refusal error
	h.view(func(v command.View) { _, refusal = request.Decide(v) })
	if refusal == nil && h.tidies(50) { // the record with the booking is the one that is kept
		request.Arrivals = []core.ID{h.enterAgain(g)}
		defer h.merge(g, request.Arrivals[0])
	}
	if booking := h.try(request); !booking.IsZero() {
		h.try(bookings.AcceptBooking{Booking: booking})
		h.try(bookings.ConfirmBooking{Booking: booking})
	}
}

func (h *recordsHistory) passDays(_ *guest, _ *home, days int) {
	h.now = h.now.AddDate(0, 0, 1+days/2)
	for _, g := range h.guests {
		for _, b := range h.staysOf(g) {
			if b.State == core.StateConfirmed && b.Dates.From <= h.today() {
				h.try(bookings.MarkArrived{Booking: b.Booking, On: b.Dates.From})
			}
			if b.State.Open() && b.Dates.To <= h.today() {
				h.try(bookings.MarkLeft{Booking: b.Booking, On: b.Dates.To})
			}
		}
	}
}

func (h *recordsHistory) onLatestStay(g *guest, command func(b bookings.BookingRow) command.Command) {
	if stays := h.staysOf(g); len(stays) > 0 {
		h.note("About %s’s latest stay", g.family)
		h.try(command(stays[0]))
	}
}

func (h *recordsHistory) endEarly(g *guest, _ *home, _ int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		if b.ArrivedOn.IsZero() {
			return bookings.CancelBooking{Booking: b.Booking, Side: core.SideGuest}
		}
		return bookings.MarkLeft{Booking: b.Booking, On: h.today(), Reason: core.ReasonOther}
	})
}

func (h *recordsHistory) report(g *guest, _ *home, n int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		if n%3 == 0 {
			return safety.Answers{Booking: b.Booking, From: core.SideGuest, Going: safety.GoingBadly}
		}
		return safety.Report{Booking: b.Booking, Kind: safety.Kinds()[n%len(safety.Kinds())], AboutGuest: n > 9, Text: "Invented words."}
	})
}

func (h *recordsHistory) stop(_ *guest, place *home, n int) {
	if h.note("About the host of %s", place.street); n < 4 {
		h.try(safety.StopPlacements{Subject: h.hostOf(place)})
	} else {
		h.try(safety.Approve{People: []core.ID{h.hostOf(place)}, Checks: safety.AllChecks})
	}
}

func (h *recordsHistory) changePayer(g *guest, _ *home, nights int) {
	h.onLatestStay(g, func(b bookings.BookingRow) command.Command {
		h.hasLimit = true
		return payment.Set{Booking: b.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: nights}}
	})
}

func (h *recordsHistory) raiseRent(_ *guest, place *home, pounds int) {
	place.week = core.Pence(80+pounds) * 100
	h.importRooms("The list has a new rent")
}

func (h *recordsHistory) findBuddy(g *guest, _ *home, _ int) {
	offer := must(h.Offers(h.t.Context(), volunteers.OfferFilter{}))[0].Offer
	if match := h.try(volunteers.AskVolunteer{Offer: offer, Arrival: h.recordsOf(g)[0]}); !match.IsZero() {
		h.try(volunteers.AcceptPairing{Pairing: match})
	}
}
