package today

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

const (
	taskAddAreas   marketplace.TaskKind = "add_areas"       // a coordinator: the cap lacks rental areas
	taskCheckAreas marketplace.TaskKind = "check_areas"     // a coordinator: rooms are in unexpected areas
	taskCheckArea  marketplace.TaskKind = "check_room_area" // a host: nobody else can change their room
)

func (r *reader) findAreaTasks() {
	rooms, overCap := 0, 0
	for _, m := range r.rows.AreaMismatches {
		rooms, overCap = rooms+len(m.Rooms), overCap+m.OverCap
		for _, room := range m.Rooms {
			if room.Host == r.me.Person {
				r.addWorded(task{kind: taskCheckArea, about: room.ID}, text{
					title:  "Check the rental area of " + quoted(room.Title),
					detail: m.Reason() + " Change the area, or ask your coordinator to confirm it.",
				})
			}
		}
	}
	if !r.me.Roles.Has(marketplace.RoleCoordinator) {
		return
	}
	if shortfall := r.rows.CapShortfall; !shortfall.From.IsZero() {
		title, detail, action := shortfall.Words()
		r.addWorded(task{kind: taskAddAreas, urgent: shortfall.Lost && shortfall.From == r.today},
			text{title: title, detail: detail, ways: []marketplace.Way{{Label: action, Do: shortfall}}})
	}
	if rooms > 0 {
		detail := "The area does not match the postcode."
		if overCap > 0 {
			detail += " " + plural.Count(overCap, "rent is", "rents are") + " over the cap for the postcode."
		}
		r.addWorded(task{kind: taskCheckAreas},
			text{title: "Check the rental area of " + plural.Count(rooms, "room", "rooms"), detail: detail})
	}
}
