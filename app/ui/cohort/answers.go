package cohort

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
)

// answers lists the calls, first those that need the lead.
type answers struct {
	page
	calls   []marketplace.CallRow
	offline *fyne.Container
	told    *fyne.Container
	notices ui.Latest
	content fyne.CanvasObject
}

var (
	_ ui.Reloader = (*answers)(nil)
	_ ui.Sharer   = (*answers)(nil)
)

const answersTitle = "Hosts’ answers"

var states = map[marketplace.CallState]struct {
	order int
	tone  look.Tone
	label string
}{
	marketplace.CallRanOut:   {0, look.Danger, "Without a room"},
	marketplace.CallAccepted: {1, look.Warning, "Ready to confirm"},
	marketplace.CallAsking:   {2, look.Info, "Requested"},
	marketplace.CallStopped:  {3, look.Neutral, "Stopped"},
	marketplace.CallBooked:   {4, look.Success, "Booked"},
}

// Content builds the page and begins to load it.
func (s *answers) Content() fyne.CanvasObject {
	type call = marketplace.CallRow
	s.header = xwidget.NewPageHeader(answersTitle, "")
	s.grid = xwidget.NewTwoLineGrid([]xwidget.Column[call]{
		{Title: "Name", Width: 170, Cell: func(c call) xwidget.Cell { return xwidget.Cell{Text: c.Name, Bold: true, Secondary: nights(c.Nights)} }},
		{Title: "Status", Width: 140, Cell: func(c call) xwidget.Cell { return xwidget.TagCell(states[c.State].tone, states[c.State].label) }},
		{Title: "Details", Flex: 1, HideBelow: 520, Cell: standsCell},
	}, xwidget.RowsOf(&s.calls))
	s.grid.OnActivated = func(row int) { s.open(s.calls[row]) }
	s.offline, s.told = xwidget.VBox(0), xwidget.VBox(0)
	s.content = s.layOut(s.offline, s.told)
	s.Shared(s.desk.Sharing())
	s.load()
	return s.content
}

// standsCell leaves the earlier refusals of a booked call to its sheet.
func standsCell(c marketplace.CallRow) xwidget.Cell {
	switch {
	case c.State != marketplace.CallBooked || c.RoomTitle == "":
		return sentences(callWords(c))
	case c.Clearance.Stopped:
		return xwidget.Cell{Text: c.RoomTitle, Secondary: marketplace.NotAvailable}
	}
	return xwidget.Cell{Text: c.RoomTitle}
}

// callWords adds a missing approval until the booking is confirmed. If approval is required, Words has it already.
func callWords(c marketplace.CallRow) string {
	if c.State == marketplace.CallBooked || c.State == marketplace.CallAccepted && c.Clearance.Barred() {
		return c.Words
	}
	return strings.TrimSpace(c.Words + " " + c.Clearance.Unapproved)
}

// Reload implements [ui.Reloader].
func (s *answers) Reload(marketplace.Change) { s.load() }

// Shared implements [ui.Sharer].
func (s *answers) Shared(now ui.Sharing) {
	if now.Alone || now.Linked > 0 || now.Waits == 0 {
		fill(s.offline)
	} else if len(s.offline.Objects) == 0 {
		fill(s.offline, xwidget.NewBanner(xwidget.BannerWarning, "", "You are offline. Hosts will get your new requests "+
			"and confirmations when this computer next connects.",
			button("Open Sharing", func() { s.desk.Go(ui.To(ui.PageSharing)) })))
	}
	s.content.Refresh()
}

func (s *answers) load() {
	ui.Load(s.desk.Work(), &s.latest, s.data.Calls, s.show)
	s.loadCallSheet()
}

