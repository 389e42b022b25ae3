package offer

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/volunteers"
)

// pairings lists the offer's pairings and requests, ended ones last.
func (s *screen) pairings(d volunteers.OfferDetail) fyne.CanvasObject {
	var now, over []fyne.CanvasObject
	for _, p := range d.Pairings {
		if p.State == core.PairingAsked || p.State == core.PairingAccepted {
			now = append(now, s.pairing(p))
		} else {
			over = append(over, s.pairing(p))
		}
	}
	if !s.isMine(d) && !visibility.Matches.OpenTo(s.desk.Me().Roles) && len(d.Pairings) == 0 {
		return xwidget.VBox(0)
	}
	if len(now)+len(over) == 0 {
		words := "There have been no requests yet." + choose(s.isMine(d), " New requests will appear on your Home page.", "")
		return xwidget.VBox(0, xwidget.NewTitledCard("Requests", xwidget.NewText(xwidget.Muted, words)))
	}
	parts := []fyne.CanvasObject{}
	if len(now) > 0 {
		parts = append(parts, xwidget.NewTitledCard("Current requests", xwidget.Ruled(now...)))
	}
	if len(over) > 0 {
		parts = append(parts, xwidget.NewTitledCard("Past requests", xwidget.Ruled(over...)))
	}
	return xwidget.VBox(look.PageGap, parts...)
}

// pairing builds one row, with a button for its participants.
func (s *screen) pairing(p volunteers.PairingRow) fyne.CanvasObject {
	line := []string{}
	if !p.At.IsZero() {
		line = append(line, p.Kind.When(p.At))
	}
	line = append(line, p.Details()...)
	switch {
	case p.Consented:
		line = append(line, "accepted, waiting for Settle to confirm")
	case p.State == core.PairingAsked:
		line = append(line, "answer due by "+standing.By(s.desk.Now(), cmp.Or(p.AnswerBy, p.Deadline)))
	case p.State == core.PairingDeclined && p.Reason != core.ReasonOther:
		line = append(line, p.Reason.Label())
	}
	if n := len(p.Contacts); n > 0 {
		line = append(line, plural.Count(n, "contact recorded", "contacts recorded"))
	}
	words := []fyne.CanvasObject{xwidget.NewText(xwidget.Strong, p.Guest)}
	if len(line) > 0 {
		words = append(words, xwidget.NewText(xwidget.Muted, strings.Join(line, " · ")))
	}
	parts := []fyne.CanvasObject{xwidget.Grow(xwidget.VBox(2, words...)), xwidget.NewTag(standing.Tag(p.State))}
	if verb, to := nextStep(p); verb != "" {
		b := ui.CompactButton(xwidget.Secondary, verb, func() { s.desk.Go(to) })
		parts = append(parts, b)
	}
	return xwidget.Row(look.Space16, parts...)
}

// nextStep returns the button of a pairing, if the user is a participant. Problems are often reported after the end.
func nextStep(p volunteers.PairingRow) (label string, to ui.Route) {
	to = ui.ToID(ui.PageWelcome, p.Pairing)
	unanswered := p.State == core.PairingAsked && !p.Consented
	switch {
	case p.Side == core.SideNone:
	case unanswered && p.MayAnswer && (p.Side == core.SideHost || p.WithoutSettle):
		return "Answer request", to
	case p.State == core.PairingAsked, p.State == core.PairingAccepted,
		p.State == core.PairingDone, p.State == core.PairingNotDone, p.State == core.PairingEnded:
		return "View details", to
	}
	return "", to
}

// details builds the card of the offer's details.
func (s *screen) details(d volunteers.OfferDetail) fyne.CanvasObject {
	f := d.Facts
	facts := [][2]string{{"Type of help", f.Kind.Label()}, {"Volunteer", d.Volunteer}, {"Organisation", d.OrgName}}
	if len(f.Airports) > 0 {
		facts = append(facts, [2]string{"Airports", s.airports(f.Airports)})
	}
	facts = append(facts, [2]string{"Where", s.places(f.Outcodes)}, [2]string{"Days", standing.OfferDays(f.Days)}, [2]string{"Places", standing.OfferPlaces(d.OfferRow)})
	if len(f.Languages) > 0 {
		facts = append(facts, [2]string{"Languages", s.desk.Reference().LanguageNames(f.Languages...)})
	}
	if !f.From.IsZero() {
		facts = append(facts, [2]string{"First day", f.From.Long()})
	}
	if !f.Until.IsZero() {
		facts = append(facts, [2]string{"Last day", f.Until.Long()})
	}
	if d.Note != "" {
		facts = append(facts, [2]string{choose(s.isMine(d), "Your note", "Their note"), d.Note})
	}
	state := xwidget.NewTag(standing.Tag(d.State))
	if d.Clearance.Stopped {
		state = xwidget.NewTag(look.Danger, "Not available")
	}
	parts := []fyne.CanvasObject{xwidget.Row(0, state)}
	if d.Mine {
		page := ui.To(ui.PageWelcome).Set("view", "mine").Set("volunteer", choose(s.isMine(d), "", f.Volunteer.String()))
		label, page := cards.BackToOwnPage(s.desk.Me(), choose(s.isMine(d), "View my volunteering", "Act on their behalf"), page)
		parts = append(parts, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, label, func() { s.desk.Go(page) })))
	}
	for _, fact := range facts {
		parts = append(parts, xwidget.VBox(0, xwidget.NewText(xwidget.Caption, fact[0]), xwidget.NewText(xwidget.Body, fact[1])))
	}
	if s.desk.Me().Roles.Has(core.RoleLead|core.RoleCoordinator) && !s.isMine(d) && !d.Clearance.Stopped {
		parts = append(parts, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Stop placements", func() {
			forms.StopPlacements(s.desk, f.Volunteer, cmp.Or(d.Volunteer, "this volunteer"), s.load)
		})))
	}
	if s.isMine(d) || s.desk.Me().Roles.Has(core.RoleCoordinator) {
		parts = append(parts, xwidget.Row(0, xwidget.NewButton(xwidget.Quiet, "Erase personal details", s.erase)))
	}
	return xwidget.NewTitledCard("Offer details", xwidget.VBox(look.Space16, parts...))
}

func (s *screen) airports(codes []string) string {
	names := []string{}
	for _, c := range codes {
		if a, ok := s.desk.Reference().Airport(c); ok {
			c = a.Name
		}
		names = append(names, c)
	}
	return strings.Join(names, ", ")
}

// places names postcode districts with their towns; none is anywhere.
func (s *screen) places(outcodes []string) string {
	if len(outcodes) == 0 {
		return "Anywhere"
	}
	names := []string{}
	for _, c := range outcodes {
		if town, ok := s.desk.Reference().OutcodeTown(c); ok && town != "" {
			c += " (" + town + ")"
		}
		names = append(names, c)
	}
	return strings.Join(names, ", ")
}
