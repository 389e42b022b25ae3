//go:build trials

package simulation_test

import (
	"fmt"
	"slices"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// seekVolunteer starts a search whose entries all name each other, and returns a check that it has survived a mishap.
func (y *year) seekVolunteer(c *installation) (survived func()) {
	name := fmt.Sprint("Chipo ", y.landings)
	offer := y.do(c, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferExam, Capacity: 1}})
	who := y.do(c, arrivals.RecordColleague{Personal: core.Personal{Given: name}})
	y.do(c, match.AskInTurn{Requests: []match.Request{{Need: match.Need{Arrival: who, Kind: core.OfferExam}, Offers: []core.ID{offer}}}})
	return func() {
		searches, err := match.Read(y.Context(), y.store(c), match.Searches, nil)
		y.ok(err)
		searches = slices.DeleteFunc(searches, func(s match.Search) bool { return s.Name != name })
		if len(searches) != 1 || len(searches[0].Open) != 1 {
			y.Fatalf("%s should have one search with one request: %+v", c.name, searches)
		}
		expect.Contains(y, searches[0].Words, "has until")
	}
}
