package directoryscreen

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/imports/intake"
)

// showItem opens an entry beside the list.
func (s *screen) showItem(it directory.Item) {
	details := strings.TrimSpace(strings.Join(slices.Insert(it.Contacts(), 0, it.Description), "\n"))
	parts := xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Heading, it.Name), xwidget.NewText(xwidget.Body, details))
	if advice := it.Category.Advice(); advice != "" {
		parts.Add(xwidget.NewInsetText(advice))
	}
	origin := "This entry is for " + s.ownerName(it.Org) + "."
	if it.Source != "" {
		origin = "This is a national entry that comes with Settle. Source: " + it.Source
	}
	parts.Add(xwidget.NewText(xwidget.Muted, origin))
	buttons := xwidget.Flow(look.Space8, xwidget.NewButton(xwidget.Secondary, "Copy details", func() {
		fyne.CurrentApp().Clipboard().SetContent(it.Name + "\n" + details)
		s.desk.Toast("The details have been copied.", nil)
	}))
	var closeSheet func()
	action := func(label string, do func(directory.Item)) {
		buttons.Add(xwidget.NewButton(xwidget.Secondary, label, func() {
			closeSheet()
			if newest, ok := s.directory.Item(it.ID); ok {
				do(newest)
			}
		}))
	}
	switch {
	case !s.mayEdit():
	case it.Removed:
		action("Restore", func(it directory.Item) { s.setRemoved(it, false, "restored") })
	default:
		action("Edit", s.edit)
		action("Remove", func(it directory.Item) { s.setRemoved(it, true, "removed") })
	}
	parts.Add(buttons)
	closeSheet = s.desk.Sheet(it.Category.Label(), parts)
}

func (s *screen) ownerName(org string) string {
	if org == "" {
		return "all organisations"
	}
	return s.orgs.Name(org)
}

func (s *screen) setRemoved(it directory.Item, removed bool, done string) {
	it.Removed = removed
	s.desk.Act(s.directory.Save(it), "“"+it.Name+"” has been "+done+" for "+s.ownerName(s.org)+".", nil)
}

func (s *screen) eraseRemoved() {
	s.desk.Ask(ui.Question{
		Title: "Erase removed entries?", Verb: "Erase permanently", Keep: "Cancel", Destructive: true,
		Body: "Removed entries and earlier versions of entries will be erased for all organisations, on every computer. " +
			"You cannot undo this.",
	}, func() {
		s.desk.Act(directory.EraseHistory{}, "Removed entries and earlier versions have been erased.", nil)
	})
}

// Dropped imports a spreadsheet.
func (s *screen) Dropped(files []fyne.URI) {
	if !s.mayEdit() {
		s.desk.Fail(core.Errorf(core.NotAllowed, "Only a lead or a coordinator can import entries."))
	} else if len(files) > 0 {
		s.importFile(files[0].Path())
	}
}

func (s *screen) importFile(path string) {
	s.desk.Go(ui.To(ui.PageImport).Set("what", "directory").Set("org", s.route.Get("org")).Set("file", path))
}

func (s *screen) export() {
	own := s.directory.Own()
	s.desk.Save("Export your own entries", "directory-"+cmp.Or(s.org, "system")+".xlsx", func(path string) {
		ui.RunLong(s.desk, "Saving "+filepath.Base(path), func(ctx context.Context, _ func(int, int)) error {
			return savefile.Write(ctx, path, "The directory", intake.DirectoryAs(path, own))
		}, func() {
			ui.Saved(s.desk, "Saved "+plural.Count(len(own), "entry", "entries")+" to "+path+".", path)
		})
	})
}
