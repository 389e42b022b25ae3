// Package waiting lists the people who are waiting for a volunteer, and says what a lead can do about each wish.
// [marketplace.Journey.AwaitedHelp] decides who is waiting.
package waiting

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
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
func MakeContact(kind marketplace.OfferKind) string {
	if kind == marketplace.OfferMentor || kind == marketplace.OfferCoach || kind == marketplace.OfferHousing {
		return "Your colleague will expect you to get in touch and arrange your first meeting."
	}
	return ""
}

// Person is someone who is waiting. Queries share the Journey, so it must not be changed.
type Person struct {
	*marketplace.Journey
	Name    string
	Awaited []marketplace.WantedHelp // see [For]
}

// For returns the help that is among someone's gaps, with any pickup and emailed wishes. The earliest comes first.
func For(j *marketplace.Journey, gaps []marketplace.Gap, now marketplace.Instant) (all []marketplace.WantedHelp) {
	if marketplace.LandedBy(j.Lands) < now { // saves wording what most people lack
		all = j.AwaitedHelp()
	} else {
		all = beforeLanding(j, gaps, now)
	}
	for _, m := range j.Messages {
		kind, asks := m.Topic.Help()
		listed := slices.ContainsFunc(all, func(h marketplace.WantedHelp) bool { return h.Kind == kind })
		if asks && !listed && !m.FollowedUp && !m.Matched {
			all = append(all, marketplace.WantedHelp{Kind: kind, Due: m.On})
		}
	}
	slices.SortStableFunc(all, func(x, y marketplace.WantedHelp) int { return cmp.Compare(x.Due, y.Due) })
	return all
}

func beforeLanding(j *marketplace.Journey, gaps []marketplace.Gap, now marketplace.Instant) (all []marketplace.WantedHelp) {
	gaps = slices.DeleteFunc(slices.Clone(gaps), func(g marketplace.Gap) bool { return !g.OfPickup() })
	row := j.Lacks(gaps, now, 0)
	if wants := row.Missing(); slices.Contains(wants, marketplace.WantBuddy) || slices.Contains(wants, marketplace.WantHelp) {
		all = j.AwaitedHelp()
	}
	i := slices.IndexFunc(row.Lacks, func(l marketplace.Lack) bool { return l.Want == marketplace.WantPickup })
	if i < 0 {
		return all
	}
	pickup := marketplace.WantedHelp{Kind: marketplace.OfferPickup, Due: j.Lands.Date()}
	if row.Lacks[i].Gap == nil {
		pickup.State = marketplace.HelpRequested
	}
	return append(all, pickup)
}

// Recent returns the help in one state that fell due, or lost its volunteer, in the last 4 weeks. A buddy counts for as
// long as the step to find one is due.
func Recent(j *marketplace.Journey, state marketplace.HelpState) []marketplace.WantedHelp {
	return slices.DeleteFunc(j.AwaitedHelp(), func(h marketplace.WantedHelp) bool {
		since := max(h.Due, h.Reopened)
		if !j.Leads || h.State != state || since > j.Today {
			return true
		}
		step := j.Step("buddy_named")
		isChased := h.Kind == marketplace.OfferBuddy && step != nil && !step.Chased.IsZero()
		return since+recentDays <= j.Today && !isChased
	})
}

// RecentHeadline counts the people who need help that is [Recent].
func RecentHeadline(people int) string {
	return plural.Count(people, "person is", "people are") + " waiting for help that was due recently"
}

// Status returns the state of some awaited help in a few words.
func Status(h marketplace.WantedHelp) string {
	return [...]string{marketplace.HelpNeeded: "No volunteer", marketplace.HelpRequested: "Requested", marketplace.HelpSilent: "No contact"}[h.State]
}

// Detail says when some help is due, or asks about its silent volunteer.
func Detail(h marketplace.WantedHelp) string {
	if h.State == marketplace.HelpSilent {
		return "No contact has been recorded. Have they met?"
	}
	return "Due " + h.Due.Long()
}
