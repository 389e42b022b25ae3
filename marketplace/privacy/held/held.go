// Package held gathers everything that Settle holds about one newcomer or member, for a subject access request.
package held

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// Source is what the record is read from.
type Source interface {
	payment.Source
	WithView(ctx context.Context, read func(command.View) error) error
	Me(ctx context.Context) (command.Me, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	Journey(ctx context.Context, id core.ID) (arrivals.Journey, error)
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	Pairings(ctx context.Context, f volunteers.PairingFilter) ([]volunteers.PairingRow, error)
}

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

// Read gathers a person's records, including duplicates that were joined. It is for their leads and for coordinators.
func Read(ctx context.Context, src Source, ref *assets.Reference, id core.ID) (*Record, error) {
	me, err := src.Me(ctx)
	if err != nil {
		return nil, err
	}
	members, err := src.Members(ctx)
	if err != nil {
		return nil, err
	}
	g := gatherer{Record: &Record{system: report.SystemOf(me), practice: me.Rehearsal}, ref: ref, members: members, device: me.Device, listed: map[Item]bool{}}
	if err := src.WithView(ctx, func(v command.View) error { return g.readRecords(v, id) }); err != nil {
		return nil, err
	}
	for _, a := range g.records {
		if err := g.readPlan(ctx, src, a); err != nil {
			return nil, err
		}
	}
	if err := src.WithView(ctx, g.readHistory); err != nil { // after the bookings, which say whether the user is a host
		return nil, err
	}
	if err := src.WithView(ctx, g.readNotes); err != nil {
		return nil, err
	}
	return g.Record, nil
}

type gatherer struct {
	*Record
	ref     *assets.Reference
	members []query.MemberRow
	device  core.DeviceID
	records []*core.Arrival
	listed  map[Item]bool // in the history
}

func (g *gatherer) readRecords(v command.View, id core.ID) (err error) {
	if g.records, err = guests.RecordsOf(v, id); err != nil {
		return err
	}
	kept, sys, me := g.records[0], v.System(), v.Actor()
	if !me.Speaks(kept.Facts.Org) && !sys.IsLeadAt(me, kept.Facts.Org, core.DateOf(v.Now())) {
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can do this. Ask one of them.", command.OrgLabel(kept.Facts.Org))
	}
	g.Arrival, g.Made = kept.ID, v.Now().In(core.London).Truncate(time.Second)
	for i, a := range g.records {
		opened, err := a.Opened(v.Opened)
		if err != nil {
			return err
		}
		heading := "A duplicate record that was merged with your main record"
		if i == 0 {
			p := guests.PersonalOf(opened)
			heading, g.Name = "Your details", strings.TrimSpace(p.Given+" "+p.Family)
		}
		g.add(heading, slices.Concat(g.describe(opened), g.describeFacts(a.Facts, a.Resident), describeStatus(sys, a))...)
		if err := g.addImportedStays(v, a.ID); err != nil {
			return err
		}
	}
	return g.readIncidents(v)
}

func (g *gatherer) describeFacts(f core.ArrivalFacts, resident bool) []string {
	site, _ := g.ref.Workplace(f.Site)
	pairs := []string{
		"Employer", g.ref.OrganisationName(f.Org), "Workplace", site.Name, "Staff group", g.ref.StaffGroupLabel(f.Group),
		"Needs", strings.Join(f.Needs.Labels(), ", "), "Languages", g.ref.LanguageNames(f.Languages...),
	}
	if f.Route != core.RouteUnknown {
		pairs = append(pairs, "Route", f.Route.Label())
	}
	if !resident && f.Airport == "" {
		pairs = append(pairs, "Expected on", core.LandingInFull(f.At))
	} else if !resident {
		airport, _ := g.ref.Airport(f.Airport)
		pairs = append(pairs, "Landing", core.LandingInFull(f.At), "Airport", cmp.Or(airport.Name, f.Airport))
	}
	if f.Nights > 0 {
		pairs = append(pairs, "Nights needed", strconv.Itoa(f.Nights))
	}
	if f.Budget > 0 {
		pairs = append(pairs, "Maximum rent", f.Budget.Week())
	}
	return pairs
}

func describeStatus(sys *core.System, a *core.Arrival) (pairs []string) {
	for _, x := range a.Arranged {
		pairs = append(pairs, "Arranged outside Settle", x.Label())
	}
	if a.Closed && a.Reason == core.ReasonSafety { // from an older version; the user may be the host
		pairs = append(pairs, "Record closed", core.ReasonOther.Label())
	} else if a.Closed {
		pairs = append(pairs, "Record closed", a.Reason.Label())
	}
	if a.Erased {
		return append(pairs, "Erased", "Your personal details have been erased. Settle keeps a short code based on "+
			"your name. This stops you being added again if someone imports an old list. "+
			"Settle also keeps "+diary.LeftAfterErasing+".")
	}
	return append(pairs, "How long details are kept", "Your personal details are deleted "+
		plural.Of(sys.Retention(a.Facts.Org), "day")+" after the last night you need a room. "+
		"If your trust changed this period after your details were saved, the earlier period still applies. "+
		"Messages and the names on bookings are kept for a year.")
}

func (g *gatherer) readPlan(ctx context.Context, src Source, a *core.Arrival) error {
	j, err := src.Journey(ctx, a.ID)
	if err != nil {
		return err
	}
	if a.JoinedTo.IsZero() { // the journey of a duplicate was copied to the record that stays
		g.addJourney(&j)
	}
	bookings, err := src.Bookings(ctx, bookings.BookingFilter{Arrival: a.ID, Sort: "dates"})
	if err != nil {
		return err
	}
	for i := range bookings {
		if err := g.addBooking(ctx, src, bookings[i].Booking, a.ID); err != nil {
			return err
		}
	}
	pairings, err := src.Pairings(ctx, volunteers.PairingFilter{Arrival: a.ID})
	for i := range pairings {
		g.addPairing(&pairings[i])
	}
	return err
}

func (g *gatherer) addJourney(j *arrivals.Journey) {
	if j.Answers.Given {
		g.add("Your answers", j.Answers.Pairs()...)
	}
	var team, steps []string
	for role, m := range j.Team {
		if m.Named {
			team = append(team, core.TeamRole(role).Label(), m.Label())
		}
	}
	g.add("The people who support you", team...)
	for _, key := range arrivals.JourneyDays {
		steps = append(steps, arrivals.DayLabel(key), day(j.Days[key]))
	}
	for i := range j.Steps {
		if s := &j.Steps[i]; s.Answered() || s.Planned {
			steps = append(steps, s.Title, s.Note(j.Today))
		}
	}
	g.add("Your steps", append(steps, "Left the trust", day(j.Left))...)
	if h := j.Home; h != (core.NextHome{}) {
		g.add("Your next home", "Search", h.State.Label(), "From", day(h.From),
			"Guarantor", strings.TrimSpace(h.Guarantor.Label()+" "+g.ref.OrganisationName(h.Org)))
	}
}

func (g *gatherer) addBooking(ctx context.Context, src Source, id, guest core.ID) error {
	b, err := src.BookingDetail(ctx, id)
	if err != nil {
		return err
	}
	pay, err := payment.Read(ctx, src, &b)
	if err != nil {
		return err
	}
	for _, left := range b.Fold.GuestsLeft {
		if left.Arrival == guest { // the booking continued for those who shared it
			own := command.PlannedBed{ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}.For(&left)
			b.State, b.ArrivedOn, b.LeftOn = own.State, own.ArrivedOn, own.LeftOn
		}
	}
	movedIn, on := bookings.DaysFor(&b.Fold, guest).Arrival("Moved in")
	if b.ArrivedOn.IsZero() { // she was taken off it before she came
		on = 0
	}
	pairs := []string{
		"Area", b.Outcode, "Host", b.HostName, "Nights", bookings.Dates(b.BookingRow).String(), "Rent", b.Week.Week(), "Status", b.State.Label(),
		movedIn, day(on), "Moved out", day(b.LeftOn),
	}
	if pay.Recorded() || pay.Deposit > 0 {
		pairs = append(pairs, "Who pays", strings.Join(pay.Summary(), " "))
	}
	// The host's health is their own business, and a safety concern may be the host's, so it is reviewed with its incident.
	why := b.Fold.Reason
	toReview := why == core.ReasonSafety && slices.ContainsFunc(g.Incidents, func(x safety.Incident) bool { return x.Booking == id })
	if why != core.ReasonOther && why != core.ReasonHostUnwell && !toReview {
		pairs = append(pairs, "Why it ended", why.Label())
	}
	for _, check := range b.Fold.Checks {
		pairs = append(pairs, "Right to rent checked", day(check.On))
	}
	g.add("Booking: "+b.RoomTitle, pairs...)
	return src.WithView(ctx, func(v command.View) error { return g.readAnswers(v, &b) })
}

func (g *gatherer) addPairing(p *volunteers.PairingRow) {
	pairs := []string{"Volunteer", p.Volunteer, "Status", p.State.Label()}
	if !p.At.IsZero() {
		pairs = append(pairs, "When", p.Kind.When(p.At))
	}
	for _, c := range p.Contacts {
		pairs = append(pairs, "Contact on "+c.On.Long(), c.How.Label())
	}
	g.add("Help from a volunteer: "+p.Kind.Label(), pairs...)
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
		"You can ask your recruitment lead to correct or erase your details. " +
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
