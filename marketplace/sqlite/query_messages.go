package sqlite

import (
	"context"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

func (a *asking) readMessages(ctx context.Context, rows *today.Rows) (err error) {
	rows.Messages, err = a.unreadMessages(ctx, ":me IN (b.host, b.lead, v.lead) OR b.guest_org IN list(:trusts) OR b.host_org IN list(:trusts)",
		params{"me": a.me.Person, "trusts": list(a.affairs(ctx).Orgs)})
	return err
}

// unreadMessages returns the messages m, of bookings b, that meet a condition and have not been erased, oldest first.
func (a *asking) unreadMessages(ctx context.Context, condition string, args ...any) (all []command.UnreadMessage, _ error) {
	type row struct {
		command.UnreadMessage
		letter int64
		leads  notice.LeadChoice
	}
	columns := func(r *row) []column {
		return []column{
			{"m.id", &r.ID},
			{"b.id", &r.Booking},
			{"b.arrival", &r.Arrival},
			{"m.letter_entry", &r.letter},
			{"m.at", &r.At},
			{"m.side", &r.To},
			{"b.host", &r.Host},
			{namedLead, &r.leads.Named},
			{"b.lead", &r.leads.Asked},
			{"iif(m.side = {side: guest}, b.guest_org, iif(b.host IS NULL, b.host_org, ''))", &r.Org},
		}
	}
	rows, err := collectRows(ctx, a, columns, `FROM message m CROSS JOIN booking b ON b.id = m.booking
			LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE (`+condition+`) AND NOT EXISTS (SELECT 1 FROM message_read r WHERE r.message = m.id
			AND iif(m.side = {side: host} AND b.host IS NOT NULL, r.reader = b.host, r.for_team))
		ORDER BY m.at, m.letter_entry`, args)
	if err != nil {
		return nil, err
	}
	for _, r := range rows {
		state, err := partState(ctx, a.querier, r.letter)
		if err == nil {
			r.Letter, err = refOfRow(ctx, a.querier, r.letter)
		}
		if err == nil {
			r.ReadBy, err = a.ids(ctx, "SELECT reader FROM message_read WHERE message = ?", r.ID)
		}
		if err != nil {
			return nil, err
		}
		device := a.sys.Devices[r.Letter.Device]
		if state != oplog.Present && state != oplog.Owed || device == nil || !a.mayHaveActedFor(r.Letter.Device, r.Host) {
			continue
		}
		if withheld, err := a.isWithheld(ctx, r.Letter, r.letter); err != nil {
			return nil, err
		} else if withheld {
			continue
		}
		r.Author = device.Person
		if r.To == core.SideGuest {
			r.leads.Helper, r.leads.Guest = r.Host, r.Arrival
			if r.Lead, err = decide(ctx, a, func(l *lookups) core.ID { return l.Notices().LeadToRead(r.leads) }); err != nil {
				return nil, err
			}
		}
		all = append(all, r.UnreadMessage)
	}
	return all, nil
}

// isWithheld reports whether a stop has narrowed a letter's readers, and this computer is not among them. Its user must
// not be told to ask the sender about it.
func (a *asking) isWithheld(ctx context.Context, letter core.Ref, row int64) (bool, error) {
	p, _, err := a.s.private(ctx, a.querier, row)
	if err != nil || !isLabelled(p) {
		return false, err
	}
	fields, err := a.s.opened(ctx, a.querier, letter)
	return len(fields) == 0, err
}
