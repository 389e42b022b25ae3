package volunteering

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/volunteers"
)

// groupFacts shows what a group shares, then each person. A plan's lines replace the facts of the same name.
func (s *screen) groupFacts(g group, plan []coming.Line) []fyne.CanvasObject {
	shared := append([]parts.Fact{s.timing(g[0]), s.contact(g[0])}, s.flight(g)...)
	if len(g) == 1 {
		shared = append(shared, personFacts(g[0])...)
	}
	shared = slices.DeleteFunc(append(shared, parts.Fact{Label: "Lead", Value: g.leads()}), func(f parts.Fact) bool {
		return slices.ContainsFunc(plan, func(l coming.Line) bool { return l.Label == f.Label })
	})
	all := []fyne.CanvasObject{parts.Facts(append(shared, cards.PlanFacts(plan...)...)...)}
	if note := g[0].OfferNote; note != "" {
		all = append(all, parts.List(parts.Fact{Label: "Note for guests", Value: note}))
	}
	var people []fyne.CanvasObject
	for _, p := range g {
		if len(g) > 1 {
			people = append(people, xwidget.NewText(xwidget.Strong, joinFacts(p.Guest, p.Job)), parts.Facts(personFacts(p)...))
		}
		people = append(people, parts.List(parts.Fact{Label: "Lead’s note", Value: p.Note}))
	}
	if g.isOuting() {
		people = s.outingFacts(g, people)
	}
	return append(all, people...)
}

// timing returns the time of one-off help, or the week of ongoing help. A pickup follows the landing, as its flight does.
func (s *screen) timing(p volunteers.PairingRow) parts.Fact {
	switch n, at := p.Week(s.today()), cmp.Or(p.Lands, p.At); {
	case p.Kind.OneOff():
		return parts.Fact{Label: "When", Value: p.Kind.When(at), Detail: at.Date().Time().Format("Monday, ") + standing.Day(s.today(), at.Date())}
	case p.Begins > s.today():
		return parts.Fact{Label: "Starts", Value: p.Begins.Long()}
	case n == 0:
		return parts.Fact{}
	case p.Kind == core.OfferBuddy && n <= buddyWeeks:
		return parts.Fact{Label: "Week", Value: fmt.Sprintf("%d of %d", n, buddyWeeks)}
	default:
		return parts.Fact{Label: "Week", Value: plural.Number(n)}
	}
}

func (s *screen) flight(g group) []parts.Fact {
	p := g[0]
	if p.Kind != core.OfferPickup || !isOpen(p) {
		return nil
	}
	if airport, ok := s.desk.Reference().Airport(p.Airport); ok {
		p.Airport = airport.Name
	}
	seats := 0
	for _, person := range g {
		seats, p.Terminal = seats+max(person.Party, 1), cmp.Or(p.Terminal, person.Terminal)
	}
	passengers := plural.Count(seats, "passenger", "passengers")
	if seats > len(g) { // the number of children is not recorded
		passengers = "At least " + passengers
	}
	if len(g) > 1 {
		passengers += " in one car"
	}
	return []parts.Fact{
		{Label: "Airport", Value: cmp.Or(p.Airport, "Not known yet"), Detail: "Terminal " + cmp.Or(p.Terminal, "not known yet")},
		{Label: "Flight", Value: cmp.Or(p.Flight, "Not known yet"), Detail: passengers},
	}
}

func personFacts(p volunteers.PairingRow) []parts.Fact {
	place := parts.Fact{Label: "Staying in", Value: p.Destination}
	if p.Kind == core.OfferPickup && isOpen(p) {
		place = parts.Fact{Label: "Going to", Value: cmp.Or(p.Destination, "Ask their lead")}
		if p.Destination != "" && p.State == core.PairingAccepted {
			place.Detail = "The address is in their arrival pack"
		}
	}
	facts := []parts.Fact{place}
	if p.Party > 1 {
		facts = append(facts, parts.Fact{Label: "Travelling", Value: "With family"})
	}
	for _, l := range guests.ColleagueNoun.Lines(p.Phone, p.Email, p.ContactBy) {
		facts = append(facts, parts.Fact{Label: l.Label, Value: l.Value})
	}
	return facts
}

func (s *screen) contact(p volunteers.PairingRow) parts.Fact {
	if p.Kind.OneOff() || p.State != core.PairingAccepted && p.State != core.PairingEnded {
		return parts.Fact{}
	}
	last, tried := lastContact(p)
	fact := parts.Fact{Label: "Last in touch", Value: "No contact recorded yet"}
	if !last.On.IsZero() {
		fact.Value = standing.Day(s.today(), last.On) + " (" + strings.ToLower(last.How.Label()) + ")"
	}
	if tried > last.On {
		fact.Detail = "Last attempt " + standing.Day(s.today(), tried)
	}
	return fact
}
