package importcmd

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// importFlags holds the flags that all imports share.
type importFlags struct {
	File    string `arg:"" type:"path" help:"The CSV or XLSX file to import. The table does not have to start on the first row or sheet. Use - for standard input."`
	Source  string `placeholder:"NAME" help:"A name for this list. If you import the list again, Settle uses this name and the ref column to match the rows. Default: the organisation in each row."`
	Sheet   string `placeholder:"NAME" help:"The sheet to import. Default: the sheet that contains the table."`
	Rejects string `placeholder:"FILE" type:"path" help:"Save rejected rows to this file, with the reasons. You can then correct the file and import it."`
	DryRun  bool   `help:"Show what would be imported without changing anything."`

	Column map[string]string `mapsep:"none" placeholder:"FIELD=HEADING" help:"Choose which column to use for a field, such as arrival_local='Landing date'. Repeat this option for each field."`
	All    map[string]string `mapsep:"none" placeholder:"FIELD=VALUE" help:"Use the same value for every row, such as outcode=LS2, profession=Nurse, dates='month first', rent_per=month or marked=skip. Repeat this option for each field."`

	paths  []string // the files that were read
	pasted []byte   // standard input, if it was read

	prepare    func(*intake.List) error                                           // adds what the command's other flags say
	afterwards func(*sqlite.Store, *intake.Plan, *importAnswer) error             // runs once the rows are stored
	emails     func(*cli.Env, *sqlite.Store, *intake.Table, intake.Answers) error // imports offer emails instead, if it is set
}

// RoomsCmd imports rooms.
type RoomsCmd struct {
	importFlags
	Unavailable string `placeholder:"FILE" type:"path" help:"A CSV or XLSX file that lists the dates when rooms are unavailable. It needs the columns ref, from and to."`
}

// Run imports them.
func (c *RoomsCmd) Run(e *cli.Env) error {
	c.prepare = func(l *intake.List) (err error) {
		if c.Unavailable != "" {
			l.Unavailable, err = intake.ReadListFile(c.Unavailable, "", intake.UnavailableColumns)
		}
		return err
	}
	return c.run(e, intake.Rooms)
}

// ArrivalsCmd imports arrivals.
type ArrivalsCmd struct{ importFlags }

// Run imports them.
func (c *ArrivalsCmd) Run(e *cli.Env) error {
	return c.run(e, intake.Arrivals)
}

// OffersCmd imports what volunteers offer.
type OffersCmd struct{ importFlags }

// Run imports them.
func (c *OffersCmd) Run(e *cli.Env) error {
	return c.run(e, intake.Offers)
}

// StaysCmd imports stays.
type StaysCmd struct{ importFlags }

// Run imports them.
func (c *StaysCmd) Run(e *cli.Env) error {
	return c.run(e, intake.Stays)
}

// run reads the file, plans the import, applies it unless it is a dry run, and prints the result.
func (c *importFlags) run(e *cli.Env, kind intake.Kind) error {
	t, err := c.table(e, kind.Columns)
	if err != nil {
		return err
	}
	return c.importTable(e, kind, t)
}

func (c *importFlags) importTable(e *cli.Env, kind intake.Kind, t *intake.Table) error {
	if err := c.check(t, kind.Columns); err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		answers := intake.Answers{Org: me.Org, Today: e.Time(), Reference: ref, All: c.All, Columns: c.Column}
		if t.FromEmail() && c.emails != nil {
			return c.emails(e, s, t, answers)
		}
		p, err := c.plan(e, s, kind, intake.List{Table: t, Answers: answers, Source: c.Source})
		if core.CodeOf(err) == core.Invalid {
			return c.explainRefusal(e, t, kind.Columns, answers, err)
		}
		if err != nil {
			return err
		}
		if err := e.CheckPrivate(c.Rejects); err != nil {
			return err
		}
		result := p.Result()
		if !c.DryRun {
			if result, err = p.Apply(e.Ctx, s, nil); err != nil {
				return stoppedAfter(result.Accepted, err)
			}
		}
		if c.Rejects != "" {
			if err := e.ExportFile(accesslog.Of(accesslog.RejectedRows, len(p.Rejected)), c.Rejects, p.RejectsAs(c.Rejects)); err != nil {
				return err
			}
		}
		c.printProblems(e, p)
		answer := c.answerFor(t, p, result)
		if kind.Name == intake.Stays.Name {
			answer.Requested = &result.Requested
		}
		if c.afterwards != nil {
			if err := c.afterwards(s, p, &answer); err != nil {
				return err
			}
		}
		if err := e.Answer(answer, func(out *cli.Paper) {
			if c.DryRun {
				answer.Table.print(out)
			}
			out.Printf("%s\n", result)
			if result.Requested > 0 {
				out.Printf("Stays that are only requests: %d. A request expires if nobody answers it.\n", result.Requested)
			}
			if answer.HostsAdded > 0 {
				out.Printf("New hosts: %d.\n", answer.HostsAdded)
			}
			if n := len(p.Reminders); n > 0 {
				out.Printf("Reminders: %d.\n", n)
			}
			if n := len(p.LeftOut); n > 0 {
				out.Printf("Rows left out: %d.\n", n)
			}
		}); err != nil {
			return err
		}
		if result.Rejected > 0 {
			return cli.ErrPartial
		}
		return nil
	})
}

func (c *importFlags) plan(e *cli.Env, s *sqlite.Store, kind intake.Kind, l intake.List) (*intake.Plan, error) {
	if c.prepare != nil {
		if err := c.prepare(&l); err != nil {
			return nil, err
		}
	}
	return kind.Plan(e.Ctx, s, l)
}

