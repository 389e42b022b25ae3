package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// withSecondRecord ends Anjali's 28 paid nights, and has a duplicate of her stay on from 4 January to 8 February.
func withSecondRecord(t *testing.T, sharers ...string) (b *postbag, twin core.ID) {
	b = newRentBag(t)
	b.at(28, 12)
	b.do(b.lead, bookings.MarkLeft{Booking: b.booking})
	twin = b.expect("Anju", b.dates.To)
	request := bookings.RequestBooking{Room: b.room, Arrivals: []core.ID{twin}, Dates: core.Range{From: b.dates.To, To: b.dates.To + 35}}
	for _, name := range sharers {
		request.Arrivals = append(request.Arrivals, b.expect(name, b.dates.To))
	}
	b.booking = b.do(b.lead, request)
	b.post("second", bookings.AcceptBooking{Booking: b.booking, Via: core.ViaPhone}, bookings.ConfirmBooking{Booking: b.booking})
	b.do(b.lead, bookings.MarkArrived{Booking: b.booking, On: b.dates.To})
	return b, twin
}

func TestAMergeCountsBothRecordsForNightsThatAreNotExported(t *testing.T) {
	const firstStay, night, share = 3 * 15_00, 15_00, 7_50
	for name, c := range map[string]struct {
		sharers  []string
		exported core.Date // nights of the second stay
		want     core.Pence
	}{
		"nothing exported":    {nil, 0, firstStay},
		"10 nights exported":  {nil, 10, firstStay + 10*night},
		"shared":              {[]string{"Bina"}, 0, firstStay + 28*share},
		"shared and exported": {[]string{"Bina"}, 10, firstStay + 10*night + 18*share},
	} {
		t.Run(name, func(t *testing.T) {
			b, twin := withSecondRecord(t, c.sharers...)
			january := b.dates.To
			b.at(28+c.exported, 15)
			b.do(b.lead, b.month(b.lead, january).List)
			b.do(b.lead, amend.SamePerson{Arrival: twin, Other: b.guest})
			b.at(58, 9)
			for range 2 { // the list itself must change nothing
				month := b.month(b.lead, january)
				expect.Equal(t, month.List.Total(), c.want)
				expect.Equal(t, month.Owed, c.want)
				expect.Len(t, month.Adjustments(), 0)
				do(t, b.lead, month.List)
			}
		})
	}
}

func TestAHostHearsThatAMergeHasChangedWhoPays(t *testing.T) {
	b, twin := withSecondRecord(t)
	b.at(29, 9)
	b.post("arrived")
	b.do(b.lead, amend.SamePerson{Arrival: twin, Other: b.guest})
	b.at(29, 15)
	before := len(b.sent)
	b.post("merged")
	expect.Contains(t, fmt.Sprint(b.sent[before:]), "Guest pays")
}
