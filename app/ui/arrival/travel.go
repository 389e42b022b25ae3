package arrival

import (
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/travel"
)

func readTravel(ctx context.Context, data Data, d *marketplace.ArrivalDetail, now time.Time) (travel.Check, error) {
	source, ok := data.(travel.Source)
	if glance, _ := travel.Glance(&d.ArrivalRow, now); !ok || !glance.Applies {
		return travel.Check{}, nil
	}
	return travel.Read(ctx, source, d.Arrival, now)
}

// withTravel adds below the summary whether the person is ready to travel, and what is missing.
func (s *screen) withTravel(summary fyne.CanvasObject) fyne.CanvasObject {
	if !s.travel.Applies {
		return summary
	}
	missing := xwidget.NewText(xwidget.Body, s.travel.Summary())
	return xwidget.VBox(look.Space8, summary, xwidget.NewRule(),
		xwidget.Row(look.Space8, xwidget.NewTag(standing.TravelTag(s.travel)), xwidget.Grow(missing)))
}
