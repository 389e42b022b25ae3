package intake

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/giveaway"
)

// Plan is the result of an import's dry run. Accepted is New plus Updated.
type Plan struct {
	Commands  []command.Command // one for each row that is accepted
	New       int
	Updated   int
	Unchanged int // rows that equal the stored record
	Rejected  []Reject
	LeftOut   []LeftOut // lines that are neither imported nor refused, in the order of the file
	Marked    int       // rows that are crossed out, hidden or have a status such as "Withdrawn"; see AskMarked
	NoCap     bool      // rooms are refused because no rent cap is in force
	// NeedsHomesOnly says that some refused rooms would be allowed if only homes were capped.
	NeedsHomesOnly bool
	Remarks        []Remark
	Changes        []Change // what the updated rows would change
	Alike          []Alike  // new arrivals that may be duplicates
	Reading        *Reading // how the columns were interpreted
	// CheckBuilding means that the matched rooms may be those of another building with the same room numbers.
	CheckBuilding bool
	// AnswerIDs means that the reference column only holds a form's IDs for its answers, and no room or offer keeps one.
	AnswerIDs bool

	Cautions  []string // for the top of the preview: what Settle would not guess, and what packs will lack
	Asks      []string // the fields of [Answers.All] whose answers matter to this list
	replacing []string // the guests whom [AskReplace] is about
	Questions []Question
	Hosts     *Plan // see [PlanRoomsAndHosts]; nil if there are none to add or correct

	OtherNames  []OtherName  // whether or not they have an answer
	OtherRooms  []OtherRoom  // the same
	OtherEvents []OtherEvent // the same

	OtherAddresses []OtherAddress // the same
	OlderValues    []OlderValues  // the same
	NoFlights      []NoFlight     // the same

	Reminders []diary.Add // about guests who may no longer come as planned; Apply saves them

	unpublished []int                        // the columns of notes that are not read
	newHosts    map[int]bool                 // the lines whose host can be added or corrected
	knownHosts  map[int]*members.KnownMember // by line
	lacking     map[string][]int             // the lines for each caution that names them
	following   map[int]*row                 // the rows that have follow-ups, by their command
	requests    int                          // in the dry run; see leavesRequest
	hostList    *hostList                    // nil unless a list of rooms names hosts
	withheld    map[int]string               // the private details in each line
	untyped     map[int]bool                 // the lines that would add a room without a host or type
	hasTypes    bool                         // some other line has one of those
	arrivals    *arrivalIndex                // nil until a row has been looked up
	replan      func(context.Context) (*Plan, error)

	table   *Table
	mapping Mapping
	moved   []string // see row.moved
	one     string   // what a row is of: arrival, room or offer
	rows    []*Row   // the row of each command
	done    int      // commands that were done
	applied Result   // their result

	people     map[string]imports.ImportPerson // of a list of people, by identity
	awaited    map[string]imports.ImportPerson // its volunteers whom a coordinator must add
	partOf     string                          // what the whole import is of, if this plan is one part
	rowsBefore int                             // that its earlier parts stored

	list        reimport.List
	isOwnExport bool // its references are this system's IDs
	memory      *reimport.Memory
	stamps      map[int]core.Instant // of a form, by line
	answers     []core.FormAnswer    // of each command; At is zero without a timestamp
	sameAnswers []core.FormAnswer    // that are new, but change nothing
	buildings   buildings
	unchanged   shortIDs // see reliesOn
	remembered  bool     // for an undo

	took       func(command int, o outcome)  // if set, it hears of each command that Apply has tried
	hasExpired func(*core.ArrivalFacts) bool // set for arrivals
}

