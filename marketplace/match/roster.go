// Package match finds volunteers for newcomers. It ranks them with reasons, shares a cohort among them and asks them in
// turn, without asking anyone for more than they offered.
//
// Every function reads one [marketplace.View].
package match

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/written"
)

// Source gives a snapshot to read. The store is one.
type Source interface {
	WithView(ctx context.Context, read func(marketplace.View) error) error
}

// Read runs one of this package's queries on a snapshot: Read(ctx, store, Rank, need).
func Read[Q, A any](ctx context.Context, src Source, query func(marketplace.View, Q) (A, error), q Q) (answer A, err error) {
	err = src.WithView(ctx, func(v marketplace.View) error {
		answer, err = query(v, q)
		return err
	})
	return answer, err
}

const (
	hour marketplace.Instant = 60 * 60
	day                      = 24 * hour
)

// roster is a view that reads each record once. A failed lookup gives an empty value and sets err.
type roster struct {
	marketplace.View
	index marketplace.Index
	now   marketplace.Instant
	today marketplace.Date
	leads []string // the organisations whose arrivals are the user's daily work
	err   error

	unattended bool                                // a duty is choosing among volunteers that the user has not picked
	avoided    map[marketplace.ID][]marketplace.ID // by guest

	offers     map[marketplace.ID]*marketplace.Offer
	arrivals   map[marketplace.ID]*marketplace.Arrival
	volunteers map[marketplace.ID]*volunteer
	byKind     map[marketplace.OfferKind][]*offer
	workplaces map[[2]string]point // by site and trust
	ref        *assets.Reference
	sorter     sorter
}

// Unwrap is for [marketplace.ViewAs].
func (r *roster) Unwrap() marketplace.View { return r.View }

func withRoster[T any](v marketplace.View, f func(*roster) (T, error)) (none T, _ error) {
	r := &roster{
		View: v, index: v.Index(), now: marketplace.InstantOf(v.Now()), today: marketplace.DateOf(v.Now()),
		offers: map[marketplace.ID]*marketplace.Offer{}, arrivals: map[marketplace.ID]*marketplace.Arrival{},
		volunteers: map[marketplace.ID]*volunteer{}, byKind: map[marketplace.OfferKind][]*offer{}, workplaces: map[[2]string]point{},
	}
	if r.ref, r.err = r.index.Reference(); r.err != nil {
		return none, r.err
	}
	r.leads = marketplace.AffairsOf(v).Orgs
	answer, err := f(r)
	if err = cmp.Or(r.err, err); err != nil {
		return none, err
	}
	return answer, nil
}

// succeeded keeps a failure of the computer for later. A refusal, or a record that has not arrived, is not one.
func (r *roster) succeeded(err error) bool {
	switch marketplace.CodeOf(err) {
	case marketplace.Invalid, marketplace.NotFound, marketplace.Refused, marketplace.NotAllowed:
	default:
		r.err = cmp.Or(r.err, err)
	}
	return err == nil
}

func (r *roster) listed(ids []marketplace.ID, err error) []marketplace.ID {
	r.succeeded(err)
	return ids
}

func remembered[T any](known map[marketplace.ID]*T, id marketplace.ID, read func(marketplace.ID) (*T, error)) (_ *T, err error) {
	if known[id] == nil {
		known[id], err = read(id)
	}
	return known[id], err
}

// Offer implements [marketplace.View].
func (r *roster) Offer(id marketplace.ID) (*marketplace.Offer, error) {
	return remembered(r.offers, id, r.View.Offer)
}

// Arrival implements [marketplace.View].
func (r *roster) Arrival(id marketplace.ID) (*marketplace.Arrival, error) {
	return remembered(r.arrivals, id, r.View.Arrival)
}

func (r *roster) mayActFor(org string) bool {
	return r.Actor().Speaks(org) || slices.Contains(r.leads, org)
}

func (r *roster) personName(id marketplace.ID) string {
	var text map[marketplace.Field]string
	if p := r.System().Persons[id]; p != nil {
		var err error
		text, err = r.Text(p.Name)
		r.succeeded(err)
	}
	return cmp.Or(text[marketplace.FieldName], "A volunteer")
}

func nameWords(name string) []string { return strings.Fields(written.Fold(name)) }

// offer is an offer with what ranking needs of it.
type offer struct {
	*marketplace.Offer
	by     *volunteer
	state  marketplace.OfferState
	places []point
	words  map[marketplace.Field]string // read when they are first shown

	clearance marketplace.Clearance
}

// offerByID is nil for an offer that is not here.
func (r *roster) offerByID(id marketplace.ID) *offer {
	folded, err := r.Offer(id)
	if !r.succeeded(err) {
		return nil
	}
	o := &offer{Offer: folded, by: r.volunteer(folded.Facts.Volunteer), state: folded.StateAt(r.now)}
	if sys := r.System(); sys.HasLeft(o.Facts.Volunteer, 0) || sys.HasLeft(o.by.Person, 0) || r.isConfidential(folded) {
		o.state = marketplace.OfferClosed
	}
	o.clearance, err = folded.Clearance(r.View)
	r.succeeded(err)
	for _, outcode := range o.Facts.Outcodes {
		if lat, lon, ok := r.ref.OutcodePosition(outcode); ok {
			o.places = append(o.places, point{lat, lon})
		}
	}
	return o
}

// isConfidential finds wellbeing coaching among the kinds that it is likely to be listed under.
func (r *roster) isConfidential(o *marketplace.Offer) bool {
	if !slices.Contains([]marketplace.OfferKind{marketplace.OfferCoach, marketplace.OfferMentor, marketplace.OfferOther}, o.Facts.Kind) {
		return o.Facts.Kind == marketplace.OfferWorship
	}
	words, err := o.Words(r.Text)
	return r.succeeded(err) && marketplace.IsConfidentialHelp(words[marketplace.FieldTitle])
}

func (r *roster) offersOf(kind marketplace.OfferKind) []*offer {
	all, known := r.byKind[kind]
	if !known {
		for _, id := range r.listed(r.index.OffersOfKind(kind)) {
			if o := r.offerByID(id); o != nil {
				all = append(all, o)
			}
		}
		r.byKind[kind] = all
	}
	return all
}

// pairing is a pairing with its offer.
type pairing struct {
	*marketplace.Pairing
	offer *marketplace.Offer
}

func (r *roster) pairingsOf(arrival marketplace.ID) (all []pairing) {
	for _, id := range r.listed(r.index.OffersAskedFor(arrival)) {
		if o, err := r.Offer(id); r.succeeded(err) {
			for _, p := range o.Pairings {
				if p.Facts.Arrival == arrival {
					all = append(all, pairing{p, o})
				}
			}
		}
	}
	return all
}
