// Package savelist is the "Save this list" action that the pages with lists share.
package savelist

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/internal/listfile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

const label = "Save this list"

// Reader reads every row of a list. It runs in the background, so it must not use anything that the page changes.
type Reader func(context.Context) (listfile.List, error)

// Button returns the action. When it is pressed, capture takes a copy of the page's filters and order.
func Button(desk ui.Desk, kind listfile.Kind, capture func() Reader) *xwidget.Button {
	return xwidget.NewButton(xwidget.Secondary, label, func() {
		read := capture()
		as := func(format string) func() bool {
			return func() bool {
				save(desk, kind, format, read)
				return true
			}
		}
		desk.Dialog(label, xwidget.NewText(xwidget.Body, "The file will contain every row that matches your search and filters. "+
			"It includes personal details, so keep it private. The access log will show that you saved it."),
			ui.Verb{Text: "Cancel", Kind: xwidget.Secondary}, ui.Verb{Text: "Save as PDF", Kind: xwidget.Secondary, Do: as("pdf")},
			ui.Verb{Text: "Save for Excel", Kind: xwidget.Primary, Do: as("xlsx")})
	})
}

func save(desk ui.Desk, kind listfile.Kind, format string, read Reader) {
	me, now := desk.Me(), desk.Now()
	name := strings.ToLower(kind.Title) + "-" + marketplace.DateOf(now).String() + "." + format
	file := deskwork.File{Title: label, Name: name, What: "The list"}
	file.Save(desk, func(ctx context.Context, path string) error {
		list, err := read(ctx)
		if err != nil {
			return err
		}
		if len(list.Rows) == 0 {
			return marketplace.Errorf(marketplace.Refused, "The list is empty, so it was not saved. Change your search or filters.")
		}
		list.Kind = kind
		return ui.WriteExport(ctx, desk, list.Export(), path, file.What, list.Writer(format, me, now))
	})
}

// Filters describes a search and what is selected beside it. A select may be nil.
func Filters(search string, selects ...*xwidget.Select) (words []string) {
	for _, s := range selects {
		if s != nil && s.Selected >= 0 {
			words = append(words, s.Options[s.Selected].Label)
		}
	}
	if search != "" {
		words = append(words, "Search: "+search)
	}
	return words
}

// Words returns both lines of a grid's cell as one text.
func Words(c xwidget.Cell) string {
	lines := []string{cmp.Or(c.Tag, c.Text), c.Warning, c.Secondary}
	if lines[0] == marketplace.StateAccepted.Label() {
		lines[0] = "To confirm" // as released: people's spreadsheets filter by it
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), " · ")
}
