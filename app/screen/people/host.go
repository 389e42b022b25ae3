package people

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/profile"
)

// hostRecord is what the page of a host or volunteer shows.
type hostRecord struct {
	profile.Page
	notes cards.Notes
}

// hostScreen answers a phone call from a host or volunteer.
type hostScreen struct {
	desk   ui.Desk
	data   Data
	person core.ID
	shown  hostRecord
	latest ui.Latest

	photos     *xwidget.Photos
	folds      parts.Folds
	header     *xwidget.PageHeader
	page, body *fyne.Container
}

var _ ui.Reloader = (*hostScreen)(nil)

// Content builds the page and begins to load it.
func (s *hostScreen) Content() fyne.CanvasObject {
	s.photos = listing.Photos(s.desk.Work(), 12, s.data.Photo)
	s.header = xwidget.NewPageHeader("Member", "", s.back())
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.load()
	return s.page
}

// Reload reads the page again.
func (s *hostScreen) Reload(core.Change) {
	s.photos.Again()
	s.load()
}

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
		if r.Page, err = profile.Read(ctx, s.data, s.person); err == nil {
			r.notes, err = cards.ReadNotes(ctx, s.data, r.Person)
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
	s.header.SetActions(s.actions()...)
	var banners []fyne.CanvasObject
	if p.Stopped {
		banners = append(banners, xwidget.NewBanner(xwidget.BannerError, "Placements are stopped", notTold(p.Name)))
	}
	banners = append(banners, standing.WarningBanners(s.desk, p.Warnings, p.Person)...)
	main := []fyne.CanvasObject{s.approval(), parts.Card(p.notes.Latest(s.desk))}
	if !p.Hosts {
		s.body.Objects = append(banners, parts.Page(main, []fyne.CanvasObject{cards.History(s.desk, p.History)}))
		return
	}
	history := s.folds.New("history", "History", func() fyne.CanvasObject { return cards.HistoryBody(s.desk, p.History) })
	aside := append(s.rooms(), parts.Card(s.pastGuests(), history))
	s.body.Objects = append(banners, parts.Page(append(main, s.guests(), s.rent()), aside))
}

func (s *hostScreen) back() fyne.CanvasObject {
	return xwidget.NewIconButton(xwidget.Quiet, look.IconArrowLeft, "Back", s.desk.Back)
}

func (s *hostScreen) actions() (all []fyne.CanvasObject) {
	if add := s.shown.notes.AddButton(s.desk); add != nil {
		all = append(all, add)
	}
	if s.shown.Statement && s.shown.Hosts {
		save := func() { listing.SaveTaxStatement(s.desk, s.data, s.shown.Person) }
		all = append(all, xwidget.NewMoreButton(xwidget.NewButton(xwidget.Secondary, "Save income statement", save)))
	}
	return append(all, s.back())
}

func (s *hostScreen) approval() fyne.CanvasObject {
	p, details := &s.shown, ui.CompactButton(xwidget.Secondary, "Details and checks", s.openSheet)
	switch {
	case p.NotMember:
		return xwidget.NewBanner(xwidget.BannerWarning, "Not approved",
			"This host is not a member, so this page covers one room and you cannot add notes. A coordinator can add the host.", details)
	case p.Approval != "" && !p.Approved:
		return xwidget.NewBanner(xwidget.BannerWarning, "Not approved", p.Approval+".", details)
	}
	return parts.Card(parts.Head(cmp.Or(p.Approval, "No checks are due"), "", details))
}
