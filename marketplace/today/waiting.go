package today

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/feature/waiting"
	"settle.example/settle/marketplace"
)

const (
	taskWaitingForHelp marketplace.TaskKind = "waiting_for_help"
	taskHaveTheyMet    marketplace.TaskKind = "have_they_met"
)

// findAwaitedHelp counts the people who need a volunteer in one task, and asks about each volunteer who is silent.
func (r *reader) findAwaitedHelp() {
	people := 0
	var wanted []string
	for _, j := range slices.Concat(r.rows.Journeys, r.rows.Colleagues) {
		if !j.InCare {
			continue
		}
		needed := waiting.Recent(j.Journey, marketplace.HelpNeeded)
		people += min(len(needed), 1)
		for _, h := range needed {
			wanted = append(wanted, h.Label())
		}
		for _, h := range waiting.Recent(j.Journey, marketplace.HelpSilent) {
			r.askIfTheyMet(j.Journey, h)
		}
	}
	if people == 0 {
		return
	}
	slices.Sort(wanted)
	r.addWorded(task{kind: taskWaitingForHelp}, text{
		title:  waiting.RecentHeadline(people),
		detail: strings.Join(slices.Compact(wanted), " · "),
	})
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
