package today

import (
	"fmt"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	taskMovedIn       core.TaskKind = "moved_to_your_trust"
	taskMoveWaiting   core.TaskKind = "move_waiting"
	taskExpectedTwice core.TaskKind = "expected_at_two_trusts"
)

func (r *reader) findMoveTasks() {
	for _, id := range r.rows.Moved {
		switch a, err := r.View().Arrival(id); {
		case err != nil:
		case a.MovingTo == "":
			r.add(task{kind: taskMovedIn, about: id, arrival: id}, func() text { return r.movedInText(a) })
		case r.mayActFor(a.Facts.Org) || r.responsibleFor(a.MovingTo):
			r.add(task{kind: taskMoveWaiting, about: id, arrival: id}, func() text { return r.moveWaitingText(a) })
		}
	}
	for _, pair := range r.rows.ExpectedTwice {
		r.add(task{kind: taskExpectedTwice, about: pair[1], arrival: pair[1]}, func() text {
			one, other := r.ArrivalRow(pair[0]), r.ArrivalRow(pair[1])
			if one.Org == other.Org {
				return text{
					title: one.Name + " may have been added twice",
					detail: "The 2 records have the same name and arrival time. If this is one person, merge them before " +
						"you find a bed. Otherwise, give each record its own reference.",
					ways: []command.Way{
						{Label: "Merge records", Do: amend.SamePerson{Arrival: pair[0], Other: pair[1]}},
						arrivals.SeeJourney(pair[1]),
					},
				}
			}
			return text{
				title: fmt.Sprintf("%s may be expected at both %s and %s", one.Name, r.OrgName(one.Org), r.OrgName(other.Org)),
				detail: "The 2 records have the same name and arrival time. Check with both trusts. " +
					"If this is one person, merge the records or close the one that is not needed.",
			}
		})
	}
}

func (r *reader) movedInText(a *core.Arrival) text {
	row, from := r.ArrivalRow(a.ID), r.OrgName(a.Former[len(a.Former)-1].Org)
	t := text{
		title:  fmt.Sprintf("%s has moved to %s from %s", row.Name, r.OrgName(row.Org), from),
		detail: "Check their workplace and choose their team.",
		ways: []command.Way{
			{Label: "Choose a lead", Do: arrivals.NameTeam{Arrival: a.ID, Role: core.TeamLead}, Open: true},
			arrivals.SeeJourney(a.ID),
		},
	}
	if !row.Booking.IsZero() || row.HasPickup || row.HasBuddy {
		t.detail += " Their bookings and matches continue. To change one, ask the trust that arranged it or a coordinator."
	}
	if room, b := r.Booking(row.Booking); b != nil && r.wouldAccept(bookings.TakeOverWay(b, room.ID, r.today).Do) {
		t.detail += " If your trust is responsible for the rest of their stay, take over the booking."
		t.ways = append(t.ways, bookings.TakeOverWay(b, room.ID, r.today))
	}
	if a.AwaitsSharing() {
		t.detail += " A lead at " + from + " can share their earlier answers and private steps, if they agree."
	}
	return t
}

func (r *reader) moveWaitingText(a *core.Arrival) text {
	from, to := r.OrgName(a.Facts.Org), r.OrgName(a.MovingTo)
	t := text{title: fmt.Sprintf("%s is moving from %s to %s", r.ArrivalName(a.ID), from, to)}
	const finishes = "The move will finish when a coordinator’s computer receives it. "
	switch {
	case r.me.Roles.Has(core.RoleCoordinator):
		t.detail = "This computer could not finish the move automatically. Check that it is up to date."
		t.ways = []command.Way{{Label: "Finish the move", Do: arrivals.MoveAsked(a)}}
	case r.responsibleFor(a.MovingTo):
		t.detail = finishes + "You will then see their name and details. Do not add them again."
	default:
		t.detail = finishes + "Until then, you are responsible for them. If it is urgent, " +
			r.advice("ask a coordinator to open Settle.", "swap transfer files with a coordinator.")
		t.ways = []command.Way{{Label: "Cancel the move", Do: arrivals.MoveArrival{Arrival: a.ID, Org: a.Facts.Org}}}
	}
	return t
}
