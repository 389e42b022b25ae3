package importer

import (
	"cmp"
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

// kind is how the window presents one kind of import.
type kind struct {
	intake.Kind
	title     string
	line      string
	one, many string
	link      string  // from the other imports, if many would not be clear
	done      ui.Page // the page that lists the imported records
	see       string
	// preview defines the preview. Each column names its source fields.
	preview []previewColumn
}

// previewColumn is one column of the preview.
type previewColumn struct {
	title  string
	fields []string
	flex   float32
	text   func(s *screen, c command.Command) string
}

// input is an import's input: the table, its mapping, the defaults for all rows, and optionally the rooms'
// unavailable dates.
type input struct {
	table       *intake.Table
	read        *intake.Reading
	answers     intake.Answers
	unavailable *intake.Table
	listName    string // see intake.RoomOptions.Source
}

var kinds = []kind{
	{
		Kind: intake.Arrivals, title: "Import arrivals", line: "Use your recruitment spreadsheet, with one row for each person",
		one: "person", many: "people", link: "arrivals", done: ui.PageArrivals, see: "View arrivals",
		preview: []previewColumn{
			{"Name", []string{"name", "given_name", "family_name"}, 1.4, func(_ *screen, c command.Command) string {
				p := c.(imports.ImportArrival).Personal
				return strings.TrimSpace(p.Given + " " + p.Family)
			}},
			{"Arrival", []string{"arrival_local"}, 1.4, func(_ *screen, c command.Command) string {
				a := c.(imports.ImportArrival)
				if a.DayOnly {
					return a.Facts.At.Date().Long()
				}
				return a.Facts.At.Time().In(core.London).Format("2 January 2006, 15:04")
			}},
			{"Airport", []string{"arrival_airport"}, .6, func(_ *screen, c command.Command) string { return c.(imports.ImportArrival).Facts.Airport }},
			{"Profession", []string{"profession"}, 1, func(s *screen, c command.Command) string {
				g, _ := s.desk.Reference().StaffGroup(c.(imports.ImportArrival).Facts.Group)
				return g.Label
			}},
			{"Workplace", []string{"work_site_postcode", "trust_ods"}, 1.4, func(s *screen, c command.Command) string {
				f := c.(imports.ImportArrival).Facts
				if site, ok := s.desk.Reference().Workplace(f.Site); ok {
					return site.Name
				}
				return s.desk.Reference().OrganisationName(f.Org)
			}},
			{"Phone", []string{"phone"}, 1, func(_ *screen, c command.Command) string { return c.(imports.ImportArrival).Personal.Phone }},
		},
	},
	{
		Kind: intake.Rooms, title: "Import rooms", line: "Use one row for each room. Rooms within the rent cap are listed",
		one: "room", many: "rooms", done: ui.PageMyRooms, see: "View rooms",
		preview: []previewColumn{
			{"Room", []string{"title"}, 2, func(_ *screen, c command.Command) string { return c.(imports.ImportRoom).Title() }},
			{"Address", nil, 2, func(_ *screen, c command.Command) string {
				return cmp.Or(c.(imports.ImportRoom).Address, "None")
			}},
			{"Postcode", []string{"outcode"}, 1, func(_ *screen, c command.Command) string { return c.(imports.ImportRoom).Facts.Outcode }},
			{"Rent", []string{"rent_week"}, 1, rentOf},
			{"Rental area", []string{"rental_area"}, 1, func(_ *screen, c command.Command) string { return c.(imports.ImportRoom).Facts.Area }},
			{"Trust", []string{"host_org"}, 1.4, func(s *screen, c command.Command) string {
				return s.desk.Reference().OrganisationName(c.(imports.ImportRoom).Facts.HostOrg)
			}},
		},
	},
	{
		Kind: intake.Offers, title: "Import offers of help", line: "Use one row for each offer. " +
			"If the volunteers are not in Settle yet, select “hosts and volunteers” instead",
		one: "offer", many: "offers", done: ui.PageWelcome, see: "View offers",
		preview: []previewColumn{
			{"Offer", []string{"kind"}, 1, func(_ *screen, c command.Command) string {
				offer := c.(imports.ImportOffer)
				if offer.Close {
					return offer.Facts.Kind.Label() + " (to be closed)"
				}
				return offer.Facts.Kind.Label()
			}},
			{"Title", []string{"title"}, 1.4, func(_ *screen, c command.Command) string { return c.(imports.ImportOffer).Title }},
			{"Where", []string{"outcodes", "airports"}, 1, func(_ *screen, c command.Command) string {
				f := c.(imports.ImportOffer).Facts
				return strings.Join(append(append([]string{}, f.Outcodes...), f.Airports...), ", ")
			}},
			{"Maximum people", []string{"capacity"}, 1, func(_ *screen, c command.Command) string {
				return plural.Number(max(1, c.(imports.ImportOffer).Facts.Capacity))
			}},
			{"Trust", []string{"trust_ods"}, 1.4, func(s *screen, c command.Command) string {
				return s.desk.Reference().OrganisationName(c.(imports.ImportOffer).Facts.Org)
			}},
		},
	},
	peopleKind,
	staysKind,
	directoryKind,
}

func kindOf(r ui.Route) kind {
	for _, k := range kinds {
		if k.Name == r.Get("what") {
			return k
		}
	}
	return kinds[0]
}

func rentOf(_ *screen, c command.Command) string {
	if week := c.(imports.ImportRoom).Week; week > 0 {
		return week.Week()
	}
	return "To be agreed"
}
