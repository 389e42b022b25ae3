package diary

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// About returns the notes about a guest or member that the user may read, newest first.
func About(v command.View, person core.ID) ([]Note, error) {
	return withDesk(v, func(d *desk) (all []Note) {
		book := d.book()
		if len(book.Lines) == 0 {
			return nil
		}
		for _, t := range d.threadsAbout(book, d.subject(person)) {
			if d.shows(t) {
				all = d.appendOnce(all, t)
			}
		}
		return all
	})
}

// HostsToCheck returns the hosts of some rooms, or none if there are no notes to look for. It folds no room, because a
// cohort lists thousands.
func HostsToCheck(v command.View, rooms []core.ID) ([]core.ID, error) {
	return withDesk(v, func(d *desk) []core.ID {
		book := d.book()
		if len(book.Lines) == 0 {
			return nil
		}
		hosts, err := d.index.HostsOf(rooms)
		d.found(err)
		return slices.DeleteFunc(hosts, func(id core.ID) bool { return d.sys.Persons[id] == nil && book.byRecord[id] == nil })
	})
}

// Search returns the newest notes that contain some words. No words find every note, and a limit of 0 is no limit.
func Search(v command.View, words string, limit int) ([]Note, error) {
	return newest(v, limit, func(t *thread) bool { return written.Holds(written.Fold(t.Fields[fieldText]), words) })
}

// WithID returns the notes whose IDs start with some digits.
func WithID(v command.View, prefix string) ([]Note, error) {
	return newest(v, 0, func(t *thread) bool { return strings.HasPrefix(t.Subject.String(), prefix) })
}

// JustAdded is [WithID] for a note that this computer has just written. It does not decrypt the earlier ones.
func JustAdded(v command.View, id core.ID) ([]Note, error) {
	return withDesk(v, func(d *desk) []Note {
		notes, err := d.index.OpenNotesFrom(id)
		if !d.found(err) {
			return nil
		}
		t := bookOf(notes).byID[id]
		if t == nil || !d.shows(t) {
			return nil
		}
		return []Note{d.note(t)}
	})
}

func newest(v command.View, limit int, wanted func(*thread) bool) ([]Note, error) {
	return withDesk(v, func(d *desk) (all []Note) {
		book := d.book()
		for _, l := range slices.Backward(book.Lines) {
			t := book.byID[l.Subject]
			if t == nil || !wanted(t) || !d.shows(t) {
				continue
			}
			all = d.appendOnce(all, t)
			if len(all) == limit {
				break
			}
		}
		return all
	})
}

// Latest returns the start of each person's newest note that is not done.
func Latest(v command.View, people []core.ID) (map[core.ID]string, error) {
	return withDesk(v, func(d *desk) map[core.ID]string {
		book, latest := d.book(), map[core.ID]string{}
		if len(book.Lines) == 0 {
			return nil
		}
		for _, id := range people {
			all := book.about(d.subject(id).records)
			if i := slices.IndexFunc(all, func(t *thread) bool { return !t.done && d.shows(t) && !d.isRecorded(t) }); i >= 0 {
				latest[id] = excerpt(all[i].Fields[fieldText])
			}
		}
		return latest
	})
}

// Reminders returns everyone's open reminders that the user may read, soonest first.
func Reminders(v command.View, limit int) ([]Note, error) {
	return withDesk(v, func(d *desk) (all []Note) {
		for _, t := range d.book().reminders {
			if len(all) < limit && d.shows(t) && !d.isRecorded(t) {
				all = d.appendOnce(all, t)
			}
		}
		return all
	})
}

// daysForOwner is how long a reminder waits for an owner who may be away. It allows for a weekend.
const daysForOwner = 3

// Due returns the reminders for the user's Home: their own, their trust's emails, and those that their owner has left or may not see.
func Due(v command.View) ([]Note, error) {
	return withDesk(v, func(d *desk) (all []Note) {
		for _, t := range d.book().reminders {
			if t.due > d.today {
				break
			}
			mine := t.owner == d.me.Person || t.Fields[fieldDigest] != "" && d.sys.IsLeadAt(d.me, t.Org, d.today)
			if d.shows(t) && !d.isRecorded(t) && (mine || d.today >= t.due+daysForOwner || !d.reachesOwner(t)) {
				all = d.appendOnce(all, t)
			}
		}
		return all
	})
}

// Form is what someone needs to know before they add a note. It is zero if they cannot add one.
type Form struct {
	Name    string // of the person whom the note is about
	Advice  string
	Readers []Reader
}

// FormFor looks the same to someone who is kept from the person as it did before.
func FormFor(v command.View, person core.ID) (Form, error) {
	return withDesk(v, func(d *desk) Form {
		s := d.subject(person)
		org, refusal := d.trustFor(s)
		if refusal != nil || s.isRoom {
			return Form{}
		}
		return Form{Name: d.nameOf(s), Readers: d.peopleAt(append(d.readers(s, org), d.me)), Advice: advice(s, org)}
	})
}

func advice(s *subject, org string) string {
	const onRequest = " The person can ask for a copy of it."
	readers := "Leads at " + command.OrgLabel(org) + " and coordinators can read this "
	switch {
	case s.records[0] == Nobody:
		return readers + "reminder, even if they are also hosts. Put anything about a person in a note on their record instead."
	case s.guest == nil:
		return readers + "note, except this person and their household." + onRequest
	}
	return readers + "note, except this person’s hosts." + onRequest
}
