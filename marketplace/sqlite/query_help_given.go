package sqlite

import (
	"context"
	"encoding/binary"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
)

// A colleague who is mentored need not have an arrival.
const helpPairings = `FROM pairing p JOIN offer o ON o.offer = p.offer
	LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
	WHERE p.answered_at != 0 ORDER BY p.id`

func givenHelpColumns(p *nights.HelpPairing, workplace *string) []column {
	return []column{
		{"o.kind", &p.Kind},
		{"o.volunteer", &p.Volunteer},
		{"o.org", &p.HostOrg},
		{"p.arrival", &p.Guest},
		{"p.guest_org", &p.GuestOrg},
		{"p.state", &p.State},
		{"p.at", &p.At},
		{"p.answered_at", &p.AnsweredAt},
		{"p.finished_on", &p.FinishedOn},
		{"coalesce((SELECT min(happened) FROM contact c WHERE c.pairing = p.pairing AND c.how != ?), 0)", &p.FirstContact},
		{"coalesce(v.staff_group, '')", &p.Group},
		{"coalesce(v.site, '')", workplace},
	}
}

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
		var row nights.HelpPairing
		var workplace string
		return eachRow(ctx, a, givenHelpColumns(&row, &workplace), helpPairings, []any{core.ContactMissed}, func() error {
			p := row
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