// newPlan returns the plan of a table before its rows are read.
func newPlan(t *Table, read *Reading, columns []Column) *Plan {
	p := &Plan{Reading: read, Remarks: read.remarks(t, columns), table: t, mapping: read.Mapping}
	p.lacking, p.following = map[string][]int{}, map[int]*row{}
	p.cautionUnread(listsOf(columns)[0])
	p.askAboutColumns(listsOf(columns)[0].list)
	for _, c := range columns {
		if kindOfKey[c.Field] != isTrust || read.says(c.Field) {
			continue
		}
		text := "The list has no organisation column, so Settle has used your own organisation."
		if i := read.unreadColumn(listsOf(columns)[0], c.Field, func(_ string, s *sample) bool { return s.share(isTrustName) >= 0.8 }); i >= 0 {
			text += " If " + t.columnName(i) + " contains the organisation, select that column."
		}
		p.Remarks = append(p.Remarks, Remark{Text: text})
	}
	return p
}

func (p *Plan) ask(field string) { p.Asks = appendOnce(p.Asks, field) }

// Accepted returns the number of rows that the import takes.
func (p *Plan) Accepted() int { return p.New + p.Updated }

// Row returns the row that a command came from.
func (p *Plan) Row(command int) *Row { return p.rows[command] }

// Rows returns the number of rows that the plan is made of.
func (p *Plan) Rows() int { return p.Accepted() + p.Unchanged + len(p.Rejected) }

// Reject is a row that an import does not take.
type Reject struct {
	Line   int
	Field  string    // the column it is about, if it is about one
	Code   core.Code // over_cap, invalid …
	Reason string    // a sentence or two: what is wrong and what to do
	Cells  []string  // as in the file
}

// Remark is a warning about a row. It rejects nothing.
type Remark struct {
	Line int // 0: about the file as a whole, or another one
	Text string
}

// batchRows is how many rows an import does, or tries, in one transaction.
const batchRows = 500

// row is a row that parses, and what it asks for.
type row struct {
	moved   string // says so if the row gives an existing room another postcode
	source  *Row
	command command.Command
	alike   *amend.KnownArrival
	change  Change
	noCap   bool
	dear    bool     // see Plan.NeedsHomesOnly
	lacks   []string // see packLacks
	advice  string   // added to the reason if the row is refused
	remark  string   // from the dry run
	hidden  string   // see staysHidden
	record  core.ID  // that the row updates

	same      string // see reader
	gainsHost bool   // see reader
	recognise func(command.Command) command.Command
	titled    *titledRow     // see reader
	offered   core.Range     // see reader
	home      giveaway.Known // of the stored room

	name     string       // of the volunteer
	answerer string       // see reader
	answered core.Instant // the form's timestamp
	about    core.ID      // the record or volunteer whose earlier answer the row replaces

	key        [16]byte
	formerKeys [][16]byte // see reader

	askedIfMoved bool     // see askIfMoved
	hasNoFlight  bool     // see askIfInUK
	goesBack     bool     // see askIfGoesBack
	newerChecks  bool     // than its room has
	unanswered   []string // the questions about its room
	followUps    []followUp
}

func (p *Plan) reject(r *Row, field string, code core.Code, reason string) {
	p.Rejected = append(p.Rejected, Reject{r.Line, field, code, reason, r.Cells})
}

func (p *Plan) remark(r *Row, text string) { p.Remarks = append(p.Remarks, Remark{r.Line, text}) }

