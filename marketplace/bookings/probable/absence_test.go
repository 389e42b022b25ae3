package probable

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

func bedOutside(from, to core.Date) core.Arrangement {
	return core.Arrangement{Gap: core.GapBed, Days: core.Range{From: bookedNights.From + from, To: bookedNights.From + to}}
}

func TestTheNightsThatSettleKnowsWereEmpty(t *testing.T) {
	hotels := func(all ...core.Arrangement) edit { return func(k *known) { k.guest.Arranged = all } }
	sharersHotel := func(k *known) { k.sharer.Arranged = []core.Arrangement{bedOutside(12, 20)} }
	kept := func(k *known) { k.guest.Arranged = []core.Arrangement{{Gap: core.GapAstray, Days: bookedNights}} }
	said := reminder(diary.Note{About: guest, Left: booking})
	for name, c := range map[string]struct {
		edit     edit
		from, to core.Date // counted from the first night
	}{
		"as booked":                     {all(), 0, 0},
		"a hotel":                       {hotel, 9, 28},
		"2 hotels":                      {hotels(bedOutside(3, 5), bedOutside(10, 12)), 3, 12},
		"a hotel before moving in":      {hotels(bedOutside(-3, 2)), 0, 0},
		"a next home":                   {home(core.HomeFound, bookedNights.From+20), 20, 28},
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
		k.beds[0].State, k.beds[0].ArrivedOn = core.StateArrived, bookedNights.From
		c.edit(k)
		var want core.Range
		if c.to > 0 {
			want = core.Range{From: bookedNights.From + c.from, To: bookedNights.From + c.to}
		}
		expect.Equal(t, k.stay(t).Empty(bookedNights).Empty, want, name)
	}
}

func TestNoLeavingDateIsProposedBeforeTheNightsInQuestion(t *testing.T) {
	k := asBooked()
	hotel(k)
	april := core.Range{From: bookedNights.From + 22, To: bookedNights.To}
	expect.Equal[command.Command](t, k.stay(t).Empty(april).Way.Do, bookings.MarkLeft{Booking: booking})
}

func TestAProposedDepartureIsNeverInTheFuture(t *testing.T) {
	k := asBooked()
	k.Now = landing + 10*day
	home(core.HomeFound, bookedNights.From+20)(k)
	expect.Equal[command.Command](t, k.stay(t).Absence(bookedNights).Way.Do, bookings.MarkLeft{Booking: booking, On: bookedNights.From + 10})
}

func TestARoomFromTheFirstNightIsNotWhereTheGuestWent(t *testing.T) {
	k := asBooked()
	otherRoom(core.StateArrived, bookedNights.From, 0)(k)
	expect.Equal(t, k.stay(t).Absence(bookedNights).Doubt, "")
}

func TestGuestsWhomTheReaderCannotSeeAreNotAbsent(t *testing.T) {
	stay := asBooked().stay(t)
	stay.Journeys = nil
	expect.Equal(t, stay.Absence(bookedNights).Doubt, "")
}

func TestSignsThatARecordedGuestIsNotThere(t *testing.T) {
	march := core.Range{From: bookedNights.From, To: bookedNights.From + 22}
	leftOn := func(day core.Date) command.Command { return bookings.MarkLeft{Booking: booking, On: day} }
	call := arrivals.TickStep{Arrival: guest, Step: core.DayHeard, State: core.StepDone}
	for name, c := range map[string]struct {
		edit  edit
		doubt string
		way   command.Command
	}{
		"nobody has phoned":         {all(), "", nil},
		"a next home":               {home(core.HomeFound, march.To-1), "from 31 March", leftOn(march.To - 1)},
		"one in the next month":     {home(core.HomeFound, march.To), "", nil},
		"a sharer stays on":         {all(shared, home(core.HomeFound, march.To-1)), "", nil},
		"a hotel":                   {hotel, "outside Settle", leftOn(bookedNights.From + 9)},
		"a later room":              {otherRoom(core.StateArrived, bookedNights.From+4, 0), "another room", leftOn(bookedNights.From + 4)},
		"the room that they left":   {otherRoom(core.StateArrived, bookedNights.From-4, 0), "", nil},
		"a closed record":           {closed, "closed", leftOn(bookedNights.To)},
		"a later landing":           {slips(60), "now 9 May 2037", bookings.CorrectBooking{Booking: booking}},
		"one day later":             {slips(1), "", nil},
		"a sharer came on time":     {all(shared, slips(60)), "", nil},
		"unanswered calls":          {tries(3), "3 phone calls", call},
		"word after that month":     {all(tries(3), heard(march.To)), "", nil},
		"a missed pickup":           {notMet, "not met", call},
		"news that may be anything": {all(incident(safety.Incident{Booking: booking}), message(core.SideGuest)), "", nil},
		"the host is reading":       {all(readByTheHost, home(core.HomeFound, march.To-1)), "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			k := asBooked()
			k.beds[0].State, k.beds[0].ArrivedOn = core.StateArrived, bookedNights.From
			c.edit(k)
			absence := k.stay(t).Absence(march)
			expect.Contains(t, absence.Doubt, c.doubt)
			expect.Equal(t, absence.Way.Do, c.way, absence.Doubt)
		})
	}
}
