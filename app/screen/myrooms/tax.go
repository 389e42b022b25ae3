package myrooms

import (
	"cmp"
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// tax is a host's income by tax year against the Rent a Room limit.
type tax struct {
	desk  ui.Desk
	data  Data
	route ui.Route

	income
	at   int
	read ui.Latest

	page   *fyne.Container
	header *xwidget.PageHeader
	body   *fyne.Container
	year   *xwidget.Select
}

var (
	_ ui.Reloader = (*tax)(nil)
	_ ui.Helper   = (*tax)(nil)
)

// Content builds the page and begins to load it.
func (s *tax) Content() fyne.CanvasObject {
	s.header = xwidget.NewPageHeader("Income and tax", "See how your rental income compares with the tax-free Rent a Room "+
		"limit. Only you can see this page.")
	s.header.SetActions(xwidget.NewButton(xwidget.Secondary, "Save statement", func() { listing.SaveTaxStatement(s.desk, s.data, core.ID{}) }))
	s.year = xwidget.Named("Tax year", xwidget.NewSelect("Tax year", nil, func(o xwidget.Option) {
		s.route = s.route.Set("year", o.Value)
		s.desk.Replace(s.route)
		s.show()
	}))
	s.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Calculating your income…")))
	s.page = xwidget.NewPage(s.header, s.body)
	s.load()
	return s.page
}

// Reload reloads the figures and keeps the year.
func (s *tax) Reload(core.Change) { s.load() }

func (s *tax) load() {
	host := s.desk.Me().Person
	read := func(ctx context.Context) (income, error) { return readIncome(ctx, s.data, host) }
	ui.Load(s.desk.Work(), &s.read, read, func(got income, err error) {
		if err != nil {
			s.body.Objects = []fyne.CanvasObject{ui.Failure(err, s.load)}
			s.page.Refresh()
			return
		}
		s.income = got
		s.show()
	})
}

// income is a host's tax years, and who stayed on each of their bookings.
type income struct {
	years  []nights.HostYear
	guests map[core.ID]guestStay
	money  money
}

type guestStay struct {
	names string
	dates core.Range
}

func readIncome(ctx context.Context, data Data, host core.ID) (got income, err error) {
	if got.money, err = readMoney(ctx, data, host); err != nil {
		return got, err
	}
	if got.years, err = data.HostYears(ctx, core.ID{}); err != nil {
		return got, err
	}
	got.guests = map[core.ID]guestStay{}
	for _, y := range got.years {
		for _, r := range y.PerBooking {
			if got.guests[r.Booking], err = readGuestStay(ctx, data, r.Booking); err != nil {
				return got, err
			}
		}
	}
	return got, nil
}

// readGuestStay gives the names and leaving date as booked, until a lead has told the host of an early departure.
func readGuestStay(ctx context.Context, data Data, booking core.ID) (guestStay, error) {
	if booking.IsZero() {
		return guestStay{}, nil
	}
	b, err := data.BookingDetail(ctx, booking)
	if err != nil {
		return guestStay{}, err
	}
	s, err := readStay(ctx, data, b.BookingRow)
	if s.plan.Untold != nil {
		s.LeftOn = 0
	}
	return guestStay{cmp.Or(s.Sharers, standing.GuestName(s.BookingRow)), bookings.ShownDates(s.BookingRow)}, err
}

// choose finds the year of the route, or else the current one.
func (s *tax) choose() {
	today := s.today()
	options := make([]xwidget.Option, len(s.years))
	s.at = len(s.years) - 1
	for i, y := range s.years {
		options[i] = xwidget.Option{Value: y.Year, Label: "Tax year " + y.Year}
		if today >= y.From && today < y.To {
			s.at = i
		}
	}
	for i, y := range s.years {
		if y.Year == s.route.Get("year") {
			s.at = i
		}
	}
	s.year.SetOptions(options)
	if s.at >= 0 {
		s.year.SetValue(s.years[s.at].Year)
	}
}

func (s *tax) show() {
	s.choose()
	if s.at < 0 || len(s.years) == 1 && s.years[0].Expected+s.years[0].OtherExpected == 0 {
		s.body.Objects = []fyne.CanvasObject{xwidget.NewCard(xwidget.NewEmptyState(look.IconPound, "No income yet",
			"When one of your rooms is booked, this page will show your income. "+
				"It will also show when you are close to the tax-free limit.",
			backLink(s.desk))), s.rules()}
		s.page.Refresh()
		return
	}
	y := s.years[s.at]
	s.body.Objects = []fyne.CanvasObject{
		xwidget.Row(look.Space16, backLink(s.desk), xwidget.Grow(xwidget.NewText(xwidget.Body, s.money.lastPayment(s.desk.Now()))), s.year),
		s.tiles(y), s.limit(y), s.table(y), s.rules(),
	}
	s.page.Refresh()
}

func (s *tax) tiles(y nights.HostYear) fyne.CanvasObject {
	left, tone, note := y.Limit-y.Expected, look.Success, "based on current bookings"
	label := "Tax-free amount left"
	if left < 0 {
		left, tone, label = -left, look.Warning, "Over the limit"
	}
	return xwidget.Columns(3, 200, look.PageGap,
		xwidget.NewStatTile(look.Info, "Earned so far", y.Earned.String(), "for "+plural.Count(y.Nights, "night", "nights"), nil),
		xwidget.NewStatTile(look.Purple, "Expected for the year", y.Expected.String(), "including future bookings", nil),
		xwidget.NewStatTile(tone, label, left.String(), note, nil))
}

// limit shows how far the year has come, and when the limit will be passed.
func (s *tax) limit(y nights.HostYear) fyne.CanvasObject {
	bar := xwidget.NewLimitBar(int64(y.Earned), int64(y.Expected), int64(y.Limit))
	words := "Based on current bookings, you will stay within your limit of " + y.Limit.String() + "."
	if !y.CrossesOn.IsZero() {
		words = "Based on current bookings, you will go over your limit of " + y.Limit.String() + " on " + y.CrossesOn.Long() + "."
		if y.CrossesOn <= s.today() {
			words = "You went over your limit of " + y.Limit.String() + " on " + y.CrossesOn.Long() + "."
		}
	}
	parts := xwidget.VBox(look.Space16, bar, xwidget.NewText(xwidget.Strong, words))
	for _, note := range y.Notes(s.today()) {
		parts.Add(xwidget.NewText(xwidget.Body, note))
	}
	if !y.Home.IsZero() && y.From <= s.today() {
		parts.Add(xwidget.Row(0, s.share(y)))
	}
	parts.Add(xwidget.NewText(xwidget.Caption, rooms.RuleSource(s.today(), "rent_a_room_limit")))
	return xwidget.NewTitledCard("Rent a Room limit, "+y.From.Long()+" to "+(y.To-1).Long(), parts)
}

// share returns the button that halves the limit from this year on, or makes it whole again.
func (s *tax) share(y nights.HostYear) fyne.CanvasObject {
	label := "Record that someone else gets rent from your home"
	if y.Shared {
		label = "Record that nobody else gets rent from your home"
	}
	limit := nights.RentARoomLimit(!y.Shared, y.From).String()
	q := ui.Question{
		Title: "Change your limit from " + y.Year + " onwards?", Verb: "Change the limit", Keep: "Cancel",
		Body: "The limit is halved in any tax year when someone else, such as a joint owner, also gets rent from your " +
			"home. Your limit will be " + limit + " for " + y.Year + " and later years. Earlier years will not change.",
	}
	return xwidget.NewButton(xwidget.Secondary, label, func() {
		s.desk.Ask(q, func() {
			s.desk.Act(rooms.ShareHome{Home: y.Home, Shared: !y.Shared, Since: y.From}, "Your limit is "+limit+" from "+y.Year+" onwards.", nil)
		})
	})
}

// rules returns what holds in every year.
func (s *tax) rules() fyne.CanvasObject {
	parts := xwidget.VBox(look.Space16)
	for _, note := range nights.TaxNotes(s.today()) {
		parts.Add(xwidget.NewText(xwidget.Body, note))
	}
	return xwidget.NewTitledCard("Good to know", parts)
}

// table lists what each booking adds to the year.
func (s *tax) table(y nights.HostYear) fyne.CanvasObject {
	grid := xwidget.NewGrid([]xwidget.Column[nights.HostIncome]{
		{Title: "Guest", Flex: 2, Text: func(r nights.HostIncome) string { return cmp.Or(s.guests[r.Booking].names, "Imported stay") }},
		{Title: "Dates", Width: 240, Text: func(r nights.HostIncome) string {
			dates := cmp.Or(s.guests[r.Booking].dates, r.Dates)
			return dates.From.Short() + " to " + dates.To.Short()
		}},
		{Title: "Room", Flex: 2, Cell: func(r nights.HostIncome) xwidget.Cell {
			if r.Other {
				return xwidget.Cell{Text: "Not covered by Rent a Room: " + r.Title}
			}
			return xwidget.Cell{Text: r.Title, Bold: true}
		}},
		{Title: "Nights", Width: 90, Right: true, Text: func(r nights.HostIncome) string { return plural.Number(r.Nights) }},
		{Title: "Earned", Width: 120, Right: true, Text: func(r nights.HostIncome) string { return r.Earned.String() }},
		{Title: "Expected", Width: 120, Right: true, Text: func(r nights.HostIncome) string { return r.Amount.String() }},
	}, xwidget.RowsOf(&y.PerBooking))
	grid.OnActivated = func(i int) {
		if id := y.PerBooking[i].Booking; !id.IsZero() {
			s.desk.Go(ui.ToID(ui.PageBooking, id))
		}
	}
	return xwidget.NewPlainCard(xwidget.VBox(0, xwidget.Inset(look.Space16, look.Space16, look.Space8, look.Space16, xwidget.NewText(xwidget.Heading, "Income by booking")),
		grid.Tall(2, 12)))
}

func (s *tax) today() core.Date { return core.DateOf(s.desk.Now()) }