// stoppedAfter adds to an error how much was imported before it.
func stoppedAfter(rows int, err error) error {
	if rows == 0 || errors.Is(err, context.Canceled) {
		return err
	}
	e := core.Errorf(core.CodeOf(err), "%s Rows imported so far: %d. Import the same file again to continue.", core.Sentence(err), rows)
	e.Err = err
	return e
}

// maxPrinted limits the rejection reasons and remarks that are printed.
const maxPrinted = 10

// printProblems prints rejection reasons and remarks, each once for all its rows.
func (c *importFlags) printProblems(e *cli.Env, p *intake.Plan) {
	for _, text := range p.Cautions {
		e.Say("%s", cli.OneLine(text))
	}
	for _, q := range p.Questions {
		e.Say("%s If so, add --column %s=%q.", cli.OneLine(q.Text), q.Field, p.Reading.Columns[q.Column].Heading)
	}
	printChanges(e, p)
	refusals, notes := p.Refusals(), p.Notes()[len(p.Cautions):]
	for _, r := range refusals[:min(len(refusals), maxPrinted)] {
		e.Say("%s", cli.OneLine(r.String()))
	}
	if more := len(refusals) - maxPrinted; more > 0 {
		where := "To save the full list, use --rejects FILE"
		if c.Rejects != "" {
			where = "The full list is in " + c.Rejects
		}
		e.Say("There are %d more reasons why rows were rejected. %s.", more, where)
	}
	printed := 0
	for i, note := range notes { // those about the whole list come first, and are never cut short
		if printed += min(len(note.Lines), 1); printed > 3*maxPrinted {
			e.Say("There are %d more notes. Use --json to see them all.", len(notes)-i)
			break
		}
		e.Say("%s", cli.OneLine(note.String()))
	}
	if p.Marked > 0 && c.All[intake.AskMarked] == "" {
		e.Say("Some rows are crossed out, hidden or have a status such as Withdrawn. " +
			"To include them all, add --all marked=import. To leave them all out, add --all marked=skip.")
	}
	for _, field := range p.Asks {
		if c.All[field] == "" {
			e.Say("%s", howToAnswer[field])
		}
	}
	if p.Reading.RentPeriodMissing() && !slices.Contains(p.Asks, intake.AskRentPeriod) && c.All[intake.AskRentPeriod] == "" {
		e.Say("If the rents are monthly, add --all rent_per=month.")
	}
}

var howToAnswer = map[string]string{
	intake.AskAgreed:     "If the hosts have agreed to all these stays, add --all agreed=yes.",
	intake.AskReplace:    "To replace or cancel the earlier stays, add --all replace=yes. To keep them, add --all replace=no.",
	intake.AskDraft:      "To save a host’s room as a draft until you agree its rent, add --all draft=yes.",
	intake.AskSender:     "To use the sender’s address, add --all sender=yes.",
	intake.AskPrivate:    "If those details in the listings are not private, add --all private=keep.",
	intake.AskRenew:      "To use the newer safety check dates, add --all renew=yes.",
	intake.AskChecked:    "If your trust made these checks of hosts, add --all checked=yes.",
	intake.AskRename:     "To use the names in the list, add --all rename=yes.",
	intake.AskSamePerson: "If it is the same person, add --all same_person:LINE=yes. To add a new person, use no. Leave out :LINE to answer for all other rows.",
	intake.AskSameRoom:   "To correct the room, add --all same_room=yes. To add a new room, add --all same_room=no. For one row, use same_room:LINE.",
	intake.AskSameEvent:  "To move the event, add --all same_event=yes. To add a new event, add --all same_event=no. For one row, use same_event:LINE.",
	intake.AskGoBack:     "To go back to the list’s details, add --all go_back=yes. To keep Settle’s, add --all go_back=no. For one row, use go_back:LINE.",
	intake.AskInUK:       "If they are already in the UK, add --all in_uk=yes. To leave them out until they have a landing date, use no. For one row, use in_uk:LINE.",
	intake.AskRentPeriod: "To choose the rent period, add --all rent_per=week. You can also use night, month or stay.",

	intake.AskSupply:      "To give the type of the rooms, add --all supply=home, --all supply=trust or --all supply=university.",
	intake.AskSharedSpace: "If every guest will share a kitchen, bathroom or living room, add --all shared_space=yes.",
	intake.AskFurnished:   "If every room is furnished, add --all furnished=yes.",
	intake.AskPermission:  "If every host has told you that they have permission to let, add --all consents=yes.",
}

// printChanges prints an import's changes and possible duplicates.
func printChanges(e *cli.Env, p *intake.Plan) {
	for i, c := range p.Changes {
		if i == maxPrinted {
			e.Say("There are %d more changes.", len(p.Changes)-maxPrinted)
			break
		}
		e.Say("Line %d: %s", c.Line, cli.OneLine(c.String()))
	}
	for i, a := range p.Alike {
		if i == maxPrinted {
			e.Say("There are %d more possible duplicates.", len(p.Alike)-maxPrinted)
			break
		}
		e.Say("Line %d: %s%s", a.Line, cli.OneLine(a.String()), mergeAdvice(a))
	}
}

// mergeAdvice returns the command line that merges two duplicates, once both are stored.
func mergeAdvice(a intake.Alike) string {
	if a.Arrival.IsZero() {
		return ""
	}
	return " To merge them, run: settlectl arrival " + cli.ShortID(a.Arrival) + " --same-as " + cli.ShortID(a.Known.Arrival)
}
