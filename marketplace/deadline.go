package marketplace

import "time"

// Nobody should have to answer at night. A deadline is chosen when the request is made and stored with it, so every
// version agrees about when it expires.
const (
	dayBegins = 8 * time.Hour
	dayEnds   = 20 * time.Hour
	midday    = 12 * time.Hour
)

// IsCivilHour reports whether a time is from 08:00 to 20:00.
func IsCivilHour(at Instant) bool {
	return at >= londonTime(at.Date(), dayBegins) && at <= londonTime(at.Date(), dayEnds)
}

// usualDeadline returns when any question that is asked now expires, unless its answer is needed sooner. Only working
// days count, because leads record many of the answers.
func usualDeadline(now Instant) Instant {
	end := afterWorkingHours(now, int(AnswerWithin/time.Hour))
	if end == startOf(end.Date()) { // "by Wednesday, 23:59" is clearer than "by Thursday, 00:00"
		return end - 1
	}
	end = civilAfter(end)
	for !workingDay(end.Date()) {
		end = londonTime(end.Date()+1, midday)
	}
	return end
}

// civilAfter moves a deadline that falls at night to the next midday.
func civilAfter(at Instant) Instant {
	if IsCivilHour(at) {
		return at
	}
	if noon := londonTime(at.Date(), midday); noon > at {
		return noon
	}
	return londonTime(at.Date()+1, midday)
}

// civilBefore returns the deadline for something that happens at a given time. For the night, that is the evening before,
// unless too little time would be left to answer.
func civilBefore(event, now Instant) Instant {
	evening := londonTime(event.Date(), dayEnds)
	if evening > event {
		evening = londonTime(event.Date()-1, dayEnds)
	}
	if IsCivilHour(event) || evening < now+Instant(leastTime/time.Second) {
		return event
	}
	return evening
}

// RequestDeadline returns when a request for a room expires, if it is sent now for a stay with this first night.
func RequestDeadline(now Instant, first Date) Instant { return answerBy(now, first) }
