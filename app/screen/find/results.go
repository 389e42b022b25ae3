package find

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// A search first loads a few rooms, so that they appear while the user types, and then the rest.
const (
	firstRooms = 50
	mostRooms  = bookings.MostRoomsListed
)

// search asks for the rooms that suit, and shows the first of them; a newer search drops this one.
func (s *screen) search() { s.ask(firstRooms, true) }

// refreshHits reloads the shown rooms and keeps the scroll position.
func (s *screen) refreshHits() { s.ask(max(firstRooms, s.asked), false) }

func (s *screen) ask(limit int, fromTop bool) {
	search := s.c.search(s.desk.Reference(), limit)
	ui.Load(s.desk.Work(), &s.rooms, func(ctx context.Context) ([]bookings.RoomHit, error) { return s.data.FindRooms(ctx, search) },
		func(hits []bookings.RoomHit, err error) {
			if err != nil {
				s.showFailure(err)
				return
			}
			s.showHits(hits, limit, fromTop)
			s.showMap()
			s.focusResults()
			if len(hits) == limit && limit < mostRooms {
				s.ask(mostRooms, false)
			}
		})
}

// showHits shows rooms. The row that was current stays so, if it is still there.
func (s *screen) showHits(hits []bookings.RoomHit, limit int, fromTop bool) {
	at := s.route.GetID("at")
	if i := s.list.Current(); s.loaded && i >= 0 && i < len(s.hits) {
		at = s.hits[i].Room
	}
	first := !s.loaded
	top := s.list.First()
	var seen core.ID // the first room in view
	if s.loaded && top < len(s.hits) {
		seen = s.hits[top].Room
	}
	s.byFit = bookings.SortHits(hits, s.needs())
	s.hits, s.asked, s.loaded = hits, limit, true
	s.showCount()
	if len(hits) == 0 {
		s.showNone()
		return
	}
	s.put(s.list)
	s.list.NoPhotos = !slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return listing.PhotoKey(h.Photo) != "" })
	s.list.Reload()
	current, above := -1, 0
	for i, h := range hits {
		if h.Room == at {
			current = i
		}
		if h.Room == seen && (top > 0 || !s.byFit) { // better matches must not arrive out of sight
			above = i - top
		}
	}
	switch {
	case !first && !fromTop:
		s.list.Keep(current, above)
	case current >= 0 && (first || current != s.list.Current()):
		s.list.Select(current)
	case current < 0 && fromTop:
		s.list.Select(-1)
		s.list.ScrollToTop()
	}
}

// put shows an object below the line of the results.
func (s *screen) put(o fyne.CanvasObject) {
	if len(s.body.Objects) == 1 && s.body.Objects[0] == o {
		return
	}
	s.body.Objects = []fyne.CanvasObject{o}
	s.body.Refresh()
}

func (s *screen) showFailure(err error) {
	s.hits, s.loaded = nil, true
	s.count.Content, s.hint.Hidden = "", true
	s.warnAboutTravel()
	s.showMap()
	s.put(xwidget.Middle(xwidget.NewEmptyState(look.IconError, "The rooms could not be loaded", core.Sentence(err),
		xwidget.NewButton(xwidget.Secondary, "Try again", s.search))))
}

// showCount says how many rooms there are and in which order.
func (s *screen) showCount() {
	n := len(s.hits)
	words := plural.Count(n, "room", "rooms")
	switch n {
	case 0:
		words = "No rooms"
	case s.asked:
		words = "At least " + words
	}
	if s.c.Whole() && visibility.Stays.OpenTo(s.desk.Me().Roles) { // for others, the search does not check calendars
		words += " available for " + plural.Count(s.c.Dates.Nights(), "night", "nights") + s.shortNoticeCount()
	} else {
		words += " listed"
	}
	switch _, near := s.place(); {
	case s.byFit, n > 1 && near && slices.ContainsFunc(s.hits, func(h bookings.RoomHit) bool { return h.Trip.By != "" }):
		words += ", best match first"
	case n > 1 && near:
		words += ", nearest first"
	case n > 1:
		words += ", cheapest first"
	}
	hint := ""
	s.compareButton.Hidden = len(s.picked) < 2
	s.compareButton.Text = "Compare (" + strconv.Itoa(len(s.picked)) + ")"
	switch {
	case s.c.Whole() && !visibility.Stays.OpenTo(s.desk.Me().Roles):
		hint = "Only a lead can check if they are available"
	case len(s.picked) == 1:
		hint = "Tick another room to compare"
	case len(s.hits) > 1 && len(s.picked) == 0:
		hint = "Tick 2 or 3 rooms to compare"
	}
	s.count.Content, s.hint.Content = words, hint
	s.hint.Hidden = hint == ""
	s.warnAboutTravel()
	s.line.Refresh()
}

