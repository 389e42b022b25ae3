package offer

import (
	"context"
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/volunteers"
)

// Data is what the page reads.
type Data interface {
	bookcall.Data
	OfferDetail(ctx context.Context, id core.ID) (volunteers.OfferDetail, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
}

type screen struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	latest, coming ui.Latest
	detail         volunteers.OfferDetail
	arrival        *arrivals.ArrivalDetail // for whom the route asks
	warnings       caution.Warnings
	form           *form // while the offer is being made or changed

	root *fyne.Container
}

// pageData is what the page reads in one go.
type pageData struct {
	warnings caution.Warnings
	offer    volunteers.OfferDetail
	arrival  *arrivals.ArrivalDetail
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
	_ ui.Leaver   = (*screen)(nil)
	_ ui.Shower   = (*screen)(nil)
)

// New makes the page for a route: with an ID that offer's, without one a form to make one. The parameter arrival is for
// whom a lead wants to ask, and volunteer is for whom they make an offer.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.root = container.NewStack()
	if s.route.ID.IsZero() {
		s.edit(nil)
		return s.root
	}
	s.put(xwidget.NewPage(xwidget.NewPageHeader("Offer", ""), xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…"))))
	s.load()
	return s.root
}

// Reload reloads the page, unless the form is open.
func (s *screen) Reload(core.Change) {
	if s.form == nil {
		s.load()
	}
}

// Resumed builds a kept form again if the offer has changed.
func (s *screen) Resumed() {
	f := s.form
	if f == nil || f.was == nil {
		return
	}
	ui.Load(s.desk.Work(), &s.latest, s.read, func(g pageData, err error) {
		same := g.offer.Title == f.was.Title && g.offer.Note == f.was.Note && reflect.DeepEqual(g.offer.Facts, f.was.Facts)
		if err != nil || same || s.form != f || f.saving {
			return
		}
		s.edit(&g.offer)
		s.form.touch()
		s.desk.Toast(parts.RefillNotice, nil)
	})
}

// Leave warns of unsaved input.
func (s *screen) Leave() string {
	if s.form != nil && s.form.touched {
		return "You have not saved this offer."
	}
	return ""
}

func (s *screen) load() {
	ui.Load(s.desk.Work(), &s.latest, s.read, func(g pageData, err error) {
		if err != nil {
			s.put(xwidget.NewPage(xwidget.NewPageHeader("Offer", ""),
				ui.Failure(err, s.load)))
			return
		}
		s.detail, s.arrival, s.warnings = g.offer, g.arrival, g.warnings
		s.show()
	})
}

func (s *screen) read(ctx context.Context) (pageData, error) {
	var g pageData
	var err error
	if g.offer, err = s.data.OfferDetail(ctx, s.route.ID); err != nil {
		return g, err
	}
	if g.warnings, err = standing.ReadWarnings(ctx, s.data, caution.OfVolunteer(g.offer.Facts.Volunteer)); err != nil {
		return g, err
	}
	if id := s.route.GetID("arrival"); !id.IsZero() {
		a, err := s.data.ArrivalDetail(ctx, id)
		if err != nil {
			return g, err
		}
		g.arrival = &a
	}
	return g, nil
}

func (s *screen) put(o fyne.CanvasObject) {
	s.root.Objects = []fyne.CanvasObject{o}
	s.root.Refresh()
}

// show builds the page from what was read.
func (s *screen) show() {
	d := s.detail
	header := xwidget.NewPageHeader(d.Title, s.subtitle(d), s.actions(d)...)
	parts := []fyne.CanvasObject{}
	if d.Clearance.Warning() != "" && !s.isMine(d) {
		parts = append(parts, forms.ClearanceWarning(d.Clearance))
	}
	parts = append(parts, standing.WarningBanners(s.desk, s.warnings, d.Offer)...)
	if words := s.stateNotice(d); words != "" {
		parts = append(parts, xwidget.NewBanner(xwidget.BannerInfo, "", words))
	}
	parts = append(parts, xwidget.MainAside(480, 340, look.PageGap, s.pairings(d), s.details(d)))
	s.put(xwidget.NewPage(header, xwidget.VBox(look.PageGap, parts...)))
}

// isMine reports whether the offer is the user's.
func (s *screen) isMine(d volunteers.OfferDetail) bool {
	return d.Facts.Volunteer == s.desk.Me().Person
}

// subtitle returns who offers it and how much of it is left.
func (s *screen) subtitle(d volunteers.OfferDetail) string {
	who := d.Volunteer + ", " + d.OrgName
	if s.isMine(d) {
		who = "Your offer"
	}
	return who + " · " + standing.OfferPlaces(d.OfferRow)
}

// stateNotice says what keeps leads from asking, and what to do about it.
func (s *screen) stateNotice(d volunteers.OfferDetail) string {
	switch d.State {
	case core.OfferPaused:
		return choose(d.Mine, "This offer is paused. Reopen it to get requests again.", "This offer is paused. Ask another volunteer or check again later.")
	case core.OfferClosed:
		return choose(d.Mine, "This offer is closed. Reopen it to get requests again. "+
			"If its last day has passed, select “Edit offer” and change that date first.", "This offer is closed. Ask another volunteer.")
	case core.OfferLapsed:
		return "This offer has not been used or confirmed in the last 90 days. " +
			"Leads can still send requests, but Settle suggests other volunteers first."
	case core.OfferOpen, core.OfferFull:
	}
	return ""
}

func choose(first bool, a, b string) string {
	if first {
		return a
	}
	return b
}

// actions returns the header's buttons. The primary one is the next step.
func (s *screen) actions(d volunteers.OfferDetail) []fyne.CanvasObject {
	out := []fyne.CanvasObject{}
	open := func(kind xwidget.ButtonKind, verb string) fyne.CanvasObject {
		return xwidget.NewButton(kind, verb, func() { s.move(core.OfferOpen, "The offer is now available.") })
	}
	if d.Mine {
		if d.State != core.OfferClosed {
			out = append(out, xwidget.NewButton(xwidget.Secondary, "Close offer", s.closeOffer))
		}
		if d.State.IsOffered() {
			out = append(out, xwidget.NewButton(xwidget.Secondary, "Pause offer", func() { s.move(core.OfferPaused, "The offer is paused.") }))
		}
		out = append(out, xwidget.NewIconButton(xwidget.Secondary, look.IconEdit, "Edit offer", func() { s.edit(&d) }))
		switch d.State {
		case core.OfferPaused, core.OfferClosed:
			return append(out, open(xwidget.Primary, "Reopen offer"))
		case core.OfferLapsed:
			out = append(out, open(xwidget.Secondary, "Confirm offer"))
		case core.OfferOpen, core.OfferFull:
		}
	}
	if d.Clearance.Barred() {
		return out
	}
	later := d.State == core.OfferFull && d.Facts.Kind == core.OfferBuddy // may have a free slot by the landing
	available := d.State == core.OfferOpen || d.State == core.OfferLapsed || later
	if available && s.desk.Me().Roles&(core.RoleLead|core.RoleCoordinator) != 0 && (!s.isMine(d) || s.arrival != nil) {
		verb := "Request help"
		if s.arrival != nil {
			verb = "Request help for " + s.arrival.Name
		}
		out = append(out, xwidget.NewIconButton(xwidget.Primary, look.IconWelcome, verb, s.ask))
	}
	return out
}

// move opens, pauses or closes the offer; what was open can be opened again from the toast.
func (s *screen) move(to core.OfferState, said string) {
	id, was := s.detail.Offer, s.detail.State
	s.desk.Act(volunteers.MoveOffer{Offer: id, To: to}, "", func(command.Receipt) {
		var undo func()
		if to != core.OfferOpen && was.IsOffered() {
			undo = func() {
				s.desk.Act(volunteers.MoveOffer{Offer: id, To: core.OfferOpen}, "The offer has been reopened.", nil)
			}
		}
		s.desk.Toast(said, undo)
		s.load()
	})
}

func (s *screen) closeOffer() {
	const body = "Leads will not be able to send new requests. Any help that has already been agreed will continue."
	s.desk.Ask(ui.Question{Title: "Close this offer?", Body: body, Verb: "Close offer", Keep: "Go back"}, func() {
		s.move(core.OfferClosed, "The offer is closed.")
	})
}

// Help says what the page is for.
func (s *screen) Help() []ui.HelpSection {
	everyone := []ui.HelpSection{
		{Heading: "Number of places", Body: "Each offer is for a set number of people or passenger seats. " +
			"One computer manages the offer, so that 2 leads cannot book the same place. " +
			"This is usually the computer that was used to create the offer."},
		{Heading: "Requests", Body: "Each request shows when an answer is due. The name, contact details and flight of the " +
			"person who needs help are encrypted. So is the lead’s note. " +
			"Only the volunteer, the person’s recruitment leads and the coordinators can read them."},
		{Heading: "Pausing and closing", Body: "Leads cannot send requests while an offer is paused or closed. " +
			"Any help that has already been agreed will continue."},
		{Heading: "Confirming an offer", Body: "Answering a request or helping confirms your offer for 90 days. After that, you are asked last."},
		{Heading: "If something is wrong", Body: "To report a problem with a request, select “View details”."},
		{Heading: "Information you must not include", Body: "Do not write about anyone’s health, faith or immigration status. " + directoryNote},
	}
	return ui.HelpFor(s.desk, everyone, []ui.HelpSection{
		{Heading: "Volunteers who do not use Settle", Body: "A recruitment lead can add an offer on behalf of someone in " +
			"their organisation. Select “Act on their behalf” to answer the volunteer’s requests or record when they have " +
			"been in touch with someone. You can also set how many people they can help."},
		{Heading: "Approval and safety", Body: "Leads see a note if the volunteer has not been approved. A lead who has a " +
			"safety concern can select “Stop placements”."},
	})
}

// Confidential keeps warnings about people off the clipboard.
func (s *screen) Confidential() bool { return len(s.warnings.Open) > 0 }
