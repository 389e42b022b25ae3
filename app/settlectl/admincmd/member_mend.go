package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// memberTakeOverCmd takes over all that a computer keeps.
type memberTakeOverCmd struct {
	Device string `arg:"" help:"The ID of the lost computer. You can enter just the first 6 characters."`
}

// Run takes it over.
func (c *memberTakeOverCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		id, err := e.Device(s, c.Device)
		if err != nil {
			return err
		}
		kept, err := s.KeptBy(e.Ctx, id)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, kept); err != nil {
			return err
		}
		return e.Answer(struct {
			Rooms  int `json:"rooms"`
			Offers int `json:"offers"`
		}{len(kept.Rooms), len(kept.Offers)}, func(p *cli.Paper) {
			p.F("This computer has taken over %s and %s.\n", plural.Count(len(kept.Rooms), "calendar", "calendars"), plural.Count(len(kept.Offers), "offer", "offers"))
		})
	})
}

// memberWriteAgainCmd reissues the entries after a fork point.
type memberWriteAgainCmd struct {
	Device string `arg:"" help:"The ID of the computer that the changes were made on. You can enter just the first 6 characters."`
}

// Run writes it.
func (c *memberWriteAgainCmd) Run(e *cli.Env) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		id, err := e.Device(s, c.Device)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, amend.WriteAgain{Device: id}); err != nil {
			return err
		}
		said, err := s.WrittenAgain(e.Ctx)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Device  string `json:"device"`
			Outcome string `json:"outcome"`
		}{id.String(), said}, func(p *cli.Paper) { p.F("%s\n", said) })
	})
}

// envSince reads when a computer was lost. A day without a time counts from its beginning.
func envSince(e *cli.Env, typed string) (core.Instant, error) {
	at, _, err := written.Moment(typed, written.Open, e.Time().In(core.London))
	if err != nil || at.After(e.Time()) || !core.InstantOf(at).Valid() {
		return 0, core.Errorf(core.Invalid, "For --since, enter a past date or time with the year, such as "+
			"2026-12-07 or \"7 December 2026, 14:00\".")
	}
	return core.InstantOf(at), nil
}
