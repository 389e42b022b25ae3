package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

// Command is something that can be done from the [CommandPalette].
type Command struct {
	Title string
	// Hint says what kind of thing it is or where it leads: "Go to", "Recent".
	Hint string
	// Words are extra search terms.
	Words string
	// Keys are the keys that do the same, such as "Ctrl+F".
	Keys string
	Icon look.Icon
	Run  func()
}

var (
	_ fyne.Widget     = (*CommandPalette)(nil)
	_ fyne.Tappable   = (*CommandPalette)(nil)
	_ fyne.Accessible = (*CommandPalette)(nil)
	_ keyHandler      = (*CommandPalette)(nil)
)

// CommandPalette searches commands as the user types. The arrow keys select, Enter runs, Escape or a click outside
// closes.
type CommandPalette struct {
	modal
	Commands []Command
	// OnSearch receives the query. The owner must answer with [CommandPalette.SetFound].
	OnSearch func(query string)
	// Suggest, if set, returns commands that suit a query, the best first. They follow those that match by title.
	Suggest func(query string) []Command
	// OnHelp, if set, is offered when nothing matches.
	OnHelp func()

	fixed      int  // how many commands do not come from SetFound
	waiting    bool // for SetFound
	chosen     bool // Enter was pressed on a suggestion while waiting, so a person may yet come first
	named      int  // how many of shown match by title
	shown      []Command
	background *Surface
	search     *TextField
	list       *listView
	flush      fyne.CanvasObject
	none       *Text
}

// NewCommandPalette returns a hidden palette. Commands keep their order until something is typed.
func NewCommandPalette(placeholder string, commands []Command) *CommandPalette {
	p := &CommandPalette{Commands: commands, fixed: len(commands), shown: commands, named: len(commands)}
	p.background = newPanel(look.CardRadius)
	p.search = NewSearchField(placeholder)
	p.search.OnChanged = p.searched
	p.search.entry.onKey = func(ev *fyne.KeyEvent) bool {
		switch ev.Name {
		case fyne.KeySpace, fyne.KeyHome, fyne.KeyEnd:
			return false
		}
		return p.list.move(ev)
	}
	p.list = newListView(func() int { return len(p.shown) }, func(l *listView) listRow { return newCommandRow(l, p) })
	p.list.activate = p.run
	p.list.current, p.list.focused = min(0, len(p.shown)-1), true
	p.flush = p.list.flush()
	p.none = NewText(Muted, "")
	p.none.Align = fyne.TextAlignCenter
	p.extend(p)
	return p
}

// ShowIn shows the palette and focuses its search box.
func (p *CommandPalette) ShowIn(c fyne.Canvas) {
	p.put(c)
	c.Focus(p.search.entry)
}

func (p *CommandPalette) searched(query string) {
	p.waiting, p.chosen = p.OnSearch != nil, false
	p.filter(query)
	if p.OnSearch != nil {
		p.OnSearch(query)
	}
}

// SetFound replaces the owner's search results and keeps the selection.
func (p *CommandPalette) SetFound(found []Command) {
	p.waiting = false
	if len(found) > 0 || len(p.Commands) > p.fixed || len(p.shown) == 0 {
		at := p.list.current
		p.Commands = append(p.Commands[:p.fixed:p.fixed], found...)
		p.filter(p.search.Text())
		p.list.current = min(max(at, 0), len(p.shown)-1)
		p.Refresh()
	}
	if p.chosen && p.IsOpen() {
		p.run(0)
	}
}

func (p *CommandPalette) filter(query string) {
	named, others := ranked(p.Commands, query)
	p.shown, p.named = named, len(named)
	if p.Suggest != nil && strings.TrimSpace(query) != "" {
		suggested := slices.DeleteFunc(p.Suggest(query), among(named))
		p.shown = append(p.shown, suggested...)
		others = slices.DeleteFunc(others, among(suggested))
	}
	p.shown = append(p.shown, others...)
	p.none.Content = "No results for “" + query + "”."
	if len(p.shown) == 0 && !p.waiting && p.OnHelp != nil {
		p.shown = []Command{{Title: "No results. Open Help, or try other words", Keys: "F1", Icon: look.IconHelp, Run: p.OnHelp}}
	}
	p.list.current = min(0, len(p.shown)-1)
	p.list.ScrollToTop()
	p.Refresh()
}

