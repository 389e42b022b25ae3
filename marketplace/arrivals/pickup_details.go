package arrivals

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// AddingPickup returns an edit that replaces a pickup. Without a name or a firm, it only changes the details that were
// entered.
func AddingPickup(entered core.Personal) func(*core.Personal) {
	return func(p *core.Personal) {
		if entered.Taxi != "" || entered.MetBy != "" {
			p.SetPickup(entered)
			return
		}
		p.TaxiPhone = cmp.Or(entered.TaxiPhone, p.TaxiPhone)
		p.TaxiFare = cmp.Or(entered.TaxiFare, p.TaxiFare)
	}
}
