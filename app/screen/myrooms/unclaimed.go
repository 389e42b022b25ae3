package myrooms

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/cards"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/today"
)

// findUnclaimed returns the rooms that leads manage in the person's name.
func findUnclaimed(ctx context.Context, data Data, me command.Me) ([]rooms.RoomRow, error) {
	if !me.Roles.Has(core.RoleHost) {
		return nil, nil
	}
	return data.Rooms(ctx, rooms.RoomFilter{HostOrg: me.Org, ClaimableBy: me.Person})
}

// addUnclaimed adds a card for each of those rooms.
func (s *hosting) addUnclaimed(p *cards.OwnPage, m listData) {
	for _, r := range m.unclaimed {
		managed := slices.ContainsFunc(m.rooms, func(room rooms.RoomRow) bool { return room.Room == r.Room })
		if !managed && !p.HasTask(r.Room, listingTasks...) {
			p.People = append(p.People, s.listedForMe(r))
			p.Cover(today.StepClaim, core.ID{})
		}
	}
}

// listedForMe shows a room that leads listed in the user's name.
func (s *hosting) listedForMe(r rooms.RoomRow) fyne.CanvasObject {
	return xwidget.NewTitledCard(r.Title, xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Your trust added this room using the details that you gave. "+
			"Once you change it or answer a request, you manage it yourself."),
		xwidget.Row(0, buttonTo(s.desk, xwidget.Secondary, "Check listing", ui.ToID(ui.PageListRoom, r.Room)))))
}
