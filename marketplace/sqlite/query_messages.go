package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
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
		letter       int64
		named, asked core.ID
	}
	rows, err := collect(ctx, a, `SELECT m.id, b.id, b.arrival, m.letter_entry, m.at, m.side, b.host, `+namedLead+`, b.lead,
			iif(m.side = {side: guest}, b.guest_org, iif(b.host IS NULL, b.host_org, ''))
		FROM message m CROSS JOIN booking b ON b.id = m.booking
			LEFT JOIN aggregate g ON g.subject = b.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE (`+condition+`) AND NOT EXISTS (SELECT 1 FROM message_read r WHERE r.message = m.id
			AND iif(m.side = {side: host} AND b.host IS NOT NULL, r.reader = b.host, r.for_team))
		ORDER BY m.at, m.letter_entry`, args, func(r *row) []any {
		return []any{&r.ID, &r.Booking, &r.Arrival, &r.letter, &r.At, &r.To, &r.Host, &r.named, &r.asked, &r.Org}
	})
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
		lead, err := a.leadOf(ctx, r.Host, r.Arrival, r.named, r.asked, 0)
		if err != nil {
			return nil, err
		}
		if r.To == core.SideGuest && lead.person != r.Host && a.isLead(lead.person) {
			r.Lead = lead.person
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

// isLead reports whether a person can read what is sealed to leads.
func (a *asking) isLead(person core.ID) bool {
	return a.sys.Reachable(person) && a.sys.Persons[person].Roles.Has(core.RoleLead|core.RoleCoordinator)
}

// Conversation implements [notice.ConversationSource].
func (s *Store) Conversation(ctx context.Context, booking core.ID) (c notice.Conversation, err error) {
	err = s.ask(ctx, func(a *asking) error {
		r, b, err := a.managedBooking(ctx, booking)
		if err != nil || r == nil {
			return err
		}
		drafts, err := bookings.ReadMessages{Booking: booking}.Decide(trialView{ctx, a})
		if c.Unread = len(drafts); err != nil {
			return err
		}
		if r.SideOf(a.sys, b, a.me, a.today) == core.SideGuest {
			return a.fillHostAsReader(ctx, &c, r, b)
		}
		plans, err := a.stayPlans(ctx, "b.id = ?", booking)
		if err != nil || len(plans) == 0 || plans[0].Lead == a.me.Person {
			return err
		}
		err = a.describeLead(ctx, &plans[0])
		c.Reader, c.Phone = plans[0].LeadName, plans[0].LeadPhone.Text
		return err
	})
	return c, err
}

// managedBooking returns a nil room if the user may see the booking but is on neither side.
func (a *asking) managedBooking(ctx context.Context, id core.ID) (*core.Room, *core.Booking, error) {
	if err := a.requireBooking(ctx, id); err != nil {
		return nil, nil, err
	}
	r, b, err := a.booking(ctx, id)
	if err != nil || a.me.Person.IsZero() || r.SideOf(a.sys, b, a.me, a.today) == core.SideNone {
		return nil, nil, err
	}
	return r, b, nil
}

func (a *asking) fillHostAsReader(ctx context.Context, c *notice.Conversation, r *core.Room, b *core.Booking) error {
	host := notice.Agreement{Person: r.HostPerson(), Room: r.ID, Org: r.Facts.HostOrg}
	if host.Person.IsZero() && r.Facts.Supply != core.SupplyHome {
		return nil
	}
	if err := host.Describe(trialView{ctx, a}); err != nil {
		return err
	}
	c.Reader, c.Phone, c.WithoutSettle = cmp.Or(host.Name, "The host"), host.Phone, !a.sys.Reachable(r.Facts.Host)
	c.PhoneUnreadable = host.PhoneUnreadable
	c.Unclaimed = r.Facts.Host.IsZero() && a.sys.Reachable(r.Owner)
	if !host.MayAnswer {
		c.HostOrgName = host.OrgName
	}
	if b.ConfirmedAt.IsZero() {
		return nil
	}
	shared, err := a.merged(ctx, []core.Ref{b.Consent, b.Accepted, b.WayIn})
	if err == nil && c.Phone == "" {
		c.Phone, err = a.hostsPhone(ctx, r, shared)
	}
	return err
}

// messagePrompts returns the announcements for the people of some organisations. Without a responsible lead, every lead
// gets one.
func (a *asking) messagePrompts(ctx context.Context, orgs []string, began core.Instant) (all []notice.Prompt, _ error) {
	unread, err := a.unreadMessages(ctx, "m.at > ?", a.now-notice.NewsDays*day)
	if err != nil || len(unread) == 0 {
		return nil, err
	}
	for id, p := range a.sys.Persons {
		if !slices.Contains(orgs, p.Org) || !a.sys.Reachable(id) {
			continue
		}
		var theirs []command.UnreadMessage
		for _, m := range unread {
			var leads []string
			if m.Lead.IsZero() && a.isLead(id) {
				leads = orgs
			}
			if m.IsFor(id, leads) {
				theirs = append(theirs, m)
			}
		}
		all = append(all, notice.MessagePrompts(id, theirs, began, a.now)...)
	}
	return all, nil
}
