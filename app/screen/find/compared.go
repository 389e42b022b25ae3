package find

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// line is one thing that is compared, with its value in each room.
type line struct {
	label  string
	values []value
}

// value is a coloured text or a boolean.
type value struct {
	text string
	tone look.Tone
	is   answer
}

type answer int

const (
	isText answer = iota
	isYes
	isNo
)

func textValue(text string) value {
	if text == "" {
		return value{text: "Not provided"}
	}
	return value{text: text}
}

func yes(v bool) value {
	if v {
		return value{text: "Yes", is: isYes}
	}
	return value{text: "No", is: isNo}
}

func (v value) object() fyne.CanvasObject {
	switch v.is {
	case isYes:
		return xwidget.TopRow(6, xwidget.NewGlyph(look.IconCheck, look.Success.Figure(), 20), xwidget.NewText(xwidget.Body, v.text))
	case isNo:
		return xwidget.NewText(xwidget.Muted, v.text)
	}
	t := xwidget.NewText(xwidget.Body, v.text)
	if v.tone != look.Neutral {
		t.Style, t.Color = xwidget.Strong, v.tone.Figure()
	}
	return t
}

// compared returns what differs between rooms, and what is the same in all.
func compared(desk ui.Desk, stay listing.Stay, chosen []rooms.RoomDetail, warnings map[core.ID]string) (differ, same []line) {
	var features core.Features
	for _, d := range chosen {
		features |= d.Facts.Features
	}
	add := func(label string, of func(*rooms.RoomDetail) value) {
		l := line{label: label}
		alike := true
		for i := range chosen {
			l.values = append(l.values, of(&chosen[i]))
			alike = alike && l.values[i] == l.values[0]
		}
		if alike {
			same = append(same, l)
		} else {
			differ = append(differ, l)
		}
	}
	if len(warnings) > 0 {
		add("Warnings and notes", func(d *rooms.RoomDetail) value { return textValue(cmp.Or(warnings[d.ID], "None shown")) })
	}
	addStay(add, desk, stay)
	add("Bed", func(d *rooms.RoomDetail) value { return textValue(d.Facts.Bed.Label()) })
	add("Bathroom", func(d *rooms.RoomDetail) value { return textValue(d.Facts.Bathroom.Label()) })
	for _, f := range core.AllFeatures() {
		if features.Has(f) {
			add(listing.FeatureLabel(f), func(d *rooms.RoomDetail) value {
				if !d.Facts.Features.Has(f) {
					return textValue("Ask the host")
				}
				return yes(true)
			})
		}
	}
	addHome(add, desk, chosen)
	return differ, same
}

type adder func(label string, of func(*rooms.RoomDetail) value)

// addStay compares what the stay costs, whether the room is free and how far it is.
func addStay(add adder, desk ui.Desk, stay listing.Stay) {
	if stay.Whole() {
		add("Availability", func(d *rooms.RoomDetail) value {
			if d.CalendarHidden {
				return textValue("Not shown")
			}
			p := bookings.PlacementIn(d, stay.Dates, core.InstantOf(desk.Now()))
			if d.StateNow == core.RoomLive && !d.Reprice && p.Check(rooms.LevelRefuse&^(rooms.ListingFindings|rooms.Untold)) == 0 {
				return value{text: "Available", tone: look.Success}
			}
			return value{text: "Not available", tone: look.Danger}
		})
		add("Total rent", func(d *rooms.RoomDetail) value {
			return textValue(core.Rent(d.Week, stay.Dates.Nights()).String())
		})
	}
	if place, ok := listing.Place(desk.Reference(), stay.Near); ok {
		add("Distance", func(d *rooms.RoomDetail) value {
			trip := rooms.TripTo(&d.Room, place)
			return textValue(trip.From.Away(trip.KM))
		})
		if _, isSite := desk.Reference().Site(place.Code); isSite {
			add("Getting to work", func(d *rooms.RoomDetail) value { return textValue(rooms.CommuteTo(&d.Room, place.Code).Label()) })
		}
	}
	add("Postcode area", func(d *rooms.RoomDetail) value {
		if town, ok := desk.Reference().OutcodeTown(d.Facts.Outcode); ok {
			return textValue(d.Facts.Outcode + ", " + town)
		}
		return textValue(d.Facts.Outcode)
	})
}

// addHome compares the home, its terms and whose it is.
func addHome(add adder, desk ui.Desk, chosen []rooms.RoomDetail) {
	add("The rent includes", func(d *rooms.RoomDetail) value {
		return textValue(strings.Join(listing.IncludedLabels(d.Facts.Included), ", "))
	})
	add("Household", func(d *rooms.RoomDetail) value {
		return textValue(listing.Household(d.Facts.Household, desk.Reference()))
	})
	add("People and pets", func(d *rooms.RoomDetail) value { return textValue(d.Household.Company()) })
	add("Shared space", func(d *rooms.RoomDetail) value { return textValue(d.Facts.Shared.Label()) })
	add("Booking terms", func(d *rooms.RoomDetail) value {
		return textValue(strings.Join(listing.Terms(d.Facts), ". ") + ".")
	})
	add("House rules", func(d *rooms.RoomDetail) value { return textValue(d.Rules) })
	add("Type of room", func(d *rooms.RoomDetail) value { return textValue(d.Facts.Supply.Label()) })
	add("Host", func(d *rooms.RoomDetail) value {
		if d.HostName == "" {
			return textValue(d.HostOrgName)
		}
		return textValue(d.HostName + ", " + d.HostOrgName)
	})
	if slices.ContainsFunc(chosen, func(d rooms.RoomDetail) bool { return d.Clearance.Warning() != "" }) {
		add("Approval", func(d *rooms.RoomDetail) value { return textValue(cmp.Or(d.Clearance.Warning(), "No warnings")) })
	}
	add("Incomplete listing", func(d *rooms.RoomDetail) value { return yes(d.Facts.Pending) })
}
