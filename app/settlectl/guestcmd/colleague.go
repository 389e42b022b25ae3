package guestcmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers/match"
)

// ColleagueCmd keeps the international colleagues who have no flight or stay in Settle.
type ColleagueCmd struct {
	List   colleagueListCmd   `cmd:"" default:"1" help:"List the colleagues who have been added."`
	Add    colleagueAddCmd    `cmd:"" help:"Add a colleague. You can then request a mentor for them with settlectl pair ask ID --kind mentor."`
	Change colleagueChangeCmd `cmd:"" help:"Correct a colleague’s details."`
	Remove colleagueRemoveCmd `cmd:"" help:"Stop a colleague's volunteer support, and erase the details you entered."`
}

type colleagueFlags struct {
	Name      *string          `help:"Their full name."`
	Org       cli.Organisation `placeholder:"TRUST" help:"Their employer. Default: your organisation."`
	Group     *string          `help:"Their staff group, such as nurse."`
	Workplace *string          `help:"The name or code of their workplace."`
	Languages []string         `placeholder:"LANGUAGE" help:"The languages they speak, separated by commas."`
	Phone     *string          `help:"Their phone number. This is shared with the volunteer who agrees to help."`
	Email     *string          `help:"Their email address. Settle uses it to recognise their requests from the support page."`
	Contact   *string          `placeholder:"HOW" help:"How and when they like to be contacted."`
	Manager   *string          `placeholder:"NAME" help:"Their manager's name. Settle will never suggest their manager as their volunteer."`
	MatchBy   *string          `placeholder:"language,abroad" help:"The type of volunteer they would prefer. Enter language for someone who speaks their language, or abroad for someone who has also moved to the UK."`
}

type colleagueArg struct {
	Colleague string `arg:"" help:"The ID of the colleague. You can enter just the first 6 characters."`
}

type (
	colleagueListCmd   struct{}
	colleagueAddCmd    struct{ colleagueFlags }
	colleagueRemoveCmd struct{ colleagueArg }
	colleagueChangeCmd struct {
		colleagueArg
		colleagueFlags
	}
)

type colleagueOut struct {
	Colleague string   `json:"colleague"`
	Name      string   `json:"name"`
	Org       string   `json:"org"`
	Group     string   `json:"group"`
	Helpers   []string `json:"helpers"`
}

func colleagueRow(c *match.Colleague) colleagueOut {
	return colleagueOut{c.Colleague.String(), c.Name, c.Org, c.Group, cli.OrEmpty(c.Helpers)}
}

// Run lists them.
func (*colleagueListCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := match.Read(e.Ctx, s, match.Colleagues, "")
		if err != nil {
			return err
		}
		out, cells := []colleagueOut{}, [][]string{}
		for _, c := range all {
			out, cells = append(out, colleagueRow(&c)), append(cells, []string{cli.ShortID(c.Colleague), c.Name, c.Org, strings.Join(c.Helpers, ", ")})
		}
		return e.Answer(out, func(p *cli.Paper) { cli.Table(p, "COLLEAGUE|NAME|ORGANISATION|VOLUNTEERS", cells) })
	})
}

// Run adds one.
func (c *colleagueAddCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error { return c.save(e, s, arrivals.RecordColleague{}) })
}

// Run changes what is given.
func (c *colleagueChangeCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		was, err := e.Colleague(s, c.Colleague)
		if err != nil {
			return err
		}
		return c.save(e, s, was.RecordColleague)
	})
}

func (f *colleagueFlags) save(e *cli.Env, s *sqlite.Store, record arrivals.RecordColleague) (err error) {
	if f.Name != nil {
		record.Personal.Given, record.Personal.Family = written.Person(*f.Name)
	}
	record.Org = cmp.Or(string(f.Org), record.Org)
	cli.SetIfGiven(&record.Personal.Phone, f.Phone)
	cli.SetIfGiven(&record.ContactBy, f.Contact)
	cli.SetIfGiven(&record.Manager, f.Manager)
	cli.SetIfGiven(&record.MatchBy, f.MatchBy)
	if f.Email != nil {
		if record.Personal.Email, err = members.CheckEmail(*f.Email); err != nil {
			return err
		}
	}
	if f.Languages != nil {
		record.Languages, err = e.Languages(f.Languages...)
	}
	if err = cmp.Or(err, readJob(e, &record.Group, &record.Site, f.Group, f.Workplace)); err != nil {
		return err
	}
	receipt, err := e.Do(s, record)
	if err != nil {
		return err
	}
	saved, err := e.Colleague(s, receipt.Subjects[0].String())
	if err != nil {
		return err
	}
	return e.Answer(colleagueRow(saved), func(p *cli.Paper) { cli.Pairs(p, "Colleague", saved.Colleague.String(), "Name", saved.Name) })
}

// Run removes one.
func (c *colleagueRemoveCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		was, err := e.Colleague(s, c.Colleague)
		if err == nil {
			_, err = e.Do(s, match.RemoveColleague{Colleague: was.Colleague})
		}
		if err != nil {
			return err
		}
		return e.Answer(colleagueRow(was), func(p *cli.Paper) { p.Printf("Removed %s.\n", cli.OneLine(was.Name)) })
	})
}
