package importer

import (
	"strings"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

var staysKind = kind{
	Kind: intake.Stays, title: "Import stays", line: "Use one row for each stay, with the guest, host, dates and rent",
	one: "stay", many: "stays", done: ui.PageNights, see: "View nights",
	preview: []previewColumn{
		{"Guest", []string{"name", "given_name", "family_name"}, 1.3, ofStay(func(c imports.ImportStay) string {
			var names []string
			for _, g := range c.Guests {
				names = append(names, strings.TrimSpace(g.Given+" "+g.Family))
			}
			return strings.Join(names, " & ")
		})},
		{"Host or room", nil, 1.3, ofStay(func(c imports.ImportStay) string { return c.Place })},
		{"First night", []string{"from"}, 1.2, ofStay(func(c imports.ImportStay) string { return c.Stay.Nights.From.Long() })},
		{"Leaving date", nil, 1.2, ofStay(func(c imports.ImportStay) string { return c.Stay.Nights.To.Long() })},
		{"Nights", nil, .5, ofStay(func(c imports.ImportStay) string { return plural.Number(c.Stay.Nights.Nights()) })},
		{"Rent", []string{"rent_week", "rent_total"}, 1, ofStay(func(c imports.ImportStay) string {
			if c.Stay.Nights.Nights() == 0 {
				return "To be cancelled"
			}
			if c.Stay.Total > 0 {
				return c.Stay.Total.String() + " in total"
			}
			return c.Stay.Week.Week()
		})},
	},
}

func ofStay(text func(imports.ImportStay) string) func(*screen, command.Command) string {
	return func(_ *screen, c command.Command) string { return text(c.(imports.ImportStay)) }
}
