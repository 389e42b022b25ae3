package intake

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/reimport"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/neverkept"
	"settle.example/settle/marketplace/safety"
)

// Tracker is the dry run of a lead's whole spreadsheet. It reads the file once into guests, hosts, rooms and stays, and
// matches those with Settle's records. [Tracker.Apply] then writes them in order.
type Tracker struct {
	Questions     []TrackerQuestion // with or without an answer
	Columns       []TrackerColumn
	LeftOut       []TrackerLine // such as withdrawn rows
	Changes       []Change      // to records that Settle already has
	HasMarkedRows bool          // see [AskMarked]

	name    string
	answers Answers
	today   core.Date
	system  *core.System
	members *memberIndex
	memory  *reimport.Memory
	policy  safety.Policy
	books   map[string]*payment.Books // by trust

	sheets, hostSheets []*trackerSheet
	guests, withdrawn  []*trackedGuest
	stays              []*trackedStay
	hosts              []*trackedHost
	emptyRooms         []emptyRoom    // among the guests
	numbered           map[string]int // see completeArrival

	areChecked bool
	usualPayer core.Payer
	paidUntil  core.Date // the first night that has not been paid for, or zero

	guestPlans []*Plan
	planned    TrackerCounts
	saved      TrackerCounts
	steps      int           // for progress
	defaults   []string      // the trusts whose usual payer was set
	refused    []TrackerLine // apart from guests and stays, which have their own refusals
	notes      causes
	badAnswer  error
}

// TrackerColumn says what becomes of a column.
type TrackerColumn struct {
	Sheet, Heading string
	Field          string // of [TrackerColumns], if it is read
	Detail         string // what else it says about a host's room
	IsOwn          bool
	NeverKept      neverkept.Detail
}

// TrackerLine is a row, or one stay in it, that is not imported.
type TrackerLine struct {
	Sheet string // empty for the first sheet of guests
	Line  int
	Who   string
	Why   string
}

func (o origin) line(who, why string) TrackerLine {
	return TrackerLine{Sheet: o.sheet.label, Line: o.row.Line, Who: who, Why: why}
}

// Where returns words such as "Line 5 (Ada Obi)".
func (l TrackerLine) Where() string {
	where := fmt.Sprint("Line ", l.Line)
	if l.Sheet != "" {
		where += " of “" + l.Sheet + "”"
	}
	if l.Who != "" {
		where += " (" + l.Who + ")"
	}
	return where
}

func (l TrackerLine) String() string { return l.Where() + ": " + l.Why }

// trackerList makes every tracker a copy of the same list, because leads rename the file and add columns to it.
var trackerList = reimport.ListOf(reimport.Tracker, "", nil)

// PlanTracker makes a dry run, and changes nothing.
func PlanTracker(ctx context.Context, store Store, file *TrackerFile, a Answers) (*Tracker, error) {
	if err := checkAnswers(a.All); err != nil {
		return nil, err
	}
	for _, table := range file.Tables {
		if err := a.checkNeverKept(table); err != nil {
			return nil, err
		}
	}
	a.Today = dayOf(a.Today)
	a.Reference = cmp.Or(a.Reference, builtinNames().ref)
	t := &Tracker{name: file.Name, answers: a, today: core.DateOf(a.Today), numbered: map[string]int{}}

	if err := t.readSettle(ctx, store); err != nil {
		return nil, err
	}
	if err := t.readSheets(file); err != nil {
		return nil, err
	}
	t.readGuests()
	if err := t.planGuests(ctx, store); err != nil {
		return nil, err
	}
	if err := inspect(ctx, store, t.matchStays); err != nil {
		return nil, err
	}
	if err := t.refuseWithoutRights(); err != nil {
		return nil, err
	}

	t.askAboutChecks()
	if err := t.askAboutRent(ctx, store); err != nil {
		return nil, err
	}
	if err := t.count(ctx, store); err != nil {
		return nil, err
	}
	return t, t.badAnswer
}

