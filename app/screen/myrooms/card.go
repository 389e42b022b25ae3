package myrooms

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// listingTasks say what a room lacks, so that its card need not.
var listingTasks = []core.TaskKind{command.TaskCompleteRoom, command.TaskReprice, command.TaskReconfirm, "finish_offer"}

// roomCard shows a room's photo, rent and state, and what it lacks.
func (s *hosting) roomCard(p *cards.OwnPage, r rooms.RoomRow, m *listData) fyne.CanvasObject {
	price := "Rent not set"
	if r.Week > 0 {
		price = r.Week.Week()
	}
	words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, r.Title),
		xwidget.Flow(look.Space8, append([]fyne.CanvasObject{xwidget.NewText(xwidget.Body, price)}, tags(r)...)...))
	if note := m.notes[r.Room]; note != "" {
		words.Add(xwidget.NewText(xwidget.Caption, note))
	}
	if !s.isOwn(r) {
		words.Add(xwidget.NewText(xwidget.Muted, s.whereAndWhose(r)+"\n"+whoStays(s.desk.Now(), r, m.booked[r.Room])))
	}
	buttons := xwidget.VBox(look.Space8)
	add := func(label string, act func()) {
		buttons.Add(ui.CompactButton(xwidget.Secondary, label, act))
	}
	lack := ""
	if !p.HasTask(r.Room, listingTasks...) {
		lack = lacks(r)
		if verb, act := s.verb(r); verb != "" {
			add(verb, act)
		}
	}
	add("View room and calendar", func() { s.desk.Go(ui.ToID(ui.PageMyRooms, r.Room)) })
	return parts.Card(s.picture(r, len(m.rooms) == 1), words, cards.OptionalText(xwidget.Body, lack), buttons)
}

// readRoomNotes says, for each of the user's own rooms, who can stay and when the host is next away or has blocked it.
func (s *hosting) readRoomNotes(ctx context.Context, rooms []rooms.RoomRow, host core.ID) (map[core.ID]string, error) {
	notes := map[core.ID]string{}
	for _, r := range rooms {
		if r.Host != host || r.State == core.RoomRetired {
			continue
		}
		d, err := s.data.RoomDetail(ctx, r.Room)
		if err != nil {
			return nil, err
		}
		words := (d.Facts.Features & (core.WomenOnly | core.WomenGuests)).Labels()
		if len(d.DaysAway) > 0 {
			words = append(words, "Away "+dayRange(s.desk.Now(), d.DaysAway[0]))
		}
		isNext := func(b core.Busy) bool { return b.Booking.IsZero() && b.To > core.DateOf(s.desk.Now()) }
		if i := slices.IndexFunc(d.Busy, isNext); i >= 0 && !slices.Contains(d.DaysAway, d.Busy[i].Range) {
			words = append(words, "Blocked "+dayRange(s.desk.Now(), d.Busy[i].Range))
		}
		notes[r.Room] = strings.Join(words, " · ")
	}
	return notes, nil
}

// dayRange gives the first and last of some days as briefly as it can: "3 to 11 April".
func dayRange(now time.Time, days core.Range) string {
	first, last := cards.ShortDay(now, days.From), cards.ShortDay(now, days.To-1)
	if days.Nights() == 1 {
		return last
	}
	if day, month, _ := strings.Cut(first, " "); strings.HasSuffix(last, month) {
		first = day
	}
	return first + " to " + last
}

// picture is nil for a room without a photo, and lower for one of several rooms.
func (s *hosting) picture(r rooms.RoomRow, only bool) fyne.CanvasObject {
	key := listing.PhotoKey(r.Photo)
	if key == "" {
		return nil
	}
	if s.pictures[r.Room] == nil {
		s.pictures[r.Room] = xwidget.NewPicture(s.photos, key, r.Title)
	}
	picture := s.pictures[r.Room]
	picture.Key, picture.Label, picture.Proportion = key, r.Title, 0
	if !only {
		picture.Proportion = 2.5
	}
	return picture
}

func tags(r rooms.RoomRow) []fyne.CanvasObject {
	all := []fyne.CanvasObject{xwidget.NewTag(standing.Tag(r.State))}
	if r.Reprice {
		all = append(all, xwidget.NewTag(look.Danger, "Over the cap"))
	}
	if r.Pending {
		all = append(all, xwidget.NewTag(look.Warning, "Incomplete"))
	}
	if r.Host.IsZero() && r.Lacks.Address {
		all = append(all, xwidget.NewTag(look.Warning, "No address"))
	}
	return all
}

