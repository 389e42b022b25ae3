package arrival

import (
	"cmp"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
)

// findVolunteer starts with the help that the arrival needs next.
func (s *screen) findVolunteer() {
	d, kind := s.detail, marketplace.OfferMentor
	switch unmet := !d.HasPickup || d.PickupGap.Kind == marketplace.GapPickup; {
	case unmet && !d.PickupArranged && d.Airport != "" && !s.landed():
		kind = marketplace.OfferPickup
	case !d.HasBuddy && s.journey.Answers.Buddy != marketplace.WishNo:
		kind = marketplace.OfferBuddy
	}
	s.desk.Go(ui.FindVolunteer(match.Need{Arrival: d.Arrival, Kind: kind}))
}

// volunteers lists everyone who has been asked to help.
func (s *screen) volunteers(d marketplace.ArrivalDetail) fyne.CanvasObject {
	var rows, actions []fyne.CanvasObject
	for _, p := range d.Pairings {
		rows = append(rows, s.pairingRow(p))
	}
	if len(rows) == 0 {
		rows = append(rows, xwidget.NewText(xwidget.Muted, "No volunteers have been asked yet."))
	}
	if d.Mine && !d.Closed {
		actions = append(actions, compact(xwidget.Secondary, "Find a volunteer", s.findVolunteer))
	}
	return xwidget.NewTitledCard("Volunteers", xwidget.Ruled(rows...), actions...)
}

// rolesInPack names the volunteers whom a guest needs to be able to phone.
var rolesInPack = map[marketplace.OfferKind]string{marketplace.OfferPickup: "driver", marketplace.OfferBuddy: "buddy"}

func (s *screen) pairingRow(p marketplace.PairingRow) fyne.CanvasObject {
	who := p.Volunteer
	if !p.At.IsZero() {
		who += " · " + p.Kind.When(p.At)
	}
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, p.Kind.Label()), xwidget.NewText(xwidget.Muted, who))
	role := rolesInPack[p.Kind]
	verb := "Add the " + role + "’s number"
	if p.VolunteerPhone != "" {
		verb = "Change the " + role + "’s number"
		words.Add(xwidget.NewText(xwidget.Body, "Phone: "+p.VolunteerPhone))
	}
	if s.detail.Mine && role != "" && p.State == marketplace.PairingAccepted {
		words.Add(xwidget.Row(0, xwidget.NewLink(verb, func() { s.askDriversPhone(p) })))
	}
	return xwidget.Row(look.Space16, xwidget.Grow(words), pairingTag(p),
		compact(xwidget.Secondary, "View offer", func() { s.desk.Go(ui.ToID(ui.PageOffer, p.Offer)) }))
}

func (s *screen) askDriversPhone(p marketplace.PairingRow) {
	phone := textOf(p.VolunteerPhone)
	ui.ActForm{
		Title: "Volunteer’s phone number", Body: "Check that they are happy for their number to be printed in the arrival pack.",
		Verb: "Save", Toast: "The number has been saved.", Fields: []*xwidget.Field{xwidget.NewField("Phone", "", phone)},
		Command: func() marketplace.Command { return marketplace.GivePhone{Pairing: p.Pairing, Phone: phone.Text()} },
	}.Show(s.desk)
}

// wishesToMove returns a banner for each wish that has not been followed up.
func (s *screen) wishesToMove(d marketplace.ArrivalDetail) (banners []fyne.CanvasObject) {
	for _, p := range d.Pairings {
		if p.WantsToMove.IsZero() || !d.Mine {
			continue
		}
		told := fmt.Sprintf("They mentioned this to %s on %s. The host has not been told. Speak to the guest in private first.",
			cmp.Or(p.Volunteer, "their volunteer"), p.WantsToMove.Long())
		banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, name(d)+" wants to move", told,
			compact(xwidget.Secondary, "Mark as followed up", func() {
				s.desk.Act(marketplace.NoteWishToMove{Pairing: p.Pairing, Settled: true}, "This has been marked as followed up.", nil)
			})))
	}
	return banners
}

// optionalHelp returns the help for a step that can also be done without a volunteer. A private step has none, because
// every computer can see a pairing.
func optionalHelp(step marketplace.PlannedStep) (marketplace.OfferKind, bool) {
	kind, err := marketplace.ParseOfferKind(step.Helper)
	required := kind == marketplace.OfferPickup || kind == marketplace.OfferBuddy
	return kind, err == nil && !step.Private && !required && slices.Contains(match.Kinds(), kind)
}
