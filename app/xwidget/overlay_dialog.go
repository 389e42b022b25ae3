package xwidget

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
)

// Verb is a button of a [Dialog].
type Verb struct {
	Text string
	Kind ButtonKind
	// Do runs the action and reports whether the dialog may close. Nil cancels, as Escape does.
	Do func() bool
}

var (
	_ fyne.Widget     = (*Dialog)(nil)
	_ fyne.Accessible = (*Dialog)(nil)
	_ keyHandler      = (*Dialog)(nil)
)

// Dialog is a modal with a title, content and buttons. Escape closes it, but asks first if the user has typed in a
// field. Enter triggers the Primary verb unless the focused widget handles it, and never a Destructive one.
type Dialog struct {
	modal
	Title   string
	Content fyne.CanvasObject
	Verbs   []Verb
	// MaxWidth is how wide the dialog may be.
	MaxWidth float32
	// Grows opens the dialog at the top of the window, so that it need not move up when its content gets longer.
	Grows bool

	background *Surface
	title      *Text
	echo       *Text // live text, which may be scrolled away
	heading    *heading
	cross      *Button
	scroll     *Scroll
	buttons    []*Button
	row        *fyne.Container // the buttons, which never scroll
	top        float32         // where it opened, so that it grows downwards
	openedIn   fyne.Size
	inLayout   bool     // guards against a recursive layout
	sent       []string // what had been typed when a verb last ran
}

// WideBox is a [VBox] for the content of a dialog that needs room for 2 columns.
func WideBox(gap float32) *fyne.Container { return container.New(&wideBox{vbox{gap: gap}}) }

type wideBox struct{ vbox }

// Foot is for buttons that a [Verb] cannot express. As the last object of a dialog's content, it stays in view.
func Foot(objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&footBox{vbox{gap: look.Space8}}, objects...)
}

type footBox struct{ vbox }

// splitFoot returns the content that scrolls, and its [Foot] if it has one.
func splitFoot(content fyne.CanvasObject) (body fyne.CanvasObject, foot *fyne.Container) {
	box, ok := content.(*fyne.Container)
	if !ok || len(box.Objects) == 0 {
		return content, nil
	}
	last := len(box.Objects) - 1
	if foot, ok = box.Objects[last].(*fyne.Container); ok {
		if _, isFoot := foot.Layout.(*footBox); isFoot {
			return container.New(box.Layout, box.Objects[:last]...), foot
		}
	}
	return content, nil
}

// NewDialog returns a hidden dialog. It sorts the verbs so that the most important is rightmost.
func NewDialog(title string, content fyne.CanvasObject, verbs ...Verb) *Dialog {
	d := &Dialog{Title: title, Content: content, MaxWidth: 560}
	if box, ok := content.(*fyne.Container); ok {
		if _, wide := box.Layout.(*wideBox); wide {
			d.MaxWidth = 1040
		}
	}
	d.Verbs = slices.Clone(verbs)
	slices.SortStableFunc(d.Verbs, func(a, b Verb) int { return weight(a.Kind) - weight(b.Kind) })
	d.background = newPanel(look.CardRadius)
	d.title = NewText(Heading, title)
	d.heading = newHeading(d.title)
	d.cross = NewGlyphButton(look.IconClose, "Close", d.cancel)
	body, foot := splitFoot(content)
	d.scroll = NewScroll(container.New(&heightWatcher{d: d}, Pad(ringWidth, body)))
	d.row = cmp.Or(foot, container.New(&verbRow{}))
	for _, v := range d.Verbs {
		b := NewButton(v.Kind, v.Text, func() { d.do(v) })
		d.buttons = append(d.buttons, b)
		d.row.Add(b)
	}
	d.echo = NewText(Strong, "")
	d.echo.MaxLines = 2
	d.echoLiveText(content)
	d.extend(d)
	return d
}

// NewQuestion returns a dialog with a paragraph, a confirm button and a cancel button.
func NewQuestion(title, body string, kind ButtonKind, verb, keep string, yes func()) *Dialog {
	return NewDialog(title, NewText(Body, body),
		Verb{Text: keep, Kind: Secondary},
		Verb{Text: verb, Kind: kind, Do: func() bool {
			if yes != nil {
				yes()
			}
			return true
		}})
}

func weight(k ButtonKind) int {
	switch k {
	case Primary:
		return 2
	case Destructive:
		return 1
	}
	return 0
}

// ShowIn shows the dialog and focuses its first input, or else the default verb.
func (d *Dialog) ShowIn(c fyne.Canvas) {
	d.put(c)
	c.FocusNext()
	d.heading.openAtTop(c, d.scroll)
	focused, ok := c.Focused().(*Button)
	if !ok || !slices.Contains(append(d.buttons, d.cross), focused) {
		return
	}
	if i := d.defaultVerb(); i >= 0 {
		c.Focus(d.buttons[i])
	} else if focused.Kind == Destructive {
		c.Focus(d.cross)
	}
}

