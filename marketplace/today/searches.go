package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/match"
)

const (
	taskFindVolunteer  marketplace.TaskKind = "find_volunteer"
	taskTwoVolunteers  marketplace.TaskKind = "two_volunteers"
	taskSeeReplacement marketplace.TaskKind = "see_replacement"
	taskWantsToMove    marketplace.TaskKind = "wants_to_move"
)

// findSearchTasks tells leads what asking in turn cannot settle. Coordinators see every trust's searches that ran out.
// It runs after findGapTasks, whose task for a missing pickup it extends.
func (r *reader) findSearchTasks() {
	for _, s := range r.rows.Searches {
		t := task{kind: taskFindVolunteer, about: s.Arrival, arrival: s.Arrival, due: s.Kind.Latest(s.At)}
		t.anyTime = t.due != s.At
		help, asking := helpPhrase(s.Kind, s.Name), s.State == marketplace.CallAsking
		words := text{title: "A volunteer is needed to " + help, detail: s.Words, ways: searchWays(&s)}
		switch {
		case s.State == marketplace.CallRanOut || s.Stalled:
		case !r.responsibleFor(s.Org):
			continue
		case asking && !s.At.IsZero() && s.At <= r.now+taskrows.UnansweredDays*day:
			words.title = "Nobody has agreed to " + help + " yet"
		case asking && s.Replacing:
			t.kind, t.due, words.title, words.ways = taskSeeReplacement, 0, "Settle is finding a new volunteer for "+s.Name, nil
		case s.AcceptedTwice() && s.Kind != marketplace.OfferPickup: // two drivers are a gap
			t.kind, words.title, words.ways = taskTwoVolunteers, "2 volunteers have agreed to "+help, nil
			for _, answer := range s.Open {
				cancel := marketplace.TakeBackPairing{Pairing: answer.Pairing, Reason: marketplace.ReasonPlansChanged}
				words.ways = append(words.ways, marketplace.Way{Label: "Cancel " + answer.Name + "’s help", Do: cancel})
			}
		default:
			continue
		}
		if s.Kind != marketplace.OfferPickup || !r.extendPickupTask(&s) {
			r.addWorded(t, words)
		}
	}
}

func searchWays(s *match.Search) []marketplace.Way {
	find := marketplace.Way{Label: "Find a volunteer", Do: match.AskInTurn{Requests: []match.Request{{Need: s.Need}}}, Open: true}
	if s.Kind == marketplace.OfferPickup {
		return []marketplace.Way{find, {Label: "Mark as arranged", Do: marketplace.Arrange{Arrival: s.Arrival, Gap: marketplace.GapPickup}}}
	}
	return []marketplace.Way{find, {Label: "Stop looking", Do: match.StopSearch{Arrival: s.Arrival, Kind: s.Kind}}}
}

func (r *reader) extendPickupTask(s *match.Search) bool {
	i := slices.IndexFunc(r.tasks, func(t task) bool { return t.arrival == s.Arrival && t.kind == marketplace.TaskMeetArrival })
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
			ways: []marketplace.Way{
				marketplace.SeeJourney(w.Arrival),
				{Label: "Mark as followed up", Do: marketplace.NoteWishToMove{Pairing: w.Pairing, Settled: true}},
			},
		})
	}
}
