package guestcmd

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/members"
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
			p.Addresses[without[i].Booking] = cli.Line(address)
		}
		if p.Phone, err = s.Setting(e.Ctx, pack.SettingPhone); err != nil {
			return err
		}
		e.Warn(pack.PhoneWarning(p.Phone))
		if what := p.NoPDF(); what != "" && format == "pdf" {
			return core.Errorf(core.Invalid, "Settle cannot display %s in a PDF. "+
				"To save the pack as a web page instead, use --out with a file name that ends in .html.", cli.Line(what))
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
	return cli.Known(report.FormatOf(c.Out) == "pdf", pack.GuideBeside(c.Out))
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
		cli.Lines(out, "Pack", c.Out, "Phone guide", c.guide(), "Calendar", c.ICS, "Last sent", sent.String())
		if changed != "" {
			out.F("The pack has changed since you sent it: %s.\n", changed)
			out.F("For an email that says so, run:\n    settlectl packs --arrivals %s --drafts --out FOLDER\n", cli.Short(id))
		}
		for _, lack := range lacks {
			out.F("%s\n", cli.Line(lack))
		}
		out.F("The pack is not encrypted, so only send it to the person it is for. "+
			"When you have sent it, run:\n    settlectl journey done %s %s\n", cli.Short(id), core.StepPack)
	})
}

// OwnerFlag says whose paragraphs or steps are meant.
type OwnerFlag struct {
	Org string `placeholder:"ODS" help:"The organisation. For all organisations, enter “system”. Default: your organisation."`
}

// with runs do with the organisation's code, which is "" for the whole system.
func (f OwnerFlag) with(e *cli.Env, do func(s *sqlite.Store, org string) error) error {
	return e.With(func(s *sqlite.Store, me command.Me) error {
		if strings.EqualFold(f.Org, "system") {
			return do(s, "")
		}
		org, err := e.Organisation(cmp.Or(f.Org, me.Org))
		if err != nil {
			return cli.UsageError{Err: err}
		}
		rows, err := s.Organisations(e.Ctx)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(rows, func(r members.OrgRow) bool { return r.Code == string(org) }) {
			return core.Errorf(core.NotFound, "%s is not an organisation in this system. "+
				"To see the list, run settlectl organisations.", cli.Line(string(org)))
		}
		return do(s, string(org))
	})
}

// WordsCmd shows or writes the paragraphs of the pack.
type WordsCmd struct {
	Topic string `arg:"" optional:"" help:"The topic to show or change. Default: list all topics."`
	OwnerFlag
	Language string  `placeholder:"L" help:"The language, by name or code. Default: English."`
	Set      *string `placeholder:"TEXT" help:"The new text for this topic. Leave it empty to remove your text."`
}

type paragraphOut struct {
	Topic    string `json:"topic"`
	Heading  string `json:"heading"`
	Language string `json:"language"`
	By       string `json:"by"` // an organisation's code, "system" or "settle"
	Text     string `json:"text"`
}

// Run shows or writes them.
func (c *WordsCmd) Run(e *cli.Env) error {
	topics := pack.Topics
	if t, ok := pack.TopicOf(c.Topic); ok {
		topics = []pack.Topic{t}
	} else if c.Topic != "" || c.Set != nil {
		return core.Errorf(core.Invalid, "Enter a topic, such as welcome or shops. "+
			"To see all topics, run settlectl words.")
	}
	language, err := e.Languages(cmp.Or(c.Language, command.English))
	if err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return c.with(e, func(s *sqlite.Store, org string) error {
		if c.Set != nil {
			if _, err := e.Do(s, command.SetWords{Org: org, Topic: c.Topic, Language: cli.Only(language), Text: *c.Set}); err != nil {
				return err
			}
			e.Warn(topics[0].Warning(strings.TrimSpace(*c.Set)))
		}
		words, err := s.Words(e.Ctx, org)
		if err != nil {
			return err
		}
		var all []paragraphOut
		for _, t := range topics {
			found := words.For(org, t.Key, cli.Only(language))
			if found == nil {
				all = append(all, paragraphOut{t.Key, t.Heading, command.English, "settle", t.Default(core.DateOf(e.Time()))})
			}
			for _, p := range found {
				all = append(all, paragraphOut{t.Key, t.Heading, p.Language, cmp.Or(p.Org, "system"), p.Text})
			}
		}
		return e.Answer(all, func(out *cli.Paper) {
			for _, p := range all {
				t, _ := pack.TopicOf(p.Topic)
				by := cmp.Or(map[string]string{"settle": "Settle", "system": "your coordinator"}[p.By], ref.OrganisationName(p.By))
				out.F("%s: %s (%s, from %s)\n    %s\n", p.Topic, p.Heading, ref.LanguageNames(p.Language), by, cli.Line(cmp.Or(p.Text, "No text yet. "+t.Hint)))
			}
		})
	})
}

