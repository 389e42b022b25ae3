package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/alecthomas/kong"

	"settle.example/settle/app/backup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func (e *Env) Warn(warnings ...string) {
	for _, warning := range warnings {
		if warning != "" {
			e.Say("%s", Line(warning))
		}
	}
}

var ArrangedWords = map[core.GapKind]string{core.GapBed: "bed", core.GapPickup: "pickup", core.GapAstray: "dates"}

const ArrivalHeadings = "ARRIVAL|NAME|ORGANISATION|GROUP|LANDS|AIRPORT|NIGHTS|BED|ROOM|TRAVEL"

// ExportFile is [Env.WriteFile] for personal details. The file is kept only once the access log has recorded it.
func (e *Env) ExportFile(x accesslog.Export, path string, write func(io.Writer) error) error {
	if err := e.CheckPrivate(path); err != nil {
		return err
	}
	return e.WriteFile(path, x.Recording(e.Ctx, e.Store, write))
}

const MoveRecoveryLine = "settlectl backup --move-recovery FOLDER"

// LockRecovery locks a recovery file that would undo the passphrase or password store. It never changes a command's result.
func (e *Env) LockRecovery() {
	if !e.Store.Recovery().Exposed {
		return
	}
	if err := e.Store.LockRecovery(); err != nil {
		e.Say("Settle could not lock the recovery file in the data folder. %s", core.Sentence(err))
		return
	}
	e.SayRecoveryIsLocked(e.Store.Recovery())
}

func (e *Env) SayRecoveryIsLocked(r computer.Recovery) {
	e.Say("The recovery file is now locked in the data folder, and a copy of it will not work. %s "+
		"To move it to a USB stick, run %s.", r.Risk(), MoveRecoveryLine)
}

// backUpIfDue ends every command, and never changes its result.
func (e *Env) backUpIfDue() {
	if e.Ctx.Err() != nil { // a running node or sync has been stopped
		e.Warn(backup.BeforeClosing(e.Store, e.Time()))
	} else {
		e.Warn(backup.MakeIfDue(e.Ctx, e.Store, computer.Routine, e.Time()))
	}
}

// ReasonFlag is the --reason flag.
type ReasonFlag struct {
	Reason core.Reason `default:"other" placeholder:"REASON" help:"${reasons}"`
}

// OnFlag is the day on which something happened.
type OnFlag struct {
	On core.Date `year:"nearest" placeholder:"DATE" help:"The date this happened. Default: today."`
}

func Btoi(b bool) int {
	if b {
		return 1
	}
	return 0
}

func correctionLine(c bookings.CorrectBooking) string {
	what := "--rent " + c.Week.String()
	if c.Mistake {
		what = "--mistake"
	} else if c.Reinstate {
		what = "--reinstate"
	} else if c.NotArrived {
		what = "--not-arrived"
	} else if c.Week == 0 {
		what = "--arrive DATE"
	}
	return Words("book correct", Short(c.Booking), what)
}

// DoUnasked runs a command, and warns of each stay that the window would have asked about.
func (e *Env) DoUnasked(s *sqlite.Store, c command.Command) (command.Receipt, error) {
	questions, _ := probable.Questions(e.Ctx, s, c) // advice must not get in the way of the command
	receipt, err := e.doExplained(s, c)
	if err != nil {
		return receipt, err
	}
	for _, q := range questions {
		e.WarnOnce(Line(q.Warning()))
	}
	return receipt, nil
}

const BookingHeadings = "BOOKING|STATUS|FIRST NIGHT|LEAVES|GUEST|GUEST ORG|HOST ORG|WEEKLY RENT|ROOM"

func BookingCells(rows []bookings.BookingRow) (cells [][]string) {
	for _, r := range rows {
		dates := bookings.Dates(r)
		cells = append(cells, []string{Short(r.Booking), r.Words(), dates.From.Short(), dates.To.Short(), r.AllGuests(), r.GuestOrg, r.HostOrg, r.Week.String(), r.RoomTitle})
	}
	return cells
}

