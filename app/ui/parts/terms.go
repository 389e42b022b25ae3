package parts

import (
	"strings"

	"settle.example/settle/marketplace/payment"
)

// Terms turns a stay's rows into facts, with the words that its emails use.
func Terms(rows ...payment.Row) (facts []Fact) {
	for _, row := range rows {
		detail := row.Detail
		if row.Note != "" {
			detail = strings.TrimPrefix(detail+". "+row.Note, ". ")
		}
		facts = append(facts, Fact{Label: row.Label, Value: row.Value, Detail: detail})
	}
	return facts
}
