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
		a.Stage, a.AskedAt, a.Delivery[asked-hour] = notice.Withdrawn, asked-hour, computer.DeliveryHeld
	}
	for name, c := range map[string]struct {
		progress     computer.Delivery
		edit         func(*notice.Agreement)
		hours        core.Instant
		call, untold bool
	}{
		"connected":                {computer.DeliveryAssumed, nil, 100, false, false},
		"by hand":                  {computer.DeliveryNeedsFile, nil, 0, true, true},
		"by hand, weeks later":     {computer.DeliveryNeedsFile, nil, 500, true, true},
		"emailed":                  {computer.DeliveryNeedsFile, given(core.NoticeMailed, 0), 5, false, false},
		"phoned":                   {computer.DeliveryNeedsFile, given(core.NoticePhoned, 0), 5, false, false},
		"in the folder":            {computer.DeliveryInFolder, nil, 23, false, true},
		"in the folder for a day":  {computer.DeliveryInFolder, nil, 24, true, true},
		"in the folder, and close": {computer.DeliveryInFolder, landsSoon, 1, true, true},
		"about to be sent":         {computer.DeliveryOffline, nil, 0, false, false},
		"a cancellation, held":     {computer.DeliveryHeld, cancelled, 0, false, false},
		"a withdrawal, by hand":    {computer.DeliveryNeedsFile, withdrawn, 0, true, false},
	} {
		t.Run(name, func(t *testing.T) {
			a, now := request(), asked+c.hours*hour
			a.Stage, a.UsesSettle, a.Node.Active = notice.Confirmed, true, false
			a.Delivery = map[core.Instant]computer.Delivery{asked: c.progress}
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
		progress     computer.Delivery
		hours, lands core.Instant
		call         bool
	}{
		"her computer has it":  {computer.DeliveryHeld, 23, 700, false},
		"it is in the folder":  {computer.DeliveryInFolder, 1, 700, false},
		"a working day later":  {computer.DeliveryHeld, 24, 700, true},
		"the guest lands soon": {computer.DeliveryHeld, 0, 160, true},
		"it needs a file":      {computer.DeliveryNeedsFile, 0, 700, true},
		"nobody can tell":      {computer.DeliveryAssumed, 0, 700, true},
	} {
		t.Run(name, func(t *testing.T) {
			a := request()
			a.UsesSettle, a.Node.Active, a.AnswerBy, a.Lands = true, false, asked+72*hour, asked+c.lands*hour
			a.Delivery = map[core.Instant]computer.Delivery{asked: c.progress}
			expect.Equal(t, notice.Of([]notice.Agreement{a}, asked+c.hours*hour)[0].Call != "", c.call)
		})
	}
}
