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

func (n node) emailTo(r notice.Recipient) notice.Email {
	n.t.Helper()
	emails, err := notice.Emails(n, []notice.Recipient{r}, asked)
	expect.NoError(n.t, err)
	expect.Len(n.t, emails, 1)
	return emails[0]
}

func TestTheDigestSaysWhatToDoAndByWhen(t *testing.T) {
	for kind, c := range map[core.TaskKind]struct {
		count, recorded int // a lead's count is repeated daily, so only the digest is recorded
		want            string
	}{
		command.TaskReconfirm:      {0, 2, `"Loft" still available? Please confirm before 7 June`},
		command.TaskRenewCheck:     {0, 2, "expires on 7 June"},
		command.TaskRightToRent:    {0, 2, "Do not email any documents"},
		notice.TaskConfirmOffer:    {0, 2, "still available to help"},
		notice.TaskTelephone:       {3, 1, "3 phone calls"},
		command.TaskConfirmBooking: {3, 1, "3 bookings to confirm"},
	} {
		t.Run(string(kind), func(t *testing.T) {
			n := newNode(t)
			_, a := n.host("Sam")
			chore := notice.Chore{Key: core.NoticeKey{Kind: kind}, Title: "Loft", By: asked.Date(), Count: c.count}
			e := n.emailTo(notice.Recipient{Reach: a.Reach, Chores: []notice.Chore{chore}})
			expect.Contains(t, e.Body, c.want)
			expect.Len(t, e.Record(core.NoticeMailed), c.recorded)
		})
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

func TestAConfirmationGivesTheLeadsWorkNumber(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	a.Stage, a.LeadPhone = notice.Confirmed, "01632 960150"
	expect.Contains(t, n.emails(asked, []notice.Agreement{a})[0].Body, "You can phone Maya Okafor on 01632 960150.")
}
