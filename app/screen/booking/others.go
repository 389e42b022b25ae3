package booking

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// The search for other rooms: how many, and how far.
const (
	otherRooms  = 6
	otherWithin = 40 // kilometres
)

// remainingStay returns the stay that another room must cover: the remaining nights, near the workplace.
func (s *screen) remainingStay() listing.Stay {
	stay := listing.Stay{Arrival: s.b.Arrival, Dates: s.b.Dates, Near: s.b.Fold.Facts.Site, Instead: s.b.Booking}
	if planned := s.b.plan.Guests; s.b.Gap.Cause == command.CauseMoved && s.b.ArrivedOn.IsZero() && len(planned) == 1 && !planned[0].Lands.IsZero() {
		from := guests.NightOf(planned[0].Lands) // the booked dates are what no longer fits
		stay.Dates = core.Range{From: from, To: from + core.Date(stay.Dates.Nights())}
	}
	if stay.Dates.From < s.today() {
		stay.Dates.From = s.today()
	}
	if s.b.State == core.StateArrived { // a guest who has stayed on still needs a bed tonight
		stay.Dates.To = max(stay.Dates.To, stay.Dates.From+1)
	}
	if stay.Near == "" || len(s.b.MovedGuests) > 0 {
		stay.Near = s.b.Outcode
	}
	return stay
}

// find goes to the search with the same stay.
func (s *screen) find() { s.desk.Go(s.remainingStay().On(ui.To(ui.PageFind))) }

// loadOthers reads what else is free, where the booking is in conflict.
func (s *screen) loadOthers() {
	if s.b.State != core.StateConflict {
		return
	}
	if !visibility.Published.OpenTo(s.desk.Me().Roles) { // an empty list would read as "no room is free"
		s.rooms.Objects = []fyne.CanvasObject{xwidget.NewTitledCard("What happens next", paragraph(s.conflict().Todo(false)))}
		s.page.Refresh()
		return
	}
	ui.Load(s.desk.Work(), &s.others, func(ctx context.Context) ([]bookings.RoomHit, error) { return s.data.Alternatives(ctx, s.id) },
		func(hits []bookings.RoomHit, err error) {
			s.showOthers(s.conflictRooms(hits, err))
			if err == nil && len(hits) == 0 && s.remainingStay().Whole() {
				s.seek(s.showShortNotice)
			}
		})
}

// showShortNotice offers rooms whose hosts must be phoned first, if there are no others.
func (s *screen) showShortNotice(hits []bookings.RoomHit, err error) {
	if len(hits) > 0 && hits[0].Findings.Has(rooms.TooSoon) {
		s.showOthers(s.alternatives(hits, err))
	}
}

func (s *screen) showOthers(rooms fyne.CanvasObject) {
	s.rooms.Objects = []fyne.CanvasObject{xwidget.NewTitledCard("Other rooms for the same nights", rooms)}
	s.page.Refresh()
}

// conflict returns the details of the booking's conflict.
func (s *screen) conflict() standing.Conflict {
	return standing.Conflict{Booking: s.b.BookingDetail, Room: s.b.room}
}

// conflictRooms shows alternative rooms for a booking in conflict, best first, and what to do.
func (s *screen) conflictRooms(hits []bookings.RoomHit, err error) fyne.CanvasObject {
	c := s.conflict()
	c.Others = hits
	guest := c.Guest(s.desk.Me())
	parts := xwidget.VBox(look.Space16, paragraph(c.Todo(guest)))
	switch {
	case err != nil:
		parts.Add(paragraph(core.Sentence(err)))
		parts.Add(xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Try again", s.loadOthers)))
	case c.Left(s.today()).Nights() <= 0:
		parts.Add(paragraph("These dates have passed, so you do not need to find another room."))
	case len(hits) == 0:
		parts.Add(paragraph(fmt.Sprintf("No other suitable room is available from %s. Try searching for fewer nights.", withNights(c.Left(s.today())))))
	default:
		parts.Add(xwidget.Ruled(c.Rooms(s.desk, len(hits))...))
	}
	if guest {
		parts.Add(s.otherBeds(hits))
	}
	return parts
}

// otherBeds follows a list of rooms.
func (s *screen) otherBeds(hits []bookings.RoomHit) fyne.CanvasObject {
	buttons := xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Secondary, "Search for more rooms", s.find))
	if len(hits) == 0 && s.mayRecordHotel() {
		buttons.Add(xwidget.NewButton(xwidget.Secondary, "Record a hotel", s.recordHotel))
	}
	return buttons
}

// seek asks for other rooms, the best first.
func (s *screen) seek(show func([]bookings.RoomHit, error)) {
	stay := s.remainingStay()
	search := bookings.RoomSearch{
		Dates: stay.Dates, Guests: s.b.NeedsNow.Heads(s.b.People), For: s.b.Fold.Guests(), Suggest: true,
		WithinKM: otherWithin, Limit: otherRooms + 1, ShortNotice: true,
	}
	if place, ok := listing.Place(s.desk.Reference(), stay.Near); ok {
		search.Near, search.Lat, search.Lon = true, place.Lat, place.Lon
	}
	ui.Load(s.desk.Work(), &s.others, func(ctx context.Context) ([]bookings.RoomHit, error) {
		hits, err := s.data.FindRooms(ctx, search)
		hits = slices.DeleteFunc(hits, func(h bookings.RoomHit) bool { return h.Room == s.b.Room })
		return hits[:min(len(hits), otherRooms)], err
	}, show)
}

