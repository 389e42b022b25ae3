package diary

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// The sealed fields of a [core.RecordNoted].
const (
	fieldAbout              = core.FieldLetterAbout
	fieldText               = core.FieldLetterText
	fieldTurn               = core.FieldReference // of a change: one more than any that its writer had seen
	fieldQuotes             = core.FieldName      // see Quote
	fieldUndated            = core.FieldNote      // see Email
	fieldListed             = core.FieldTitle     // see FromList
	fieldNote    core.Field = 228                 // the note that a change is about
	fieldDue     core.Field = 229
	fieldOwner   core.Field = 230
	fieldDone    core.Field = 231 // "true" or "false"
	fieldBarred  core.Field = 232 // Exclusion.Barred, as its writer knew it
	fieldStops   core.Field = 233 // Exclusion.Stops, in the same way

	fieldDigest, fieldBooking, fieldPairing core.Field = 234, 235, 236 // see Email

	fieldBookings core.Field = 270 // see Email
	fieldLeft     core.Field = 271 // see HasLeft
	fieldBed      core.Field = 272 // see ToBook
)

type fields = map[core.Field]string

// Line is a note or a change.
type Line command.OpenNote

// id is zero for a field that is missing or malformed.
func (l *Line) id(field core.Field) core.ID {
	if l.Fields[field] == "" {
		return core.ID{}
	}
	id, _ := core.ParseID(l.Fields[field])
	return id
}

func (l *Line) ids(field core.Field) (all []core.ID) {
	for word := range strings.FieldsSeq(l.Fields[field]) {
		if id, err := core.ParseID(word); err == nil {
			all = append(all, id)
		}
	}
	return all
}

func joinIDs(ids []core.ID) string {
	words := make([]string, len(ids))
	for i, id := range ids {
		words[i] = id.String()
	}
	return strings.Join(words, " ")
}

func (l *Line) dueDay() core.Date {
	day, _ := core.ParseDate(l.Fields[fieldDue])
	return day
}

// turn is 0 for a note. It orders a thread, because a colleague's clock may be slow.
func (l *Line) turn() int {
	turn, _ := strconv.Atoi(cmp.Or(l.Fields[fieldTurn], "0"))
	return turn
}

// thread is a note with its changes. The latest value of each field counts.
type thread struct {
	*Line
	changes      []*Line
	about, owner core.ID
	due          core.Date
	done         bool
	lastTurn     int
}

func (t *thread) apply(l *Line) {
	t.lastTurn = l.turn()
	t.due = cmp.Or(l.dueDay(), t.due)
	t.owner = cmp.Or(l.id(fieldOwner), t.owner)
	if done, stated := l.Fields[fieldDone]; stated {
		t.done = done == "true"
	}
}

// notebook is lines arranged for looking up. It never changes, so queries can share it.
type notebook struct {
	Lines []*Line // oldest first

	byID      map[core.ID]*thread
	byRecord  map[core.ID][]*thread
	reminders []*thread // that are not done, by due day
	hasQuotes bool
}

// bookOf arranges a diary's lines only once, because the store gives every query the same diary until a note changes.
func bookOf(notes *command.OpenNotes) *notebook {
	if book, arranged := notes.Book.Load().(*notebook); arranged {
		return book
	}
	lines := make([]*Line, len(notes.Lines))
	for i, l := range notes.Lines {
		lines[i] = (*Line)(l)
	}
	book := newNotebook(lines)
	notes.Book.Store(book)
	return book
}

// newNotebook sorts the lines. It ignores a change whose note is missing or belongs to another trust.
func newNotebook(lines []*Line) *notebook {
	slices.SortFunc(lines, oldestFirst)
	b := &notebook{Lines: lines, byID: map[core.ID]*thread{}, byRecord: map[core.ID][]*thread{}}
	inTurn := slices.Clone(lines)
	slices.SortStableFunc(inTurn, func(x, y *Line) int { return cmp.Compare(x.turn(), y.turn()) })
	for _, l := range inTurn {
		switch t := b.byID[l.id(fieldNote)]; {
		case l.Fields[fieldText] != "":
			t = &thread{Line: l, about: l.id(fieldAbout)}
			t.apply(l)
			b.byID[l.Subject] = t
			b.hasQuotes = b.hasQuotes || l.Fields[fieldQuotes] != ""
			b.byRecord[t.about] = append(b.byRecord[t.about], t)
			b.reminders = append(b.reminders, t)
		case t != nil && t.Org == l.Org:
			for _, same := range b.copiesOf(t) {
				same.apply(l)
			}
			t.changes = append(t.changes, l)
		}
	}
	b.reminders = slices.DeleteFunc(b.reminders, func(t *thread) bool { return t.done || t.due.IsZero() })
	slices.SortStableFunc(b.reminders, func(x, y *thread) int { return cmp.Compare(x.due, y.due) })
	return b
}

// copiesOf returns a thread with any others for its email or list, which 2 leads may have imported before they shared.
func (b *notebook) copiesOf(t *thread) []*thread {
	digest, listed := t.Fields[fieldDigest], t.Fields[fieldListed]
	if digest+listed == "" {
		return []*thread{t}
	}
	return slices.DeleteFunc(slices.Clone(b.byRecord[t.about]), func(other *thread) bool {
		return other.Org != t.Org || other.Fields[fieldDigest] != digest || other.Fields[fieldListed] != listed
	})
}

func oldestFirst(x, y *Line) int {
	return cmp.Or(cmp.Compare(x.Clock, y.Clock), x.Ref.Compare(y.Ref))
}

// about returns the threads on some records, newest first.
func (b *notebook) about(records []core.ID) (all []*thread) {
	for _, id := range records {
		all = append(all, b.byRecord[id]...)
	}
	slices.SortFunc(all, func(x, y *thread) int { return oldestFirst(y.Line, x.Line) })
	return all
}
