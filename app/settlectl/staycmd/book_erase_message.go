package staycmd

import (
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// bookEraseMessageCmd erases one of the user's messages.
type bookEraseMessageCmd struct {
	bookingArg
	Message string `arg:"" optional:"" help:"The ID of the message. Leave it out to list your messages and their IDs."`
}

type ownMessageOut struct {
	Message string `json:"message"`
	letterOut
}

func messageID(l bookings.Letter) core.ID { return core.SubjectOf(l.Ref) }

// Run erases the message, if one is given, and lists those that are left.
func (c *bookEraseMessageCmd) Run(e *cli.Env) error {
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, booking core.ID) error {
		letters, err := s.Thread(e.Ctx, booking)
		if err == nil && c.Message != "" {
			letters, err = c.erase(e, s, letters)
		}
		if err != nil {
			return err
		}
		letters = slices.DeleteFunc(letters, func(l bookings.Letter) bool { return !l.Mine })
		out := []ownMessageOut{}
		for _, l := range letters {
			out = append(out, ownMessageOut{messageID(l).String(), letterOut{cli.InstantText(l.At), l.From, l.Text}})
		}
		return e.Answer(out, func(p *cli.Paper) {
			switch {
			case c.Message != "":
				p.Printf("Your message has been erased. Other computers erase it when they next share changes. Someone may already have read it.\n")
			case len(letters) == 0:
				p.Printf("You have no messages on this booking.\n")
			default:
				p.Printf("To erase one of these messages, run this command again with its ID.\n")
				for _, l := range letters {
					p.Printf("%s  %s  %s\n", cli.ShortID(messageID(l)), l.At, cli.OneLine(l.Text))
				}
			}
		})
	})
}

// erase returns the letters that are left.
func (c *bookEraseMessageCmd) erase(e *cli.Env, s *sqlite.Store, letters []bookings.Letter) ([]bookings.Letter, error) {
	id, err := cli.Pick("a message", c.Message, func(offset int) ([]core.ID, error) {
		return cli.IDs(letters[min(offset, len(letters)):], nil, messageID)
	})
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(letters, func(l bookings.Letter) bool { return messageID(l) == id })
	if i < 0 {
		return nil, core.Errorf(core.NotFound, "This booking has no message with that ID. Leave out the ID to list your messages.")
	}
	_, err = e.Do(s, members.EraseLetter{Letter: letters[i].Ref})
	return slices.Delete(letters, i, i+1), err
}
