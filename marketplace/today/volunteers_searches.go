package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

const (
	taskFindVolunteer  core.TaskKind = "find_volunteer"
	taskTwoVolunteers  core.TaskKind = "two_volunteers"
	taskSeeReplacement core.TaskKind = "see_replacement"
	taskWantsToMove    core.TaskKind = "wants_to_move"
)

// findSearchTasks tells leads what asking in turn cannot settle. Coordinators see every trust's searches that ran out.
// It runs after findGapTasks, whose task for a missing pickup it extends.
func (r *reader) findSearchTasks() {
	for _, s := range r.rows.Searches {
		t := task{kind: taskFindVolunteer, about: s.Arrival, arrival: s.Arrival, due: s.Kind.Latest(s.At)}
		t.anyTime = t.due != s.At
		help, asking := helpPhrase(s.Kind, s.Name), s.State == bookings.CallAsking
		words := text{title: "A volunteer is needed to " + help, detail: s.Words, ways: searchWays(&s)}
		switch {
		case s.State == bookings.CallRanOut || s.Stalled:
		case !r.responsibleFor(s.Org):
			continue
		case asking && !s.At.IsZero() && s.At <= r.now+UnansweredDays*day:
			words.title = "Nobody has agreed to " + help + " yet"
		case asking && s.Replacing:
			t.kind, t.due, words.title, words.ways = taskSeeReplacement, 0, "Settle is finding a new volunteer for "+s.Name, nil
		case s.AcceptedTwice() && s.Kind != core.OfferPickup: // two drivers are a gap
			t.kind, words.title, words.ways = taskTwoVolunteers, "2 volunteers have agreed to "+help, nil
			for _, answer := range s.Open {
				cancel := volunteers.TakeBackPairing{Pairing: answer.Pairing, Reason: core.ReasonPlansChanged}
				words.ways = append(words.ways, command.Way{Label: "Cancel " + answer.Name + "’s help", Do: cancel})
			}
		default:
			continue
		}
		if s.Kind != core.OfferPickup || !r.extendPickupTask(&s) {
			r.addWorded(t, words)
		}
	}
}

func searchWays(s *match.Search) []command.Way {
	find := command.Way{Label: "Find a volunteer", Do: match.AskInTurn{Requests: []match.Request{{Need: s.Need}}}, Open: true}
	if s.Kind == core.OfferPickup {
		return []command.Way{find, {Label: "Mark as arranged", Do: arrivals.Arrange{Arrival: s.Arrival, Gap: core.GapPickup}}}
	}
	return []command.Way{find, {Label: "Stop looking", Do: match.StopSearch{Arrival: s.Arrival, Kind: s.Kind}}}
}

func (r *reader) extendPickupTask(s *match.Search) bool {
	i := slices.IndexFunc(r.tasks, func(t task) bool { return t.arrival == s.Arrival && t.kind == command.TaskMeetArrival })
	if i >= 0 {
		before := r.tasks[i].words
		r.tasks[i].words = func() text {
			t := before()
			t.also = sentences(t.also, s.Words)
			return t
		}
	}
	return i >= 0
}

func (r *reader) findWishesToMove() {
	for _, w := range r.rows.WishesToMove {
		r.addWorded(task{kind: taskWantsToMove, about: w.Arrival, arrival: w.Arrival, urgent: true}, text{
			title: r.GuestName(w.Pairing, w.Arrival) + " wants to move to another room",
			detail: fmt.Sprintf("They told %s on %s. Their host has not been told. "+
				"Speak to the guest in private before you do anything else.",
				cmp.Or(r.PersonName(w.Volunteer), "their volunteer"), w.On.Long()),
			ways: []command.Way{
				arrivals.SeeJourney(w.Arrival),
				{Label: "Mark as followed up", Do: volunteers.NoteWishToMove{Pairing: w.Pairing, Settled: true}},
			},
		})
	}
}
