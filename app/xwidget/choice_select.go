package xwidget

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/desktop/fault"
	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

var (
	_ fyne.Widget      = (*Select)(nil)
	_ fyne.Focusable   = (*Select)(nil)
	_ fyne.Disableable = (*Select)(nil)
	_ fyne.Accessible  = (*Select)(nil)
	_ Input            = (*Select)(nil)
)

// Select takes one of several options from a list that opens below it. In a
// list longer than eight, what is typed searches.
type Select struct {
	control
	Options []Option
	// Selected is the index of the chosen option, -1 for none.
	Selected    int
	Placeholder string
	// OnChanged is called when another option was chosen by the user.
	OnChanged func(Option)

	invalid bool
	open    *popover
}

// NewSelect returns a select with nothing chosen.
func NewSelect(placeholder string, options []Option, changed func(Option)) *Select {
	s := &Select{Options: options, Selected: -1, Placeholder: placeholder, OnChanged: changed}
	s.extend(s)
	return s
}

// Value returns the chosen option's value, or "" for none.
func (s *Select) Value() string {
	if s.Selected < 0 || s.Selected >= len(s.Options) {
		return ""
	}
	return s.Options[s.Selected].Value
}

// SetValue chooses the option with a value, or none, without calling OnChanged.
func (s *Select) SetValue(value string) {
	s.Selected = s.indexOf(value)
	s.Refresh()
}

func (s *Select) indexOf(value string) int {
	return slices.IndexFunc(s.Options, func(o Option) bool { return o.Value == value })
}

// SetOptions replaces the options and keeps the choice if it is still there.
func (s *Select) SetOptions(options []Option) {
	value, had := s.Value(), s.Selected >= 0
	s.Options, s.Selected = options, -1
	if had {
		s.SetValue(value)
		return
	}
	s.Refresh()
}

// FocusTarget returns the select itself.
func (s *Select) FocusTarget() fyne.Focusable { return s }

// SetInvalid gives the select a red border, or removes it.
func (s *Select) SetInvalid(v bool) {
	s.invalid = v
	s.Refresh()
}

// AccessibilityLabel returns the question and what is chosen.
func (s *Select) AccessibilityLabel() string { return s.withQuestion(s.answer()) }

func (s *Select) answer() string {
	if s.Selected < 0 || s.Selected >= len(s.Options) {
		return cmp.Or(s.Placeholder, "Nothing selected")
	}
	return s.Options[s.Selected].Label
}

// AccessibilityRole says that this is a button.
func (s *Select) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleButton }

// Tapped opens the list.
func (s *Select) Tapped(ev *fyne.PointEvent) {
	defer fault.Recover()
	if SecondClick(ev) || s.disabled {
		return
	}
	focusClicked(s)
	s.show("")
}

// TypedKey opens the list.
func (s *Select) TypedKey(ev *fyne.KeyEvent) {
	defer fault.Recover()
	switch ev.Name {
	case fyne.KeySpace, fyne.KeyReturn, fyne.KeyEnter, fyne.KeyDown, fyne.KeyUp:
		s.show("")
	default:
		forwardKey(s, ev)
	}
}

// TypedRune opens the list and searches it.
func (s *Select) TypedRune(r rune) {
	defer fault.Recover()
	if unicode.IsLetter(r) || unicode.IsDigit(r) {
		s.show(string(r))
	}
}

func (s *Select) searches() bool { return len(s.Options) > optionsSeen }

func (s *Select) show(query string) {
	if s.disabled || s.open != nil || len(s.Options) == 0 {
		return
	}
	options := s.Options // another computer's change may replace them while the list is open
	list := newOptionList(options, s.Selected, func(i int) { s.choose(s.indexOf(options[i].Value)) })
	list.list.focused = true
	word := query
	list.list.typed = func(r rune) {
		// A repeated letter goes to the next option. After a slip, the rest of the word must not choose something else.
		repeated := strings.EqualFold(word, string(r))
		if word += string(r); !jump(list, word) && repeated {
			word = string(r)
			jump(list, word)
		}
	}
	list.list.space = func(at int) bool { // between the words of a name, Space does not choose
		within := word != "" && !strings.HasSuffix(word, " ") &&
			beginsWord(written.Fold(options[list.shown[at]].Label), written.Fold(word)+" ")
		if within {
			word += " "
		}
		return within
	}
	panel := Pad(look.Space4, list.root)
	var search *TextField
	if s.searches() {
		search = NewSearchField("Type to search")
		list.takeKeysFrom(search)
		search.OnChanged = list.filter
		panel = Frame(Edges{Top: Pad(look.Space8, search)}, Pad(look.Space4, list.root))
	}
	s.open = newPopover(s, panel, s.listWidth(), func() {
		s.open = nil
		focusOn(s)
	})
	list.leaveOnTab(s.open)
	list.showChosen()
	if search == nil {
		focusOn(list.list)
		if query != "" {
			jump(list, query)
		}
		return
	}
	focusOn(search.entry)
	if query != "" {
		search.entry.SetText(query)
		search.entry.CursorColumn = len([]rune(query))
	}
}

