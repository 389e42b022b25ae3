package volunteering

import (
	"context"
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// The codes of tasks that a card can cover.
const (
	taskAway      core.TaskKind = "away_for_help"
	taskGivePhone core.TaskKind = "give_phone"
	taskOverLimit core.TaskKind = "over_limit"
)

// Section returns the cards of My volunteering, for Home.
func Section(desk ui.Desk, data Data) cards.OwnSection {
	return section{&screen{desk: desk, data: data, view: viewMine, separate: map[core.ID]bool{}}}
}

type section struct{ s *screen }

// Read implements [cards.OwnSection].
func (c section) Read(ctx context.Context, me command.Me) (func(*cards.OwnPage), error) {
	got, err := readWithSafety(ctx, c.s.data, me, ui.Route{})
	return func(p *cards.OwnPage) {
		c.s.got, c.s.reload = got, p.Reload
		if c.volunteers() {
			c.s.addTo(p)
		}
	}, err
}

// Help implements [cards.OwnSection].
func (c section) Help() []ui.HelpSection {
	if !c.volunteers() {
		return nil
	}
	return c.s.Help()
}

// volunteers includes any member who has offered help, which needs no role.
func (c section) volunteers() bool {
	return len(c.s.got.offers) > 0 || c.s.desk.Me().Roles.Has(core.RoleVolunteer)
}

func (s *screen) volunteerPage() fyne.CanvasObject {
	p := &cards.OwnPage{}
	s.addTo(p)
	if len(p.Offers) == 0 {
		p.Rest = append(p.Rest, xwidget.NewCard(xwidget.NewEmptyState(look.IconWelcome, "Help a new colleague settle in",
			"You could offer an airport pickup, be a buddy or show someone around town. You can decline any request.",
			xwidget.NewButton(xwidget.Primary, "Offer help", s.offer))))
	}
	return p.Content()
}

// addTo adds one volunteer's requests, the people they support, their offers and their profile.
func (s *screen) addTo(p *cards.OwnPage) {
	if a := s.got.approval; (a.Volunteer || a.Driver) && !s.actsForOther() {
		p.SetApproval(a)
	}
	p.Warnings = append(p.Warnings, s.banners()...)
	s.addPairings(p)
	if w := s.got.workload; w != nil {
		p.Cover(taskOverLimit, core.ID{})
		p.Folds = append(p.Folds, s.profileFolds(w)...)
	}
	s.addOffers(p)
}

func (s *screen) banners() (all []fyne.CanvasObject) {
	if s.got.focus == nil && !s.route.ID.IsZero() {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "", "Settle cannot find this request. "+
			"It may not have reached this computer yet, so try again later."))
	}
	if s.actsForOther() {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "", "You are acting on behalf of "+s.got.name+
			". Check with them before you answer a request or change anything."))
	}
	if n := s.got.forOthers; n > 0 {
		all = append(all, xwidget.NewBanner(xwidget.BannerInfo, "",
			"You can answer "+plural.Count(n, "request", "requests")+" on behalf of volunteers who do not use Settle.",
			xwidget.NewButton(xwidget.Secondary, "View requests", func() {
				s.desk.Go(ui.VolunteerRequests().Set("status", "answer"))
			})))
	}
	if w := s.got.workload; w != nil && w.OverLimit() {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, "", fmt.Sprintf(
			"%s agreed to support %d people at a time, but %s limit is %d. "+
				"Increase the limit, or select “Stop helping” for one of these people.",
			s.youOr("You have", w.Name+" has"), w.Supporting, s.youOr("your", "their"), w.Limit),
			xwidget.NewButton(xwidget.Secondary, "Change limit", func() { s.changeLimit(w) })))
	}
	return all
}

// addPairings puts the pairing that the route names first.
func (s *screen) addPairings(p *cards.OwnPage) {
	groups := groupsOf(s.got.pairings, s.separate)
	if focus := s.got.focus; focus != nil && !isOpen(*focus) {
		groups = append(groups, group{*focus})
	}
	for _, g := range groups {
		latest := newsOf(&p.Agenda, g)
		switch card := s.groupCard(g, latest, s.volunteerButtons(g, p.AcceptKind())); {
		case g.has(s.route.ID), latest.close:
			p.Soon = append(p.Soon, card)
		case needsAnswer(g[0]):
			p.Requests = append(p.Requests, card)
		case len(latest.changes) > 0, s.isPast(g[0]), s.isContactDue(g[0]), s.awayWarning(g[0]) != "":
			p.Tasks = append(p.Tasks, card)
		default:
			p.People = append(p.People, card)
		}
		for _, row := range g {
			s.coverTasks(p, row)
		}
	}
}

