package diary

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

const (
	// MaxText is the most characters in a note.
	MaxText = 2000

	furthestDue = 731 // days from today
	daysToAct   = 14  // a reminder that is put off stays on Home for at least this long
	mostSealed  = 40  // computers; any others are passed the key
)

func decide(v command.View, f func(*desk) ([]core.Draft, error)) ([]core.Draft, error) {
	var refusal error = core.Errorf(core.Unavailable, "Notes are not available on this computer.")
	drafts, err := withDesk(v, func(d *desk) (drafts []core.Draft) {
		drafts, refusal = f(d)
		return drafts
	})
	return drafts, cmp.Or(err, refusal)
}

// Add writes a note about a guest or member. With a due day, it is also a reminder.
type Add struct {
	About core.ID // or Nobody, for a general reminder, which is due today by default
	Text  string
	Due   core.Date
	Owner core.ID // zero is the writer; a colleague is reminded today, unless there is a due day

	quotes   string // see Quote
	email    Email
	guestOrg string
	left     core.ID   // see HasLeft
	listed   string    // see FromList
	bed      core.Date // see ToBook
}

// Decide implements [command.Command].
func (c Add) Decide(v command.View) ([]core.Draft, error) {
	return decide(v, func(d *desk) ([]core.Draft, error) {
		s := d.subject(c.About)
		if s.isRoom && c.quotes == "" { // nobody can tell yet who lives there, and must not read it
			s = &subject{}
		}
		org, err := d.trustFor(s)
		if err != nil {
			return nil, err
		}
		if c.guestOrg != "" && d.actsFor(d.me, c.guestOrg) {
			org = c.guestOrg
		}
		if !d.mayRead(d.me, s, org) {
			return nil, core.Errorf(core.Changed, "You cannot add this note at the moment. "+
				"If it cannot wait, ask another lead or a coordinator to add it.")
		}
		text := strings.TrimSpace(strings.ReplaceAll(c.Text, "\r\n", "\n"))
		if c.quotes != "" && d.hasNote(s, text, c.email) || c.listed != "" && d.hasListed(s, c.listed) {
			return nil, nil
		}
		owner := cmp.Or(c.Owner, d.me.Person)
		if owner != d.me.Person || c.About == Nobody {
			c.Due = cmp.Or(c.Due, d.today)
		}
		readers := d.readers(s, org)
		if err := cmp.Or(checkText(text), d.checkDue(cmp.Or(c.Due, d.today)), checkOwner(owner, readers)); err != nil {
			return nil, err
		}
		content := fields{fieldText: text, fieldOwner: owner.String()}
		if c.quotes != "" {
			content[fieldQuotes] = c.quotes
		}
		if e := c.email; e.Digest != "" {
			content[fieldDigest], content[fieldBooking], content[fieldPairing] = e.Digest, e.Booking.String(), e.Pairing.String()
			content[fieldUndated] = e.Undated
		}
		if len(c.email.Bookings) > 0 {
			content[fieldBookings] = joinIDs(c.email.Bookings)
		}
		if !c.left.IsZero() {
			content[fieldLeft] = c.left.String()
		}
		if !c.bed.IsZero() {
			content[fieldBed] = c.bed.String()
		}
		if c.listed != "" {
			content[fieldListed] = c.listed
		}
		if !c.Due.IsZero() {
			content[fieldDue] = c.Due.String()
		}
		return d.draft(s, Line{Org: org, Until: d.keptUntil(s, org, c.Due), Fields: content}, readers), nil
	})
}

// trustFor returns the trust that a new note belongs to. Its refusals say nothing that the user does not know.
func (d *desk) trustFor(s *subject) (string, error) {
	switch {
	case !d.me.Roles.Has(staffRoles):
		return "", core.Errorf(core.NotAllowed, "Only recruitment leads and coordinators can add notes. Ask one of them.")
	case len(s.records) == 0:
		return "", core.Errorf(core.NotFound, "Settle cannot find this person. Check the list of arrivals or members.")
	case s.guest != nil && !d.actsFor(d.me, s.org):
		return "", core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can add a note about this person. "+
			"Ask one of them.", command.OrgLabel(s.org))
	case s.erased:
		return "", core.Errorf(core.Refused, "You cannot add a note, because this person’s details have been erased.")
	case slices.Contains(d.exclusion(s).Barred, d.me.Person):
		return "", core.Errorf(core.NotAllowed, "You cannot add or read notes about yourself, "+
			"someone you live with, or a guest in your home. Ask another lead or a coordinator.")
	case !d.actsFor(d.me, s.org): // hosts and volunteers also help other trusts' guests
		return d.me.Org, nil
	}
	return s.org, nil
}

func checkText(text string) error {
	hidden := func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }
	switch length := utf8.RuneCountInString(text); {
	case length == 0:
		return core.Errorf(core.Invalid, "Enter the note.")
	case length > MaxText:
		return core.Errorf(core.Invalid, "The note must be %d characters or fewer. You entered %d.", MaxText, length)
	case !utf8.ValidString(text) || strings.ContainsFunc(text, hidden):
		return core.Errorf(core.Invalid, "Some characters in the note cannot be read. Enter the text again.")
	}
	return nil
}

func (d *desk) checkDue(day core.Date) error {
	if day < d.today || day > d.today+furthestDue {
		return core.Errorf(core.Invalid, "The date of the reminder must be today or within the next 2 years.")
	}
	return nil
}

