package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func TestColumnsThatWereUsedAreNotCalledUnread(t *testing.T) {
	const email = "Start of offer for Settle\nYour full name: Nora Field\nWork email: nora@example.org\nHow can you help? A spare room\n" +
		"Postcode: GU2 7XX\nWeekly rent: 90.00\nSubmitted: 4 December 2026 09:30:00\nEnd of offer for Settle\n"
	for _, text := range []string{email, stamped + "02/12/2026 10:00," + omar + "07700 900002,Buddy"} {
		o := newOffice(t)
		table, err := intake.ReadList("list", []byte(text), "", nil)
		expect.NoError(t, err)
		s, err := intake.PlanSignUps(t.Context(), o.store, table, nil, o.answers)
		expect.NoError(t, err)
		expect.Lacks(t, fmt.Sprint(s.People.Remarks), "has not imported")
		expect.Lacks(t, fmt.Sprint(s.People.Remarks), "dates or conditions")
	}
}

func TestWordsAddedToAnOfferOfARoomAreQuoted(t *testing.T) {
	const email = "Start of offer for Settle\nYour full name: Nora Field\nWork email: nora@example.org\nPostcode: GU2 7XX\n" +
		"How can you help? A spare room from March\nEnd of offer for Settle\n"
	o := newOffice(t)
	table, err := intake.ReadList("list", []byte(email), "", nil)
	expect.NoError(t, err)
	s, err := intake.PlanSignUps(t.Context(), o.store, table, nil, o.answers)
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(s.People.Remarks), "A spare room from March”")
}

func TestAnEmailedOfferSaysWhoCanStayAndNotWhoLivesThere(t *testing.T) {
	w := newTrust(t)
	for said, want := range map[[2]string]core.Features{
		{"", "Yes"}:           core.WomenGuests,
		{"", "Ladies only"}:   core.WomenGuests,
		{"", "No men please"}: core.WomenGuests,
		{"", "Yes please, I live with my daughter"}: core.WomenGuests,
		{"I can only take women.", ""}:              core.WomenGuests,
		{"", "No"}:                                  0,
		{"", "I do not mind"}:                       0,
		{"", ""}:                                    0,
	} {
		p := w.preview("rooms", said[0]+"\n\nStart of offer for Settle\nTrust: RA2\nYour full name: Nora Field\nWork email: nora@example.org\n"+
			"Postcode: GU2 7XX\nWeekly rent: £90\nWomen guests only: "+said[1]+"\nHow can you help? A spare room\nEnd of offer for Settle\n")
		expect.Equal(t, p.Commands[0].(imports.ImportRoom).Facts.Features, want, said)
		expect.Lacks(t, fmt.Sprint(p.Cautions), "left out")
		expect.Lacks(t, fmt.Sprint(p.Cautions), "£90")
	}
}
