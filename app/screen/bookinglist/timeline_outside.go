package bookinglist

import (
	"context"
	"strings"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
)

// readOutside returns the stays in hotels and the like, for the guests whom the filters choose.
func (t *timeline) readOutside(ctx context.Context, c choices, period core.Range) ([]roster.OutsideStay, error) {
	if !placesGuests(t.s.desk.Me()) || c.whose == whoseRooms {
		return nil, nil
	}
	f := roster.OutsideFilter{Nights: period, Org: c.trust(), Text: c.text}
	if f.Org == "" && c.whose != whoseAll {
		f.Org = roster.Supported
	}
	return t.s.data.OutsideStays(ctx, f)
}

// appendOutside gives each stay a row, because a hotel has many rooms.
func (t *timeline) appendOutside(rows []xwidget.TimelineRow) []xwidget.TimelineRow {
	if len(t.got.outside) == 0 {
		return rows
	}
	rows = append(rows, xwidget.TimelineRow{Heading: true, Title: "Hotels and family", Note: plural.Of(len(t.got.outside), "stay")})
	for _, stay := range t.got.outside {
		bar := t.got.bar(stay.Nights)
		bar.Key = keyOf(keyGuest, stay.Arrival)
		bar.Text = stay.Guest
		bar.Tone = look.Neutral
		bar.Detail = strings.TrimSuffix(stay.Guest+" · "+listing.Dates(stay.Nights)+" · "+stay.Price(), " · ")
		rows = append(rows, xwidget.TimelineRow{Key: bar.Key, Title: stay.Name(), Note: stay.Price(), Bars: []xwidget.TimelineBar{bar}})
	}
	return rows
}
