package probable

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

func bedOutside(from, to core.Date) core.Arrangement {
	return core.Arrangement{Gap: core.GapBed, Days: core.Range{From: theNights.From + from, To: theNights.From + to}}
}

func TestTheNightsThatSettleKnowsWereEmpty(t *testing.T) {
	hotels := func(all ...core.Arrangement) edit { return func(k *known) { k.guest.Arranged = all } }
	sharersHotel := func(k *known) { k.sharer.Arranged = []core.Arrangement{bedOutside(12, 20)} }
	kept := func(k *known) { k.guest.Arranged = []core.Arrangement{{Gap: core.GapAstray, Days: theNights}} }
	said := reminder(diary.Note{About: guest, Left: booking})
	for name, c := range map[string]struct {
		edit     edit
		from, to core.Date // counted from the first night
	}{
		"as booked":                     {all(), 0, 0},
		"a hotel":                       {hotel, 9, 28},
		"2 hotels":                      {hotels(bedOutside(3, 5), bedOutside(10, 12)), 3, 12},
		"a hotel before moving in":      {hotels(bedOutside(-3, 2)), 0, 0},
		"a next home":                   {home(core.HomeFound, theNights.From+20), 20, 28},
		"a later landing":               {slips(10), 0, 10},
		"kept dates":                    {all(slips(10), kept), 0, 0},
		"said in a call":                {said, 0, 28},
		"one sharer in a hotel":         {all(shared, hotel), 0, 0},
		"one sharer said so":            {all(shared, said), 0, 0},
		"sharers in hotels":             {all(shared, hotel, sharersHotel), 12, 20},
		"sharers away at other times":   {all(shared, hotels(bedOutside(3, 5)), sharersHotel), 0, 0},
		"sharers, for different causes": {all(shared, said, sharersHotel), 12, 20},
		"an unanswered call":            {tries(3), 0, 0},
		"a closed record":               {closed, 0, 0},
		"an email":                      {email(arrivals.ArrivalMessage{Words: "I have moved out"}), 0, 0},
		"the host is reading":           {all(readByTheHost, hotel, said), 0, 0},
	} {
		k := asBooked()
		k.beds[0].State, k.beds[0].ArrivedOn = core.StateArrived, theNights.From
		c.edit(k)
		var want core.Range
		if c.to > 0 {
			want = core.Range{From: theNights.From + c.from, To: theNights.From + c.to}
		}
		expect.Equal(t, k.stay(t).Empty(theNights).Empty, want, name)
	}
}

func TestNoLeavingDateIsProposedBeforeTheNightsInQuestion(t *testing.T) {
	k := asBooked()
	hotel(k)
	april := core.Range{From: theNights.From + 22, To: theNights.To}
	expect.Equal[command.Command](t, k.stay(t).Empty(april).Way.Do, bookings.MarkLeft{Booking: booking})
}
