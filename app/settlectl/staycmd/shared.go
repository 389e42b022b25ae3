package staycmd

import (
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/settlectl/safetycmd"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// tellOfOuting ends the tasks to tell some guests about an outing.
func (c *ToldCmd) tellOfOuting(e *cli.Env, s *sqlite.Store) error {
	guest := func(s *sqlite.Store, typed string) (core.ID, error) { return safetycmd.ArrivalOrColleague(e, s, typed) }
	guests, err := cli.ResolveEach(s, c.Guests, guest)
	if err != nil {
		return err
	}
	agenda, err := s.Agenda(e.Ctx, today.Query{Kind: waiting.Task, Every: true, Limit: math.MaxInt32})
	if err != nil {
		return err
	}
	var told bookings.RecordNotices
	var out []noticeOut
	for _, task := range agenda.Tasks {
		record := task.Ways()[0].Do.(bookings.RecordNotices)[0]
		named := len(c.About) >= 6 && strings.HasPrefix(string(record.Key.Kind), waiting.NoticePrefix+c.About[:min(len(c.About), 10)])
		if named && slices.Contains(guests, task.About) {
			told = append(told, record)
			out = append(out, noticeOut{About: task.About, Kind: task.Kind, State: notice.Telephoned, At: cli.Instant(core.InstantOf(e.Time()))})
		}
	}
	if told == nil {
		return core.Errorf(core.Refused, "These guests do not need to be told about this outing. "+
			"To see who does, run settlectl today --kind %s.", waiting.Task)
	}
	if _, err := e.Do(s, told); err != nil {
		return err
	}
	return e.Answer(out, func(p *cli.Paper) { p.F("%s marked as told.\n", plural.Of(len(told), "guest")) })
}
