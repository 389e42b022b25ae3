package staycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// KeeperCmd shows or changes the keeper of a room or an offer.
type KeeperCmd struct {
	Room     string `arg:"" name:"room" help:"The ID of the room or offer. You can enter just the first 6 characters."`
	HandTo   string `placeholder:"DEVICE" xor:"next" help:"Transfer the calendar or offer to another computer. Enter the ID of the computer. It must be yours, or an always-on computer at the host's or volunteer's organisation."`
	TakeOver bool   `xor:"next" help:"Take over the calendar or offer from a colleague who is away. You must be a coordinator, or a lead at the host's or volunteer's trust. Settle registrars can also take over from any lost computer."`
}

// keeperOut is the keeper of a room or an offer.
type keeperOut struct {
	Room     string `json:"room,omitempty"`
	Offer    string `json:"offer,omitempty"`
	Device   string `json:"device"`
	Name     string `json:"name,omitempty"`
	KeptHere bool   `json:"kept_here"`
	AlwaysOn bool   `json:"always_on"`
	Revoked  bool   `json:"revoked"`
	Seen     string `json:"seen,omitempty"`
	Epoch    int    `json:"epoch"`
}

// keepable is a room or an offer, with the commands that change its keeper.
type keepable struct {
	hand func(to core.DeviceID) command.Command
	take command.Command
	look func() (what string, out keeperOut, by command.KeeperRow, err error)
}

// Run records it.
func (c *KeeperCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		k, err := c.find(e, s)
		if err != nil {
			return err
		}
		if err := c.change(e, s, k); err != nil {
			return err
		}
		what, out, by, err := k.look()
		if err != nil {
			return err
		}
		out.Device, out.Name, out.KeptHere = by.Device.String(), by.Person, by.Here
		out.AlwaysOn, out.Revoked, out.Seen = by.AlwaysOn, by.Revoked, cli.InstantText(by.Seen)
		return e.Answer(out, func(p *cli.Paper) {
			p.Printf("%s is managed by %s.\n", cli.OneLine(what), cli.OneLine(by.Label()))
			switch {
			case by.Revoked && by.TakeOver.Say != "":
				p.Printf("That computer has been removed. Run this command with --take-over.\n")
			case by.Revoked:
				p.Printf("That computer has been removed. Ask your Settle registrar (who manages access) to run this command " +
					"with --take-over.\n")
			case !by.Here && !by.Seen.IsZero():
				p.Printf("That computer last connected on %s.\n", by.Seen)
			}
		})
	})
}

// find looks for a room, then for an offer.
func (c *KeeperCmd) find(e *cli.Env, s *sqlite.Store) (keepable, error) {
	id, missing := e.Room(s, c.Room)
	if missing == nil {
		d, err := s.RoomDetail(e.Ctx, id)
		if err == nil {
			return roomKept(e, s, d.ID), nil
		}
		missing = err
	}
	if !errors.Is(missing, core.ErrNotFound) {
		return keepable{}, missing
	}
	id, err := e.Offer(s, c.Room)
	if err == nil {
		if _, err = s.OfferDetail(e.Ctx, id); err == nil {
			return offerKept(e, s, id), nil
		}
	}
	if errors.Is(err, core.ErrNotFound) {
		return keepable{}, missing
	}
	return keepable{}, err
}

func roomKept(e *cli.Env, s *sqlite.Store, id core.ID) keepable {
	return keepable{
		func(to core.DeviceID) command.Command { return rooms.HandKeeper{Room: id, To: to} },
		rooms.TakeKeeper{Room: id},
		func() (string, keeperOut, command.KeeperRow, error) {
			d, err := s.RoomDetail(e.Ctx, id)
			what := "The calendar for “" + rooms.RoomName(d.Title, d.HostName) + "”"
			return what, keeperOut{Room: id.String(), Epoch: d.Epoch}, d.KeptBy, err
		},
	}
}

func offerKept(e *cli.Env, s *sqlite.Store, id core.ID) keepable {
	return keepable{
		func(to core.DeviceID) command.Command { return volunteers.HandOffer{Offer: id, To: to} },
		volunteers.TakeOffer{Offer: id},
		func() (string, keeperOut, command.KeeperRow, error) {
			d, err := s.OfferDetail(e.Ctx, id)
			return "The offer “" + d.Title + "”", keeperOut{Offer: id.String(), Epoch: d.Epoch}, d.KeptBy, err
		},
	}
}

// change changes the keeper if the flags ask for it.
func (c *KeeperCmd) change(e *cli.Env, s *sqlite.Store, k keepable) error {
	command := k.take
	switch {
	case c.HandTo != "":
		to, err := e.Device(s, c.HandTo)
		if err != nil {
			return err
		}
		command = k.hand(to)
	case !c.TakeOver:
		return nil
	}
	_, err := e.Do(s, command)
	return err
}