// alternatives lists ranked rooms, each with a request that would replace this booking.
func (s *screen) alternatives(hits []bookings.RoomHit, err error) fyne.CanvasObject {
	parts := xwidget.VBox(look.Space16)
	switch {
	case err != nil:
		parts.Add(paragraph(core.Sentence(err)))
	case len(hits) == 0 && s.b.NeedsNow.Heads(s.b.People) > 1:
		parts.Add(paragraph(fmt.Sprintf("No other suitable room for %d people within %s is available from %s.",
			s.b.NeedsNow.Heads(s.b.People), measure.Miles(otherWithin), withNights(s.remainingStay().Dates))))
	case len(hits) == 0:
		parts.Add(paragraph(fmt.Sprintf("No other suitable room within %s is available from %s. Try searching for fewer nights.", measure.Miles(otherWithin), withNights(s.remainingStay().Dates))))
	}
	guest := s.mayRehouse()
	for i, h := range hits {
		if i > 0 {
			parts.Add(xwidget.NewRule())
		}
		parts.Add(s.alternative(h, guest))
	}
	if guest {
		parts.Add(s.otherBeds(hits))
	}
	return parts
}

func (s *screen) alternative(h bookings.RoomHit, guest bool) fyne.CanvasObject {
	detail := strings.TrimSuffix(listing.Whereabouts(&h)+" · "+h.Household.Company(), " · ")
	total := core.Rent(h.Week, s.remainingStay().Dates.Nights())
	words := xwidget.VBox(2, xwidget.Row(0, xwidget.NewLink(h.Title, func() { s.desk.Go(s.remainingStay().On(ui.ToID(ui.PageRoom, h.Room))) })),
		xwidget.NewText(xwidget.Muted, detail), paragraph(h.Week.Week()+", "+total.String()+" in total"))
	if h.HostName != "" && h.HostName == s.b.HostName {
		words.Add(xwidget.Row(0, xwidget.NewTag(look.Warning, "Same host")))
	}
	standing.AddFitTags(words, h.Findings)
	if h.Warning != "" {
		words.Add(xwidget.NewBanner(xwidget.BannerWarning, "", h.Warning))
	}
	if h.Clearance.Unapproved != "" {
		words.Add(xwidget.NewText(xwidget.Muted, h.Clearance.Warning()))
	}
	parts := []fyne.CanvasObject{xwidget.Grow(words)}
	if guest && !isTraceable(h) { // a request would be refused
		parts = append(parts, compact("Request room", func() { s.askFor(h) }))
	}
	return xwidget.Row(look.Space16, parts...)
}

func isTraceable(h bookings.RoomHit) bool { return h.Findings.Has(rooms.Traceable) }

// askFor requests a replacement room. Only its host can waive their notice.
func (s *screen) askFor(h bookings.RoomHit) {
	switch {
	case s.b.People == 1: // the booking dialog would leave sharers behind
		s.closeRooms()
		bookcall.Open(s.desk, s.data, h.Room, s.remainingStay(), nil)
	case h.Findings.Has(rooms.TooSoon):
		s.desk.Ask(ui.Question{
			Title: "Has the host agreed to less notice?", Verb: "Yes, request room", Keep: "Cancel",
			Body: "They ask for " + plural.Count(h.NoticeDays, "day’s", "days’") + " notice. Phone them before you request the room.",
		}, func() { s.requestInstead(h) })
	default:
		s.requestInstead(h)
	}
}

// requestInstead can be undone.
func (s *screen) requestInstead(h bookings.RoomHit) {
	request := bookings.RequestBooking{Room: h.Room, Arrivals: s.b.Fold.Guests(), Dates: s.remainingStay().Dates, Instead: s.b.Booking}
	request.ShortNotice = h.Findings.Has(rooms.TooSoon)
	s.desk.Act(caution.Shown(request, h.Clearance.Warning()),
		"You have requested “"+h.Title+"”. "+s.afterRequest(), func(command.Receipt) { s.closeRooms() })
}

// agreedBookings returns the bookings that hold nights for a booking's guests. In a shared room, any guest may have one.
func (s *screen) agreedBookings(ctx context.Context, b *bookings.BookingDetail) (all []bookings.BookingRow, _ error) {
	guests := []core.ID{b.Arrival}
	if sharing := b.Fold.Guests(); len(sharing) > 1 {
		guests = sharing
	}
	for _, guest := range guests {
		rows, err := s.data.Bookings(ctx, bookings.BookingFilter{
			Arrival: guest, Limit: 50,
			States: []core.BookingState{core.StateAccepted, core.StateConfirmed, core.StateArrived},
		})
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

// offerRooms shows rooms to ask for, where no other booking is agreed yet.
func (s *screen) offerRooms() {
	if len(s.b.MovedGuests) > 0 && !s.mayRehouse() { // a task can lead here, and the banner says who finds the room
		return
	}
	s.seek(func(hits []bookings.RoomHit, err error) {
		content := xwidget.VBox(look.Space16)
		switch {
		case slices.ContainsFunc(hits, isTraceable):
			content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", bookings.TraceWarning))
		case !s.b.Clearance.Stopped:
			content.Add(s.reportFirst())
		}
		if len(s.b.MovedGuests) > 0 { // another trust may have to record the move
			content.Add(paragraph(s.afterRequest()))
		}
		content.Add(s.alternatives(hits, err))
		s.closeRooms = s.desk.Sheet("Move to another room", content)
	})
}

// reportFirst warns that Settle only hides the next room from a host who has been reported.
func (s *screen) reportFirst() fyne.CanvasObject {
	warning := xwidget.NewBanner(xwidget.BannerWarning, "Is the guest moving for their safety?",
		"Report a safety problem first, or this host could trace the new room.")
	warning.AddBelow(compact("Report a problem", func() {
		s.closeRooms()
		forms.ReportProblem(s.desk, s.data, safety.Report{Booking: s.id, Kind: safety.KindSafety}, nil)
	}))
	return warning
}
