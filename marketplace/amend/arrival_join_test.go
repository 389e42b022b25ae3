package amend_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

func TestAMergeKeepsOneWholeLanding(t *testing.T) {
	day := core.DateOf(markettest.Start) + 30
	morning := core.LandingAt(day.Time().Add(6 * time.Hour))
	type landing struct {
		at              core.Instant
		airport, flight string
	}
	first := landing{morning, "LHR", "BA118"}
	for name, c := range map[string]struct {
		second, want landing
		differences  int
	}{
		"only the day":    {landing{at: core.LandingOn(day)}, first, 0},
		"another day":     {landing{at: core.LandingOn(day + 2)}, landing{core.LandingOn(day + 2), "LHR", ""}, 1},
		"another airport": {landing{morning, "LGW", ""}, landing{morning, "LGW", ""}, 1},
		"a delay":         {landing{at: morning + 600}, landing{morning + 600, "LHR", "BA118"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			add := func(l landing, group string) core.ID {
				defer w.Later()
				return w.Founder.Arrival(func(r *arrivals.RecordArrival) {
					r.Facts.At, r.Facts.Airport, r.Facts.Group = l.at, l.airport, group
					r.Personal = core.Personal{Given: "Bea", Family: "Cruz", Flight: l.flight}
				})
			}
			merge := amend.SamePerson{Arrival: add(first, "other"), Other: add(c.second, "nurse"), Choices: &amend.MergeChoices{}}
			w.Founder.Do(arrivals.EditPersonal{Arrival: merge.Arrival, Edit: func(p *core.Personal) { p.Phone = "07700 900303" }})
			kept := w.Arrival(w.Founder.Do(merge).Subjects[0])
			opened, err := kept.Opened(w.Founder.View().Opened)
			expect.NoError(t, err)
			expect.Equal(t, landing{kept.Facts.At, kept.Facts.Airport, opened[core.FieldFlight]} == c.want, true, kept.Facts, opened)
			expect.Equal(t, kept.Facts.Group, "nurse")
			expect.Len(t, merge.Choices.Found, c.differences)
		})
	}
}

func TestEitherValueCanBeChosenInAMerge(t *testing.T) {
	for _, chosen := range []int{0, 1} {
		w := markettest.NewWorld(t)
		lead := w.Founder
		add := func(n int) core.ID {
			defer w.Later()
			text := []string{"Ash", "Birch"}[n]
			day := core.DateOf(markettest.Start) + core.Date(30+n)
			id := lead.Arrival(func(r *arrivals.RecordArrival) {
				r.Facts.At, r.Facts.Nights = core.LandingOn(day), 20+n
				r.Personal = core.Personal{Given: "Bea", Family: text, Email: text + "@example.org", Taxi: text + " Cars"}
			})
			lead.Do(arrivals.NameTeam{Arrival: id, Role: core.TeamPastoral, Name: "Pat " + text})
			lead.Do(arrivals.RecordAnswers{Arrival: id, Texts: map[core.Field]string{core.FieldWorries: text + " pollen"}})
			lead.Do(arrivals.TickStep{Arrival: id, Step: core.DayStart, State: core.StepPlanned, On: day + 5})
			lead.Do(arrivals.TickStep{Arrival: id, Step: core.DayChildren, State: core.StepPlanned, On: day + 9})
			return id
		}
		compare := func(a, b core.ID) []amend.MergeDifference {
			var trial amend.MergeChoices
			_, err := amend.SamePerson{Arrival: a, Other: b, Choices: &trial}.Decide(lead.View())
			expect.NoError(t, err)
			return trial.Found
		}
		first, second, keep := add(0), add(1), map[string]string{}
		for _, d := range compare(first, second) {
			keep[d.Label] = []string{min(d.Kept, d.Dropped), max(d.Kept, d.Dropped)}[chosen] // the first record's values sort first
		}
		expect.Equal(t, len(keep), 9, keep)
		kept := lead.Do(amend.SamePerson{Arrival: first, Other: second, Choices: &amend.MergeChoices{Keep: keep}}).Subjects[0]
		expect.Len(t, compare(kept, add(chosen)), 0, "it now equals the chosen record")
	}
}

func TestAMergeNamesPaymentTermsThatItDrops(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Founder
	room, first, second := lead.Room(), lead.Arrival(), lead.Arrival()
	cancelled := lead.Booked(lead, room, first, w.Stay(30, 28))
	lead.Do(payment.Set{Booking: cancelled, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 20}})
	lead.Do(bookings.CancelBooking{Booking: cancelled, Side: core.SideGuest})
	lead.Booked(lead, room, second, w.Stay(60, 28))

	var choices amend.MergeChoices
	lead.Do(amend.SamePerson{Arrival: first, Other: second, Choices: &choices})
	want := amend.MergeDifference{Label: "Payment terms", Kept: "the usual terms", Dropped: "the trust pays for up to 20 nights", Fixed: true}
	expect.Equal(t, slices.Contains(choices.Found, want), true, choices.Found)
}

// TestSamePerson: whichever is named first, the one with the bed stays and takes over what the other knew.
func TestSamePerson(t *testing.T) {
	for _, turned := range []bool{false, true} {
		w := markettest.NewWorld(t)
		lead := w.Founder
		host := w.Join("Hana Host", "RA2", core.RoleHost)
		room := host.Room()
		placed := lead.Arrival(func(c *arrivals.RecordArrival) {
			c.Personal = core.Personal{Given: "Maria", Family: "Santos", Phone: "+63 900 000 0001", Note: "Comes with a cello"}
		})
		lead.Booked(host, room, placed, w.Stay(30, 14))
		w.Later()
		again := lead.Arrival(func(c *arrivals.RecordArrival) {
			c.Personal = core.Personal{Given: "Maria Luz", Family: "Santos", Email: "maria@example.org", Note: "Vegetarian"}
			c.Facts.Nights = 21
		})
		w.Later()
		c := amend.SamePerson{Arrival: placed, Other: again}
		if turned {
			c.Arrival, c.Other = again, placed
		}
		lead.Do(c)
		a, b := w.Arrival(placed), w.Arrival(again)
		opened, err := lead.View().Opened(a.Last)
		if err != nil {
			t.Fatal(err)
		}
		expect.Equal(t, guests.PersonalOf(opened), core.Personal{
			Given: "Maria Luz", Family: "Santos", Phone: "+63 900 000 0001", Email: "maria@example.org", Note: "Comes with a cello\nVegetarian",
		})
		expect.Equal(t, a.Closed, false)
		expect.Equal(t, a.Facts.Nights, 21)
		expect.Equal(t, b.Closed, true)
		expect.Equal(t, b.Reason, core.ReasonReplaced)
		if _, err := lead.Try(c); err == nil {
			t.Error("they can be joined twice")
		}
		w.CheckRefold(1, 3)
	}
}

func TestTwoBedsAreNotJoined(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Hana Host", "RA2", core.RoleHost)
	var both [2]core.ID
	for i := range both {
		both[i] = w.Founder.Arrival()
		w.Founder.Booked(host, host.Room(), both[i], w.Stay(30, 14))
	}
	if _, err := w.Founder.Try(amend.SamePerson{Arrival: both[0], Other: both[1]}); core.CodeOf(err) != core.Refused {
		t.Errorf("it says %v", err)
	}
}
