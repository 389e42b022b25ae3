package guestcmd

import (
	"cmp"
	"errors"
	"path/filepath"
	"strings"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// PacksCmd saves many people's packs in one folder.
type PacksCmd struct {
	Out      string           `placeholder:"FOLDER" type:"path" help:"The folder to save the packs in. Settle creates the folder if it does not exist."`
	From     core.Date        `placeholder:"DATE" help:"Only include people who arrive on or after this date. Default: today."`
	To       core.Date        `placeholder:"DATE" help:"Only include people who arrive before this date."`
	Org      cli.Organisation `placeholder:"TRUST" help:"Only include people at this organisation. Default: everyone you can create a pack for."`
	Arrivals []string         `placeholder:"ID" help:"Create packs for these people, instead of choosing by date or organisation."`
	Format   string           `enum:"pdf,html" default:"pdf" help:"Use pdf for a PDF and a phone guide, or html for only the guide. If a pack cannot be created as a PDF, it is saved as a web page."`
	Language string           `placeholder:"L" help:"The language to use for your trust’s own text in the packs. Enter its name or code. Default: English."`
	Large    bool             `help:"Use large print (18 point)."`
	Complete bool             `help:"Only save packs that have no missing details."`
	Drafts   bool             `help:"Also save a draft email (.eml) to each person, with their pack and calendar file attached."`
	DryRun   bool             `help:"List the missing details without saving any packs."`
}

type packsOut struct {
	Folder  string           `json:"folder,omitempty"`
	Index   string           `json:"index,omitempty"`
	Packs   []packOfManyOut  `json:"packs"`
	Shared  []string         `json:"all_lack"`
	Refused []packRefusedOut `json:"refused"`
}

type packOfManyOut struct {
	Arrival string    `json:"arrival"`
	Name    string    `json:"name"`
	Arrives core.Date `json:"arrives"`
	File    string    `json:"file,omitempty"`
	Guide   string    `json:"guide,omitempty"`
	ICS     string    `json:"ics,omitempty"`
	Draft   string    `json:"draft,omitempty"`
	Lacks   []string  `json:"lacks"`
	Missing []string  `json:"missing"`
}

type packRefusedOut struct {
	Arrival string `json:"arrival"`
	Why     string `json:"why"`
}

// Run saves the packs and lists what each is missing.
func (c *PacksCmd) Run(e *cli.Env) error {
	switch {
	case c.Out == "" && !c.DryRun:
		return cli.UsageError{Err: errors.New("enter a folder with --out, or use --dry-run")}
	case !c.To.IsZero() && c.To <= c.From:
		return cli.UsageError{Err: errors.New("--to must be after --from")}
	case c.Arrivals != nil && (!c.From.IsZero() || !c.To.IsZero() || c.Org != ""):
		return cli.UsageError{Err: errors.New("--arrivals cannot be used with --from, --to or --org")}
	}
	language, err := e.Languages(c.Language)
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if !me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
			return core.Errorf(core.NotAllowed, "Only a recruitment lead or a coordinator can create packs. "+
				"Ask one of them to do this for you.")
		}
		arrivals, err := c.chosen(e, s)
		if err != nil {
			return err
		}
		choices := pack.Choices{Language: cli.Only(language), Large: c.Large}
		if choices.Phone, err = s.Setting(e.Ctx, command.SettingLeadPhone); err != nil {
			return err
		}
		e.Warn(pack.PhoneWarning(choices.Phone))
		cohort, err := pack.ReadCohort(e.Ctx, s, arrivals, choices, e.Time())
		if err != nil {
			return err
		}
		if c.Arrivals == nil && c.Org == "" {
			cohort.Refused = nil // other trusts' people were not asked for
		}
		saved, err := c.save(e, cohort)
		if err != nil {
			return err
		}
		if err = c.answer(e, cohort, saved); err == nil && len(cohort.Refused) > 0 {
			return cli.ErrPartial
		}
		return err
	})
}

func (c *PacksCmd) chosen(e *cli.Env, s *sqlite.Store) (all []core.ID, err error) {
	if len(c.Arrivals) > 0 {
		return cli.ResolveEach(s, c.Arrivals, e.Arrival)
	}
	rows, err := s.Arrivals(e.Ctx, guests.ArrivalFilter{Org: string(c.Org), From: cmp.Or(c.From, core.DateOf(e.Time())), To: c.To})
	for _, row := range rows {
		all = append(all, row.Arrival)
	}
	return all, err
}

