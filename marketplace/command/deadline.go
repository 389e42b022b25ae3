package command

import (
	"time"

	"settle.example/settle/marketplace/core"
)

// Nobody should have to answer at night. A deadline is chosen when the request is made and stored with it, so every
// version agrees about when it expires.
const (
	dayBegins = 8 * time.Hour
	dayEnds   = 20 * time.Hour
	midday    = 12 * time.Hour
)

// IsCivilHour reports whether a time is from 08:00 to 20:00.
func IsCivilHour(at core.Instant) bool {
	return at >= core.LondonTime(at.Date(), dayBegins) && at <= core.LondonTime(at.Date(), dayEnds)
}

// UsualDeadline returns when any question that is asked now expires, unless its answer is needed sooner. Only working
// days count, because leads record many of the answers.
func UsualDeadline(now core.Instant) core.Instant {
	end := AfterWorkingHours(now, int(answerWithin/time.Hour))
	if end == core.StartOf(end.Date()) { // "by Wednesday, 23:59" is clearer than "by Thursday, 00:00"
		return end - 1
	}
	end = CivilAfter(end)
	for !end.Date().IsWorkingDay() {
		end = core.LondonTime(end.Date()+1, midday)
	}
	return end
}

// CivilAfter moves a deadline that falls at night to the next midday.
func CivilAfter(at core.Instant) core.Instant {
	if IsCivilHour(at) {
		return at
	}
	if noon := core.LondonTime(at.Date(), midday); noon > at {
		return noon
	}
	return core.LondonTime(at.Date()+1, midday)
}

// CivilBefore returns the deadline for something that happens at a given time. For the night, that is the evening before,
// unless too little time would be left to answer.
func CivilBefore(event, now core.Instant) core.Instant {
	evening := core.LondonTime(event.Date(), dayEnds)
	if evening > event {
		evening = core.LondonTime(event.Date()-1, dayEnds)
	}
	if IsCivilHour(event) || evening < now+core.Instant(leastTime/time.Second) {
		return event
	}
	return evening
}

const (
	leastTime    = 2 * time.Hour
	eveningHour  = 18
	lastHourLast = 24*time.Hour - time.Second
)

// AnswerBy returns the deadline for answering about a stay, or confirming it. It is the usual one, but no later than 18:00
// on the day before the first night. If that leaves less than two hours, the limit is 18:00 on the day itself, and then the
// end of that day.
func AnswerBy(now core.Instant, first core.Date) core.Instant {
	return min(UsualDeadline(now), lastChance(now, first))
}

// lastChance returns the latest deadline that a stay's first night allows.
func lastChance(now core.Instant, first core.Date) core.Instant {
	evening := core.LondonTime(first-1, eveningHour*time.Hour)
	soonest := now + core.Instant(leastTime/time.Second)
	if evening < soonest {
		evening = core.LondonTime(first, eveningHour*time.Hour)
	}
	if evening < soonest {
		evening = core.LondonTime(first, lastHourLast)
	}
	return evening
}

// AfterWorkingHours adds hours that pass on working days only.
func AfterWorkingHours(at core.Instant, hours int) core.Instant {
	left := core.Instant(hours) * CallHour
	for d := at.Date(); ; d++ {
		end := core.StartOf(d + 1)
		if d.IsWorkingDay() {
			if left <= end-at {
				return at + left
			}
			left -= end - at
		}
		at = end
	}
}

// answerWithin is how long a volunteer, like a host, has to answer. Only working days count.
const answerWithin = 72 * time.Hour
