package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestSafetyFiguresCountGuestsWhoWereNeverAsked(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	today := core.DateOf(h.c.now)
	period := safety.Period{Org: "RXX", Days: core.Range{From: today - 30, To: today + 1}}
	unanswered := func(p safety.Period) int {
		return sure(safety.Read(t.Context(), h.coordinator, safety.FiguresOf, p)).Unanswered
	}
	expect.Equal(t, unanswered(period), 1)
	expect.Equal(t, unanswered(safety.Period{Org: "RTP", Days: period.Days}), 0)
	expect.Equal(t, unanswered(safety.Period{Days: core.Range{From: today - 30, To: today - 2}}), 0)

	hostSaw := sure(safety.Read(t.Context(), h.host, safety.FiguresOf, period))
	h.feelsUnsafe()
	expect.Equal(t, unanswered(period), 0)
	expect.Equal(t, sure(safety.Read(t.Context(), h.host, safety.FiguresOf, period)), hostSaw, "the host learns nothing")
}
