package bookings_test

import (
	"net/mail"
	"net/url"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestMailtoRequest(t *testing.T) {
	ask := bookings.MailRequest{
		To: "sian.rees@example.org", Host: "Siân", Room: `The “blue” room & bath`, Group: "a nurse", People: 1, Dates: fixture.Nights(fixture.Day(12, 7), fixture.Day(1, 4)), Week: 11000,
		Deadline: core.Instant(fixture.Day(11, 5).Time().Unix()), Lead: "Tom Price", LeadOrg: "Surrey & Sussex",
	}
	link := bookings.MailtoRequest(ask)
	if strings.ContainsAny(link, " \"\r\n+<>") || strings.Count(link, "?") != 1 || strings.Count(link, "&") != 1 {
		t.Errorf("the link is not encoded: %s", link)
	}
	u, err := url.Parse(link)
	if err != nil || u.Scheme != "mailto" {
		t.Fatalf("the link does not parse: %v", err)
	}
	to, _ := url.PathUnescape(u.Opaque)
	if a, err := mail.ParseAddress(to); err != nil || a.Address != "sian.rees@example.org" {
		t.Errorf("it goes to %q, %v", to, err)
	}
	q := u.Query()
	if got := q.Get("subject"); got != "Can you host a guest from 7 December 2026?" {
		t.Errorf("the subject is %q", got)
	}
	want := "Hello Siân,\r\n\r\nCan a nurse stay in your room 'The 'blue' room & bath' from 7 December 2026 to 4 January 2027 (28 nights)? The rent would be GBP 110.00 a week.\r\n\r\n" +
		"Please answer by 5 November 2026, 00:00. Open Settle and select Accept or Decline. You can also reply to this message or phone me, and I will record your answer.\r\n\r\n" +
		"The guest will only get your address after you accept and we confirm the booking.\r\n\r\nThank you\r\nTom Price\r\nSurrey & Sussex"
	if got := q.Get("body"); got != want {
		t.Errorf("the body is\n%q, want\n%q", got, want)
	}
	ask.To, ask.Host, ask.Group, ask.People = "", "", "", 3
	link = bookings.MailtoRequest(ask)
	if !strings.HasPrefix(link, "mailto:?subject=") || !strings.Contains(link, "Can%20a%20colleague%20and%202%20other%20guests%20stay") {
		t.Errorf("without an address it is %s", link)
	}
}

func TestAHostIsAskedToAnswerByTheEndOfTheirTurn(t *testing.T) {
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	d := bookings.BookingDetail{BookingRow: bookings.BookingRow{TurnEnds: 200, Deadline: 900}}
	expect.Equal(t, d.MailToHost(command.Me{}, ref, 100).Deadline, 200)
	expect.Equal(t, d.MailToHost(command.Me{}, ref, 300).Deadline, 900)
}

func TestOnlyALeadWhoCanRecordTheAnswerOffersTo(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	const (
		mine   = " You can also reply to this message or phone me, and I will record your answer."
		theirs = " You can also ask a recruitment lead at your trust to record your answer."
	)
	for name, c := range map[string]struct {
		from     core.Actor
		can      []core.BookingAction
		inPerson bool
		want     string
	}{
		"the host's lead":      {from: core.Actor{Org: "RA2", Roles: core.RoleLead}, want: mine},
		"a coordinator":        {from: core.Actor{Org: "RXX", Roles: core.RoleCoordinator}, want: mine},
		"another trust's lead": {from: core.Actor{Org: "RXX", Roles: core.RoleLead}, want: theirs},
		"a merged trust's lead": {
			from: core.Actor{Org: "RXX", Roles: core.RoleLead}, can: []core.BookingAction{core.ActAccept}, want: mine,
		},
		"the host answers in person": {from: core.Actor{Org: "RXX", Roles: core.RoleLead}, inPerson: true},
	} {
		d := bookings.BookingDetail{BookingRow: bookings.BookingRow{HostOrg: "RA2"}, Actions: c.can, Turn: bookings.Turn{HostOnly: c.inPerson}}
		expect.Contains(t, d.MailToHost(command.Me{Actor: c.from}, ref, 100).Text(), "Accept or Decline."+c.want+"\n", name)
	}
}
