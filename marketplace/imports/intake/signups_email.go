package intake

import (
	"slices"

	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/privacy/neverkept"
	"settle.example/settle/marketplace/signup"
)

// FromEmail reports whether the table was read from offer emails. See package signup.
func (t *Table) FromEmail() bool { return t.emailed }

// readEmails makes each offer a row of a sign-up form.
func (t *Table) readEmails(text string, columns []Column) error {
	if lists := listsOf(columns); len(lists) == 1 && !slices.Contains([]string{"people", "rooms", "offers"}, lists[0].list) {
		return invalid("This is an email that offers a room or help. Import it as “hosts and volunteers” (people in settlectl).")
	}
	answers, err := signup.ReadOffers(text)
	if err != nil {
		return err
	}
	t.emailed, t.Separator, t.Header, t.HeaderLine = true, ',', answers.Questions, answers.Rows[0].Line
	t.offers = map[int]signup.Row{}
	for _, offer := range answers.Rows {
		offer.Words = neverkept.Remove(offer.Words)
		row := Row{Line: offer.Line, Cells: offer.Cells}
		if slices.ContainsFunc(row.Cells, func(cell string) bool { return spreadsheet.Clip(cell, spreadsheet.MaxCell) != cell }) {
			row.Problem = "One of the answers in this offer is too long. Shorten it and try again."
		}
		t.Rows = append(t.Rows, row)
		t.offers[row.Line] = offer
		if offer.Words != "" {
			t.quotes = appendOnce(t.quotes, "Sent with the offer from "+offer.Cells[0]+": “"+offer.Words+"”")
		}
	}
	t.addRoomColumns()
	t.withholdNeverKept(listsOf(columns))
	for _, words := range answers.Unclaimed {
		t.quotes = appendOnce(t.quotes, "Settle cannot tell who wrote “"+neverkept.Remove(words)+"”. If it matters, add it as a note.")
	}
	t.warnings = append(t.warnings, t.quotes...)
	return nil
}

// addRoomColumns makes sure that a room is read even if nobody has given a rent or postcode.
func (t *Table) addRoomColumns() {
	if !slices.ContainsFunc(t.Rows, t.OffersRoom) {
		return
	}
	for _, heading := range []string{"Postcode", "Weekly rent"} {
		if slices.Contains(t.Header, heading) || heading == "Postcode" && slices.Contains(t.Header, "Address") {
			continue
		}
		t.Header = append(t.Header, heading)
		for i := range t.Rows {
			t.Rows[i].Cells = append(t.Rows[i].Cells, "")
		}
	}
}

// OffersRoom reports whether a row is an emailed offer of a room.
func (t *Table) OffersRoom(r Row) bool {
	help := slices.IndexFunc(t.Header, signup.IsHelpQuestion)
	return t.emailed && help >= 0 && namesRoom(r.Cells[help])
}

// hasShortOffer reports whether an email answers an appeal. It offers one thing, so it withdraws nothing else.
func (t *Table) hasShortOffer() bool {
	stamp := t.stampColumn(false)
	return t.emailed && (stamp < 0 || slices.ContainsFunc(t.Rows, func(r Row) bool { return r.Cells[stamp] == "" }))
}
