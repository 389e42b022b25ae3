package room

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// price is the card of the rent by week, by night and for the stay, compared with the area average and the cap.
type price struct {
	card *xwidget.Card

	week, night, dates, total *xwidget.Text
	free                      *xwidget.Tag
	trouble                   *xwidget.Text
	stay                      *fyne.Container
	meter                     *xwidget.FairPriceMeter
	area, source              *xwidget.Text
}

func newPrice() *price {
	p := &price{
		week: xwidget.NewText(xwidget.Title, ""), night: xwidget.NewText(xwidget.Muted, ""),
		dates: xwidget.NewText(xwidget.Body, ""), total: xwidget.NewText(xwidget.Heading, ""), free: xwidget.NewTag(look.Success, ""),
		trouble: xwidget.NewText(xwidget.Caption, ""), meter: xwidget.NewFairPriceMeter("", 0, 0, 0), source: xwidget.NewText(xwidget.Caption, ""),
	}
	p.area = xwidget.NewText(xwidget.Strong, "")
	p.stay = xwidget.VBox(look.Space4, xwidget.NewRule(), xwidget.Inset(look.Space8, 0, 0, 0, p.dates), p.total, xwidget.Row(0, p.free), p.trouble)
	p.card = xwidget.NewCard(xwidget.VBox(look.Space16, xwidget.VBox(0, p.week, p.night), p.stay, xwidget.NewRule(), p.area, p.meter, p.source))
	return p
}

// show writes the figures for a room and the chosen nights.
func (p *price) show(d rooms.RoomDetail, dates core.Range, now core.Instant, offered bool) {
	today := now.Date()
	p.week.Content, p.night.Content = d.Week.Week(), "or "+d.Week.Night().String()+" a night"
	if d.Week == 0 {
		p.week.Content, p.night.Content = "Rent not set", "The host has not entered the rent."
	}
	if d.NotCapped && d.Week > 0 {
		p.night.Content += " (not capped)"
	}
	p.free.Hidden, p.total.Hidden, p.trouble.Hidden = !dates.Valid(), !dates.Valid() || d.Week == 0, true
	p.dates.Content = "Select nights in the calendar to see the cost."
	if d.CalendarHidden {
		p.free.Hidden, p.total.Hidden = true, true
		p.dates.Content = "Only the host, recruitment leads and coordinators can see when this room is available."
	} else if dates.Valid() {
		p.dates.Content = dates.String()
		p.total.Content = core.Rent(d.Week, dates.Nights()).String() + " for " + plural.Count(dates.Nights(), "night", "nights")
		p.showFree(&d, dates, now)
		if !offered {
			p.free.Set(look.Neutral, "Not currently offered")
			p.trouble.Hidden = true
		}
	}
	p.meter.Area, p.meter.Price, p.meter.Cap, p.meter.Average = d.Facts.Area, int64(d.Week), int64(d.CapWeek), int64(d.AvgWeek)
	p.meter.Hidden = d.NotCapped
	p.source.Content = sourceOf(&d, today)
	p.card.Refresh()
}

// showFree shows whether the nights can be requested, or which of the host's terms prevents it.
func (p *price) showFree(d *rooms.RoomDetail, dates core.Range, now core.Instant) {
	placement := bookings.PlacementIn(d, dates, now)
	found, trouble := placement.Check(rooms.LevelRefuse&^rooms.ListingFindings|rooms.HostAway|rooms.DaysAway), ""
	found &^= rooms.TooSoon.If(found.Has(rooms.LevelRefuse &^ rooms.TooSoon)) // a phone call would not help
	if found.Has(rooms.LevelRefuse) {
		trouble = core.Sentence(placement.Refusal(found))
	}
	switch found.First() {
	case 0:
		p.free.Set(look.Success, "Available on these nights")
		trouble = asked(d, dates)
	case rooms.HostAway:
		p.free.Set(look.Warning, "Host may be unavailable")
		trouble = "The host recently said that they are not available. Check with them before you send a request."
	case rooms.DaysAway:
		p.free.Set(look.Warning, "Host away on first night")
		trouble = placement.Cautions(rooms.DaysAway)[0]
	case rooms.TooSoon:
		p.free.Set(look.Warning, "Phone the host first")
		trouble += " The host can agree to less notice."
	case rooms.Untold:
		p.free.Set(look.Warning, "Tell the host first")
		trouble = placement.Cautions(rooms.Untold)[0]
	case rooms.Reopening:
		p.free.Set(look.Warning, "A booking is waiting to reopen")
	case rooms.Taken:
		p.free.Set(look.Danger, "Some nights are not available")
	default:
		p.free.Set(look.Warning, "You cannot request these nights")
	}
	p.trouble.Content, p.trouble.Hidden = trouble, trouble == ""
}

// asked says who asks for some of the nights. A request holds nothing: the host chooses.
func asked(d *rooms.RoomDetail, dates core.Range) string {
	words := ""
	for _, b := range d.Busy {
		if b.Booking.IsZero() || b.State != core.StateRequested || !b.Overlaps(dates) {
			continue
		}
		if b.Who != "" {
			return "Some of these nights have been requested for " + b.Who + ". The host has not answered yet."
		}
		words = "Someone else has requested some of these nights. The host has not answered yet."
	}
	return words
}

// sourceOf says where the cap and the average come from.
func sourceOf(d *rooms.RoomDetail, today core.Date) string {
	if d.CapWeek == 0 {
		return "There is no rent cap for this area yet. A coordinator can add one on the Rent cap page."
	}
	if d.NotCapped {
		return listing.NotCapped + " The cap for a room in a home here is " + d.CapWeek.Week() + ", which is " + d.CapBasis + "."
	}
	return listing.CapNote(d.CapBasis, d.CapArea, d.CapSource, today)
}
