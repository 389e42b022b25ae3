package match

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/helpfit"
	"settle.example/settle/marketplace/visibility"
)

// openFor is how long after the landing, or the request, a late answer about ongoing help still counts.
const openFor = 28 * day

// Request is a need with the volunteers to ask.
type Request struct {
	Need
	Offers []marketplace.ID // in order, up to [marketplace.MaxCallList]; if empty, the best
	Note   string           // for each of them
}

// AskInTurn asks the first available volunteer of each request, and keeps the others in reserve.
type AskInTurn struct {
	Requests []Request
	// Each, if set, gets each request's pairing or refusal, and refused requests are skipped. Otherwise one fails them all.
	Each func(i int, pairing marketplace.ID, err error)
}

// SetsDeadline marks the command for [marketplace.ClockOff.Endangers].
func (AskInTurn) SetsDeadline() {}

// Decide implements [marketplace.Command].
func (c AskInTurn) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return withRoster(v, func(r *roster) ([]marketplace.Draft, error) {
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

func checkTime(kind marketplace.OfferKind, at marketplace.Instant) error {
	if kind.OneOff() && kind != marketplace.OfferPickup && !at.Valid() {
		return marketplace.Errorf(marketplace.Invalid, "Enter the date and time when this help is needed.").On("at")
	}
	return nil
}

// whyCovered is empty unless a volunteer has accepted or is being asked.
func (r *roster) whyCovered(s *seeker) string {
	isConfidential := func(p pairing) bool { return r.isConfidential(p.offer) }
	if accepted := slices.DeleteFunc(r.inState(s, marketplace.PairingAccepted), isConfidential); len(accepted) > 0 {
		return r.personName(accepted[0].offer.Facts.Volunteer) + " has already accepted"
	}
	asking := slices.ContainsFunc(r.inState(s, marketplace.PairingAsked), func(p pairing) bool { return !s.wasCalled(p) })
	if call := lastCall(s.Arrival, s.kind); asking || call != nil && !call.Ended && r.searchOf(s.Arrival, call).state == marketplace.CallAsking {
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
	drafts []marketplace.Draft
}

func (w *writer) begin(request Request, replaces ...marketplace.ID) (none marketplace.ID, _ error) {
	s, err := w.seekerFor(request.Need)
	if err = cmp.Or(err, checkTime(request.Kind, request.At)); err != nil {
		return none, err
	}
	refuse := func(why string) error {
		return marketplace.Errorf(marketplace.Refused, "No request was sent for %s. %s.", s.name, why)
	}
	if why := w.whyNotNow(s); why != "" {
		return none, refuse(why)
	}
	offers, err := w.listOffers(s, request.Offers)
	if err != nil {
		return none, err
	}
	first := slices.IndexFunc(offers, func(o *offer) bool { return s.obstacleTo(o) == helpfit.None })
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
	call := &marketplace.Call{Ref: w.Next(before), Facts: marketplace.ArrivalCall{
		Arrival: s.ID, Help: s.kind.String(), Hours: marketplace.TurnHours(s.begins, w.today), With: replaces,
	}}
	for _, o := range offers {
		call.Facts.List = append(call.Facts.List, o.ID)
	}
	w.drafts = append(w.drafts, marketplace.Draft{Fact: &call.Facts})
	id, err := w.ask(s, call, offers[first], request.Note)
	if err != nil {
		w.drafts = w.drafts[:before]
	}
	return id, err
}

func (r *roster) listOffers(s *seeker, ids []marketplace.ID) (all []*offer, _ error) {
	if len(ids) > marketplace.MaxCallList {
		return nil, marketplace.Errorf(marketplace.Invalid, "Select up to %d volunteers.", marketplace.MaxCallList).On("offers")
	}
	if len(ids) == 0 {
		for _, o := range onePerVolunteer(r.rankOptions(s), marketplace.MaxCallList) {
			all = append(all, o.offer)
		}
	}
	for _, id := range ids {
		o := r.offerByID(id)
		if o == nil || o.Facts.Kind != s.kind {
			return nil, marketplace.Errorf(marketplace.Invalid, "Select only offers for the same type of help (%s).", s.kind.Label()).On("offers")
		}
		all = append(all, o)
	}
	return all, nil
}

// ask writes an ordinary request, so that any version can answer it. Its deadline is the last moment at which a yes helps.
func (w *writer) ask(s *seeker, call *marketplace.Call, o *offer, note string) (marketplace.ID, error) {
	command := marketplace.AskVolunteer{Offer: o.ID, Arrival: s.ID, At: s.at, Note: note}
	for _, p := range s.pairings { // whoever agreed to meet an earlier flight must be told
		open := p.State == marketplace.PairingAccepted || p.StateAt(w.now) == marketplace.PairingAsked && !s.wasCalled(p)
		if open && s.isOutdated(p) && w.mayActFor(p.Facts.GuestOrg) {
			command.Instead = p.ID
		}
	}
	drafts, err := command.Decide(w.roster)
	if err != nil {
		return marketplace.ID{}, err
	}
	request := &drafts[len(drafts)-1]
	deadline := cmp.Or(s.latest(), max(s.Facts.At, w.now)+openFor)
	request.Fact.(*marketplace.PairingAskedFor).Deadline = deadline
	w.drafts = append(w.drafts, drafts...)
	id := marketplace.SubjectOf(w.Next(len(w.drafts) - 1))
	w.noteTurn(call, marketplace.TurnAsked, id)
	o.reserve(s)
	return id, nil
}

func (w *writer) noteTurn(call *marketplace.Call, event marketplace.TurnEvent, request marketplace.ID) {
	turn := &marketplace.CallTurn{Arrival: call.Facts.Arrival, Call: call.Ref, Event: event, Request: request}
	w.drafts = append(w.drafts, marketplace.Draft{Fact: turn})
}

// Caution is what a lead should know before asking one volunteer directly.
type Caution struct {
	Words       string // empty if there is nothing
	AskedEnough bool   // the request would be their fourth in 14 days
}

// CautionFor checks a direct request against the rules that [marketplace.AskVolunteer] does not enforce.
func CautionFor(v marketplace.View, c marketplace.AskVolunteer) (Caution, error) {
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
		isPast := s.kind != marketplace.OfferPickup && !s.at.IsZero() && s.at <= r.now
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
		if s.mayBeInTheAir() && s.kind != marketplace.OfferPickup {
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
	Arrival marketplace.ID
	Kind    marketplace.OfferKind
}

// Decide implements [marketplace.Command].
func (c StopSearch) Decide(v marketplace.View) ([]marketplace.Draft, error) {
	return withRoster(v, func(r *roster) ([]marketplace.Draft, error) {
		s, err := r.seekerFor(Need{Arrival: c.Arrival, Kind: c.Kind})
		if err != nil {
			return nil, err
		}
		w := writer{roster: r}
		after := *s.Arrival // an open call hides a vacancy
		after.HelpCalls = slices.Clone(after.HelpCalls)
		if call := lastCall(&after, c.Kind); call != nil && !call.Ended {
			call.Ended, call.At = true, r.now
			w.noteTurn(call, marketplace.TurnEnded, marketplace.ID{})
		}
		for _, gone := range r.vacanciesOf(&after) {
			if gone.kind != c.Kind {
				continue
			}
			// A call that ends at once records that no replacement is wanted.
			call := &marketplace.Call{Ref: w.Next(len(w.drafts)), Facts: marketplace.ArrivalCall{
				Arrival: s.ID, Help: c.Kind.String(), Hours: 1, List: []marketplace.ID{gone.left.offer.ID}, With: []marketplace.ID{gone.left.ID},
			}}
			w.drafts = append(w.drafts, marketplace.Draft{Fact: &call.Facts})
			w.noteTurn(call, marketplace.TurnEnded, marketplace.ID{})
		}
		return w.drafts, nil
	})
}