// gather parses the rows and makes a dry run of each. read returns a row's reader, with any error, its command, and its
// import key, which must be unique. one names the kind of record. The key is zero, in the command too, if the row has
// no stable reference; a row number is not one.
func (p *Plan) gather(ctx context.Context, store Store, one string, read func(*Row) (*reader, command.Command, [16]byte)) error {
	p.one = one
	rows, seen := p.parse(read)
	err := useFormerKeys(ctx, store, rows, seen)
	if err != nil {
		return err
	}
	rows, repeated := lastOfEach(rows)
	p.leaveOut(repeated, repeatedRow[one])
	if rows, err = p.findByTitles(ctx, store, rows); err != nil {
		return err
	}
	for i, r := range rows {
		if r.recognise != nil {
			rows[i].command = r.recognise(r.command)
		}
	}
	if err := p.recall(ctx, store); err != nil {
		return err
	}
	if rows, err = p.recognise(ctx, store, rows); err != nil {
		return err
	}
	if rows, err = p.askIfSameRooms(ctx, store, rows); err != nil {
		return err
	}
	if rows, err = p.askIfInUK(ctx, store, rows); err != nil {
		return err
	}
	if err := p.withholdDetails(ctx, store, rows); err != nil {
		return err
	}
	if rows, err = p.dropOldValues(ctx, store, rows); err != nil {
		return err
	}
	if err := p.try(ctx, store, p.withTypes(rows)); err != nil {
		return err
	}
	if !p.table.emailed { // which has no columns to fill in
		for _, what := range slices.Sorted(maps.Keys(p.lacking)) {
			p.caution("%s", strings.Replace(what, "(%s)", "("+linesNamed(p.lacking[what])+")", 1))
		}
	}
	return nil
}

// parse returns the rows that can be read, oldest answer first, and the line that uses each key.
func (p *Plan) parse(read func(*Row) (*reader, command.Command, [16]byte)) (rows []row, seen map[[16]byte]int) {
	seen = map[[16]byte]int{}
	var leftOut []LeftOut
	namer, sources := newScreener(p.table, p.Reading), p.screen()
	p.stamps = p.inOrderOfAnswers(sources)
	sameAt, answers := map[int]string{}, map[string][]int{} // the lines of each person's latest answer, and of any after it
	for _, source := range p.withConsent(sources) {
		r, c, key := read(source)
		if r.wholeAnswer {
			answers[r.answerer] = nil
		}
		if r.answerer != "" {
			answers[r.answerer] = append(answers[r.answerer], source.Line)
		}
		if r.leftOut != "" {
			leftOut = append(leftOut, LeftOut{source.Line, namer.name(source), r.leftOut})
			continue
		}
		if r.namesake != "" {
			p.OtherNames = append(p.OtherNames, OtherName{source.Line, r.namesake, r.namesake})
			if p.Reading.samePersonAnswer(source.Line) == "" {
				p.ask(AskSamePerson)
			}
		}
		if line := seen[key]; r.reason == "" && line != 0 && key != [16]byte{} && (r.same == "" || r.same != sameAt[line]) {
			r.fail("ref", "The reference %s is already used on line %d. Enter a different reference for each %s.", spreadsheet.Short(r.text("ref")), line, p.one)
		}
		if r.reason != "" {
			p.reject(source, r.field, core.Invalid, r.reason)
			continue
		}
		for _, text := range r.remarks {
			p.remark(source, text)
		}
		next := row{
			source: source, command: c, same: r.same, recognise: r.recognise, gainsHost: r.gainsHost,
			name: r.person, answerer: r.answerer, answered: p.stamps[source.Line], about: r.about,
			followUps: r.followUps, lacks: r.cautions, titled: r.titled, offered: r.offered, hasNoFlight: r.hasNoFlight,
		}
		if key != [16]byte{} {
			next.key, next.formerKeys = key, r.formerKeys
			seen[key], sameAt[source.Line] = source.Line, r.same
		}
		rows = append(rows, next)
	}
	p.addLeftOut(leftOut)
	var replaced []*Row
	rows = slices.DeleteFunc(rows, func(r row) bool {
		old := r.answerer != "" && !slices.Contains(answers[r.answerer], r.source.Line)
		if old {
			replaced = append(replaced, r.source)
		}
		return old
	})
	p.leaveOut(replaced, "has been replaced by a later answer from the same person")
	return rows, seen
}

// repeatedRow says why an earlier answer to a form is left out.
var repeatedRow = map[string]string{
	"person":  "has been replaced by a later answer from the same person",
	"arrival": "has been replaced by a later answer from the same person",
	"room":    "has been replaced by a later line for the same host. To offer a second room, give each room its own title",
	"offer":   "has been replaced by a later line for the same volunteer and type of help",
}

