package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
)

// inJune returns a time in the month of these tests.
func inJune(day, hours core.Instant) core.Instant { return asked - 2*60 + ((day-7)*24+hours-10)*hour }

func stayFrom(lands core.Instant) *coming.Plan {
	return &coming.Plan{
		ID: core.ID{1}, Room: core.ID{2}, State: coming.Confirmed, Dates: core.Range{From: inJune(8, 10).Date(), To: inJune(30, 10).Date()},
		RoomTitle: "Loft", Guests: []coming.Guest{{Name: "Adaeze Nwosu", Lands: lands, Airport: "LHR"}},
	}
}

func TestTheReminderIsSentFromTheDayBeforeAndNeverAtNight(t *testing.T) {
	plan := stayFrom(inJune(8, 15))
	for now, want := range map[core.Instant]bool{
		inJune(6, 19): false, inJune(7, 7): false, inJune(7, 8): true, inJune(7, 19): true, inJune(7, 21): false,
		inJune(8, 9): true, inJune(8, 16): false,
	} {
		_, due := notice.ReminderKey(plan, now)
		expect.Equal(t, due, want, now)
	}
	plan.Guests[0].Closed = true
	_, due := notice.ReminderKey(plan, asked)
	expect.Equal(t, due, false, "the guest is not coming")
}

func TestTheReminderIsRepeatedOnlyForAnotherDay(t *testing.T) {
	key := func(lands core.Instant) core.NoticeKey { return notice.Reminder(stayFrom(lands), asked).Key }
	expect.Equal(t, key(inJune(8, 18)), key(inJune(8, 15)))
	expect.NotEqual(t, key(inJune(9, 15)), key(inJune(8, 15)))
}

func TestTheReminderNamesNoGuest(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	emails, err := notice.Emails(n, []notice.Recipient{{Reach: a.Reach, Prompts: []notice.Prompt{notice.Reminder(stayFrom(inJune(8, 15)), asked)}}}, asked)
	expect.NoError(t, err)
	expect.Contains(t, emails[0].Body, "8 June 2027\nFlight lands: 15:00 at London Heathrow (LHR)")
	expect.Lacks(t, emails[0].Subject+emails[0].Body, "Adaeze")
	expect.Len(t, emails[0].Record(core.NoticeMailed), 1)
}

func TestABookingsMessagesCauseOneEmailADay(t *testing.T) {
	message := func(id, booking byte, at core.Instant) command.UnreadMessage {
		return command.UnreadMessage{ID: core.ID{id}, Booking: core.ID{booking}, At: at}
	}
	for name, c := range map[string]struct {
		unread []command.UnreadMessage
		want   []core.ID
	}{
		"two on one day":    {[]command.UnreadMessage{message(1, 9, inJune(7, 8)), message(2, 9, inJune(7, 9))}, []core.ID{{1}}},
		"another next day":  {[]command.UnreadMessage{message(1, 9, inJune(6, 8)), message(2, 9, inJune(7, 9))}, []core.ID{{2}}},
		"two bookings":      {[]command.UnreadMessage{message(1, 8, inJune(7, 8)), message(2, 9, inJune(7, 9))}, []core.ID{{1}, {2}}},
		"more than 14 days": {[]command.UnreadMessage{message(1, 9, asked-15*24*hour)}, nil},
	} {
		var about []core.ID
		for _, p := range notice.MessagePrompts(core.ID{3}, c.unread, 0, asked) {
			about = append(about, p.Key.About)
		}
		expect.Equal(t, about, c.want, name)
	}
}

func TestTheReminderFitsThePlan(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	send := func(p notice.Prompt) notice.Email {
		return n.emailTo(notice.Recipient{Reach: a.Reach, Prompts: []notice.Prompt{p}})
	}
	stay := stayFrom(asked + 24*hour)
	stay.Guests = append(stay.Guests, stay.Guests[0])
	e := send(notice.Reminder(stay, asked))
	expect.Contains(t, e.Subject, "your guests are coming tomorrow")
	expect.Equal(t, strings.Count(e.Body, "Flight lands"), 1)

	drive := &coming.Plan{Help: core.OfferPickup, Guests: []coming.Guest{{Lands: asked + 24*hour, Moved: asked}}}
	introduced(&a)
	a.Going = "Guildford"
	e = send(notice.Reminder(drive, asked).Introducing(&a))
	expect.Contains(t, e.Body, "if you can still meet them")
	expect.Contains(t, e.Body, "Ada Obi\nGoing to: Guildford")
	expect.Equal(t, e.NamesGuest, true)
}