// coverTasks names the tasks that a pairing's card shows in full.
func (s *screen) coverTasks(p *cards.OwnPage, row volunteers.PairingRow) {
	for kind, shown := range map[core.TaskKind]bool{
		cards.PlanTasks:           true,
		command.TaskAnswerPairing: needsAnswer(row),
		command.TaskFinishPairing: s.isPast(row),
		arrivals.TaskKeepInTouch:  s.isContactDue(row),
		taskGivePhone:             !s.isPast(row),
		taskAway:                  s.awayWarning(row) != "",
	} {
		if shown {
			p.Cover(kind, row.Pairing)
		}
	}
}

// news is what Home's tasks add to a group's card.
type news struct {
	close   bool // today or tomorrow
	changes []string
	lines   []coming.Line // for a buddy whose guest has yet to arrive
}

func newsOf(agenda *today.Agenda, g group) (n news) {
	for _, p := range g {
		if why, ok := agenda.AskedAgain[p.Pairing]; ok {
			n.changes = append(n.changes, why)
		}
	}
	for _, plan := range agenda.Coming {
		if !g.has(plan.About) {
			continue
		}
		n.changes = append(n.changes, plan.Changes...)
		if g[0].Kind.OneOff() {
			n.close = n.close || plan.Close
		} else {
			n.lines = plan.Lines
		}
	}
	return n
}

func (s *screen) addOffers(p *cards.OwnPage) {
	var current, closed []volunteers.OfferRow
	for _, o := range s.got.offers {
		if o.State == core.OfferClosed {
			closed = append(closed, o)
		} else {
			current = append(current, o)
		}
	}
	if len(current) > 0 {
		p.Offers = append(p.Offers, parts.Card(parts.Head(s.youOr("Your offers", "Their offers"), ""), s.offerRows(current)))
	}
	if len(closed) > 0 {
		p.Folds = append(p.Folds, s.folds.New("closed", "Past offers", func() fyne.CanvasObject { return s.offerRows(closed) }))
	}
}

func (s *screen) offerRows(offers []volunteers.OfferRow) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, o := range offers {
		rows = append(rows, s.offerRow(o))
	}
	return xwidget.Ruled(rows...)
}

func (s *screen) offerRow(o volunteers.OfferRow) fyne.CanvasObject {
	facts := joinFacts(standing.OfferPlaces(o), when(o.Facts), where(o.Facts))
	if o.Title != o.Facts.Kind.Label() {
		facts = joinFacts(o.Facts.Kind.Label(), facts)
	}
	var buttons buttonRow
	switch o.State {
	case core.OfferOpen, core.OfferFull:
		buttons.add(xwidget.Secondary, "Pause offer", func() { s.move(o, core.OfferPaused, "The offer is paused until you reopen it.") })
	case core.OfferPaused:
		buttons.add(xwidget.Secondary, "Reopen offer", func() { s.move(o, core.OfferOpen, "The offer has been reopened.") })
	case core.OfferLapsed:
		buttons.add(xwidget.Secondary, "Confirm offer", func() { s.move(o, core.OfferOpen, "Thank you. The offer has been confirmed.") })
	case core.OfferClosed:
	}
	buttons.add(xwidget.Quiet, "View offer", func() { s.desk.Go(ui.ToID(ui.PageOffer, o.Offer)) })
	title := xwidget.TopRow(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, o.Title)), xwidget.NewTag(standing.Tag(o.State)))
	return xwidget.VBox(look.Space4, title, xwidget.NewText(xwidget.Caption, facts), xwidget.Flow(look.Space8, buttons...))
}

// move opens or pauses an offer; what was open can be opened again from the toast.
func (s *screen) move(o volunteers.OfferRow, to core.OfferState, said string) {
	s.desk.Act(volunteers.MoveOffer{Offer: o.Offer, To: to}, "", func(command.Receipt) {
		var undo func()
		if to == core.OfferPaused {
			undo = func() {
				s.desk.Act(volunteers.MoveOffer{Offer: o.Offer, To: core.OfferOpen}, "The offer has been reopened.", nil)
			}
		}
		s.desk.Toast(said, undo)
		s.reload()
	})
}

func (s *screen) volunteerSubtitle() string {
	requests, people := 0, map[core.ID]bool{}
	for _, g := range groupsOf(s.got.pairings, s.separate) {
		if needsAnswer(g[0]) {
			requests++
		}
	}
	for _, p := range s.got.pairings {
		if p.State == core.PairingAccepted {
			people[p.Arrival] = true
		}
	}
	line := "No requests to answer"
	if requests > 0 {
		line = plural.Count(requests, "request", "requests") + " to answer"
	}
	if len(people) > 0 {
		line += " · Helping " + plural.Count(len(people), "person", "people")
	}
	return line
}
