package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

type privateFlag struct {
	KeepPrivate bool `help:"Keep text that looks like an address, contact details or a door code. Leads at every trust can read it."`
}

// checked names any private details in a listing's words, and returns the words to save.
func (f privateFlag) checked(e *cli.Env, words rooms.RoomWords, supply core.Supply, known giveaway.Known) rooms.RoomWords {
	safe, found := giveaway.Check(words, supply, known)
	if found == "" {
		return words
	}
	e.Warn(found, giveaway.Why)
	if f.KeepPrivate {
		return words
	}
	e.Warn("Settle leaves out these details, unless you add --keep-private.")
	return safe
}

// known returns the private details of the room that is being added to a home.
func (c *listingAddCmd) known(e *cli.Env, s *sqlite.Store, home core.ID) (giveaway.Known, error) {
	homes, err := s.Homes(e.Ctx)
	if err != nil {
		return giveaway.Known{}, err
	}
	known := giveaway.Known{DoorNotes: c.DoorNotes}
	for _, h := range homes {
		if h.Home == home {
			known.Address = h.Address
		}
	}
	return known, nil
}

type listingRedactCmd struct{ roomArg }

// Run removes private details from a saved listing.
func (c *listingRedactCmd) Run(e *cli.Env) error {
	return c.change(e, func(d *rooms.RoomDetail) command.Command { return giveaway.Remove{Room: d.ID} }, sayLegalCautions)
}
