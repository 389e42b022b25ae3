// Package waiting lists the people who are waiting for a volunteer, and says what a lead can do about each wish.
// [arrivals.Journey.AwaitedHelp] decides who is waiting.
//
// It also decides which requests for help are one outing ([OutingKeyOf]), and what its guests must be told ([OutingNews]).
package waiting

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// recentDays is how long something stays on Home after it falls due, so that an upgrade does not flood it.
const recentDays = 28

// Source lists who is waiting. The store is one.
type Source interface {
	WaitingForHelp(ctx context.Context, f Filter) (List, error)
}

// Filter chooses people. Zero is everyone for whom the user can find volunteers.
type Filter struct {
	Org    string
	Recent bool // only the people whom the user's task on Home counts
}

// List is the people who are waiting, the longest first.
type List struct {
	People     []Person
	Unreadable map[string]int // by trust: people whose answers or ticks cannot be opened here, and who may be waiting too
}

// Doubt says why the list may be incomplete, or is empty.
func (l List) Doubt() string {
	n := 0
	for _, atTrust := range l.Unreadable {
		n += atTrust
	}
	if n == 0 {
		return ""
	}
	return "This computer cannot read the answers or private steps of " + plural.Count(n, "person", "people") + ". They may be waiting for help."
}

// AnswerThem is the advice about an emailed request for help, because Settle does not answer it.
const AnswerThem = "Reply to say that you are looking for a volunteer, who will contact them."

// MakeContact asks a volunteer to keep that promise. It is empty for a buddy, who has a weekly task, and for other help.
func MakeContact(kind core.OfferKind) string {
	if kind == core.OfferMentor || kind == core.OfferCoach || kind == core.OfferHousing {
		return "Your colleague will expect you to get in touch and arrange your first meeting."
	}
	return ""
}

// Person is someone who is waiting. Queries share the Journey, so it must not be changed.
type Person struct {
	*arrivals.Journey
	Name    string
	Awaited []arrivals.WantedHelp // see [For]
}

// For returns the help that is among someone's gaps, with any pickup and emailed wishes. The earliest comes first.
func For(j *arrivals.Journey, gaps []command.Gap, now core.Instant) (all []arrivals.WantedHelp) {
	if core.LandedBy(j.Lands) < now { // saves wording what most people lack
		all = j.AwaitedHelp()
	} else {
		all = beforeLanding(j, gaps, now)
	}
	for _, m := range j.Messages {
		kind, asks := m.Topic.Help()
		listed := slices.ContainsFunc(all, func(h arrivals.WantedHelp) bool { return h.Kind == kind })
		if asks && !listed && !m.FollowedUp && !m.Matched {
			all = append(all, arrivals.WantedHelp{Kind: kind, Due: m.On})
		}
	}
	slices.SortStableFunc(all, func(x, y arrivals.WantedHelp) int { return cmp.Compare(x.Due, y.Due) })
	return all
}

func beforeLanding(j *arrivals.Journey, gaps []command.Gap, now core.Instant) (all []arrivals.WantedHelp) {
	gaps = slices.DeleteFunc(slices.Clone(gaps), func(g command.Gap) bool { return !g.OfPickup() })
	row := j.Lacks(gaps, now, 0)
	if wants := row.Missing(); slices.Contains(wants, arrivals.WantBuddy) || slices.Contains(wants, arrivals.WantHelp) {
		all = j.AwaitedHelp()
	}
	i := slices.IndexFunc(row.Lacks, func(l arrivals.Lack) bool { return l.Want == arrivals.WantPickup })
	if i < 0 {
		return all
	}
	pickup := arrivals.WantedHelp{Kind: core.OfferPickup, Due: j.Lands.Date()}
	if row.Lacks[i].Gap == nil {
		pickup.State = arrivals.HelpRequested
	}
	return append(all, pickup)
}

// Recent returns the help in one state that fell due, or lost its volunteer, in the last 4 weeks. A buddy counts for as
// long as the step to find one is due.
func Recent(j *arrivals.Journey, state arrivals.HelpState) []arrivals.WantedHelp {
	return slices.DeleteFunc(j.AwaitedHelp(), func(h arrivals.WantedHelp) bool {
		since := max(h.Due, h.Reopened)
		if !j.Leads || h.State != state || since > j.Today {
			return true
		}
		step := j.Step("buddy_named")
		isChased := h.Kind == core.OfferBuddy && step != nil && !step.Chased.IsZero()
		return since+recentDays <= j.Today && !isChased
	})
}

// RecentHeadline counts the people who need help that is [Recent].
func RecentHeadline(people int) string {
	return plural.Count(people, "person is", "people are") + " waiting for help that was due recently"
}

// Status returns the state of some awaited help in a few words.
func Status(h arrivals.WantedHelp) string {
	return [...]string{arrivals.HelpNeeded: "No volunteer", arrivals.HelpRequested: "Requested", arrivals.HelpSilent: "No contact"}[h.State]
}

// Detail says when some help is due, or asks about its silent volunteer.
func Detail(h arrivals.WantedHelp) string {
	if h.State == arrivals.HelpSilent {
		return "No contact has been recorded. Have they met?"
	}
	return "Due " + h.Due.Long()
}
