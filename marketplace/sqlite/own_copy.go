package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/oplog"
)

// A partial computer holds only its owner's records. Where a page needs a value from someone else's, it reads the copy
// that a lead's computer has written (own_copy_duty.go). OWN_COPY.md gives the reasons.

// settingPartial is set in a data file that lacks other people's records.
const settingPartial = "copy.partial"

// IsPartial implements [command.Index].
func (x storeIndex) IsPartial() bool { return x.a.partial }

// user returns who is at this computer. Someone who has gained a full role cannot use it until all the records are here.
func (m *meta) user(sys *core.System, self core.DeviceID) (core.Actor, bool) {
	actor, isMember := sys.ActorOf(self)
	if m.partial {
		actor.Roles &^= core.FullRoles
	}
	return actor, isMember
}

// isOwn reports whether a computer belongs to this one's user.
func (t *tx) isOwn(device core.DeviceID) bool {
	d, self := t.sys.Devices[device], t.sys.Devices[t.meta.self]
	return d != nil && self != nil && d.Person == self.Person
}

// copiedFor returns the booking or pairing of a statement that copies values, and zero for any other fact.
func copiedFor(fact core.Fact) core.ID {
	switch f := fact.(type) {
	case *core.RentStated:
		return f.Booking
	case *core.RentListed:
		return f.Booking
	case *core.PlanCopied:
		return f.About
	}
	return core.ID{}
}

// projectCopied lists a statement that copies values; nil removes it. own is as in projectNotice.
func projectCopied(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, _ error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM copied WHERE statement = ?", a.id)
	}
	about, hours := copiedFor(e.Fact), 0
	if about.IsZero() {
		return false, nil
	}
	if plan, ok := e.Fact.(*core.PlanCopied); ok {
		hours = plan.TurnHours
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return true, err
	}
	return true, t.exec(ctx, "INSERT OR REPLACE INTO copied (statement, about, kind, hours, entry) VALUES (?, ?, ?, ?, ?)",
		a.id, about, e.Kind, hours, entry)
}

// lastCopyClock is zero unless a fact is a copy, and there are others about its agreement. The newest counts, so without it
// a computer with a slower clock could not correct one.
func (t *tx) lastCopyClock(ctx context.Context, fact core.Fact) (last oplog.Clock, err error) {
	if about := copiedFor(fact); !about.IsZero() {
		_, err = one(ctx, t, `SELECT ifnull(max(e.clock), 0) FROM copied c CROSS JOIN entry e ON e.id = c.entry
			WHERE c.about = ? AND c.kind = ?`, []any{about, fact.Kind()}, &last)
	}
	return last, err
}

// copiesAbout returns the statements of one kind about some bookings or pairings, oldest first.
func (a *asking) copiesAbout(ctx context.Context, kind core.Fact, agreements ...core.ID) ([]*core.Entry, error) {
	entries, err := entriesWhere(ctx, a.querier, `id IN (SELECT c.entry FROM json_each(?) j
		CROSS JOIN copied c ON c.about = unhex(j.value) AND c.kind = ?)`, list(agreements), kind.Kind())
	return foldable(entries), err
}

// Copies returns an organisation's statements of one kind, oldest first.
func (l *lookups) Copies(kind core.Fact, org string) []*core.Entry {
	all := l.entries("id IN (SELECT entry FROM copied WHERE kind = ?)", kind.Kind())
	return bookings.PaymentFactsOf(l.a.sys, l.a.me, all, org, l.a.today).Entries
}

// isMaskedHelper reports whether the user is a stopped host or volunteer who gets copies. Their order does not say what they had
// seen of other hosts' and volunteers' logs, so the mask hides even what those people did before the stop.
func (a *asking) isMaskedHelper() bool { return a.mask != nil && !a.me.Roles.Has(core.FullRoles) }

// ReadsStatedRent reports whether the user's rent must come from copies. A mask hides a guest's other stays from a stopped
// host, who would then be promised nights that the trust will not pay for. But if no lead has written any copies yet,
// "not known yet" would give the stop away.
func (l *lookups) ReadsStatedRent() bool {
	if l.a.partial {
		return true
	}
	return l.a.isMaskedHelper() && l.exists("SELECT 1 FROM copied WHERE kind = ? LIMIT 1", core.RentStated{}.Kind())
}

// StatedRents implements [notice.Records].
func (l *lookups) StatedRents() []*core.Entry {
	statements, err := l.a.copiesAbout(l.ctx, core.RentStated{}, l.ids("SELECT id FROM booking WHERE left_on = 0")...)
	l.Keep(err)
	return statements
}

// planCopy is a [core.PlanCopied] with its text.
type planCopy struct {
	core.PlanCopied
	going string
}

// lastPlanCopy returns nil if nothing has been copied about that guest of an agreement.
func (a *asking) lastPlanCopy(ctx context.Context, agreement, guest core.ID) (*planCopy, error) {
	all, err := a.copiesAbout(ctx, core.PlanCopied{}, agreement)
	for _, e := range slices.Backward(all) {
		if f := e.Fact.(*core.PlanCopied); f.Guest == guest {
			text, err := a.s.text(ctx, a.querier, e.Ref)
			return &planCopy{*f, text[core.FieldDescription]}, err
		}
	}
	return nil, err
}

// ownPlanCopy is nil unless the user has to rely on a copy. A pastoral contact holds the plan itself.
func (a *asking) ownPlanCopy(ctx context.Context, agreement, guest core.ID) (*planCopy, error) {
	if !a.partial && !a.isMaskedHelper() {
		return nil, nil
	}
	last, err := a.lastPlanCopy(ctx, agreement, guest)
	if last == nil || last.Reader != a.me.Person {
		return nil, err
	}
	return last, err
}

// copiedTurnHours selects the hours of a volunteer's turn on pairing p, on a partial computer.
const copiedTurnHours = `(SELECT nullif(c.hours, 0) FROM setting s CROSS JOIN copied c CROSS JOIN entry e ON e.id = c.entry
	WHERE s.key = '` + settingPartial + `' AND c.about = p.id AND c.kind = 'plan.copied' ORDER BY e.clock DESC LIMIT 1)`

// settingActed is the last entry of the user's last command, on a partial computer. A file that she wrote for any other
// reason, such as a duty, would show other hosts when she got news.
const settingActed = "copy.acted"

func (w *logWriter) noteActed(ctx context.Context) error {
	if !w.acted || admissionOf(w.t.sys, w.actor.Device) != AdmissionPartial {
		return nil
	}
	return w.t.writeNote(ctx, settingActed, oplog.Place{Device: oplog.DeviceID(w.actor.Device), Seq: w.log.tip.Seq})
}

// IsPartial reports whether this data folder lacks other people's records.
func (s *Store) IsPartial(ctx context.Context) (bool, error) {
	m, err := get(ctx, s.readers.look, func(q querier) (meta, error) { return readMeta(ctx, q) })
	return m.partial, err
}
