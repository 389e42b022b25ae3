package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// trackedGuest is one person, however many rows she has.
type trackedGuest struct {
	rows    []origin
	name    string
	who     person
	landing core.Date // the earliest that a row gives, or zero
	wantsTo core.Date // a leaving date on a row without a place

	sharesRow, isSecond bool // with a partner, whose contact details the row may have
	isWithdrawn         bool
	hasOwnHome          bool
	saysLeft            bool // her room
	saysLeftTrust       bool

	stays []*trackedStay // in order, as the tracker has them
	own   guests.OwnColumns

	id       core.ID // zero until she has a record
	isNew    bool
	imported imports.ImportArrival
	refusal  string
}

// plainlyWithdrawn matches a note about the whole row, unlike "Cancelled her taxi".
var plainlyWithdrawn = regexp.MustCompile(`(?i)^((offer|candidate|application|visa|she|he|has|is|now) )*(dna|never (came|arrived|travelled)|` + withdrawnPhrases + `)` +
	`( *($|[-–—,.;:(!])| (the |her |his )?(offer|job|post|application|due|because|by|on|as|after|from|\d))`)

// readGuests reads each row's guests and stays.
func (t *Tracker) readGuests() {
	byName := map[string][]*trackedGuest{}
	for _, sheet := range t.sheets {
		screen := newScreener(sheet.table, sheet.reading)
		t.assumeRentPeriods(sheet)
		for _, line := range sheet.table.LeftOut {
			if line.Why == whyOneCell && looksLikeAName(line.Text) && len(strings.Fields(line.Text)) > 1 && line.Text != strings.ToUpper(line.Text) {
				t.LeftOut = append(t.LeftOut, TrackerLine{sheet.label, line.Line, line.Text, "This row " + line.Why + "."})
			}
		}
		for i := range sheet.table.Rows {
			t.readRow(origin{sheet, &sheet.table.Rows[i]}, screen, byName)
		}
	}
	// A cancelled stay does not withdraw a guest who has another row.
	t.withdrawn = slices.DeleteFunc(t.withdrawn, func(g *trackedGuest) bool { return len(byName[wordsOf(g.name)]) > 0 })
	for _, g := range t.guests {
		t.completeStays(g)
	}
}

func (t *Tracker) readRow(o origin, screen *screener, byName map[string][]*trackedGuest) {
	mark, isLeftOut := t.screenRow(o, screen)
	if screen.crossedOut(o.row) {
		o.row.markup.Struck = nil
	}
	r := t.newStayReader(o, screen.roles)
	names := r.guestNames()
	if len(names) == 1 && namesNobody.MatchString(written.Fold(names[0])) {
		if !isLeftOut {
			t.listEmptyRoom(r)
		}
		return
	}
	if len(names) == 0 {
		t.refuseNameless(r)
		return
	}
	if isLeftOut {
		t.LeftOut = append(t.LeftOut, o.line(strings.Join(names, " and "), "This row "+mark+"."))
		t.withdrawn = append(t.withdrawn, &trackedGuest{rows: []origin{o}, name: names[0], isWithdrawn: true, sharesRow: len(names) > 1})
		return
	}
	if mark != "" {
		r.warn("This row %s, so check that it still applies.", mark)
	}

	stays := r.stays()
	var party []*trackedGuest
	for i, name := range names {
		g := t.guestFor(r, name, i > 0, byName)
		g.sharesRow = g.sharesRow || len(names) > 1
		g.addRow(r, stays)
		party = append(party, g)
	}
	for _, s := range stays {
		if s.kind != inOwnHome {
			s.guests = party
			t.stays = append(t.stays, s)
		}
	}
	for _, text := range r.remarks {
		t.remark(o, text)
	}
}