func (c *PacksCmd) save(e *cli.Env, cohort *pack.Cohort) (map[core.ID]pack.Saved, error) {
	members := cohort.Members
	if c.Complete {
		members = cohort.Complete()
	}
	if c.DryRun || len(members) == 0 {
		return nil, nil
	}
	if err := e.CheckPrivate(c.Out); err != nil {
		return nil, err
	}
	if err := accesslog.Of(accesslog.Packs, len(members)).Record(e.Ctx, e.Store); err != nil {
		return nil, err
	}
	saved, err := pack.Folder{Path: c.Out, Web: c.Format == "html", Drafts: c.Drafts, Write: savefile.Write}.Save(e.Ctx, members)
	byArrival := map[core.ID]pack.Saved{}
	for _, s := range saved {
		byArrival[s.Arrival.Arrival] = s
		if s.WhyWeb != "" {
			e.Say("The pack for %s has been saved as a web page, because a PDF cannot show %s.", cli.OneLine(s.Arrival.Name), cli.OneLine(s.WhyWeb))
		}
	}
	return byArrival, err
}

func (c *PacksCmd) answer(e *cli.Env, cohort *pack.Cohort, saved map[core.ID]pack.Saved) error {
	out := packsOut{Packs: []packOfManyOut{}, Refused: []packRefusedOut{}}
	if len(saved) > 0 {
		out.Folder, out.Index = c.Out, filepath.Join(c.Out, pack.IndexName)
	}
	out.Shared, _ = missingOut(cohort.Shared, c.Format)
	if len(cohort.Members) > 0 {
		e.Warn(cohort.Members[0].LinksWarning())
	}
	e.Warn(cohort.EmailWarning())
	var rows [][]string
	for _, m := range cohort.Members {
		a := m.Arrival
		one := packOfManyOut{Arrival: a.Arrival.String(), Name: a.Name, Arrives: a.At.Date()}
		one.Lacks, one.Missing = missingOut(m.Gaps, c.Format)
		if s, ok := saved[a.Arrival]; ok {
			one.File, one.ICS = filepath.Join(c.Out, s.File), filepath.Join(c.Out, s.Calendar)
			one.Guide = cli.If(s.Guide != "", filepath.Join(c.Out, s.Guide))
			one.Draft = cli.If(c.Drafts, filepath.Join(c.Out, s.Draft))
		}
		out.Packs = append(out.Packs, one)
		rows = append(rows, []string{cli.ShortID(a.Arrival), a.Name, one.Arrives.Short(), cmp.Or(strings.Join(m.Labels(), ", "), "Nothing")})
	}
	for _, r := range cohort.Refused {
		out.Refused = append(out.Refused, packRefusedOut{r.Arrival.String(), r.Why})
		e.Say("Settle could not create a pack for %s. %s", cli.ShortID(r.Arrival), cli.OneLine(r.Why))
	}
	return e.Answer(out, func(p *cli.Paper) {
		if rows == nil {
			p.Printf("There are no packs to create. Check the dates and the organisation.\n")
			return
		}
		cli.Table(p, "ID|NAME|ARRIVES|MISSING", rows)
		for _, text := range out.Shared {
			p.Printf("%s\n", cli.OneLine(text))
		}
		done := "Saved " + plural.Of(len(saved), "pack")
		if c.DryRun {
			done = "Nothing has been saved"
		}
		p.Printf("%s. Packs with no missing details: %d of %d.\n", done, len(cohort.Complete()), len(rows))
		if len(saved) > 0 {
			p.Printf("To see who each pack is for, open %s. The packs are not encrypted, so make sure each person only gets their own.\n", cli.OneLine(out.Index))
		}
		if len(saved) > 0 && c.Drafts {
			p.Printf("%s\n", pack.DraftAdvice)
		}
	})
}

// missingOut returns the sentences and the codes that apply to a format.
func missingOut(all []pack.Missing, format string) (texts, codes []string) {
	for _, m := range all {
		if format == "pdf" || !m.OnlyInPDF() {
			texts, codes = append(texts, m.Text), append(codes, m.Code)
		}
	}
	return cli.OrEmpty(texts), cli.OrEmpty(codes)
}
