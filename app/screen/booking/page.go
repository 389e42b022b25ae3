package booking

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// show builds the page again. It reuses the message box and remembers the folds, so they stay as the user left them.
func (s *screen) show() {
	s.header.Title, s.header.Subtitle = "Booking for "+s.guest(), s.job()
	s.header.SetActions(append(s.safetyAction(), s.back())...)

	main := s.warnings()
	if s.news { // opening the page has marked them as read
		main = append(main, s.thread())
	}
	main = append(main, s.changeCard(), xwidget.Static(s.stayCard()))
	if s.b.State == core.StateConflict {
		main = append(main, s.rooms)
	}
	cards, folds := s.sections()
	if !s.news {
		cards = append(cards, s.thread())
	}
	s.put(parts.Page(append(main, cards...), []fyne.CanvasObject{s.roomCard(), parts.Card(folds...)}))
}

func (s *screen) back() fyne.CanvasObject {
	return xwidget.NewIconButton(xwidget.Quiet, look.IconArrowLeft, "Back", s.desk.Back)
}

// job says what the guest does, and where.
func (s *screen) job() string {
	where := plural.And(s.guestOrgs())
	if site, ok := s.desk.Reference().Workplace(s.b.Fold.Facts.Site); ok && len(s.b.MovedGuests) == 0 {
		where = site.Name
	}
	return s.groupName(s.b.Group) + ", " + where
}

// warnings returns the banners, the most serious first.
func (s *screen) warnings() (all []fyne.CanvasObject) {
	warn := func(title, text string, actions ...fyne.CanvasObject) {
		all = append(all, xwidget.NewBanner(xwidget.BannerWarning, title, text, actions...))
	}
	if banner, ok := s.clearanceBanner(); ok {
		all = append(all, banner)
	}
	all = append(all, standing.WarningBanners(s.desk, s.b.warnings, s.id)...)
	for _, n := range s.b.notices {
		if n.LeftEarly && n.Call != "" && s.hasNotices() {
			warn("Before you contact the host", n.Call)
			break
		}
	}
	if s.b.AwaitsGuest && s.b.State == core.StateRequested {
		warn("Wait for the guest’s details before you accept",
			"Their name, their needs and any note will appear after their lead’s computer has connected.")
	}
	if d := bookings.DisputeOf(&s.b.Fold); d != nil && s.b.Side == core.SideGuest {
		warn("The records of this stay disagree", d.Words("Someone"), xwidget.VBox(2, ui.WayButtons(s.desk, d.Ways)...))
	}
	if len(s.b.Cautions) > 0 { // needs can change after a booking is confirmed
		warn("This room may not suit the guest", strings.Join(s.b.Cautions, " "), s.checkedButton()...)
	}
	if why := s.b.Fold.NotReopened(s.now()); why != "" {
		warn("", why)
	}
	if changes := s.b.plan.Changes(); len(changes) > 0 && s.isHost() {
		warn("", strings.Join(changes, " "))
	}
	return append(all, s.movedBanners()...)
}

// checkedButton returns the button that ends the cautions about the room, or none if checking would not end any.
func (s *screen) checkedButton() []fyne.CanvasObject {
	if !s.b.MayCheck {
		return nil
	}
	return []fyne.CanvasObject{ui.CompactButton(xwidget.Secondary, "Mark as checked", func() {
		s.desk.Act(bookings.KeepRoom{Booking: s.id, Checked: true}, "You have recorded that the room suits the guest.", nil)
	})}
}

// section is a card while it needs attention, and otherwise a fold. It is zero if it does not apply.
type section struct {
	title  string
	status string // follows a fold's title
	urgent bool
	tag    fyne.CanvasObject // of a card
	build  func() fyne.CanvasObject
}

func (s *screen) sections() (cards, folds []fyne.CanvasObject) {
	for _, x := range []section{s.notices(), s.choice(), s.feedback(), s.rightToRent(), s.terms(), s.past()} {
		switch {
		case x.build == nil:
		case x.urgent:
			cards = append(cards, parts.Card(parts.Head(x.title, "", x.tag), x.build()))
		default:
			folds = append(folds, s.folds.New(x.title, x.title+x.status, x.build))
		}
	}
	return cards, folds
}

// opens returns the action of a link to a record.
func (s *screen) opens(page ui.Page, id core.ID) func() {
	return func() { s.desk.Go(ui.ToID(page, id)) }
}

// day leaves out the year of a date that is close enough to be clear without it.
func (s *screen) day(d core.Date) string {
	const near = 120
	if d < s.today()-near || d > s.today()+near {
		return d.Long()
	}
	return d.DayAndMonth()
}
