package today

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

const taskRentChanged marketplace.TaskKind = "exported_rent_changed"

// BooksSource is a [Source] that knows what has been exported for finance.
type BooksSource interface {
	// RentChanges returns the exported months that have changed, if the person may export the organisation's lists.
	RentChanges(org string) []payment.Change
}

// findRentChanges finds the months that no longer agree with what a trust's finance team was sent.
func (r *reader) findRentChanges() {
	source, ok := r.Source.(BooksSource)
	if !ok {
		return
	}
	for _, org := range r.affairs.Orgs {
		for _, c := range source.RentChanges(org) {
			if org != r.sys.OrgOn(r.me.Org, r.today) {
				c.Detail = sentences("This is for "+r.OrgName(org)+".", c.Detail)
			}
			r.addWorded(task{kind: taskRentChanged}, text{title: c.Title, detail: c.Detail})
		}
	}
}
