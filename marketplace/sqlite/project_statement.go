package sqlite

import (
	"cmp"
	"context"
	"errors"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// projectAnyStatement offers a statement to each feature in turn; nil removes its rows. One that has a table of its own
// stays out of the general table, which is read without an index.
func projectAnyStatement(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	for _, index := range []func(context.Context, *tx, *aggregate, *core.Entry) error{
		projectNaming, projectContact, projectErased, projectVolunteer, notePayerChanged, noteCopiesChanged,
	} {
		if err := index(ctx, t, a, e); err != nil {
			return err
		}
	}
	for _, project := range []func(context.Context, *tx, *aggregate, *core.Entry) (own bool, err error){
		projectSafety, projectMessage, projectSharedContact, projectNotice, projectLink, projectVersion, projectCopied, projectSigned,
		projectDelivered,
	} {
		if own, err := project(ctx, t, a, e); own || err != nil {
			return err
		}
	}
	return projectStatement(ctx, t, a, e)
}

// projectVolunteer lists a statement under the volunteer whom it describes; nil removes it.
func projectVolunteer(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM volunteer WHERE statement = ?", a.id)
	}
	f, ok := e.Fact.(*core.VolunteerDescribed)
	if !ok {
		return nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	t.dutySources[dutyKey{recordTurn, f.Person}] = volunteerDuties{ctx, t, f.Person}
	return t.exec(ctx, "INSERT OR REPLACE INTO volunteer (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
}

// notePayerChanged makes the guests' duties due, so that the computer of anyone kept from them knows to hide the change.
func notePayerChanged(ctx context.Context, t *tx, _ *aggregate, e *core.Entry) error {
	if e == nil {
		return nil
	}
	switch f := e.Fact.(type) {
	case *core.GuestPayerSet:
		t.replan(f.Arrival)
	case *core.PaymentSet:
		return t.replanWhere(ctx, "SELECT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking WHERE b.id = ?", f.Booking)
	}
	return nil
}

// projectLink lists a statement that links two records under each of them; nil removes it. own is as in projectNotice.
func projectLink(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, _ error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM link WHERE statement = ?", a.id)
	}
	var one, other core.ID
	switch f := e.Fact.(type) {
	case *core.MovePlanned:
		one, other = f.Booking, f.Instead
	case *core.StayAgreed:
		one, other = f.Booking, f.Room
	case *core.BedShared:
		one, other = f.Kept, f.Other
	default:
		return false, nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return true, err
	}
	t.watchLinks(ctx, other)
	return true, t.exec(ctx, `INSERT OR REPLACE INTO link (record, other, statement, kind, entry)
		VALUES (:one, :other, :id, :kind, :entry), (:other, :one, :id, :kind, :entry)`, params{"one": one, "other": other, "id": a.id, "kind": e.Kind, "entry": entry})
}

// projectContact lists a statement under the member whose contact details it holds; nil removes it.
func projectContact(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM member_contact WHERE statement = ?", a.id)
	}
	f, ok := e.Fact.(*core.MemberContact)
	if !ok {
		return nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err == nil && f.Phone != core.SwitchKept { // guests may need the new number
		err = t.touchWhere(ctx, `SELECT b.room FROM booking b WHERE b.room IN (SELECT room FROM room WHERE `+hostedBy+`)
				AND +b.state IN ({booking: accepted, confirmed, arrived})
			UNION SELECT o.offer FROM offer o CROSS JOIN pairing p ON p.offer = o.offer WHERE o.volunteer = ?1 AND p.state = {pairing: accepted}
			UNION SELECT o.offer FROM naming merged CROSS JOIN naming other ON other.statement = merged.statement
				CROSS JOIN offer o ON o.volunteer = other.record WHERE merged.record = ?1 AND merged.kind = ?2`, f.Person, core.MemberMerged{}.Kind())
	}
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO member_contact (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
}

// projectErased lists a statement that a member is erased; nil removes it.
func projectErased(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM member_erased WHERE statement = ?", a.id)
	}
	f, ok := e.Fact.(*core.MemberErased)
	if !ok {
		return nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO member_erased (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
}

// projectMessage writes the rows of the statements about messages; nil removes them. own is as in projectNotice.
func projectMessage(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, err error) {
	if e == nil {
		return false, errors.Join(t.exec(ctx, "DELETE FROM message WHERE statement = ?", a.id),
			t.exec(ctx, "DELETE FROM message_read WHERE statement = ?", a.id))
	}
	switch f := e.Fact.(type) {
	case *core.MessageSent:
		if f.Letter.Device != e.Ref.Device { // nobody announces someone else's letter
			return true, nil
		}
		letter, err := entryRow(ctx, t, f.Letter)
		if err != nil {
			return true, err
		}
		return true, t.exec(ctx, "INSERT OR REPLACE INTO message (statement, id, booking, side, letter_entry, at) VALUES (?, ?, ?, ?, ?, ?)",
			a.id, a.subject, f.Booking, f.To, letter, e.Clock.Instant())
	case *core.MessageRead:
		return true, t.exec(ctx, "INSERT OR REPLACE INTO message_read (statement, message, reader, for_team) VALUES (?, ?, ?, ?)",
			a.id, f.Message, f.Reader, f.ForTeam)
	}
	return false, nil
}

// The outcomes in the table of notices that tell nobody anything. Their address is the id of the unanswered call.
const (
	noticeUnanswered core.NoticeOutcome = iota + 100
	noticeUndone
)

// projectNotice writes the rows of the statements that tell people things; nil removes them.
func projectNotice(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, err error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM notice WHERE statement = ?", a.id)
	}
	switch f := e.Fact.(type) {
	case *core.NoticeGiven:
		k := f.Key
		return true, t.exec(ctx, `INSERT OR REPLACE INTO notice (statement, about, person, kind, cause, reminder, outcome, address, author, at)
			VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`, a.id, k.About[:], k.Person[:], string(k.Kind), k.Cause, k.Reminder, f.Outcome,
			core.SubjectOf(f.Address), e.Ref.Device, e.Clock.Instant())
	case *core.NoticeUnanswered:
		k, outcome := f.Key, noticeUnanswered
		if !f.Undoes.IsZero() {
			outcome = noticeUndone
		}
		return true, t.exec(ctx, `INSERT OR REPLACE INTO notice (statement, about, person, kind, cause, reminder, outcome, address, author, at)
			VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`, a.id, k.About[:], k.Person[:], string(k.Kind), k.Cause, k.Reminder, outcome,
			cmp.Or(f.Undoes, e.Subject), e.Ref.Device, e.Clock.Instant())
	case *core.AddressCopied: // listed with the contact details, so that it is erased with them
		entry, err := entryRow(ctx, t, e.Ref)
		if err != nil {
			return true, err
		}
		return true, t.exec(ctx, "INSERT OR REPLACE INTO member_contact (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
	case *core.MemberContact:
		t.watchAddresses(ctx, f.Person)
	}
	return false, nil
}

// projectSafety lists a statement of package safety; nil removes it. It reports whether the statement is one.
func projectSafety(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, err error) {
	if e == nil {
		return false, errors.Join(t.exec(ctx, "DELETE FROM safety WHERE statement = ?", a.id), t.noteSafetyChanged(ctx))
	}
	key, own := safety.ListKeyOf(e)
	if !own {
		return false, nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err == nil {
		err = t.exec(ctx, "INSERT OR REPLACE INTO safety (statement, list, about, entry) VALUES (?, ?, ?, ?)",
			a.id, int(key.List), key.About[:], entry)
	}
	if err != nil || key.List == safety.ListAnswers {
		t.safety.Answered = append(t.safety.Answered, key.About)
		return true, err
	}
	t.safety.Lists = append(t.safety.Lists, key)
	if key.List == safety.ListStops { // a search may be waiting for someone who is stopped now
		err = errors.Join(t.exec(ctx, "UPDATE call SET wake = 0 WHERE open AND wake > 0"), t.exec(ctx, "UPDATE help_due SET wake = 0 WHERE wake > 0"))
	}
	if f, ok := e.Fact.(*core.LeadsNoted); ok && (f.Open == core.SwitchOff || !f.Of.IsZero()) {
		t.reviewNotes(ctx, 0)
		err = errors.Join(err, t.retryHeldBack(ctx)) // a stop may have ended, or a computer been confirmed
	}
	return true, errors.Join(err, t.noteSafetyChanged(ctx))
}

func (t *tx) noteSafetyChanged(ctx context.Context) error {
	t.safetyCache = nil
	return t.exec(ctx, "INSERT OR REPLACE INTO safety_revision (one, revision) VALUES (1, ?)", t.nextRevision())
}

// projectSharedContact writes the row of a ContactShared; nil removes it. own is as in projectNotice.
func projectSharedContact(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, err error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM shared_contact WHERE statement = ?", a.id)
	}
	switch f := e.Fact.(type) {
	case *core.MemberContact:
		if p := t.sys.Persons[f.Person]; p != nil && p.Roles.Has(core.RoleLead|core.RoleCoordinator) {
			t.watchShares(ctx).everyone = true
		} else if f.Email == core.SwitchOn || f.Mail == core.SwitchOn {
			t.watchShares(ctx).addresses = true
		}
	case *core.MailDomainsSet:
		t.watchShares(ctx).addresses = true
	case *core.ContactShared:
		entry, err := entryRow(ctx, t, e.Ref)
		if err != nil {
			return true, err
		}
		return true, t.exec(ctx, "INSERT OR REPLACE INTO shared_contact (statement, about, person, source, computers, entry) VALUES (?, ?, ?, ?, ?, ?)",
			a.id, f.About, f.Of, core.SubjectOf(f.Source), f.Computers, entry)
	}
	return false, nil
}

// projectStatement lists a statement that is in effect; nil removes it.
func projectStatement(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		if err := t.noteDiaryChanged(ctx); err != nil { // it may have been a note
			return err
		}
		return t.exec(ctx, "DELETE FROM statement WHERE statement = ?", a.id)
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO statement (statement, id, kind, entry) VALUES (?, ?, ?, ?)", a.id, a.subject, e.Kind, entry)
}

// projectVersion lists a [core.VersionSeen]; nil removes it. It reports whether the statement is one.
func projectVersion(ctx context.Context, t *tx, a *aggregate, e *core.Entry) (own bool, _ error) {
	if e == nil {
		return false, t.exec(ctx, "DELETE FROM version_seen WHERE statement = ?", a.id)
	}
	seen, own := e.Fact.(*core.VersionSeen)
	if !own {
		return false, nil
	}
	return true, t.exec(ctx, "INSERT OR REPLACE INTO version_seen (statement, device, outdated, clock) VALUES (?, ?, ?, ?)",
		a.id, seen.Device, seen.Outdated, int64(e.Clock))
}