// screenRow is [screener.screen], except that a plain note is enough to leave a row out.
func (t *Tracker) screenRow(o origin, screen *screener) (mark string, isLeftOut bool) {
	mark, isLeftOut = screen.screen(o.row)
	if note := withdrawalIn(o, screen.roles); note != "" && !isLeftOut {
		mark = "has the note “" + spreadsheet.Short(note) + "”"
		isLeftOut = t.answers.All[AskMarked] != MarkedImport
	} else if setbackOf(screen.section) == withdrawn && mark != "" {
		isLeftOut = t.answers.All[AskMarked] != MarkedImport
	}

	isOnlyLeaver := !isLeftOut && slices.ContainsFunc(o.row.Cells, func(cell string) bool {
		return saysLeft.MatchString(written.Fold(cell)) && strings.Contains(mark, "“"+cell+"”")
	})
	if isOnlyLeaver {
		return "", false
	}
	t.HasMarkedRows = t.HasMarkedRows || mark != ""
	return mark, isLeftOut
}

// headsRemarks matches the heading of free text, where "Declined" is not about a buddy or a taxi.
var headsRemarks = anyWord(`notes?|comments?|remarks?|narrative|info|information|details|updates?|else`)

// withdrawalIn returns a row's note, if it plainly says that the guest is not coming.
func withdrawalIn(o origin, roles []statusRole) string {
	for i, role := range roles {
		note := o.row.Cells[i]
		if role != remarkStatus || !plainlyWithdrawn.MatchString(note) || !headsRemarks.MatchString(written.Fold(o.sheet.table.Header[i])) {
			continue
		}
		if words := foldedWords(note); !strings.Contains(note, "?") && !hasWord(words, stayedWords) {
			return note
		}
	}
	return ""
}

// namesNobody matches what stands in place of a guest's name, on a total or for an empty room.
var namesNobody = onlyWords(`vacant|empty|free|available|none|nobody|no|one|guest|room|headcount|total|totals|count|key|summary|tb[acd]`)

// listEmptyRoom keeps the host of a row that has no guest.
func (t *Tracker) listEmptyRoom(r *stayReader) {
	if s := r.place(mainStay); s != nil && s.kind == withHost && s.mention.name != "" {
		listing := roomListing{origin: r.origin, name: s.roomName, home: s.mention.home}
		listing.week, listing.included = r.rent("rent")
		t.emptyRooms = append(t.emptyRooms, emptyRoom{s.mention, listing})
	}
}

type emptyRoom struct {
	host    hostDetails
	listing roomListing
}

func (t *Tracker) refuseNameless(r *stayReader) {
	hasDetails := !r.landing.IsZero() || slices.ContainsFunc([]string{"from", "hotel_from", "email"}, func(key string) bool { return r.answer(key) != "" })
	if hasDetails {
		t.refused = append(t.refused, r.origin.line("", "This row has no name. Enter the guest’s name on each of their rows."))
	}
}

var (
	onlyTitle = regexp.MustCompile(`(?i)^(mr|mrs|ms|miss|dr)\.?$`)
	isChild   = regexp.MustCompile(`(?i)\b(kids?|child(ren)?|baby|dependa?e?nts?|one|guest)\b`)
)

// guestNames returns the people on a row. In "Aileen & Paolo Soriano", both have the last name.
func (r *stayReader) guestNames() []string {
	full := r.fullName()
	cell := cmp.Or(r.answer("name"), r.answer("given_name")+" "+r.answer("family_name"))
	parts := betweenGuests.Split(strings.ReplaceAll(cell, "+", "&"), core.MaxPeople)
	isNoPerson := func(part string) bool {
		return onlyTitle.MatchString(part) || !looksLikeAName(part) || stayKindIn(part) == withFamily || isChild.MatchString(part) || strings.Contains(part, ",")
	}
	if full == "" {
		return nil
	}
	if len(parts) == 1 || slices.ContainsFunc(parts, isNoPerson) {
		return []string{full}
	}

	r.remarks = nil // they said that the cell has more than a name
	_, family := written.Person(parts[len(parts)-1])
	for i, part := range parts {
		if len(strings.Fields(part)) == 1 {
			part += " " + family
		}
		parts[i] = strings.TrimSpace(part)
	}
	return parts
}

