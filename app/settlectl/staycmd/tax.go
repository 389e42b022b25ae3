package staycmd

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// TaxCmd shows a host's own income against the Rent a Room limit.
type TaxCmd struct {
	SharedSince core.Date `year:"nearest" xor:"share" placeholder:"DATE" help:"The date when you started sharing the rental income from your home with someone else. Your Rent a Room limit is halved from that tax year onwards."`
	AloneSince  core.Date `year:"nearest" xor:"share" placeholder:"DATE" help:"The date you became the only person getting rental income from your home."`
	Home        string    `placeholder:"HOME" help:"The ID of the home, for use with --shared-since or --alone-since. You can enter just the first 6 characters. Default: the home used to work out your limit on that date."`
	Out         string    `placeholder:"FILE" type:"path" help:"Save a statement of your rental income to this file. The file name must end in .pdf or .html."`
	cli.ForFlag
}

// taxOut is a tax year.
type taxOut struct {
	Year     string     `json:"tax_year"`
	From     string     `json:"from"`
	To       string     `json:"to"`
	Limit    core.Pence `json:"limit_pence"`
	Earned   core.Pence `json:"earned_pence"`
	Expected core.Pence `json:"expected_pence"`
	Nights   int        `json:"nights"`
	Later    int        `json:"noted_later,omitempty"`
	Crosses  string     `json:"crosses_on,omitempty"`

	Shared        bool       `json:"shared"`
	ChooseBy      string     `json:"choose_by"`
	OtherEarned   core.Pence `json:"other_earned_pence"`
	OtherExpected core.Pence `json:"other_expected_pence"`
	OtherNights   int        `json:"other_nights"`
	Notes         []string   `json:"notes"`
}

// Run shows it.
func (c *TaxCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		host, err := c.Person(e, s)
		if err != nil {
			return err
		}
		if err := c.share(e, s, host); err != nil {
			return err
		}
		today := core.DateOf(e.Time())
		years, err := s.HostYears(e.Ctx, host)
		if err == nil && c.Out != "" {
			err = c.saveStatement(e, s, host, me)
		}
		if err != nil {
			return err
		}
		out := []taxOut{}
		for _, y := range years {
			out = append(out, taxOut{
				y.Year, y.From.String(), y.To.String(), y.Limit, y.Earned, y.Expected, y.Nights, y.NotedLater, y.CrossesOn.String(),
				y.Shared, y.ChooseBy().String(), y.OtherEarned, y.OtherExpected, y.OtherNights, cli.OrEmpty(y.Notes(today)),
			})
		}
		return e.Answer(out, func(p *cli.Paper) {
			var cells [][]string
			for _, y := range years {
				crosses := "not expected"
				if !y.CrossesOn.IsZero() {
					crosses = y.CrossesOn.Long()
				}
				cells = append(cells, []string{y.Year, fmt.Sprint(y.Nights), y.Earned.String(), y.Expected.String(), y.Limit.String(), crosses})
			}
			cli.Table(p, "TAX YEAR|NIGHTS|EARNED|EXPECTED TOTAL|LIMIT|OVER LIMIT FROM", cells)
			for _, y := range years {
				for _, note := range y.Notes(today) {
					p.Printf("%s: %s\n", y.Year, note)
				}
			}
			p.Printf("\n%s\n", strings.Join(nights.TaxNotes(today), "\n"))
		})
	})
}

func (c *TaxCmd) saveStatement(e *cli.Env, s *sqlite.Store, host core.ID, me command.Me) error {
	write, ok := map[string]func(io.Writer, report.Report) error{"pdf": report.WritePDF, "html": report.WriteHTML}[report.FormatOf(c.Out)]
	if !ok {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .pdf or .html")}
	}
	income, err := payment.ReadIncomeStatement(e.Ctx, s, host, me, e.Time())
	if err != nil {
		return err
	}
	return e.ExportFile(accesslog.About(accesslog.Income, host, me.Person), c.Out, func(w io.Writer) error { return write(w, income) })
}

// share records what the flags say of somebody else's income.
func (c *TaxCmd) share(e *cli.Env, s *sqlite.Store, host core.ID) error {
	do := rooms.ShareHome{Shared: c.SharedSince != 0, Since: max(c.SharedSince, c.AloneSince)}
	if do.Since.IsZero() {
		return nil
	}
	years, err := s.HostYears(e.Ctx, host)
	if err != nil {
		return err
	}
	for _, y := range years {
		if do.Home.IsZero() || y.From <= do.Since {
			do.Home = y.Home
		}
	}
	if c.Home != "" {
		if do.Home, err = findHome(e, s, c.Home, host); err != nil {
			return err
		}
	}
	if do.Home.IsZero() {
		return core.Errorf(core.NotFound, "You have not added your main home yet. Add it with settlectl listing home.")
	}
	_, err = e.Do(s, do)
	return err
}
