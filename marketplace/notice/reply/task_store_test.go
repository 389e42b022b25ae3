package reply_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAnUndecidedReplyIsATaskUntilItIsDone(t *testing.T) {
	p := storetest.NewMailing(t)
	for _, c := range []struct{ from, words, want string }{
		{"sian", "Thanks", ""},
		{"sian", "Great, thank you", ""},
		{"sian", "Sorry, I can no longer host. Flood.", "Flood."},
		{"sian", "Happy new year. House flooded", "flooded"},
		{"sian", "Thanks, cancelled", "cancelled"},
		{"sian", "No", "“No”"},
		{"neighbour", "She is not safe there", "has not kept the text"},
	} {
		email := fmt.Sprintf("From: %s@example.org\nSubject: Re: Confirmed (%.10s)\n\n%s", c.from, p.Booking.String(), c.words)
		for range 2 {
			expect.Contains(t, p.ImportReply(email), "For you to decide")
		}
		if tasks := p.EmailTasks(p.Lead); c.want != "" {
			expect.Len(t, tasks, 1, c.words)
			expect.Contains(t, tasks[0].Detail, c.want)
			expect.Equal(t, tasks[0].About, p.Booking)
			expect.Len(t, p.EmailTasks(p.Host), 0)
			p.Do(p.Lead, tasks[0].Ways()[0].Do)
			p.ImportReply(email)
		}
		expect.Len(t, p.EmailTasks(p.Lead), 0, c.words)
	}
}

func TestSavingAnAnswerFinishesItsTask(t *testing.T) {
	p := storetest.NewMailing(t)
	p.RequestNext()
	var mail reply.Mail
	mail.Add("reply.eml", strings.NewReader(sendForLinks(p)[0]+"Yes but only until 1 March"))
	tasksAfter := func(decided, ticked bool) []command.Task {
		plan := storetest.Must(reply.Preview(t.Context(), p.Founder, mail))
		plan.Items[0].Decided, plan.Items[0].Ticked = decided, ticked
		storetest.Must(plan.Save(t.Context(), p.Founder))
		return p.EmailTasks(p.Lead)
	}
	expect.Len(t, tasksAfter(true, false), 0)
	expect.Len(t, tasksAfter(false, false), 1)
	expect.Len(t, tasksAfter(false, true), 0)
}

func TestATaskKeepsNoBankDetails(t *testing.T) {
	p := storetest.NewMailing(t)
	for subject, words := range map[string]string{
		"Re: Confirmed":       "Thanks. My sort code is 00-11-22 and my account number is 12345678.",
		"My bank details":     "12345678",
		"Account no 12345678": "Please pay me there",
	} {
		p.ImportReply(fmt.Sprintf("From: sian@example.org\nSubject: %s (%.10s)\n\n%s", subject, p.Booking.String(), words))
		tasks := p.EmailTasks(p.Lead)
		expect.Len(t, tasks, 1, subject)
		expect.Contains(t, tasks[0].Detail, "[removed]")
		expect.Lacks(t, fmt.Sprint(tasks), "12345678")
		expect.Lacks(t, fmt.Sprint(tasks), "00-11-22")
		p.Do(p.Lead, tasks[0].Ways()[0].Do)
	}
}
