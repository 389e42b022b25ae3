package today

import (
	"cmp"

	"settle.example/settle/internal/backupplan"
	"settle.example/settle/marketplace"
)

const taskBackUp marketplace.TaskKind = "back_up_work"

func (r *reader) needsBackup() bool {
	u := r.rows.Uncopied
	return !u.Since.IsZero() && backupplan.Overdue(max(u.Since, u.Connected), r.now)
}

func (r *reader) findUncopiedWork() {
	if !r.needsBackup() {
		return
	}
	u := r.rows.Uncopied
	risk := "Your changes since " + max(u.Since, u.Connected).Date().Long() + " may be only on this computer. " +
		"You could lose them if it breaks or is stolen."
	advice := cmp.Or(u.Problem, "Choose a backup folder, and Settle will make backups automatically.")
	if !u.Alone {
		advice += " Sharing with a colleague’s computer also keeps your work safe."
	}
	r.addWorded(task{kind: taskBackUp}, text{title: "Back up your work", detail: sentences(risk, advice)})
}
