package arrivals

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// ArrangedWords is [core.Arrangement.Label] with the address, if there is one.
func (d *ArrivalDetail) ArrangedWords(a core.Arrangement) string {
	if address := d.PlaceOf(a.Said).Address; address != "" {
		return a.Label() + " (" + address + ")"
	}
	if a.Gap == core.GapAstray && d.Airport == "" {
		return "The booking dates are correct for their arrival on " + a.Days.From.Long()
	}
	if d.OwnHome && a.Gap == core.GapBed {
		return "They have somewhere to live, so they do not need a bed from " + a.Days.From.Long()
	}
	return a.Label()
}

// ArrivalDetail is an arrival's page.
type ArrivalDetail struct {
	guests.ArrivalRow
	Given, Family string
	Email, Phone  string
	Flight        string
	Terminal      string
	Note          string
	Languages     []string
	Bookings      []bookings.BookingRow
	Pairings      []volunteers.PairingRow
	Mine          bool
	Erased        bool
	Tasks         []command.Task // one for each gap that shows now
	Arranged      []core.Arrangement
	Home          core.NextHome

	MovingTo  string // the organisation of a move that is waiting for a coordinator's computer
	MovedAway bool   // from the user's organisation

	OtherStays []guests.OtherStay // the beds in Arranged
}

// ArrivalSeen is an arrival as a form loaded it.
type ArrivalSeen struct {
	Facts    core.ArrivalFacts
	Personal core.Personal
}

// Seen returns the recorded values that the page shows.
func (d *ArrivalDetail) Seen() *ArrivalSeen {
	p := d.Personal
	p.Given, p.Family, p.Email, p.Phone, p.Flight, p.Terminal, p.Note, p.Reference = d.Given, d.Family, d.Email, d.Phone, d.Flight, d.Terminal, d.Note, d.Ref
	return &ArrivalSeen{
		Facts: core.ArrivalFacts{
			Org: d.Org, Site: d.Site, Group: d.Group, Route: d.Route, At: d.At, Airport: d.Airport, Nights: d.Nights, Needs: d.Needs,
			Budget: d.Budget, Languages: d.Languages,
		},
		Personal: p,
	}
}

// PlaceOf describes one of the beds in Arranged, as far as that was entered and can be read.
func (d *ArrivalDetail) PlaceOf(said core.Ref) guests.OtherPlace {
	for _, stay := range d.OtherStays {
		if stay.Said == said {
			return stay.OtherPlace
		}
	}
	return guests.OtherPlace{}
}
