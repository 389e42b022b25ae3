package guestcmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/signup"
	"settle.example/settle/marketplace/sqlite"
)

// AppealCmd saves an appeal to staff.
type AppealCmd struct {
	Out   string `required:"" placeholder:"FILE" type:"path" help:"The file to save: .pdf for a poster, .html for a web page or .eml for an email."`
	Area  string `placeholder:"AREA" help:"The rental area whose cap to show. Default: the area of your trust’s headquarters."`
	Phone string `placeholder:"NUMBER" help:"A phone number for questions. Anyone who sees the appeal can read it."`
}

// Run saves it.
func (c *AppealCmd) Run(e *cli.Env) error {
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		a, err := signup.ReadAppeal(e.Ctx, s, ref, me)
		if err != nil {
			return err
		}
		a.Area, a.Phone = cmp.Or(c.Area, a.Area), c.Phone
		if a.Mailbox == "" {
			return core.Errorf(core.Refused, "The appeal needs a mailbox for offers. Run settlectl words mailbox --set ADDRESS first.")
		}
		write, err := a.Writer(c.Out)
		if err != nil {
			return err
		}
		if err := e.WriteFile(c.Out, write); err != nil {
			return err
		}
		if advice := a.Advice(); advice != "" {
			e.Say("%s", advice)
		}
		return e.Answer(struct {
			File    string `json:"file"`
			Mailbox string `json:"mailbox"`
		}{c.Out, a.Mailbox}, func(p *cli.Paper) {
			p.Printf("The appeal has been saved in %s. Offers will go to %s.\n", cli.OneLine(c.Out), a.Mailbox)
		})
	})
}