// shortNoticeCount qualifies the number of available rooms, because Home does not count these.
func (s *screen) shortNoticeCount() string {
	n := 0
	for i := range s.hits {
		if s.hits[i].Findings.Has(rooms.TooSoon) {
			n++
		}
	}
	if n == 0 {
		return ""
	}
	return " (" + strconv.Itoa(n) + " to phone first)"
}

// Len implements xwidget.ItemSource: grey rows until the first answer.
func (s *screen) Len() int {
	if !s.loaded {
		return 6
	}
	return len(s.hits)
}

// Item implements xwidget.ItemSource.
func (s *screen) Item(i int, item *xwidget.Item) bool {
	if !s.loaded || i >= len(s.hits) {
		return false
	}
	h := &s.hits[i]
	item.Title = h.Title
	item.Subtitle = s.where(h)
	tags := s.fitTags(h)
	item.Detail = s.what(h, len(tags))
	item.Figure = h.Week.Week()
	item.FigureNote, item.FigureTone = listing.PriceNoteIn(s.desk.Reference(), h.Outcode, h.Area, h.Week, h.AvgWeek)
	if h.NotCapped {
		item.FigureNote, item.FigureTone = listing.NotCappedNote()
	}
	if item.FigureTone == look.Success { // as nearly every room is
		item.FigureTone = look.Neutral
	}
	if s.mayBook() {
		item.Action = bookings.RequestVerb(h)
		if h.Findings.Has(rooms.Traceable) { // no request should be saved
			item.Action = "Phone"
		}
	}
	item.Photo = listing.PhotoKey(h.Photo)
	copy(item.Tags[:], tags)
	for _, id := range s.picked {
		item.Ticked = item.Ticked || id == h.Room
	}
	return true
}

// where says how far the room is.
func (s *screen) where(h *bookings.RoomHit) string {
	town, _ := s.desk.Reference().OutcodeTown(h.Outcode)
	room := *h
	if travelUnchecked(h) {
		room.Trip.To = "" // which leaves only the distance
	}
	return joined(listing.Whereabouts(&room), town)
}

func travelUnchecked(h *bookings.RoomHit) bool { return h.Trip.To != "" && h.Trip.By == "" }

// warnAboutTravel says once what would otherwise be on most rows.
func (s *screen) warnAboutTravel() {
	s.unchecked.Hidden = !slices.ContainsFunc(s.hits, func(h bookings.RoomHit) bool { return travelUnchecked(&h) })
}

// what describes the room's bed, host and features. Warnings share the line, so each replaces a feature.
func (s *screen) what(h *bookings.RoomHit, warnings int) string {
	bed, whose := "Sleeps "+strconv.Itoa(max(h.Sleeps, 1)), h.HostName
	if h.Sleeps <= 1 && h.Bed != core.BedUnknown {
		bed = h.Bed.Label()
	}
	if whose == "" {
		whose = assets.ShortOrgName(s.orgs.Lookup(h.HostOrg))
	} else if strings.HasPrefix(h.Title, whose) {
		whose = ""
	}
	features := mostFeatures - warnings
	if h.Supply != core.SupplyHome {
		whose = strings.TrimSuffix(h.Supply.Label()+", "+whose, ", ")
		features -= 2 // for the length of that
	}
	return joined(bed, strings.TrimSuffix(h.Household.Company(), "."), whose, highlights(h, features))
}

const mostFeatures = 3

// highlights names a few features, starting with those that not every room has.
func highlights(h *bookings.RoomHit, most int) string {
	const usual = core.Lock | core.Wifi | core.Kitchen | core.Washer | core.Linen
	var has []string
	if h.Bathroom == core.BathroomPrivate {
		has = append(has, "Own bathroom")
	}
	has = slices.Concat(has, (h.Features &^ usual).Labels(), (h.Features & usual).Labels())
	has = has[:min(len(has), max(most, 0))]
	for i := range has {
		if i > 0 {
			has[i] = listing.Lower(has[i])
		}
	}
	return strings.Join(has, ", ")
}

// joined joins the non-empty parts with a dot.
func joined(parts ...string) string {
	said := slices.DeleteFunc(parts, func(s string) bool { return s == "" })
	return strings.Join(said, " · ")
}
