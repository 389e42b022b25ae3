package intake

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// roomDateColumns are found only by these exact headings, because a wrong guess would block a room's calendar.
var roomDateColumns = []Column{{Field: "from", Label: "Room available from"}, {Field: "until", Label: "Room available until"}}

// dueWords change a heading even in brackets: "Gas check (due)".
var dueWords = wordSet("due next expiry expires renewal")

// exactColumns are found only by their own headings.
var exactColumns = slices.Concat(roomDateColumns, roomCheckColumns, wishColumns, approvalColumns, []Column{residentsColumn, availabilityColumn})

// addExactColumns gives those columns, and the checks, to a list of rooms, and takes them from a list of offers.
func (m Mapping) addExactColumns(list string, t *Table, samples []*sample, points []float64) {
	for _, c := range exactColumns {
		i := t.plainColumn(c)
		if household, read := m["women_only"]; i < 0 || read && household == i {
			continue
		}
		if isApproval(c) && samples[i].share(isMoment) == 0 { // "Approved" may hold a status
			continue
		}
		if c.Field == residentsColumn.Field && samples[i].share(isAnswer) == 1 {
			continue
		}
		if c.Field == availabilityColumn.Field && list != "rooms" { // a volunteer has availability too
			continue
		}
		maps.DeleteFunc(m, func(_ string, column int) bool { return column == i })
		if points[i] = 0; list == "rooms" {
			m[c.Field], points[i] = i, sure
		}
	}
}

// plainColumn returns the column whose heading says the same as c's label, or else an alias, or -1.
func (t *Table) plainColumn(c Column) int {
	for _, label := range append([]string{plainCheck(c.Label)}, c.Aliases...) {
		for i, heading := range t.Header {
			same := label == plainCheck(heading) || label == plainCheck(t.ungrouped(i))
			if same && !hasWord(foldedWords(t.upper[i]+" "+heading), dueWords) {
				return i
			}
		}
	}
	return -1
}

// offeredNights returns the nights from today for which a row offers its room, and those around them that are blocked.
func (r *reader) offeredNights() (offered core.Range, blocked []core.Range) {
	today := core.DateOf(r.read.today)
	from, until := r.dates("until")
	if from.IsZero() && until.IsZero() {
		from, until = r.datesInWords()
	}
	offered = core.Range{From: max(from, today), To: core.MaxDate}
	if from > today {
		blocked = append(blocked, core.Range{From: today, To: from})
	}
	if until.IsZero() {
		return offered, blocked
	}
	if offered.To = until; until <= from {
		r.fail("until", "The room’s end date (“%s”) must be after its start date (“%s”).", spreadsheet.Short(r.text("until")), spreadsheet.Short(r.text("from")))
	} else if until <= today {
		r.warn("This room was only offered until %s. Ask the host whether it is still available.", until.Long())
	}
	return offered, append(blocked, core.Range{From: until, To: min(until+unlimitedNights, core.MaxDate)})
}

// plainDates needs the months in words and the years, so that it can only be read in one way.
var plainDates = regexp.MustCompile(`(?i)^(?:available |free )?from (\d\w* [a-z]+ \d{4})(?: (?:to|until) (\d\w* [a-z]+ \d{4}))?\.?$`)

// datesInWords reads an availability such as "From 1 June 2027 to 31 August 2027". Any other gives zeros.
func (r *reader) datesInWords() (from, until core.Date) {
	found := plainDates.FindStringSubmatch(r.text(availabilityColumn.Field))
	if found == nil {
		return 0, 0
	}
	first, _, errFirst := written.Moment(found[1], written.DayFirst, r.read.today)
	last, _, errLast := written.Moment(found[2], written.DayFirst, r.read.today)
	switch {
	case errFirst == nil && found[2] == "":
		return core.NewDate(first.Date()), 0
	case errFirst == nil && errLast == nil && last.After(first):
		return core.NewDate(first.Date()), core.NewDate(last.Date())
	}
	return 0, 0
}

// warnOfBlockedNights points out dates that have become wider, because an import never reopens nights.
func (l *hostList) warnOfBlockedNights(room core.ID, offered core.Range, row listedRoom) {
	if !room.IsZero() && l.hasBlocks(room, offered) {
		l.remarks = append(l.remarks, Remark{row.line, fmt.Sprintf("Some of the nights that %s has offered are still blocked in the "+
			"room’s calendar. Ask them, and make those nights available if the room is free.", row.name)})
	}
}

// warnOfBookedNights points out dates that have become narrower than a booking, because an import never ends one.
func (p *Plan) warnOfBookedNights(r *row, room *core.Room, today core.Date) {
	for _, b := range room.Bookings {
		// A room that is free from the day that its guest leaves, or later, is no clash.
		startsLater := r.offered.From > max(b.Held.From, today) && r.offered.From < b.Held.To
		var dates string
		switch {
		case b.Held.Nights() <= 0 || b.Held.To <= today:
			continue
		case r.offered.To < b.Held.To:
			dates = "until " + r.offered.To.Long()
		case startsLater:
			dates = "from " + r.offered.From.Long()
		default:
			continue
		}
		p.remark(r.source, fmt.Sprintf("This room is only available %s, but a guest has a booking from %s. "+
			"The booking has not changed. Ask the host, then change the booking if they need the room.", dates, b.Held))
		p.lacking[bookedNights] = appendOnce(p.lacking[bookedNights], r.source.Line)
	}
}

const bookedNights = "A guest is booked on nights that the list no longer offers (%s). Check the dates with the host."
