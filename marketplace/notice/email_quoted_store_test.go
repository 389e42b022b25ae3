package notice_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// makesTask previews an email from Priya, with a quotation below her words if one is given.
func (b *postbag) makesTask(subject, words, quoted string) bool {
	if quoted != "" {
		words += "\n\n> " + strings.ReplaceAll(quoted, "\n", "\n> ")
	}
	email := "From: Priya Nair <priya@example.org>\nSubject: " + subject + "\n\n" + words
	return storetest.Must(reply.Preview(b.T.Context(), b.Lead, storetest.MailOf(email))).Items[0].AddsTask()
}

// checkFigures types each correction over an email in turn.
func (b *postbag) checkFigures(subject, text string, corrections map[string]string) {
	b.T.Helper()
	expect.Equal(b.T, b.makesTask("RE: "+subject, "Thanks", text), false, text)
	for was, now := range corrections {
		expect.Contains(b.T, text, was)
		expect.Equal(b.T, b.makesTask("RE: "+subject, "Thanks", strings.Replace(text, was, now, 1)), true, now)
	}
}

func TestAFigureTypedOverAQuotationIsATask(t *testing.T) {
	b := newRentBag(t)
	b.checkFigures(b.sent[0].subject, b.sent[0].text, map[string]string{
		"£420": "£105", "28 nights": "14 nights", "Monday 4 January 2027": "Monday 7 December 2026", "£150": "100",
	})
	d := b.exportRent(b.Dates.From)[0].Draft
	corrections := map[string]string{
		"25 nights": "7 nights", "£375": "£75", "pay you £375": "pay you 75", "to 31 December": "to 25 December",
		"Monday 4 January": "Monday 4 December", "£150": "£375",
	}
	b.checkFigures(d.Subject, d.Body, corrections)
	b.Do(b.Lead, b.month(b.Lead, b.Dates.From).MarkPaid(core.DateOf(b.Clock.Time)))
	b.checkFigures(d.Subject, d.Body, corrections)
	paid := storetest.Must(thanks.Paid(t.Context(), b.Lead, b.priya, core.MaxDate))
	b.checkFigures(paid.Subject, paid.Body, map[string]string{"£375": "£300"})

	d.Body = strings.Replace(d.Body, "25 nights", "5 nights", 1)
	b.replyTo(d, "Thanks")
	expect.Contains(t, b.EmailTasks(b.Lead)[0].Detail, "5 nights, 7 to 31 December")
}

func TestAFigureTypedOverTheLatestChangeIsATask(t *testing.T) {
	b := newRentBag(t)
	b.post("already-agreed", bookings.CorrectBooking{Booking: b.Booking, Dates: core.Range{To: b.Dates.To + 7}, Agreed: true})
	latest := b.sent[len(b.sent)-1]
	b.checkFigures(latest.subject, latest.text, map[string]string{"Monday 11 January": "Monday 18 January"})
	b.checkFigures(b.sent[0].subject, b.sent[0].text, nil)
}

func TestNewsInASubjectIsATask(t *testing.T) {
	b := newRentBag(t)
	rent, confirmed := b.exportRent(b.Dates.From)[0].Draft, b.sent[0]
	for _, c := range []struct {
		subject, quoted string
		want            bool
	}{
		{"Anjali moved out today", "", true},
		{"RE: Boiler", "", true},
		{"RE: Your guest is not coming", confirmed.text, true},
		{"RE: " + rent.Subject + " - 5 nights", rent.Body, true},
		{"RE: " + rent.Subject + "?", rent.Body, true},
		{"RE: SHE HAS GONE " + confirmed.subject, confirmed.text, true},
		{"RE: " + strings.Replace(confirmed.subject, "7 December", "9 December", 1), confirmed.text, true},
		{"Thank you Ann", "", false},
		{"RE: Thank you for hosting", "", false},
		{"RE: Parking", "From: Ann\nSubject: Parking\n\nYour permit is at reception.", false},
		{"[EXTERNAL] Re: RE: [secure] " + rent.Subject, rent.Body, false},
	} {
		expect.Equal(t, b.makesTask(c.subject, "Thanks\nPriya", c.quoted), c.want, c.subject)
	}
	expect.Equal(t, b.makesTask("Anjali moved out today", "", ""), true)
}

func TestAnEmailFromAClosedRecordIsATaskUntilItIsFollowedUp(t *testing.T) {
	for _, reason := range []core.Reason{core.ReasonLeft, core.ReasonOther} {
		b := newPostbag(t, "draft")
		b.Do(b.Lead, arrivals.CloseArrival{Arrival: b.Guest, Reason: reason})
		email := "From: Anjali@example.net\nSubject: Please help\n\nI have nowhere to go."
		storetest.Must(storetest.Must(reply.Preview(t.Context(), b.Lead, storetest.MailOf(email))).Save(t.Context(), b.Lead))
		tasks := func() []command.Task {
			return storetest.Must(b.Lead.Agenda(t.Context(), today.Query{Urgent: true, Kind: "arrival_asks", Limit: 9})).Tasks
		}
		expect.Contains(t, fmt.Sprint(tasks()), "nowhere to go")
		b.Do(b.Lead, tasks()[0].Ways()[1].Do)
		expect.Len(t, tasks(), 0)
	}
}
