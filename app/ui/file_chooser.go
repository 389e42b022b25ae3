package ui

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/disk"
)

// chooser is the file and folder dialog. It reads folders in the background, because network drives can be slow. It
// writes nothing.
type chooser struct {
	canvas     fyne.Canvas
	work       *Work
	extensions []string // of the files shown; none shows all
	folders    bool     // a folder is to be chosen
	chosen     func(folder, path string)

	at     string // the current folder
	all    []fileEntry
	shown  []fileEntry
	failed bool
	latest Latest

	dialog    *xwidget.Dialog
	where     *xwidget.Text
	bookmarks *fyne.Container
	search    *xwidget.TextField
	grid      *xwidget.Grid
	empty     *xwidget.Text
}

const (
	chooserWidth float32 = 760
	chooserRows  float32 = 8.5 // visible rows; the half row hints that there are more
)

// ChooseFile shows a file dialog before a [Desk] exists. Extensions look like "csv"; without any, all files are shown.
func ChooseFile(w fyne.Window, work *Work, title string, extensions []string, chosen func(path string)) {
	c := &chooser{canvas: w.Canvas(), work: work, extensions: dotted(extensions), chosen: func(_, path string) { chosen(path) }}
	c.open(title, defaultFolder())
}

// ChooseFolder is ChooseFile for a folder to write to.
func ChooseFolder(w fyne.Window, work *Work, title string, chosen func(path string)) {
	c := &chooser{canvas: w.Canvas(), work: work, folders: true, chosen: func(_, path string) { chosen(path) }}
	c.open(title, defaultFolder())
}

// choose opens the dialog at the last used folder, and remembers the new one.
func (s *Shell) choose(title string, extensions []string, folders bool, chosen func(path string)) {
	c := &chooser{canvas: s.over.canvas(), work: s.o.Work, extensions: dotted(extensions), folders: folders}
	c.chosen = func(folder, path string) {
		s.SetSetting(SettingFolder, folder)
		chosen(path)
	}
	c.open(title, s.folder())
}

func (c *chooser) open(title, folder string) {
	c.where = xwidget.NewLine(xwidget.Strong, "")
	c.bookmarks = xwidget.Flow(look.Space8)
	c.search = xwidget.NewSearchField("Enter part of a name or a folder path")
	c.search.OnChanged = func(string) { c.filter() }
	c.search.OnSubmitted = func(string) { c.enter() }
	c.grid = xwidget.NewGrid([]xwidget.Column[fileEntry]{
		{Title: "Name", Sort: "name", Cell: func(r fileEntry) xwidget.Cell {
			return xwidget.Cell{Text: r.name, Bold: r.folder}
		}},
		{Title: "Modified", Width: 160, HideBelow: 520, Sort: "changed", Text: fileEntry.changedText},
		{Title: "Size", Width: 80, HideBelow: 420, Right: true, Sort: "size", Text: fileEntry.sizeText},
	}, xwidget.RowsOf(&c.shown))
	c.grid.Sort = "name"
	c.grid.OnSort = func(string, bool) { c.filter() }
	c.grid.OnActivated = c.activate
	c.empty = xwidget.NewText(xwidget.Muted, "")
	c.grid.Empty = c.empty
	room := xwidget.NewSurface("")
	room.Least = fyne.NewSize(200, min(44*chooserRows+40, max(160, c.canvas.Size().Height-360)))
	list := xwidget.NewPlainCard(xwidget.Stack(room, c.grid))
	line := xwidget.NewSurface("") // reserves space for the bookmarks, which load later
	line.Least = fyne.NewSize(1, 35)
	verbs := []xwidget.Verb{{Text: "Cancel", Kind: xwidget.Secondary}}
	if c.folders {
		verbs = append(verbs, xwidget.Verb{Text: "Use this folder", Kind: xwidget.Primary, Do: c.use})
	}
	c.dialog = xwidget.NewDialog(title, xwidget.VBox(12, xwidget.Stack(line, c.bookmarks), c.where, c.search, list), verbs...)
	c.dialog.MaxWidth = chooserWidth
	c.visit(folder)
	c.showBookmarks()
	c.dialog.ShowIn(c.canvas)
	c.canvas.Focus(c.search.FocusTarget())
}

// showBookmarks adds buttons for the common folders once they are known.
func (c *chooser) showBookmarks() {
	c.work.Start(func(context.Context) {
		found := bookmarks()
		c.work.Deliver(func() {
			for _, p := range found {
				b := xwidget.NewIconButton(xwidget.Secondary, p.icon, p.label, func() { c.visit(p.path) })
				b.Compact = true
				c.bookmarks.Add(b)
			}
			c.dialog.Refresh()
		})
	})
}

