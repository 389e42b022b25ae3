package today

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	taskAddAreas   core.TaskKind = "add_areas"       // a coordinator: the cap lacks rental areas
	taskCheckAreas core.TaskKind = "check_areas"     // a coordinator: rooms are in unexpected areas
	taskCheckArea  core.TaskKind = "check_room_area" // a host: nobody else can change their room
)

func (r *reader) findAreaTasks() {
	for _, m := range r.rows.OwnMismatches {
		for _, room := range m.Rooms {
			r.addWorded(task{kind: taskCheckArea, about: room.ID}, text{
				title:  "Check the rental area of " + quoted(room.Title),
				detail: m.Reason() + " Change the area, or ask your coordinator to confirm it.",
			})
		}
	}
	if shortfall := r.rows.CapShortfall; !shortfall.From.IsZero() {
		title, detail, action := shortfall.Words()
		r.addWorded(task{kind: taskAddAreas, urgent: shortfall.Lost && shortfall.From == r.today},
			text{title: title, detail: detail, ways: []command.Way{{Label: action, Do: shortfall}}})
	}
	rooms, overCap := 0, 0
	for _, m := range r.rows.AreaMismatches {
		rooms, overCap = rooms+len(m.Rooms), overCap+m.OverCap
	}
	if rooms > 0 {
		title := "Check the rental area of " + plural.Count(rooms, "room", "rooms")
		detail := "The rental area does not match the postcode."
		if rooms >= MismatchesCounted {
			title += " or more"
		} else if overCap > 0 {
			detail += " In the area that matches the postcode, " + plural.Count(overCap, "rent is", "rents are") + " over the rent cap."
		}
		r.addWorded(task{kind: taskCheckAreas}, text{title: title, detail: detail})
	}
}
