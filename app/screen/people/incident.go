package people

import (
	"cmp"
	"context"
	"reflect"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
)

// IncidentData is what an incident's page reads.
type IncidentData interface {
	safety.Source
	Members(ctx context.Context) ([]query.MemberRow, error)
	Bookings(ctx context.Context, f bookings.BookingFilter) ([]bookings.BookingRow, error)
}

// incidentPage shows one incident. It is not a [ui.Titler], so that the palette does not list it among recent pages.
type incidentPage struct {
	desk           ui.Desk
	data           IncidentData
	id             core.ID
	x              safety.Incident
	latest, asking ui.Latest

	header     *xwidget.PageHeader
	body, page *fyne.Container
	note       *xwidget.TextField // kept across reloads
	noteField  *xwidget.Field
	saving     bool
}

var (
	_ ui.Reloader = (*incidentPage)(nil)
	_ ui.Leaver   = (*incidentPage)(nil)
	_ ui.Helper   = (*incidentPage)(nil)
)

// NewIncident makes the page of the incident that the route names.
func NewIncident(desk ui.Desk, data IncidentData, r ui.Route) ui.Screen {
	return &incidentPage{desk: desk, data: data, id: r.ID}
}

// Content builds the page and begins to load it.
func (p *incidentPage) Content() fyne.CanvasObject {
	label, back := "Home", ui.To(ui.PageHome) // a host or volunteer has no list of incidents
	if p.desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		label, back = "All incidents", ui.To(ui.PagePeople).Set("view", viewIncidents)
	}
	p.header = xwidget.NewPageHeader("Incident", "", xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, label, func() { p.desk.Go(back) }))
	p.note = proseField(3)
	p.noteField = xwidget.NewField("Add a note", "", p.note)
	p.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the incident…")))
	p.page = xwidget.NewPage(p.header, p.body)
	p.load()
	return p.page
}

// Reload reads the incident again, and keeps a note that is being typed.
func (p *incidentPage) Reload(core.Change) { p.load() }

// Leave warns about a note that has not been saved.
func (p *incidentPage) Leave() string {
	if strings.TrimSpace(p.note.Text()) == "" {
		return ""
	}
	return "Your note has not been saved."
}

// Help explains the page.
func (*incidentPage) Help() []ui.HelpSection { return safetyHelp(viewIncidents) }

func (p *incidentPage) load() {
	ui.Load(p.desk.Work(), &p.latest, func(ctx context.Context) (safety.Incident, error) {
		return safety.Read(ctx, p.data, safety.IncidentByID, p.id)
	}, func(x safety.Incident, err error) {
		if err == nil && reflect.DeepEqual(x, p.x) {
			return
		}
		if p.x = x; err != nil {
			p.header.SetTitle("Incident", "")
			p.body.Objects = []fyne.CanvasObject{ui.Failure(err, p.load)}
		} else {
			p.show()
		}
		p.page.Refresh()
	})
}

func (p *incidentPage) show() {
	x := &p.x
	p.header.SetTitle(x.Title, x.Involves)
	if x.AtRisk {
		p.header.SetTitle(x.Title, "They are the person at risk.")
	}
	p.body.Objects = nil
	if !x.Stopped.IsZero() {
		p.body.Add(p.stopBanner())
	}
	main := xwidget.VBox(look.PageGap, p.statusCard(),
		xwidget.NewTitledCard("What happened", historyRow(x.ReportedBy+" reported this", x.Reported, x.Text)))
	if !x.ReporterOnly {
		main.Add(p.noteCard())
	}
	if !x.ReporterOnly && len(x.History) > 0 {
		main.Add(p.historyCard())
	}
	p.body.Add(xwidget.MainAside(440, 260, look.PageGap, main, p.detailsCard()))
}

func (p *incidentPage) stopBanner() fyne.CanvasObject {
	x := p.x
	title, message := "Placements with "+x.About+" are stopped", "Closing this incident does not resume placements."
	if !x.Open {
		message = "Closing this incident did not resume placements."
	}
	if x.Stopped == x.Person {
		message = notTold(x.About) + " " + message
	}
	if !p.desk.Me().Roles.Has(core.RoleCoordinator) {
		return xwidget.NewBanner(xwidget.BannerWarning, title, message+" Only a coordinator can resume them.")
	}
	return xwidget.NewBanner(xwidget.BannerWarning, title, message,
		ui.CompactButton(xwidget.Secondary, "Resume placements", func() { askResume(p.desk, p.data, x.Stopped, x.About) }))
}

