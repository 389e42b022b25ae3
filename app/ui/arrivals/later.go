package arrivals

import (
	"context"
	"strconv"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// longestPeriod is the days in "Next 12 months".
const longestPeriod = 366

// offerLater replaces the message for an empty period if people arrive at another time.
func (s *gaps) offerLater() {
	f := today.OverviewFilter{GapFilter: marketplace.GapFilter{Org: s.route.Get("org"), Within: min(longestPeriod, marketplace.JourneyLasts)}}
	read := func(ctx context.Context) ([]today.Person, error) { return s.read(ctx, f) }
	ui.Load(s.desk.Work(), &s.latest, read, func(all []today.Person, _ error) { // after an error the first message stays
		count, first := 0, marketplace.MaxDate
		for _, p := range all {
			if lands := p.Lands.Date(); lands >= marketplace.DateOf(s.desk.Now()) {
				count, first = count+1, min(first, lands)
			}
		}
		if count == 0 {
			return
		}
		to := s.route.Set("month", "").Set("text", "").Set("days", strconv.Itoa(longestPeriod))
		s.later = xwidget.NewCard(xwidget.NewEmptyState(look.IconArrivals, "Nobody is arriving in this period",
			xwidget.CountOf(count, "person is", "people are")+" expected in the next 12 months. The next landing is on "+first.Long()+".",
			xwidget.NewButton(xwidget.Secondary, "Show the next 12 months", func() { s.desk.Go(to) })))
		s.show()
	})
}
