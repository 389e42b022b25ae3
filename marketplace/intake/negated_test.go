package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/intake"
)

func TestANegativeHeadingIsNotReadAsItsOpposite(t *testing.T) {
	const offer, room = "Name,Kind,%s\nBen Cole,Buddy,", "Postcode,Weekly rent,%s\nGU2,90,"
	for _, c := range []struct {
		list, value, field string
		read, notRead      []string
	}{
		{offer, "Monday", "days", []string{
			"Available", "Which days are you available?", "Days available (not bank holidays)", "Days available except holidays",
			"Which days are you available? Do not include nights", "Days available if not every day",
		}, []string{
			"Not available", "Days not available", "Unavailable days", "Which days can’t you do?", "Days off", "Non-working days",
			"Days you are not free", "Busy days", "Availability (days not available)", "Days to avoid",
		}},
		{offer, "18/02/2027", "from", []string{"Available from"}, []string{"Not available from", "Unavailable from", "Away from"}},
		{offer, "18/02/2027", "until", []string{"Available until"}, []string{"Not available until", "On leave until"}},
		{offer, "GU2", "outcodes", []string{"Areas covered"}, []string{"Areas not covered", "Excluded postcodes"}},
		{offer, "LHR", "airports", []string{"Airports"}, []string{"Airports I cannot reach"}},
		{room, "bills", "rent_includes", []string{"Included in rent"}, []string{"Not included in rent"}},
		{room, "Yes", "parking", []string{"Parking"}, []string{"No parking", "Parking not available"}},
	} {
		columns := map[string][]intake.Column{offer: intake.OfferColumns, room: intake.RoomColumns}[c.list]
		field := func(heading string) string {
			return intake.Understand(read(t, fmt.Sprintf(c.list, heading)+c.value), columns, intake.Answers{}).Columns[2].Field
		}
		for _, heading := range c.read {
			expect.Equal(t, field(heading), c.field, heading)
		}
		for _, heading := range c.notRead {
			expect.Equal(t, field(heading), "", heading)
		}
	}
}
