package staycmd

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// AreaCmd groups the commands that show, check and correct rental areas.
type AreaCmd struct {
	Show    areaShowCmd    `cmd:"" help:"Show the rental area and rent cap for a postcode."`
	Set     areaSetCmd     `cmd:"" help:"Correct the rental area for the first part of a postcode."`
	Check   areaCheckCmd   `cmd:"" help:"List rooms whose rental area does not match their postcode."`
	Confirm areaConfirmCmd `cmd:"" help:"Confirm that a room is in the right rental area, even though settlectl area check lists it."`
	Move    areaMoveCmd    `cmd:"" help:"Move a room to the rental area for its postcode. To see which rooms may need moving, run settlectl area check."`
}

type areaShowCmd struct {
	Postcode string `arg:"" help:"A full postcode, or just the first part, such as LS9."`
}

// Run shows the area.
func (c *areaShowCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error { return answerArea(e, s, c.Postcode) })
}

func answerArea(e *cli.Env, s *sqlite.Store, postcode string) error {
	outcode, ok := assets.Outcode(postcode)
	if !ok {
		return core.Errorf(core.Invalid, "Enter a full postcode, or just the first part, like LS9.")
	}
	ref, err := s.Reference(e.Ctx)
	if err != nil {
		return err
	}
	area, warning, err := region.AreaFor(ref, outcode, "")
	if err != nil {
		return err
	}
	policy, err := capInForce(e, s)
	if err != nil {
		return err
	}
	limit, _, ok := policy.Limit(area)
	if !ok {
		return core.Errorf(core.Refused,
			"%s is in the %s rental area, which has no rent cap yet. A coordinator can add one with settlectl cap set --all-areas.", outcode, cli.OneLine(area))
	}
	e.Warn(warning)
	return e.Answer(struct {
		Outcode string     `json:"outcode"`
		Area    string     `json:"area"`
		CapWeek core.Pence `json:"cap_week_pence"`
		Check   bool       `json:"check"`
	}{outcode, area, limit, warning != ""}, func(p *cli.Paper) {
		p.Printf("The rental area for %s is %s. The rent cap is %s, not including bills.\n", outcode, cli.OneLine(area), limit.Week())
	})
}

type areaSetCmd struct {
	Postcode string `arg:"" help:"The first part of a postcode, such as LS9."`
	Area     string `arg:"" optional:"" help:"The name of the rental area, as shown by settlectl cap."`
	BuiltIn  bool   `help:"Remove the correction and go back to Settle's original area for this postcode."`
}

// Run corrects the area.
func (c *areaSetCmd) Run(e *cli.Env) error {
	if c.BuiltIn != (strings.TrimSpace(c.Area) == "") {
		return cli.UsageError{Err: errors.New("enter either a rental area or --built-in")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if _, err := e.Do(s, region.SetArea{Postcode: c.Postcode, Area: c.Area}); err != nil {
			return err
		}
		e.Say("The change has been saved. Rooms that are already listed have not been moved. Review them with settlectl area check.")
		if !c.BuiltIn {
			return answerArea(e, s, c.Postcode)
		}
		outcode, _ := assets.Outcode(c.Postcode) // it may have no area now
		return e.Answer(map[string]string{"outcode": outcode}, func(p *cli.Paper) { p.Printf("Removed the correction for %s.\n", outcode) })
	})
}

type areaCheckCmd struct{}

type mismatchOut struct {
	Room     core.ID    `json:"room"`
	Title    string     `json:"title"`
	Outcode  string     `json:"outcode"`
	Area     string     `json:"area"`
	Expected string     `json:"expected_area"`
	Week     core.Pence `json:"rent_week_pence"`
	OverCap  bool       `json:"over_expected_cap"`
}

