package sqlite

import (
	"context"
	"encoding/binary"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
)

// A colleague who is mentored need not have an arrival.
const helpPairings = `SELECT o.kind, o.volunteer, o.org, p.arrival, p.guest_org, p.state, p.at, p.answered_at, p.finished_on,
	coalesce((SELECT min(happened) FROM contact c WHERE c.pairing = p.pairing AND c.how != ?), 0),
	coalesce(v.staff_group, ''), coalesce(v.site, '')
	FROM pairing p JOIN offer o ON o.offer = p.offer
	LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
	WHERE p.answered_at != 0 ORDER BY p.id`

// HelpPairings implements [nights.HelpSource].
func (s *Store) HelpPairings(ctx context.Context, follow bool) (all []nights.HelpPairing, err error) {
	err = s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		ref, err := a.localReference(ctx)
		if err != nil {
			return err
		}
		merges, err := storeIndex{ctx, a}.Merges()
		if err != nil {
			return err
		}
		numbered := map[core.ID]core.ID{}
		return a.each(ctx, helpPairings, []any{core.ContactMissed}, func(scan scanner) error {
			var p nights.HelpPairing
			var workplace string
			if err := scan(&p.Kind, &p.Volunteer, &p.HostOrg, &p.Guest, &p.GuestOrg, &p.State, &p.At, &p.AnsweredAt,
				&p.FinishedOn, &p.FirstContact, &p.Group, &workplace); err != nil {
				return err
			}
			p.Volunteer = merges.Kept(p.Volunteer)
			if site, ok := ref.Workplace(workplace); ok {
				mapped, _ := ref.MappedArea(site.Postcode)
				p.Area = mapped.Area
			}
			if !a.seesAll(visibility.Matches) { // counting only needs to tell people apart
				p.Volunteer, p.Guest = standIn(numbered, p.Volunteer), standIn(numbered, p.Guest)
			}
			if follow {
				p.HostOrg = a.sys.OrgOn(p.HostOrg, core.MaxDate)
				p.GuestOrg = a.sys.OrgOn(p.GuestOrg, core.MaxDate)
			}
			all = append(all, p)
			return nil
		})
	})
	return all, err
}

// standIn returns a number in place of an id, and the same number for the same id.
func standIn(numbered map[core.ID]core.ID, id core.ID) core.ID {
	number, known := numbered[id]
	if !known {
		binary.BigEndian.PutUint64(number[:], uint64(len(numbered))+1)
		numbered[id] = number
	}
	return number
}
