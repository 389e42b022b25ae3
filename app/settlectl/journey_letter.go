package main

import (
	"errors"
	"io"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

type agentLetterCmd struct {
	arrivalArg
	Out string `required:"" placeholder:"FILE" type:"path" help:"The file to create. The name must end in .pdf or .html."`
}

// Run saves the letter.
func (c *agentLetterCmd) Run(e *env) error {
	flags := reportFlags{Format: report.FormatOf(c.Out)}
	if flags.Format != "pdf" && flags.Format != "html" {
		return usageError{errors.New("the file name for --out must end in .pdf or .html")}
	}
	return e.withID(e.arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		letter, err := pack.Letter(e.ctx, s, id, e.time())
		if err != nil {
			return err
		}
		if word := report.Unprintable(letter); word != "" && flags.Format == "pdf" {
			return core.Errorf(core.Invalid, "A PDF cannot show “%s”. Use a file name that ends in .html.", line(word))
		}
		warning, err := pack.LetterWarning(e.ctx, s, id, e.time())
		if err != nil {
			return err
		}
		e.warn(warning)
		write := func(w io.Writer) error { return flags.writeReport(w, letter) }
		if err := e.exportFile(accesslog.Of(accesslog.Letter, 1), c.Out, write); err != nil {
			return err
		}
		return e.answer(struct {
			File string `json:"file"`
		}{c.Out}, func(p *paper) {
			p.f("Saved %s. Check it, sign it and give it to the person it is about.\n", line(c.Out))
		})
	})
}
