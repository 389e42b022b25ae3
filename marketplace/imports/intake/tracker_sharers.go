package intake

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// Two guests with one host on the same night either share a booking or have 2 rooms. The second pays the host twice as
// much, so only plain evidence decides it.

// The answers to [AskShared].
const (
	oneRoom    = "yes"
	twoRooms   = "no"
	wrongDates = "skip"
)

var saysSharing = regexp.MustCompile(`\b(shar(e|es|ed|ing)|couple|married|husband|wife|partner|spouse|same room|together)\b`)

// joinSharers replaces the stays of those who share a room with one stay for each set of people. h.stays must be in order.
func (t *Tracker) joinSharers(h *trackedHost) {
	var groups [][]*trackedStay
	for _, s := range h.stays {
		s.keepBookedEnd()
		shares := -1
		for i, group := range groups {
			at := slices.IndexFunc(group, func(o *trackedStay) bool { return o.nights.Overlaps(s.nights) })
			if at >= 0 && shares < 0 && s.refusal == "" && t.shareRoom(group[at], s) {
				shares = i
			}
		}
		if shares >= 0 {
			groups[shares] = append(groups[shares], s)
		} else if s.refusal == "" {
			groups = append(groups, []*trackedStay{s})
		}
	}

	h.stays = nil
	for _, group := range groups {
		h.stays = append(h.stays, t.divide(group)...)
	}
}

// shareRoom decides for 2 stays that overlap. Without an answer it refuses both, because a booking cannot later be merged.
func (t *Tracker) shareRoom(earlier, later *trackedStay) bool {
	areNamedApart := earlier.roomName != "" && later.roomName != "" && !strings.EqualFold(earlier.roomName, later.roomName)
	areInTwoHomes := earlier.mention.home.compare(later.mention.home) == differs
	switch {
	case areNamedApart || areInTwoHomes:
		return false
	case earlier.isBookedWith(later) || later.isBookedWith(earlier):
		return true
	case len(earlier.bookings) > 0 && len(later.bookings) > 0:
		return false
	case saysTheyShare(earlier, later):
		return true
	case earlier.isOpenEnded && len(earlier.bookings) == 0 && later.nights.From > max(t.today, earlier.nights.From):
		earlier.nights.To = later.nights.From
		return false
	}

	answer := t.ask(TrackerQuestion{
		Field: later.field(later.prefix + AskShared),
		Text: fmt.Sprintf("%s and %s are both with %s from %s. Do they share a room?",
			earlier.guestNames(), later.guestNames(), later.host.name, earlier.nights.Clip(later.nights)),
		Choices: []Choice{
			{oneRoom, "Yes, for one rent"},
			{twoRooms, "No, the host is paid for 2 rooms"},
			{wrongDates, "The dates are wrong. Leave out the stay on " + later.origin.String()},
		},
	})
	switch answer {
	case wrongDates:
		later.refuse("This stay overlaps the one on %s. Correct the dates.", earlier.origin)
	case "":
		const unclear = "Settle cannot tell whether this guest shares a room with %s. Answer the question about them."
		later.refuse(unclear, earlier.guestNames())
		if len(earlier.bookings) == 0 {
			earlier.refuse(unclear, later.guestNames())
		}
	}
	return answer == oneRoom
}

func (s *trackedStay) isBookedWith(other *trackedStay) bool {
	return slices.ContainsFunc(s.bookings, func(b *core.Booking) bool { return slices.Contains(b.Guests(), other.guests[0].id) })
}

// saysTheyShare needs more than "Wife to follow in May" on one of the rows.
func saysTheyShare(a, b *trackedStay) bool {
	notes := written.Fold(a.remarks + " " + b.remarks)
	if affirms(a.remarks+". "+b.remarks, saysSharing) && !strings.Contains(notes, "separate") && !strings.Contains(notes, "own room") {
		namesOther := func(s, other *trackedStay) bool {
			return slices.Contains(foldedWords(s.remarks), cmp.Or(foldedWords(other.guests[0].name)...))
		}
		if a.nights == b.nights || namesOther(a, b) || namesOther(b, a) {
			return true
		}
	}
	hasSingleRent := (a.week == 0) != (b.week == 0)
	return hasSingleRent && a.nights == b.nights
}

// divide cuts the stays of sharers wherever one of them comes or goes.
func (t *Tracker) divide(group []*trackedStay) []*trackedStay {
	if len(group) == 1 {
		return group
	}
	var days []core.Date
	var week core.Pence
	for _, s := range group {
		days = append(days, s.nights.From, s.nights.To)
		week = cmp.Or(week, s.week)
	}
	isOdd := func(s *trackedStay) bool {
		return s.refusal != "" || s.week != 0 && s.week != week || s.payer != group[0].payer && s.week != 0
	}
	if slices.ContainsFunc(group, isOdd) {
		for _, s := range group {
			s.refuse("Guests who share a room need the same rent and payer. Enter the rent for the whole room on each row.")
		}
		return nil
	}

	slices.Sort(days)
	days = slices.Compact(days)
	var parts []*trackedStay
	for i := range len(days) - 1 {
		nights := core.Range{From: days[i], To: days[i+1]}
		present := slices.DeleteFunc(slices.Clone(group), func(s *trackedStay) bool { return !s.nights.Overlaps(nights) })
		part := *present[0]
		part.nights, part.week, part.guests = nights, week, nil
		part.isOpenEnded = slices.ContainsFunc(present, func(s *trackedStay) bool { return s.isOpenEnded && s.nights.To == nights.To })
		for _, s := range present {
			part.guests = append(part.guests, s.guests...)
			part.isTentative = part.isTentative || s.isTentative
			part.roomName = cmp.Or(part.roomName, s.roomName)
		}
		parts = append(parts, &part)
	}

	t.stays = append(slices.DeleteFunc(t.stays, func(s *trackedStay) bool { return slices.Contains(group, s) }), parts...)
	return parts
}
