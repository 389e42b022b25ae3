package match

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/assets"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// Source gives a snapshot to read. The store is one.
type Source interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Read runs one of this package's queries on a snapshot: Read(ctx, store, Rank, need).
func Read[Q, A any](ctx context.Context, src Source, query func(command.View, Q) (A, error), q Q) (answer A, err error) {
	err = src.WithView(ctx, func(v command.View) error {
		answer, err = query(v, q)
		return err
	})
	return answer, err
}

const (
	hour core.Instant = 60 * 60
	day               = 24 * hour
)

// roster is a view that reads each record once. A failed lookup gives an empty value and sets err.
type roster struct {
	command.View
	index command.Index
	now   core.Instant
	today core.Date
	leads []string // the organisations whose arrivals are the user's daily work
	err   error

	unattended bool                  // a duty is choosing among volunteers that the user has not picked
	avoided    map[core.ID][]core.ID // by guest

	offers     map[core.ID]*core.Offer
	arrivals   map[core.ID]*core.Arrival
	volunteers map[core.ID]*volunteer
	byKind     map[core.OfferKind][]*offer
	workplaces map[[2]string]point // by site and trust
	ref        *assets.Reference
	sorter     sorter
}

// Unwrap is for [command.ViewAs].
func (r *roster) Unwrap() command.View { return r.View }

func withRoster[T any](v command.View, f func(*roster) (T, error)) (none T, _ error) {
	r := &roster{
		View: v, index: v.Index(), now: core.InstantOf(v.Now()), today: core.DateOf(v.Now()),
		offers: map[core.ID]*core.Offer{}, arrivals: map[core.ID]*core.Arrival{},
		volunteers: map[core.ID]*volunteer{}, byKind: map[core.OfferKind][]*offer{}, workplaces: map[[2]string]point{},
	}
	if r.ref, r.err = r.index.Reference(); r.err != nil {
		return none, r.err
	}
	r.leads = members.AffairsOf(v).Orgs
	answer, err := f(r)
	if err = cmp.Or(r.err, err); err != nil {
		return none, err
	}
	return answer, nil
}

// succeeded keeps a failure of the computer for later. A refusal, or a record that has not arrived, is not one.
func (r *roster) succeeded(err error) bool {
	switch core.CodeOf(err) {
	case core.Invalid, core.NotFound, core.Refused, core.NotAllowed:
	default:
		r.err = cmp.Or(r.err, err)
	}
	return err == nil
}

func (r *roster) listed(ids []core.ID, err error) []core.ID {
	r.succeeded(err)
	return ids
}

func remembered[T any](known map[core.ID]*T, id core.ID, read func(core.ID) (*T, error)) (_ *T, err error) {
	if known[id] == nil {
		known[id], err = read(id)
	}
	return known[id], err
}

// Offer implements [command.View].
func (r *roster) Offer(id core.ID) (*core.Offer, error) {
	return remembered(r.offers, id, r.View.Offer)
}

// Arrival implements [command.View].
func (r *roster) Arrival(id core.ID) (*core.Arrival, error) {
	return remembered(r.arrivals, id, r.View.Arrival)
}

func (r *roster) mayActFor(org string) bool {
	return r.Actor().Speaks(org) || slices.Contains(r.leads, org)
}

func (r *roster) personName(id core.ID) string {
	var text map[core.Field]string
	if p := r.System().Persons[id]; p != nil {
		var err error
		text, err = r.Text(p.Name)
		r.succeeded(err)
	}
	return cmp.Or(text[core.FieldName], "A volunteer")
}

func nameWords(name string) []string { return strings.Fields(written.Fold(name)) }

// offer is an offer with what ranking needs of it.
type offer struct {
	*core.Offer
	by     *volunteer
	state  core.OfferState
	places []point
	words  map[core.Field]string // read when they are first shown

	clearance command.Clearance
}

// offerByID is nil for an offer that is not here.
func (r *roster) offerByID(id core.ID) *offer {
	folded, err := r.Offer(id)
	if !r.succeeded(err) {
		return nil
	}
	o := &offer{Offer: folded, by: r.volunteer(folded.Facts.Volunteer), state: folded.StateAt(r.now)}
	if sys := r.System(); sys.HasLeft(o.Facts.Volunteer, 0) || sys.HasLeft(o.by.Person, 0) || r.isConfidential(folded) {
		o.state = core.OfferClosed
	}
	o.clearance, err = command.OfferClearance(r.View, folded)
	r.succeeded(err)
	for _, outcode := range o.Facts.Outcodes {
		if lat, lon, ok := r.ref.OutcodePosition(outcode); ok {
			o.places = append(o.places, point{lat, lon})
		}
	}
	return o
}

// isConfidential finds wellbeing coaching among the kinds that it is likely to be listed under.
func (r *roster) isConfidential(o *core.Offer) bool {
	if !slices.Contains([]core.OfferKind{core.OfferCoach, core.OfferMentor, core.OfferOther}, o.Facts.Kind) {
		return o.Facts.Kind == core.OfferWorship
	}
	words, err := volunteers.OfferWords(o, r.Text)
	return r.succeeded(err) && volunteers.IsConfidentialHelp(words[core.FieldTitle])
}

func (r *roster) offersOf(kind core.OfferKind) []*offer {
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
	*core.Pairing
	offer *core.Offer
}

func (r *roster) pairingsOf(arrival core.ID) (all []pairing) {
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
