package marketplace

import "cmp"

// until is the last day on which the checks hold; zero where none of them runs out. Alarm tests never do, and an
// electrician's report only where one is needed.
func (s RoomSafety) until(report bool) (last Date) {
	if !s.NoGas && !s.Gas.IsZero() {
		last = afterRule(s.Gas, "gas_check_every")
	}
	if report && !s.Electrical.IsZero() {
		wiring := afterRule(s.Electrical, "electrical_check_every")
		last = min(cmp.Or(last, wiring), wiring)
	}
	return last
}

// checksDue has the host's computer say until when the checks hold, where an older version entered them without that.
func (r *Room) checksDue(v View) ([]Draft, error) {
	if r.Facts.Host.IsZero() || r.Facts.Host != v.Actor().Person || r.CheckedUntil > DateOf(v.Now())+CheckAhead {
		return nil, nil
	}
	opened, err := r.Opened(v.Opened)
	var s RoomSafety
	s.Gas, _ = ParseDate(opened[FieldGasSafety]) // zero where there is none
	s.Electrical, _ = ParseDate(opened[FieldElectrical])
	return checkedDrafts(r.ID, r.CheckedUntil, max(r.CheckedUntil, s.until(r.Facts.NeedsElectricalReport(r.Declared().Premises)))), err
}

// CheckAhead is how many days before a safety check runs out its host hears of it.
const CheckAhead = 30

// checkedDrafts says until when the checks of a room hold, where that is not what stands.
func checkedDrafts(room ID, stands, until Date) []Draft {
	if until == stands {
		return nil
	}
	return []Draft{{Fact: &RoomChecked{Room: room, Until: until}}}
}

// ChecksOver tells whether a safety check of the room has run out.
func (r *Room) ChecksOver(today Date) bool { return !r.CheckedUntil.IsZero() && today > r.CheckedUntil }

// refuseOverdue keeps a room whose checks have run out from being offered again before the new check is entered.
func (r *Room) refuseOverdue(today Date) error {
	if !r.ChecksOver(today) {
		return nil
	}
	return Errorf(Refused, "The gas check or electrician’s report of this room ran out on %s. Enter the date of the new one: then the room is offered again.", r.CheckedUntil.Long()).On("gas check")
}