func checkOwner(owner core.ID, readers []core.Actor) error {
	if !slices.ContainsFunc(readers, func(a core.Actor) bool { return a.Person == owner }) {
		return core.Errorf(core.Refused, "That person cannot read this note. Choose another lead at this trust, or a coordinator.")
	}
	return nil
}

// keptUntil is the end of a month, because the date is not encrypted, and an exact one could identify a guest.
func (d *desk) keptUntil(s *subject, org string, due core.Date) core.Date {
	last := max(d.today, due)
	if s.guest != nil {
		booked, err := d.index.BookedUntil(s.records)
		d.found(err)
		last = max(last, booked, s.guest.Facts.At.Date()+core.Date(s.guest.Facts.Nights))
	}
	day := (last + core.Date(d.sys.Retention(org))).Time()
	return min(core.NewDate(day.AddDate(0, 1, -day.Day()).Date()), core.MaxDate)
}

// draft never seals to the leads' ring, which the guest's host may be given later.
func (d *desk) draft(s *subject, l Line, readers []core.Actor) []core.Draft {
	l.Fields[fieldAbout] = s.records[0].String()
	l.Fields[fieldBarred] = joinIDs(d.exclusion(s).Barred)
	l.Fields[fieldStops] = joinIDs(d.exclusion(s).Stops)
	seal := core.Seal{Class: core.ClassB, Fields: l.Fields}
	for _, a := range readers[:min(len(readers), mostSealed)] {
		seal.Devices = append(seal.Devices, a.Device)
	}
	return []core.Draft{{
		Fact: &core.RecordNoted{Org: l.Org}, Private: core.Private{Seal: []core.Seal{seal}}, DeleteAfter: l.Until,
	}}
}

// onNote decides a command about a note. One that the user may not read is treated as missing.
func onNote(v command.View, id core.ID, f func(*desk, *thread) ([]core.Draft, error)) ([]core.Draft, error) {
	return decide(v, func(d *desk) ([]core.Draft, error) {
		t := d.book().byID[id]
		if t == nil || !d.shows(t) {
			return nil, core.Errorf(core.NotFound, "Settle cannot find this note. It may have been erased. Check the list of notes.")
		}
		return f(d, t)
	})
}

func (d *desk) change(t *thread, content fields) []core.Draft {
	content[fieldNote] = t.Subject.String()
	content[fieldTurn] = strconv.Itoa(t.lastTurn + 1)
	return d.draft(d.subject(t.about), Line{Org: t.Org, Until: t.Until, Fields: content}, d.readersOf(t))
}

// MarkDone takes a note off Home and out of the warnings. It stays in the person's record.
type MarkDone struct {
	Note   core.ID
	Reopen bool
}

// Decide implements [command.Command].
func (c MarkDone) Decide(v command.View) ([]core.Draft, error) {
	return onNote(v, c.Note, func(d *desk, t *thread) ([]core.Draft, error) {
		if t.done != c.Reopen {
			return nil, nil
		}
		return d.change(t, fields{fieldDone: strconv.FormatBool(!c.Reopen)}), nil
	})
}

// Undo implements [command.Undoable].
func (c MarkDone) Undo(command.Receipt) (command.Command, bool) {
	return MarkDone{Note: c.Note, Reopen: !c.Reopen}, true
}

// PutOff gives a note another due day, and reopens it if it was done.
type PutOff struct {
	Note core.ID
	Due  core.Date
}

// Decide implements [command.Command].
func (c PutOff) Decide(v command.View) ([]core.Draft, error) {
	return onNote(v, c.Note, func(d *desk, t *thread) ([]core.Draft, error) {
		if err := d.checkDue(c.Due); err != nil {
			return nil, err
		}
		if c.Due > t.Until-daysToAct {
			return nil, core.Errorf(core.Refused, "This note will be deleted after %s. "+
				"For a reminder after %s, add a new note.", t.Until.Long(), (t.Until - daysToAct).Long())
		}
		return d.change(t, t.reopening(fields{fieldDue: c.Due.String()})), nil
	})
}

// reopening leaves an open note's state alone, because a colleague may have marked it as done meanwhile.
func (t *thread) reopening(content fields) fields {
	if t.done {
		content[fieldDone] = "false"
	}
	return content
}

// HandOver gives a reminder to another reader. A note without a due day becomes due today.
type HandOver struct {
	Note, Owner core.ID
	Choices     []Reader // for a form
}

// Decide implements [command.Command].
func (c HandOver) Decide(v command.View) ([]core.Draft, error) {
	return onNote(v, c.Note, func(d *desk, t *thread) ([]core.Draft, error) {
		if err := checkOwner(c.Owner, d.readersOf(t)); err != nil {
			return nil, err
		}
		content := fields{fieldOwner: c.Owner.String()}
		if t.due.IsZero() {
			content[fieldDue] = d.today.String()
		}
		return d.change(t, t.reopening(content)), nil
	})
}

// Erase removes a note from every computer.
type Erase struct{ Note core.ID }

// Decide implements [command.Command].
func (c Erase) Decide(v command.View) ([]core.Draft, error) {
	return onNote(v, c.Note, func(d *desk, t *thread) ([]core.Draft, error) {
		if !d.mayErase(t.Line) {
			return nil, core.Errorf(core.NotAllowed, "Only the person who wrote this note or a coordinator can erase it. Ask one of them.")
		}
		return d.erasures(append([]*Line{t.Line}, t.changes...)), nil
	})
}
