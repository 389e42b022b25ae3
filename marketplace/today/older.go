package today

import "settle.example/settle/marketplace"

const taskOlderSettle marketplace.TaskKind = "older_settle"

func (r *reader) findOlderVersions() {
	if w := r.rows.Older; w.Title != "" {
		r.addWorded(task{kind: taskOlderSettle}, text{
			title: w.Title, detail: w.Detail,
			also: "If a computer is no longer used, ask your Settle registrar (who manages access) to remove it.",
		})
	}
}
