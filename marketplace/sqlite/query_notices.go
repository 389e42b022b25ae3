package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// Notices implements [notice.Source]. Only the person, the leads of either side and the node see them.
func (s *Store) Notices(ctx context.Context, about core.ID) (all []notice.Notice, err error) {
	err = s.ask(ctx, func(a *asking) error {
		orgs := a.affairs(ctx).Orgs
		if a.isNamedNode() {
			orgs = slices.Concat(orgs, a.orgCodes(a.me.Org))
		}
		rows, err := a.agreements(ctx, orgs, about)
		if err != nil {
			return err
		}
		if all, err = a.noticesForUser(ctx, rows); err != nil {
			return err
		}
		src := a.taskSource(ctx)
		for i, n := range all {
			if i == 0 || n.Agreement != all[i-1].Agreement {
				src.keep(n.Describe(src.View()))
				src.keep(a.fillEmailTerms(ctx, n.Agreement))
				src.keep(a.fillLeadsNumber(ctx, n.Agreement))
				n.Guest, n.Needs = src.GuestName(n.ID, n.Arrival), src.BookingRow(n.ID).Needs
			}
			if n.Call != "" {
				src.keep(a.introduceByLead(ctx, n.Agreement))
			}
		}
		return src.err
	})
	return all, err
}

func (a *asking) isNamedNode() bool {
	node := a.sys.NodeOf(a.me.Org, a.today)
	return node.Active && node.Device == a.self
}

// noticesForUser asks nobody to phone themselves, or to chase someone who is stopped. It shows a host no news that
// is waiting for a lead, even if they are a lead too.
func (a *asking) noticesForUser(ctx context.Context, rows []notice.Agreement) ([]notice.Notice, error) {
	onHold := map[core.ID]bool{} // until the lead has decided whether they go ahead
	for i := range rows {
		g := &rows[i]
		g.Own = !g.Person.IsZero() && g.Person == a.me.Person
		stopped, err := a.isWithStopped(ctx, g)
		if err != nil {
			return nil, err
		}
		if stopped { // their computer may not show what it holds
			g.Delivery = nil
		}
		ended := g.Stage == notice.Cancelled || g.Stage == notice.Withdrawn || g.Departure.EndsStay() // they must hear of that
		g.ForCoordinator = stopped && ended && !a.me.Roles.Has(core.RoleCoordinator)
		if g.Stopped = stopped && !ended; g.Stopped { // they are not told of new plans, so no lead should read those out
			g.FirstNight, g.Unconfirmed = bookings.FirstNight{}, false
			g.Lands, g.Moved, g.NumberAt, g.NameAt, g.Sharers, g.Heard = 0, 0, 0, 0, nil, notice.Heard{}
		} else if err := a.fillNote(ctx, g); err != nil {
			return nil, err
		}
		if g.Stage == notice.Confirmed {
			plan, err := a.recheck(ctx, g.Arrival)
			if err != nil {
				return nil, err
			}
			onHold[g.ID] = plan != nil && plan.IsRuledOut(g.ID)
		}
	}
	all := slices.DeleteFunc(notice.Of(rows, a.now), func(n notice.Notice) bool { return n.Own && n.LeftEarly })
	for i := range all {
		if all[i].Stopped || onHold[all[i].ID] || all[i].Person == a.me.Person {
			all[i].Call = ""
		}
		all[i].LeftToOthers = all[i].Call != "" && all[i].IsAwaited(a.now) && !a.actsFor(all[i].Org)
		if n := &all[i]; n.Call != "" && n.OnlyLacksNumber() {
			if err := a.introduceByLead(ctx, n.Agreement); err != nil {
				return nil, err
			}
			if guests := n.Introduction.Guests; len(guests) == 1 && guests[0].Phone == "" { // adding one briefs the driver again
				n.Call = ""
			}
		}
	}
	return all, nil
}

func (a *asking) isWithStopped(ctx context.Context, g *notice.Agreement) (bool, error) {
	if !g.Room.IsZero() {
		return a.isStopped(ctx, g.Room)
	}
	clearance, err := a.helpClearance(ctx, g.Person, g.Help)
	return clearance.Stopped, err
}