// UsageError is a mistake in how settlectl was called.
type UsageError struct{ Err error }

func (u UsageError) Error() string { return u.Err.Error() }

// ForFlag lets a lead act for a host or volunteer who does not use Settle.
type ForFlag struct {
	For string `placeholder:"PERSON" help:"If you are a lead acting for a member who does not use Settle, enter their ID. Default: you."`
}

// Person returns zero for the user.
func (f ForFlag) Person(e *Env, s *sqlite.Store) (core.ID, error) {
	if f.For == "" {
		return core.ID{}, nil
	}
	return e.Person(s, f.For)
}

// Member returns the row of a person; zero is the user.
func (e *Env) Member(s *sqlite.Store, id core.ID) (query.MemberRow, error) {
	rows, err := s.Members(e.Ctx)
	for _, m := range rows {
		if m.Person.ID == id || id.IsZero() && m.This {
			return m, nil
		}
	}
	return query.MemberRow{}, cmp.Or[error](err, core.Errorf(core.NotFound, "This person has not "+
		"joined this system. Check the ID with settlectl members."))
}

// Short names, because most commands use them.
var Known, OrNothing, Pounds, YesNo = report.If, report.Number, report.Pounds, report.YesNo

// ReadInput reads to the end, unless Ctrl+C comes first.
func (e *Env) ReadInput(from io.Reader) ([]byte, error) {
	var data []byte
	done := make(chan error, 1)
	go func() {
		var err error
		data, err = io.ReadAll(from)
		done <- err
	}()
	select {
	case <-e.Ctx.Done():
		return nil, e.Ctx.Err()
	case err := <-done:
		return data, err
	}
}

func (p *Paper) Section(name, text string) { p.F(".SH %s\n%s\n", name, text) }

// Path returns the words of a command, without its arguments.
func Path(n *kong.Node) string {
	if n.Parent == nil || n.Parent.Type == kong.ApplicationNode {
		return n.Name
	}
	return Path(n.Parent) + " " + n.Name
}

func ResolveEach(s *sqlite.Store, typed []string, resolve resolver) (all []core.ID, _ error) {
	for _, text := range typed {
		id, err := resolve(s, text)
		if err != nil {
			return nil, err
		}
		all = append(all, id)
	}
	return all, nil
}

// placeLine returns the line that asks for the first room of a call.
func placeLine(c bookings.CallHosts) string {
	var ids []string
	for _, id := range c.Arrivals {
		ids = append(ids, Short(id))
	}
	who := strings.Join(ids, ",")
	if len(ids) > 1 {
		who += " --together " + who
	}
	if c.MaxWeek > 0 {
		who += fmt.Sprintf(" --max-rent %d", c.MaxWeek)
	}
	return Words("place --arrivals", who, fmt.Sprintf("--within %d --pin %s=%s", c.WithinKM, ids[0], Short(c.Rooms[0])))
}

const AfterStopping = "Settle will not tell the host or volunteer, and this does not cancel any bookings or matches. " +
	"To see which of your guests are affected, run settlectl today. Do this before you book another room for them."

func (e *Env) SayStopped(s *sqlite.Store, name string) {
	e.Say("Placements with %s have been stopped. %s", Line(name), AfterStopping)
	e.WarnOfLeaks(s)
}

// WarnOfLeaks says whose computers may not apply a stop.
func (e *Env) WarnOfLeaks(s *sqlite.Store) {
	warnings, _ := safety.ReadAll(e.Ctx, s, safety.UnheardWarnings) // the stop is saved, and today would report the error
	e.Warn(warnings...)
	agenda, _ := s.Agenda(e.Ctx, today.Query{Kind: today.TaskPassOnStop, Limit: 10})
	for _, task := range agenda.Tasks {
		e.Warn(task.Title + ". " + task.Detail)
	}
}

// Paging holds the flags that all lists share.
type Paging struct {
	Limit  int `help:"The maximum number of rows to show. Default: all."`
	Offset int `help:"The number of rows to skip at the start."`
}
