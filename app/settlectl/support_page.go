package main

import (
	"path/filepath"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
)

// supportCmd saves the page for colleagues who are already here.
type supportCmd struct {
	Out string `required:"" placeholder:"FILE" type:"path" help:"The .html file to save."`
}

// Run saves it.
func (c *supportCmd) Run(e *env) error {
	if !slices.Contains([]string{".html", ".htm"}, strings.ToLower(filepath.Ext(c.Out))) {
		return core.Errorf(core.Invalid, "The support page is a web page. End the file’s name with .html.")
	}
	ref, err := e.reference()
	if err != nil {
		return err
	}
	return e.with(func(s *sqlite.Store, _ command.Me) error {
		page, err := pack.ReadSupportPage(e.ctx, s, ref, e.time())
		if err != nil {
			return err
		}
		if page.Check() != nil {
			return core.Errorf(core.Refused, "Colleagues need a way to contact your team. "+
				"Run settlectl words mailbox --set ADDRESS, or settlectl words phone --set NUMBER.")
		}
		if err := e.writeFile(c.Out, page.WriteHTML); err != nil {
			return err
		}
		if advice := page.Advice(); advice != "" {
			e.say("%s", advice)
		}
		return e.answer(struct {
			File    string `json:"file"`
			Mailbox string `json:"mailbox"`
		}{c.Out, page.Mailbox}, func(p *paper) {
			p.f("The support page has been saved in %s.\n", line(c.Out))
			if page.Mailbox == "" {
				p.f("It gives your team’s phone number, because you have not entered a mailbox.\n")
			} else {
				p.f("Requests will go to %s.\n", page.Mailbox)
			}
		})
	})
}
