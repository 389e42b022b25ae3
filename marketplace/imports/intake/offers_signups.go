package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// oneOfferARow returns the table with a row for each box that a volunteer ticked: "Airport pickup;Buddy;".
func oneOfferARow(t *Table, column int) *Table {
	split := *t
	split.Rows = nil
	for _, row := range t.Rows {
		answers := ticked(row.Cells[column])
		if len(answers) == 0 || row.markup.StrikeOf(column) != 0 {
			split.Rows = append(split.Rows, row)
			continue
		}
		for _, answer := range answers {
			row.Cells = slices.Clone(row.Cells)
			row.Cells[column] = answer
			split.Rows = append(split.Rows, row)
		}
	}
	return &split
}

// ticked returns one answer for each kind of help in a cell, and any answer that names neither help nor a room.
func ticked(cell string) (answers []string) {
	seen := map[core.OfferKind]bool{}
	cell = noRoomBut.ReplaceAllString(cell, "")
	for answer := range strings.FieldsFuncSeq(cell, func(c rune) bool { return strings.ContainsRune(";,\n", c) }) {
		if _, ok := offerKind(answer); !ok && !offersNoHelp(answer) {
			answers = append(answers, strings.TrimSpace(answer))
		}
		for _, part := range listed(answer) {
			if kind, ok := offerKind(part); ok && !seen[kind] && !offersNoHelp(part) {
				seen[kind], answers = true, append(answers, part)
			}
		}
	}
	return answers[:min(len(answers), len(core.OfferKinds()))]
}

// offersNoHelp reports whether an answer is empty, a no, or the offer of a room.
func offersNoHelp(answer string) bool {
	_, offered := offerKind(answer)
	_, named := kindNamed(answer)
	refuses := !offered && (named || roomNames.MatchString(written.Fold(answer)))
	return saysNothing(answer) || namesRoom(answer) || refuses
}

var (
	roomNames = regexp.MustCompile(`\b(room|bedroom|host|hosting|accommodation)\b`)
	roomLater = regexp.MustCompile(`\b(room|host) (until|till|before)\b`) // "No room until March" offers one
)

// noRoomBut matches the start of an answer such as "No spare room, sorry, but I can be a buddy".
var noRoomBut = regexp.MustCompile(`(?i)^(sorry\W+)?(i )?((have )?no|(do not|don.?t) have a) (spare )?room(\W+sorry)?(\W+but\b|\s*[,.;]|$)`)

// namesRoom reports whether an answer to "How can you help?" offers a room.
func namesRoom(answer string) bool {
	return affirms(answer, roomNames) || roomLater.MatchString(written.Fold(answer))
}

// who tells volunteers apart, including those who are not members yet.
func (r *offerReader) who(volunteer core.ID, org string) string {
	if volunteer.IsZero() {
		return identity(r.volunteerName(), org, r.memberEmail())
	}
	return volunteer.String()
}

// noteAnswerer makes the row replace the volunteer's earlier answers, unless a reference or title makes it a separate offer.
func (r *offerReader) noteAnswerer(volunteer core.ID, org string) {
	if r.o.allHelp && r.text("title") == "" && (r.text("ref") == "" || r.read.numbersRows(r.t)) {
		r.answerer, r.wholeAnswer, r.about = r.who(volunteer, org), true, volunteer
	}
}

// signUp adjusts an offer from a form, whose other answers are for all the help that one person ticked.
func (r *offerReader) signUp(f *core.OfferFacts) {
	if offersNoHelp(r.text("kind")) {
		r.leftOut = "has no offer of help"
		return
	}
	if f.Kind != core.OfferPickup {
		f.Airports = nil
		if isAboutSeats(r.heading("capacity")) {
			f.Capacity = 0
		}
	}
	switch ref := r.text("ref"); {
	case ref == "" || r.read.numbersRows(r.t):
		f.Import = [16]byte{}
		r.same = r.who(f.Volunteer, f.Org) + "\x00" + f.Kind.String() + "\x00" + written.Fold(r.title())
	case namesOtherHelp(r.text("kind")):
		f.Import = importKey(core.AggregateOffer, r.o.Source, f.Org, ref+"\x00"+written.Fold(r.text("kind")))
	case r.o.primary != nil && r.o.primary[r.row.Line] != f.Kind:
		f.Import = r.keyFrom("ref", ref, func(ref string) [16]byte {
			return importKey(core.AggregateOffer, r.o.Source, f.Org, ref+"\x00"+f.Kind.String())
		})
	}
}

// seatsKey is a driver's seats, in a list that has another column for the limit on other help.
const seatsKey = "capacity:seats"

func isAboutSeats(heading string) bool { return strings.Contains(written.Fold(heading), "seat") }

// addSeats uses both "Seats" and "Maximum people", which otherwise compete for one field.
func (m Mapping) addSeats(t *Table, all []columnMatch, taken map[int]bool, points []float64) {
	first, ok := m["capacity"]
	if !ok {
		return
	}
	for _, c := range all {
		heading := written.Fold(t.Header[c.column])
		named := strings.HasPrefix(heading, "max") && strings.Contains(heading, "people")
		vague := c.points < enough || c.loose && !named || heading == "number"
		if c.key != "capacity" || taken[c.column] || vague || isAboutSeats(heading) == isAboutSeats(t.Header[first]) {
			continue
		}
		if named {
			c.points = sure
		}
		taken[c.column], points[c.column], m[seatsKey] = true, c.points, c.column
		if !isAboutSeats(heading) {
			m["capacity"], m[seatsKey] = c.column, first
		}
		return
	}
}

func (r *offerReader) capacity(kind core.OfferKind) int {
	key := "capacity"
	if kind == core.OfferPickup && r.m.has(seatsKey) && r.read.all[key] == "" {
		key = seatsKey
	}
	return r.whole(key, 1, 100)
}

// primaryKinds returns, by line, the kind of offer that a row's reference belongs to.
func primaryKinds(t *Table, column int) map[int]core.OfferKind {
	all := map[int]core.OfferKind{}
	for _, row := range t.Rows {
		all[row.Line], _ = kindNamed(row.Cells[column]) // as earlier versions chose it, so that keys do not move
	}
	return all
}

// byEmail finds the row's volunteer by their email address. ok is false if their name must decide.
func (r *offerReader) byEmail(name, org string) (id core.ID, theirOrg string, ok bool) {
	email := r.memberEmail()
	if r.refuseOthersEmail(name, email, r.o.members, r.o.expected) {
		return id, org, true
	}
	if m := r.o.members.withEmail(email); m != nil {
		return m.ID, m.Org, true
	}
	person := newReader(r.t, cmp.Or(r.o.people, r.read), PeopleColumns, r.row) // offers have no phone column
	if m := r.o.members.withName(name, org, email); m != nil && !r.mayBeNamesake(r.o.members, m, email, person.text("phone")) {
		return m.ID, m.Org, true
	}
	_, awaited := r.o.awaited[identity(name, org, email)]
	if _, expected := r.o.expected[identity(name, org, email)]; expected || awaited {
		return id, org, true
	}
	if email != "" {
		r.fail("email", "Nobody in Settle has this email address. Import this list as “hosts and volunteers” first, then "+
			"import it again to add the offers.")
	}
	return id, org, email != ""
}