func (s *answers) show(calls []marketplace.CallRow, err error) {
	if err != nil {
		s.failed(err, s.load)
		return
	}
	acts := []fyne.CanvasObject{
		xwidget.NewIconButton(xwidget.Secondary, look.IconArrowLeft, "Back", s.desk.Back),
		xwidget.NewButton(xwidget.Secondary, "Place more people", func() { s.desk.Go(ui.To(ui.PageCohort)) }),
	}
	if stops := cohort.Stops(calls); len(stops) > 0 {
		acts = append(acts, xwidget.NewButton(xwidget.Secondary, "Stop requests", func() { s.stop(xwidget.CountOf(len(stops), "person", "people"), stops) }))
	}
	if yeses := cohort.Confirmations(calls); len(yeses) > 0 {
		verb := "Confirm " + xwidget.CountOf(len(yeses), "booking", "bookings")
		acts = append(acts, xwidget.NewButton(xwidget.Primary, verb, func() { s.confirm(verb, yeses) }))
	}
	s.header.SetActions(acts...)
	defer s.content.Refresh() // the header may need a line less
	s.calls = slices.SortedStableFunc(slices.Values(calls), func(a, b marketplace.CallRow) int { return states[a.State].order - states[b.State].order })
	s.grid.Reload()
	if len(calls) == 0 {
		fill(s.body, xwidget.NewCard(xwidget.NewEmptyState(look.IconBed, "No requests to show", "Hosts’ answers will "+
			"appear here after you place a cohort and send the requests.", nil)))
		return
	}
	n := map[marketplace.CallState]int{}
	for _, c := range calls {
		n[c.State]++
	}
	var counts []string
	for _, state := range []marketplace.CallState{
		marketplace.CallAsking, marketplace.CallAccepted, marketplace.CallBooked, marketplace.CallRanOut, marketplace.CallStopped,
	} {
		if n[state] > 0 {
			counts = append(counts, fmt.Sprint(n[state], " ", listing.Lower(states[state].label)))
		}
	}
	s.header.SetTitle(answersTitle, listing.And(counts)+".")
	fill(s.body, s.card)
}

func (s *answers) confirm(verb string, yeses []marketplace.Command) {
	s.desk.Ask(ui.Question{
		Title: verb + "?", Verb: "Confirm", Keep: "Not yet",
		Body: strings.TrimSpace("Confirming books the room and shows you its address. If a booking needs checking, open it and " +
			"confirm it separately. " + cohort.ConfirmWarning(s.calls)),
	}, func() {
		var tally cohort.Tally
		s.desk.Act(tally.Batch(yeses), "", func(marketplace.Receipt) { s.desk.Toast(tally.Words("booking", "confirmed"), nil) })
	})
}

func (s *answers) stop(whom string, stops []marketplace.Command) {
	s.desk.Ask(ui.Question{
		Title: "Stop requesting rooms for " + whom + "?", Verb: "Withdraw requests", Keep: "Keep requests", Destructive: true,
		Body: "Unanswered requests will be withdrawn, and no reserve rooms will be requested. " +
			"Requests that hosts have already accepted are not affected.",
	}, func() { s.desk.Act(marketplace.Batch{Commands: stops}, "The requests have been withdrawn.", nil) })
}

func (s *answers) open(c marketplace.CallRow) {
	acts := xwidget.Flow(look.Space8)
	if c.NextBest != nil {
		acts.Add(s.closing("Request next best room", func() { s.desk.Act(c.NextBest, "The room has been requested.", nil) }))
	}
	if !c.Booking.IsZero() {
		acts.Add(s.closing("View booking", func() { s.desk.Go(ui.ToID(ui.PageBooking, c.Booking)) }))
	}
	acts.Add(s.closing("View arrival", func() { s.desk.Go(ui.ToID(ui.PageArrival, c.Arrival)) }))
	if stops := cohort.Stops([]marketplace.CallRow{c}); len(stops) > 0 {
		acts.Add(s.closing("Stop requests", func() { s.stop(c.Name, stops) }))
	}
	s.closeSheet = s.desk.Sheet(c.Name, xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, nights(c.Nights)), xwidget.NewText(xwidget.Body, callWords(c)), acts))
}
