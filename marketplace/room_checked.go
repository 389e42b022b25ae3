package marketplace

// until is the last day on which the checks hold; zero where none of them runs out. Alarm tests never do.
func (s RoomSafety) until() Date {
	if s.NoGas || s.Gas.IsZero() {
		return 0
	}
	return afterRule(s.Gas, "gas_check_every")
}

// checkedDrafts says until when the checks of a room hold, where that is not what stands.
func checkedDrafts(room ID, stands Date, s RoomSafety) []Draft {
	until := s.until()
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
	return Errorf(Refused, "The gas check of this room ran out on %s. Enter the date of the new one: then the room is offered again.", r.CheckedUntil.Long()).On("gas check")
}
