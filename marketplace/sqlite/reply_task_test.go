package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// emailTasks returns someone's tasks about emails from hosts, once the computers are up to date.
func (p *mailing) emailTasks(s *sqlite.Store) []command.Task {
	evenAll(p.t, p.founder, p.lead, p.host)
	return sure(s.Agenda(p.t.Context(), today.Query{Kind: today.TaskHostEmail, Every: true, Limit: 10})).Tasks
}

func TestAnUndecidedReplyIsATaskUntilItIsDone(t *testing.T) {
	p := newMailing(t)
	for _, c := range []struct{ from, words, want string }{
		{"sian", "Thanks", ""},
		{"sian", "Great, thank you", ""},
		{"sian", "Sorry, I can no longer host. Flood.", "Flood."},
		{"sian", "Happy new year. House flooded", "flooded"},
		{"sian", "Thanks, cancelled", "cancelled"},
		{"sian", "No", "“No”"},
		{"neighbour", "She is not safe there", "has not kept the text"},
	} {
		email := fmt.Sprintf("From: %s@example.org\nSubject: Re: Confirmed (%.10s)\n\n%s", c.from, p.booking.String(), c.words)
		for range 2 {
			expect.Contains(t, p.imports(email), "For you to decide")
		}
		if tasks := p.emailTasks(p.lead); c.want != "" {
			expect.Len(t, tasks, 1, c.words)
			expect.Contains(t, tasks[0].Detail, c.want)
			expect.Equal(t, tasks[0].About, p.booking)
			expect.Len(t, p.emailTasks(p.host), 0)
			p.do(p.lead, tasks[0].Ways()[0].Do)
			p.imports(email)
		}
		expect.Len(t, p.emailTasks(p.lead), 0, c.words)
	}
}

func TestSavingAnAnswerFinishesItsTask(t *testing.T) {
	p := newMailing(t)
	p.request()
	var mail reply.Mail
	mail.Add("reply.eml", strings.NewReader(p.links()[0]+"Yes but only until 1 March"))
	tasksAfter := func(decided, ticked bool) []command.Task {
		plan := sure(reply.Preview(t.Context(), p.founder, mail))
		plan.Items[0].Decided, plan.Items[0].Ticked = decided, ticked
		sure(plan.Save(t.Context(), p.founder))
		return p.emailTasks(p.lead)
	}
	expect.Len(t, tasksAfter(true, false), 0)
	expect.Len(t, tasksAfter(false, false), 1)
	expect.Len(t, tasksAfter(false, true), 0)
}