func (t *Tracker) readSettle(ctx context.Context, store Store) (err error) {
	if t.members, err = indexMembers(ctx, store); err != nil {
		return err
	}
	return inspect(ctx, store, func(v command.View) (err error) {
		if !v.Actor().Roles.Has(core.RoleLead | core.RoleCoordinator) {
			return core.Errorf(core.NotAllowed, "Only a lead or a coordinator can import a tracker.")
		}
		t.system = v.System()
		if t.policy, err = safety.PolicyOf(v); err != nil {
			return err
		}
		t.memory, err = reimport.Read(v, trackerList)
		return err
	})
}

// matchStays gives each stay with a host its booking, host and room, or a refusal.
func (t *Tracker) matchStays(v command.View) error {
	if err := t.findBookings(v); err != nil {
		return err
	}
	if err := t.findHosts(v); err != nil {
		return err
	}
	for _, h := range t.hosts {
		t.assignRooms(h)
	}
	t.locateRooms()
	return t.checkRents(v)
}

// refuseWithoutRights stops a lead who cannot add hosts before anything is written. Their guests would seem to have no bed.
func (t *Tracker) refuseWithoutRights() error {
	var names []string
	for _, h := range t.hostsInUse() {
		if h.member == nil {
			names = append(names, h.name)
		}
	}
	if len(names) == 0 || t.members.mayAdd {
		return nil
	}
	return core.Errorf(core.NotAllowed, "This tracker has hosts who are not in Settle yet, and only a coordinator can add them: %s. "+
		"Ask a coordinator to import the tracker, or to add these hosts first. Nothing was changed.", someOf(names))
}

// someOf lists the first few names.
func someOf(names []string) string {
	const most = 8
	if len(names) > most {
		names = append(names[:most-1:most-1], plural.Number(len(names)-most+1)+" more")
	}
	return plural.And(names)
}

// cellAnswers leaves out the answers that only fill gaps, which would otherwise replace the cells of a field with their name.
func (t *Tracker) cellAnswers() Answers {
	a := t.answers
	a.All = maps.Clone(a.All)
	delete(a.All, AskPayer)
	delete(a.All, AskOutcode)
	return a
}

// note says something about the whole file.
func (t *Tracker) note(format string, args ...any) {
	t.notes.add(0, "", "", fmt.Sprintf(format, args...))
}

func (t *Tracker) remark(o origin, text string) {
	if o.sheet.label != "" {
		text = "On the sheet “" + o.sheet.label + "”: " + text
	}
	t.notes.add(o.row.Line, "", "", text)
}

// Notes returns what was assumed, each once for all its rows. Those about the whole file come first.
func (t *Tracker) Notes() []Cause {
	all := slices.Clone(t.notes.all)
	for i := range all {
		all[i].Lines = slices.Compact(slices.Sorted(slices.Values(all[i].Lines)))
	}
	slices.SortStableFunc(all, func(a, b Cause) int { return min(len(a.Lines), 1) - min(len(b.Lines), 1) })
	return all
}

// Refusals returns the rows and stays that cannot be imported, in the order of the file. After [Tracker.Apply], it includes
// any that the store refused.
func (t *Tracker) Refusals() []TrackerLine {
	all := slices.Clone(t.refused)
	for _, g := range t.guests {
		if g.refusal != "" {
			all = append(all, g.rows[0].line(g.name, g.refusal))
		}
	}
	for _, s := range t.stays {
		if s.refusal == "" || s.refusal == noGuest {
			continue
		}
		why := s.refusal
		if s.guests[0].isNew {
			why += " The guest is imported without this stay."
		}
		all = append(all, s.line(s.guestNames(), why))
	}
	slices.SortStableFunc(all, func(a, b TrackerLine) int { return cmp.Or(strings.Compare(a.Sheet, b.Sheet), a.Line-b.Line) })
	return slices.Compact(all)
}

func (s *trackedStay) guestNames() string {
	var names []string
	for _, g := range s.guests {
		names = append(names, g.name)
	}
	return plural.And(names)
}

// org returns the trust of the stay's guests.
func (s *trackedStay) org() string { return s.guests[0].imported.Facts.Org }
