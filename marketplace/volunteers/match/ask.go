package match

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/volunteers"
)

// openFor is how long after the landing, or the request, a late answer about ongoing help still counts.
const openFor = 28 * day

// Request is a need with the volunteers to ask.
type Request struct {
	Need
	Offers []core.ID // in order, up to [core.MaxCallList]; if empty, the best
	Note   string    // for each of them
}

// AskInTurn asks the first available volunteer of each request, and keeps the others in reserve.
type AskInTurn struct {
	Requests []Request
	// Each, if set, gets each request's pairing or refusal, and refused requests are skipped. Otherwise one fails them all.
	Each func(i int, pairing core.ID, err error)
}

// SetsDeadline marks the command for [computer.ClockOff.Endangers].
func (AskInTurn) SetsDeadline() {}

// Decide implements [command.Command].
func (c AskInTurn) Decide(v command.View) ([]core.Draft, error) {
	return withRoster(v, func(r *roster) ([]core.Draft, error) {
		w := writer{roster: r}
		for i, request := range c.Requests {
			id, err := w.begin(request)
			if !r.succeeded(err) && c.Each == nil {
				return nil, err
			}
			if c.Each != nil {
				c.Each(i, id, err)
			}
		}
		return w.drafts, nil
	})
}

func checkTime(kind core.OfferKind, at core.Instant) error {
	if kind.OneOff() && kind != core.OfferPickup && !at.Valid() {
		return core.Errorf(core.Invalid, "Enter the date and time when this help is needed.").On("at")
	}
	return nil
}

// whyCovered is empty unless a volunteer has accepted or is being asked.
func (r *roster) whyCovered(s *seeker) string {
	isConfidential := func(p pairing) bool { return r.isConfidential(p.offer) }
	if accepted := slices.DeleteFunc(r.inState(s, core.PairingAccepted), isConfidential); len(accepted) > 0 {
		return r.personName(accepted[0].offer.Facts.Volunteer) + " has already accepted"
	}
	asking := slices.ContainsFunc(r.inState(s, core.PairingAsked), func(p pairing) bool { return !s.wasCalled(p) })
	if call := lastCall(s.Arrival, s.kind); asking || call != nil && !call.Ended && r.searchOf(s.Arrival, call).state == bookings.CallAsking {
		return "A volunteer has already been asked"
	}
	return ""
}

func (r *roster) whyNotNow(s *seeker) string {
	return cmp.Or(s.whyNotNeeded(), r.whyCovered(s), r.whyNotAskable(s))
}

// writer gathers the drafts of one command. The roster counts their requests, so later ones respect earlier ones.
type writer struct {
	*roster
	drafts []core.Draft
}

func (w *writer) begin(request Request, replaces ...core.ID) (none core.ID, _ error) {
	s, err := w.seekerFor(request.Need)
	if err = cmp.Or(err, checkTime(request.Kind, request.At)); err != nil {
		return none, err
	}
	refuse := func(why string) error {
		return core.Errorf(core.Refused, "No request was sent for %s. %s.", s.name, why)
	}
	if why := w.whyNotNow(s); why != "" {
		return none, refuse(why)
	}
	offers, err := w.listOffers(s, request.Offers)
	if err != nil {
		return none, err
	}
	first := slices.IndexFunc(offers, func(o *offer) bool { return s.obstacleTo(o) == volunteers.None })
	switch {
	case len(offers) == 0:
		why, _ := w.explainShortage(s)
		return none, refuse(why)
	case len(request.Offers) == 0 && s.wish != "":
		return none, refuse(s.whyLeadChooses())
	case first < 0:
		return none, refuse(w.explainObstacle(s, offers[0]))
	}
	before := len(w.drafts)
	call := core.Call{Ref: w.Next(before), Facts: core.ArrivalCall{
		Arrival: s.ID, Help: s.kind.String(), Hours: command.TurnHours(s.begins, w.today), With: replaces,
	}}
	for _, o := range offers {
		call.Facts.List = append(call.Facts.List, o.ID)
	}
	w.drafts = append(w.drafts, core.Draft{Fact: &call.Facts})
	id, err := w.ask(s, &call, offers[first], request.Note)
	if err != nil {
		w.drafts = w.drafts[:before]
	}
	return id, err
}

func (r *roster) listOffers(s *seeker, ids []core.ID) (all []*offer, _ error) {
	if len(ids) > core.MaxCallList {
		return nil, core.Errorf(core.Invalid, "Select up to %d volunteers.", core.MaxCallList).On("offers")
	}
	if len(ids) == 0 {
		for _, o := range onePerVolunteer(r.rankOptions(s), core.MaxCallList) {
			all = append(all, o.offer)
		}
	}
	for _, id := range ids {
		o := r.offerByID(id)
		if o == nil || o.Facts.Kind != s.kind {
			return nil, core.Errorf(core.Invalid, "Select only offers for the same type of help (%s).", s.kind.Label()).On("offers")
		}
		all = append(all, o)
	}
	return all, nil
}

