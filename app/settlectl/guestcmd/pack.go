package guestcmd

import (
	"errors"
	"io"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// PackCmd writes an arrival pack.
type PackCmd struct {
	Arrival  string   `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	Out      string   `required:"" placeholder:"FILE" type:"path" help:"The file to create. The name must end in .pdf or .html. A PDF is saved with a phone guide beside it."`
	ICS      string   `name:"ics" placeholder:"FILE" type:"path" help:"Also save a calendar file with the key dates in the person’s first weeks."`
	Language string   `placeholder:"L" help:"The language for your trust’s pack text, by name or code. Any text that has not been translated appears in English."`
	Large    bool     `help:"Use large print (18 point)."`
	Noon     bool     `help:"Show 12:00 for a landing without a time. Older versions of Settle saved a landing at 12:00 in that way."`
	Address  []string `sep:"none" placeholder:"TEXT" help:"The address of a confirmed room, if Settle does not have it. Repeat this option for each room, in date order. The address is only used for this pack."`
}

// Run writes it.
func (c *PackCmd) Run(e *cli.Env) error {
	format := report.FormatOf(c.Out)
	if format != "pdf" && format != "html" || c.ICS == c.Out {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .pdf or .html, and --ics must be a different file")}
	}
	language, err := e.Languages(c.Language)
	if err != nil {
		return err
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		p, err := pack.Read(e.Ctx, s, id, e.Time())
		if err != nil {
			return err
		}
		p.Language, p.Large, p.Noon = cli.Only(language), c.Large, c.Noon
		without := p.WithoutAddress()
		if len(c.Address) > len(without) {
			return core.Errorf(core.Invalid, "You have entered too many addresses. "+
				"Only use --address for confirmed rooms with a missing address.")
		}
		p.Addresses = map[core.ID]string{}
		for i, address := range c.Address {
			p.Addresses[without[i].Booking] = cli.OneLine(address)
		}
		if p.Phone, err = s.Setting(e.Ctx, command.SettingLeadPhone); err != nil {
			return err
		}
		e.Warn(pack.PhoneWarning(p.Phone))
		if what := p.NoPDF(); what != "" && format == "pdf" {
			return core.Errorf(core.Invalid, "Settle cannot display %s in a PDF. "+
				"To save the pack as a web page instead, use --out with a file name that ends in .html.", cli.OneLine(what))
		}
		if err := e.CheckPrivate(c.ICS); err != nil {
			return err
		}
		write := map[string]func(io.Writer) error{"pdf": p.WritePDF, "html": p.WriteHTML}[format]
		err = e.ExportFile(accesslog.Of(accesslog.Packs, 1), c.Out, write)
		if err == nil && c.guide() != "" {
			err = e.WriteFile(c.guide(), p.WriteHTML)
		}
		if err == nil && c.ICS != "" {
			err = e.WriteFile(c.ICS, p.WriteCalendar)
		}
		if err != nil {
			return err
		}
		return c.answer(e, p)
	})
}

func (c *PackCmd) guide() string {
	return cli.If(report.FormatOf(c.Out) == "pdf", pack.GuideBeside(c.Out))
}

func (c *PackCmd) answer(e *cli.Env, p *pack.Pack) error {
	id := p.Arrival.Arrival
	sent, changed := p.Sent()
	lacks, missing := missingOut(p.Missing(), report.FormatOf(c.Out))
	e.Warn(p.LinksWarning())
	return e.Answer(struct {
		Arrival string   `json:"arrival"`
		File    string   `json:"file"`
		Guide   string   `json:"guide,omitempty"`
		ICS     string   `json:"ics,omitempty"`
		Sent    string   `json:"sent_on,omitempty"`
		Changed string   `json:"changed_since_sent,omitempty"`
		Lacks   []string `json:"lacks"`
		Missing []string `json:"missing"`
	}{id.String(), c.Out, c.guide(), c.ICS, sent.String(), changed, lacks, missing}, func(out *cli.Paper) {
		cli.Pairs(out, "Pack", c.Out, "Phone guide", c.guide(), "Calendar", c.ICS, "Last sent", sent.String())
		if changed != "" {
			out.Printf("The pack has changed since you sent it: %s.\n", changed)
			out.Printf("For an email that says so, run:\n    settlectl packs --arrivals %s --drafts --out FOLDER\n", cli.ShortID(id))
		}
		for _, lack := range lacks {
			out.Printf("%s\n", cli.OneLine(lack))
		}
		out.Printf("The pack is not encrypted, so only send it to the person it is for. "+
			"When you have sent it, run:\n    settlectl journey done %s %s\n", cli.ShortID(id), core.StepPack)
	})
}
