package intake

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// mayBeOnePerson allows for a middle name, a short form or a new surname. A couple share only their surname.
func mayBeOnePerson(a, b string) bool {
	x, y := foldedWords(a), foldedWords(b)
	n := sharedWords(x, y)
	if n == 0 {
		return false
	}
	// Paul and Paula are two people, so a short form is an initial or lacks at least 3 letters.
	shortFor := func(short, long string) bool {
		return strings.HasPrefix(long, short) && (len(short) == 1 || len(long)-len(short) >= 3)
	}
	return n >= min(len(x), len(y)) || x[0] == y[0] || shortFor(x[0], y[0]) || shortFor(y[0], x[0])
}

// everyName returns a member's name, then their former names and those of their merged records.
func everyName(m *members.KnownMember) []string {
	names := append([]string{m.Name}, m.FormerNames...)
	for i := range m.Duplicates {
		names = append(names, everyName(&m.Duplicates[i])...)
	}
	return names
}

// nameLike returns a member's name, or another name of theirs if a row has that one.
func nameLike(m *members.KnownMember, name string) string {
	for _, other := range everyName(m) {
		if wordsOf(other) == wordsOf(name) {
			return other
		}
	}
	return m.Name
}

// warnOfOtherName points out that one email address has two names, which Settle takes for one person.
func (r *reader) warnOfOtherName(name, other, where string) {
	if wordsOf(name) != wordsOf(other) {
		r.warn("%s has the same email address as %s %s. Settle has assumed they are the same person. "+
			"If they are not, enter a different email address for each person.", name, other, where)
	}
}

// namesake is a member, or a person on an earlier line, whom a new person may duplicate.
type namesake struct {
	name, phone, email string
	line               int // 0 for a member
}

// namesakes finds people by their organisation and name, and by their phone number.
type namesakes map[string][]namesake

func (all namesakes) add(org string, n namesake) {
	const most = 8 // bounds the time for a ward's phone number
	for _, key := range []string{org + " " + wordsOf(n.name), lastDigits(n.phone)} {
		if key != "" && len(all[key]) < most {
			all[key] = append(all[key], n)
		}
	}
}

// warn points out a new person who may be one of the others under another email address.
func (all namesakes) warn(r *reader, c *imports.ImportPerson) {
	phone := lastDigits(c.Phone)
	for _, other := range slices.Concat(all[phone], all[c.Org+" "+wordsOf(c.Name)]) {
		if other.line != 0 && strings.EqualFold(other.email, c.Email) || !mayBeOnePerson(other.name, c.Name) {
			continue
		}
		where, alike := "who is already in Settle", "names are alike"
		if other.line != 0 {
			where = fmt.Sprint("on line ", other.line)
		}
		if phone != "" && phone == lastDigits(other.phone) {
			alike = "phone numbers are the same"
		}
		r.warn("%s may be the same person as %s, %s, because their %s. Settle has treated them as 2 people. %s",
			c.Name, other.name, where, alike, howToMergePeople)
		return
	}
}

const howToMergePeople = "If they are the same person, open either record on the People page after the import. " +
	"Then select “Merge with a duplicate”. In settlectl, use member merge."

// buildings tells a corrected address from another building with the same room numbers.
type buildings struct {
	confirmed int // rows that have their room's address
	moved     []movedRoom
}

type movedRoom struct {
	source          *Row
	title, from, to string
	numbered, asked bool
}

func (b *buildings) compare(r *row, stored reimport.StoredRoom) {
	c := r.command.(imports.ImportRoom)
	was, is := foldedWords(stored.Address), foldedWords(c.Address)
	switch {
	case len(was) == 0 || len(is) == 0:
	case rooms.IsSameAddress(stored.Address, c.Address), c.Moved != core.SwitchKept,
		sharedWords(was, is) == len(was) || sharedWords(is, was) == len(is): // perhaps with a hall's block or street added
		b.confirmed++
	default:
		b.moved = append(b.moved, movedRoom{r.source, stored.Title, stored.Address, c.Address, c.Number != "", r.askedIfMoved})
	}
}

// checkAddresses refuses a list that would move most of its rooms, unless the rooms are known by more than their
// numbers. Otherwise it points out each move.
func (p *Plan) checkAddresses(known bool) error {
	moved := p.buildings.moved
	say := func(m movedRoom) string {
		return fmt.Sprintf("“%s” is already in Settle with the address “%s”, but this list shows “%s”.", m.title, m.from, m.to)
	}
	assumed := slices.DeleteFunc(slices.Clone(moved), func(m movedRoom) bool { return m.asked })
	matched := p.Updated + p.Unchanged + len(moved) - len(assumed) // with the rows that wait for an answer
	if !known && 2*len(moved) > matched && (len(p.table.Rows) > 1 || moved[0].numbered) {
		return core.Errorf(core.Refused, "Line %d: %s %s If the old address was wrong, change it on the Our rooms page first.",
			moved[0].source.Line, say(moved[0]), howToNameList)
	}
	for _, m := range assumed {
		p.remark(m.source, say(m)+" Settle has assumed it is the same room. If it is another room, give it its own reference or title.")
	}
	return nil
}
