package arrival

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// outsideStay is the card for a hotel or the like.
func (s *screen) outsideStay(l *lodging, tag fyne.CanvasObject) []fyne.CanvasObject {
	place := s.detail.PlaceOf(l.outside.Said)
	title := "Staying " + atPlace(place)
	if l.nights.From > core.DateOf(s.desk.Now()) {
		title = "Next stay is " + atPlace(place) + " from " + weekday(l.nights.From)
	}
	remove := command.Way{Do: arrivals.Unarrange{Arrival: s.detail.Arrival, Gap: core.GapBed, Said: l.outside.Said}}
	return []fyne.CanvasObject{
		parts.Head(title, "", s.changeStayButton(l.outside), xwidget.NewButton(xwidget.Quiet, "Remove", s.follow(remove))),
		parts.Sentences(
			parts.Fact{Label: "Address", Value: cmp.Or(place.Address, "Not recorded"), Extra: tag},
			parts.Fact{Label: "First night", Value: weekday(l.nights.From)},
			s.leaves(l),
			parts.Fact{Label: "Price", Value: place.Price()}),
	}
}

func atPlace(p guests.OtherPlace) string {
	switch {
	case p.Kind == guests.Family:
		return "with family or friends"
	case p.Address != "":
		return "at " + p.Name()
	case p.Kind == guests.Hotel:
		return "in a hotel"
	}
	return "in a bed arranged outside Settle"
}

// changeStayButton is nil unless the arrangement is a stay that the user can change.
func (s *screen) changeStayButton(a core.Arrangement) fyne.CanvasObject {
	for _, stay := range s.detail.OtherStays {
		if stay.Said == a.Said && s.detail.Mine {
			return ui.CompactButton(xwidget.Secondary, "Change", func() { s.changeStay(stay) })
		}
	}
	return nil
}

func (s *screen) changeStay(stay guests.OtherStay) {
	change := arrivals.Arrange{Arrival: s.detail.Arrival, Gap: core.GapBed, Nights: stay.Nights, Place: stay.OtherPlace, Replaces: stay.Said}
	s.follow(command.Way{Do: change})()
}

// changePresentStay opens the stay that Arrivals shows, if it is still outside Settle.
func (s *screen) changePresentStay() {
	present := s.journey.ListedStay()
	for _, stay := range s.detail.OtherStays {
		if stay.Said == present.Outside {
			s.changeStay(stay)
		}
	}
}
