package progress_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
)

func TestPledgesThatAreRefused(t *testing.T) {
	w := newTrusts(t)
	for words, spoil := range map[string]func(*progress.MakePledge){
		"Start the pledge with":           func(c *progress.MakePledge) { c.Text = "Someone will ask." },
		"describe what you will do":       func(c *progress.MakePledge) { c.Text = "We will" },
		"today or later":                  func(c *progress.MakePledge) { c.Due-- },
		"Enter a due date":                func(c *progress.MakePledge) { c.Due = 0 },
		"must work for this organisation": func(c *progress.MakePledge) { c.Owner = w.remote.Person },
		"member of this system":           func(c *progress.MakePledge) { c.Org = "ZZZ" },
		"not in the self-assessment":      func(c *progress.MakePledge) { c.Item = "parking" },
	} {
		c := progress.MakePledge{Org: org, Text: "We will ask.", Due: w.Today()}
		spoil(&c)
		w.refuses(w.lead, c, core.Invalid, words)
	}
	forColleague := progress.MakePledge{Org: org, Text: "We will ask.", Owner: w.colleague.Person, Due: w.Today()}
	w.refuses(w.host, forColleague, core.NotAllowed, "make a pledge for someone else")
	expect.Len(t, w.progress().Pledges, 0)
	w.lead.Do(forColleague)
	expect.Equal(t, w.progress().Plan(org)[0].Owner, w.colleague.Person)
	expect.Len(t, w.progress().Plan("RXX"), 0)
}

func TestWhoCanChangeAPledge(t *testing.T) {
	w := newTrusts(t)
	id := w.host.Do(progress.MakePledge{Org: org, Text: "i’ll  meet\nevery flight.", Due: w.Today()}).Subjects[0]
	expect.Equal(t, w.progress().Plan(org)[0].Text, "I’ll meet every flight.")
	drop := progress.ChangePledge{Pledge: id, State: core.PledgeDropped}
	w.refuses(w.colleague, drop, core.NotAllowed, "Only the pledge’s owner")
	w.refuses(w.remote, drop, core.NotAllowed, "Only the pledge’s owner")
	handOver := progress.ChangePledge{Pledge: id, Owner: w.colleague.Person}
	w.refuses(w.host, handOver, core.NotAllowed, "change the owner")
	w.refuses(w.lead, progress.ChangePledge{Pledge: id, Owner: w.remote.Person}, core.Invalid, "must work for")
	w.refuses(w.lead, progress.ChangePledge{Pledge: id, Due: w.Today() - 1}, core.Invalid, "today or later")
	w.refuses(w.lead, progress.ChangePledge{Pledge: id, Text: "Meet flights."}, core.Invalid, "Start the pledge")
	w.refuses(w.lead, progress.ChangePledge{Pledge: core.ID{1}}, core.NotFound, "cannot find this pledge")
	w.lead.Do(handOver)
	w.colleague.Do(drop)
	expect.Equal(t, w.progress().Plan(org)[0].State, core.PledgeDropped)
}

func TestAPledgeIsOverdueFromTheDayAfterItIsDue(t *testing.T) {
	w := newTrusts(t)
	due := w.Today() + 1
	id := w.host.Do(progress.MakePledge{Org: org, Text: "I will ask.", Due: due}).Subjects[0]
	status := func() string { return w.progress().Status(w.progress().Plan(org)[0]) }
	w.AdvanceTo(due)
	expect.Equal(t, status(), "Open")
	w.AdvanceTo(due + 1)
	expect.Equal(t, status(), "Overdue")
	expect.Len(t, w.host.Do(progress.ChangePledge{Pledge: id, Text: "I will ask.", Due: due}).Refs, 0, "an unchanged date may be in the past")

	done := progress.ChangePledge{Pledge: id, State: core.PledgeDone}
	undo, ok := done.Undo(w.host.Do(done))
	expect.Equal(t, status(), "Done")
	expect.Equal(t, ok, true)
	w.host.Do(undo)
	expect.Equal(t, status(), "Overdue")
}
