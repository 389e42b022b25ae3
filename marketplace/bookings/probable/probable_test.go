package probable

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

const day = 24 * 3600

var (
	landing      = core.InstantOf(time.Date(2037, 3, 10, 9, 0, 0, 0, time.UTC))
	bookedNights = core.Range{From: landing.Date(), To: landing.Date() + 28}

	guest, booking, room, host, other = core.ID{1}, core.ID{2}, core.ID{3}, core.ID{4}, core.ID{9}
)

// known is what a lead knows 40 days after the landing. The sharer joins the booking once they have a landing.
type known struct {
	News
	detail        bookings.BookingDetail
	guest, sharer core.Arrival
	beds          []arrivals.JourneyBed
	pairings      []arrivals.JourneyPairing
	then          func(*arrivals.Journey) // edits the first guest's
}

func asBooked() *known {
	k := &known{News: News{Now: landing + 40*day}, guest: core.Arrival{ID: guest, Facts: core.ArrivalFacts{At: landing}}, then: func(*arrivals.Journey) {}}
	k.detail.BookingRow = bookings.BookingRow{State: core.StateConfirmed, Side: core.SideGuest}
	k.beds = []arrivals.JourneyBed{{PlannedBed: command.PlannedBed{Booking: booking, Room: room, State: core.StateConfirmed, Dates: bookedNights}}}
	return k
}

func (k *known) stay(t *testing.T) *Stay {
	s := &Stay{News: &k.News, Booking: booking, Room: room, Host: host, Dates: bookedNights}
	for _, a := range []*core.Arrival{&k.guest, &k.sharer} {
		if a.Facts.At.IsZero() {
			continue
		}
		j, err := arrivals.JourneyOf(arrivals.JourneyInput{System: &core.System{}, Now: k.Now, Arrival: a, Beds: k.beds, Pairings: k.pairings})
		expect.NoError(t, err)
		s.Journeys = append(s.Journeys, &j)
	}
	k.then(s.Journeys[0])
	return s
}

type edit func(*known)

func all(edits ...edit) edit {
	return func(k *known) {
		for _, e := range edits {
			e(k)
		}
	}
}

func journey(then func(*arrivals.Journey)) edit {
	return func(k *known) {
		first := k.then
		k.then = func(j *arrivals.Journey) { first(j); then(j) }
	}
}

func slips(days core.Instant) edit {
	return func(k *known) { k.guest.Facts.At, k.guest.LandsSince = landing+days*day, landing }
}

func incident(x safety.Incident) edit {
	x.Open = true
	return func(k *known) { k.Incidents = []safety.Incident{x} }
}

func email(x arrivals.ArrivalMessage) edit {
	return journey(func(j *arrivals.Journey) { j.Messages = []arrivals.ArrivalMessage{x} })
}

func reminder(n diary.Note) edit { return func(k *known) { k.Reminders = []diary.Note{n} } }

func message(to core.Side) edit {
	return func(k *known) { k.Messages = []command.UnreadMessage{{Booking: booking, To: to}} }
}

func home(state core.HomeState, from core.Date) edit {
	plan := core.NextHome{State: state, From: from}
	housed := func(k *known) {
		if plan.IsSettled() {
			k.guest.Housing.From = from
		}
	}
	return all(housed, journey(func(j *arrivals.Journey) { j.Home = plan }))
}

func otherRoom(state core.BookingState, came, left core.Date) edit {
	bed := command.PlannedBed{Room: other, State: state, Dates: bookedNights, ArrivedOn: came, LeftOn: left}
	return func(k *known) { k.beds = append(k.beds, arrivals.JourneyBed{PlannedBed: bed}) }
}

func notIn(by core.Date) edit {
	return func(k *known) { k.NotMovedIn = map[core.NotMovedIn]core.Date{{Booking: booking}: by} }
}

