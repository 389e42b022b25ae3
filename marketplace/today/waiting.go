package today

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

const (
	taskWaitingForHelp marketplace.TaskKind = "waiting_for_help"
	taskHaveTheyMet    marketplace.TaskKind = "have_they_met"
)

// findAwaitedHelp gives the people who need a volunteer one task, and asks about each volunteer who is silent.
func (r *reader) findAwaitedHelp() {
	var people []waiting.Person
	for _, j := range slices.Concat(r.rows.Journeys, r.rows.Colleagues) {
		if !j.InCare {
			continue
		}
		if needed := waiting.Recent(j.Journey, marketplace.HelpNeeded); len(needed) > 0 {
			people = append(people, waiting.Person{Journey: j.Journey, Awaited: needed})
		}
		for _, h := range waiting.Recent(j.Journey, marketplace.HelpSilent) {
			r.askIfTheyMet(j.Journey, h)
		}
	}
	if len(people) > mostNamed {
		r.addWorded(task{kind: taskWaitingForHelp}, countWaiting(people))
	} else if len(people) > 0 {
		r.add(task{kind: taskWaitingForHelp}, func() text { return r.nameWaiting(people) })
	}
}

func countWaiting(people []waiting.Person) text {
	var wanted []string
	for _, p := range people {
		for _, h := range p.Awaited {
			wanted = append(wanted, h.Label())
		}
	}
	slices.Sort(wanted)
	return text{title: waiting.RecentHeadline(len(people)), detail: strings.Join(slices.Compact(wanted), " · ")}
}

func (r *reader) nameWaiting(people []waiting.Person) (t text) {
	var names []string
	for _, p := range people {
		var wanted []string
		for _, h := range p.Awaited {
			phrase := helpPhrase(h.Kind, "them")
			if h.OrCoach {
				phrase = "mentor or coach them"
			}
			wanted = append(wanted, phrase)
		}
		name := r.ArrivalName(p.Arrival)
		names = append(names, name)
		t.detail = sentences(t.detail, name+" needs someone to "+plural.And(wanted)+".")
	}
	t.title = names[0] + " is waiting for a volunteer"
	if len(names) > 1 {
		t.title = plural.And(names) + " are waiting for volunteers"
	}
	return t
}

// isCountedWish reports whether a step only repeats that someone is waiting for a buddy.
func isCountedWish(j *marketplace.Journey, s *marketplace.PlannedStep) bool {
	isBuddy := func(h marketplace.WantedHelp) bool { return h.Kind == marketplace.OfferBuddy }
	return s.Key == stepBuddy && slices.ContainsFunc(waiting.Recent(j, marketplace.HelpNeeded), isBuddy)
}

func (r *reader) askIfTheyMet(j *marketplace.Journey, h marketplace.WantedHelp) {
	r.add(task{kind: taskHaveTheyMet, about: h.Pairing, arrival: j.Arrival}, func() text {
		guest, volunteer := r.ArrivalName(j.Arrival), r.nameOf(h.Volunteer)
		return text{
			title:  fmt.Sprintf("Have %s and %s met?", guest, volunteer),
			detail: fmt.Sprintf("%s agreed to %s, but no contact has been recorded.", volunteer, helpPhrase(h.Kind, guest)),
			ways:   waiting.Ways(j, h),
		}
	})
}
