package arrivallist_test

import (
	"slices"
	"testing"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// withFewLacks has 4 people who landed 12 days ago. Ada and Bea have 3 steps late, and nobody has heard from Ada.
// All but Bea want some help. Only Ada has a buddy, who should have been in touch.
func withFewLacks(t *testing.T) *smallscheme.Scheme {
	t.Helper()
	s := smallscheme.New(t)
	ada, bea := s.Guest("Ada", 1), s.Guest("Bea", 1)
	s.Match(s.Offer(s.Member("Liza Cruz"), core.OfferBuddy), ada)
	s.Now = s.Now.AddDate(0, 0, 13)
	cai, dev := s.Guest("Cai", -12), s.Guest("Dev", -12) // their steps were due before they were added
	for guest, help := range map[core.ID]string{ada: "bank,gp", bea: "", cai: "bank", dev: "bank,gp"} {
		s.Do(s.Founder, command.Batch{Commands: []command.Command{
			arrivals.RecordOwnHome{Arrival: guest},
			arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Name: "Frances Doyle"},
			arrivals.RecordAnswers{Arrival: guest, Texts: map[core.Field]string{core.FieldHelp: help}},
		}})
		var ticks command.Batch
		j := journeyOf(t, s, guest)
		for _, step := range j.Steps {
			if step.Status == arrivals.StatusLate && !slices.Contains([]string{"bank", "gp", "ni_number"}, step.Key) {
				ticks.Commands = append(ticks.Commands, j.Tick(step.Key, core.StepNotNeeded, 0))
			}
		}
		if guest != ada {
			ticks.Commands = append(ticks.Commands, j.Tick(core.DayHeard, core.StepDone, 0))
		}
		s.Do(s.Founder, ticks)
	}
	return s
}

func TestCommonNotesOnlyShowWhereTheyAreTheReason(t *testing.T) {
	const savedNotesColumn = 10
	s := withFewLacks(t)
	for days, first := range map[string]string{
		"":    "No contact for 12 days",
		"now": "No contact for 12 days · 3 steps late · Waiting for 2 types of help",
	} {
		desk := show(s, s.Founder, byName.Set("days", days))
		for row, want := range []string{first, "3 steps late", "No volunteer (Bank account)", "Waiting for 2 types of help"} {
			expect.Equal(t, grid(desk).Cells(row)[notesColumn].Text, want, days)
		}
		rows := savedRows(t, desk)
		expect.Equal(t, rows[len(rows)-4][savedNotesColumn], "No contact for 12 days · No volunteer (Bank account) · No volunteer (GP registration) · 3 steps late")
	}
}

func TestARowDoesNotSayWhatMostRowsWould(t *testing.T) {
	const savedPickupColumn = 6
	w := newWorld(t)
	w.Do(w.office, arrivals.Arrange{Arrival: w.add(w.office, "Ada", 1), Gap: core.GapPickup})
	w.Now = w.Now.AddDate(0, 0, 3)
	desk := w.open(w.office, "")
	cells := grid(desk).Cells(0)
	expect.Equal(t, cells[landingColumn].Secondary, "")
	expect.Equal(t, [2]string{cells[pickupColumn].Text, cells[pickupColumn].Secondary}, [2]string{"Arranged", ""})
	rows := savedRows(t, desk)
	expect.Equal(t, rows[len(rows)-1][savedPickupColumn], "Arranged")
}
