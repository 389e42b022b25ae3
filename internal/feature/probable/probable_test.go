package probable

import (
	"testing"
	"time"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

const day = 24 * 3600

var (
	landing = m.InstantOf(time.Date(2037, 3, 10, 9, 0, 0, 0, time.UTC))
	nights  = m.Range{From: landing.Date(), To: landing.Date() + 28}

	guest, booking, room, host, other = m.ID{1}, m.ID{2}, m.ID{3}, m.ID{4}, m.ID{9}
)

// known is what a lead knows 40 days after the landing. The sharer joins the booking once they have a landing.
type known struct {
	News
	detail        m.BookingDetail
	guest, sharer m.Arrival
	beds          []m.JourneyBed
	pairings      []m.JourneyPairing
	then          func(*m.Journey) // edits the first guest's
}

func asBooked() *known {
	k := &known{News: News{Now: landing + 40*day}, guest: m.Arrival{ID: guest, Facts: m.ArrivalFacts{At: landing}}, then: func(*m.Journey) {}}
	k.detail.BookingRow = m.BookingRow{State: m.StateConfirmed, Side: m.SideGuest}
	k.beds = []m.JourneyBed{{PlannedBed: m.PlannedBed{Booking: booking, Room: room, State: m.StateConfirmed, Dates: nights}}}
	return k
}

func (k *known) stay(t *testing.T) *Stay {
	s := &Stay{News: &k.News, Booking: booking, Room: room, Host: host, Dates: nights}
	for _, a := range []*m.Arrival{&k.guest, &k.sharer} {
		if a.Facts.At.IsZero() {
			continue
		}
		j, err := m.JourneyOf(m.JourneyInput{System: &m.System{}, Now: k.Now, Arrival: a, Beds: k.beds, Pairings: k.pairings})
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

func journey(then func(*m.Journey)) edit {
	return func(k *known) {
		first := k.then
		k.then = func(j *m.Journey) { first(j); then(j) }
	}
}

func slips(days m.Instant) edit {
	return func(k *known) { k.guest.Facts.At, k.guest.LandsSince = landing+days*day, landing }
}

func incident(x safety.Incident) edit {
	x.Open = true
	return func(k *known) { k.Incidents = []safety.Incident{x} }
}

func email(x m.ArrivalMessage) edit {
	return journey(func(j *m.Journey) { j.Messages = []m.ArrivalMessage{x} })
}

func reminder(n diary.Note) edit { return func(k *known) { k.Reminders = []diary.Note{n} } }

func message(to m.Side) edit {
	return func(k *known) { k.Messages = []m.UnreadMessage{{Booking: booking, To: to}} }
}

func home(state m.HomeState, from m.Date) edit {
	return journey(func(j *m.Journey) { j.Home = m.NextHome{State: state, From: from} })
}

func otherRoom(state m.BookingState, came, left m.Date) edit {
	bed := m.PlannedBed{Room: other, State: state, Dates: nights, ArrivedOn: came, LeftOn: left}
	return func(k *known) { k.beds = append(k.beds, m.JourneyBed{PlannedBed: bed}) }
}

func notIn(by m.Date) edit {
	return func(k *known) { k.NotMovedIn = map[m.NotMovedIn]m.Date{{Booking: booking}: by} }
}

func tries(n int) edit         { return journey(func(j *m.Journey) { j.Tries.Count = n }) }
func heard(on m.Date) edit     { return journey(func(j *m.Journey) { j.Heard = on }) }
func called(on m.Date) edit    { return journey(func(j *m.Journey) { j.Called = on }) }
func closed(k *known)          { k.guest.Closed = true }
func shared(k *known)          { k.sharer = m.Arrival{ID: other, Facts: m.ArrivalFacts{At: landing}} }
func readByTheHost(k *known)   { k.Reader = host }
func showsMovedDates(k *known) { k.detail.Gap = m.Gap{Kind: m.GapAstray, Cause: m.CauseMoved} }

func notMet(k *known) {
	k.pairings = []m.JourneyPairing{{Kind: m.OfferPickup, PlannedPickup: m.PlannedPickup{State: m.PairingNotDone, At: landing}}}
}

func hotel(k *known) {
	k.guest.Arranged = []m.Arrangement{{Gap: m.GapBed, Days: m.Range{From: nights.From + 9, To: nights.To}}}
}

func TestAStayHasNotBegunUntilItsFirstNightHasPassed(t *testing.T) {
	for now, want := range map[m.Instant]bool{landing + 3600: false, landing + day: true} {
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
		later m.Date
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
		expect.Equal(t, k.stay(t).FirstNight(), nights.From+c.later, name)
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
		"not moved in":                     {notIn(nights.From + 2), "by 12 March 2037"},
		"and then a later flight":          {all(notIn(nights.From+2), slips(5)), ""},
		"a closed record":                  {closed, "closed"},
		"a hotel for the last nights":      {hotel, "outside Settle"},
		"a second room":                    {otherRoom(m.StateConfirmed, 0, 0), "another room"},
		"a cancelled room":                 {otherRoom(m.StateCancelled, 0, 0), ""},
		"the room before a move":           {otherRoom(m.StateMoved, nights.From-5, nights.From), ""},
		"one sharer did not answer":        {all(shared, tries(1)), "not answered"},
		"a missed pickup":                  {notMet, "not met"},
		"and then word from them":          {all(notMet, heard(nights.From)), ""},
		"a pickup for their first flight":  {all(notMet, slips(5)), ""},
		"an unread wish to move":           {email(m.ArrivalMessage{Topic: m.MessageMove}), "email"},
		"one that was followed up":         {email(m.ArrivalMessage{Topic: m.MessageMove, FollowedUp: true}), ""},
		"a wish for a buddy":               {email(m.ArrivalMessage{Topic: m.MessageBuddy}), ""},
		"good news with more words":        {email(m.ArrivalMessage{Topic: m.MessageWell, Words: "I have a flat"}), "email"},
		"the host's email":                 {reminder(diary.Note{Email: diary.Email{Booking: booking}}), "email"},
		"another host's email":             {reminder(diary.Note{Email: diary.Email{Booking: other}}), ""},
		"the host's message":               {message(m.SideGuest), "message"},
		"one that the host has not read":   {message(m.SideHost), ""},
		"a reminder":                       {reminder(diary.Note{About: guest, Due: nights.From + 40}), "reminder"},
		"one after a call in the stay":     {all(reminder(diary.Note{About: guest}), called(nights.From)), ""},
		"one after a call before it":       {all(reminder(diary.Note{About: guest}), called(nights.From-1)), "reminder"},
		"a message after a call":           {all(message(m.SideGuest), called(nights.From)), "message"},
		"one for tomorrow":                 {reminder(diary.Note{About: guest, Due: nights.From + 41}), ""},
		"one about someone else":           {reminder(diary.Note{About: other, Due: nights.From}), ""},
		"an incident in the stay":          {incident(safety.Incident{Booking: booking}), "incident"},
		"a closed one":                     {func(k *known) { k.Incidents = []safety.Incident{{Booking: booking}} }, ""},
		"one about the host":               {incident(safety.Incident{Person: host}), "incident"},
		"one about the room":               {incident(safety.Incident{Room: room}), "incident"},
		"one about the guest":              {incident(safety.Incident{Guests: []m.ID{guest}}), "incident"},
		"one in her last room":             {incident(safety.Incident{Booking: other, Guests: []m.ID{guest}}), ""},
		"an early next home":               {home(m.HomeFound, nights.To-1), "from 6 April 2037"},
		"a next home on time":              {home(m.HomeFound, nights.To), ""},
		"only looking":                     {home(m.HomeLooking, nights.To-1), ""},
		"the host learns of no next home":  {all(readByTheHost, home(m.HomeFound, nights.To-1), hotel, showsMovedDates), ""},
		"nor of a report":                  {all(readByTheHost, incident(safety.Incident{Room: room}), email(m.ArrivalMessage{Topic: m.MessageMove})), ""},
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

func TestSignsThatARecordedGuestIsNotThere(t *testing.T) {
	march := m.Range{From: nights.From, To: nights.From + 22}
	leftOn := func(day m.Date) m.Command { return m.MarkLeft{Booking: booking, On: day} }
	call := m.TickStep{Arrival: guest, Step: m.DayHeard, State: m.StepDone}
	for name, c := range map[string]struct {
		edit  edit
		doubt string
		way   m.Command
	}{
		"nobody has phoned":         {all(), "", nil},
		"a next home":               {home(m.HomeFound, march.To-1), "from 31 March", leftOn(march.To - 1)},
		"one in the next month":     {home(m.HomeFound, march.To), "", nil},
		"a sharer stays on":         {all(shared, home(m.HomeFound, march.To-1)), "", nil},
		"a hotel":                   {hotel, "outside Settle", leftOn(nights.From + 9)},
		"a later room":              {otherRoom(m.StateArrived, nights.From+4, 0), "another room", leftOn(nights.From + 4)},
		"the room that they left":   {otherRoom(m.StateArrived, nights.From-4, 0), "", nil},
		"a closed record":           {closed, "closed", leftOn(nights.To)},
		"a later landing":           {slips(60), "now 9 May 2037", m.CorrectBooking{Booking: booking}},
		"one day later":             {slips(1), "", nil},
		"a sharer came on time":     {all(shared, slips(60)), "", nil},
		"unanswered calls":          {tries(3), "3 phone calls", call},
		"word after that month":     {all(tries(3), heard(march.To)), "", nil},
		"a missed pickup":           {notMet, "not met", call},
		"news that may be anything": {all(incident(safety.Incident{Booking: booking}), message(m.SideGuest)), "", nil},
		"the host is reading":       {all(readByTheHost, home(m.HomeFound, march.To-1)), "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			k := asBooked()
			k.beds[0].State, k.beds[0].ArrivedOn = m.StateArrived, nights.From
			c.edit(k)
			absence := k.stay(t).Absence(march)
			expect.Contains(t, absence.Doubt, c.doubt)
			expect.Equal(t, absence.Way.Do, c.way, absence.Doubt)
		})
	}
}
