package sqlite

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
)

// These implement the part of [notice.Records] that reads the log: what was written, what was said and who has received it.

func (l *lookups) Upgrades() notice.Upgrades {
	since := func(setting string) core.Instant {
		at, err := l.a.upgradedFor(l.ctx, setting)
		l.Keep(err)
		return at
	}
	return notice.Upgrades{
		News:       since(settingNewsFrom),
		Departures: since(settingDeparturesFrom),
		Calls:      since(settingCallsFrom),
		Promises:   since(settingPromisesFrom),
		Happened:   since(settingHappenedFrom),
	}
}

func (l *lookups) UsualLeadPhone() (phone string) {
	_, err := one(l.ctx, l.a, "SELECT value FROM setting WHERE key = ?", []any{command.SettingLeadPhone}, &phone)
	l.Keep(err)
	return phone
}

func (l *lookups) AppliedSince(record core.ID, since core.Instant) []*core.Entry {
	return l.entries("aggregate = record(?) AND +outcome = {outcome: applied} AND instant(clock) >= ?", record, since)
}

func (l *lookups) TeamChanges(guest core.ID) []*core.Entry {
	return l.entries("aggregate = record(?) AND outcome = {outcome: applied} AND instr(body, ?)", guest, []byte(core.TeamNamed{}.Kind()))
}

func (l *lookups) ClocksOf(agreement core.ID) (first, last core.Clock) {
	l.lookUp("SELECT min(clock), max(clock) FROM entry WHERE instr(body, ?1) AND aggregate IN ("+agreementRecord+")", agreement, &first, &last)
	return first, last
}

func (l *lookups) LastChange(guest core.ID) core.Clock {
	return l.clock("SELECT e.clock FROM arrival v CROSS JOIN entry e ON e.id = v.last_entry WHERE v.arrival = record(?)", guest)
}

func (l *lookups) ClockOf(entry core.Ref) core.Clock {
	return l.clock("SELECT clock FROM entry WHERE id = ?", l.rowOf(entry))
}

func (l *lookups) IsErased(entry core.Ref) bool {
	erased, err := isErased(l.ctx, l.a.querier, entry)
	l.Keep(err)
	return erased
}

func (l *lookups) NoticeLog(about ...core.ID) []notice.LoggedNotice {
	columns := func(n *notice.LoggedNotice) []column {
		return []column{
			{"n.about", &n.Key.About},
			{"n.person", &n.Key.Person},
			{"n.kind", &n.Key.Kind},
			{"n.cause", &n.Key.Cause},
			{"n.reminder", &n.Key.Reminder},
			{"n.outcome", &n.Outcome},
			{"n.at", &n.At},
			{"n.author", &n.Author},
			{"n.address", &n.Address},
			{"e.clock", &n.Clock},
			{"t.value", &n.Terms},
		}
	}
	all := selectRows(l, columns, `FROM notice n CROSS JOIN entry e ON e.aggregate = n.statement AND +e.outcome = {outcome: applied}
			LEFT JOIN text t ON t.entry = e.id AND t.field = :terms
		WHERE n.about IN ids(:about) ORDER BY n.at, n.statement`, params{"about": list(about), "terms": bookings.FieldTerms})
	for i := range all {
		all[i].IsUnanswered = all[i].Outcome == noticeUnanswered
		all[i].IsUndone = all[i].Outcome == noticeUndone
	}
	return all
}

func (l *lookups) RefusersOf(address core.Ref) []core.DeviceID {
	all, err := l.a.devices(l.ctx, "SELECT author FROM notice WHERE outcome = {notice: refused} AND address = ?", core.SubjectOf(address))
	l.Keep(err)
	return all
}

func (l *lookups) FirstEmail() (at core.Instant, found bool) {
	found, err := one(l.ctx, l.a, `SELECT n.at FROM notice n CROSS JOIN person p ON p.id = n.person
		WHERE n.outcome = {notice: mailed} AND p.org = ? ORDER BY n.statement LIMIT 1`, []any{l.a.me.Org}, &at)
	l.Keep(err)
	return at, found
}