// among returns a test for whether a command is already in a list.
func among(listed []Command) func(Command) bool {
	return func(c Command) bool {
		return slices.ContainsFunc(listed, func(other Command) bool { return other.Title == c.Title && other.Hint == c.Hint })
	}
}

func (p *CommandPalette) run(i int) {
	if i < 0 || i >= len(p.shown) {
		return
	}
	p.chosen = p.waiting && p.named == 0 && i == 0
	if p.chosen {
		return
	}
	c := p.shown[i]
	p.Close()
	if c.Run != nil {
		c.Run()
	}
}

// Tapped closes the palette when the click was outside it.
func (p *CommandPalette) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) {
		return
	}
	at, size := p.background.Position(), p.background.Size()
	if ev.Position.X < at.X || ev.Position.Y < at.Y || ev.Position.X > at.X+size.Width || ev.Position.Y > at.Y+size.Height {
		p.Close()
	}
}

func (p *CommandPalette) handleKey(ev *fyne.KeyEvent) {
	if ev.Name == fyne.KeyEscape {
		p.Close()
		return
	}
	p.list.move(ev)
}

// AccessibilityLabel names the palette and its current command.
func (p *CommandPalette) AccessibilityLabel() string {
	if i := p.list.current; i >= 0 && i < len(p.shown) {
		return "Commands: " + p.shown[i].Title
	}
	return "Commands"
}

// AccessibilityRole says that this holds other things.
func (p *CommandPalette) AccessibilityRole() fyne.AccessibleRole {
	return fyne.AccessibleRoleContainer
}

// CreateRenderer is called by Fyne.
func (p *CommandPalette) CreateRenderer() fyne.WidgetRenderer {
	r := &paletteRenderer{p: p, scrim: newScrim()}
	r.objects = objects{r.scrim, p.background, p.search, p.flush, p.none}
	r.Refresh()
	return r
}

const (
	paletteWidth float32 = 600
	paletteRows  int     = 9
)

type paletteRenderer struct {
	objects
	p     *CommandPalette
	scrim *canvas.Rectangle
}

func (r *paletteRenderer) MinSize() fyne.Size { return fyne.Size{} }

func (r *paletteRenderer) Layout(size fyne.Size) {
	p := r.p
	const side = look.Space16
	r.scrim.Resize(size)
	w := min(paletteWidth, size.Width-2*look.Space16)
	y := max(look.Space16, size.Height/8)
	head := side + look.InputHeight + look.Space8
	rows := float32(min(paletteRows, max(1, len(p.shown)))) * commandHeight
	rows = max(commandHeight, min(rows, size.Height-y-head-look.Space8-look.Space16))
	x := (size.Width - w) / 2
	setBounds(p.background, x, y, w, head+rows+look.Space8)
	setBounds(p.search, x+side, y+side, w-2*side, look.InputHeight)
	setBounds(p.flush, x+look.Space8, y+head, w-look.Space16, rows)
	setBounds(p.none, x+side, y+head+12, w-2*side, rows-12)
}

func (r *paletteRenderer) Refresh() {
	p := r.p
	paint(r.scrim, look.Colour(p.Theme(), look.ColorScrim), nil, 0)
	p.none.Hidden = len(p.shown) > 0 || p.waiting
	p.flush.(*fyne.Container).Hidden = len(p.shown) == 0 // or Tab would stop on nothing
	p.flush.Refresh()
	r.Layout(p.Size())
	p.background.Refresh()
	p.search.Refresh()
	p.list.Refresh()
	p.none.Refresh()
}
