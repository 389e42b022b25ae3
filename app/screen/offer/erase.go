package offer

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/amend"
)

// erase confirms the erasure of an offer's personal details.
func (s *screen) erase() {
	d := s.detail
	ui.Erasing{
		Note:  ui.OwnWords(s.desk.Me()),
		Title: "Erase the personal details in “" + d.Title + "”?", Verb: "Erase details",
		Goes: []string{"the offer’s title and the volunteer’s note", "the names and flight details in requests for this offer"},
		Stays: []string{
			"the record of who was helped and when", "the type of help, areas and languages",
			"the offer itself, which will still be available unless you close it",
		},
		Command: amend.EraseSubject{Subject: d.Offer},
	}.Ask(s.desk, s.load)
}
