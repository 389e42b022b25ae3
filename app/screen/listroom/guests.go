package listroom

import (
	"strings"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// forWomen is the features that are asked as one question, because they are easy to confuse as separate boxes.
const forWomen = core.WomenGuests | core.WomenOnly

// whoCanStay has the answers, from the widest to the narrowest.
var whoCanStay = []struct {
	xwidget.Option
	feature core.Features
}{
	{xwidget.Option{Value: "anyone", Label: "Women or men"}, 0},
	{xwidget.Option{Value: "women-guests", Label: listing.FeatureLabel(core.WomenGuests), Note: "Men may live in the home"}, core.WomenGuests},
	{xwidget.Option{Value: "women-only", Label: listing.FeatureLabel(core.WomenOnly), Note: "No men live or stay in the home"}, core.WomenOnly},
}

// guestQuestions decide who is proposed for the room, so they are never folded away from a new offer.
type guestQuestions struct {
	who         *xwidget.RadioGroup
	pets        *xwidget.TextField
	fWho, fPets *xwidget.Field
}

func newGuestQuestions(changed func()) *guestQuestions {
	var options []xwidget.Option
	for _, answer := range whoCanStay {
		options = append(options, answer.Option)
	}
	g := &guestQuestions{who: xwidget.NewRadioGroup(options, func(xwidget.Option) { changed() }), pets: line()}
	g.fWho = xwidget.NewField("Who can stay?", "", g.who)
	g.fPets = xwidget.NewField("Pets (optional)", "For example, “A small dog” or “None”", g.pets)
	return g
}

func (g *guestQuestions) write(a *answers) {
	g.pets.SetText(a.Household.Pets)
	g.who.SetValue(narrowestIn(a.Features))
}

func (g *guestQuestions) read(a *answers) {
	a.Household.Pets = strings.TrimSpace(g.pets.Text())
	if g.who.Value() == narrowestIn(a.Features) { // a listing that has both features is left as it is
		return
	}
	for _, answer := range whoCanStay {
		if answer.Value == g.who.Value() {
			a.Features = a.Features&^forWomen | answer.feature
		}
	}
}

func narrowestIn(has core.Features) (value string) {
	for _, answer := range whoCanStay {
		if has.Has(answer.feature) {
			value = answer.Value
		}
	}
	return value
}