func (l *lookups) LateCancellations(bookings []core.ID) map[core.ID]core.Instant {
	return l.times(`SELECT b.id, max(n.at)
		FROM booking b CROSS JOIN booking old ON old.room = b.room CROSS JOIN notice n ON n.about = old.id
		WHERE b.id IN ids(?) AND b.state = {booking: confirmed}
			AND old.reinstated_until > 0 AND old.arrival = b.arrival AND old.ended_at <= b.asked_at
			AND n.kind = 'cancelled' AND n.outcome IN ({notice: mailed, phoned}) AND n.at > b.confirmed_at
		GROUP BY b.id`, list(bookings))
}

func (l *lookups) LandingsGiven(agreement core.ID) []notice.GivenLanding {
	columns := func(g *notice.GivenLanding) []column {
		return append(guestColumns("v.id", &g.Guest), column{"t.value", &g.Said})
	}
	return selectRows(l, columns, `FROM (
			SELECT p.arrival, b.room AS record, b.confirmed_at AS given FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
				WHERE b.id = :agreement AND p.left_on IS NULL
			UNION ALL SELECT arrival, offer, asked_at FROM pairing WHERE id = :agreement
		) x CROSS JOIN aggregate g ON g.subject = x.arrival CROSS JOIN arrival v ON v.arrival = g.id
			CROSS JOIN entry e ON e.aggregate = x.record CROSS JOIN text t ON t.entry = e.id
		WHERE max(v.lands_since, v.airport_since) BETWEEN 1 AND x.given - 1 AND instant(e.clock) = x.given AND t.field = :landings
		ORDER BY max(v.lands_since, v.airport_since), v.id`, params{"agreement": agreement, "landings": guests.FieldLandings})
}

func (l *lookups) UnreadSince(since core.Instant) []command.UnreadMessage {
	unread, err := l.a.unreadMessages(l.ctx, "m.at > ?", since)
	l.Keep(err)
	return unread
}

func (l *lookups) WrittenAt(at core.Instant, s notice.Subjects) []core.Ref {
	columns := func(r *core.Ref) []column { return []column{{"d.key", &r.Device}, {"e.id - (d.id << 40)", &r.Seq}} }
	return selectRows(l, columns, `FROM entry e CROSS JOIN device d ON d.id = e.id >> 40
		WHERE instant(e.clock) = :at AND e.aggregate IN (SELECT room FROM booking WHERE id = :agreement
			UNION ALL SELECT offer FROM pairing WHERE id = :agreement
			UNION ALL SELECT id FROM aggregate WHERE subject = :guest
			UNION ALL SELECT b.room FROM booking_person p CROSS JOIN booking b ON b.booking = p.booking WHERE p.arrival = :roomsOf
			UNION ALL SELECT statement FROM statement WHERE kind IN list(:kinds))`,
		params{"at": at, "agreement": s.Agreement, "guest": orNull(s.Guest), "roomsOf": orNull(s.RoomsOf), "kinds": kindsOf(s.Statements...)})
}

func (l *lookups) Tracker() *computer.Tracker {
	if l.a.cachedTracker != nil {
		return l.a.cachedTracker
	}
	standing, err := l.a.delivery(l.ctx)
	l.Keep(err)
	tracker := computer.NewTracker(standing, l.a.sys, l.a.self)
	if err == nil {
		l.a.cachedTracker, l.a.receipts = tracker, map[core.DeviceID]computer.Receipt{}
	}
	return tracker
}

// Holds must follow Tracker.
func (l *lookups) Holds(holder core.DeviceID, entries []core.Ref) bool {
	receipt, isKnown := l.a.receipts[holder]
	if !isKnown {
		var err error
		receipt, err = receiptOf(l.ctx, l.a, holder)
		if l.Keep(err); l.err != nil {
			return false
		}
		l.a.receipts[holder] = receipt
	}

	for _, e := range entries {
		log, err := deviceNumber(l.ctx, l.a, e.Device)
		l.Keep(err)
		if e.Device == holder || receipt.Logs[log].Seq >= e.Seq {
			continue
		}
		isRecorded, err := wasDelivered(l.ctx, l.a, holder, e)
		if l.Keep(err); !isRecorded {
			return false
		}
	}
	return len(entries) > 0
}
