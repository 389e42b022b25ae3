package guestcmd

import (
	"errors"
	"io"

	"settle.example/settle/app/settlectl/cli"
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
func (c *agentLetterCmd) Run(e *cli.Env) error {
	format := report.FormatOf(c.Out)
	if format != "pdf" && format != "html" {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .pdf or .html")}
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		letter, err := pack.Letter(e.Ctx, s, id, e.Time())
		if err != nil {
			return err
		}
		if word := report.Unprintable(letter); word != "" && format == "pdf" {
			return core.Errorf(core.Invalid, "A PDF cannot show “%s”. Use a file name that ends in .html.", cli.OneLine(word))
		}
		warning, err := pack.LetterWarning(e.Ctx, s, id, e.Time())
		if err != nil {
			return err
		}
		e.Warn(warning)
		write := func(w io.Writer) error {
			if format == "pdf" {
				return report.WritePDF(w, letter)
			}
			return report.WriteHTML(w, letter)
		}
		if err := e.ExportFile(accesslog.Of(accesslog.Letter, 1), c.Out, write); err != nil {
			return err
		}
		return e.Answer(struct {
			File string `json:"file"`
		}{c.Out}, func(p *cli.Paper) {
			p.Printf("Saved %s. Check it, sign it and give it to the person it is about.\n", cli.OneLine(c.Out))
		})
	})
}
