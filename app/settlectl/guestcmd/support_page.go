package guestcmd

import (
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

// SupportCmd saves the page for colleagues who are already here.
type SupportCmd struct {
	Out string `required:"" placeholder:"FILE" type:"path" help:"The .html file to save."`
}

// Run saves it.
func (c *SupportCmd) Run(e *cli.Env) error {
	if !slices.Contains([]string{".html", ".htm"}, strings.ToLower(filepath.Ext(c.Out))) {
		return core.Errorf(core.Invalid, "The support page is a web page. End the file’s name with .html.")
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		page, err := pack.ReadSupportPage(e.Ctx, s, ref, e.Time())
		if err != nil {
			return err
		}
		if page.Check() != nil {
			return core.Errorf(core.Refused, "Colleagues need a way to contact your team. "+
				"Run settlectl words mailbox --set ADDRESS, or settlectl words phone --set NUMBER.")
		}
		if err := e.WriteFile(c.Out, page.WriteHTML); err != nil {
			return err
		}
		if advice := page.Advice(); advice != "" {
			e.Say("%s", advice)
		}
		return e.Answer(struct {
			File    string `json:"file"`
			Mailbox string `json:"mailbox"`
		}{c.Out, page.Mailbox}, func(p *cli.Paper) {
			p.Printf("The support page has been saved in %s.\n", cli.OneLine(c.Out))
			if page.Mailbox == "" {
				p.Printf("It gives your team’s phone number, because you have not entered a mailbox.\n")
			} else {
				p.Printf("Requests will go to %s.\n", page.Mailbox)
			}
		})
	})
}
