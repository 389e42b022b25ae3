package intake

import (
	"settle.example/settle/internal/feature/giveaway"
	"settle.example/settle/marketplace"
)

// AskPrivate is the field of Answers.All that says whether to "remove" or "keep" an address, contact details or a door
// code in a listing's words. The default is to remove them, because shared words cannot be recalled.
const AskPrivate = "private"

// withholdDetails follows the matching of rooms, which needs their titles as the list gives them.
func (p *Plan) withholdDetails(rows []row) {
	const mostAtTop = 3
	named := 0
	for i := range rows {
		c, ok := rows[i].command.(marketplace.ImportRoom)
		if !ok {
			return
		}
		safe, found := giveaway.Check(c.Words, c.Facts.Supply)
		if found == "" {
			continue
		}
		outcome := "You have chosen to keep these details."
		if p.Reading.all[AskPrivate] != "keep" {
			c.Words, outcome = safe, "The import leaves out these details."
		}
		rows[i].command = c
		p.ask(AskPrivate)
		p.caution("%s %s", giveaway.Why, outcome)
		named++
		if named <= mostAtTop {
			p.caution("Line %d: %s", rows[i].source.Line, found)
		} else {
			p.caution("More lines with such details are listed below.")
			p.remark(rows[i].source, found)
		}
	}
}
