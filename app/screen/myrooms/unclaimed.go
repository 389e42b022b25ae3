package myrooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// findUnclaimed returns the rooms of the person's organisation that an import brought and that nobody has claimed.
func findUnclaimed(ctx context.Context, data Data, me command.Me, text string) ([]rooms.RoomRow, error) {
	if !me.Roles.Has(core.RoleHost) {
		return nil, nil
	}
	rows, err := data.Rooms(ctx, rooms.RoomFilter{HostOrg: me.Org, ClaimableBy: me.Person, Text: text, Limit: unclaimedRead})
	rank := func(r rooms.RoomRow) int { // a room that is listed for this person comes first
		if r.Owner == me.Person {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(rows, func(a, b rooms.RoomRow) int { return rank(a) - rank(b) })
	return rows[:min(len(rows), unclaimedShown)], err
}

const unclaimedRead = 500

// addUnclaimed adds a card for each room that is listed in the user's name, and a fold for the others.
func (s *hosting) addUnclaimed(p *cards.OwnPage, m listData) {
	for _, r := range m.unclaimed {
		managed := slices.ContainsFunc(m.rooms, func(room rooms.RoomRow) bool { return room.Room == r.Room })
		if !r.Owner.IsZero() && !managed && !p.HasTask(r.Room, listingTasks...) {
			p.People = append(p.People, s.listedForMe(r))
			p.Cover(today.StepClaim, core.ID{})
		}
	}
	if slices.ContainsFunc(m.unclaimed, func(r rooms.RoomRow) bool { return r.Owner.IsZero() || len(m.rooms) > 0 }) {
		p.Folds = append(p.Folds, s.folds.New("claim", "Is a room missing?", s.claimFold))
	}
}

// claimSearch finds a room that waits for its host. It outlives a reload, so that typed text stays.
type claimSearch struct {
	field  *xwidget.TextField
	found  *fyne.Container
	latest ui.Latest
}

func (s *hosting) claimFold() fyne.CanvasObject {
	if s.claim == nil {
		s.claim = &claimSearch{field: xwidget.NewSearchField("Title or postcode"), found: xwidget.VBox(look.Space16)}
		s.claim.field.OnChanged = s.searchUnclaimed
	}
	s.searchUnclaimed(s.claim.field.Text())
	return xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Muted, "Your recruitment leads manage these rooms. "+
		"If one is yours, claim it so that you can answer requests yourself."), s.claim.field, s.claim.found)
}

func (s *hosting) searchUnclaimed(text string) {
	me, found := s.desk.Me(), s.claim.found
	read := func(ctx context.Context) ([]rooms.RoomRow, error) { return findUnclaimed(ctx, s.data, me, text) }
	ui.LoadOrFail(s.desk, &s.claim.latest, read, func(rows []rooms.RoomRow) {
		found.Objects = nil
		if len(rows) == 0 {
			found.Add(xwidget.NewText(xwidget.Muted, "No unclaimed rooms match your search."))
		}
		for _, r := range rows {
			found.Add(s.unclaimedRow(r))
		}
		s.desk.Window().Content().Refresh() // the page's height has changed
	})
}

func (s *hosting) unclaimedRow(r rooms.RoomRow) fyne.CanvasObject {
	price := "rent not set"
	if r.Week > 0 {
		price = r.Week.Week()
	}
	if !r.Owner.IsZero() {
		price += ", listed in your name"
	}
	return parts.Line(xwidget.VBox(2, xwidget.NewText(xwidget.Strong, r.Title), xwidget.NewText(xwidget.Muted, r.Outcode+", "+price)),
		xwidget.NewButton(xwidget.Secondary, "Claim this room", func() { s.askClaim(r) }))
}

// listedForMe shows a room that leads listed in the user's name.
func (s *hosting) listedForMe(r rooms.RoomRow) fyne.CanvasObject {
	return xwidget.NewTitledCard(r.Title, xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Your trust added this room using the details that you gave. "+
			"Once you change it or answer a request, you manage it yourself."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Check listing", func() { s.askClaim(r) }))))
}

// askClaim makes the person the host of a room, after a question. A room in their name needs none.
func (s *hosting) askClaim(r rooms.RoomRow) {
	if !r.Owner.IsZero() {
		s.desk.Go(ui.ToID(ui.PageListRoom, r.Room))
		return
	}
	s.desk.Ask(ui.Question{
		Title: "Is “" + r.Title + "” your room?", Body: "If you claim this room, only you will be able to edit its " +
			"listing. You will be asked to enter your address and safety check dates.",
		Verb: "Claim this room", Keep: "Cancel",
	}, func() {
		s.desk.Act(rooms.ClaimRoom{Room: r.Room}, "You have claimed “"+r.Title+"”. You can now complete the listing.", func(command.Receipt) {
			s.desk.Go(ui.ToID(ui.PageListRoom, r.Room))
		})
	})
}
