package listroom

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

// offersOwnRoom reports whether the route begins a host's own offer.
func (s *screen) offersOwnRoom() bool {
	r := s.route
	return r.ID.IsZero() && r.Get("step")+r.Get("for")+r.Get("whose") == "" && s.desk.Me().Roles.Has(core.RoleHost)
}

// roomToShow returns the room of the route. A host whose room was imported gets that one, so that they do not offer it twice.
func (s *screen) roomToShow(ctx context.Context) (core.ID, error) {
	if !s.offersOwnRoom() || s.route.Get("another") != "" {
		return s.route.ID, nil
	}
	me := s.desk.Me()
	rooms, err := s.data.Rooms(ctx, rooms.RoomFilter{HostOrg: me.Org, ClaimableBy: me.Person})
	for _, r := range rooms {
		if r.State == core.RoomLive || r.State == core.RoomDraft {
			return r.Room, err
		}
	}
	return core.ID{}, err
}

// unfinished reports whether the room is the user's own and still to be completed.
func (s *screen) unfinished() bool {
	return s.room != nil && offering.Applies(&s.room.Room, s.desk.Me().Person)
}

// open makes the page that of a room, so that Back does not lead to an empty offer.
func (s *screen) open(room core.ID) {
	if s.route.ID != room {
		s.route = ui.ToID(ui.PageListRoom, room)
		s.desk.Replace(s.route)
	}
}

// contactChange returns the command that saves the phone number and email address as the host's own.
// It is nil if they are unchanged. A lead's number stays in the listing, because their own goes to more people.
func (a *answers) contactChange(was *answers, me command.Me) []command.Command {
	var c amend.SetContact
	if a.Phone != was.Phone && !me.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		c.Phone = &a.Phone
	}
	if a.Email != was.Email {
		c.Email = &a.Email
	}
	if !a.inOwnHome() || c == (amend.SetContact{}) {
		return nil
	}
	return []command.Command{c}
}

func bullets(lines []string) fyne.CanvasObject {
	list := xwidget.VBox(look.Space8)
	for _, l := range lines {
		list.Add(parts.Point(look.IconMinus, l))
	}
	return list
}
