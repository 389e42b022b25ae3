package importcmd

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// TrackerCmd imports a lead's whole spreadsheet.
type TrackerCmd struct {
	File   string            `arg:"" type:"path" help:"The CSV or XLSX file to import."`
	Sheet  string            `placeholder:"NAME" help:"Only import this sheet. Default: every sheet of guests or hosts."`
	DryRun bool              `help:"Show what would be imported without changing anything."`
	Column map[string]string `mapsep:"none" placeholder:"FIELD=HEADING" help:"Choose which column to use for a field, such as host='Living with'. To keep a column as your own instead, use own=HEADING, then own:2=HEADING. Repeat this option for each field."`
	All    map[string]string `mapsep:"none" placeholder:"QUESTION=ANSWER" help:"Answer a question, such as checked=yes, paid_until=2027-02, payer=trust, outcode=GU2 or replace=yes. Settle lists any that it needs. Repeat this option for each answer."`
}

// trackerAnswer is the result of importing a tracker.
type trackerAnswer struct {
	DryRun     bool `json:"dry_run,omitempty"`
	Guests     int  `json:"guests_added"`
	Hosts      int  `json:"hosts_added"`
	Rooms      int  `json:"rooms_added"`
	Stays      int  `json:"stays_added"`
	OtherStays int  `json:"other_stays_added"`
	Changed    int  `json:"changed"`
	Requested  int  `json:"requested"`

	Questions []questionOut `json:"questions"` // without an answer
	Refused   []trackerLine `json:"refused"`
	LeftOut   []trackerLine `json:"left_out"`
	Notes     []importNote  `json:"notes"`
}

type questionOut struct {
	Field   string   `json:"field"`
	Text    string   `json:"text"`
	Answers []string `json:"answers,omitempty"`
	Needed  bool     `json:"needed"`
}

type trackerLine struct {
	Sheet string `json:"sheet,omitempty"`
	Line  int    `json:"line"`
	Who   string `json:"name"`
	Why   string `json:"why"`
}

// Run imports it. While a needed answer is missing, it only shows what it would do.
func (c *TrackerCmd) Run(e *cli.Env) error {
	file, err := intake.ReadTrackerFile(c.File, c.Sheet)
	if err != nil {
		return err
	}
	if err := c.check(file); err != nil {
		return err
	}
	ref, err := e.Reference()
	if err != nil {
		return err
	}

	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		t, err := intake.PlanTracker(e.Ctx, s, file, intake.Answers{Org: me.Org, Today: e.Time(), Reference: ref, All: c.All, Columns: c.Column})
		if err != nil {
			return err
		}
		isBlocked := len(t.Unanswered()) > 0
		isPreview := c.DryRun || isBlocked
		counts := t.Counts()
		if !isPreview {
			if counts, err = t.Apply(e.Ctx, s, progressLines(e)); err != nil {
				return err
			}
		}

		printTrackerProblems(e, t)
		err = e.Answer(trackerAnswerOf(t, counts, isPreview), func(p *cli.Paper) { printTracker(p, t, counts, isPreview) })
		switch {
		case err != nil:
			return err
		case isBlocked && !c.DryRun:
			return core.Errorf(core.Invalid, "Nothing was imported. Answer the questions above, and run this command again.")
		case len(t.Refusals()) > 0:
			return cli.ErrPartial
		}
		return nil
	})
}

// check refuses fields and headings that do not exist.
func (c *TrackerCmd) check(file *intake.TrackerFile) error {
	var fields []string
	for _, column := range intake.TrackerColumns {
		fields = append(fields, column.Field)
	}
	for _, field := range slices.Sorted(maps.Keys(c.Column)) {
		if !slices.Contains(fields, intake.WithoutLine(field)) {
			return noField(field, fields)
		}
		if err := file.CheckHeading(c.Column[field]); err != nil {
			return err
		}
	}
	for _, field := range slices.Sorted(maps.Keys(c.All)) {
		if !intake.IsTrackerAnswer(field) && !slices.Contains(fields, field) {
			return core.Errorf(core.Invalid, "There is no question or field called %q. To see the questions, add --dry-run.", field)
		}
	}
	return nil
}

// progressLines says how far a long import has got, about once for each tenth of it.
func progressLines(e *cli.Env) func(done, all int) {
	const longImport, lines = 1000, 10
	shown := 0
	return func(done, all int) {
		if part := done * lines / max(all, 1); all >= longImport && part > shown {
			shown = part
			e.Say("Imported %s of %s records.", plural.Number(done), plural.Number(all))
		}
	}
}

