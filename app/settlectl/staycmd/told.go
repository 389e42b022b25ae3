package staycmd

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// ToldCmd records a phone call to a host, volunteer or guest.
type ToldCmd struct {
	About    string `arg:"" name:"booking-or-pairing" help:"The ID of the booking or match. You can enter just the first 6 characters."`
	NoAnswer bool   `xor:"who" help:"Record that nobody answered. They stay on the list of people to phone."`
	Undo     bool   `help:"With --no-answer, undo the latest unanswered call."`
	Guest    bool   `xor:"who" help:"Record that you have given the guest their host’s or volunteer’s new phone number."`

	Also   []string `xor:"who" placeholder:"PAIRING" help:"Other matches that the same call covered, such as the rest of an outing."`
	Guests []string `xor:"who" name:"outing-guests" placeholder:"ARRIVAL" help:"Record that you have told these guests about an outing. Enter the ID of its offer or event instead of a match."`
}

// tellGuest ends the task to pass on a new number.
func (c *ToldCmd) tellGuest(e *cli.Env, s *sqlite.Store) error {
	id, err := bookingOrPairing(e, s, c.About)
	if err != nil {
		return err
	}
	agenda, err := s.Agenda(e.Ctx, today.Query{Kind: notice.TaskGiveNumber, Every: true, Limit: math.MaxInt32})
	if err != nil {
		return err
	}
	for _, task := range agenda.Tasks {
		told, ok := task.Ways()[0].Do.(bookings.RecordNotices)
		if !ok || told[0].Key.About != id {
			continue
		}
		if _, err := e.Do(s, told); err != nil {
			return err
		}
		out := []noticeOut{{About: id, Kind: task.Kind, State: notice.Telephoned, At: cli.InstantText(core.InstantOf(e.Time()))}}
		return e.Answer(out, func(p *cli.Paper) { p.Printf("You have recorded that the guest has the new number.\n") })
	}
	return core.Errorf(core.Refused, "There is no new phone number to give to this guest.")
}

// command records the call, about the notice that the call sheet shows if there is one.
func (c *ToldCmd) command(all []notice.Notice, now core.Instant) (command.Command, error) {
	n := append(notice.CallSheet(all), all[len(all)-1])[0]
	switch {
	case !c.NoAnswer:
		return all[0].Told(now), nil
	case c.Undo && n.Tries.Count == 0:
		return nil, core.Errorf(core.Invalid, "There is no unanswered call to undo.")
	case c.Undo:
		return n.UndoNoAnswer(), nil
	case n.OfTrust:
		return nil, core.Errorf(core.Refused, "This room is managed by the trust, so there is no host to phone.")
	}
	return n.NoAnswer(), nil
}

// Run records a phone call.
func (c *ToldCmd) Run(e *cli.Env) error {
	if c.Undo && !c.NoAnswer {
		return cli.UsageError{Err: errors.New("use --undo with --no-answer")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if len(c.Guests) > 0 {
			return c.tellOfOuting(e, s)
		}
		if c.Guest {
			return c.tellGuest(e, s)
		}
		all, err := noticesAbout(e, s, cmp.Or(c.About, "?"))
		if err != nil {
			return err
		}
		if len(all) == 0 || !all[len(all)-1].Current {
			return core.Errorf(core.Refused,
				"This host or volunteer does not need to be contacted. To see who to phone, run settlectl notices --phone.")
		}
		command, err := c.command(all, core.InstantOf(e.Time()))
		if err != nil {
			return err
		}
		for _, id := range c.Also {
			more, err := noticesAbout(e, s, cmp.Or(id, "?"))
			if err != nil {
				return err
			}
			if len(more) > 0 { // --also excludes --no-answer, so this is a call that was answered
				command = append(command.(bookings.RecordNotices), more[0].Told(core.InstantOf(e.Time()))...)
			}
		}
		if _, err = e.Do(s, command); err == nil {
			all, err = s.Notices(e.Ctx, all[0].ID)
		}
		if err != nil {
			return err
		}
		return showNotices(e, all)
	})
}

// tellOfOuting ends the tasks to tell some guests about an outing.
func (c *ToldCmd) tellOfOuting(e *cli.Env, s *sqlite.Store) error {
	guests, err := cli.ResolveEach(s, c.Guests, e.ArrivalOrColleague)
	if err != nil {
		return err
	}
	agenda, err := s.Agenda(e.Ctx, today.Query{Kind: waiting.TaskTellOuting, Every: true, Limit: math.MaxInt32})
	if err != nil {
		return err
	}
	var told bookings.RecordNotices
	var out []noticeOut
	for _, task := range agenda.Tasks {
		record := task.Ways()[0].Do.(bookings.RecordNotices)[0]
		named := len(c.About) >= 6 && strings.HasPrefix(string(record.Key.Kind), waiting.OutingNoticePrefix+c.About[:min(len(c.About), 10)])
		if named && slices.Contains(guests, task.About) {
			told = append(told, record)
			out = append(out, noticeOut{About: task.About, Kind: task.Kind, State: notice.Telephoned, At: cli.InstantText(core.InstantOf(e.Time()))})
		}
	}
	if told == nil {
		return core.Errorf(core.Refused, "These guests do not need to be told about this outing. "+
			"To see who does, run settlectl today --kind %s.", waiting.TaskTellOuting)
	}
	if _, err := e.Do(s, told); err != nil {
		return err
	}
	return e.Answer(out, func(p *cli.Paper) { p.Printf("%s marked as told.\n", plural.Of(len(told), "guest")) })
}