// guestFor returns the guest whom an earlier row is about, or else a new one. Namesakes differ in their details or journeys.
func (t *Tracker) guestFor(r *stayReader, name string, isSecond bool, byName map[string][]*trackedGuest) *trackedGuest {
	who := person{}
	if !isSecond {
		who.email, who.phone = strings.ToLower(r.answer("email")), lastDigits(r.answer("phone"))
		if !r.read.rows {
			who.reference = r.answer("ref")
		}
	}

	key := wordsOf(name)
	for _, g := range byName[key] {
		same, known := g.who.identifies(&who)
		hasOtherPhone := compareDetail(g.who.phone, who.phone) == differs
		nothingDiffers := !known && !hasOtherPhone && g.mayLandOn(r.landing)
		if same || nothingDiffers {
			return g
		}
	}
	g := &trackedGuest{name: name, who: who, isSecond: isSecond}
	byName[key] = append(byName[key], g)
	t.guests = append(t.guests, g)
	return g
}

// mayLandOn allows for a column that gives the first day of each stay as an arrival.
func (g *trackedGuest) mayLandOn(day core.Date) bool {
	isNear := func(other core.Date) bool { return max(day-other, other-day) <= sameFlight }
	if day.IsZero() || g.landing.IsZero() || isNear(g.landing) {
		return true
	}
	return slices.ContainsFunc(g.stays, func(s *trackedStay) bool { return s.nights.To.IsZero() || isNear(s.nights.To) })
}

func (g *trackedGuest) addRow(r *stayReader, stays []*trackedStay) {
	g.rows = append(g.rows, r.origin)
	if !r.landing.IsZero() && (g.landing.IsZero() || r.landing < g.landing) {
		g.landing = r.landing
		g.rows[0], g.rows[len(g.rows)-1] = r.origin, g.rows[0] // the first row gives her journey
	}
	g.saysLeft, g.saysLeftTrust = saysLeft.MatchString(r.status), saysLeftTrust.MatchString(r.status)

	for _, s := range stays {
		if s.kind == inOwnHome {
			g.hasOwnHome = true
		} else {
			g.stays = append(g.stays, s)
		}
	}
	if len(stays) == 0 {
		wanted := &trackedStay{}
		r.readDates(wanted)
		g.landing = cmp.Or(g.landing, wanted.nights.From)
		wanted.nights.From = g.landing
		r.readLength(wanted)
		g.wantsTo = wanted.nights.To
	}
	g.own = g.own.With(r.ownCells())
}

// ownCells leaves out empty cells, so that they keep what Settle has.
func (r *stayReader) ownCells() guests.OwnColumns {
	var cells guests.OwnColumns
	for _, own := range r.origin.sheet.own {
		text := r.row.Cells[own.column]
		if text == "" || isError(text) || r.row.markup.StrikeOf(own.column) == spreadsheet.WhollyStruck {
			continue
		}
		cell, err := arrivals.CheckCell(guests.Cell{Heading: own.heading, Text: text})
		switch {
		case err != nil:
			r.warn("Settle has left out the cell under “%s”. %s", own.heading, core.Sentence(err))
		case len(cells) == arrivals.MaxOwnColumns:
			r.warn("Settle only keeps the first %d of your own columns.", arrivals.MaxOwnColumns)
		default:
			cells = append(cells, cell)
		}
	}
	return cells
}