func tries(n int) edit         { return journey(func(j *arrivals.Journey) { j.Tries.Count = n }) }
func heard(on core.Date) edit  { return journey(func(j *arrivals.Journey) { j.Heard = on }) }
func called(on core.Date) edit { return journey(func(j *arrivals.Journey) { j.Called = on }) }
func closed(k *known)          { k.guest.Closed = true }
func shared(k *known)          { k.sharer = core.Arrival{ID: other, Facts: core.ArrivalFacts{At: landing}} }
func readByTheHost(k *known)   { k.Reader = host }
func showsMovedDates(k *known) {
	k.detail.Gap = command.Gap{Kind: core.GapAstray, Cause: command.CauseMoved}
}

func notMet(k *known) {
	k.pairings = []arrivals.JourneyPairing{{Kind: core.OfferPickup, PlannedPickup: core.PlannedPickup{State: core.PairingNotDone, At: landing}}}
}

func hotel(k *known) {
	k.guest.Arranged = []core.Arrangement{{Gap: core.GapBed, Days: core.Range{From: bookedNights.From + 9, To: bookedNights.To}}}
}

func TestAStayHasNotBegunUntilItsFirstNightHasPassed(t *testing.T) {
	for now, want := range map[core.Instant]bool{landing + 3600: false, landing + day: true} {
		k := asBooked()
		k.Now = now
		begun, doubt := Begun(k.stay(t), &k.detail)
		expect.Equal(t, begun, want)
		expect.Equal(t, doubt, "")
	}
}

func TestTheFirstNight(t *testing.T) {
	for name, c := range map[string]struct {
		edit  edit
		later core.Date
	}{
		"booked from the night before": {slips(1), 0},
		"2 days late":                  {slips(2), 2},
		"before dawn, 2 days late":     {func(k *known) { k.guest.Facts.At += 2*day - 5*3600 }, 1},
		"on the last night":            {slips(27), 27},
		"after the last night":         {slips(28), 0},
		"an earlier flight":            {slips(-3), 0},
		"a sharer came on time":        {all(slips(9), shared), 0},
	} {
		k := asBooked()
		c.edit(k)
		expect.Equal(t, k.stay(t).FirstNight(), bookedNights.From+c.later, name)
	}
}

func TestALateSharerDoesNotHoldUpTheRent(t *testing.T) {
	k := asBooked()
	all(shared, slips(1), showsMovedDates)(k)
	begun, doubt := Begun(k.stay(t), &k.detail)
	expect.Equal(t, doubt, "")
	expect.Equal(t, begun, true)
}