// statusCard says who owns the incident or how it ended, and has the actions that change this.
func (p *incidentPage) statusCard() fyne.CanvasObject {
	x, acts := &p.x, xwidget.Flow(look.Space8)
	button := func(kind xwidget.ButtonKind, label string, do func()) { acts.Add(xwidget.NewButton(kind, label, do)) }
	var sentence string
	switch {
	case x.ReporterOnly:
		sentence = cmp.Or(x.Correction, x.Unread, "You can see your own report, but not the notes about it.")
	case !x.Open:
		sentence = "It was closed on " + x.Closed.Date().Long() + "."
		button(xwidget.Secondary, "Reopen incident", p.reopen)
	case x.Owner == p.desk.Me().Person:
		sentence = "You own this incident."
	case x.Owner.IsZero():
		sentence = "This incident does not have an owner yet."
		button(xwidget.Primary, "Take incident", p.take)
	default:
		sentence = x.OwnerName + " owns this incident."
		button(xwidget.Secondary, "Take incident", p.take)
	}
	if x.Open && !x.ReporterOnly {
		if len(p.otherOwners()) > 0 {
			button(xwidget.Secondary, "Pass to someone else", p.pass)
		}
		button(xwidget.Secondary, "Close incident", p.close)
	}
	if !x.ReporterOnly && !x.Misfiled && p.desk.Me().Roles.Has(core.RoleCoordinator) {
		button(xwidget.Secondary, "Correct who it is about", p.loadSubjects)
	}
	card := xwidget.VBox(look.Space16,
		xwidget.Row(12, xwidget.NewTag(incidentStatus(x)), xwidget.Grow(xwidget.NewText(xwidget.Body, sentence))))
	if x.Outcome != "" {
		card.Add(labelled("Outcome", x.Outcome))
	}
	if len(acts.Objects) > 0 {
		card.Add(acts)
	}
	return xwidget.NewCard(card)
}

func historyRow(what string, at core.Instant, text string) fyne.CanvasObject {
	when := at.Time().In(core.London).Format("2 January 2006 at 15:04")
	row := xwidget.VBox(2, xwidget.NewText(xwidget.Caption, what+" on "+when))
	if text != "" {
		row.Add(xwidget.NewText(xwidget.Body, text))
	}
	return row
}

// noteCard comes before the history, so that it stays in view as the history grows.
func (p *incidentPage) noteCard() fyne.CanvasObject {
	save := xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Save note", p.saveNote))
	return xwidget.NewCard(xwidget.NewForm(p.saveNote, xwidget.VBox(look.Space8, p.noteField, save)))
}

func (p *incidentPage) historyCard() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, step := range p.x.History {
		rows = append(rows, historyRow(step.By+" "+step.What, step.At, step.Text))
	}
	return xwidget.NewTitledCard("History", xwidget.Ruled(rows...))
}

func (p *incidentPage) detailsCard() fyne.CanvasObject {
	x := &p.x
	card := xwidget.VBox(12, labelled("Type", x.Kind.Label()), labelled("About", x.About))
	if !x.ReporterOnly {
		var readers []string
		for _, r := range x.Readers {
			readers = append(readers, r.Name)
		}
		card.Add(labelled("Owner", cmp.Or(x.OwnerName, "Nobody yet")))
		card.Add(labelled("Who can read it", plural.And(readers)))
		for _, r := range x.NotShared {
			card.Add(xwidget.NewText(xwidget.Muted, r.Name+" cannot read this incident, because they gave themselves their "+
				"role after it was reported."))
			card.Add(xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Share incident", func() { p.share(r) })))
		}
	}
	card.Add(labelled("Will be deleted after", x.KeptUntil.Long()))
	link := func(label string, id core.ID, to ui.Route) {
		if !id.IsZero() {
			card.Add(xwidget.Row(0, xwidget.NewLink(label, func() { p.desk.Go(to) })))
		}
	}
	link("View booking", x.Booking, ui.ToID(ui.PageBooking, x.Booking))
	link("View room", x.Room, ui.ToID(ui.PageRoom, x.Room))
	link("View match", x.Pairing, ui.ToID(ui.PageWelcome, x.Pairing))
	if !x.ReporterOnly {
		link("View "+x.About, x.Person, ui.To(ui.PagePeople).Set("person", x.Person.String()))
		if len(x.Guests) > 0 {
			link("View arrival", x.Guests[0], ui.ToID(ui.PageArrival, x.Guests[0]))
		}
	}
	return xwidget.NewTitledCard("Details", card)
}
