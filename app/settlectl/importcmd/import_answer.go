package importcmd

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
)

// importAnswer is an import's result.
type importAnswer struct {
	Accepted   int              `json:"accepted"`
	Rejected   int              `json:"rejected"`
	Unchanged  int              `json:"unchanged"`
	Requested  *int             `json:"requested,omitempty"` // only for stays
	DryRun     bool             `json:"dry_run,omitempty"`
	Table      *understoodTable `json:"table,omitempty"`
	LeftOut    []leftOutLine    `json:"left_out,omitempty"`
	Notes      []importNote     `json:"notes,omitempty"`
	HostsAdded int              `json:"hosts_added,omitempty"`
	Invited    *int             `json:"invited,omitempty"`
	Error      string           `json:"error,omitempty"` // why the whole list was refused
}

type leftOutLine struct {
	Line int    `json:"line"`
	Text string `json:"text"`
	Why  string `json:"why"`
}

type importNote struct {
	Lines []int  `json:"lines,omitempty"`
	Text  string `json:"text"`
}

func (c *importFlags) answerFor(t *intake.Table, p *intake.Plan, r intake.Result) importAnswer {
	a := importAnswer{Accepted: r.Accepted, Rejected: r.Rejected, Unchanged: r.Unchanged, DryRun: c.DryRun, Table: understood(t, p.Reading)}
	a.Table.answerIDs = p.AnswerIDs
	if p.Hosts != nil {
		a.HostsAdded = p.Hosts.New
	}
	for _, l := range p.LeftOut {
		a.LeftOut = append(a.LeftOut, leftOutLine(l))
	}
	for _, note := range p.Notes() {
		a.Notes = append(a.Notes, importNote{note.Lines, note.Text})
	}
	return a
}

// explainRefusal prints the columns of a list that cannot be imported, and adds the flags that supply a missing one.
func (c *importFlags) explainRefusal(e *cli.Env, t *intake.Table, columns []intake.Column, a intake.Answers, cause error) error {
	read, message := intake.Understand(t, columns, a), cli.OneLine(core.Sentence(cause))
	missing := slices.DeleteFunc(read.Mapping.Missing(columns), func(m intake.Column) bool { return c.All[m.Field] != "" })
	if refused, ok := errors.AsType[*core.Error](cause); ok && refused.Field == "name" && len(missing) == 0 {
		missing = []intake.Column{{Field: "name"}}
	}
	hasTotal := slices.ContainsFunc(columns, func(m intake.Column) bool { return m.Field == "rent_total" })
	for _, column := range missing {
		message += fmt.Sprintf(" To choose the column, add --column %s=HEADING.", column.Field)
		if column.Field == "rent_week" && hasTotal {
			message += " If it has the rent for the whole stay, use --column rent_total=HEADING instead."
		}
		if example := column.Example(); example != "" {
			message += fmt.Sprintf(" Or use the same value for every row, such as --all %s=%q.", column.Field, example)
		}
	}
	answer := importAnswer{DryRun: c.DryRun, Table: understood(t, read), Error: message}
	err := e.Answer(answer, func(out *cli.Paper) {
		if c.DryRun {
			answer.Table.print(out)
		}
	})
	return cmp.Or[error](err, core.Errorf(core.Invalid, "%s", message))
}

// understoodTable describes how a file was interpreted.
type understoodTable struct {
	Sheet      string             `json:"sheet"`
	HeaderLine int                `json:"header_line"`
	Columns    []understoodColumn `json:"columns"`

	answerIDs bool // see [intake.Plan.AnswerIDs]
}

type understoodColumn struct {
	Heading string  `json:"heading"`
	Field   *string `json:"field"` // null if it is not read
	Sure    bool    `json:"sure"`

	consent bool
}

func understood(t *intake.Table, r *intake.Reading) *understoodTable {
	u := &understoodTable{Sheet: t.Sheet, HeaderLine: t.HeaderLine, Columns: []understoodColumn{}}
	for i, c := range r.Columns {
		column := understoodColumn{Heading: c.Heading, Sure: c.Sure, consent: r.IsConsent(t, i)}
		if c.Field != "" {
			column.Field = &c.Field
		}
		u.Columns = append(u.Columns, column)
	}
	return u
}

func (u *understoodTable) print(out *cli.Paper) {
	for i, c := range u.Columns {
		c.Heading = cmp.Or(c.Heading, fmt.Sprintf("Column %d", i+1))
		switch {
		case c.Field == nil && c.consent:
			out.Printf("%s: used to leave out anyone who has not agreed\n", cli.OneLine(c.Heading))
		case c.Field == nil:
			out.Printf("%s: not used\n", cli.OneLine(c.Heading))
		case u.answerIDs && *c.Field == "ref":
			out.Printf("%s: the form’s ID for each answer, not saved as a reference\n", cli.OneLine(c.Heading))
		case c.Sure:
			out.Printf("%s: %s\n", cli.OneLine(c.Heading), *c.Field)
		default:
			out.Printf("%s: %s?\n", cli.OneLine(c.Heading), *c.Field)
		}
	}
}

// check refuses fields and headings that do not exist.
func (c *importFlags) check(t *intake.Table, columns []intake.Column) error {
	fields := []string{}
	for _, column := range columns {
		fields = append(fields, column.Field)
	}
	for field, heading := range c.Column {
		if !slices.Contains(fields, field) {
			return noField(field, fields)
		}
		if _, err := t.ColumnNamed(heading); err != nil {
			return err
		}
	}
	fields = append(fields, intake.AskDates, intake.AskMarked, intake.AskRentPeriod, intake.AskDraft, intake.AskSender, intake.AskPrivate,
		intake.AskAgreed, intake.AskReplace, intake.AskRenew, intake.AskChecked, intake.AskRename, intake.AskSamePerson, intake.AskSameRoom,
		intake.AskSameEvent, intake.AskMoved, intake.AskGoBack, intake.AskInUK)
	for field := range c.All {
		if !slices.Contains(fields, intake.WithoutLine(field)) {
			return noField(field, fields)
		}
	}
	return nil
}

func noField(field string, fields []string) error {
	return core.Errorf(core.Invalid, "There is no field called %q. Use one of these: %s.", field, strings.Join(fields, ", "))
}
