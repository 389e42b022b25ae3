package people

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/historycard"
	"settle.example/settle/app/internal/notecard"
	"settle.example/settle/app/internal/parts"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/hostpage"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

// hostRecord is what the page of a host or volunteer shows.
type hostRecord struct {
	hostpage.Page
	notes notecard.Notes
}

// hostScreen answers a phone call from a host or volunteer.
type hostScreen struct {
	desk   ui.Desk
	data   Data
	source hostpage.Source
	person marketplace.ID
	shown  hostRecord
	latest ui.Latest

	header     *xwidget.PageHeader
	page, body *fyne.Container
}

var _ ui.Reloader = (*hostScreen)(nil)

// Content builds the page and begins to load it.
func (s *hostScreen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Member", "", xwidget.NewButton(xwidget.Secondary, "Details and checks", s.openSheet),
		xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back", s.desk.Back))
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.load()
	return s.page
}

// Reload reads the page again.
func (s *hostScreen) Reload(marketplace.Change) { s.load() }

// Confidential is true because the page can show notes and a stop.
func (*hostScreen) Confidential() bool { return true }

// openSheet borrows the sheet of the list of people, whose forms need all the members. The list itself is not shown.
func (s *hostScreen) openSheet() {
	if s.shown.NotMember {
		s.desk.Go(ui.ToID(ui.PageMyRooms, s.shown.Person))
		return
	}
	newScreen(s.desk, s.data, ui.ToID(ui.PagePeople, s.person).SetID("person", s.shown.Person)).Content()
}

func (s *hostScreen) load() {
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (r hostRecord, err error) {
		if r.Page, err = hostpage.Read(ctx, s.source, s.person); err == nil {
			r.notes, err = notecard.Read(ctx, s.source, r.Person)
		}
		return r, err
	}, func(r hostRecord, err error) {
		switch {
		case err != nil:
			s.shown, s.body.Objects = hostRecord{}, []fyne.CanvasObject{ui.Failure(err, s.load)}
		case !reflect.DeepEqual(r, s.shown):
			s.shown = r
			s.show()
		}
		s.page.Refresh()
	})
}

func (s *hostScreen) show() {
	p := &s.shown
	about := []string{p.Phone, p.Email, s.desk.Reference().OrganisationName(p.Org)}
	s.header.SetTitle(p.Name, strings.Join(slices.DeleteFunc(about, func(text string) bool { return text == "" }), " · "))
	main, aside := xwidget.VBox(look.PageGap), xwidget.VBox(look.PageGap, notecard.New(s.desk, p.notes))
	if p.Stopped {
		main.Add(xwidget.NewBanner(xwidget.BannerError, "Placements are stopped", notTold(p.Name)))
	}
	if p.NotMember {
		aside.Add(xwidget.NewText(xwidget.Muted, "This host is not a member, so this page covers one room and you cannot add notes. A coordinator can add the host."))
	}
	if p.Hosts {
		main.Add(s.items("Guests", "Nobody is staying or expected.", ui.PageBooking, p.Guests))
		main.Add(s.items("Rooms", "No rooms have been offered.", ui.PageRoom, p.Rooms))
		aside.Add(s.rent())
	}
	main.Add(historycard.New(s.desk, p.History))
	s.body.Objects = []fyne.CanvasObject{xwidget.MainAside(440, 440, look.PageGap, main, aside)}
}

func (s *hostScreen) items(title, none string, opens ui.Page, items []hostpage.Item) fyne.CanvasObject {
	if len(items) == 0 {
		return xwidget.NewTitledCard(title, xwidget.NewText(xwidget.Muted, none))
	}
	var rows []fyne.CanvasObject
	for _, item := range items {
		link := xwidget.NewLink(item.Title, func() { s.desk.Go(ui.ToID(opens, item.ID)) })
		row := xwidget.VBox(0, xwidget.Row(0, link))
		if item.Brief != "" {
			row.Add(xwidget.NewText(xwidget.Muted, item.Brief))
		}
		if item.Detail != "" {
			row.Add(xwidget.NewText(xwidget.Body, item.Detail))
		}
		if item.Managed {
			block := xwidget.NewButton(xwidget.Secondary, "Block nights", func() { s.desk.Go(ui.ToID(ui.PageMyRooms, item.ID)) })
			row = xwidget.Stack(parts.Line(row, block))
		}
		rows = append(rows, row)
	}
	return xwidget.NewTitledCard(title, firstFew(rows, 5))
}

func (s *hostScreen) rent() fyne.CanvasObject {
	var months []fyne.CanvasObject
	for _, line := range slices.Backward(s.shown.Rent.Lines()) {
		months = append(months, xwidget.NewText(xwidget.Body, line))
	}
	var actions []fyne.CanvasObject
	if source, ok := s.data.(report.TaxSource); ok && s.shown.Statement {
		save := func() { listing.SaveTaxStatement(s.desk, source, s.shown.Person) }
		actions = append(actions, xwidget.NewButton(xwidget.Secondary, "Save income statement", save))
	}
	return parts.Card(parts.Head("Rent", "", actions...), xwidget.VBox(look.Space8,
		xwidget.NewText(xwidget.Strong, cmp.Or(s.shown.Rent.Summary(), "There is no rent to show.")), firstFew(months, 4),
		xwidget.NewText(xwidget.Caption, hostpage.RentCovers+" Payee reference: "+s.shown.Payee)))
}

// firstFew folds the later rows away, so that every card fits on a small screen.
func firstFew(rows []fyne.CanvasObject, few int) fyne.CanvasObject {
	if len(rows) <= few+1 {
		return xwidget.VBox(look.Space8, rows...)
	}
	more := xwidget.NewDetails("Show "+plural.Number(len(rows)-few)+" more", xwidget.VBox(look.Space8, rows[few:]...))
	return xwidget.VBox(look.Space8, append(rows[:few:few], more)...)
}
