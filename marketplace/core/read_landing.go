package core

import "time"

// Every version needs an instant for a landing. So a landing without a time is stored as 12:00:00, as it always has
// been, and one that really is at midday as 12:00:01.

// LandingOn returns a landing whose time is not known.
func LandingOn(day Date) Instant { return LondonTime(day, 12*time.Hour) }

// LandingAt returns a landing at a known time.
func LandingAt(t time.Time) Instant {
	at := InstantOf(t)
	if MayLackTime(at) {
		return at + 1
	}
	return at
}

// MayLackTime reports whether the time of a landing is not known. Older versions stored a real 12:00 in the same way.
func MayLackTime(lands Instant) bool { return lands%3600 == 0 && lands.Time().In(London).Hour() == 12 }

// LandedBy returns when someone has certainly landed. Without a time, that is the last minute of the day.
func LandedBy(lands Instant) Instant {
	if MayLackTime(lands) {
		return StartOf(lands.Date()+1) - 60
	}
	return lands
}

// LandsFrom returns the earliest moment at which someone can land.
func LandsFrom(lands Instant) Instant {
	if MayLackTime(lands) {
		return StartOf(lands.Date())
	}
	return lands
}

// LandingInFull returns "10 March 2027, 06:05" or "10 March 2027 (time not known)".
func LandingInFull(lands Instant) string {
	if MayLackTime(lands) {
		return lands.Date().Long() + " (time not known)"
	}
	return lands.String()
}

// Latest returns the last moment at which one-off help can begin. A pickup takes its time from the landing.
func (k OfferKind) Latest(at Instant) Instant {
	if k == OfferPickup {
		return LandedBy(at)
	}
	return at
}

// When returns the date and time of one-off help in words.
func (k OfferKind) When(at Instant) string {
	if k == OfferPickup {
		return LandingInFull(at)
	}
	return at.String()
}

// LandingWords formats the date of a landing with a [time.Layout], and adds the time if it is known.
func LandingWords(lands Instant, dateLayout string) string {
	if !MayLackTime(lands) {
		dateLayout += ", 15:04"
	}
	return lands.Time().In(London).Format(dateLayout)
}

// LandsLate allows a day, because a room is often booked from the night before.
func LandsLate(firstNight Date, lands Instant) bool { return lands.Date() > firstNight+1 }
