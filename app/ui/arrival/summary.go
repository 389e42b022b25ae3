package arrival

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// summary answers what a lead is asked on the phone: when they land, where they sleep, who meets them and their number.
func (s *screen) summary(d marketplace.ArrivalDetail) fyne.CanvasObject {
	facts := xwidget.Columns(4, 150, look.Space16, s.flightSummary(d), s.bedSummary(d), s.pickupSummary(d), contactSummary(d))
	if d.Note != "" {
		facts = xwidget.VBox(look.Space16, facts, labelled("Other needs", d.Note))
	}
	return xwidget.NewCard(s.withTravel(facts))
}

func (s *screen) landed() bool { return marketplace.LandedBy(s.detail.At).Time().Before(s.desk.Now()) }

// fact shows a value under its label, then any details that are not empty.
func fact(label string, value fyne.CanvasObject, details ...string) *fyne.Container {
	box := xwidget.VBox(2, xwidget.NewText(xwidget.Caption, label), value)
	for _, detail := range details {
		if detail != "" {
			box.Add(xwidget.NewText(xwidget.Body, detail))
		}
	}
	return box
}

func strong(text string) fyne.CanvasObject { return xwidget.NewText(xwidget.Strong, text) }

func tagged(tone look.Tone, text string) fyne.CanvasObject {
	return xwidget.Row(0, xwidget.NewTag(tone, text))
}

func commas(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", ")
}

func (s *screen) flightSummary(d marketplace.ArrivalDetail) fyne.CanvasObject {
	label, airport, terminal := "Flight", d.Airport, d.Terminal
	if a, ok := s.desk.Reference().Airport(d.Airport); ok {
		airport = a.Name
	}
	if d.Airport == "" && d.Flight == "" {
		label = "Arrival"
	}
	if terminal != "" && !strings.Contains(strings.ToLower(terminal), "terminal") {
		terminal = "terminal " + terminal
	}
	flight := d.Flight
	if marketplace.MayLackTime(d.At) && d.Airport != "" && !s.landed() {
		flight = commas(flight, "time not known")
	}
	return fact(label, strong(marketplace.LandingWords(d.At, "2 January 2006")), flight, commas(airport, terminal))
}

func (s *screen) bedSummary(d marketplace.ArrivalDetail) fyne.CanvasObject {
	i := slices.IndexFunc(d.Bookings, func(b marketplace.BookingRow) bool { return b.Booking == d.Booking })
	need := s.travel.Need(marketplace.WantBed, standing.BedOf(&d.ArrivalRow, s.desk.Now()))
	if i < 0 {
		return needFact("Bed", marketplace.WantBed, need)
	}
	b := d.Bookings[i]
	box := fact("Bed", xwidget.NewLink(b.RoomTitle, func() { s.desk.Go(ui.ToID(ui.PageBooking, b.Booking)) }), b.WholeStay().From.Short()+" to "+b.Dates.To.Short())
	tags := xwidget.Flow(look.Space4, xwidget.NewTag(standing.NeedTag(marketplace.WantBed, need)))
	if s.stay.stopped[b.Booking] && d.BedGap.Cause != marketplace.CauseUnavailable {
		tags.Objects[0] = s.bedTag(b)
	} else if b.State == marketplace.StateDraft {
		need.Note = "The request is still a draft"
	}
	if box.Add(tags); need.Note != "" {
		box.Add(xwidget.NewText(xwidget.Body, need.Note))
	}
	return box
}

func needFact(label string, want marketplace.Want, need marketplace.Provided, details ...string) fyne.CanvasObject {
	return fact(label, tagged(standing.NeedTag(want, need)), append([]string{need.Note}, details...)...)
}

func (s *screen) pickupSummary(d marketplace.ArrivalDetail) fyne.CanvasObject {
	i := slices.IndexFunc(d.Pairings, func(p marketplace.PairingRow) bool { return p.Kind == marketplace.OfferPickup && p.State == d.Pickup })
	need := s.travel.Need(marketplace.WantPickup, standing.PickupOf(&d.ArrivalRow, s.desk.Now()))
	switch {
	case d.PickupGap.Kind != 0:
	case d.HasPickup && i >= 0:
		driver, tag := d.Pairings[i], pairingTag(d.Pairings[i])
		if need.State == marketplace.ProvisionToCheck && !driver.Clearance.Stopped {
			tag = xwidget.NewTag(standing.NeedTag(marketplace.WantPickup, need))
		}
		box := fact("Pickup", strong(cmp.Or(driver.Volunteer, "A volunteer")), driver.VolunteerPhone)
		box.Add(xwidget.Row(0, tag))
		return box
	case d.PickupArranged:
		return needFact("Pickup", marketplace.WantPickup, need, d.Personal.Taxi, d.Personal.TaxiPhone)
	}
	return needFact("Pickup", marketplace.WantPickup, need)
}

func contactSummary(d marketplace.ArrivalDetail) fyne.CanvasObject {
	if d.Name == "" || d.Name == d.Alias {
		return fact("Phone", strong("Not available"))
	}
	return fact("Phone", strong(cmp.Or(d.Phone, "Not recorded")), d.Email)
}
