package matching

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// person finds a volunteer for one arrival or colleague.
type person struct {
	*page
	need  match.Need
	help  *helpFields
	list  *shortlist
	note  *xwidget.TextField
	notes *fyne.Container // that colleagues wrote
	wrong *xwidget.ErrorSummary
	back  *xwidget.Button
	ask   *xwidget.Button

	toReplace core.ID // the match that the route asks to end
	replacing bool    // the page says that a request will end it
}

// prospects is what is known about one need.
type prospects struct {
	match.Ranking
	lands     core.Instant // zero for a colleague
	airport   string
	searches  []match.Search
	byPhone   map[core.ID]bool
	replacing bool
	anyOffers bool // of this kind
}

func (s *person) readProspects(v command.View, n match.Need) (p prospects, err error) {
	after := &withoutMatch{View: v, pairing: s.toReplace, kind: n.Kind}
	if p.Ranking, err = match.Rank(after, n); err != nil {
		return p, err
	}
	a, err := v.Arrival(n.Arrival)
	if err != nil {
		return p, err
	}
	if !a.Resident && !a.InUK() {
		p.lands, p.airport = a.Facts.At, a.Facts.Airport
	}
	offers, err := v.Index().OffersOfKind(n.Kind)
	if err != nil {
		return p, err
	}
	p.replacing, p.anyOffers = after.found, len(offers) > 0
	all, err := match.Searches(v, []core.ID{n.Arrival})
	if err != nil {
		return p, err
	}
	p.searches = slices.DeleteFunc(all, func(s match.Search) bool { return s.Kind != n.Kind })
	p.byPhone, err = answeredByPhone(v, p.searches)
	return p, err
}

// Content implements [ui.Screen].
func (s *person) Content() fyne.CanvasObject {
	s.help, s.note, s.wrong = s.newHelpFields(s.readFields), xwidget.NewTextArea(4, core.MaxProse), xwidget.NewErrorSummary()
	s.back, s.ask = xwidget.NewButton(xwidget.Secondary, "Back", s.desk.Back), xwidget.NewButton(xwidget.Primary, sendRequest, s.send)
	s.header = xwidget.NewPageHeader("Find a volunteer", "", s.back, s.ask)
	s.notes = xwidget.VBox(0)
	s.root = xwidget.NewPage(s.header, xwidget.VBox(look.Space16, s.wrong, xwidget.Flow(look.Space8, s.help.boxes...), s.notes, s.body))
	s.toReplace = s.route.GetID("replace")
	s.readFields()
	return s.root
}

func (s *person) readFields() {
	need := match.Need{Arrival: s.route.GetID("arrival"), Kind: s.help.kind(), At: s.help.at()}
	if need == s.need {
		return
	}
	if need.Kind != s.need.Kind {
		s.list = newShortlist(s.desk)
		s.ask.Disable()
	}
	s.need = need
	s.wrong.Update()
	s.remember(ui.FindVolunteer(need).Set("replace", s.route.Get("replace")))
	s.load()
}

// Reload implements [ui.Reloader].
func (s *person) Reload(core.Change) { s.load() }

func (s *person) load() { read(s.page, s.readProspects, s.need, s.show) }