// reach treats an erased address as none.
func (a *asking) reach(ctx context.Context, person core.ID) (r notice.Reach, err error) {
	p := a.sys.Persons[person]
	if p == nil {
		return r, nil
	}
	r.UsesSettle, r.HasLeft, r.Node = a.sys.Reachable(person), a.sys.HasLeft(person, 0), a.sys.NodeOf(p.Org, a.today)
	if r.Contact, err = members.ContactChoicesOf(trialView{ctx, a}, person); err != nil || r.Contact.EmailIn.IsZero() {
		return r, err
	}
	if erased, err := isErased(ctx, a.querier, r.Contact.EmailIn); erased || err != nil {
		r.Contact.EmailIn = core.Ref{}
		return r, err
	}
	by, err := a.devices(ctx, "SELECT author FROM notice WHERE outcome = {notice: refused} AND address = ?",
		core.SubjectOf(r.Contact.EmailIn))
	r.Refused = slices.ContainsFunc(by, a.sys.WasNamed)
	return r, err
}

func (a *asking) noticesGiven(ctx context.Context, about []core.ID) (map[core.ID][]notice.Given, error) {
	all, _, err := a.noticesAndTries(ctx, about)
	return all, err
}

// noticesAndTries returns the notices in the log by what they are about, and the unanswered calls since the last answered one.
// Both are oldest first.
func (a *asking) noticesAndTries(ctx context.Context, about []core.ID) (
	all map[core.ID][]notice.Given, tries map[core.ID][]notice.Try, _ error,
) {
	all, tries = map[core.ID][]notice.Given{}, map[core.ID][]notice.Try{}
	return all, tries, a.each(ctx, `SELECT n.about, n.person, n.kind, n.cause, n.reminder, n.outcome, n.at, n.author, n.address,
			e.clock, ifnull(t.value, '')
		FROM notice n CROSS JOIN entry e ON e.aggregate = n.statement AND +e.outcome = {outcome: applied}
			LEFT JOIN text t ON t.entry = e.id AND t.field = :fieldTerms
		WHERE n.about IN ids(:about) ORDER BY n.at, n.statement`, params{"about": list(about), "fieldTerms": bookings.FieldTerms}.Args(), func(scan scanner) error {
		var g notice.Given
		var author core.DeviceID
		var call core.ID
		err := scan(&g.Key.About, &g.Key.Person, &g.Key.Kind, &g.Key.Cause, &g.Key.Reminder, &g.Outcome, &g.At, &author, &call, &g.Clock, &g.Terms)
		g.Address = call
		switch id := g.Key.About; {
		case g.Key.Kind == notice.TaskGiveNumber: // that call was to the guest
		case g.NeedsAnotherLead() && a.sys.Devices[author] != nil && a.sys.Devices[author].Person == g.Key.Person:
		case g.Outcome == noticeUnanswered:
			tries[id] = append(tries[id], notice.Try{ID: call, Key: g.Key, At: g.At})
		case g.Outcome == noticeUndone:
			tries[id] = slices.DeleteFunc(tries[id], func(t notice.Try) bool { return t.ID == call })
		case g.Outcome == core.NoticePhoned && g.Address != core.SubjectOf(core.Ref{}):
			g.Outcome, g.ByLead = core.NoticeMailed, true
			all[id] = append(all[id], g)
		case g.Outcome == core.NoticePhoned:
			all[id], tries[id] = append(all[id], g), nil
		case a.sys.WasNamed(author) || g.IsBounce():
			all[id] = append(all[id], g)
		}
		return err
	})
}

// CallsToMake counts the people whom the user has to phone. It is much quicker than [Store.Notices].
func (s *Store) CallsToMake(ctx context.Context) (int, error) {
	var rows today.Rows
	err := s.ask(ctx, func(a *asking) error {
		if len(a.affairs(ctx).Orgs) == 0 {
			return nil
		}
		return a.readNotices(ctx, &rows)
	})
	return notice.CountPeople(rows.CallSheet, (*notice.Notice).NeedsCall), err
}