// lastOfEach keeps the last answer of anyone who filled in a form twice.
func lastOfEach(rows []row) (kept []row, repeated []*Row) {
	last := map[string]int{}
	for i := range rows {
		last[rows[i].same] = i
	}
	kept = rows[:0]
	for i, r := range rows {
		if r.same != "" && last[r.same] != i {
			repeated = append(repeated, r.source)
			continue
		}
		kept = append(kept, r)
	}
	return kept, repeated
}

// screen returns the rows to read, and accounts for all other lines.
func (p *Plan) screen() []*Row {
	rows := make([]*Row, 0, len(p.table.Rows))
	s := newScreener(p.table, p.Reading)
	s.ofStays = p.one == oneStay
	marksUnknown := p.one != "arrival" // a recruit at "Stage 4" still needs a bed
	var included, unknown []LeftOut
	for i := range p.table.Rows {
		r := &p.table.Rows[i]
		r.fromText()
		mark, leaveOut := s.screen(r)
		status := ""
		if mark == "" && p.one != "" {
			status = s.unknownStatus(r)
		}
		if leaveOut || status != "" && marksUnknown && p.Reading.all[AskMarked] == MarkedSkip {
			p.LeftOut = append(p.LeftOut, LeftOut{r.Line, s.name(r), cmp.Or(mark, status)})
			continue
		}
		if mark != "" {
			included = append(included, LeftOut{r.Line, s.name(r), mark})
		} else if status != "" {
			unknown = append(unknown, LeftOut{r.Line, s.name(r), status})
		}
		if s.crossedOut(r) { // the user wants it all the same
			r = new(*r)
			r.markup.Struck = nil
		}
		rows = append(rows, r)
	}
	p.rejectGarbledNames(rows)
	unwanted := len(p.LeftOut)
	p.Marked, p.LeftOut = unwanted+len(included), append(p.LeftOut, p.table.LeftOut...)
	if marksUnknown {
		p.Marked += len(unknown)
	}
	first := describeLines(p.LeftOut, "left out")
	if unwanted > 0 && p.one != "" && !s.ofStays {
		first = append(first, Remark{Text: "Leaving out a row does not remove anything from Settle. If the " + p.one +
			" is already in Settle, you will need to close the record yourself."})
	}
	p.Remarks = slices.Concat(first, describeLines(included, "included, but may be out of date"),
		describeLines(unknown, "included, but should be checked"), p.Remarks)
	slices.SortFunc(p.LeftOut, func(a, b LeftOut) int { return a.Line - b.Line })
	return rows
}

// try makes a dry run of the rows.
func (p *Plan) try(ctx context.Context, store Store, rows []row) error {
	for len(rows) > 0 {
		if err := ctx.Err(); err != nil {
			return stopped(err)
		}
		n := min(len(rows), batchRows)
		batch := make([]command.Command, n)
		for i := range batch {
			batch[i] = watched{rows[i].command, &rows[i], p.Reading.reference}
		}
		results, _, err := runBatch(ctx, store, batch, func(b command.Batch) command.Command { return command.Preview(b) })
		if err != nil {
			return err
		}
		for i, r := range results {
			p.sort(&rows[i], r)
		}
		rows = rows[n:]
	}
	return nil
}

