package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestHavingAComputerIsNotBeingTold(t *testing.T) {
	landsSoon := func(a *notice.Agreement) { a.Lands = asked + 30*hour }
	cancelled := func(a *notice.Agreement) { a.Stage = notice.Cancelled }
	withdrawn := func(a *notice.Agreement) {
		a.Stage, a.AskedAt, a.Delivery[asked-hour] = notice.Withdrawn, asked-hour, computer.Held
	}
	for name, c := range map[string]struct {
		progress     computer.Progress
		edit         func(*notice.Agreement)
		hours        core.Instant
		call, untold bool
	}{
		"connected":                {computer.Assumed, nil, 100, false, false},
		"by hand":                  {computer.NeedsFile, nil, 0, true, true},
		"by hand, weeks later":     {computer.NeedsFile, nil, 500, true, true},
		"emailed":                  {computer.NeedsFile, given(core.NoticeMailed, 0), 5, false, false},
		"phoned":                   {computer.NeedsFile, given(core.NoticePhoned, 0), 5, false, false},
		"in the folder":            {computer.InFolder, nil, 23, false, true},
		"in the folder for a day":  {computer.InFolder, nil, 24, true, true},
		"in the folder, and close": {computer.InFolder, landsSoon, 1, true, true},
		"about to be sent":         {computer.Offline, nil, 0, false, false},
		"a cancellation, held":     {computer.Held, cancelled, 0, false, false},
		"a withdrawal, by hand":    {computer.NeedsFile, withdrawn, 0, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			a, now := request(), asked+c.hours*hour
			a.Stage, a.UsesSettle, a.Node.Active = notice.Confirmed, true, false
			a.Delivery = map[core.Instant]computer.Progress{asked: c.progress}
			if c.edit != nil {
				c.edit(&a)
			}
			expect.Equal(t, len(notice.CallSheet(notice.Of([]notice.Agreement{a}, now))) > 0, c.call)
			expect.Equal(t, a.IsUntold(now), c.untold)
		})
	}
}

func TestAHostHasAWorkingDayToAnswerInSettle(t *testing.T) {
	for name, c := range map[string]struct {
		progress     computer.Progress
		hours, lands core.Instant
		call         bool
	}{
		"her computer has it":  {computer.Held, 23, 700, false},
		"it is in the folder":  {computer.InFolder, 1, 700, false},
		"a working day later":  {computer.Held, 24, 700, true},
		"the guest lands soon": {computer.Held, 0, 160, true},
		"it needs a file":      {computer.NeedsFile, 0, 700, true},
		"nobody can tell":      {computer.Assumed, 0, 700, true},
	} {
		t.Run(name, func(t *testing.T) {
			a := request()
			a.UsesSettle, a.Node.Active, a.AnswerBy, a.Lands = true, false, asked+72*hour, asked+c.lands*hour
			a.Delivery = map[core.Instant]computer.Progress{asked: c.progress}
			expect.Equal(t, notice.Of([]notice.Agreement{a}, asked+c.hours*hour)[0].Call != "", c.call)
		})
	}
}
