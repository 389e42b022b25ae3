package today

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
)

const taskGiveaway core.TaskKind = "private_in_listing"

func (r *reader) findGiveaways() {
	for _, id := range r.rows.Giveaways {
		r.add(task{kind: taskGiveaway, about: id}, func() text {
			t := text{
				title: "Remove private details from " + quoted(r.RoomTitle(id)),
				also:  giveaway.CopiesRemain + " If nothing is private, reword the listing.",
				ways:  []command.Way{{Label: "Remove details", Do: giveaway.Remove{Room: id}}},
			}
			if room, err := r.View().Room(id); err == nil { // the Source keeps the error
				_, found, _ := giveaway.CheckRoom(r.View(), room)
				t.detail = sentences(found, "Leads at every trust can read this.")
			}
			return t
		})
	}
}
