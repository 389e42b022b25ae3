package diary

import (
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// Quote returns the notes that keep the words sent with someone's offer. They add nothing that is there already.
// about is a member, or the room of a host who is not one yet.
func Quote(about core.ID, name, words string) (all []Add) {
	const start = "Sent with their offer: "
	for part := range slices.Chunk([]rune(words), MaxText-len(start)) {
		all = append(all, Add{About: about, Text: start + string(part), quotes: name})
	}
	return all
}

// hostOf returns the subject of a note on a room. If the room is retired before it has a host, the note goes too.
func (d *desk) hostOf(id core.ID) *subject {
	room, err := d.view.Room(id)
	if !d.found(err) {
		return &subject{}
	}
	if host := room.HostPerson(); d.sys.Persons[host] != nil {
		return d.subject(host)
	}
	isOutOfUse := room.State == core.RoomRetired && len(room.BookedFrom(core.InstantOf(d.view.Now()))) == 0
	return &subject{records: []core.ID{id}, org: room.Facts.HostOrg, isRoom: true, erased: isOutOfUse}
}

// threadsAbout includes the notes from before a host was a member.
func (d *desk) threadsAbout(book *notebook, s *subject) []*thread {
	if s.guest != nil || len(s.records) == 0 || !book.hasQuotes {
		return book.about(s.records)
	}
	rooms, err := d.index.RoomsOf(s.records[0])
	d.found(err)
	return book.about(slices.Concat(s.records, rooms))
}

func (d *desk) hasNote(s *subject, text string, email Email) bool {
	return slices.ContainsFunc(d.threadsAbout(d.book(), s), func(t *thread) bool {
		return written.Fold(t.Fields[fieldText]) == written.Fold(text) && t.Fields[fieldDigest] == email.Digest && d.shows(t)
	})
}

// appendOnce leaves out the second copy if 2 leads imported an email or list before they shared.
func (d *desk) appendOnce(all []Note, t *thread) []Note {
	n := d.note(t)
	same := func(other Note) bool {
		if n.listed != "" {
			return other.About == n.About && other.listed == n.listed
		}
		return other.About == n.About && other.Email.Digest == n.Email.Digest && written.Fold(other.Text) == written.Fold(n.Text)
	}
	if (n.isQuote || n.listed != "") && slices.ContainsFunc(all, same) {
		return all
	}
	return append(all, n)
}

// isUndone reports whether a line quotes someone whose import has been undone, which leaves them no role or name.
func (d *desk) isUndone(l *Line, s *subject) bool {
	if l.Fields[fieldQuotes] == "" || len(s.records) == 0 {
		return false
	}
	p := d.sys.Persons[s.records[0]]
	if p == nil || p.Roles != 0 {
		return false
	}
	text, err := d.view.Text(p.Name)
	return d.found(err) && text[core.FieldName] == ""
}