// templateCmd shows, exports or replaces an organisation's steps.
type templateCmd struct {
	OwnerFlag
	List   string    `placeholder:"short|full" enum:",short,full" default:"" help:"Track the short or the full list of steps, for everyone at every trust. Only a coordinator can choose this."`
	Export string    `placeholder:"FILE" type:"path" help:"Save the steps as a CSV file, or as a workbook if the name ends in .xlsx."`
	Import string    `placeholder:"FILE" type:"path" and:"import" help:"Replace the steps with the ones in this spreadsheet. Any step that is not in the spreadsheet is removed."`
	From   core.Date `placeholder:"DATE" and:"import" help:"Apply the steps to people who land on or after this date. The date must be tomorrow or later."`
}

type templateStepOut struct {
	Step    string     `json:"step"`
	Title   string     `json:"title"`
	Phase   core.Phase `json:"phase"`
	Who     string     `json:"who"`
	Groups  []string   `json:"staff_groups"`
	If      string     `json:"applies_if"`
	From    string     `json:"counted_from"`
	Days    int        `json:"due_day"`
	In      string     `json:"in_template"`
	Floor   bool       `json:"floor"`
	Private bool       `json:"private"`

	Optional bool `json:"optional,omitempty"`
}

// Run imports first, and then exports or lists what holds.
func (c *templateCmd) Run(e *cli.Env) error {
	return c.with(e, func(s *sqlite.Store, org string) error {
		if c.List != "" {
			if _, err := e.Do(s, arrivals.ChooseSteps{Short: c.List == "short"}); err != nil {
				return err
			}
		}
		before, err := s.Steps(e.Ctx, org)
		if err == nil && c.Import != "" {
			err = c.replace(e, s, before)
		}
		if err != nil {
			return err
		}
		steps, err := s.Steps(e.Ctx, org)
		if err == nil && c.Export != "" {
			err = e.WriteFile(c.Export, intake.StepsAs(c.Export, steps.Template))
		}
		if err != nil {
			return err
		}
		return c.answer(e, steps, before.Template.ChangesTo(steps.Template))
	})
}

func (c *templateCmd) replace(e *cli.Env, s *sqlite.Store, present arrivals.Steps) error {
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	steps, notes, err := intake.ReadSteps(c.Import, present, ref)
	if err != nil {
		return err
	}
	for _, note := range notes {
		e.Say("%s", cli.Line(note))
	}
	_, err = e.Do(s, arrivals.SetJourney{Org: present.Org, From: c.From, Steps: steps})
	return err
}

func (c *templateCmd) answer(e *cli.Env, steps arrivals.Steps, changes []string) error {
	var all []templateStepOut
	var rows [][]string
	for _, s := range steps.Template {
		all = append(all, templateStepOut{s.Key, s.Title, s.Phase, s.Who, cli.List(s.Groups), s.If, s.From, s.Days, s.InTemplate(), s.Floor, s.Private, s.Optional})
		included := s.InTemplate()
		if s.Optional {
			included = "optional"
		}
		rows = append(rows, []string{s.Key, included, steps.Template.When(s), s.Who, s.Title})
	}
	return e.Answer(struct {
		Org     string            `json:"org"`
		From    string            `json:"from,omitempty"`
		Changes []string          `json:"changes"`
		Steps   []templateStepOut `json:"steps"`
	}{cmp.Or(steps.Org, "system"), steps.From.String(), cli.List(changes), all}, func(p *cli.Paper) {
		switch {
		case c.Import != "":
			p.F("%s\n", cmp.Or(strings.Join(changes, "\n"), "No steps have changed."))
		case c.Export != "":
			p.F("The steps have been saved as %s.\n", cli.Line(c.Export))
		default:
			cli.Table(p, "STEP|INCLUDED|DUE|WHO|TITLE", rows)
		}
		if !steps.From.IsZero() {
			p.F("These steps apply to people who land on or after %s.\n", steps.From.Long())
		}
	})
}
