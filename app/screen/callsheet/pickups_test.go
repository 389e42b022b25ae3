package callsheet_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/screen/callsheet"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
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
			s := smallscheme.New(t)
			id := s.Guest("Maria", c.was)
			meet := command.Batch{Commands: []command.Command{
				arrivals.Arrange{Arrival: id, Gap: core.GapPickup},
				arrivals.EditPersonal{Arrival: id, Edit: func(p *core.Personal) { p.SetPickup(core.Personal{MetBy: "Gary Webb", MetByPhone: "07700 900301"}) }},
			}}
			s.Do(s.Founder, meet)
			guest, err := s.Founder.ArrivalDetail(t.Context(), id)
			expect.NoError(t, err)
			facts := guest.Seen().Facts
			facts.At = core.InstantOf(s.Now.AddDate(0, 0, c.now))
			s.Do(s.Founder, arrivals.ChangeArrival{Arrival: id, Facts: facts})
			s.Now = s.Now.AddDate(0, 0, c.wait)

			agenda, err := s.Founder.Agenda(t.Context(), today.Query{Urgent: true, Limit: 50})
			expect.NoError(t, err)
			namesGary := func(task command.Task) bool { return strings.Contains(task.Title, "Gary Webb") }
			expect.Equal(t, slices.ContainsFunc(agenda.Tasks, namesGary), c.urgent)
			d := s.Desk(s.Founder)
			d.Put(callsheet.Open(d, s.Founder.Store, page, xwidget.RealTime))
			uitest.Wants(t, d.Page(), "Gary Webb", "07700 900301", "Update pickup")

			s.Do(s.Founder, meet)
			guest, err = s.Founder.ArrivalDetail(t.Context(), id)
			expect.NoError(t, err)
			expect.Len(t, guest.Arranged, 1)
			d = s.Desk(s.Founder)
			d.Put(callsheet.Open(d, s.Founder.Store, page, xwidget.RealTime))
			uitest.Lacks(t, d.Page(), "Gary Webb")
		})
	}
}
