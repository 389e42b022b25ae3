package nightsreport

import (
	"maps"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// drawChart has a bar for each month of the period. It includes nights that are not recorded yet.
func (s *screen) drawChart() {
	unrecorded, months := s.got.caveats.ByMonth, map[core.Date]nights.Row{}
	for first := range unrecorded {
		months[first] = nights.Row{}
	}
	for _, m := range s.got.months {
		months[m.Month] = m
	}
	var labels []string
	slept := xwidget.Series{Name: "Provided"}
	pending := xwidget.Series{Name: "Not recorded yet"}
	planned := xwidget.Series{Name: "Including planned nights"}
	for _, first := range s.ledger(true).ChartMonths(maps.Keys(months)) {
		m := months[first]
		labels = append(labels, first.Time().Format("Jan 2006"))
		slept.Values = append(slept.Values, float64(m.Nights))
		pending.Values = append(pending.Values, float64(unrecorded[first]))
		planned.Values = append(planned.Values, float64(m.Nights+unrecorded[first]+m.Planned))
	}
	if len(unrecorded) == 0 {
		pending = xwidget.Series{}
	}
	s.chart.SetData(labels, slept)
	s.chart.SetPending(pending)
	s.chart.SetGhost(planned)
}
