package matching

import (
	"context"
	"slices"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// phone opens the call about a request, or shows a message if it needs none.
func (p *page) phone(pairing core.ID, otherwise string) {
	bookcall.Volunteer(p.desk, p.data, pairing, func() { p.desk.Toast(otherwise, nil) })
}

// phoneFirst follows a new search with the call to the volunteer whom it asked.
func (s *person) phoneFirst(r command.Receipt) {
	guest := s.need.Arrival
	ui.LoadOrFail(s.desk, new(ui.Latest), func(ctx context.Context) ([]match.Search, error) {
		return match.Read(ctx, s.data, match.Searches, []core.ID{guest})
	}, func(searches []match.Search) {
		for _, search := range searches {
			for _, a := range search.Open {
				if slices.Contains(r.Began, a.Pairing) {
					s.phone(a.Pairing, "Your request has been saved and is waiting for the volunteer’s answer.")
				}
			}
		}
	})
}

// answeredByPhone marks the open requests whose volunteers do not use Settle.
func answeredByPhone(v command.View, searches []match.Search) (map[core.ID]bool, error) {
	all := map[core.ID]bool{}
	for _, search := range searches {
		for _, a := range search.Open {
			offer, err := v.OfferOfPairing(a.Pairing)
			if err != nil {
				return nil, err
			}
			if all[a.Pairing], err = phonecall.PhonesVolunteer(v, offer.ID); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// beforeAsking is what depends on who is on the list.
type beforeAsking struct {
	verb  string
	notes []string
}

// followList shows the notes about everyone who may be asked, and names the call if the first of them needs one.
func (s *person) followList() {
	var first match.Candidate
	people := []core.ID{s.need.Arrival}
	for i, c := range s.list.chosen {
		people = append(people, c.Person)
		if i == 0 {
			first = c
		}
	}
	query := func(v command.View, about caution.Subject) (beforeAsking, error) {
		return readBeforeAsking(v, about, first)
	}
	ui.LoadOrFail(s.desk, &s.aside, func(ctx context.Context) (beforeAsking, error) {
		return match.Read(ctx, s.data, query, caution.OfChoice(people))
	}, func(b beforeAsking) {
		s.ask.SetText(b.verb)
		fill(s.notes, standing.Notes(b.notes))
		s.notes.Hidden = len(b.notes) == 0
		s.root.Refresh()
	})
}

const sendRequest = "Send request"

func readBeforeAsking(v command.View, about caution.Subject, first match.Candidate) (b beforeAsking, _ error) {
	w, err := caution.About(v, about)
	if err != nil {
		return b, err
	}
	b = beforeAsking{verb: sendRequest, notes: w.Notes}
	if first.Offer.IsZero() {
		return b, nil
	}
	byPhone, err := phonecall.PhonesVolunteer(v, first.Offer)
	if byPhone {
		b.verb = "Ask by phone"
	}
	return b, err
}
