// Package held gathers everything that Settle holds about one newcomer or member, for a subject access request.
package held

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
)

// Record is what Settle holds about a person, as far as this computer can read it.
type Record struct {
	Arrival  core.ID   `json:"arrival,omitzero"`
	Member   core.ID   `json:"member,omitzero"` // instead of Arrival
	Name     string    `json:"name"`
	Made     time.Time `json:"made"`
	Sections []Section `json:"sections"`
	// Unreadable counts the encrypted items about the person that do not open here.
	Unreadable int `json:"unreadable"`
	// NotOpened names those items, for a member.
	NotOpened []string `json:"not_opened,omitempty"`
	// Incidents involve the person. They are for the user to review, and are never written to the file.
	Incidents []safety.Incident `json:"-"`

	system   string
	practice bool
	byHost   bool // the user is or was the person's host, or has been asked to be

	own, usesSettle bool // the member is the user; the member has a computer
}

// Section is one topic of a record.
type Section struct {
	Heading string `json:"heading"`
	Items   []Item `json:"items"`
	Photo   []byte `json:"photo,omitempty"` // JPEG
}

// Item is one thing that is held.
type Item struct {
	Label string `json:"label"`
	Value string `json:"value"`
}

// add appends a section from pairs of label and value, without the empty values.
func (r *Record) add(heading string, pairs ...string) {
	s := Section{Heading: heading}
	for pair := range slices.Chunk(pairs, 2) {
		if pair[1] != "" {
			s.Items = append(s.Items, Item{pair[0], pair[1]})
		}
	}
	if s.Items != nil {
		r.Sections = append(r.Sections, s)
	}
}

func day(d core.Date) string {
	if d.IsZero() {
		return ""
	}
	return d.Long()
}

// Advice is what the person who makes the file should know before they send it.
func (r *Record) Advice() string {
	if !r.Member.IsZero() {
		return r.memberAdvice()
	}
	advice := "Read the file before you send it, because notes and messages can mention other people. The file is not encrypted."
	if r.Unreadable > 0 {
		advice = fmt.Sprintf("The file is incomplete because you do not have access to %s in this person’s record. "+
			"Ask a lead at their trust to create the file. If you are one, the items may have reached their deletion date. %s",
			plural.Of(r.Unreadable, "item"), advice)
	}
	if r.byHost { // whether or not anything is left out
		advice = "Ask another lead or a coordinator to create the file that is sent. " +
			"A host’s copy never includes anything that their guest said in private. " + advice
	}
	return advice
}

// Writer returns the function that writes the record in the format that a file's name promises. The default is text.
func (r *Record) Writer(path string) func(io.Writer) error {
	return func(w io.Writer) error {
		doc, format := r.report(), report.FormatOf(path)
		if r.hasPhotos() && (format == "html" || format == "pdf") { // only a handout can show them
			doc.Handout = handoutType
			r.asParagraphs(&doc)
		}
		switch format {
		case "json":
			out := json.NewEncoder(w)
			out.SetIndent("", "  ")
			return out.Encode(r)
		case "html":
			return report.WriteHTML(w, doc)
		case "csv":
			return report.WriteCSV(w, doc, report.CSV{BOM: true})
		case "xlsx":
			return report.WriteXLSX(w, doc)
		case "pdf":
			prose := r.report()
			r.asParagraphs(&prose) // Unprintable does not read tables
			if word := report.Unprintable(prose); word != "" {
				return core.Errorf(core.Invalid, "Settle cannot show “%s” in a PDF. "+
					"Save the file as a web page instead, using a name that ends in .html.", word)
			}
			return report.WritePDF(w, doc)
		}
		r.asParagraphs(&doc) // a long note does not fit in a table of plain text
		return report.WriteTable(w, doc)
	}
}

func (r *Record) report() report.Report {
	doc := report.Report{Title: "Information Settle holds about you", Subtitle: r.Name, System: r.system, Practice: r.practice, Made: r.Made, Notes: []string{
		"Your employer uses Settle to arrange your first room and help you settle in. " +
			"Your details come from you, your employer or your recruitment agency.",
		"Your recruitment leads and the coordinators can see your details. " +
			"Only your leads and the person who gives you pastoral support can see your personal answers and your private " +
			"steps. Hosts and volunteers can see the details in the request sent to them.",
		"This file does not include anything you sent to a Freedom to Speak Up guardian.",
		"This file does not include reports of incidents, or what hosts say about a stay. Your employer reviews these separately.",
	}}
	if r.byHost {
		doc.Notes = slices.Insert(doc.Notes, 0, "This file may be incomplete, because a host created it. "+
			"Hosts cannot see what you say in private about their room.")
	}
	if r.Unreadable > 0 {
		doc.Notes = slices.Insert(doc.Notes, 0, "This file is incomplete. The person who created it did not have access to "+
			plural.Of(r.Unreadable, "item")+" in your record.")
	}
	if !r.Member.IsZero() {
		doc.Notes = r.memberNotes()
	}
	doc.Notes = append(doc.Notes, command.RuleOn("data_complaint", core.DateOf(r.Made)).String())
	for _, s := range r.Sections {
		table := &report.Table{Columns: []report.Column{{Title: "Item"}, {Title: "Details"}}}
		for _, item := range s.Items {
			table.Rows = append(table.Rows, []report.Cell{report.Text(item.Label), report.Text(item.Value)})
		}
		doc.Sections = append(doc.Sections, report.Section{Heading: s.Heading, Table: table})
	}
	return doc
}

// handoutType is the type size in points of a record with photos.
const handoutType = 11

func (r *Record) hasPhotos() bool {
	return slices.ContainsFunc(r.Sections, func(s Section) bool { return s.Photo != nil })
}

// asParagraphs replaces the tables of a report.
func (r *Record) asParagraphs(doc *report.Report) {
	for i, s := range r.Sections {
		doc.Sections[i].Table = nil
		for _, item := range s.Items {
			doc.Sections[i].Paragraphs = append(doc.Sections[i].Paragraphs, item.Label+": "+item.Value)
		}
		if s.Photo != nil {
			doc.Sections[i].Picture = &report.Picture{JPEG: s.Photo, Description: s.Heading}
		}
	}
}

// addImportedStays adds the finished stays from lists in which a person was a guest or the host.
func (r *Record) addImportedStays(v command.View, person core.ID) error {
	all, err := v.Statements(core.StayImported{}.Kind())
	for _, s := range bookings.ImportedStays(all) {
		if f := s.Fact.(*core.StayImported); f.Host == person || slices.Contains(f.People, person) {
			stay := imports.CountedStay(f, v.System(), 0)
			r.add("A stay that was imported from a list", "Dates", f.Nights.String(), "Rent for the room", stay.Rent().String())
		}
	}
	return err
}

// readNotes adds the leads' notes that the user may read. It never counts the others.
func (r *Record) readNotes(v command.View) error {
	all, err := diary.About(v, cmp.Or(r.Member, r.Arrival))
	for _, n := range slices.Backward(all) {
		r.add("Note, "+n.At.String()+", by "+n.WriterName, "Note", n.Text, "Status", n.Status(), "Kept until", day(n.KeptUntil))
	}
	return err
}