func (s *person) show(p prospects) {
	airport, _ := s.desk.Reference().Airport(p.airport)
	s.header.SetTitle("Find a volunteer for "+p.Name, dotted(s.landing(p.lands), airport.Name))
	if !p.lands.IsZero() {
		s.back.OnTapped = s.goes(ui.ToID(ui.PageArrival, s.need.Arrival))
		s.back.SetText("View arrival")
	}
	cards, underWay := xwidget.VBox(look.Space16), false
	if s.replacing = p.replacing; s.replacing {
		cards.Add(s.replacementBanner())
	}
	if p.Wish != "" {
		cards.Add(wishBanner(p.Wish))
		s.list.leaveToLead()
	}
	for _, search := range p.searches {
		cards.Add(xwidget.NewCard(s.searchRow(search, xwidget.NewText(xwidget.Strong, helpWords(search.Need)), p.byPhone)))
		underWay = search.State == bookings.CallAsking || search.State == bookings.CallAccepted && len(search.Open) > 0
	}
	if s.list.update(p.Candidates); p.Caution == "" && len(p.Candidates) > 0 {
		s.ask.Enable()
	} else {
		s.ask.Disable()
	}
	switch {
	case p.Caution != "" && underWay:
	case p.Caution != "":
		cards.Add(xwidget.NewBanner(xwidget.BannerWarning, "", p.Caution+"."))
	case len(p.Candidates) == 0:
		cards.Add(emptyCard("No volunteer is available", p.Why+".", xwidget.Row(look.Space8, s.otherWays(p)...)))
	default:
		note := xwidget.NewField("Note for the volunteers (optional)", "Do not include health, faith or immigration details.", s.note)
		aside := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, howTurnsWork), note, xwidget.Flow(look.Space8, s.otherWays(p)...))
		cards.Add(xwidget.MainAside(480, 320, look.Space16, xwidget.NewTitledCard("Volunteers in the order they will be asked", s.list.box), xwidget.NewCard(aside)))
	}
	fill(s.body, cards)
	s.list.onEdit = s.followList
	s.followList()
}

func wishBanner(wish string) fyne.CanvasObject {
	return xwidget.NewBanner(xwidget.BannerWarning, "", match.WishWords(wish)+". Settle cannot check this, so make sure that "+
		"everyone you ask is suitable. Volunteers cannot see this wish.")
}

func (s *person) otherWays(p prospects) []fyne.CanvasObject {
	offers := ui.To(ui.PageWelcome).Set("view", "offers").Set("kind", s.need.Kind.String())
	if !p.lands.IsZero() {
		offers = offers.Set("arrival", s.need.Arrival.String())
	}
	ways := []fyne.CanvasObject{button("View all offers", s.goes(offers))}
	if !p.anyOffers { // that list would be empty too
		ways[0] = button("Add a volunteer", s.goes(ui.To(ui.PageOffer).Set("volunteer", "new").Set("kind", s.need.Kind.String())))
	}
	if slices.Contains(arrivals.NamedKinds, s.need.Kind) {
		note := match.NoteHelper{Guest: s.need.Arrival, Kind: s.need.Kind}
		enter := func() { forms.AskForHelper(s.desk, note, func(command.Receipt) { s.back.OnTapped() }) }
		ways = slices.Insert(ways, 0, fyne.CanvasObject(button("Name a "+s.need.Kind.String(), enter)))
	}
	if s.need.Kind == core.OfferPickup {
		ways = append(ways, button("Mark as arranged", func() { s.arrangePickup(s.need.Arrival, s.load) }))
	}
	return ways
}

func (p *page) arrangePickup(arrival core.ID, done func()) {
	forms.Pickup{Arrival: arrival, Saved: done}.Open(p.desk, p.data)
}

const addSomeone = "Add at least one volunteer to the list."

func (s *person) send() {
	s.readFields()
	request := match.Request{Need: s.need, Offers: s.list.offers(), Note: s.note.Text()}
	switch {
	case s.help.needsTime() && s.need.At.IsZero():
		s.wrong.Update(enterTime)
		return
	case len(request.Offers) == 0: // the command would choose for itself
		s.wrong.Update(addSomeone)
		return
	}
	s.wrong.Update()
	var ask command.Command = match.AskInTurn{Requests: []match.Request{request}}
	if s.replacing { // in one step, so that the match only ends if the request is saved
		ask = caution.Like(ask, command.Batch{Commands: []command.Command{
			waiting.Replace{Pairing: s.toReplace}, afterMatch{ask, s.toReplace, s.need.Kind},
		}})
	}
	s.ask.Disable()
	s.desk.Try(ask, "",
		func(r command.Receipt) {
			s.phoneFirst(r)
			s.list = newShortlist(s.desk)
			s.note.SetText("")
			s.load()
		}, func(err error) {
			if err != nil {
				s.wrong.Update(core.Sentence(err))
			}
			s.load()
		})
}
