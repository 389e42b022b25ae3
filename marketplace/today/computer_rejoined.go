package today

import (
	"fmt"

	"settle.example/settle/marketplace/core"
)

// TaskRejoined is a step that is left after a computer has joined again or was restored.
const TaskRejoined core.TaskKind = "rejoined"

func (r *reader) findRejoinTasks() {
	left := r.rows.Computer.Rejoined
	if !left.Stranger.IsZero() && r.isNews(left.At) {
		name := r.ownerName(left.Stranger)
		r.addWorded(task{kind: TaskRejoined}, text{
			title: "You have joined as a different person",
			detail: fmt.Sprintf("This computer used to be set up for %s. If that is you, you need another invitation to "+
				"get your work back. Ask your Settle registrar (who manages access) to select your original record in People, "+
				"then “Add a computer”. Open that invitation on this computer.", name),
		})
	} else if left.WasNode {
		r.addWorded(task{kind: TaskRejoined}, text{
			title: "This always-on computer needs to be chosen again",
			detail: fmt.Sprintf("It has a new ID, so it cannot send emails yet. Ask your Settle registrar (who manages access) "+
				"to choose it in People, or to run: settlectl member node %.10s", r.me.Device),
		})
	}
}
