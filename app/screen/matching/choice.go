package matching

import (
	"maps"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// choiceOf reads what routeOf wrote, apart from what helpFields read. It ignores malformed values.
func choiceOf(r ui.Route) match.Choice {
	c := match.Choice{Org: r.Get("org"), Arrivals: r.People(), Order: map[core.ID][]core.ID{}}
	c.From, _ = core.ParseDate(r.Get("from"))
	c.To, _ = core.ParseDate(r.Get("to"))
	for order := range strings.FieldsSeq(r.Get("order")) {
		var ids []core.ID
		for text := range strings.SplitSeq(order, ".") {
			if id, err := core.ParseID(text); err == nil {
				ids = append(ids, id)
			}
		}
		if len(ids) > 1 {
			c.Order[ids[0]] = ids[1:]
		}
	}
	return c
}

func routeOf(c match.Choice) ui.Route {
	var orders []string
	for arrival, offers := range c.Order {
		ids := []string{arrival.String()}
		for _, id := range offers {
			ids = append(ids, id.String())
		}
		orders = append(orders, strings.Join(ids, "."))
	}
	slices.Sort(orders)
	return ui.FindVolunteer(match.Need{Kind: c.Kind, At: c.At}).WithPeople(c.Arrivals).
		Set("from", c.From.String()).Set("to", c.To.String()).Set("org", c.Org).Set("order", strings.Join(orders, " "))
}

func (s *cohort) filters() fyne.CanvasObject {
	s.help, s.from, s.to = s.newHelpFields(s.changed), s.newDayField(s.choice.From, s.changed), s.newDayField(s.choice.To, s.changed)
	s.from.Placeholder, s.to.Placeholder, s.choice.Kind = "Any day", "Any day", s.help.kind()
	row := []fyne.CanvasObject{
		xwidget.Sized(190, s.help.kinds), s.help.boxes[1], s.help.boxes[2], s.leftOver,
		standing.SelectedOnly(s.desk, len(s.choice.Arrivals), s.route.WithPeople(nil)),
		xwidget.Prefixed(300, "Arriving from", &s.from.TextField), xwidget.Prefixed(260, "Before", &s.to.TextField),
	}
	if ref, org := s.desk.Reference(), s.choice.Org; s.desk.Me().SeesSeveralTrusts() || org != "" {
		trusts := append([]xwidget.Option{{Label: "All trusts"}}, parts.TrustOptions(ref)...)
		row = append(row, xwidget.Sized(280, parts.SelectOf("Trust", trusts, org, ref.OrganisationName(org), func(o xwidget.Option) {
			s.choice.Org = o.Value
			s.propose()
		})))
	}
	bar := xwidget.NewFilterBar(row...)
	bar.Always = 4
	return bar
}

func (s *cohort) changed() {
	was, wasFault := routeOf(s.choice), s.fault
	if s.readFields(); s.fault != wasFault || routeOf(s.choice) != was {
		s.propose()
	}
}

func (s *cohort) readFields() {
	c := &s.choice
	if c.Kind != s.help.kind() {
		c.Order = nil // its offers are of the other kind
	}
	c.Kind, c.At, c.From, c.To, s.fault = s.help.kind(), s.help.at(), ui.DateIn(s.from), ui.DateIn(s.to), ""
	badFrom, badTo := s.from.Text() != "" && c.From.IsZero(), s.to.Text() != "" && c.To.IsZero()
	backwards := !c.To.IsZero() && c.To <= c.From
	s.from.SetInvalid(badFrom)
	s.to.SetInvalid(badTo || backwards)
	switch {
	case badFrom || badTo:
		s.fault = "Enter the arrival date as day, month and year, for example 7 12 2026, or leave it blank."
	case backwards:
		s.fault = "The “Arriving before” date must be after " + c.From.Long() + "."
	case s.help.needsTime() && c.At.IsZero():
		s.fault = enterTime
	}
}

// setOrder copies the orders, since a proposal may still be reading them. No offers restores the suggested order.
func (s *cohort) setOrder(arrival core.ID, offers []core.ID) {
	order := map[core.ID][]core.ID{}
	maps.Copy(order, s.choice.Order)
	if order[arrival] = offers; len(offers) == 0 {
		delete(order, arrival)
	}
	s.choice.Order = order
	s.propose()
}
