package diary

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// Note is a note that the user may read.
type Note struct {
	ID, About  core.ID
	AboutName  string
	OnMember   bool
	At         core.Instant
	Writer     core.ID
	WriterName string
	Text       string
	KeptUntil  core.Date
	MayErase   bool
	Email      Email
	Left       core.ID // the booking, if it says that the guest has left

	Due       core.Date // zero unless it is a reminder
	Owner     core.ID
	OwnerName string
	Done      bool
	Changes   []Change // oldest first

	others     []Reader // who an open reminder can be handed to
	isQuote    bool
	listed     string // see [FromList]
	isRecorded bool   // see [HasLeft]
	stay       Stay   // likewise
}

// Change is something that was done to a reminder.
type Change struct {
	At     core.Instant
	By     core.ID
	ByName string
	Words  string // the rest of a sentence that begins with ByName
}

func (d *desk) note(t *thread) Note {
	s, writer := d.subject(t.about), d.writerOf(t.Line)
	n := Note{
		ID: t.Subject, About: s.records[0], AboutName: d.nameOf(s), OnMember: s.guest == nil && t.about != Nobody,
		At: t.Clock.Instant(), Writer: writer, WriterName: d.memberName(writer),
		Text: t.Fields[fieldText], KeptUntil: t.Until, MayErase: d.mayErase(t.Line), Due: t.due, Done: t.done,
	}
	n.isQuote, n.Email, n.listed = t.Fields[fieldQuotes] != "", t.email(), t.Fields[fieldListed]
	n.Left, n.isRecorded = t.id(fieldLeft), d.isRecorded(t)
	if !n.Left.IsZero() {
		n.stay = d.stay(n.Left)
	}
	n.Done = n.Done || n.isRecorded
	if s.isRoom {
		n.AboutName = t.Fields[fieldQuotes]
	}
	if !t.due.IsZero() {
		n.Owner, n.OwnerName = t.owner, d.memberName(t.owner)
		n.others = slices.DeleteFunc(d.peopleAt(d.readersOf(t)), func(r Reader) bool { return r.Person == t.owner })
	}
	for _, l := range t.changes {
		by := d.writerOf(l)
		n.Changes = append(n.Changes, Change{l.Clock.Instant(), by, d.memberName(by), d.describe(l)})
	}
	return n
}

func (d *desk) describe(change *Line) string {
	switch {
	case change.Fields[fieldOwner] != "":
		return "handed a reminder over to " + d.memberName(change.id(fieldOwner))
	case change.Fields[fieldDue] != "":
		return "moved a reminder to " + change.dueDay().Long()
	case change.Fields[fieldDone] == "true":
		return "marked a note as done"
	}
	return "reopened a note"
}

// Title says who the note is about.
func (n *Note) Title() string {
	switch {
	case n.About == Nobody:
		return "General reminder"
	case n.Email.Digest != "":
		return "Follow up an email about " + n.AboutName
	case !n.Left.IsZero():
		return "Record when " + n.AboutName + " left"
	case n.Due.IsZero():
		return "Note about " + n.AboutName
	}
	return "Reminder about " + n.AboutName
}

// Signature says who wrote the note, and when.
func (n *Note) Signature() string {
	return "Added by " + n.WriterName + " on " + n.At.Date().Long() + "."
}

// Status says who will be reminded, or that the note is done. It is empty for any other note.
func (n *Note) Status() string {
	switch {
	case n.Done:
		return "Done."
	case n.Due.IsZero():
		return ""
	}
	return "Reminder for " + n.OwnerName + " on " + n.Due.Long() + "."
}

// Excerpt returns the start of the text, on one line. A host's own words are not cut, because a condition often comes last.
func (n *Note) Excerpt() string {
	if n.isQuote || n.listed != "" {
		return strings.ReplaceAll(n.Text, "\n", " ")
	}
	return excerpt(n.Text)
}

func excerpt(whole string) string {
	const most = 240
	text := []rune(strings.Join(strings.Fields(whole), " "))
	if len(text) > most {
		return string(text[:most]) + "…"
	}
	return string(text)
}

// Ways returns what any reader can do with the note.
func (n *Note) Ways() []command.Way {
	if n.isRecorded { // reopening it would change nothing
		return nil
	}
	if n.Done {
		return []command.Way{{Label: "Reopen", Do: MarkDone{Note: n.ID, Reopen: true}}}
	}
	ways := []command.Way{{Label: "Mark as done", Do: MarkDone{Note: n.ID}}}
	if n.IsFromList() {
		ways = n.listedWays()
	} else if way, isOffered := n.stay.LeftWay(); isOffered {
		ways = slices.Insert(ways, 0, way)
	}
	if !n.Due.IsZero() {
		ways = append(ways, command.Way{Label: "Change date", Do: PutOff{Note: n.ID}, Open: true})
	}
	if len(n.others) > 0 {
		ways = append(ways, command.Way{Label: "Hand over", Do: HandOver{Note: n.ID, Choices: n.others}, Open: true})
	}
	return ways
}

// Open returns the notes that are not done.
func Open(all []Note) []Note {
	return slices.DeleteFunc(slices.Clone(all), func(n Note) bool { return n.Done })
}
