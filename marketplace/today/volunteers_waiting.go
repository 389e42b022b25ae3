package today

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/waiting"
)

const (
	taskWaitingForHelp core.TaskKind = "waiting_for_help"
	taskHaveTheyMet    core.TaskKind = "have_they_met"
)

// findAwaitedHelp gives the people who need a volunteer one task, and asks about each volunteer who is silent.
func (r *reader) findAwaitedHelp() {
	var people []waiting.Person
	for _, j := range slices.Concat(r.rows.Journeys, r.rows.Colleagues) {
		if !j.InCare {
			continue
		}
		if needed := waiting.Recent(j.Journey, arrivals.HelpNeeded); len(needed) > 0 {
			people = append(people, waiting.Person{Journey: j.Journey, Awaited: needed})
		}
		for _, h := range waiting.Recent(j.Journey, arrivals.HelpSilent) {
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
func isCountedWish(j *arrivals.Journey, s *arrivals.PlannedStep) bool {
	isBuddy := func(h arrivals.WantedHelp) bool { return h.Kind == core.OfferBuddy }
	return s.Key == stepBuddy && slices.ContainsFunc(waiting.Recent(j, arrivals.HelpNeeded), isBuddy)
}

func (r *reader) askIfTheyMet(j *arrivals.Journey, h arrivals.WantedHelp) {
	r.add(task{kind: taskHaveTheyMet, about: h.Pairing, arrival: j.Arrival}, func() text {
		guest, volunteer := r.ArrivalName(j.Arrival), r.nameOf(h.Volunteer)
		return text{
			title:  fmt.Sprintf("Have %s and %s met?", guest, volunteer),
			detail: fmt.Sprintf("%s agreed to %s, but no contact has been recorded.", volunteer, helpPhrase(h.Kind, guest)),
			ways:   waiting.Ways(j, h),
		}
	})
}

// findNamedHelpers asks for the next step towards matching each buddy or mentor whom a lead has named.
func (r *reader) findNamedHelpers() {
	toAdd := map[string]bool{}
	for _, h := range r.rows.Named {
		t := task{kind: taskAddVolunteer, about: h.Guest}
		switch {
		case h.IsDoubtful():
			t.kind = taskReplaceVolunteer
		case h.FromTracker, toAdd[h.Words()]:
			continue
		case h.Member.IsZero():
			toAdd[h.Words()] = true // once, however many guests they help
		case !slices.Contains(r.affairs.Orgs, h.Org): // the guest's own leads do the rest
			continue
		}
		r.add(t, func() (w text) {
			w.title, w.ways = h.Next(r.me)
			w.detail = fmt.Sprintf("They have been named as %s’s %s (%s).", r.ArrivalName(h.Guest), h.Role(), cmp.Or(h.Phone, "no number"))
			if h.IsDoubtful() {
				w.also, w.why = r.notToldWords(h.Role()), strings.Join(h.Alike, " ")
			}
			return w
		})
	}
}
