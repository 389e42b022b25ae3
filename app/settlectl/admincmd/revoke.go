package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// readSince reads when a computer was lost. A day without a time counts from its beginning.
func readSince(e *cli.Env, typed string) (core.Instant, error) {
	at, _, err := written.Moment(typed, written.Open, e.Time().In(core.London))
	if err != nil || at.After(e.Time()) || !core.InstantOf(at).Valid() {
		return 0, core.Errorf(core.Invalid, "For --since, enter a past date or time with the year, such as "+
			"2026-12-07 or \"7 December 2026, 14:00\".")
	}
	return core.InstantOf(at), nil
}

// RevokeCmd revokes a device.
type RevokeCmd struct {
	Device   string      `arg:"" help:"The ID of the computer. You can enter just the first 6 characters."`
	Reason   core.Reason `default:"other" placeholder:"REASON" help:"Why the computer is being removed, such as lost, left or replaced."`
	LastGood *uint64     `placeholder:"N" help:"The number of the last change to keep from this computer. If someone else has used the computer, enter a number from before they used it. This also removes any key that the computer created after that change. Default: all the changes received so far."`
	Since    string      `placeholder:"WHEN" help:"When the computer was lost or stolen. Settle only keeps the changes that the computer had shared by then."`
}

// Run ends it.
func (c *RevokeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := e.Device(s, c.Device)
		if err != nil {
			return err
		}
		revoke, err := c.command(e, s, id)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, revoke); err != nil {
			return err
		}
		cli.RemindOfFolder(e, s)
		rows, err := s.Members(e.Ctx)
		if err != nil {
			return err
		}
		out := struct {
			Device   string `json:"device"`
			Name     string `json:"name,omitempty"`
			Revoked  bool   `json:"revoked"`
			LastGood uint64 `json:"last_good"`
		}{Device: id.String(), Revoked: true} // a device revoked from its first entry is in no list
		for _, r := range rows {
			for _, d := range r.Devices {
				if d.ID == id {
					out.Name, out.LastGood = r.Name, d.LastGood
					adviseOnLeaver(e, &r)
				}
			}
		}
		return e.Answer(out, func(p *cli.Paper) {
			p.Printf("Computer %s has been removed. It keeps the records that it already has. ", id.String()[:cli.ShortDigits])
			switch {
			case c.Since != "":
				p.Printf("Settle will keep the changes that the computer had shared by %s. All its other changes will be ignored.\n", revoke.Since)
			case c.LastGood == nil:
				p.Printf("Settle will keep the changes that have reached this computer or a colleague’s. " +
					"Any other changes from that computer will be ignored.\n")
			default:
				p.Printf("Settle will keep that computer's changes up to and including change number %d. "+
					"Its later changes will be ignored.\n", out.LastGood)
			}
			p.Printf("Bookings accepted on that computer are not affected. A registrar can take over its calendars "+
				"and offers by running: settlectl member take-over %s\n", id.String()[:cli.ShortDigits])
		})
	})
}

func (c *RevokeCmd) command(e *cli.Env, s *sqlite.Store, id core.DeviceID) (revoke members.RevokeDevice, err error) {
	revoke = members.RevokeDevice{Device: id, Reason: c.Reason, LastGood: c.LastGood}
	if c.Since == "" {
		return revoke, nil
	}
	if revoke.Since, err = readSince(e, c.Since); err != nil || c.LastGood != nil {
		return revoke, err
	}
	last, err := s.WrittenBefore(e.Ctx, id, revoke.Since)
	revoke.LastGood = &last
	return revoke, err
}
