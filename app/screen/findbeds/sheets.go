package findbeds

import (
	"context"
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// closing returns a button of a sheet.
func (p *page) closing(text string, tapped func()) *xwidget.Button {
	return button(text, func() {
		p.closeSheet()
		tapped()
	})
}

// open shows one line: its rooms, other rooms with what they cost the others, and the person's wishes.
func (s *screen) open(l *cohort.Line) {
	p, who := s.proposal, l.People[0].Arrival
	if p == nil {
		return
	}
	content, acts := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, l.Why)), xwidget.Flow(look.Space8)
	for _, stay := range l.Stays {
		var reserves []string
		for _, r := range stay.Reserves {
			reserves = append(reserves, r.Title+", "+r.Week.Week())
		}
		note := "There is no reserve room available."
		if len(reserves) > 0 {
			note = "Reserve rooms: " + strings.Join(reserves, "; ") + "."
		}
		content.Add(stayRow(stay, note, s.closing("View room", func() { s.desk.Go(ui.ToID(ui.PageRoom, stay.Room.ID)) })))
	}
	if len(l.Stays) > 0 {
		verb, pins := "Pin room", l.Pins()
		if slices.ContainsFunc(l.Stays, func(x cohort.Stay) bool { return x.Pinned }) {
			verb, pins = "Unpin room", nil
		}
		acts.Add(s.closing(verb, func() {
			s.choice.Pins = append(s.pinsBut(func(id core.ID) bool { return id == who }), pins...)
			s.place()
		}))
	}
	acts.Add(s.closing("View arrival", func() { s.desk.Go(ui.ToID(ui.PageArrival, who)) }))
	ui.Load(s.desk.Work(), &s.aside, func(context.Context) ([]cohort.Alternative, error) {
		return p.Alternatives(l, bookings.MaxAlternatives), nil
	}, func(all []cohort.Alternative, _ error) {
		if s.proposal != p {
			return
		}
		var rows []fyne.CanvasObject
		for _, a := range all {
			note := strings.TrimSpace(a.Check + " " + a.Costs)
			if a.AskFirst != 0 {
				note += " Ask the host first about: " + strings.ToLower(strings.Join(a.AskFirst.Labels(), ", ")) + "."
			}
			rows = append(rows, stayRow(a.Stay, note, s.closing("Choose room", func() { s.show(p.With(a)) })))
		}
		if len(rows) == 0 {
			rows = append(rows, xwidget.NewText(xwidget.Muted, "No other rooms are available within your distance and rent limits."))
		}
		content.Objects = append(content.Objects, acts, xwidget.NewText(xwidget.Heading, "Other rooms"), xwidget.Ruled(rows...), s.sharing(l), s.near(who))
		s.closeSheet = s.desk.Sheet(l.Name(), content)
	})
}

func stayRow(stay cohort.Stay, note string, act fyne.CanvasObject) fyne.CanvasObject {
	terms := journey(stay) + " · " + stay.Room.Week.Week() + " · " + nights(stay.Nights)
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, stay.Room.Title), xwidget.NewText(xwidget.Caption, terms), xwidget.NewText(xwidget.Muted, note))
	if stay.Room.Warning != "" {
		words.Add(xwidget.NewBanner(xwidget.BannerWarning, "", stay.Room.Warning))
	}
	if stay.Room.Unapproved != "" {
		words.Add(xwidget.Row(0, xwidget.NewTag(look.Warning, hostNotApproved)))
		words.Add(xwidget.NewText(xwidget.Muted, stay.Room.Unapproved))
	}
	return xwidget.Row(look.Space8, xwidget.Grow(words), act)
}

func (s *screen) sharing(l *cohort.Line) fyne.CanvasObject {
	first, options := l.People[0], []xwidget.Option{{Label: "Nobody"}}
	for _, other := range s.lines {
		x := other.People[len(other.People)-1]
		if x != first && (other == l || len(other.People) == 1) && x.Org == first.Org && x.Stay.Overlaps(first.Stay) {
			options = append(options, xwidget.Option{Value: x.Arrival.String(), Label: x.Name, Note: x.Stay.From.Short()})
		}
	}
	with := xwidget.NewSelect("Nobody", options, func(o xwidget.Option) {
		other, _ := core.ParseID(o.Value) // zero for nobody
		either := func(id core.ID) bool { return id == first.Arrival || id == other }
		s.choice.Pins = s.pinsBut(either)
		s.choice.Together = slices.DeleteFunc(slices.Clone(s.choice.Together), func(pair []core.ID) bool { return slices.ContainsFunc(pair, either) })
		if !other.IsZero() {
			s.choice.Together = append(s.choice.Together, []core.ID{first.Arrival, other})
		}
		s.closeSheet()
		s.place()
	})
	if len(l.People) > 1 {
		with.SetValue(l.People[1].Arrival.String())
	}
	return xwidget.NewField("Shares a room with", "Select a partner or friend who has also been recruited.", with)
}

