package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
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

// allCopies returns an organisation's statements of one kind, oldest first.
func (a *asking) allCopies(ctx context.Context, kind core.Fact, org string) ([]*core.Entry, error) {
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM copied WHERE kind = ?)", kind.Kind())
	return bookings.PaymentFactsOf(a.sys, a.me, foldable(entries), org, a.today).Entries, err
}

// isMaskedHelper reports whether the user is a stopped host or volunteer who gets copies. Their order does not say what they had
// seen of other hosts' and volunteers' logs, so the mask hides even what those people did before the stop.
func (a *asking) isMaskedHelper() bool { return a.mask != nil && !a.me.Roles.Has(core.FullRoles) }

// readsStatedRent reports whether the user's rent must come from copies. A mask hides a guest's other stays from a stopped
// host, who would then be promised nights that the trust will not pay for. But if no lead has written any copies yet,
// "not known yet" would give the stop away.
func (a *asking) readsStatedRent(ctx context.Context) (bool, error) {
	if a.partial || !a.isMaskedHelper() {
		return a.partial, nil
	}
	return one(ctx, a, "SELECT 1 FROM copied WHERE kind = ? LIMIT 1", []any{core.RentStated{}.Kind()}, nil)
}

// addStatedNights is addOtherNights for someone who cannot see other people's stays.
func (a *asking) addStatedNights(ctx context.Context, f *bookings.PaymentFacts) error {
	if f.Stated != nil {
		return nil
	}
	statements, err := a.allCopies(ctx, core.RentStated{}, f.Org)
	*f = payment.WithStated(*f, statements)
	return err
}

// restatedStays returns when a copy last changed what the guests of each unfinished stay have had, if that was recently.
// On a partial computer, it is the only sign that their other stays have changed who pays.
func (a *asking) restatedStays(ctx context.Context) (map[core.ID]core.Instant, error) {
	if !a.partial {
		return nil, nil
	}
	unfinished, err := a.ids(ctx, "SELECT id FROM booking WHERE left_on = 0")
	if err != nil {
		return nil, err
	}
	statements, err := a.copiesAbout(ctx, core.RentStated{}, unfinished...)
	restated, last := map[core.ID]core.Instant{}, map[core.ID]*core.RentStated{}
	for _, e := range statements {
		now, at := e.Fact.(*core.RentStated), e.Clock.Instant()
		if was := last[now.Booking]; was != nil && !slices.Equal(was.Guests, now.Guests) && at > a.now-notice.NewsDays*day {
			restated[now.Booking] = at
		}
		last[now.Booking] = now
	}
	return restated, err
}

// listedRent returns what hosts have been told of an organisation's lists.
func (a *asking) listedRent(ctx context.Context, org string) ([]*core.RentListed, error) {
	statements, err := a.allCopies(ctx, core.RentListed{}, org)
	return payment.LatestListed(statements), err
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
