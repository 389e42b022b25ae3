package staycmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// listingAddressCmd enters or changes an address.
type listingAddressCmd struct {
	Phone     string   `help:"The contact phone number. This applies to all rooms in the home."`
	DoorNotes string   `help:"How to get into the home. This applies to all its rooms."`
	Address   string   `required:"" help:"The full address, with the postcode. Another house needs its own visit and safety checks, so its listing is paused until you enter them and publish it again. The address is shared with the guest's recruitment leads and the coordinators when a request is accepted."`
	Home      string   `xor:"which" placeholder:"HOME" help:"The ID of the home. You can enter just the first 6 characters. Leave this out if there is only one home."`
	Room      []string `xor:"which" placeholder:"ROOM" help:"The IDs of the rooms at this address, separated by commas."`
	cli.ForFlag
	movedFlags
}

// movedFlags say what a new address means.
type movedFlags struct {
	Correction bool `xor:"moved" help:"It is the same home, and its checks still count. Settle needs this or --moved if it cannot tell, as with another flat or house number."`
	Moved      bool `xor:"moved" help:"It is another home."`
}

// do runs a command that may change an address. If that needs an answer which the flags lack, it asks anyone who is there.
func (f movedFlags) do(e *cli.Env, s *sqlite.Store, c command.Command) error {
	if !f.Correction && !f.Moved {
		_, err := e.Do(s, c)
		question := rooms.AddressQuestionIn(err)
		if question == nil {
			return err
		}
		answer := ""
		if e.IsAttended() {
			if answer, err = e.ReadAnswer(question.Error() + " Type correction or moved."); err != nil {
				return err
			}
		}
		if f.Moved = answer == "moved"; !f.Moved && answer != "correction" {
			return core.Errorf(core.Refused, "%s Add --correction if it is, or --moved if it is another home.", question).On("address")
		}
	}
	_, err := e.Do(s, rooms.SayIfMoved{Command: c, Moved: f.Moved})
	return err
}

// Run saves it.
func (c *listingAddressCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		give := rooms.GiveAddress{Address: c.Address, Phone: c.Phone, DoorNotes: c.DoorNotes}
		err := c.choose(e, s, &give)
		if err == nil {
			err = c.do(e, s, give)
		}
		if err == nil && give.Home.IsZero() {
			var d rooms.RoomDetail
			d, err = s.RoomDetail(e.Ctx, give.Rooms[0])
			give.Home = d.Facts.Home
		}
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Home string `json:"home"`
		}{give.Home.String()}, func(p *cli.Paper) {
			p.Printf("The address has been saved. If any guests are already booked, their recruitment leads will also be able " +
				"to see it.\n")
		})
	})
}

// listingMovedCmd records a move that was saved as a correction.
type listingMovedCmd struct{ roomArg }

// Run records it.
func (c *listingMovedCmd) Run(e *cli.Env) error {
	return c.act(e, func(id core.ID) command.Command { return rooms.RecordMove{Room: id} })
}

// choose fills in the home and rooms that the flags name.
func (c *listingAddressCmd) choose(e *cli.Env, s *sqlite.Store, give *rooms.GiveAddress) error {
	for _, typed := range c.Room {
		id, err := e.Room(s, typed)
		if err != nil {
			return err
		}
		if !slices.Contains(give.Rooms, id) {
			give.Rooms = append(give.Rooms, id)
		}
	}
	if len(give.Rooms) > 0 {
		return nil
	}
	owner, err := c.Person(e, s)
	if err != nil {
		return err
	}
	if give.Home, err = findHome(e, s, c.Home, owner); err != nil {
		return err
	}
	rooms, err := s.Rooms(e.Ctx, rooms.RoomFilter{Mine: owner.IsZero()})
	for _, r := range rooms {
		if r.Home == give.Home && (!give.Home.IsZero() || !owner.IsZero() && r.Owner == owner) {
			give.Rooms = append(give.Rooms, r.Room)
		}
	}
	if err == nil && give.Home.IsZero() && len(give.Rooms) == 0 {
		return core.Errorf(core.NotFound, "No home has been added yet. Add one with settlectl listing home, "+
			"or use --room to choose the rooms.")
	}
	return err
}