func (s *hosting) whereAndWhose(r rooms.RoomRow) string {
	where := r.Outcode
	if town, ok := s.desk.Reference().OutcodeTown(r.Outcode); ok {
		where += ", " + town
	}
	if host := cmp.Or(r.HostName, r.ListedHost); r.Host.IsZero() && host != "" {
		where += " · " + host
	}
	return where
}

// verb returns what this room most needs its host to do.
func (s *hosting) verb(r rooms.RoomRow) (string, func()) {
	to := func(step string) func() {
		return func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room).Set("step", step)) }
	}
	switch {
	case r.State == core.RoomRetired:
	case r.Reprice:
		return "Change rent", to("price")
	case r.State == core.RoomLapsed:
		return "Confirm it is available", func() {
			s.desk.Act(rooms.ReconfirmRoom{Room: r.Room}, "“"+r.Title+"” will appear in searches for the next 6 months.", nil)
		}
	case s.isOwn(r) && (r.State == core.RoomDraft || r.Pending && r.State == core.RoomLive):
		return "Finish listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room)) }
	case r.Pending:
		return "Complete listing", func() { s.desk.Go(ui.ToID(ui.PageListRoom, r.Room)) }
	case r.State == core.RoomDraft:
		return "Finish listing", to("check")
	}
	return "", nil
}

// readBooked returns the agreed bookings in each room that is not the user's own, the soonest first. The store only gives
// the names that the user may read.
func (s *hosting) readBooked(ctx context.Context, rooms []rooms.RoomRow) (map[core.ID][]bookings.BookingRow, error) {
	agreed := []core.BookingState{core.StateAccepted, core.StateConfirmed, core.StateArrived}
	booked := map[core.ID][]bookings.BookingRow{}
	for _, r := range rooms {
		if s.isOwn(r) || r.Open == 0 {
			continue
		}
		rows, err := s.data.Bookings(ctx, bookings.BookingFilter{Room: r.Room, States: agreed, Sort: "dates"})
		if err != nil {
			return nil, err
		}
		booked[r.Room] = rows
	}
	return booked, nil
}

// whoStays says who is in a room, and who comes next.
func whoStays(now time.Time, r rooms.RoomRow, booked []bookings.BookingRow) string {
	var lines []string
	var next string
	for _, b := range booked {
		who, isOver := cmp.Or(b.Sharers, standing.GuestName(b)), b.Dates.To < core.DateOf(now)
		switch {
		case b.State == core.StateArrived && isOver:
			lines = append(lines, who+" was due to leave on "+cards.ShortDay(now, b.Dates.To))
		case b.State == core.StateArrived:
			lines = append(lines, who+", until "+cards.ShortDay(now, b.Dates.To))
		case isOver || next != "":
		case b.State == core.StateAccepted:
			next = "Next: " + who + ", from " + cards.ShortDay(now, b.Dates.From) + " (not confirmed yet)"
		default:
			next = "Next: " + who + ", from " + cards.ShortDay(now, b.Dates.From)
		}
	}
	if next != "" {
		lines = append(lines, next)
	}

	switch {
	case len(lines) > 0:
		return strings.Join(lines, "\n")
	case r.Open > 0:
		return plural.Count(r.Open, "active booking or request", "active bookings or requests") + "."
	}
	return "No upcoming guests."
}

// lacks says why a room cannot be asked for, or what it should still say.
func lacks(r rooms.RoomRow) string {
	switch {
	case r.State == core.RoomRetired:
	case r.Clearance.Stopped:
		return command.NotAvailable
	case r.Reprice && r.State != core.RoomLive:
		return "The rent is over the current cap of " + r.CapWeek.Week() + "."
	case r.Reprice:
		return "The rent cap is now " + r.CapWeek.Week() + ". Lower the rent so that the room appears in searches again. " +
			"Agreed bookings are not affected."
	case r.State == core.RoomLapsed:
		return "This room is hidden from searches until it is confirmed as available, and its safety checks are in date."
	case r.State == core.RoomDraft:
		return "This room will not appear in searches until you publish it."
	case r.Pending && r.State != core.RoomLive:
		return "This listing is incomplete."
	case r.Pending:
		return "Recruitment leads can request this room, but its listing is incomplete."
	}
	return ""
}
