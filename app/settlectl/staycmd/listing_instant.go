package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// listingInstantCmd sets the rules by which requests are accepted at once.
type listingInstantCmd struct {
	Room      string `arg:"" help:"The ID of the room. You can enter just the first 6 characters."`
	For       string `enum:"own,any,none" default:"own" help:"Which guests to accept automatically: own (only guests from the host's organisation), any or none."`
	MinNights int    `help:"The minimum number of nights."`
	MaxNights int    `help:"The maximum number of nights."`
	Notice    int    `placeholder:"DAYS" help:"The minimum number of days' notice before the first night."`
	Gap       int    `placeholder:"DAYS" help:"The minimum number of days between one guest leaving and the next arriving. It applies to every request, even with --for none."`
}

// instantOut is the rules in force.
type instantOut struct {
	For        string `json:"for"`
	MinNights  int    `json:"min_nights,omitempty"`
	MaxNights  int    `json:"max_nights,omitempty"`
	NoticeDays int    `json:"notice_days,omitempty"`
	GapDays    int    `json:"gap_days,omitempty"`
}

// instantOf returns the rules for JSON.
func instantOf(r *core.RoomRules) instantOut {
	out := instantOut{For: "none", MinNights: r.MinNights, MaxNights: r.MaxNights, NoticeDays: r.NoticeDays, GapDays: r.GapDays}
	switch {
	case r.On && r.For == core.InstantAny:
		out.For = "any"
	case r.On:
		out.For = "own"
	}
	return out
}

// keepGap saves the gap in the listing too. Otherwise a request that breaks it would still go to the host.
func (c *listingInstantCmd) keepGap(e *cli.Env, s *sqlite.Store, room core.ID) error {
	d, err := s.RoomDetail(e.Ctx, room)
	if err != nil || c.Gap == 0 || c.Gap == d.Facts.GapDays {
		return err
	}
	facts := d.Facts.Clone()
	facts.GapDays = c.Gap
	_, err = e.Do(s, rooms.ChangeRoom{Room: room, Facts: facts})
	return err
}

// Run sets them.
func (c *listingInstantCmd) Run(e *cli.Env) error {
	return e.WithID(e.Room, c.Room, func(s *sqlite.Store, id core.ID) error {
		rules := core.RoomRules{On: c.For != "none", MinNights: c.MinNights, MaxNights: c.MaxNights, NoticeDays: c.Notice, GapDays: c.Gap}
		if c.For == "any" {
			rules.For = core.InstantAny
		}
		if err := c.keepGap(e, s, id); err != nil {
			return err
		}
		if _, err := e.Do(s, rooms.SetInstantRules{Room: id, RoomRules: rules}); err != nil {
			return err
		}
		d, err := s.RoomDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Room    string     `json:"room"`
			Instant instantOut `json:"instant"`
		}{id.String(), instantOf(&d.Instant.RoomRules)}, func(p *cli.Paper) {
			p.Printf("%s: %s.\n", cli.OneLine(rooms.RoomName(d.Title, d.HostName)), d.Instant.Label())
		})
	})
}
