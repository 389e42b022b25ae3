package myrooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// findUnclaimed returns the rooms of the person's organisation that an import brought and that nobody has claimed.
func (s *list) findUnclaimed(ctx context.Context) ([]marketplace.RoomRow, error) {
	me := s.desk.Me()
	if !me.Roles.Has(marketplace.RoleHost) {
		return nil, nil
	}
	rows, err := s.data.Rooms(ctx, marketplace.RoomFilter{HostOrg: me.Org, ClaimableBy: me.Person, Text: s.text, Limit: unclaimedRead})
	rank := func(r marketplace.RoomRow) int { // a room that is listed for this person comes first
		if r.Owner == me.Person {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(rows, func(a, b marketplace.RoomRow) int { return rank(a) - rank(b) })
	return rows[:min(len(rows), unclaimedShown)], err
}

const unclaimedRead = 500

// claimCard builds the card of rooms that wait for their host, with a field that finds one.
func (s *list) claimCard() (*xwidget.Card, *fyne.Container) {
	search := xwidget.NewSearchField("Title or postcode, such as GU2")
	search.OnChanged = func(text string) {
		s.text = text
		ui.Load(s.desk.Work(), &s.find, s.findUnclaimed, func(rows []marketplace.RoomRow, err error) {
			if err != nil {
				s.desk.Fail(err)
				return
			}
			s.showUnclaimed(rows)
			s.page.Refresh()
		})
	}
	found := xwidget.VBox(look.Space16)
	return xwidget.NewTitledCard("Is one of these rooms yours?", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Muted, "Your recruitment leads manage these rooms. "+
			"If one is yours, select “Claim this room” so that you can answer requests yourself."),
		xwidget.FormColumn(360, search), found)), found
}

func (s *list) showUnclaimed(rows []marketplace.RoomRow) {
	s.unclaimed.Objects = nil
	if len(rows) == 0 {
		s.unclaimed.Add(xwidget.NewText(xwidget.Muted, "No unclaimed rooms match your search."))
	}
	for i, r := range rows {
		if i > 0 {
			s.unclaimed.Add(xwidget.NewRule())
		}
		price := "rent not set"
		if r.Week > 0 {
			price = r.Week.Week()
		}
		if !r.Owner.IsZero() {
			price += ", listed in your name"
		}
		b := xwidget.NewButton(xwidget.Secondary, "Claim this room", func() { s.askClaim(r) })
		b.Compact = true
		s.unclaimed.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, r.Title), xwidget.NewText(xwidget.Muted, r.Outcode+", "+price))), b))
	}
	s.unclaimed.Refresh()
}

// listedForMe shows a room that leads listed in the user's name.
func (s *list) listedForMe(r marketplace.RoomRow) fyne.CanvasObject {
	return xwidget.NewTitledCard(r.Title, xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Your trust listed this room using the details that you gave. "+
			"Once you change it or answer a request, you manage it yourself."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Check listing", func() { s.askClaim(r) }))))
}

// askClaim makes the person the host of a room, after a question. A room in their name needs none.
func (s *list) askClaim(r marketplace.RoomRow) {
	if !r.Owner.IsZero() {
		s.desk.Go(ui.ToID(ui.PageListRoom, r.Room))
		return
	}
	s.desk.Ask(ui.Question{
		Title: "Is “" + r.Title + "” your room?", Body: "If you claim this room, only you will be able to edit its " +
			"listing. You will be asked to enter your address and safety check dates.",
		Verb: "Claim this room", Keep: "Cancel",
	}, func() {
		s.desk.Act(marketplace.ClaimRoom{Room: r.Room}, "You have claimed “"+r.Title+"”. You can now complete the listing.", func(marketplace.Receipt) {
			s.desk.Go(ui.ToID(ui.PageListRoom, r.Room))
		})
	})
}

// hasRoomToClaim reports whether a room is listed for the user, who should not list it again.
func (m listData) hasRoomToClaim() bool {
	return len(m.unclaimed) > 0 && !m.unclaimed[0].Owner.IsZero()
}