func openQuestions(t *intake.Tracker) []intake.TrackerQuestion {
	return slices.DeleteFunc(slices.Clone(t.Questions), func(q intake.TrackerQuestion) bool { return q.Answer != "" })
}

func trackerAnswerOf(t *intake.Tracker, n intake.TrackerCounts, isPreview bool) trackerAnswer {
	a := trackerAnswer{
		DryRun: isPreview, Guests: n.Guests, Hosts: n.Hosts, Rooms: n.Rooms, Stays: n.Stays, OtherStays: n.OtherStays,
		Changed: n.Changed, Requested: n.Requested,
		Questions: []questionOut{}, Refused: trackerLines(t.Refusals()), LeftOut: trackerLines(t.LeftOut), Notes: []importNote{},
	}
	for _, q := range openQuestions(t) {
		out := questionOut{Field: q.Field, Text: q.Text, Needed: q.IsNeeded}
		for _, choice := range q.Choices {
			out.Answers = append(out.Answers, choice.Value)
		}
		a.Questions = append(a.Questions, out)
	}
	for _, note := range t.Notes() {
		a.Notes = append(a.Notes, importNote{note.Lines, note.Text})
	}
	return a
}

func trackerLines(lines []intake.TrackerLine) []trackerLine {
	all := []trackerLine{}
	for _, l := range lines {
		all = append(all, trackerLine(l))
	}
	return all
}

func printTrackerProblems(e *cli.Env, t *intake.Tracker) {
	var notes, changes, refusals, leftOut, questions []string
	for _, note := range t.Notes() {
		notes = append(notes, note.String())
	}
	for _, change := range t.Changes {
		changes = append(changes, fmt.Sprintf("Line %d: %s", change.Line, change.String()))
	}
	for _, line := range t.LeftOut {
		leftOut = append(leftOut, "Left out. "+line.String())
	}
	for _, line := range t.Refusals() {
		refusals = append(refusals, "Not imported. "+line.String())
	}
	for _, q := range openQuestions(t) {
		questions = append(questions, strings.TrimSpace(q.Text+" "+q.Hint)+" "+howToGive(q))
	}

	const most = 3 * maxPrinted
	for _, lines := range [][]string{notes, changes, leftOut, refusals, questions} {
		for _, line := range lines[:min(len(lines), most)] {
			e.Say("%s", cli.OneLine(line))
		}
		if more := len(lines) - most; more > 0 {
			e.Say("There are %d more. Use --json to see them all.", more)
		}
	}
}

func howToGive(q intake.TrackerQuestion) string {
	const most = 6
	var ways []string
	for i, choice := range q.Choices {
		if i < most-1 || i == len(q.Choices)-1 {
			ways = append(ways, choice.Value+" ("+choice.Label+")")
		}
	}
	if ways == nil {
		return "Add --all " + q.Field + "=ANSWER."
	}
	return "Add --all " + q.Field + "=ANSWER, with " + plural.Or(ways) + "."
}

func printTracker(p *cli.Paper, t *intake.Tracker, counts intake.TrackerCounts, isPreview bool) {
	if !isPreview {
		p.Printf("Imported %s.\n", counts)
		if counts.Requested > 0 {
			p.Printf("Stays that are only requests: %d. A request expires if nobody answers it.\n", counts.Requested)
		}
		return
	}

	var stays, hosts, columns [][]string
	for _, s := range t.Stays() {
		stays = append(stays, []string{s.Guest, s.Place, s.Nights.From.String(), s.Nights.To.String(), s.Cost, s.Buddy, s.Status})
	}
	for _, h := range t.Hosts() {
		hosts = append(hosts, []string{h.Name, h.Address, h.Unpaid.String(), cli.If(h.IsNew, "New")})
	}
	for _, column := range t.Columns {
		columns = append(columns, []string{cmp.Or(column.Heading, "(no heading)"), column.Use()})
	}
	cli.Table(p, "GUEST|PLACE|FROM|UNTIL|COST|BUDDY|STATUS", stays)
	p.Printf("\n")
	cli.Table(p, "HOST|ADDRESS|UNPAID FOR NEW STAYS|STATUS", hosts)
	p.Printf("\n")
	cli.Table(p, "COLUMN|USED AS", columns)
	p.Printf("\nThis would import %s.\n", counts)
}
