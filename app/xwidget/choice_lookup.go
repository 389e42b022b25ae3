package xwidget

import (
	"slices"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
)

var (
	_ fyne.Widget      = (*Lookup)(nil)
	_ fyne.Focusable   = (*Lookup)(nil)
	_ fyne.Disableable = (*Lookup)(nil)
	_ fyne.Accessible  = (*Lookup)(nil)
	_ Input            = (*Lookup)(nil)
)

// Lookup is an autocomplete field, for more options than a list can show. Delete clears it.
type Lookup struct {
	control
	// Chosen is the selected option. An empty Value means none.
	Chosen      Option
	Placeholder string
	// Hint is shown for an empty query without suggestions, None for a query without matches.
	Hint, None string
	// Suggest returns the matches for a query, best first. It must answer from memory. It receives "" when the field
	// opens.
	Suggest func(typed string) []Option
	// OnChosen is called when another option was chosen by the user, and with none when the field was emptied.
	OnChosen func(Option)

	invalid   bool
	open      *popover
	list      *optionList
	notice    *Text
	noticeRow fyne.CanvasObject
}

// NewLookup returns an empty field.
func NewLookup(placeholder string, suggest func(string) []Option, chosen func(Option)) *Lookup {
	l := &Lookup{Placeholder: placeholder, Suggest: suggest, OnChosen: chosen, None: "No results found."}
	l.extend(l)
	return l
}

// SetChosen puts an option into the field, or with the zero option empties it,
// without calling OnChosen.
func (l *Lookup) SetChosen(o Option) {
	l.Chosen = o
	l.Refresh()
}

// FocusTarget returns the field itself.
func (l *Lookup) FocusTarget() fyne.Focusable { return l }

// SetInvalid gives the field a red border, or removes it.
func (l *Lookup) SetInvalid(v bool) {
	l.invalid = v
	l.Refresh()
}

// AccessibilityLabel returns the question and what is chosen.
func (l *Lookup) AccessibilityLabel() string { return l.withQuestion(l.answer()) }

func (l *Lookup) answer() string {
	if l.Chosen.Value == "" {
		return l.Placeholder
	}
	return l.Chosen.Label
}

// AccessibilityRole says that this is a button.
func (l *Lookup) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// Tapped opens the field for typing, or at the cross empties it.
func (l *Lookup) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || l.disabled {
		return
	}
	focusClicked(l)
	if l.Chosen.Value != "" && ev != nil && ev.Position.X > l.Size().Width-look.InputHeight {
		l.choose(Option{})
		return
	}
	l.show("")
}

// TypedKey opens the field, or empties it with Delete.
func (l *Lookup) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch ev.Name {
	case fyne.KeySpace, fyne.KeyReturn, fyne.KeyEnter, fyne.KeyDown, fyne.KeyUp:
		l.show("")
	case fyne.KeyDelete, fyne.KeyBackspace:
		l.choose(Option{})
	default:
		forwardKey(l, ev)
	}
}

// TypedRune opens the field with what is typed.
func (l *Lookup) TypedRune(r rune) {
	defer fault.Recover()
	if unicode.IsLetter(r) || unicode.IsDigit(r) {
		l.show(string(r))
	}
}

// show opens a text field over this one, with the suggestions below.
func (l *Lookup) show(typed string) {
	if l.disabled || l.open != nil || l.Suggest == nil {
		return
	}
	l.list = newOptionList(nil, -1, func(i int) {
		o := l.list.options[i]
		l.open.close()
		l.choose(o)
	})
	l.list.list.focused = true
	l.notice = NewText(Muted, "")
	l.noticeRow = Pad(look.Space8, l.notice)
	search := NewSearchField(l.Placeholder)
	search.MaxLength = 100
	l.list.takeKeysFrom(search)
	search.OnChanged = l.suggest
	panel := Frame(Edges{Top: Pad(look.Space8, search)}, Pad(look.Space4, VBox(0, l.list.root, l.noticeRow)))
	l.open = newPopover(l, panel, max(l.Size().Width, 320)+2*look.Space8, func() {
		l.open = nil
		focusOn(l)
	})
	l.list.leaveOnTab(l.open)
	l.open.over = look.Space8
	l.suggest(typed)
	focusOn(search.entry)
	search.SetText(typed)
}

// suggest shows the matches and selects the best.
func (l *Lookup) suggest(typed string) {
	if l.open == nil {
		return
	}
	options := l.Suggest(typed)
	o := l.list
	o.options, o.shown = options, matching(options, "")
	o.chosen = slices.IndexFunc(options, func(option Option) bool { return option.Value == l.Chosen.Value })
	o.root.Hidden = len(options) == 0
	l.notice.Content = l.None
	if typed == "" {
		l.notice.Content = l.Hint
	}
	if len(options) > 0 || l.notice.Content == "" {
		l.noticeRow.Hide()
	} else {
		l.noticeRow.Show()
	}
	o.list.current = min(0, len(options)-1)
	if typed == "" && l.Chosen.Value != "" { // Tab must not replace a choice that was only looked at
		o.list.current = o.chosen
	}
	o.list.ScrollToTop()
	l.open.Refresh()
	o.list.Refresh()
	l.notice.Refresh()
}

func (l *Lookup) choose(o Option) {
	if o == l.Chosen {
		return
	}
	l.Chosen = o
	clearError(l)
	l.Refresh()
	if l.OnChosen != nil {
		l.OnChosen(o)
	}
}

// CreateRenderer is called by Fyne.
func (l *Lookup) CreateRenderer() fyne.WidgetRenderer {
	r := &lookupRenderer{l: l, frame: newInputFrame(), text: newText(look.TextBody, false), glyph: newIconImage(), cross: newIconImage()}
	r.objects = append(r.frame.below(), r.text, r.glyph, r.cross, r.frame.border.Raster)
	r.Refresh()
	return r
}

type lookupRenderer struct {
	objects
	l            *Lookup
	frame        *inputFrame
	text         *canvas.Text
	glyph, cross *canvas.Image
}

func (r *lookupRenderer) MinSize() fyne.Size { return fyne.NewSize(120, look.InputHeight) }

func (l *Lookup) preferredWidth() float32 { return 280 }

func (r *lookupRenderer) Layout(size fyne.Size) {
	r.frame.layout(0, 0, size.Width, size.Height)
	room := size.Width - 38 - 36
	r.text.Text = font{look.TextBody, false}.display(r.l.answer(), room)
	setBounds(r.glyph, 11, (size.Height-18)/2, 18, 18)
	setTextBounds(r.text, 38, 0, room, size.Height)
	setBounds(r.cross, size.Width-28, (size.Height-16)/2, 16, 16)
}

func (r *lookupRenderer) Refresh() {
	l := r.l
	r.frame.paint(l.Theme(), inputState{l.focused || l.open != nil, l.hovered, l.invalid, l.disabled})
	words, cross := l.themeColour(look.ColorText), look.IconClose
	if l.Chosen.Value == "" {
		words, cross = l.themeColour(look.ColorPlaceholder), look.Icon{}
	}
	if l.disabled {
		words, cross = l.themeColour(look.ColorDisabledText), look.Icon{}
	}
	r.text.Color = words
	drawIcon(r.glyph, look.IconFind, l.themeColour(look.ColorSecondary))
	drawIcon(r.cross, cross, l.themeColour(look.ColorSecondary))
	r.Layout(l.Size())
	r.text.Refresh()
	canvas.Refresh(l)
}