// visit shows another folder.
func (c *chooser) visit(folder string) {
	c.at = folder
	c.where.SetContent(folder)
	c.search.SetText("")
	Load(c.work, &c.latest, func(context.Context) ([]fileEntry, error) {
		return readFolder(folder, c.extensions, c.folders)
	}, func(all []fileEntry, err error) {
		c.all, c.failed = all, err != nil
		if c.failed {
			c.where.SetContent("Settle cannot open this folder: " + folder)
		}
		c.filter()
		c.grid.ScrollToTop()
	})
}

// filter shows the entries that match the search, in the grid's order.
func (c *chooser) filter() {
	part := strings.ToLower(strings.TrimSpace(c.search.Text()))
	c.shown = slices.DeleteFunc(slices.Clone(c.all), func(e fileEntry) bool { return !strings.Contains(strings.ToLower(e.name), part) })
	order := map[string]func(a, b fileEntry) int{"name": byName, "changed": byChanged, "size": bySize}[c.grid.Sort]
	slices.SortStableFunc(c.shown, func(a, b fileEntry) int {
		if a.folder != b.folder {
			return foldersFirst(a.folder)
		}
		if c.grid.SortDescending {
			a, b = b, a
		}
		return order(a, b)
	})
	if up := filepath.Dir(c.at); up != c.at && part == "" {
		c.shown = slices.Insert(c.shown, 0, fileEntry{name: "Go up to " + filepath.Base(up), path: up, folder: true})
	}
	switch {
	case c.path() != "":
		c.empty.SetContent("Press Enter to go to " + c.path() + ".")
	case part != "":
		c.empty.SetContent("No files or folders match “" + part + "”.")
	default:
		c.empty.SetContent("This folder has no files that you can choose.")
	}
	c.grid.Select(-1)
	c.grid.Reload()
}

// foldersFirst puts folders before files.
func foldersFirst(folder bool) int {
	if folder {
		return -1
	}
	return 1
}

func byName(a, b fileEntry) int {
	return cmp.Or(cmp.Compare(strings.ToLower(a.name), strings.ToLower(b.name)), cmp.Compare(a.name, b.name))
}

func byChanged(a, b fileEntry) int { return a.changed.Compare(b.changed) }

func bySize(a, b fileEntry) int { return cmp.Compare(a.size, b.size) }

// best returns the row that Enter selects: the first that is not the parent folder.
func (c *chooser) best() int {
	return slices.IndexFunc(c.shown, func(e fileEntry) bool { return e.path != filepath.Dir(c.at) })
}

// path returns the absolute path in the search box, or "".
func (c *chooser) path() string {
	typed := strings.Trim(strings.TrimSpace(c.search.Text()), `"`)
	if !filepath.IsAbs(typed) {
		return ""
	}
	return filepath.Clean(typed)
}

// enter opens the best match, or the path in the search box.
func (c *chooser) enter() {
	path := c.path()
	if path == "" {
		c.activate(c.best())
		return
	}
	Load(c.work, &c.latest, func(context.Context) (os.FileInfo, error) { return os.Stat(path) }, func(info os.FileInfo, err error) {
		if err == nil && disk.IsOrdinaryFile(info.Mode()) && !c.folders {
			c.finish(filepath.Dir(path), path)
			return
		}
		c.visit(path) // reports an unreadable folder
	})
}

// activate goes into a folder, or chooses a file.
func (c *chooser) activate(row int) {
	if row < 0 || row >= len(c.shown) {
		return
	}
	e := c.shown[row]
	if e.folder {
		c.visit(e.path)
		return
	}
	c.finish(c.at, e.path)
}

// use chooses the folder whose path has been typed, or else the one that is shown.
func (c *chooser) use() bool {
	if path := c.path(); path != "" {
		c.finish(path, path)
	} else if !c.failed {
		c.finish(c.at, c.at)
	}
	return false
}

func (c *chooser) finish(folder, path string) {
	c.dialog.Close()
	c.chosen(folder, path)
}

func (e fileEntry) changedText() string {
	if e.changed.IsZero() {
		return ""
	}
	return e.changed.In(time.Local).Format("2 January 2006")
}

func (e fileEntry) sizeText() string {
	if e.folder {
		return "Folder"
	}
	return formatSize(e.size)
}
