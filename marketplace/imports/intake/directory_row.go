package intake

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/spreadsheet"
)

// DirectoryColumns are the columns of a directory. Here "Organisation" is the name of a service, not a trust.
var DirectoryColumns = []Column{
	{"title", "Name", []string{
		"service name", "name of service", "organisation name", "name of organisation", "event name", "group name", "organisation",
		"organization", "service", "event", "group", "network", "provider", "landlord", "what",
	}, true},
	{"category", "Category", []string{"type", "kind", "section", "service type", "type of service", "type of support"}, false},
	{"description", "Description", []string{"details", "about", "summary", "what they do", "what they offer", "information"}, false},
	{"phone", "Phone", []string{"telephone", "tel", "tel no", "phone no", "phone number", "telephone number", "contact number", "contact phone", "mobile"}, false},
	{"email", "Email", []string{"e mail", "email address", "e mail address", "contact email"}, false},
	{"website", "Website", []string{"web", "web site", "web address", "url", "link"}, false},
	{"address", "Address", []string{"location", "venue", "where", "place"}, false},
	{"date", "Date", []string{"event date", "date of event", "date and time", "date time", "start date", "first day", "date from", "from date", "event start date"}, false},
	{"times", "Times", []string{"time", "start time", "hours", "opening hours", "opening times", "open", "when", "meets"}, false},
	{"ref", "ID", []string{"reference"}, false},
	{"trust_ods", "Trust", []string{"ods", "ods code"}, false},
	{"town", "Town", []string{"city", "town city"}, false},
	{"postcode", "Postcode", []string{"post code"}, false},
	{"contact", "Contact", []string{"contact details", "contact name", "contact person", "how to contact"}, false},
	lastDayColumn,
}

var lastDayColumn = Column{"last_day", "Last day", []string{
	"end date", "ends", "ends on", "until", "date to", "to date", "finish date", "last date", "event end date",
}, false}

func isDirectoryList(columns []Column) bool {
	return len(columns) > 1 && columns[1].Field == DirectoryColumns[1].Field
}

// directoryCells returns an item in the order of DirectoryColumns, up to its ID.
func directoryCells(it directory.Item) []string {
	return []string{it.Name, it.Category.Label(), it.Description, it.Phone, it.Email, it.Website, it.Address, it.Date.String(), it.Times, it.ID.String()}
}

// DirectoryTable returns headings and rows that [PlanDirectory] reads. Without the trust, any trust can import them.
func DirectoryTable(items []directory.Item, withTrust bool) [][]string {
	rows := make([][]string, 0, len(items)+1)
	for _, it := range slices.Concat([]directory.Item{{}}, items) {
		cells := directoryCells(it)
		if withTrust {
			cells = append(cells, cmp.Or(it.Org, wholeSystem))
		}
		rows = append(rows, append(cells, it.LastDay.String()))
	}
	for i := range rows[0] {
		rows[0][i] = DirectoryColumns[i].Label
	}
	rows[0][len(rows[0])-1] = lastDayColumn.Label
	return rows
}

// DirectoryAs returns what writes items to a file of this name: a workbook for .xlsx, otherwise CSV.
func DirectoryAs(name string, items []directory.Item) func(io.Writer) error {
	each := func(row func([]string)) {
		for _, cells := range DirectoryTable(items, false) {
			row(cells)
		}
	}
	return func(w io.Writer) error {
		if isWorkbook(name) {
			return writeWorkbook(w, each)
		}
		out := written.NewCSV(w, written.CSVForm{Mark: true})
		each(out.Text)
		return out.Close()
	}
}

type directoryReader struct {
	reader
	details directory.Details
	stored  directory.Item // zero for a new item
}

const wholeSystem = "system"

func (r *directoryReader) owner(fallback string, trust func(string) (string, bool)) string {
	org := r.text("trust_ods")
	if !strings.EqualFold(org, wholeSystem) {
		org = r.org("trust_ods", fallback, trust)
	}
	if strings.EqualFold(org, wholeSystem) {
		return ""
	}
	return org
}

// cell returns "" for what people write in place of nothing.
func (r *directoryReader) cell(field string) string {
	text := r.text(field)
	if slices.Contains([]string{"", "n a", "na", "nan", "none", "null", "tbc", "unknown"}, written.Fold(text)) && !written.SpoiltNumber(text) {
		return ""
	}
	return text
}

func (r *directoryReader) readDetails() {
	d := &r.details
	*d = directory.Details{
		Name: r.needed("title"), Description: r.cell("description"), Phone: r.localNumber(written.Telephone(r.cell("phone"))),
		Email: r.orLinkedEmail(r.cell("email")), Website: r.website(), Address: r.cell("address"), Times: r.cell("times"),
	}
	if said := r.cell("phone"); r.markup("phone").IsNumber && r.phoneWasRounded(said) {
		r.fail("phone", "The spreadsheet has rounded the phone number “%s”. Format the column as text and enter the number again.", spreadsheet.Short(said))
	}
	for _, part := range []string{r.cell("town"), r.cell("postcode")} {
		if !strings.HasSuffix(d.Address, part) {
			d.Address = strings.TrimPrefix(d.Address+", "+part, ", ")
		}
	}
	category := r.cell("category")
	if d.Category, _ = directory.ParseCategory(category); d.Category == "" && category != "" {
		r.kept = append(r.kept, "Type: "+category)
	}
	if contact := r.cell("contact"); contact != "" {
		r.kept = append(r.kept, "Contact: "+contact)
	}
	r.readDate()
}

func (r *directoryReader) readDate() {
	d, field := &r.details, "date"
	// A single column "When" has dates for events, and opening times for everything else.
	if !r.read.says(field) && (d.Category == directory.Event || d.Category == "") {
		if at, _, err := written.Moment(d.Times, written.DayFirst, r.recently()); err == nil && (d.Category != "" || showsYear(d.Times, at)) {
			field, d.Times = "times", ""
		}
	}
	switch {
	case r.cell(field) == "":
		return
	case d.Category != "" && d.Category != directory.Event:
		r.warn("Settle has ignored the date, because only events can have a date. If this is an event, change its category.")
		return
	}
	m, ok := r.moment(field, r.recently())
	if !ok {
		return
	}
	r.warnOfYear(m)
	d.Category, d.Date = directory.Event, m.date()
	if clock := m.at.Format("15:04"); m.timed && clock != "00:00" && d.Times == "" {
		if d.Times = clock; m.zone != nil {
			r.warn("Settle has ignored the time zone. Check that %s is the correct time in the UK.", clock)
		}
	}
	if r.readLastDay(); d.Past(core.DateOf(r.read.today)) {
		r.warn("This event is in the past, so it will not be shown.")
	}
}

// readLastDay takes a day without a year to be the first such day after the event starts.
func (r *directoryReader) readLastDay() {
	said := r.cell(lastDayColumn.Field)
	if said == "" {
		return
	}
	trial := r.reader // its failure must not reject the row
	if m, ok := trial.moment(lastDayColumn.Field, r.details.Date.Time()); ok {
		r.details.LastDay = m.date()
	} else {
		r.warn("Settle cannot read the last day “%s”, so it has been left out. Enter a date like 14 January 2027.", spreadsheet.Short(said))
	}
}
