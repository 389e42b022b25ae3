package find

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// CompareData is what the comparison reads.
type CompareData interface {
	caution.Source
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	ArrivalDetail(ctx context.Context, id core.ID) (arrivals.ArrivalDetail, error)
	Photo(ctx context.Context, id core.BlobID) ([]byte, error)
}

// comparison lays two or three rooms side by side: what differs first.
type comparison struct {
	desk   ui.Desk
	data   CompareData
	route  ui.Route
	stay   listing.Stay
	picked []core.ID
	whom   string
	photos *xwidget.Photos

	rooms, one ui.Latest

	header *xwidget.PageHeader
	body   *fyne.Container
	page   *fyne.Container
}

// NewCompare makes the page for a route: rooms are those to compare; arrival, arrive, leave and near the stay.
func NewCompare(desk ui.Desk, data CompareData, r ui.Route) ui.Screen {
	return &comparison{desk: desk, data: data, route: r, stay: listing.StayOf(r), picked: picksOf(r), photos: listing.Photos(desk.Work(), 12, data.Photo)}
}

// Content builds the page and begins to load what it shows.
func (c *comparison) Content() fyne.CanvasObject {
	c.header = xwidget.NewPageHeader("Compare rooms", c.subtitle(), xwidget.NewButton(xwidget.Secondary, "Back to search", c.desk.Back))
	c.body = xwidget.VBox(look.PageGap, xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading the rooms…")))
	c.page = xwidget.NewPage(c.header, c.body)
	c.load()
	return c.page
}

// Reload reads the rooms again.
func (c *comparison) Reload(core.Change) {
	c.photos.Again()
	c.load()
}

func (c *comparison) load() {
	if !c.stay.Arrival.IsZero() {
		ui.Load(c.desk.Work(), &c.one, func(ctx context.Context) (arrivals.ArrivalDetail, error) {
			return c.data.ArrivalDetail(ctx, c.stay.Arrival)
		}, func(a arrivals.ArrivalDetail, err error) {
			if err == nil {
				c.whom = a.Name
				c.header.SetTitle("Compare rooms", c.subtitle())
			}
		})
	}
	ui.Load(c.desk.Work(), &c.rooms, c.read, c.show)
}

// candidates is the rooms to compare, with the warnings and notes about those that have any.
type candidates struct {
	rooms    []rooms.RoomDetail
	warnings map[core.ID]string
}

// read reads the rooms that are here.
func (c *comparison) read(ctx context.Context) (candidates, error) {
	all := candidates{warnings: map[core.ID]string{}}
	for _, id := range c.picked {
		d, err := c.data.RoomDetail(ctx, id)
		if core.CodeOf(err) == core.NotFound {
			continue
		}
		if err != nil {
			return all, err
		}
		w, err := standing.ReadWarnings(ctx, c.data, caution.OfRoom(id))
		if err != nil {
			return all, err
		}
		if said := w.Sentences(); len(said) > 0 {
			all.warnings[id] = strings.Join(said, "\n")
		}
		all.rooms = append(all.rooms, d)
	}
	return all, nil
}

func (c *comparison) show(all candidates, err error) {
	switch rooms := all.rooms; {
	case err != nil:
		c.put(xwidget.NewCard(xwidget.NewEmptyState(look.IconError, "The rooms could not be loaded", core.Sentence(err),
			xwidget.NewButton(xwidget.Secondary, "Try again", c.load))))
	case len(rooms) < 2:
		c.put(xwidget.NewCard(xwidget.NewEmptyState(look.IconRooms, "Select 2 or 3 rooms to compare",
			"Tick rooms in the search results to see them side by side here. Differences are shown first.",
			xwidget.NewButton(xwidget.Primary, "Find a room", func() { c.desk.Go(c.stay.On(ui.To(ui.PageFind))) }))))
	default:
		differ, same := compared(c.desk, c.stay, rooms, all.warnings)
		c.put(c.heads(rooms), xwidget.NewTitledCard("Differences", c.table(differ)), xwidget.NewTitledCard("The same for all rooms", c.common(same)))
	}
}

func (c *comparison) put(cards ...fyne.CanvasObject) {
	c.body.Objects = cards
	c.page.Refresh()
}

func (c *comparison) subtitle() string {
	s := ""
	if c.stay.Whole() {
		s = listing.Dates(c.stay.Dates)
	}
	if c.whom != "" {
		if s != "" {
			s = ", " + s
		}
		return "For " + c.whom + s
	}
	return cmp.Or(s, "Differences are shown first.")
}

// heads returns a column for each room with its photo, its rent and what to do.
func (c *comparison) heads(chosen []rooms.RoomDetail) fyne.CanvasObject {
	heads := []fyne.CanvasObject{xwidget.NewText(xwidget.Muted, c.cheapest(chosen))}
	bare := !slices.ContainsFunc(chosen, func(d rooms.RoomDetail) bool { return len(d.Photos) > 0 })
	for _, d := range chosen {
		key := ""
		if len(d.Photos) > 0 {
			key = listing.PhotoKey(d.Photos[0].Blob)
		}
		picture := xwidget.NewPicture(c.photos, key, d.Title)
		picture.Proportion = 1.6
		picture.Hidden = bare
		note, tone := listing.PriceNoteIn(c.desk.Reference(), d.Facts.Outcode, d.Facts.Area, d.Week, d.AvgWeek)
		if d.NotCapped {
			note, tone = listing.NotCappedNote()
		}
		price := xwidget.NewText(xwidget.Caption, note)
		price.Color = tone.Figure()
		title := xwidget.NewText(xwidget.Strong, rooms.RoomName(d.Title, d.HostName))
		title.MaxLines = 3
		heads = append(heads, xwidget.VBox(look.Space8, picture, xwidget.VBox(0, xwidget.NewText(xwidget.Heading, d.Week.Week()), price), title,
			xwidget.Flow(look.Space8, c.openButton(d), c.dropButton(d, len(chosen)))))
	}
	return xwidget.NewCard(columnsOf(heads))
}

// cheapest says which room costs least, and how much less than the dearest.
func (c *comparison) cheapest(chosen []rooms.RoomDetail) string {
	byWeek := func(a, b rooms.RoomDetail) int { return cmp.Compare(a.Week, b.Week) }
	least, most := slices.MinFunc(chosen, byWeek), slices.MaxFunc(chosen, byWeek)
	if least.Week == most.Week {
		return "These rooms all cost the same."
	}
	saved := (most.Week - least.Week).Week()
	if c.stay.Whole() {
		n := c.stay.Dates.Nights()
		saved = (core.Rent(most.Week, n) - core.Rent(least.Week, n)).String() + " over the whole stay"
	}
	return "“" + least.Title + "” is the cheapest. Choosing it instead of the most expensive room would save " + saved + "."
}

func (c *comparison) openButton(d rooms.RoomDetail) fyne.CanvasObject {
	return ui.CompactButton(xwidget.Secondary, "View room", func() { c.desk.Go(c.stay.On(ui.ToID(ui.PageRoom, d.ID))) })
}

func (c *comparison) dropButton(d rooms.RoomDetail, rooms int) fyne.CanvasObject {
	if rooms < 3 {
		return container.NewStack()
	}
	return ui.CompactButton(xwidget.Quiet, "Remove", func() {
		c.picked = slices.DeleteFunc(c.picked, func(id core.ID) bool { return id == d.ID })
		c.route = withPicks(c.route, c.picked)
		c.desk.Replace(c.route)
		c.load()
	})
}

// columnsOf puts equal columns side by side, the first for the labels.
func columnsOf(objs []fyne.CanvasObject) fyne.CanvasObject {
	return xwidget.Columns(len(objs), 92, look.Space16, objs...)
}

func (c *comparison) table(rows []line) fyne.CanvasObject {
	if len(rows) == 0 {
		return xwidget.NewText(xwidget.Body, "These rooms have the same details. The photos may help you choose.")
	}
	table := xwidget.VBox(10)
	for i, r := range rows {
		if i > 0 {
			table.Add(xwidget.NewRule())
		}
		cells := []fyne.CanvasObject{xwidget.NewText(xwidget.Muted, r.label)}
		for _, v := range r.values {
			cells = append(cells, v.object())
		}
		table.Add(columnsOf(cells))
	}
	return table
}

// common lists what is alike, a line each.
func (c *comparison) common(rows []line) fyne.CanvasObject {
	table := xwidget.VBox(10)
	for _, r := range rows {
		table.Add(xwidget.Columns(2, 200, look.Space16, xwidget.NewText(xwidget.Muted, r.label), r.values[0].object()))
	}
	return table
}

// Help explains the page.
func (c *comparison) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "Reading the comparison", Body: "The first table shows the differences between the rooms. " +
			"The second table shows the details that are the same."},
		{Heading: "Availability", Body: "Availability is based on each room’s current calendar. " +
			"Another lead may request the same nights. If they do, the host decides which request to accept."},
		{Heading: "Choosing a room", Body: "Select “View room” to see a room’s calendar and rules, and to request it. " +
			"Select Back to return to this comparison. Select Back again to return to your search."},
	}
}
