// Package payments is the "Rent owed" page: what a trust owes each host for a month, and who usually pays the rent.
package payments

import (
	"cmp"
	"context"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// Data is what the page reads.
type Data interface {
	accesslog.Recorder
	asplanned.Source
	forms.CallSource
	payment.MonthSource
	thanks.RentSource
	savefile.Locker
	Organisations(ctx context.Context) ([]members.OrgRow, error)
	Delivery(ctx context.Context) (computer.Standing, error)
}

type pageData struct {
	behind string // a warning
	facts  bookings.PaymentFacts
	month  *payment.Month
	orgs   []members.OrgRow
}

type screen struct {
	desk   ui.Desk
	data   Data
	route  ui.Route
	latest ui.Latest
	got    pageData

	checking ui.Latest // the stays that an export asks about
	drafting ui.Latest // the hosts' rent emails
	recheck  func()    // brings that dialog up to date; nil if it has not been opened

	replacing core.Date // of the list that the user has chosen to replace in this export

	rows   []row
	months []payment.MonthProgress

	header                *xwidget.PageHeader
	grid, monthGrid       *xwidget.Grid
	card, monthCard, page fyne.CanvasObject
	above, body           *fyne.Container
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

const monthLayout = "2006-01"

// New makes the page. The route's choices are org and month, such as 2027-01. With show=default, it shows only who
// usually pays. With do=export, it starts to export the month.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	return &screen{desk: desk, data: data, route: r}
}

// Content builds the page and begins to load it.
func (s *screen) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Rent owed", "")
	if s.onlyDefault() {
		s.header.SetTitle("Who pays", "")
	}
	s.grid = xwidget.NewTwoLineGrid(columns, xwidget.RowsOf(&s.rows))
	s.grid.OnActivated = func(i int) { s.desk.Go(ui.ToID(ui.PageBooking, s.rows[i].booking)) }
	s.grid.Empty = xwidget.NewText(xwidget.Muted, "No stays this month are recorded as paid for by the trust.")
	s.card, s.above = xwidget.NewPlainCard(s.grid), xwidget.VBox(look.Space8)
	s.monthGrid = xwidget.NewGrid(monthColumns, xwidget.RowsOf(&s.months))
	s.monthGrid.OnActivated = func(i int) { s.openMonth(s.months[i]) }
	s.monthCard = xwidget.NewPlainCard(s.monthGrid)
	s.body = xwidget.Stack(xwidget.NewText(xwidget.Muted, "Loading…"))
	s.page = xwidget.NewTablePage(s.header, nil, s.body, s.above)
	s.load()
	return s.page
}

func (s *screen) onlyDefault() bool { return s.route.Get("show") == "default" }

// Reload implements [ui.Reloader].
func (s *screen) Reload(core.Change) { s.load() }

func (s *screen) load() {
	org, today := cmp.Or(s.route.Get("org"), s.desk.Me().Org), core.DateOf(s.desk.Now())
	var day core.Date
	if month, err := time.Parse(monthLayout, s.route.Get("month")); err == nil && core.DateOf(month).Valid() {
		day = core.DateOf(month)
	}
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (d pageData, err error) {
		if d.orgs, err = s.data.Organisations(ctx); err != nil {
			return d, err
		}
		if d.facts, err = s.data.PaymentFacts(ctx, org); err != nil {
			return d, err
		}
		if d.month, err = payment.ReadMonth(ctx, s.data, org, cmp.Or(day, today), today); err != nil {
			return d, err
		}
		standing, _ := s.data.Delivery(ctx) // advice must not get in the way of the list
		d.behind = standing.BeforeExport()
		return d, nil
	}, func(d pageData, err error) {
		defer s.page.Refresh()
		actions := []fyne.CanvasObject{xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back", s.desk.Back)}
		if err != nil {
			s.above.Objects, s.body.Objects = nil, []fyne.CanvasObject{xwidget.VBox(0, ui.Failure(err, s.load))}
			s.header.SetActions(actions...)
			return
		}
		s.got = d
		if s.onlyDefault() {
			s.header.SetTitle("Who pays", d.facts.OrgName)
			s.header.SetActions(actions...)
			s.body.Objects = []fyne.CanvasObject{xwidget.VBox(0, s.defaultCard())}
			return
		}
		if s.allMonths() {
			s.header.SetActions(append(actions, s.showMonths()...)...)
			return
		}
		shown := asShown(d.month)
		s.header.SetTitle("Rent owed", totals(shown))
		s.header.SetActions(append(actions, s.monthActions()...)...)
		s.rows = rowsOf(shown)
		s.above.Objects = append([]fyne.CanvasObject{s.choices()}, notices(shown)...)
		if !s.hasEndedMonth() { // so there is no list of months to say it
			s.warnOfUncheckedMonths()
		}
		s.body.Objects = []fyne.CanvasObject{s.card}
		s.grid.Reload()
		if s.recheck != nil {
			s.recheck()
		}
		s.exportIfAsked()
	})
}

// exportIfAsked changes the route, so that reloading or going back does not ask again.
func (s *screen) exportIfAsked() {
	if s.route.Get("do") != "export" {
		return
	}
	s.route = s.route.Set("do", "")
	s.desk.Replace(s.route)
	s.checkAndExport()
}

// Help explains the page.
func (s *screen) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Who usually pays", Body: "The “Who usually pays” setting applies to every booking for your trust’s new " +
			"colleagues. If someone moves to another room, the nights that the trust has already paid for still count " +
			"towards their total. To change who pays for one stay, open the booking."},
		{Heading: "To pay", Body: "This is the rent for nights that guests have already stayed, less any that is marked as paid. " +
			"It includes rent that guests pay through the trust. A stay is counted once you record that the guest has " +
			"arrived, and exporting asks about any that are not recorded or are in doubt. " +
			"If a room was empty, record the departure or select “Pay as booked”. " +
			"Cancelled bookings are not counted. Select a row to open its booking."},
		{Heading: "Paying hosts", Body: "Settle does not make payments or store bank details. Export each month for your " +
			"finance team. When they have paid, select “Mark as paid”, so that hosts can see the date. To keep a list for your " +
			"own records, select “Save a copy”. If a bank returns one host’s payment, select “Mark as not paid”."},
		{Heading: "Rent emails", Body: "After an export, you can save an email to each host with their nights and rent. " +
			"Send these from your own mailbox, and import any replies. An open email about a stay is shown at every export."},
		{Heading: "Adjustments", Body: "If a month’s figures change after you export them, your trust’s leads get a task on " +
			"the Home page. " +
			"The next export shows the difference in separate rows, so send every export to your finance team. " +
			"Before you export a month again, mark its first list as paid or select “Replace the first list”."},
	}
}
