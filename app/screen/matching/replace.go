package matching

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// withoutMatch is a view in which a match has been cancelled, so that the lead sees who could take over before ending it.
type withoutMatch struct {
	command.View
	pairing core.ID
	kind    core.OfferKind
	found   bool // the match is of that kind, and has not really ended
}

// Unwrap is for [command.ViewAs].
func (v *withoutMatch) Unwrap() command.View { return v.View }

// Offer implements [command.View].
func (v *withoutMatch) Offer(id core.ID) (*core.Offer, error) {
	o, err := v.View.Offer(id)
	if err != nil || o.Facts.Kind != v.kind {
		return o, err
	}
	i := slices.IndexFunc(o.Pairings, func(p *core.Pairing) bool { return p.ID == v.pairing && p.State == core.PairingAccepted })
	if i < 0 {
		return o, nil
	}
	offer, cancelled := *o, *o.Pairings[i]
	cancelled.State = core.PairingWithdrawn
	offer.Pairings, v.found = slices.Replace(slices.Clone(o.Pairings), i, i+1, &cancelled), true
	return &offer, nil
}

// afterMatch decides a request as if a match had ended, which a batch does not show to its later commands.
type afterMatch struct {
	ask     command.Command
	pairing core.ID
	kind    core.OfferKind
}

// Decide implements [command.Command].
func (c afterMatch) Decide(v command.View) ([]core.Draft, error) {
	return c.ask.Decide(&withoutMatch{View: v, pairing: c.pairing, kind: c.kind})
}

func (s *person) replacementBanner() fyne.CanvasObject {
	return xwidget.VBox(look.Space8,
		xwidget.NewBanner(xwidget.BannerWarning, "", "Sending a request ends the current match. That volunteer will be told that they are no longer needed."),
		xwidget.Row(0, ui.WayButton(s.desk, command.Way{Label: "End the match without asking anyone", Do: waiting.Replace{Pairing: s.toReplace}})))
}