func (p *Plan) sort(r *row, result outcome) {
	if r.moved != "" {
		p.moved = append(p.moved, r.moved)
	}
	if r.newerChecks {
		p.ask(AskRenew)
	}
	for _, field := range r.unanswered {
		if !p.Reading.says(field) && !p.table.emailed { // one answer for all rows would replace those in a column
			p.ask(field)
		}
	}
	for _, what := range r.lacks {
		p.lacking[what] = append(p.lacking[what], r.source.Line)
	}
	if guest := r.source.tracked; guest != nil {
		guest.id = r.record
	}
	_, stay := r.command.(imports.ImportStay)
	if r.hidden != "" && p.table.emailed { // unlike a row in a list, an email is a new offer
		p.remark(r.source, r.hidden)
	}
	if r.remark != "" {
		p.remark(r.source, r.remark)
	}
	if result.err == nil && !r.goesBack {
		p.askAboutFollowUps(r)
	}
	switch {
	case r.goesBack:
		p.rejectGoingBack(r)
		return
	case result.err != nil:
		p.NoCap = p.NoCap || r.noCap
		p.NeedsHomesOnly = p.NeedsHomesOnly || r.dear
		p.reject(r.source, p.fieldOf(result.err), core.CodeOf(result.err), core.Sentence(result.err)+r.advice)
		return
	case result.drafts == 0 && len(r.followUps) > 0:
		p.Updated++
		p.Changes = append(p.Changes, r.change)
	case result.drafts == 0 && r.gainsHost:
		p.Updated++
	case result.drafts == 0:
		p.reliesOn(cmp.Or(r.record, r.about))
		if p.Unchanged++; !r.about.IsZero() && r.answered > p.memory.Answered(r.about) {
			p.sameAnswers = append(p.sameAnswers, core.FormAnswer{About: r.about, At: r.answered})
		}
		return
	case (result.birth || stay) && r.change.Subject.IsZero(): // a statement is a birth even if it replaces another
		p.New++
		if r.source.tracked == nil { // a tracker has earlier guests too
			p.checkLandingYear(r)
		}
		if r.alike != nil {
			c := r.command.(imports.ImportArrival)
			p.Alike = append(p.Alike, Alike{Line: r.source.Line, Name: nameOf(&c.Personal), Known: *r.alike, command: len(p.Commands)})
		}
	default:
		p.Updated++
		p.Changes = append(p.Changes, r.change)
	}
	p.checkExpired(r)
	if len(r.followUps) > 0 {
		p.following[len(p.Commands)] = r
	}
	p.Commands = append(p.Commands, r.command)
	p.rows = append(p.rows, r.source)
	if result.request {
		p.requests++
	}
	p.answers = append(p.answers, core.FormAnswer{About: r.about, At: r.answered})
}

// inFile maps the field names in the marketplace's errors to those of a file.
var inFile = map[string][]string{"rent": {"rent_week"}, "area": {"rental_area"}, "org": {"host_org", "trust_ods"}, "group": {"profession"}, "at": {"arrival_local"}}

// fieldOf returns the column that an error is about, if it is about one.
func (p *Plan) fieldOf(err error) string {
	var e *core.Error
	if !errors.As(err, &e) {
		return ""
	}
	for _, field := range append(inFile[e.Field], e.Field) {
		if p.mapping.has(field) {
			return field
		}
	}
	return ""
}

// outcome is the result of one command of a batch.
type outcome struct {
	drafts int
	birth  bool // the first draft creates a record
	ofHome int  // the drafts that come before a room's own
	err    error
	id     core.ID // of what it is about, once it is done

	first   core.Ref // its first entry, once it is done
	request bool     // see leavesRequest
}

// runBatch does commands in one transaction, as the command that as makes of their batch.
func runBatch(ctx context.Context, store Store, all []command.Command, as func(command.Batch) command.Command) ([]outcome, command.Receipt, error) {
	outcomes := make([]outcome, len(all))
	batch := command.Batch{Commands: all, Each: func(i int, drafts []core.Draft, err error) {
		outcomes[i] = outcome{drafts: len(drafts), birth: len(drafts) > 0 && recordOf(drafts).IsZero(), err: err}
		outcomes[i].request = leavesRequest(drafts)
		if outcomes[i].birth {
			outcomes[i].ofHome = len(drafts) - len(afterHome(drafts))
		}
	}}
	receipt, err := store.Do(ctx, as(batch))
	next := 0
	for i := range outcomes {
		if o := &outcomes[i]; o.drafts > 0 && next < len(receipt.Subjects) {
			o.id = receipt.Subjects[next+o.ofHome]
			o.first = receipt.Refs[next]
			next += o.drafts
		}
	}
	return outcomes, receipt, err
}
