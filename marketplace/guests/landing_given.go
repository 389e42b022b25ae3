package guests

import (
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// FieldLandings is the text of a confirmation or a request for a pickup, with each guest's landing as the lead's computer had it.
// Times of entries cannot show that, because an earlier change can arrive later. Every full computer has the landings already.
const FieldLandings core.Field = 237

// LandingLine returns one guest's line of [FieldLandings].
func LandingLine(guest core.ID, f *core.ArrivalFacts) string {
	return guest.String() + " " + f.LandingKey() + "\n"
}

// ConfirmationDraft drafts a booking's confirmation.
func ConfirmationDraft(v command.View, r *core.Room, b *core.Booking) core.Draft {
	d, landings := core.Draft{Subject: r.ID, Fact: &core.BookingConfirmed{Booking: b.ID}}, ""
	for _, guest := range b.Guests() {
		if a, err := v.Arrival(guest); err == nil {
			landings += LandingLine(guest, &a.Facts)
		}
	}
	if landings != "" {
		d.Private.Text, d.DeleteAfter = map[core.Field]string{FieldLandings: landings}, min(b.Dates.To+core.BookingKept, core.MaxDate)
	}
	return d
}

// GaveOtherLanding reports whether the text of [FieldLandings] has another landing for a guest than the present one.
func GaveOtherLanding(landings string, guest core.ID, now *core.ArrivalFacts) bool {
	return strings.Contains(landings, guest.String()) && !strings.Contains(landings, LandingLine(guest, now))
}
