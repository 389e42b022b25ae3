package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

// unasked changes an address as 0.12.0 did when it guessed that this was a correction.
type unasked struct{ rooms.ChangeHome }

func (c unasked) Decide(v command.View) ([]core.Draft, error) {
	drafts, err := rooms.SayIfMoved{Command: c.ChangeHome}.Decide(v)
	for _, d := range drafts {
		if edited, ok := d.Fact.(*core.RecordEdited); ok {
			edited.Asked = false
		}
	}
	return drafts, err
}

// visited is a plan whose host has been approved.
type visited struct {
	*plan
	home core.ID
}

func newVisited(t *testing.T, sharesAddress bool) visited {
	p := visited{plan: newPlan(t)}
	p.home = sure(p.host.RoomDetail(t.Context(), p.room)).Facts.Home
	if sharesAddress {
		p.do(p.host, amend.SetContact{LeadsAnswer: core.SwitchOn})
	}
	p.do(p.host, unasked{p.change("Flat A, 12 Mill Lane")})
	p.do(p.founder, safety.Approve{People: []core.ID{p.person(p.host)}, Checks: safety.AllChecks})
	return p
}

func (p visited) change(address string) rooms.ChangeHome {
	return rooms.ChangeHome{Home: p.home, LodgerLimit: 2, Address: address}
}

const hasHostMoved = "Has Siân Rees moved since their home visit?"

func (p visited) isAsked() bool {
	return slices.ContainsFunc(sure(p.founder.Today(p.t.Context())).Tasks, func(t command.Task) bool { return t.Title == hasHostMoved })
}

func TestAnApproverIsAskedAboutAnAddressThatChangedWithoutAQuestion(t *testing.T) {
	for _, c := range []struct {
		changes       []string // "!" marks one that was answered
		hidden, asked bool
	}{
		{},
		{changes: []string{"Flat C, 12 Mill Lane"}, asked: true},
		{changes: []string{"Flat A, 21 Mill Lane"}, asked: true},
		{changes: []string{"Flat A, 12 Mill Lane, Guildford"}},
		{changes: []string{"Flat C, 12 Mill Lane", "Flat A, 12 Mill Ln"}},
		{changes: []string{"!Flat C, 12 Mill Lane"}},
		{changes: []string{"Flat A, 12 Mill Ln", "!Flat C, 12 Mill Lane"}},
		{changes: []string{"Flat C, 12 Mill Lane", "!Flat C, 12 Mill Ln"}, asked: true},
		{changes: []string{"Flat C, 12 Mill Lane"}, hidden: true, asked: true},
		{changes: []string{"Flat A, 12 Mill Lane"}, hidden: true},
		{changes: []string{"!Flat C, 12 Mill Lane"}, hidden: true},
	} {
		t.Run(strings.Join(c.changes, " then "), func(t *testing.T) {
			p := newVisited(t, !c.hidden)
			for _, text := range c.changes {
				if address, answered := strings.CutPrefix(text, "!"); answered {
					p.do(p.host, rooms.SayIfMoved{Command: p.change(address)})
				} else {
					p.do(p.host, unasked{p.change(address)})
				}
			}
			p.equal(p.isAsked(), c.asked)
		})
	}
}

func TestEitherAnswerAboutAChangedAddressEndsItsTaskAndKeepsTheBooking(t *testing.T) {
	for way, moved := range []bool{true, false} {
		p := newVisited(t, true)
		before := sure(p.founder.RoomDetail(t.Context(), p.room)).Clearance
		p.day(-20)
		p.do(p.host, unasked{p.change("Flat C, 12 Mill Lane")})
		p.do(p.founder, p.reads(p.founder, "from “Flat A, 12 Mill Lane” to “Flat C, 12 Mill Lane”")[way].Do)
		p.equal(p.isAsked(), false)
		p.equal(sure(p.founder.RoomDetail(t.Context(), p.room)).Clearance != before, moved)
		expect.Equal(t, p.stay(p.lead).State, core.StateConfirmed)
	}
}
