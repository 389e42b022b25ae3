package match

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Search is how far the search for one volunteer has got.
type Search struct {
	Need
	Name, Org string
	Lands     core.Instant // zero for a colleague who already lives here
	State     bookings.CallState
	Words     string   // what has happened, and what happens next
	Open      []Answer // the volunteers who have accepted or, while none has, those who still can
	Replacing bool     // a volunteer has stopped
	Stalled   bool     // the next request is overdue, because no computer that could send it has been on
}

// Answer is a volunteer's part in a search.
type Answer struct {
	Pairing   core.ID
	Name      string
	MayAnswer bool // the user can record their answer
	Consented bool // they have accepted on a computer that does not keep their offer
}

// AcceptedTwice reports whether the lead has to thank a volunteer who is not needed.
func (s *Search) AcceptedTwice() bool { return s.State == bookings.CallAccepted && len(s.Open) > 1 }

// Searches describes the latest search for each need of some people or, if nil, of everyone with a recent one. It leaves
// out people whom the user does not look after.
func Searches(v command.View, people []core.ID) ([]Search, error) {
	return withRoster(v, func(r *roster) (all []Search, _ error) {
		if people == nil {
			people = r.listed(r.index.Searching())
		}
		for _, id := range people {
			if a, err := r.Arrival(id); r.succeeded(err) && !a.Closed && r.mayActFor(a.Facts.Org) {
				all = append(all, r.searchesOf(a)...)
			}
		}
		slices.SortStableFunc(all, func(a, b Search) int { return cmp.Compare(a.Lands, b.Lands) })
		return all, nil
	})
}

func (r *roster) searchesOf(a *core.Arrival) (all []Search) {
	vacancies := r.vacanciesOf(a)
	for _, kind := range core.OfferKinds() {
		if i := slices.IndexFunc(vacancies, func(v vacancy) bool { return v.kind == kind }); i >= 0 {
			all = append(all, r.describeVacancy(vacancies[i]))
		} else if call := lastCall(a, kind); call != nil {
			all = append(all, r.describeSearch(r.searchOf(a, call)))
		}
	}
	return all
}

func (s *seeker) asSearch(state bookings.CallState) Search {
	out := Search{Need: Need{s.ID, s.kind, s.at}, Name: s.name, Org: s.Facts.Org, State: state}
	if !s.Resident {
		out.Lands = s.Facts.At
	}
	return out
}

func (r *roster) hasStopped(p pairing) string {
	return r.personName(p.offer.Facts.Volunteer) + " can no longer help."
}

func (r *roster) describeVacancy(gone vacancy) Search {
	out := gone.asSearch(bookings.CallRanOut)
	why, _ := r.explainShortage(gone.seeker)
	out.Replacing, out.Words = true, r.hasStopped(gone.left)+" "+cmp.Or(why, gone.whyLeadChooses(), "Another volunteer is available but has not been asked yet")+"."
	return out
}

func (r *roster) describeSearch(s *search) Search {
	out := s.asSearch(s.state)
	var words []string
	for _, p := range s.pairings {
		if slices.Contains(s.call.Facts.With, p.ID) {
			out.Replacing, words = true, append(words, r.hasStopped(p))
		}
	}
	open := r.inState(s.seeker, core.PairingAccepted)
	if s.state != bookings.CallAccepted {
		open = r.inState(s.seeker, core.PairingAsked)
		for _, x := range s.requests {
			words = append(words, r.describeRequest(s, x))
		}
	}
	for _, p := range open {
		may, err := volunteers.MayAnswer(r.View, p.offer)
		out.Open = append(out.Open, Answer{p.ID, r.personName(p.offer.Facts.Volunteer), r.succeeded(err) && may, !p.ConsentAt.IsZero()})
	}
	out.Stalled = s.isStalled()
	words = append(words, r.describeNextStep(s, out.Open))
	out.Words = strings.Join(slices.Compact(slices.DeleteFunc(words, func(w string) bool { return w == "" })), " ")
	return out
}

func (s *search) isStalled() bool { return s.next != nil && s.now > max(s.since, s.turnEnds)+2*recheck }

func (r *roster) describeRequest(s *search, x request) string {
	name := r.personName(x.offer.Facts.Volunteer)
	switch state, event := x.StateAt(r.now), cmp.Or(x.drop, x.event); {
	case s.isOutdated(x.pairing) && state == core.PairingAccepted:
		return name + " accepted, but the flight has changed since then."
	case event == core.TurnTaken:
		return name + " is no longer available."
	case event != core.TurnAsked || s.isOutdated(x.pairing):
		return ""
	case state == core.PairingDeclined:
		return name + " declined."
	case state == core.PairingExpired:
		return name + " did not answer."
	case state == core.PairingNotDone:
		return name + " accepted, but the arrangement did not go ahead."
	case x.TakenBackBy == core.SideGuest:
		return "The request to " + name + " was withdrawn."
	case state != core.PairingAsked:
		return r.hasStopped(x.pairing)
	case !x.ConsentAt.IsZero():
		return name + " has accepted. If they still have space, this will be confirmed when the computer that manages their " +
			"offer connects. You do not need to do anything."
	case s.turnEndOf(x) <= r.now:
		return name + " has not answered, but can still accept."
	}
	return fmt.Sprintf("%s has until %s to answer.", name, s.turnEndOf(x))
}

func (r *roster) describeNextStep(s *search, open []Answer) string {
	switch accepted := s.state == bookings.CallAccepted; {
	case accepted && len(open) == 0:
		return "The volunteer has finished helping."
	case accepted && len(open) == 1:
		return open[0].Name + " has accepted."
	case accepted:
		return fmt.Sprintf("%s and %s have both accepted. Tell one of them that their help is not needed.", open[0].Name, open[1].Name)
	case s.state == bookings.CallStopped:
		return cmp.Or(s.whyNotNeeded(), "Nobody else will be asked") + "."
	case s.needsNewTime():
		return s.whyNotNeeded() + ". Choose a new time."
	case s.isStalled() && r.whyNotAskable(s.seeker) != "":
		return r.whyNotAskable(s.seeker) + "."
	case s.wishIsNew:
		return s.whyLeadChooses() + "."
	case s.next != nil:
		return s.next.by.name + " will be asked next."
	case s.state == bookings.CallAsking:
		return "Nobody else on the list is available."
	}
	why, _ := r.explainShortage(s.seeker)
	return cmp.Or(why, "There are no more volunteers on the list, but others are available") + "."
}