// defaultVerb returns the index of the verb that Enter triggers, or -1.
func (d *Dialog) defaultVerb() int {
	return slices.IndexFunc(d.Verbs, func(v Verb) bool { return v.Kind == Primary })
}

func (d *Dialog) do(v Verb) {
	if !d.IsOpen() {
		return
	}
	if v.Do == nil {
		d.cancel()
		return
	}
	if d.sent = typedIn(d.Content); v.Do() {
		d.closeAlone() // the action may have opened another dialog
	}
}

func (d *Dialog) cancel() { d.closeUnlessTyped(d.Content) }

func (d *Dialog) handleKey(ev *fyne.KeyEvent) {
	switch {
	case ev.Name == fyne.KeyEscape:
		d.cancel()
	case isEnter(ev):
		if i := d.defaultVerb(); i >= 0 && !d.buttons[i].Disabled() {
			d.do(d.Verbs[i])
		}
	default:
		ScrollByKey(d, ev)
	}
}

// AccessibilityLabel returns the title.
func (d *Dialog) AccessibilityLabel() string { return d.Title }

// AccessibilityRole says that this holds other things.
func (d *Dialog) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleContainer }

// CreateRenderer is called by Fyne.
func (d *Dialog) CreateRenderer() fyne.WidgetRenderer {
	r := &dialogRenderer{d: d, scrim: newScrim()}
	r.objects = objects{r.scrim, d.background, d.heading, d.scroll, d.echo, d.row, d.cross}
	r.Refresh()
	return r
}

type dialogRenderer struct {
	objects
	d     *Dialog
	scrim *canvas.Rectangle
}

func (r *dialogRenderer) MinSize() fyne.Size { return fyne.Size{} }

func (r *dialogRenderer) Layout(size fyne.Size) {
	d := r.d
	d.inLayout = true
	defer func() { d.inLayout = false }()
	const side = look.Space24
	edge, gap, widest := look.Space24, look.Space16, d.MaxWidth
	if size.Height < lowWindow {
		edge, gap, widest = look.Space8, 0, max(widest, 720)
	}
	r.scrim.Resize(size)
	w := min(widest, size.Width-2*look.Space16)
	inner := w - 2*side
	cross := d.cross.MinSize()
	title := max(cross.Height, HeightFor(d.title, inner-cross.Width-look.Space8))
	verbs := float32(0)
	if len(d.row.Objects) > 0 {
		verbs = edge + HeightFor(d.row, inner)
	}
	fixed := edge + title + gap + verbs + edge
	content := HeightFor(d.scroll.content, inner+2*ringWidth)
	d.echo.Hidden = d.echo.Content == "" || size.Height >= lowWindow || content <= size.Height-2*edge-fixed
	echo := heightOf(d.echo, inner)
	fixed += echo
	content = max(look.Space24, min(content, size.Height-2*edge-fixed))
	h := fixed + content

	if d.openedIn != size {
		d.openedIn, d.top = size, (size.Height-h)*2/5
	}
	if d.Grows {
		d.top = edge
	}
	x, y := (size.Width-w)/2, max(look.Space8, min(d.top, size.Height-h-edge))
	setBounds(d.background, x, y, w, h)
	at := y + edge
	setBounds(d.heading, x+side, at, inner-cross.Width-look.Space8, title)
	setBounds(d.cross, x+w-side-cross.Width+look.Space8, at-2, cross.Width, cross.Height)
	at += title + gap
	setBounds(d.scroll, x+side-ringWidth, at, inner+2*ringWidth, content)
	setBounds(d.echo, x+side, at+content+edge/2, inner, echo)
	setBounds(d.row, x+side, at+content+echo+edge, inner, verbs-edge)
}

func (r *dialogRenderer) Refresh() {
	d := r.d
	d.title.SetContent(d.Title)
	paint(r.scrim, look.Colour(d.Theme(), look.ColorScrim), nil, 0)
	r.Layout(d.Size())
	for _, o := range r.objects[1:] {
		o.Refresh()
	}
}

// heightWatcher wraps a dialog's content. It lays the dialog out again when the content's height changes, as when a field
// shows an error.
type heightWatcher struct {
	d      *Dialog
	height float32
}

// MinSize asks for no width. Fyne would widen the content to it and the dialog would narrow it again, without end.
func (*heightWatcher) MinSize(objs []fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(0, objs[0].MinSize().Height)
}

func (*heightWatcher) heightFor(objs []fyne.CanvasObject, width float32) float32 {
	return HeightFor(objs[0], width)
}

func (l *heightWatcher) Layout(objs []fyne.CanvasObject, size fyne.Size) {
	setBounds(objs[0], 0, 0, size.Width, size.Height)
	height := HeightFor(objs[0], size.Width)
	if height == l.height {
		return
	}
	l.height = height
	if !l.d.inLayout && l.d.IsOpen() {
		l.d.Refresh()
	}
}
