package volunteering

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// showWhom says what the arrival has already, and what was asked for.
func (f *finder) showWhom() {
	a := f.arrival
	tags := []fyne.CanvasObject{}
	has := func(k core.OfferKind) bool {
		return slices.ContainsFunc(a.Pairings, func(p volunteers.PairingRow) bool {
			return p.Kind == k && (p.State == core.PairingAsked || p.State == core.PairingAccepted || p.State == core.PairingDone)
		})
	}
	for _, k := range []core.OfferKind{core.OfferPickup, core.OfferBuddy} {
		if !has(k) && (k != core.OfferPickup || f.lacksPickup()) {
			tags = append(tags, xwidget.NewTag(look.Warning, k.Label()+": no volunteer yet"))
		}
	}
	for _, p := range a.Pairings {
		tags = append(tags, xwidget.NewTag(standing.Tone(p.State), p.Kind.Label()+": "+lower(standing.Word(p.State))+by(p.Volunteer)))
	}
	if len(a.Languages) > 0 {
		tags = append(tags, xwidget.NewTag(look.Neutral, "Speaks "+f.s.desk.Reference().LanguageNames(a.Languages...)))
	}
	f.whom.Objects = []fyne.CanvasObject{xwidget.Flow(look.Space8, tags...)}
	f.s.root.Refresh()
}

func by(volunteer string) string {
	if volunteer == "" {
		return ""
	}
	return ", " + volunteer
}

// none says that nothing matches and what to do.
func (f *finder) none() fyne.CanvasObject {
	if f.f.Kind == nil && f.f.Language == "" && f.f.On.IsZero() && f.f.Outcode == "" {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, "No volunteers are available",
			"Ask colleagues to volunteer as drivers, buddies or guides, or add an offer of your own.",
			xwidget.NewButton(xwidget.Secondary, "Offer help", f.s.offer)))
	}
	if f.lacksPickup() && f.f.Kind != nil && *f.f.Kind == core.OfferPickup {
		return xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, "No volunteers found",
			"Try clearing the date or language filter. If you arrange a taxi or a lift yourself, record it here.",
			xwidget.NewButton(xwidget.Secondary, "Mark as arranged", func() {
				forms.Pickup{Arrival: f.arrival.Arrival, Saved: f.s.desk.Back}.Open(f.s.desk, f.s.data)
			})))
	}
	return xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, "No volunteers found",
		"Try clearing the date or language filter, or select another type of help.",
		xwidget.NewButton(xwidget.Secondary, "Show available offers", f.clear)))
}

func (f *finder) clear() {
	f.f = volunteers.OfferFilter{OpenOnly: true, Limit: maxRows}
	f.fill()
	f.changed()
}

// offerRoute leads to an offer, with the arrival to ask for.
func (f *finder) offerRoute(o volunteers.OfferRow) ui.Route {
	r := ui.ToID(ui.PageOffer, o.Offer)
	if f.arrival != nil {
		r = r.Set("arrival", f.arrival.Arrival.String())
	}
	return r
}

func (f *finder) columns() []xwidget.Column[volunteers.OfferRow] {
	type row = volunteers.OfferRow
	return []xwidget.Column[row]{
		{Title: "Offer", Flex: 2.9, Cell: func(o row) xwidget.Cell {
			c := xwidget.Cell{Text: o.Facts.Kind.Label(), Bold: true}
			if o.Title != c.Text {
				c.Secondary = o.Title
			}
			return c
		}},
		{Title: "Volunteer", Flex: 2.05, Cell: func(o row) xwidget.Cell {
			if o.Clearance.Unapproved != "" {
				return xwidget.Cell{Text: o.Volunteer, Warning: "Not approved", Secondary: assets.ShortOrgName(o.OrgName)}
			}
			return xwidget.Cell{Text: o.Volunteer, Secondary: assets.ShortOrgName(o.OrgName)}
		}},
		{Title: "Languages", Flex: 1.3, HideBelow: 900, Text: func(o row) string { return f.s.desk.Reference().LanguageNames(o.Facts.Languages...) }},
		{Title: "Where", Width: 80, HideBelow: 700, Text: func(o row) string { return cmp.Or(where(o.Facts), "Anywhere") }},
		{Title: "When", Width: 116, HideBelow: 800, Cell: func(o row) xwidget.Cell {
			c := xwidget.Cell{Text: standing.OfferDays(o.Facts.Days)}
			if !o.Facts.Until.IsZero() {
				c.Secondary = "until " + o.Facts.Until.Short()
			}
			return c
		}},
		{Title: "Places left", Width: 148, Cell: func(o row) xwidget.Cell {
			if o.Clearance.Stopped {
				return xwidget.TagCell(look.Danger, "Not available")
			}
			if o.State != core.OfferOpen {
				return parts.QuietCell(xwidget.TagCell(standing.Tag(o.State)))
			}
			if o.Facts.Kind.OneOff() { // Taken adds up all their trips, and each trip has its own places
				return xwidget.Cell{Text: strconv.Itoa(o.Facts.Capacity), Secondary: "at a time", Bold: true}
			}
			return xwidget.Cell{Text: strconv.Itoa(max(0, o.Facts.Capacity-o.Taken)), Bold: true}
		}},
	}
}