// completeStays puts a guest's stays in order, gives each its dates, and refuses those that cannot be right.
func (t *Tracker) completeStays(g *trackedGuest) {
	if len(g.stays) > 0 && g.stays[0].nights.From.IsZero() { // her landing may be on another sheet
		g.stays[0].nights.From = g.landing
	}
	slices.SortStableFunc(g.stays, func(a, b *trackedStay) int { return cmp.Compare(a.nights.From, b.nights.From) })

	var lastRoom *trackedStay
	for i, s := range g.stays {
		if s.nights.To.IsZero() && i+1 < len(g.stays) {
			s.nights.To = g.stays[i+1].nights.From
		}
		switch {
		case s.nights.From.IsZero():
			s.refuse("This stay has no first night. Enter the date that they move in, or their landing date.")
		case s.nights.To.IsZero() && s.hasEnded:
			s.refuse("The status says that they have left, but this stay has no leaving date. Enter the date.")
		case s.nights.To.IsZero():
			s.isOpenEnded = true
			s.nights.To = max(s.nights.From, t.today) + core.UsualNights
		case s.nights.To <= s.nights.From:
			s.refuse("The leaving date must be after the first night (%s).", s.nights.From.Long())
		case s.nights.Nights() > core.MaxNights:
			s.refuse("The stay from %s is too long. Check the year of each date.", s.nights)
		case s.hasEnded && s.nights.To > t.today && i == len(g.stays)-1:
			s.refuse("The status says that they have left, but the leaving date is %s. Correct the date or the status.", s.nights.To.Long())
		}

		if s.kind != withHost || s.refusal != "" {
			continue
		}
		if lastRoom != nil && lastRoom.nights.Overlaps(s.nights) {
			s.refuse("%s already has some of these nights, on %s. Correct the dates or remove one of the rows.", g.name, lastRoom.origin)
			continue
		}
		lastRoom = s
	}
}

func (s *trackedStay) refuse(format string, args ...any) {
	s.refusal = cmp.Or(s.refusal, fmt.Sprintf(format, args...))
}

// firstDay returns her landing, or else her first night.
func (g *trackedGuest) firstDay() core.Date {
	for _, s := range g.stays {
		if g.landing.IsZero() && !s.nights.From.IsZero() {
			return s.nights.From
		}
	}
	return g.landing
}

// lastStay returns nil if she has none with dates.
func (g *trackedGuest) lastStay() *trackedStay {
	for _, s := range slices.Backward(g.stays) {
		if s.nights.Nights() > 0 && !s.nights.From.IsZero() {
			return s
		}
	}
	return nil
}

// hasLeft is false for a stay that has only just ended, because she may now have nowhere to sleep.
func (g *trackedGuest) hasLeft(today core.Date) bool {
	last := g.lastStay()
	if last == nil {
		return g.saysLeft && g.firstDay() < today && len(g.stays) == 0
	}
	hasMovedOn := g.saysLeft || g.hasOwnHome || last.nights.To+sameFlight < today
	return last.nights.To <= today && hasMovedOn && last == g.stays[len(g.stays)-1]
}

// needsNoSupport closes her record. Someone who has only left her room still gets the calls of her first year.
func (g *trackedGuest) needsNoSupport(today core.Date) bool {
	return g.hasLeft(today) && (g.saysLeftTrust || g.firstDay()+guests.JourneyLasts <= today)
}

// nightsNeeded is zero if the tracker does not say. A hotel is a stopgap, so its guest still needs a room.
func (g *trackedGuest) nightsNeeded(today core.Date) int {
	until := g.wantsTo
	if last := g.lastStay(); last != nil {
		until = max(until, last.nights.To)
		if last.kind == inHotel && !g.hasLeft(today) && !g.hasOwnHome {
			until += core.UsualNights
		}
	}
	return min(max(0, int(until-g.firstDay())), core.MaxNights)
}

// isHistory reports whether all her stays are too old to be booked. They are then counted without a record of her.
func (g *trackedGuest) isHistory(today core.Date) bool {
	return len(g.stays) > 0 && !slices.ContainsFunc(g.stays, func(s *trackedStay) bool { return !s.isHistory(today) })
}

func (s *trackedStay) isHistory(today core.Date) bool {
	return s.kind == withHost && s.refusal == "" && s.nights.From < today-core.MaxNoteAge && s.nights.To <= today
}
