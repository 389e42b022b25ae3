package callsheet_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/ui/callsheet"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	scheme "settle.example/settle/internal/test/office"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

func TestADriverWhoExpectsAnotherFlightIsPhonedInTime(t *testing.T) {
	for name, c := range map[string]struct {
		was, now, wait int // days
		urgent         bool
	}{
		"he expects tomorrow's flight": {1, 14, 0, true},
		"she now lands tomorrow":       {14, 1, 0, true},
		"she landed last week":         {14, 1, 13, true},
		"both are far off":             {10, 14, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			o := scheme.New(t, false)
			id := o.Guest(o.Lead, "Maria", c.was)
			meet := m.Batch{Commands: []m.Command{
				m.Arrange{Arrival: id, Gap: m.GapPickup},
				m.EditPersonal{Arrival: id, Edit: func(p *m.Personal) { p.SetPickup(m.Personal{MetBy: "Gary Webb", MetByPhone: "07700 900301"}) }},
			}}
			o.Do(o.Lead, meet)
			guest, err := o.Lead.ArrivalDetail(t.Context(), id)
			expect.NoError(t, err)
			facts := guest.Seen().Facts
			facts.At = m.InstantOf(o.Now.AddDate(0, 0, c.now))
			o.Do(o.Lead, m.ChangeArrival{Arrival: id, Facts: facts})
			o.Now = o.Now.AddDate(0, 0, c.wait)

			agenda, err := o.Lead.Agenda(t.Context(), today.Query{Urgent: true, Limit: 50})
			expect.NoError(t, err)
			namesGary := func(task m.Task) bool { return strings.Contains(task.Title, "Gary Webb") }
			expect.Equal(t, slices.ContainsFunc(agenda.Tasks, namesGary), c.urgent)
			o.Sit(o.Lead).Put(callsheet.New(o.Desk, o.Lead.Store))
			uitest.Wants(t, o.Desk.Page(), "Gary Webb", "07700 900301", "Update pickup")

			o.Do(o.Lead, meet)
			guest, err = o.Lead.ArrivalDetail(t.Context(), id)
			expect.NoError(t, err)
			expect.Len(t, guest.Arranged, 1)
			o.Sit(o.Lead).Put(callsheet.New(o.Desk, o.Lead.Store))
			uitest.Lacks(t, o.Desk.Page(), "Gary Webb")
		})
	}
}