// listWidth returns the select's width, or more if options and notes need it.
func (s *Select) listWidth() float32 { return max(s.Size().Width, optionsWidth(s.Options)) }

func optionsWidth(options []Option) float32 {
	const sides, most = 14 + 8 + 40 + 2*look.Space4, 440
	label, note := font{look.TextBody, false}, font{look.TextCaption, false}
	w := float32(220)
	for _, o := range options[:min(len(options), 200)] {
		w = max(w, sides+ceil(label.advance(o.Label))+ceil(note.advance(o.Note)))
	}
	return min(w, most)
}

// jump selects the next option with a prefix. The current one stays while it matches a growing prefix.
func jump(o *optionList, word string) bool {
	if len(o.shown) == 0 || written.Fold(word) == "" {
		return false
	}
	for step := max(0, 2-len([]rune(word))); step <= len(o.shown); step++ {
		at := (max(0, o.list.current) + step) % len(o.shown)
		if strings.HasPrefix(written.Fold(o.options[o.shown[at]].Label), written.Fold(word)) {
			o.list.setCurrent(at)
			return true
		}
	}
	for at, i := range o.shown { // or else a later word, such as a family name
		if beginsWord(written.Fold(o.options[i].Label), written.Fold(word)) {
			o.list.setCurrent(at)
			return true
		}
	}
	return false
}

func (s *Select) choose(i int) {
	if s.open != nil {
		s.open.close()
	}
	if i == s.Selected || i < 0 || i >= len(s.Options) {
		return
	}
	s.Selected = i
	clearError(s)
	s.Refresh()
	if s.OnChanged != nil {
		s.OnChanged(s.Options[i])
	}
}

// CreateRenderer is called by Fyne.
func (s *Select) CreateRenderer() fyne.WidgetRenderer {
	r := &selectRenderer{s: s, frame: newInputFrame(), text: newText(look.TextBody, false), chevron: newIconImage()}
	r.objects = append(r.frame.below(), r.text, r.chevron, r.frame.border.Raster)
	r.Refresh()
	return r
}

type selectRenderer struct {
	objects
	s       *Select
	frame   *inputFrame
	text    *canvas.Text
	chevron *canvas.Image
}

func (r *selectRenderer) MinSize() fyne.Size { return fyne.NewSize(120, look.InputHeight) }

// preferredWidth fits the longest option, so that selecting does not shift the layout.
func (s *Select) preferredWidth() float32 {
	p := font{look.TextBody, false}
	w := p.advance(s.Placeholder)
	for _, o := range s.Options[:min(len(s.Options), 50)] {
		w = max(w, p.advance(o.Label))
	}
	return min(360, ceil(w)+12+44)
}

func (r *selectRenderer) Layout(size fyne.Size) {
	r.frame.layout(0, 0, size.Width, size.Height)
	r.text.Text = font{look.TextBody, false}.display(r.s.answer(), size.Width-12-40)
	setTextBounds(r.text, 12, 0, size.Width-52, size.Height)
	setBounds(r.chevron, size.Width-32, (size.Height-18)/2, 18, 18)
}

func (r *selectRenderer) Refresh() {
	s := r.s
	r.frame.paint(s.Theme(), inputState{s.focused || s.open != nil, s.hovered, s.invalid, s.disabled})
	words := s.themeColour(look.ColorText)
	switch {
	case s.disabled:
		words = s.themeColour(look.ColorDisabledText)
	case s.Selected < 0:
		words = s.themeColour(look.ColorPlaceholder)
	}
	r.text.Color = words
	drawIcon(r.chevron, look.IconChevronDown, s.themeColour(look.ColorSecondary))
	r.Layout(s.Size())
	r.text.Refresh()
	canvas.Refresh(s)
}
