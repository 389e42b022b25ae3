package cli

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

// EndCall prints what to say, and records that it was said. Nobody counts as told of something that is not confirmed.
func EndCall(e *Env, s *sqlite.Store, result phonecall.Result) error {
	n := result.ToTell
	switch {
	case result.State != phonecall.Booked:
		e.WarnOnce("They have not been recorded as told. Only give them the guest’s details once it is confirmed.")
		return nil
	case n == nil:
		e.WarnOnce(phonecall.NothingToTell)
		return nil
	}
	e.Warn(n.ToPassOn())
	if _, err := e.Do(s, n.Told(core.InstantOf(e.Time()))); err != nil {
		return phonecall.NotRecorded(err)
	}
	return nil
}

// TriesOut counts the phone calls that nobody answered.
type TriesOut struct {
	Tries     int    `json:"unanswered_calls,omitempty"`
	LastTried string `json:"last_tried_at,omitempty"`
}

// TriesOf converts the number of attempts and the time of the latest for JSON output.
func TriesOf(t arrivals.Tries) TriesOut { return TriesOut{t.Count, InstantText(t.Last)} }

// SayWhoToPhone follows a round of requests, which are saved whether or not this succeeds.
func SayWhoToPhone(e *Env, s *sqlite.Store, kind core.TaskKind) {
	defer e.StartMeter("Checking who needs a phone call").Erase()
	all, err := s.Notices(e.Ctx, core.ID{})
	if tally := notice.TallyOf(all, kind); err == nil && tally.ToPhone > 0 {
		e.Say("%s To see who to phone, run settlectl notices --phone. "+
			"To email them yourself, run settlectl notices --drafts FOLDER.", tally)
	}
}
