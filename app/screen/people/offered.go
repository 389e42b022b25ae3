package people

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// offered is a member's rooms and help.
type offered struct {
	rooms []rooms.RoomDetail
	help  []volunteers.OfferRow
}

func (s *screen) readOffered(ctx context.Context, person core.ID, org string) (o offered, _ error) {
	rooms, err := s.data.Rooms(ctx, rooms.RoomFilter{HostOrg: org})
	if err != nil {
		return o, err
	}
	for _, r := range rooms {
		if r.Host != person && r.Owner != person || r.State == core.RoomRetired {
			continue
		}
		room, err := s.data.RoomDetail(ctx, r.Room)
		if err != nil {
			return o, err
		}
		o.rooms = append(o.rooms, room)
	}
	help, err := s.data.Offers(ctx, volunteers.OfferFilter{Volunteer: person})
	o.help = slices.DeleteFunc(help, func(r volunteers.OfferRow) bool { return r.State == core.OfferClosed })
	return o, err
}

// offeredParts shows what someone offers, how to reach them and, if they have no computer, how to invite them.
func (s *screen) offeredParts(person core.ID, o offered, then func(func()) func()) (parts []fyne.CanvasObject) {
	box := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Caption, "What they offer"))
	for _, r := range o.rooms {
		terms := "No rent entered."
		if r.Week > 0 {
			terms = r.Week.Week() + "."
		}
		if !r.CalendarHidden && (r.StateNow == core.RoomLive || r.StateNow == core.RoomDraft) {
			terms += " " + offeredDates(r.Blocks, s.today())
		}
		link := xwidget.NewLink(r.Title, then(func() { s.desk.Go(ui.ToID(ui.PageRoom, r.ID)) }))
		box.Add(xwidget.VBox(2, xwidget.Row(0, link), xwidget.NewText(xwidget.Body, terms)))
	}
	for _, h := range o.help {
		box.Add(xwidget.NewText(xwidget.Body, h.Facts.Kind.Label()))
	}
	if len(box.Objects) > 1 {
		parts = append(parts, box)
	}
	reach := xwidget.VBox(2, xwidget.NewText(xwidget.Caption, "Contact details"))
	for _, detail := range []string{s.all.contacts[person].Email, s.all.contacts[person].Phone} {
		if detail != "" {
			reach.Add(xwidget.NewText(xwidget.Body, detail))
		}
	}
	i := slices.IndexFunc(s.all.members, func(m query.MemberRow) bool { return m.Person.ID == person && len(m.Devices) == 0 })
	if i >= 0 && s.manages() {
		member := s.all.members[i]
		reach.Add(xwidget.Inset(look.Space8, 0, 0, 0, xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Invite to Settle", then(func() { s.invite(&member) })))))
	}
	if len(reach.Objects) > 1 {
		parts = append(parts, reach)
	}
	return parts
}

// offeredDates describes the first nights from today that are not blocked. The blocks are in order.
func offeredDates(blocks []core.Block, today core.Date) string {
	from, words := today, "Offered from today"
	for _, b := range blocks {
		if b.From > from {
			return words + " until " + b.From.Long() + "."
		}
		if b.To > from {
			from, words = b.To, "Offered from "+b.To.Long()
		}
		if from-today > 1000 { // the block that follows an end date
			return "No nights are offered."
		}
	}
	return words + "."
}

// pasteOffer opens the import with the clipboard's text.
func (s *screen) pasteOffer() {
	s.desk.Go(ui.To(ui.PageImport).Set("what", "people").Set("from", "clipboard"))
}
