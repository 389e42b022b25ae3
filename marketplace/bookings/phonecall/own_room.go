package phonecall

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// OwnRoomWaits explains why a room is not booked straight away.
const OwnRoomWaits = "Another computer manages the calendar, and must check that the nights are still available. " +
	"When this computer gets the answer, Settle will confirm the booking or give you a task on the Home page."

// OwnRoomChanges explains what happens to a change of dates or rent.
const OwnRoomChanges = "This room belongs to the trust, so nobody else needs to agree. " +
	"If another computer manages the calendar, the change will apply once that computer has checked it."

// CohortPlan is the commands that carry out a proposal, one for each of its calls.
type CohortPlan struct {
	cohort.Tally
	Commands []command.Command
	Own      int // how many of them book a room

	toCheck, booked, waiting int
}

// OwnRoomsAmong returns the positions in [cohort.Proposal.Calls] of the rooms that belong to their guests' trusts.
func OwnRoomsAmong(p *cohort.Proposal) (positions []int) {
	position := 0
	for _, line := range p.Lines {
		for _, stay := range line.Stays {
			if stay.Room.Facts.BelongsTo(line.People[0].Org) {
				positions = append(positions, position)
			}
			position++
		}
	}
	return positions
}

// PlanCohort books each own room, unless a lead who confirms many bookings would have to choose that one separately.
func PlanCohort(ctx context.Context, source caution.Source, p *cohort.Proposal) (*CohortPlan, error) {
	plan := &CohortPlan{Commands: p.Calls()}
	return plan, source.WithView(ctx, func(v command.View) error {
		for _, i := range OwnRoomsAmong(p) {
			call := plan.Commands[i].(bookings.CallHosts)
			book := bookings.BookOwnRoom{Room: call.Rooms[0], Request: call}
			cautions, refusal := caution.Before(v, book)
			if refusal != nil || len(cautions.Sentences(caution.Acknowledge)) > 0 {
				plan.toCheck++
				continue
			}
			plan.Commands[i] = book
			plan.Own++
		}
		return nil
	})
}

// Command returns the plan as one batch, which counts what it does.
func (p *CohortPlan) Command() command.Batch {
	batch := p.Batch(p.Commands)
	tally := batch.Each
	batch.Each = func(i int, drafts []core.Draft, err error) {
		tally(i, drafts, err)
		if i == 0 { // a transaction may be tried again
			p.booked, p.waiting = 0, 0
		}
		switch {
		case slices.ContainsFunc(drafts, isFact[*core.BookingConfirmed]):
			p.booked++
		case slices.ContainsFunc(drafts, isFact[*core.BookingConsented]):
			p.waiting++
		}
	}
	return batch
}

func isFact[F core.Fact](d core.Draft) bool {
	_, ok := d.Fact.(F)
	return ok
}

// Outcome says what the command did. The noun and verb are for requests, as in [cohort.Tally.Words].
func (p *CohortPlan) Outcome(noun, verb string) string {
	var said []string
	if p.booked > 0 {
		said = append(said, plural.Of(p.booked, "room")+" booked.")
	}
	if p.waiting > 0 {
		said = append(said, plural.Count(p.waiting, "room is", "rooms are")+" not booked yet.", OwnRoomWaits)
	}
	requests := p.Tally
	requests.Done -= p.booked + p.waiting
	if requests.Done+len(requests.Refused) > 0 || len(said) == 0 {
		said = append(said, requests.Words(noun, verb))
	}
	return strings.TrimSpace(strings.Join(said, " ") + " " + p.ToCheck())
}

// ToCheck says how many own rooms are only requested. It may be empty.
func (p *CohortPlan) ToCheck() string {
	if p.toCheck == 0 {
		return ""
	}
	return "For " + plural.Of(p.toCheck, "stay") + " in the trust’s own rooms, you need to check a warning before you accept and confirm."
}
