package safety_test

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
	"settle.example/settle/marketplace/sqlite/storetest"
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
	*storetest.Plan
	home core.ID
}

func newVisited(t *testing.T, sharesAddress bool) visited {
	p := visited{Plan: storetest.NewPlan(t)}
	p.home = storetest.Must(p.Host.RoomDetail(t.Context(), p.Room)).Facts.Home
	if sharesAddress {
		p.Do(p.Host, amend.SetContact{LeadsAnswer: core.SwitchOn})
	}
	p.Do(p.Host, unasked{p.change("Flat A, 12 Mill Lane")})
	p.Do(p.Founder, safety.Approve{People: []core.ID{p.Person(p.Host)}, Checks: safety.AllChecks})
	return p
}

func (p visited) change(address string) rooms.ChangeHome {
	return rooms.ChangeHome{Home: p.home, LodgerLimit: 2, Address: address}
}

const hasHostMoved = "Has Siân Rees moved since their home visit?"

func (p visited) isAsked() bool {
	return slices.ContainsFunc(storetest.Must(p.Founder.Today(p.T.Context())).Tasks, func(t command.Task) bool { return t.Title == hasHostMoved })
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
					p.Do(p.Host, rooms.SayIfMoved{Command: p.change(address)})
				} else {
					p.Do(p.Host, unasked{p.change(address)})
				}
			}
			p.Equal(p.isAsked(), c.asked)
		})
	}
}

func TestEitherAnswerAboutAChangedAddressEndsItsTaskAndKeepsTheBooking(t *testing.T) {
	for way, moved := range []bool{true, false} {
		p := newVisited(t, true)
		before := storetest.Must(p.Founder.RoomDetail(t.Context(), p.Room)).Clearance
		p.SetDay(-20)
		p.Do(p.Host, unasked{p.change("Flat C, 12 Mill Lane")})
		p.Do(p.Founder, p.WantTask(p.Founder, "from “Flat A, 12 Mill Lane” to “Flat C, 12 Mill Lane”")[way].Do)
		p.Equal(p.isAsked(), false)
		p.Equal(storetest.Must(p.Founder.RoomDetail(t.Context(), p.Room)).Clearance != before, moved)
		expect.Equal(t, p.Stay(p.Lead).State, core.StateConfirmed)
	}
}
