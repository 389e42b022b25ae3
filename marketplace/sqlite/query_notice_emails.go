package sqlite

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// DueEmails returns what this device must send now. That is nothing unless it is its trust's named node. began is when
// it first had a relay.
func (s *Store) DueEmails(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	return s.dueEmails(ctx, began, false)
}

// DueEmailsOverTLS is [Store.DueEmails] for a relay that is reached over TLS. Only these emails can name a guest.
func (s *Store) DueEmailsOverTLS(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	return s.dueEmails(ctx, began, true)
}

func (s *Store) dueEmails(ctx context.Context, began core.Instant, overTLS bool) (all []notice.Email, err error) {
	err = s.ask(ctx, func(a *asking) error {
		if !a.isNamedNode() {
			return nil
		}
		allowed, err := members.MailDomainsOf(trialView{ctx, a}, a.me.Org)
		if err == nil && overTLS && len(allowed.Domains) > 0 {
			a.overTLS, err = safety.Guards{}.KeptAway(trialView{ctx, a})
		}
		if err != nil {
			return err
		}
		if began, err = a.firstEmail(ctx, began); err == nil {
			all, err = a.maskedEmails(ctx, began)
		}
		if err != nil {
			return err
		}
		warnings, err := a.contactEmails(ctx, began)
		all = append(all, warnings...)
		return err
	})
	return all, err
}

// maskedEmails writes each person's emails from what their own pages would show.
func (a *asking) maskedEmails(ctx context.Context, began core.Instant) (all []notice.Email, _ error) {
	emails, err := a.emails(ctx, began)
	if err != nil || len(emails) == 0 {
		return nil, err
	}
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a})
	if err != nil {
		return nil, err
	}
	rewritten := map[core.ID]bool{}
	for _, e := range emails {
		switch m, err := a.maskFor(ctx, rule, core.Actor{Person: e.Person}); {
		case err != nil:
			return nil, err
		case m == nil:
			all = append(all, e)
		case !rewritten[e.Person]:
			theirs, err := a.behind(m).emails(ctx, began)
			if err != nil {
				return nil, err
			}
			rewritten[e.Person] = true
			all = append(all, slices.DeleteFunc(theirs, func(x notice.Email) bool { return x.Person != e.Person })...)
		}
	}
	return all, nil
}

func (a *asking) emails(ctx context.Context, began core.Instant) ([]notice.Email, error) {
	people, err := a.recipients(ctx, a.orgCodes(a.me.Org))
	if err == nil {
		people, err = a.addPrompts(ctx, people, began)
	}
	if err != nil {
		return nil, err
	}
	return notice.Emails(trialView{ctx, a}, people, began)
}

// contactEmails returns the emails about recent changes of contact details at the node's trust.
func (a *asking) contactEmails(ctx context.Context, began core.Instant) (all []notice.Email, _ error) {
	people, err := a.ids(ctx, `SELECT c.person FROM member_contact c CROSS JOIN person p ON p.id = c.person CROSS JOIN entry e ON e.id = c.entry
		WHERE p.org IN list(:trusts) GROUP BY c.person HAVING count(*) > 2 AND (max(e.clock) >> 16) / 1000 >= :since ORDER BY 1`,
		params{"since": a.now - notice.NewsDays*day, "trusts": list(a.orgCodes(a.me.Org))}) // an address, its copy for the node, and a change
	for _, person := range people {
		emails, failed := notice.ContactEmails(trialView{ctx, a}, person, began, func(key core.NoticeKey) bool {
			given, failed := a.noticesGiven(ctx, []core.ID{key.About})
			err = errors.Join(err, failed)
			return len(given) > 0
		})
		all, err = append(all, emails...), errors.Join(err, failed)
	}
	return all, err
}

// firstEmail goes back to the trust's first email, so that a new node sends what its predecessor left.
func (a *asking) firstEmail(ctx context.Context, began core.Instant) (core.Instant, error) {
	first := began
	_, err := one(ctx, a, `SELECT n.at FROM notice n CROSS JOIN person p ON p.id = n.person
		WHERE n.outcome = {notice: mailed} AND p.org = ? ORDER BY n.statement LIMIT 1`, []any{a.me.Org}, &first)
	return min(first, began), err
}

