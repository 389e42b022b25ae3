package safetycmd

import (
	"cmp"
	"errors"
	"io"
	"os"
	"slices"
	"strings"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
)

// ConcernCmd groups the commands for concerns. Text and codes are never arguments, which the shell's history would keep.
type ConcernCmd struct {
	Write    concernWriteCmd    `cmd:"" help:"Send a concern to your guardian, and get a code for reading their replies. Type the concern when asked, or send it to standard input."`
	List     concernListCmd     `cmd:"" help:"List the concerns sent to you as a guardian."`
	Read     concernReadCmd     `cmd:"" help:"Show a concern and its replies."`
	Reply    concernReplyCmd    `cmd:"" help:"Send a reply. Type the reply when asked, or send it to standard input."`
	Close    concernCloseCmd    `cmd:"" help:"Close a concern. It will reopen if anyone replies."`
	HandOver concernHandOverCmd `cmd:"" help:"Let another guardian read a concern. A guardian can suggest this, but the person who raised the concern must agree."`
}

type concernWriteCmd struct {
	To    []string         `placeholder:"GUARDIAN" sep:"none" xor:"to" help:"The name or ID of a guardian. Repeat this option to add more guardians. Default: your organisation's guardians."`
	Org   cli.Organisation `placeholder:"ODS" xor:"to" help:"Write to another organisation's guardians instead."`
	Named bool             `help:"Let the guardian share your name with others. If you leave this out, the guardian is asked not to name you."`
}

// Run sends the concern and prints its code.
func (c *concernWriteCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		to, err := c.chooseReaders(e, s)
		if err != nil {
			return err
		}
		if !e.JSON {
			for _, g := range to {
				e.Say("To %s. %s.", cli.OneLine(g.Label()), speakup.ReadsSince(g))
			}
			e.Warn(speakup.NotAnonymous, speakup.OthersMayInfer, speakup.Emergency)
		}
		text, err := e.ReadTyped("concern")
		if err != nil {
			return err
		}
		raised, err := speakup.Raise(e.Ctx, s, speakup.Draft{Text: text, Named: c.Named, To: to})
		if err != nil {
			return err
		}
		due := members.GuardianReplyDue(core.DateOf(e.Time()))
		left, delivery := concernDelivery(e, s, raised.Entry)
		return e.Answer(struct {
			Code    string        `json:"code"`
			Readers []guardianOut `json:"readers"`
			Left    bool          `json:"left_computer"`
			ReplyBy core.Date     `json:"reply_by"`
		}{raised.Code, guardiansOut(to), left, due}, func(p *cli.Paper) {
			p.Printf("%s\n", raised.Code)
			e.Say("%s\n%s\n%s", speakup.KeepCode, delivery, cli.OneLine(speakup.IfNoReply(due, to)))
		})
	})
}

// chooseReaders refuses before anything has been typed.
func (c *concernWriteCmd) chooseReaders(e *cli.Env, s *sqlite.Store) (to []members.Guardian, err error) {
	for _, typed := range c.To {
		g, err := guardianNamed(e, s, typed)
		if err != nil {
			return nil, err
		}
		to = append(to, g)
	}
	all, err := s.Guardians(e.Ctx)
	if err != nil {
		return nil, err
	}
	if to == nil {
		to = slices.DeleteFunc(speakup.Reading(all), func(g members.Guardian) bool {
			return g.Org != string(c.Org) && (c.Org != "" || !g.Local)
		})
	}
	if len(to) == 0 && len(speakup.Reading(all)) > 0 {
		return nil, core.Errorf(core.Refused, "Your concern has not been sent, because no guardian at this "+
			"organisation can receive concerns in Settle. Run settlectl guardian --all to list the guardians. "+
			"You can phone one, or use --to to write to a different guardian.")
	}
	return to, speakup.CheckReaders(all, to)
}

// concernChoice is how a guardian or a writer names a concern.
type concernChoice struct {
	ID       string `arg:"" optional:"" help:"The ID of the concern, if you are a guardian. You can enter just the first 6 characters."`
	CodeFile string `placeholder:"FILE" help:"If you raised the concern, enter the name of a file that contains your code. Use - to read the code from standard input."`
}

func (c concernChoice) openInbox(e *cli.Env, s *sqlite.Store) (*speakup.Inbox, error) {
	switch c.CodeFile {
	case "":
		return speakup.ForGuardian(s), nil
	case "-":
		code, err := e.ReadTyped("code")
		if err != nil {
			return nil, err
		}
		return speakup.ForCode(s, code)
	}
	var code []byte
	f, err := os.Open(c.CodeFile)
	if err == nil {
		code, err = io.ReadAll(io.LimitReader(f, cli.MaxTyped))
		err = errors.Join(err, f.Close())
	}
	if err != nil {
		return nil, core.Errorf(core.NotFound, "Settle cannot read the file that contains your code. "+
			"Check the file name.")
	}
	return speakup.ForCode(s, string(code))
}

// showAfter opens the concern, applies change if it is not nil, and prints the result.
func (c concernChoice) showAfter(e *cli.Env, change func(*speakup.Inbox, core.ID) error) error {
	if c == (concernChoice{}) {
		return cli.UsageError{Err: errors.New("enter the ID of the concern, or use --code-file if you raised the concern yourself")}
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		in, err := c.openInbox(e, s)
		var id core.ID
		if err == nil && c.ID != "" {
			id, err = cli.Pick("a concern", c.ID, func(offset int) ([]core.ID, error) {
				all, err := in.Concerns(e.Ctx)
				return cli.IDs(all[min(offset, len(all)):], err, func(c speakup.Concern) core.ID { return c.ID })
			})
		}
		if err == nil && change != nil {
			err = change(in, id)
		}
		if err != nil {
			return err
		}
		concern, err := in.Concern(e.Ctx, id)
		if err != nil {
			return err
		}
		return printConcern(e, s, concern, in.IsWriter())
	})
}