func TestDoubts(t *testing.T) {
	for name, c := range map[string]struct {
		edit edit
		want string
	}{
		"nobody has phoned":                {all(), ""},
		"a stopped host":                   {func(k *known) { k.detail.Clearance.Stopped = true }, "."},
		"a later flight":                   {all(slips(2), showsMovedDates), ""},
		"an earlier flight":                {all(slips(-2), showsMovedDates), "."},
		"a flight after the booking":       {slips(28), "until 7 April 2037"},
		"a flight that is still to come":   {slips(41), "not due to have arrived"},
		"not moved in":                     {notIn(bookedNights.From + 2), "by 12 March 2037"},
		"and then a later flight":          {all(notIn(bookedNights.From+2), slips(5)), ""},
		"a closed record":                  {closed, "closed"},
		"a hotel for the last nights":      {hotel, "outside Settle"},
		"a second room":                    {otherRoom(core.StateConfirmed, 0, 0), "another room"},
		"a cancelled room":                 {otherRoom(core.StateCancelled, 0, 0), ""},
		"the room before a move":           {otherRoom(core.StateMoved, bookedNights.From-5, bookedNights.From), ""},
		"one sharer did not answer":        {all(shared, tries(1)), "not answered"},
		"a missed pickup":                  {notMet, "not met"},
		"and then word from them":          {all(notMet, heard(bookedNights.From)), ""},
		"a pickup for their first flight":  {all(notMet, slips(5)), ""},
		"an unread wish to move":           {email(arrivals.ArrivalMessage{Topic: arrivals.MessageMove}), "email"},
		"one that was followed up":         {email(arrivals.ArrivalMessage{Topic: arrivals.MessageMove, FollowedUp: true}), ""},
		"a wish for a buddy":               {email(arrivals.ArrivalMessage{Topic: arrivals.MessageBuddy}), ""},
		"good news with more words":        {email(arrivals.ArrivalMessage{Topic: arrivals.MessageWell, Words: "I have a flat"}), "email"},
		"the host's email":                 {reminder(diary.Note{Email: diary.Email{Booking: booking}}), "email"},
		"another host's email":             {reminder(diary.Note{Email: diary.Email{Booking: other}}), ""},
		"the host's message":               {message(core.SideGuest), "message"},
		"one that the host has not read":   {message(core.SideHost), ""},
		"a reminder":                       {reminder(diary.Note{About: guest, Due: bookedNights.From + 40}), "reminder"},
		"one after a call in the stay":     {all(reminder(diary.Note{About: guest}), called(bookedNights.From)), ""},
		"one after a call before it":       {all(reminder(diary.Note{About: guest}), called(bookedNights.From-1)), "reminder"},
		"a message after a call":           {all(message(core.SideGuest), called(bookedNights.From)), "message"},
		"one for tomorrow":                 {reminder(diary.Note{About: guest, Due: bookedNights.From + 41}), ""},
		"one about someone else":           {reminder(diary.Note{About: other, Due: bookedNights.From}), ""},
		"an incident in the stay":          {incident(safety.Incident{Booking: booking}), "incident"},
		"a closed one":                     {func(k *known) { k.Incidents = []safety.Incident{{Booking: booking}} }, ""},
		"one about the host":               {incident(safety.Incident{Person: host}), "incident"},
		"one about the room":               {incident(safety.Incident{Room: room}), "incident"},
		"one about the guest":              {incident(safety.Incident{Guests: []core.ID{guest}}), "incident"},
		"one in her last room":             {incident(safety.Incident{Booking: other, Guests: []core.ID{guest}}), ""},
		"an early next home":               {home(core.HomeFound, bookedNights.To-1), "from 6 April 2037"},
		"a next home on time":              {home(core.HomeFound, bookedNights.To), ""},
		"only looking":                     {home(core.HomeLooking, bookedNights.To-1), ""},
		"the host learns of no next home":  {all(readByTheHost, home(core.HomeFound, bookedNights.To-1), hotel, showsMovedDates), ""},
		"nor of a report":                  {all(readByTheHost, incident(safety.Incident{Room: room}), email(arrivals.ArrivalMessage{Topic: arrivals.MessageMove})), ""},
		"but does learn of a missed plane": {all(readByTheHost, notMet), "not met"},
	} {
		t.Run(name, func(t *testing.T) {
			k := asBooked()
			c.edit(k)
			begun, doubt := Begun(k.stay(t), &k.detail)
			expect.Equal(t, begun, c.want == "", doubt)
			expect.Contains(t, doubt, c.want)
		})
	}
}

func TestAStayBeginsWithWhicheverSharerLandsFirst(t *testing.T) {
	k := asBooked()
	k.sharer = core.Arrival{ID: other, Facts: core.ArrivalFacts{At: landing + 9*day}}
	expect.Equal(t, k.stay(t).FirstNight(), bookedNights.From)
}

func TestTheLimitsOfADoubt(t *testing.T) {
	extended := func(k *known) {
		k.detail.Fold.Changes = []core.BookingChange{{State: core.ChangeOpen, Facts: core.ChangeProposed{Dates: bookedNights}}}
	}
	arrived := func(k *known) { k.detail.State = core.StateArrived }
	for name, c := range map[string]struct {
		edit     edit
		doubtful bool
	}{
		"not there on the first day":      {notIn(bookedNights.From), false},
		"an incident about another host":  {incident(safety.Incident{Person: other}), false},
		"a lone guest's dates have moved": {showsMovedDates, true},
		"both sharers came early":         {all(shared, slips(-2), showsMovedDates), true},
		"a guest who has arrived":         {arrived, false},
		"their extension has no answer":   {all(arrived, extended), true},
	} {
		k := asBooked()
		c.edit(k)
		_, doubt := Begun(k.stay(t), &k.detail)
		expect.Equal(t, doubt != "", c.doubtful, name, doubt)
	}
}
