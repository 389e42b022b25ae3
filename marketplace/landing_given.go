package marketplace

import "strings"

// FieldLandings is the text of a confirmation or a request for a pickup, with each guest's landing as the lead's computer had it.
// Times of entries cannot show that, because an earlier change can arrive later. Every computer has the landings already.
const FieldLandings Field = 237

func landingLine(guest ID, f *ArrivalFacts) string {
	return guest.String() + " " + f.landingKey() + "\n"
}

// confirmation drafts a booking's confirmation.
func (r *Room) confirmation(v View, b *Booking) Draft {
	d, landings := Draft{Subject: r.ID, Fact: &BookingConfirmed{Booking: b.ID}}, ""
	for _, guest := range b.Guests() {
		if a, err := v.Arrival(guest); err == nil {
			landings += landingLine(guest, &a.Facts)
		}
	}
	if landings != "" {
		d.Private.Text, d.DeleteAfter = map[Field]string{FieldLandings: landings}, min(b.Dates.To+BookingKept, MaxDate)
	}
	return d
}

// GaveOtherLanding reports whether the text of [FieldLandings] has another landing for a guest than the present one.
func GaveOtherLanding(landings string, guest ID, now *ArrivalFacts) bool {
	return strings.Contains(landings, guest.String()) && !strings.Contains(landings, landingLine(guest, now))
}