func (s *screen) near(who core.ID) fyne.CanvasObject {
	ref := s.desk.Reference()
	option := func(p assets.Place) xwidget.Option { return xwidget.Option{Value: p.Code, Label: listing.PlaceName(p)} }
	place := xwidget.NewLookup("A town or postcode", func(typed string) (all []xwidget.Option) {
		for _, p := range ref.FindPlace(typed) {
			all = append(all, option(p))
		}
		return all
	}, func(o xwidget.Option) {
		near := map[core.ID]assets.Place{}
		maps.Copy(near, s.choice.Near)
		near[who], _ = listing.Place(ref, o.Value)
		s.choice.Near = near
		s.closeSheet()
		s.place()
	})
	if p := s.choice.Near[who]; p.Code != "" {
		place.SetChosen(option(p))
	}
	return xwidget.NewField("Another place they need to live near, besides work", "Settle uses this place to suggest a room, but does not "+
		"save it. Select “Pin room” to keep the suggested room.", place)
}

func (s *screen) wouldHelp() {
	p := s.proposal
	if p == nil {
		return
	}
	content := xwidget.VBox(0, xwidget.NewText(xwidget.Muted, "Looking for ways to place more people…"))
	s.closeSheet = s.desk.Sheet("Ways to place more people", content)
	ui.Load(s.desk.Work(), &s.aside, func(ctx context.Context) ([]cohort.Help, error) { return p.WouldHelp(ctx), nil }, func(all []cohort.Help, _ error) {
		var rows []fyne.CanvasObject
		for _, h := range all {
			rows = append(rows, s.helpRow(h))
		}
		if rooms := p.WorthAsking(); len(rooms) > 0 {
			rows = slices.Insert(rows, 0, s.dormantRow(rooms))
		}
		if len(rows) == 0 {
			rows = append(rows, xwidget.NewText(xwidget.Body, "Settle has no suggestions for the rooms that are listed. "+
				"Check the list to see why each person has no bed."))
		}
		rows = append(rows, xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, "Ask staff for more rooms")),
			s.closing(forms.AppealLabel, func() { forms.OpenAppeal(s.desk, s.data) })))
		fill(content, xwidget.Ruled(rows...))
	})
}

// dormantRow lists the paused and lapsed rooms that would suit.
func (s *screen) dormantRow(dormant []*cohort.Room) fyne.CanvasObject {
	row := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, "Ask whether these rooms are available again"))
	for _, r := range dormant {
		name := r.Title + " · " + rooms.StateAt(r.Room, core.InstantOf(s.desk.Now())).Label()
		row.Add(xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Body, name)),
			s.closing("View room", func() { s.desk.Go(ui.ToID(ui.PageRoom, r.ID)) })))
	}
	return row
}

// helpRow is a suggestion with the way to follow it.
func (s *screen) helpRow(h cohort.Help) fyne.CanvasObject {
	words := xwidget.VBox(2, xwidget.NewText(xwidget.Strong, h.Change),
		xwidget.NewText(xwidget.Muted, plural.Count(h.More, "more person", "more people")+" would have a bed."))
	row := xwidget.Row(look.Space8, xwidget.Grow(words))
	switch {
	case h.Choice != nil:
		row.Add(s.closing("Apply change", func() {
			s.choice.WithinKM, s.choice.MaxWeek = h.Choice.WithinKM, h.Choice.MaxWeek
			s.showLimits()
			s.choice.ExtraRent = h.Choice.ExtraRent
			s.choice.Pins = append(s.pinsBut(func(id core.ID) bool {
				return slices.ContainsFunc(h.Choice.Pins, func(p cohort.Pin) bool { return p.Arrival == id })
			}), h.Choice.Pins...)
			s.place()
		}))
	case h.Rooms() != nil:
		words.Add(xwidget.NewText(xwidget.Muted, "If a host agrees, their listing needs to be edited. Then update the proposal."))
		for _, r := range h.Rooms() {
			words.Add(xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Body, r.Title)),
				s.closing("View room", func() { s.desk.Go(ui.ToID(ui.PageRoom, r.ID)) })))
		}
	default:
		row.Add(s.closing("Offer a room", func() { s.desk.Go(ui.To(ui.PageListRoom)) }))
	}
	return row
}
