package today

import (
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

const taskRentChanged marketplace.TaskKind = "exported_rent_changed"

// BooksSource is a [Source] that knows what has been exported for finance.
type BooksSource interface {
	// Books returns those of the person's trusts that have exported a list.
	Books() []*payment.Books
}

// findRentChanges finds the months that no longer agree with what a trust's finance team was sent.
func (r *reader) findRentChanges() {
	source, ok := r.Source.(BooksSource)
	if !ok {
		return
	}
	for _, books := range source.Books() {
		for _, c := range books.Changes() {
			if books.Facts.Org != r.sys.OrgOn(r.me.Org, r.today) {
				c.Detail = sentences("This is for "+r.OrgName(books.Facts.Org)+".", c.Detail)
			}
			r.addWorded(task{kind: taskRentChanged}, text{title: c.Title, detail: c.Detail})
		}
	}
}
