package accesslog

import (
	"context"
	"io"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// File is a type of file that contains personal details. The numbers are stored, so they never change.
type File uint8

// The types of file.
const (
	Records        File = 1 // rooms, arrivals and offers for another system
	SubjectAccess  File = 2
	Packs          File = 3
	RentOwed       File = 4
	internalReport File = 5
	Invitations    File = 6
	Backup         File = 7
	agreement      File = 8
	Income         File = 9
	RejectedRows   File = 10
	RoomPage       File = 11
	accessLog      File = 12
	AllRecords     File = 13 // also stays, hosts and volunteers

	AutomaticBackups File = 14 // recorded once, when their folder is chosen
	DraftEmails      File = 15
	Letter           File = 16
	Guarantees       File = 17

	// Version 0.5.0 lists these as "personal details".
	ArrivalList    File = 18
	BookingList    File = 19
	MemberList     File = 20
	EmailAddresses File = 21

	RecoveryFile File = 22 // it has left the founder's data folder, or another registrar has seen it
)

var fileWords = map[File]string{
	Records: "rooms, arrivals and offers for another system", SubjectAccess: "a copy of someone’s data for a subject access request",
	Packs: "arrival packs", RentOwed: "a list of rent owed", internalReport: "an internal report with all figures",
	Invitations: "invitations for a mail merge", Backup: "a backup of all data", agreement: "a lodger agreement",
	Income: "a host’s income statement", RejectedRows: "the rejected rows of an import", RoomPage: "a page that shows a guest a room",
	accessLog: "the access log", AllRecords: "all records for another system, including stays, hosts and volunteers",
	AutomaticBackups: "a backup of all data, and turned on automatic backups", DraftEmails: "draft emails to hosts and volunteers",
	Letter: "a letter for a letting agent or bank", Guarantees: "a list of guarantees",
	ArrivalList: "a list of arrivals", BookingList: "a list of bookings", MemberList: "a list of members",
	EmailAddresses: "members’ email addresses to the clipboard",
}

// Export is the command that records saving personal details to a file. The zero Export records nothing.
type Export struct {
	File   File
	People int // zero if they cannot be counted
}

// Of returns the export of some people's details. A file about nobody is not recorded.
func Of(file File, people int) Export {
	if people == 0 {
		return Export{}
	}
	return Export{file, people}
}

// OfReport returns the export of a report. Only an internal one could identify someone.
func OfReport(internal bool) Export {
	if internal {
		return Export{File: internalReport}
	}
	return Export{}
}

// OfAgreement returns the export of a booking's lodger agreement, which names the host and the guests.
func OfAgreement(b *core.BookingFacts) Export { return Export{agreement, 1 + len(b.People)} }

// About returns the export of one person's details. Saving your own is not recorded. It discloses nothing, and the entry
// would show every computer who had asked for their data.
func About(file File, person, user core.ID) Export {
	if person.IsZero() || person == user {
		return Export{}
	}
	return Export{file, 1}
}

// Decide implements [command.Command].
func (x Export) Decide(command.View) ([]core.Draft, error) {
	if x.File == 0 {
		return nil, nil
	}
	return []core.Draft{{Fact: &core.DetailsSaved{File: uint8(x.File), People: max(x.People, 0)}}}, nil
}

// Recorder is the store.
type Recorder interface {
	Do(ctx context.Context, c command.Command) (command.Receipt, error)
}

// Record adds the export to the log. If that fails, the file must not be saved.
func (x Export) Record(ctx context.Context, to Recorder) error {
	if x.File == 0 {
		return nil
	}
	_, err := to.Do(ctx, x)
	return err
}

// Recording returns write followed by Record, for a file that is kept only if both succeed.
func (x Export) Recording(ctx context.Context, to Recorder, write func(io.Writer) error) func(io.Writer) error {
	return func(w io.Writer) error {
		if err := write(w); err != nil {
			return err
		}
		return x.Record(ctx, to)
	}
}

// Export returns what to record when the log itself is saved.
func (l Log) Export() Export {
	people := map[core.ID]bool{}
	for i := range l {
		people[l[i].ByID], people[l[i].AboutID] = true, true
	}
	delete(people, core.ID{})
	return Export{accessLog, len(people)}
}

// Writer returns what writes the log as "csv" or "xlsx", or nil for any other format.
func (l Log) Writer(format, system string, made time.Time) func(io.Writer) error {
	switch format {
	case "csv":
		return func(w io.Writer) error { return report.WriteCSV(w, l.report(system, made), report.CSV{BOM: true}) }
	case "xlsx":
		return func(w io.Writer) error { return report.WriteXLSX(w, l.report(system, made)) }
	}
	return nil
}

func (l Log) report(system string, made time.Time) report.Report {
	table := &report.Table{}
	for _, title := range []string{"Date", "Time", "Type", "Done by", "What happened", "About", "Organisation", "Computer"} {
		table.Columns = append(table.Columns, report.Column{Title: title})
	}
	for i := range l {
		e := &l[i]
		table.Rows = append(table.Rows, []report.Cell{
			report.Date(e.At.Date().Time()), report.Text(e.At.Time().In(core.London).Format(time.TimeOnly)), report.Text(e.Kind.Label()),
			report.Text(e.By), report.Text(e.What), report.Text(e.About), report.Text(e.OrgName), report.Text(computerID(e.Computer)),
		})
	}
	return report.Report{Title: "Access log", System: system, Made: made, Sections: []report.Section{{Heading: "Access log", Table: table}}}
}