// ask writes an ordinary request, so that any version can answer it. Its deadline is the last moment at which a yes helps.
func (w *writer) ask(s *seeker, call *core.Call, o *offer, note string) (core.ID, error) {
	command := volunteers.AskVolunteer{Offer: o.ID, Arrival: s.ID, At: s.at, Note: note}
	for _, p := range s.pairings { // whoever agreed to meet an earlier flight must be told
		open := p.State == core.PairingAccepted || p.StateAt(w.now) == core.PairingAsked && !s.wasCalled(p)
		if open && s.isOutdated(p) && w.mayActFor(p.Facts.GuestOrg) {
			command.Instead = p.ID
		}
	}
	drafts, err := command.Decide(w.roster)
	if err != nil {
		return core.ID{}, err
	}
	request := &drafts[len(drafts)-1]
	deadline := cmp.Or(s.latest(), max(s.Facts.At, w.now)+openFor)
	request.Fact.(*core.PairingAskedFor).Deadline = deadline
	w.drafts = append(w.drafts, drafts...)
	id := core.SubjectOf(w.Next(len(w.drafts) - 1))
	w.noteTurn(call, core.TurnAsked, id)
	o.reserve(s)
	return id, nil
}

func (w *writer) noteTurn(call *core.Call, event core.TurnEvent, request core.ID) {
	turn := &core.CallTurn{Arrival: call.Facts.Arrival, Call: call.Ref, Event: event, Request: request}
	w.drafts = append(w.drafts, core.Draft{Fact: turn})
}

// Caution is what a lead should know before asking one volunteer directly.
type Caution struct {
	Words       string // empty if there is nothing
	AskedEnough bool   // the request would be their fourth in 14 days
}

// CautionFor checks a direct request against the rules that [volunteers.AskVolunteer] does not enforce.
func CautionFor(v command.View, c volunteers.AskVolunteer) (Caution, error) {
	if !visibility.Matches.OpenTo(v.Actor().Roles) {
		return Caution{}, nil // the command will say who may ask
	}
	return withRoster(v, func(r *roster) (caution Caution, _ error) {
		a, err := r.Arrival(c.Arrival)
		o := r.offerByID(c.Offer)
		if !r.succeeded(err) || o == nil {
			return caution, nil // the command will say what is missing
		}
		var words []string
		s := r.newSeeker(a, o.Facts.Kind, c.At)
		isPast := s.kind != core.OfferPickup && !s.at.IsZero() && s.at <= r.now
		if isPast {
			words = append(words, "This time has passed, so you are recording help that this person has already had. "+
				"If the volunteer uses Settle or is at another trust, they may need to confirm it.")
		}
		caution.AskedEnough = !isPast && !allowsAnother(o.by.asks, s.askOf(o))
		if caution.AskedEnough {
			words = append(words, o.by.name+" has already been asked 3 times in the last 14 days.")
		}
		if s.wish != "" && r.mayActFor(a.Facts.Org) {
			words = append(words, WishWords(s.wish)+".")
		}
		if slices.Contains(s.avoided, o.by.Person) {
			words = append(words, o.by.name+" "+needsCoordinator+".")
		}
		if slices.Contains(s.unsuited, o.by.Person) && r.mayActFor(a.Facts.Org) {
			words = append(words, o.by.name+" "+cancelledBefore+".")
		}
		if s.answersTo(o.by) {
			words = append(words, o.by.name+" may be this person’s manager, supervisor or recruitment lead.")
		}
		if s.wanted.Seats > o.Means {
			words = append(words, "This person is travelling with family, so the car may be too small.")
		}
		if s.mayBeInTheAir() && s.kind != core.OfferPickup {
			words = append(words, "This person’s landing time is not known, so they may not be here yet.")
		}
		if warning := o.clearance.Warning(); warning != "" {
			words = append(words, warning)
		}
		if r.isConfidential(o.Offer) {
			words = append(words, pairingsAreVisible)
		}
		caution.Words = strings.Join(words, " ")
		return caution, nil
	})
}

// StopSearch asks nobody else for a need. [Advance] then withdraws the unanswered requests.
type StopSearch struct {
	Arrival core.ID
	Kind    core.OfferKind
}

// Decide implements [command.Command].
func (c StopSearch) Decide(v command.View) ([]core.Draft, error) {
	return withRoster(v, func(r *roster) ([]core.Draft, error) {
		s, err := r.seekerFor(Need{Arrival: c.Arrival, Kind: c.Kind})
		if err != nil {
			return nil, err
		}
		w := writer{roster: r}
		after := *s.Arrival // an open call hides a vacancy
		if call := lastCall(s.Arrival, c.Kind); call != nil && !call.Ended {
			calls := slices.Clone(after.HelpCalls)
			last := slices.IndexFunc(calls, func(other core.Call) bool { return other.Ref == call.Ref })
			calls[last].Ended, calls[last].At = true, r.now
			after.HelpCalls = calls
			w.noteTurn(call, core.TurnEnded, core.ID{})
		}
		for _, gone := range r.vacanciesOf(&after) {
			if gone.kind != c.Kind {
				continue
			}
			// A call that ends at once records that no replacement is wanted.
			call := &core.Call{Ref: w.Next(len(w.drafts)), Facts: core.ArrivalCall{
				Arrival: s.ID, Help: c.Kind.String(), Hours: 1, List: []core.ID{gone.left.offer.ID}, With: []core.ID{gone.left.ID},
			}}
			w.drafts = append(w.drafts, core.Draft{Fact: &call.Facts})
			w.noteTurn(call, core.TurnEnded, core.ID{})
		}
		return w.drafts, nil
	})
}

// A call for help asks volunteers in turn with the entries of a call for a bed. Its List holds offers, and its With the
// pairing that it replaces, if any.