func (a *asking) recipients(ctx context.Context, orgs []string) (all []notice.Recipient, err error) {
	rows, err := a.agreements(ctx, orgs, core.ID{})
	if err != nil {
		return nil, err
	}
	notices := notice.Of(rows, a.now)
	chores, err := a.unsentChores(ctx, orgs, a.leadsChores(orgs, rows, notices))
	if err != nil {
		return nil, err
	}
	people := map[core.ID]notice.Recipient{}
	for _, n := range notices {
		if n.State == notice.Waiting {
			g := n.Agreement
			if err := errors.Join(a.fillEmailTerms(ctx, g), a.introduceByEmail(ctx, g), a.noteByEmail(ctx, g)); err != nil {
				return nil, err
			}
			people[n.Person] = notice.Recipient{Notices: append(people[n.Person].Notices, n)}
		}
	}
	for _, c := range chores {
		r := people[c.Key.Person]
		r.Chores = append(r.Chores, c)
		people[c.Key.Person] = r
	}
	for person, r := range people {
		if r.Reach, err = a.reach(ctx, person); err != nil {
			return nil, err
		}
		all = append(all, r)
	}
	return all, nil
}

// leadsChores counts the bookings to confirm and the calls to make. It leaves out the calls that this node's own
// emails are about to make unnecessary.
func (a *asking) leadsChores(orgs []string, rows []notice.Agreement, notices []notice.Notice) (all []notice.Chore) {
	counts := map[core.TaskKind]int{}
	for i := range rows {
		if rows[i].Stage == notice.Accepted && slices.Contains(orgs, rows[i].GuestOrg) {
			counts[command.TaskConfirmBooking]++
		}
	}
	for _, n := range notice.CallSheet(notices) {
		if n.Call != "" && (n.State != notice.Waiting || n.Node.Device != a.self) {
			counts[notice.TaskTelephone]++
		}
	}
	for id, p := range a.sys.Persons {
		for _, kind := range []core.TaskKind{command.TaskConfirmBooking, notice.TaskTelephone} {
			if counts[kind] > 0 && !a.sys.HasLeft(id, core.RoleLead) && slices.Contains(orgs, p.Org) {
				all = append(all, notice.Chore{Key: core.NoticeKey{Person: id, Kind: kind, About: id}, Count: counts[kind]})
			}
		}
	}
	return all
}

// unsentChores adds the chores of hosts to more, for the people who have had no digest today.
func (a *asking) unsentChores(ctx context.Context, orgs []string, more []notice.Chore) ([]notice.Chore, error) {
	if _, open := notice.DigestKey(core.ID{}, a.now); !open {
		return nil, nil
	}
	all, err := collect(ctx, a, `SELECT c.person, c.kind, c.id, c.due, c.due, t.value FROM (
		SELECT ifnull(host, owner) AS person, :taskReconfirm AS kind, id, lapses AS due, text_entry FROM room
			WHERE state = {room: live} AND lapses BETWEEN :today + 1 AND :today + :reconfirmDays AND lapses <> checked_until + 1 AND host_left = 0
		UNION ALL SELECT ifnull(host, owner), :taskRenewCheck, id, checked_until, text_entry FROM room
			WHERE checked_until > 0 AND checked_until BETWEEN :today AND :today + :checkAhead AND +state = {room: live} AND host_left = 0
		UNION ALL SELECT ifnull(b.host, b.owner), :taskRightToRent, b.id, b.starts, r.text_entry FROM booking b CROSS JOIN room r ON r.room = b.room
			WHERE b.state = {booking: confirmed} AND b.starts BETWEEN :today AND :today + :checkDays AND b.rtr_on = 0 AND r.host_left = 0
		) c CROSS JOIN person p ON p.id = c.person LEFT JOIN text t ON t.entry = c.text_entry AND t.field = {field: title}
		WHERE p.org IN list(:orgs) ORDER BY c.due, c.id, c.kind`,
		params{
			"today":           a.today,
			"orgs":            list(orgs),
			"reconfirmDays":   today.ReconfirmDays,
			"checkAhead":      rooms.SafetyCheckAhead,
			"checkDays":       bookings.RightToRentWindow(a.today),
			"taskReconfirm":   command.TaskReconfirm,
			"taskRenewCheck":  command.TaskRenewCheck,
			"taskRightToRent": command.TaskRightToRent,
		}.Args(), func(c *notice.Chore) []any {
			return []any{&c.Key.Person, &c.Key.Kind, &c.Key.About, &c.Key.Cause, &c.By, &c.Title}
		})
	if err != nil {
		return nil, err
	}
	all = append(all, more...)
	var ids []core.ID
	for _, c := range all {
		ids = append(ids, c.Key.About, c.Key.Person)
	}
	given, err := a.noticesGiven(ctx, ids)
	sent := func(key core.NoticeKey) bool {
		return slices.ContainsFunc(given[key.About], func(g notice.Given) bool { return g.Key == key && g.Outcome == core.NoticeMailed })
	}
	return slices.DeleteFunc(all, func(c notice.Chore) bool {
		digest, _ := notice.DigestKey(c.Key.Person, a.now)
		return sent(c.Key) || sent(digest)
	}), err
}
