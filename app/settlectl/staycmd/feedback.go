package staycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// FeedbackCmd records or shows how a stay is going.
type FeedbackCmd struct {
	bookingArg
	From  string       `enum:",guest,host" default:"" placeholder:"guest|host" help:"Who the answers are from. The other side never sees them."`
	Safe  string       `enum:",yes,no" default:"" placeholder:"yes|no" help:"Do they feel safe? Answering no opens a safety incident."`
	Going safety.Going `enum:",well,ok,badly" default:"" placeholder:"well|ok|badly" help:"How is the stay going?"`
	Again string       `enum:",yes,no" default:"" placeholder:"yes|no" help:"Would they do it again?"`
	Guest string       `placeholder:"ARRIVAL" help:"The ID of the guest who answered. You need this if the room is shared. Without it, --safe no opens the incident but saves no answers."`

	FollowedUp bool `help:"Record that you have spoken to a host who gave unhappy answers. For a guest, add --from guest."`
	Misfiled   bool `help:"With --from guest, mark their latest answers as recorded by mistake. This does not close an incident or resume placements."`
}

var (
	wishNamed = map[string]core.Wish{"yes": core.WishYes, "no": core.WishNo}
	wishCodes = map[core.Wish]string{core.WishYes: "yes", core.WishNo: "no"}
	sideCodes = map[core.Side]string{core.SideGuest: "guest", core.SideHost: "host"}
)

// Run records any answers, and shows those that the user may read.
func (c *FeedbackCmd) Run(e *cli.Env) error {
	if *c == (FeedbackCmd{bookingArg: c.bookingArg}) {
		return c.showFeedbackAfter(e, nil)
	}
	if c.FollowedUp && c.Safe+string(c.Going)+c.Again != "" {
		return cli.UsageError{Err: errors.New("record the answers first, then use --followed-up on its own")}
	}
	if c.Misfiled && (c.From != "guest" || c.FollowedUp || c.Safe+string(c.Going)+c.Again != "") {
		return cli.UsageError{Err: errors.New("use --misfiled with --from guest, and without answers or --followed-up")}
	}
	if !c.FollowedUp && !c.Misfiled && (c.From == "" || c.Safe == "") {
		return cli.UsageError{Err: errors.New("to record answers, enter both --from and --safe")}
	}
	unnamed := false
	err := c.showFeedbackAfter(e, func(s *sqlite.Store, id core.ID) (_ command.Command, err error) {
		answers := safety.Answers{
			Booking: id, From: sideFlag{c.From}.side(), Safe: wishNamed[c.Safe], Going: c.Going, Again: wishNamed[c.Again],
		}
		if c.Guest != "" {
			answers.Guest, err = e.Arrival(s, c.Guest)
		} else if answers.From == core.SideGuest && answers.Safe == core.WishNo {
			b, unread := s.BookingDetail(e.Ctx, id) // that must not stop the report
			unnamed = unread == nil && len(b.Fold.Guests()) > 1
		}
		switch {
		case c.Misfiled:
			return safety.MisfileAnswers{Booking: id, Guest: answers.Guest}, err
		case !c.FollowedUp:
			return answers, err
		case answers.From == core.SideGuest, c.From == "" && c.Guest != "":
			return safety.FollowUpGuest{Booking: id, Guest: answers.Guest}, err
		}
		return safety.FollowUpHost{Booking: id}, err
	})
	if err == nil && unnamed {
		e.Say("The safety incident has been saved. This room is shared, so run the command again with --guest to save the answers.")
	}
	return err
}

// bookChoiceCmd records what a guest said after seeing the room.
type bookChoiceCmd struct {
	bookingArg
	Agreed      bool `xor:"choice" required:"" help:"The guest has agreed to this room."`
	AnotherRoom bool `xor:"choice" required:"" help:"The guest would like another room. This does not withdraw the request."`
}

// Run records it.
func (c *bookChoiceCmd) Run(e *cli.Env) error {
	return c.showFeedbackAfter(e, func(_ *sqlite.Store, id core.ID) (command.Command, error) {
		return safety.RecordChoice{Booking: id, Agreed: c.Agreed}, nil
	})
}

// showFeedbackAfter runs a command if it is not nil, and prints what has been said about the booking.
func (b *bookingArg) showFeedbackAfter(e *cli.Env, commandFor func(*sqlite.Store, core.ID) (command.Command, error)) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := e.Booking(s, b.Booking)
		if err == nil && commandFor != nil {
			var c command.Command
			if c, err = commandFor(s, id); err == nil {
				_, err = e.Do(s, c)
			}
		}
		if err != nil {
			return err
		}
		f, err := safety.Read(e.Ctx, s, safety.FeedbackOn, id)
		if err != nil {
			return err
		}
		choice := guestChoices[f.Choice]
		return e.Answer(struct {
			Booking string        `json:"booking"`
			Answers []feedbackOut `json:"answers"`
			Choice  string        `json:"choice,omitempty"`
			Chosen  string        `json:"chosen_at,omitempty"`
		}{id.String(), feedbackRows(f.Given), choice.code, cli.InstantText(f.Chosen)}, func(p *cli.Paper) {
			switch {
			case choice.code != "":
				p.Printf("%s This was recorded on %s.\n", choice.sentence, f.Chosen.Date().Long())
			case len(f.Given) == 0:
				p.Printf("There are no answers to show.\n")
			}
			showFeedback(p, f.Given)
		})
	})
}

var guestChoices = map[core.Wish]struct{ code, sentence string }{
	core.WishYes: {"agreed", "The guest agreed to this room."},
	core.WishNo:  {"another_room", "The guest would like another room."},
}

type feedbackOut struct {
	Booking    string       `json:"booking"`
	From       string       `json:"from"`
	Guest      string       `json:"guest,omitempty"`
	Safe       string       `json:"safe"`
	Going      safety.Going `json:"going,omitempty"`
	Again      string       `json:"again,omitempty"`
	At         string       `json:"recorded_at"`
	RecordedBy string       `json:"recorded_by"`
	Misfiled   bool         `json:"misfiled,omitempty"`
}

func feedbackRows(given []safety.GivenAnswers) []feedbackOut {
	out := []feedbackOut{}
	for _, a := range given {
		out = append(out, feedbackOut{
			Booking: a.Booking.String(), From: sideCodes[a.From], Guest: cli.If(a.From == core.SideGuest, cli.IDText(a.Guest)),
			Safe: wishCodes[a.Safe], Going: a.Going, Again: wishCodes[a.Again], At: cli.InstantText(a.At), RecordedBy: a.RecordedBy,
			Misfiled: a.Misfiled,
		})
	}
	return out
}

func showFeedback(p *cli.Paper, given []safety.GivenAnswers) {
	var rows [][]string
	for _, a := range given {
		from := "Host"
		if a.From == core.SideGuest {
			from = "Guest " + cli.ShortID(a.Guest)
		}
		rows = append(rows, []string{a.At.Date().Short(), from, a.RecordedBy, a.Words()})
	}
	if len(rows) > 0 {
		cli.Table(p, "DATE|FROM|RECORDED BY|ANSWERS", rows)
	}
}
