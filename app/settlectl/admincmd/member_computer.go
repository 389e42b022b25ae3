package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// memberTakeOverCmd takes over all that a computer keeps.
type memberTakeOverCmd struct {
	Device string `arg:"" help:"The ID of the lost computer. You can enter just the first 6 characters."`
}

// Run takes it over.
func (c *memberTakeOverCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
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
			p.Printf("This computer has taken over %s and %s.\n", plural.Count(len(kept.Rooms), "calendar", "calendars"), plural.Count(len(kept.Offers), "offer", "offers"))
		})
	})
}

// memberWriteAgainCmd reissues the entries after a fork point.
type memberWriteAgainCmd struct {
	Device string `arg:"" help:"The ID of the computer that the changes were made on. You can enter just the first 6 characters."`
}

// Run writes it.
func (c *memberWriteAgainCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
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
		}{id.String(), said}, func(p *cli.Paper) { p.Printf("%s\n", said) })
	})
}

type memberNodeCmd struct {
	Device string `arg:"" help:"The ID of the computer, from settlectl members. You can enter just the first 6 characters."`
	Stop   bool   `help:"Stop using this computer as the trust's always-on computer. It will continue to manage its existing calendars and offers."`
}

// Run names the node.
func (c *memberNodeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		device, err := e.Device(s, c.Device)
		if err == nil {
			_, err = e.Do(s, members.NameNode{Device: device, Stop: c.Stop})
		}
		if err != nil {
			return err
		}
		said := "now manages the trust’s calendars and offers, so keep it running. " +
			"If you run it with --smtp, it will also send the trust’s emails"
		if c.Stop {
			said = "is no longer the trust’s always-on computer, so it will not send emails"
		}
		return e.Answer(struct {
			Device string `json:"device"`
			Named  bool   `json:"named"`
		}{device.String(), !c.Stop}, func(p *cli.Paper) { p.Printf("Computer %s %s.\n", device.String()[:cli.ShortDigits], said) })
	})
}
