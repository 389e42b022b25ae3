package directory

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// MaxDescription is the length of the longest description, in characters.
const MaxDescription = 1000

// maxEventDays is how long after its first day an event can end.
const maxEventDays = 366

// Details is the part of an item that people edit. Every member can read it.
type Details struct {
	Category Category
	Date     core.Date // of an event

	Name, Phone, Email, Website, Address, Times, Description string

	LastDay core.Date // of an event that lasts several days
}

// Item is what screens call an entry of the directory.
type Item struct {
	ID core.ID
	Details
	Removed bool
	Org     string // who listed or last changed it; empty for the whole system and for national items
	Source  string // of a national item that nobody has changed; otherwise empty
}

// Past reports whether it is an event that is over.
func (d Details) Past(today core.Date) bool {
	return !d.Date.IsZero() && max(d.Date, d.LastDay) < today
}

// When returns the date and times, as far as there are any.
func (d Details) When() string {
	if d.Date.IsZero() {
		return d.Times
	}
	const layout = "Monday 2 January 2006"
	days := d.Date.Time().Format(layout)
	if d.LastDay > d.Date {
		days += " to " + d.LastDay.Time().Format(layout)
	}
	return strings.TrimSuffix(days+", "+d.Times, ", ")
}

// Contacts returns when, where and how to reach it, a line each.
func (d Details) Contacts() (lines []string) {
	for _, l := range [][2]string{
		{"When: ", d.When()},
		{"Where: ", d.Address},
		{"Phone: ", d.Phone},
		{"Email: ", d.Email},
		{"Website: ", d.Website},
	} {
		if l[1] != "" {
			lines = append(lines, l[0]+l[1])
		}
	}
	return lines
}

type textField struct {
	name  string
	value *string
	limit int
}

// texts lists the texts in the order of [core.DirectorySet].
func (d *Details) texts() []textField {
	const short, long = core.MaxName, core.MaxLine
	return []textField{
		{"name", &d.Name, short},
		{"phone", &d.Phone, short},
		{"email", &d.Email, short},
		{"website", &d.Website, long},
		{"address", &d.Address, long},
		{"times", &d.Times, long},
		{"description", &d.Description, MaxDescription},
	}
}

// tidied leaves line breaks only in the description, and no last day for an event of one day.
func (d Details) tidied() Details {
	if d.LastDay == d.Date {
		d.LastDay = 0
	}
	for _, f := range d.texts() {
		var lines []string
		for line := range strings.Lines(strings.ToValidUTF8(*f.value, "\ufffd")) {
			words := strings.FieldsFunc(line, func(r rune) bool {
				return unicode.In(r, unicode.White_Space, unicode.Cc, unicode.Bidi_Control)
			})
			if len(words) > 0 {
				lines = append(lines, strings.Join(words, " "))
			}
		}
		separator := " "
		if f.value == &d.Description {
			separator = "\n"
		}
		*f.value = strings.Join(lines, separator)
	}
	return d
}

func invalid(field, format string, args ...any) error {
	return core.Errorf(core.Invalid, format, args...).On(field)
}

func (d Details) validate() error {
	for _, f := range d.texts() {
		if utf8.RuneCountInString(*f.value) > f.limit {
			return invalid(f.name, "The %s must be %d characters or fewer.", f.name, f.limit)
		}
	}
	switch {
	case written.Fold(d.Name) == "":
		return invalid("name", "Enter a name.")
	case !slices.Contains(Categories(), d.Category):
		return invalid("category", "Select a category.")
	case d.Category == Event && !d.Date.Valid():
		return invalid("date", "Enter the date of the event. For a group that meets regularly, use another category.")
	case d.Category != Event && (!d.Date.IsZero() || !d.LastDay.IsZero()):
		return invalid("date", "Only an event can have a date. Remove the date or change the category.")
	case !d.LastDay.IsZero() && !d.endsInTime():
		return invalid("last_day", "The last day must be after the first day (%s), and within a year of it.", d.Date.Long())
	case d.Phone != "" && (!strings.ContainsFunc(d.Phone, unicode.IsDigit) || written.SpoiltNumber(d.Phone)):
		return invalid("phone", "Enter a phone number like 01632 960 001, or leave it empty.")
	case d.Email != "" && !strings.Contains(strings.Trim(d.Email, "@"), "@"):
		return invalid("email", "Enter an email address like name@example.org, or leave it empty.")
	}
	return nil
}

func (d Details) endsInTime() bool { return d.LastDay > d.Date && d.LastDay <= d.Date+maxEventDays }

func (it Item) draft(org string) core.Draft {
	it.Email = members.BareEmail(it.Email)
	var lines []string
	for _, f := range it.texts() {
		lines = append(lines, *f.value)
	}
	text := map[core.Field]string{core.FieldDescription: strings.Join(lines, "\n")}
	if !it.LastDay.IsZero() {
		text[core.FieldLastDay] = it.LastDay.String()
	}
	return core.Draft{
		Fact:    &core.DirectorySet{Org: org, Item: it.ID, Category: string(it.Category), Date: it.Date, Removed: it.Removed},
		Private: core.Private{Text: text},
	}
}

// itemOf bounds and tidies the text again, because another computer wrote it.
func itemOf(f *core.DirectorySet, s command.Statement) Item {
	d := Details{Category: Category(f.Category), Date: f.Date}
	if last, err := time.Parse(time.DateOnly, s.LastDay); err == nil {
		if d.LastDay = core.NewDate(last.Date()); !d.endsInTime() {
			d.LastDay = 0
		}
	}
	fields := d.texts()
	for i, line := range strings.SplitN(s.Text, "\n", len(fields)) {
		letters := []rune(line)
		*fields[i].value = string(letters[:min(len(letters), fields[i].limit)])
	}
	return Item{ID: f.Item, Details: d.tidied(), Removed: f.Removed, Org: f.Org}
}