type concernOut struct {
	Concern   string        `json:"concern"`
	State     speakup.State `json:"state"`
	Written   core.Date     `json:"written"`
	KeptUntil core.Date     `json:"kept_until"`
	ReplyBy   core.Date     `json:"reply_by,omitzero"`
}

func concernSummary(c speakup.Concern) concernOut {
	return concernOut{cli.IDText(c.ID), c.State, c.Written, c.KeptUntil(), c.ReplyDue}
}

func printConcern(e *cli.Env, s *sqlite.Store, c speakup.Concern, forWriter bool) error {
	type message struct {
		At       core.Instant `json:"at"`
		Guardian string       `json:"guardian,omitempty"`
		Text     string       `json:"text"`
		Event    bool         `json:"event,omitzero"`
	}
	left, delivery := concernDelivery(e, s, c.LastFromWriter())
	out := struct {
		concernOut
		Computer string        `json:"computer_of"`
		Named    bool          `json:"named"`
		Left     bool          `json:"left_computer"`
		Readers  []guardianOut `json:"readers"`
		Proposed []guardianOut `json:"proposed"`
		Messages []message     `json:"messages"`
	}{concernSummary(c), c.Computer, c.Named, left, guardiansOut(c.Readers), guardiansOut(c.Proposed), nil}
	for _, m := range c.Messages {
		out.Messages = append(out.Messages, message(m))
	}
	return e.Answer(out, func(p *cli.Paper) {
		p.Printf("This concern is %s. %s\n", c.State, cli.OneLine(c.About(forWriter)))
		for _, m := range c.Messages {
			if m.Event {
				m.Text = cli.OneLine(m.Text)
			}
			p.Printf("\n%s, %s\n  %s\n", cli.OneLine(cmp.Or(m.Guardian, "Person speaking up")), m.At, strings.ReplaceAll(m.Text, "\n", "\n  "))
		}
		if forWriter && len(c.Proposed) > 0 {
			p.Printf("\nTo agree, run settlectl concern hand-over --to %s --code-file FILE. "+
				"Replace FILE with the name of the file that contains your code.\n", cli.ShortID(c.Proposed[0].Person))
		}
		switch {
		case !forWriter || c.State == speakup.Closed:
		case len(c.Readers) == 0:
			p.Printf("\n%s To do this, use settlectl concern hand-over.\n", speakup.NoReaders)
		case c.ReplyDue != 0:
			p.Printf("\n%s\n%s\n", delivery, cli.OneLine(speakup.IfNoReply(c.ReplyDue, c.Readers)))
		}
	})
}

type concernListCmd struct{}

// Run lists the concerns without their text.
func (concernListCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		in := speakup.ForGuardian(s)
		all, err := in.Concerns(e.Ctx)
		if err != nil {
			return err
		}
		warnings, err := in.Warnings(e.Ctx, all)
		if err != nil {
			return err
		}
		e.Warn(warnings...)
		out, rows := []concernOut{}, [][]string{}
		for _, c := range all {
			out, rows = append(out, concernSummary(c)), append(rows, []string{cli.ShortID(c.ID), string(c.State), c.Written.Long(), c.NextStep()})
		}
		return e.Answer(out, func(p *cli.Paper) {
			if len(rows) == 0 {
				p.Printf("There are no concerns for you on this computer.\n")
				return
			}
			cli.Table(p, "Concern|Status|Date sent|Next step", rows)
		})
	})
}

type concernReadCmd struct{ concernChoice }

// Run shows the concern.
func (c *concernReadCmd) Run(e *cli.Env) error { return c.showAfter(e, nil) }

type concernReplyCmd struct{ concernChoice }

// Run sends the reply.
func (c *concernReplyCmd) Run(e *cli.Env) error {
	if c.CodeFile == "-" && !cli.AtTerminal() {
		return cli.UsageError{Err: errors.New("you cannot use standard input for both the reply and the code. " +
			"Save the code in a file and use --code-file FILE")}
	}
	return c.showAfter(e, func(in *speakup.Inbox, id core.ID) error {
		text, err := e.ReadTyped("reply")
		if err != nil {
			return err
		}
		return in.Reply(e.Ctx, id, text)
	})
}

type concernCloseCmd struct{ concernChoice }

// Run closes the concern.
func (c *concernCloseCmd) Run(e *cli.Env) error {
	return c.showAfter(e, func(in *speakup.Inbox, id core.ID) error { return in.Close(e.Ctx, id) })
}

type concernHandOverCmd struct {
	concernChoice
	To string `required:"" placeholder:"GUARDIAN" help:"The name or ID of the guardian. If you are a guardian and want to read the concern on your other computers, enter your own name."`
}

// Run asks for the hand-over, or makes it.
func (c *concernHandOverCmd) Run(e *cli.Env) error {
	return c.showAfter(e, func(in *speakup.Inbox, id core.ID) error {
		to, err := guardianNamed(e, e.Store, c.To)
		if err != nil {
			return err
		}
		return in.HandOver(e.Ctx, id, to)
	})
}

func concernDelivery(e *cli.Env, s *sqlite.Store, letter core.Ref) (left bool, sentence string) {
	left, sentence = speakup.Delivery(letter, replication.LastShared(e.Ctx, s))
	if standing, err := s.Delivery(e.Ctx); err == nil && !left {
		sentence = cmp.Or(standing.Route.UnsentConcern(), sentence)
	}
	return left, sentence
}
