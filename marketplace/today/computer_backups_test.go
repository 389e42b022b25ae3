package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestWorkWithoutACopy(t *testing.T) {
	old := morning - 7*24*60*60
	with := func(u today.Uncopied) func(*home) { return func(h *home) { h.Uncopied = u } }
	checkHome(t, asIs, homeCases{
		{"under a week", with(today.Uncopied{Since: morning - 6*24*60*60}), nothing},
		{"a week", with(today.Uncopied{Since: old}), "since 8 January … Choose a backup folder … Sharing"},
		{"connected just before an update", with(today.Uncopied{Since: old, Connected: morning}), nothing},
	})
}

func TestPeopleComeBeforeBackupsUnlessWorkCouldBeLost(t *testing.T) {
	for since, first := range map[core.Instant]core.TaskKind{at(-1, 9): command.TaskAnswerRequest, at(-8, 9): "check_backups"} {
		l := newLead(t)
		l.rows.Uncopied = today.Uncopied{Since: since, Problem: "The folder is missing."}
		l.rows.Bookings = []today.Booking{{HostOrg: "RXX", State: core.StateRequested, Deadline: at(6, 22)}}
		expect.Equal(t, l.agenda(today.Query{Limit: 5}).Tasks[0].Kind, first)
	}
}

func TestWhatCouldLoseASchemeIsForToday(t *testing.T) {
	for kind, u := range map[core.TaskKind]today.Uncopied{
		"back_up_work":       {Since: morning, Alone: true, Never: true},
		"move_recovery_file": {Recovery: computer.RecoveryFile{Path: "key.txt"}, Automatic: true},
		"check_backups":      {Problem: "Some records are damaged.", Damaged: true},
	} {
		l := newLead(t)
		l.rows.Uncopied = u
		summary := l.agenda(today.Query{Summary: true})
		expect.Len(t, summary.First, 1, kind)
		expect.Equal(t, summary.First[0].Kind, kind)
	}
}