// Run lists the rooms.
func (c *areaCheckCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := s.AreaMismatches(e.Ctx)
		if err != nil {
			return err
		}
		out := []mismatchOut{}
		var cells [][]string
		for _, m := range all {
			for _, r := range m.Rooms {
				out = append(out, mismatchOut{r.ID, r.Title, r.Outcode, r.Area, m.Expected.Area, r.Week, r.OverCap})
				cells = append(cells, []string{cli.ShortID(r.ID), r.Title, r.Outcode, r.Area, m.Expected.Area, r.Week.String(), cli.If(r.OverCap, "yes")})
			}
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(out) == 0 {
				p.Printf("There are no rooms to check.\n")
				return
			}
			cli.Table(p, "ROOM|TITLE|POSTCODE|LISTED IN|EXPECTED AREA|RENT|OVER EXPECTED CAP", cells)
		})
	})
}

type mismatchArg struct {
	Rooms string `arg:"" help:"The ID of the room (or its first 6 characters). To select all the rooms that need checking in one place, enter the first part of the postcode instead."`
}

// with passes the chosen rooms to f.
func (a mismatchArg) with(e *cli.Env, f func(*sqlite.Store, []region.Mismatch) error) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := s.AreaMismatches(e.Ctx)
		if err != nil {
			return err
		}
		var room core.ID
		outcode, _ := assets.Outcode(a.Rooms)
		if !strings.EqualFold(outcode, a.Rooms) {
			outcode = ""
			if room, err = e.Room(s, a.Rooms); err != nil {
				return err
			}
		}
		var chosen []region.Mismatch
		for _, m := range all {
			if m.Rooms = slices.DeleteFunc(m.Rooms, func(r region.Room) bool { return r.ID != room && r.Outcode != outcode }); len(m.Rooms) > 0 {
				chosen = append(chosen, m)
			}
		}
		if len(chosen) == 0 {
			return core.Errorf(core.NotFound, "No rooms need checking for %q. Run settlectl area check to "+
				"see which rooms do.", cli.Clip(a.Rooms))
		}
		return f(s, chosen)
	})
}

type areaConfirmCmd struct{ mismatchArg }

// Run confirms the areas.
func (c *areaConfirmCmd) Run(e *cli.Env) error {
	return c.with(e, func(s *sqlite.Store, chosen []region.Mismatch) error {
		var confirm region.ConfirmAreas
		for _, m := range chosen {
			confirm.Rooms = append(confirm.Rooms, m.Rooms...)
		}
		if _, err := e.Do(s, confirm); err != nil {
			return err
		}
		return e.Answer(map[string]int{"confirmed": len(confirm.Rooms)}, func(p *cli.Paper) { p.Printf("Rooms confirmed: %d.\n", len(confirm.Rooms)) })
	})
}

type areaMoveCmd struct{ mismatchArg }

// Run moves the rooms that can be moved, and says why the others cannot.
func (c *areaMoveCmd) Run(e *cli.Env) error {
	return c.with(e, func(s *sqlite.Store, chosen []region.Mismatch) error {
		var refusals []string
		total := 0
		for _, m := range chosen {
			total += len(m.Rooms)
			move := m.Move(func(r region.Room, err error) {
				refusals = append(refusals, cli.ShortID(r.ID)+": "+core.Sentence(err))
			})
			if _, err := e.Do(s, move); err != nil {
				return err
			}
		}
		e.Warn(refusals...)
		moved := total - len(refusals)
		err := e.Answer(map[string]int{"moved": moved, "refused": len(refusals)}, func(p *cli.Paper) { p.Printf("Rooms moved: %d of %d.\n", moved, total) })
		if err == nil && moved < total {
			return cli.ErrPartial
		}
		return err
	})
}

type listingAreaCmd struct {
	roomArg
	Area string     `help:"The rental area. Default: the area for the postcode."`
	Rent core.Pence `placeholder:"AMOUNT" help:"A new weekly rent, such as £75, if the current rent is over that area's cap."`
}

// Run changes a room's rental area.
func (c *listingAreaCmd) Run(e *cli.Env) error {
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		id, err := e.Room(s, c.Room)
		if err != nil {
			return err
		}
		room, err := s.RoomDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		var warning string
		if room.Facts.Area, warning, err = region.AreaFor(ref, room.Facts.Outcode, c.Area); err != nil {
			return err
		}
		if _, err := e.Do(s, rooms.ChangeRoom{Room: id, Facts: room.Facts, Week: c.Rent}); err != nil {
			return err
		}
		e.Warn(warning)
		return printListingState(e, s, id)
	})
}
