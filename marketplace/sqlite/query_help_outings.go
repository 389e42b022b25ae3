package sqlite

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// wasAgreed is true of a pairing that is accepted, or was cancelled after that.
const wasAgreed = "(state = {pairing: accepted} OR state = {pairing: withdrawn} AND answered_at > 0)"

// readOutings reads the last plan that each guest had with each offer, if she has yet to hear it.
func (a *asking) readOutings(ctx context.Context, rows *today.Rows) error {
	type agreed struct {
		waiting.OutingNews
		kind  core.OfferKind
		lands core.Instant
	}
	all, err := collect(ctx, a, `SELECT p.id, p.arrival, o.id, o.volunteer, o.kind, p.at, v.at, ifnull(v.org, p.guest_org),
			p.state <> {pairing: accepted} OR o.volunteer_left
		FROM pairing p CROSS JOIN offer o ON o.offer = p.offer CROSS JOIN aggregate g ON g.subject = p.arrival
			LEFT JOIN arrival v ON v.arrival = g.id
		WHERE p.at > :now AND o.kind <> :offerPickup AND ifnull(v.org, p.guest_org) IN list(:trusts)
			AND (v.closed = 0 OR p.arrival IN (SELECT id FROM colleague))
			AND p.id = (SELECT id FROM pairing WHERE arrival = p.arrival AND offer = p.offer AND (`+wasAgreed+` OR finished_on > 0)
				ORDER BY state = {pairing: accepted} DESC, asked_at DESC, id LIMIT 1) AND p.finished_on = 0
		ORDER BY p.at, p.id`, params{"now": a.now, "trusts": list(a.affairs(ctx).Orgs), "offerPickup": core.OfferPickup}.Args(), func(g *agreed) []any {
		return []any{&g.Pairing, &g.Arrival, &g.Of, &g.Volunteer, &g.kind, &g.At, &g.lands, &g.Org, &g.Off}
	})
	for _, g := range all {
		if !waiting.IsOuting(g.kind) || a.mask.hides(g.Arrival) {
			continue
		}
		words, err := a.offerWords(ctx, g.Of)
		if err != nil {
			return err
		}
		g.Title, g.Place, g.Lands = cmp.Or(words[core.FieldTitle], g.kind.Label()), words[core.FieldOffers], g.lands.Date()
		if err := a.addIfUntold(ctx, rows, g.OutingNews, 0); err != nil {
			return err
		}
	}
	return err
}

func (a *asking) offerWords(ctx context.Context, offer core.ID) (map[core.Field]string, error) {
	v := trialView{ctx, a}
	o, err := v.Offer(offer)
	if err != nil {
		return nil, err
	}
	return volunteers.OfferWords(o, v.Text)
}

// addIfUntold counts only the last thing that a guest heard, because plans can change back.
func (a *asking) addIfUntold(ctx context.Context, rows *today.Rows, n waiting.OutingNews, since core.Clock) error {
	_, err := one(ctx, a, `SELECT n.cause FROM notice n CROSS JOIN entry e ON e.aggregate = n.statement
		WHERE n.about = ? AND n.kind = ? AND n.outcome = ? AND e.clock > ? ORDER BY e.clock DESC LIMIT 1`,
		[]any{n.Arrival, string(n.Told().Key.Kind), core.NoticePhoned, since}, &n.Heard)
	if n.IsDue(a.today) {
		rows.Outings = append(rows.Outings, n)
	}
	return err
}

// readEvents compares the directory's events with those in each guest's pack. It needs rows.Journeys.
func (a *asking) readEvents(ctx context.Context, rows *today.Rows) error {
	changes, err := a.s.statements(ctx, a.querier, core.DirectorySet{}.Kind())
	if err != nil || len(changes) == 0 {
		return err
	}
	type edition struct {
		org     string
		changes int
	}
	read := map[edition][]directory.Item{}
	eventsIn := func(e edition) []directory.Item {
		if _, known := read[e]; !known {
			read[e] = directory.Of(a.sys, changes[:e.changes], e.org, a.today).Find(directory.Filter{Category: directory.Event, All: true})
		}
		return read[e]
	}
	for _, j := range rows.Journeys {
		guest := a.folded[j.Arrival]
		sent := guest.PackSent()
		if sent == 0 || guest.Closed || !slices.Contains(a.affairs(ctx).Orgs, j.Org) {
			continue
		}
		known := sort.Search(len(changes), func(i int) bool { return changes[i].Clock > sent })
		if known == len(changes) {
			continue
		}
		for _, n := range waiting.EventNews(guest, eventsIn(edition{j.Org, known}), eventsIn(edition{j.Org, len(changes)}), a.today) {
			if err := a.addIfUntold(ctx, rows, n, sent); err != nil {
				return err
			}
		}
	}
	return nil
}

// joinOutings makes one plan of each outing's guests who have the same lead and are still expected.
func joinOutings(plans []coming.Plan) (joined []coming.Plan) {
	for _, p := range plans {
		i := slices.IndexFunc(joined, func(first coming.Plan) bool {
			sameOuting := waiting.OutingKeyOf(p.Help, p.Offer, p.Meeting).Same(waiting.OutingKeyOf(first.Help, first.Offer, first.Meeting))
			return sameOuting && p.Lead == first.Lead && p.GuestOrg == first.GuestOrg && p.InDoubt() == first.InDoubt()
		})
		if i < 0 {
			joined = append(joined, p)
		} else {
			joined[i].Guests, joined[i].LeadChanged = append(joined[i].Guests, p.Guests...), max(joined[i].LeadChanged, p.LeadChanged)
		}
	}
	return joined
}
