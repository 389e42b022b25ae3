package command

import "settle.example/settle/marketplace/core"

// The timing of a call, in which hosts or volunteers are asked in turn.
const (
	CallHour    core.Instant = 60 * 60
	CallStandby              = 12 * CallHour // before another lead's computer takes a turn
	CallSoon                 = 14            // days before the first night from which a turn is one working day, not two
	CallUrgent               = 2             // days before it from which all hosts are asked at once
)

// TurnHours returns the working hours that each host or volunteer has to answer.
func TurnHours(needed, today core.Date) int {
	if needed < today+CallSoon {
		return 24
	}
	return 48
}

// EndOfTurn returns when the next host or volunteer is asked. Close to the day it is needed, that is at once.
func EndOfTurn(asked core.Instant, hours int, needed core.Date) core.Instant {
	end := min(AfterWorkingHours(asked, hours), core.StartOf(needed-CallUrgent))
	if end == core.StartOf(end.Date()) {
		end -= 60 // people read 00:00 as the end of that day
	}
	return max(asked, end)
}

// EndOfStandby returns when other leads' computers stop waiting for the one that began a call. since is when the call
// last had something to do.
func EndOfStandby(v View, began core.DeviceID, org string, since core.Instant, needed core.Date) core.Instant {
	now := core.InstantOf(v.Now())
	if actor, ok := v.System().ActorOf(began); !ok || !v.System().ActsFor(actor, org, now.Date()) {
		return now
	}
	return min(since+CallStandby, max(since+CallHour, core.StartOf(needed-CallUrgent)))
}
