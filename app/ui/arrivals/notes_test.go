package arrivals_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestCommonNotesOnlyShowWhereTheyAreTheReason(t *testing.T) {
	const notesColumn, savedNotesColumn = 7, 10
	silent := m.Lack{Want: m.WantContact, Label: "no contact for 12 days"}
	late := m.Lack{Want: m.WantSteps, Label: "3 steps late"}
	bank, gp := m.Lack{Want: m.WantHelp, Label: "no volunteer (Bank)"}, m.Lack{Want: m.WantHelp, Label: "no volunteer (GP)"}
	data := &gapData{}
	for i, lacks := range [][]m.Lack{{silent, bank, gp, late}, {late}, {bank}, {bank, gp}} {
		data.list.Rows = append(data.list.Rows, m.GapRow{Arrival: m.ID{byte(i + 1)}, Name: "Kofi Ansah", Lacks: lacks})
	}
	for days, first := range map[string]string{
		"":    "No contact for 12 days",
		"now": "No contact for 12 days · 3 steps late · Waiting for 2 types of help",
	} {
		desk := uitest.New(t)
		desk.Put(arrivals.Open(desk, listing(desk, data), ui.To(ui.PageArrivals).Set("days", days)))
		for row, want := range []string{first, "3 steps late", "No volunteer (Bank)", "Waiting for 2 types of help"} {
			expect.Equal(t, grid(desk).Cells(row)[notesColumn].Text, want, days)
		}
		rows := savedRows(t, desk)
		expect.Equal(t, rows[len(rows)-4][savedNotesColumn], "No contact for 12 days · No volunteer (Bank) · No volunteer (GP) · 3 steps late")
	}
}

func TestARowDoesNotSayWhatMostRowsWould(t *testing.T) {
	const landingColumn, pickupColumn, savedPickupColumn = 1, 3, 6
	w := newWorld(t)
	w.Do(w.office, m.Arrange{Arrival: w.add(w.office, "Ada", 1), Gap: m.GapPickup})
	w.Now = w.Now.AddDate(0, 0, 3)
	desk := w.open(w.office, "")
	cells := grid(desk).Cells(0)
	expect.Equal(t, cells[landingColumn].Secondary, "")
	expect.Equal(t, [2]string{cells[pickupColumn].Text, cells[pickupColumn].Secondary}, [2]string{"Arranged", ""})
	rows := savedRows(t, desk)
	expect.Equal(t, rows[len(rows)-1][savedPickupColumn], "Arranged · Outside Settle")
}
