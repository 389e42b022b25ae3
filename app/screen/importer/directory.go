package importer

import (
	"cmp"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
)

var directoryKind = kind{
	Kind: intake.Directory, title: "Import directory entries", line: "Use one row for each service, group or " +
		"event. Everyone in your system can see these entries",
	one: "directory entry", many: "directory entries", done: ui.PageDirectory, see: "View directory",
	preview: []previewColumn{
		{"Name", []string{"title"}, 1.4, ofItem(func(it directory.Item) string { return it.Name })},
		{"Category", []string{"category"}, 1, ofItem(func(it directory.Item) string { return it.Category.Label() })},
		{"When", []string{"date", "times"}, 1.4, ofItem(directory.Item.When)},
		{"Contact", nil, 1, ofItem(func(it directory.Item) string { return cmp.Or(it.Phone, it.Email, it.Website) })},
	},
}

func ofItem(text func(directory.Item) string) func(*screen, command.Command) string {
	return func(_ *screen, c command.Command) string { return text(c.(directory.Save).Item) }
}
