package admincmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/sqlite"
)

// EmployerCmd adds employers such as GP practices, care homes and trusts outside the care system.
type EmployerCmd struct {
	Add employerAddCmd `cmd:"" help:"Add a GP practice, care home, hospice or university, or a trust from outside your care system."`
}

type employerAddCmd struct {
	Name     string `arg:"" help:"The employer's name. For an NHS trust, use its full name or ODS code."`
	Type     string `enum:"gp-practice,care-home,hospice,university,trust,community,icb,sub-icb,other" default:"other" help:"The type of employer: ${enum}."`
	Code     string `placeholder:"ODS" help:"The employer's ODS code. If you leave this out, Settle creates a code."`
	Postcode string `help:"The postcode of the employer's main workplace, so that leads can find rooms nearby."`
}

// Run adds the employer.
func (c *employerAddCmd) Run(e *cli.Env) error {
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		add, err := region.NewEmployer(ref, region.Employer{Name: c.Name, Code: c.Code, Type: region.TypeNamed(c.Type), Postcode: c.Postcode})
		if err != nil {
			return err
		}
		if _, err := e.Do(s, add); err != nil {
			return err
		}
		if add.Workplace == nil && len(ref.SitesOf(add.Record.Code)) == 0 {
			e.Say("This employer does not have a workplace yet. Add one with settlectl workplace add.")
		}
		return e.Answer(organisationOut{Org: add.Record.Code, Name: add.Record.Name, Successors: []string{}}, func(p *cli.Paper) {
			p.Printf("Added %s (%s).\n", cli.OneLine(add.Record.Name), add.Record.Code)
		})
	})
}

type workplaceOut struct {
	Site     string `json:"site"`
	Name     string `json:"name"`
	Org      string `json:"org"`
	Postcode string `json:"postcode"`
}

// WorkplacesCmd lists local workplaces, or searches all of England if words are given.
type WorkplacesCmd struct {
	Words []string `arg:"" optional:"" help:"Search for workplaces anywhere in England by name, town, postcode or employer. If you leave this out, Settle lists local workplaces."`
}

// Run lists workplaces.
func (c *WorkplacesCmd) Run(e *cli.Env) error {
	return e.WithReference(func(_ *sqlite.Store, me command.Me, ref *assets.Reference) error {
		out := []workplaceOut{}
		var cells [][]string
		for _, site := range region.FindWorkplaces(ref, me.Org, strings.Join(c.Words, " ")) {
			out = append(out, workplaceOut{site.Code, site.Name, site.Operator, site.Postcode})
			cells = append(cells, []string{site.Code, site.Name, site.Postcode, ref.OrganisationName(site.Operator)})
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, "CODE|WORKPLACE|POSTCODE|EMPLOYER", cells) })
	})
}

// WorkplaceCmd groups the commands that add or correct a workplace.
type WorkplaceCmd struct {
	Add    workplaceAddCmd    `cmd:"" help:"Add a workplace."`
	Change workplaceChangeCmd `cmd:"" help:"Correct the name, employer or postcode of a workplace."`
}

type workplaceAddCmd struct {
	Name     string           `arg:"" help:"The name of the workplace."`
	Postcode string           `required:"" help:"The workplace's full postcode."`
	Org      cli.Organisation `placeholder:"EMPLOYER" help:"The employer, by name or code. Default: your employer."`
}

// Run adds the workplace.
func (c *workplaceAddCmd) Run(e *cli.Env) error {
	return e.WithReference(func(s *sqlite.Store, me command.Me, ref *assets.Reference) error {
		return saveWorkplace(e, s, ref, assets.Site{Name: c.Name, Operator: cmp.Or(string(c.Org), me.Org), Postcode: c.Postcode})
	})
}

type workplaceChangeCmd struct {
	Code     string           `arg:"" help:"The workplace code. To find it, run settlectl workplaces."`
	Name     string           `help:"The new name."`
	Postcode string           `help:"The new postcode."`
	Org      cli.Organisation `placeholder:"EMPLOYER" help:"The new employer, by name or code."`
}

// Run corrects the workplace.
func (c *workplaceChangeCmd) Run(e *cli.Env) error {
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		site, ok := ref.Site(c.Code)
		if !ok {
			return core.Errorf(core.NotFound, "There is no workplace with the code %q. Find the code with settlectl workplaces.", cli.Clip(c.Code))
		}
		site.Name, site.Postcode, site.Operator = cmp.Or(c.Name, site.Name), cmp.Or(c.Postcode, site.Postcode), cmp.Or(string(c.Org), site.Operator)
		return saveWorkplace(e, s, ref, site)
	})
}

func saveWorkplace(e *cli.Env, s *sqlite.Store, ref *assets.Reference, site assets.Site) error {
	save, err := region.NewWorkplace(ref, site)
	if err != nil {
		return err
	}
	if _, err := e.Do(s, save); err != nil {
		return err
	}
	site = save.Site
	return e.Answer(workplaceOut{site.Code, site.Name, site.Operator, site.Postcode}, func(p *cli.Paper) {
		p.Printf("Saved %s, %s (%s).\n", cli.OneLine(site.Name), site.Postcode, site.Code)
	})
}

// OrganisationsCmd lists the organisations of the system.
type OrganisationsCmd struct{}

// organisationOut is an organisation.
type organisationOut struct {
	Org        string   `json:"org"`
	Name       string   `json:"name"`
	From       string   `json:"valid_from,omitempty"`
	To         string   `json:"valid_to,omitempty"`
	Successors []string `json:"successors"`
}

// Run lists them.
func (c *OrganisationsCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		rows, err := s.Organisations(e.Ctx)
		if err != nil {
			return err
		}
		out := []organisationOut{}
		var cells [][]string
		for _, r := range rows {
			out = append(out, organisationOut{r.Code, r.NameText, r.ValidFrom.String(), r.ValidTo.String(), cli.OrEmpty(r.Successors)})
			cells = append(cells, []string{r.Code, r.NameText, r.ValidFrom.Short(), r.ValidTo.Short(), strings.Join(r.Successors, ", ")})
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, "CODE|NAME|FROM|TO|REPLACED BY", cells) })
	})
}
