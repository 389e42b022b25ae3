package xwidget

import (
	"cmp"
	"image"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/look"
)

// Describe returns what a canvas shows, for screen readers. The window is named after its page.
func Describe(c fyne.Canvas) *access.Node {
	keepFocus() // or it would move just after this description
	d, whole := newDescriber(c)
	root := &access.Node{Role: access.Window, Bounds: whole.clip, Children: d.nodes(c.Content(), whole)}
	root.Name = cmp.Or(d.title, "Settle")
	top := root
	for _, overlay := range c.Overlays().List() {
		for _, n := range top.Children {
			n.States |= access.Covered
		}
		// Each layer lies in the dialog below, or readers would repeat that dialog whenever a list closes.
		layer := d.nodes(overlay, whole)
		top.Children = append(top.Children, layer...)
		if len(layer) == 1 && layer[0].Role == access.Dialog {
			top = layer[0]
		}
	}
	return root
}

// describer turns widgets into nodes.
type describer struct {
	canvas  fyne.Canvas
	focused any
	title   string
	search  *access.Node      // the focused field, if its arrow keys may work a list
	skip    fyne.CanvasObject // repeats the row under the pointer
	allRows bool              // also those that are scrolled away

	captions map[*access.Node]bool
}

// surroundings are what a widget inherits from those around it.
type surroundings struct {
	at    fyne.Position
	clip  image.Rectangle
	field *Field
	card  bool
}

func newDescriber(c fyne.Canvas) (*describer, surroundings) {
	d := &describer{canvas: c, focused: c.Focused(), captions: map[*access.Node]bool{}}
	return d, surroundings{clip: d.pixels(fyne.Position{}, c.Size())}
}

func (d *describer) pixels(at fyne.Position, size fyne.Size) image.Rectangle {
	return image.Rectangle{
		Min: image.Pt(d.canvas.PixelCoordinateForPosition(at)),
		Max: image.Pt(d.canvas.PixelCoordinateForPosition(at.Add(size))),
	}
}

// place sets n's bounds, given its offset from the widget.
func (d *describer) place(n *access.Node, in surroundings, at fyne.Position, size fyne.Size) *access.Node {
	if n.Bounds = d.pixels(in.at.Add(at), size); n.Bounds.Overlaps(in.clip) {
		n.Bounds = n.Bounds.Intersect(in.clip)
	} else {
		n.States |= access.Offscreen
	}
	return n
}

// node starts the node for a whole widget.
func (d *describer) node(o fyne.CanvasObject, in surroundings, role access.Role, name string) *access.Node {
	return d.place(&access.Node{Key: keyOf(o), Role: role, Name: name}, in, fyne.Position{}, o.Size())
}

// words describes text. Its content is its key, so that a page that is rebuilt does not repeat its news.
func (d *describer) words(o fyne.CanvasObject, in surroundings, role access.Role, text string) []*access.Node {
	if text == "" {
		return nil
	}
	n := d.node(o, in, role, text)
	n.Key = text
	return []*access.Node{n}
}

func (d *describer) parts(in surroundings, parts ...fyne.CanvasObject) (all []*access.Node) {
	for _, part := range parts {
		all = append(all, d.nodes(part, in)...)
	}
	return all
}

// nodes describes o and everything in it. Layout leaves no trace.
func (d *describer) nodes(o fyne.CanvasObject, in surroundings) []*access.Node {
	if o == nil || !o.Visible() || o == d.skip {
		return nil
	}
	in.at = in.at.Add(o.Position())
	switch v := o.(type) {
	case *fyne.Container: // its label is "Container"
		all := d.parts(in, v.Objects...)
		if _, isRow := v.Layout.(*row); isRow && in.field == nil && !d.allRows {
			explainButtons(all)
		}
		if in.card && in.field == nil && !d.allRows { // from the inside out, so that no row gets its neighbour's text
			d.explainCard(all)
		}
		if a, ok := v.Layout.(*announced); ok && a.news != "" {
			withNews(all, a.news)
		}
		return all
	case *Scroll:
		in.clip = in.clip.Intersect(d.pixels(in.at, v.Size()))
		return d.nodes(v.content, in)
	case *Dialog:
		all := d.parts(in, partsOf(v)...)
		for _, n := range all { // typing may have interrupted the news of a total
			if i := v.defaultVerb(); i >= 0 && n.Key == v.buttons[i] && !d.allRows {
				n.Hint = v.echo.Content
			}
		}
		return d.dialog(v.background, in, v.Title, all)
	case *Sheet:
		return d.dialog(v.background, in, v.Title, d.parts(in, partsOf(v)...))
	case *CommandPalette:
		return d.dialog(v.background, in, "Search Settle", d.parts(in, v.search, v.flush, v.none))
	case *photoView:
		return d.dialog(v.background, in, "Photos", withNews(d.parts(in, partsOf(v)...), v.AccessibilityLabel()))
	case *Toasts:
		all := d.parts(in, v.pinned...)
		for _, card := range v.cards {
			toast := withNews(d.nodes(card, in), card.news())
			toast[0].Key = card // the same message twice is news twice
			all = append(all, toast...)
		}
		return all
	case *heading:
		all := d.nodes(v.text, in)
		for _, n := range all {
			n.Set(access.Focused, d.focused == any(v))
			if v.gone != "" && !d.allRows {
				n.Hint = "The page has changed while you were on “" + v.gone + "”."
			}
		}
		return all
	case *Text:
		return d.text(v, in)
	case interface{ textField() *TextField }:
		return append([]*access.Node{d.edit(v.textField(), in)}, d.nodes(v.textField().trailing, in)...)
	case fyne.Focusable:
		return d.control(o, in)
	case interface{ composedOf() fyne.CanvasObject }:
		return d.composite(o, v.composedOf(), in)
	case *Picture:
		return d.words(o, in, access.Image, labelOf(o))
	}
	return append(d.words(o, in, access.Text, labelOf(o)), d.parts(in, partsOf(o)...)...)
}

// explainButtons gives the buttons of a row its first words, which say who or what they are for.
func explainButtons(row []*access.Node) {
	const mostTexts = 2
	var subject []string
	for _, n := range row {
		switch {
		case n.Role == access.Heading: // which is spoken anyway
			return
		case (n.Role == access.Text || n.Role == access.Link) && len(subject) < mostTexts:
			subject = append(subject, n.Name)
		case n.Role == access.Button && n.Hint == "":
			n.Hint = access.Sentences(subject...)
		}
	}
}

// explainCard gives a card's buttons the text that Tab passes on the way to them. A long text keeps its start and end.
func (d *describer) explainCard(card []*access.Node) {
	const mostTexts = 16
	var passed []*access.Node
	var subject string
	for _, n := range card {
		if isText(n) {
			if passed = append(passed, n); len(passed) > mostTexts {
				passed = slices.Delete(passed, mostTexts/2, mostTexts/2+1)
			}
			if len(passed) == 1 {
				subject = n.Name
			} else if d.captions[n] && d.captions[passed[0]] { // a list of facts is not about its first label
				subject = ""
			}
			continue
		}
		if (n.Role == access.Button || n.Role == access.Link) && n.Hint == "" {
			n.Hint = cmp.Or(textIn(passed), subject)
		} else {
			subject = ""
		}
		passed = nil
	}
}

func isText(n *access.Node) bool { return n.Role == access.Text || n.Role == access.Heading }

func textIn(all []*access.Node) (text string) {
	for _, n := range all {
		if isText(n) {
			text = access.Sentences(text, n.Name)
		}
	}
	return text
}

func labelOf(o fyne.CanvasObject) string {
	if a, ok := o.(fyne.Accessible); ok {
		return a.AccessibilityLabel()
	}
	return ""
}

func (d *describer) text(t *Text, in surroundings) []*access.Node {
	if f := in.field; f != nil && (t == f.label || t == f.hint || t == f.err) { // its control says these
		return nil
	}
	if t.Style == Title {
		d.title = cmp.Or(d.title, t.Content)
	}
	if t.Style == Title || t.Style == Heading {
		all := d.words(t, in, access.Heading, t.Content)
		if t.isNews() || t.Style == Title && t.Content == d.title { // a page may move the focus before its title is spoken
			withNews(all, t.Content)
		}
		return all
	}
	all := d.words(t, in, access.Text, t.column+t.Content)
	if t.Style == Caption && len(all) > 0 {
		d.captions[all[0]] = true
	}
	if t.isNews() || d.search != nil || t.Color == look.ColorError { // also why a search shows nothing, or an error outside any field
		return withNews(all, t.takeNews())
	}
	return all
}

// composite describes a widget by its parts, and adds what they show only by colour or shape.
func (d *describer) composite(o, root fyne.CanvasObject, in surroundings) []*access.Node {
	if f, ok := o.(interface{ asField() *Field }); ok {
		in.field = f.asField()
		return d.question(d.nodes(root, in), in)
	}
	if _, ok := o.(*Card); ok {
		in.card = true
	}
	all := d.nodes(root, in)
	if len(all) == 0 {
		return nil
	}
	switch v := o.(type) {
	case *Details:
		all[0].Role = access.Button
		all[0].Set(access.Expandable, true)
		all[0].Set(access.Expanded, v.IsOpen())
		if keyboard.onPage {
			withNews(all[1:], textIn(all[1:]))
		}
	case *InsetText:
		return withNews(all, textIn(all))
	case *JourneyStrip:
		return v.describe(d, in)
	case *Banner:
		if v.Kind == BannerError && v.Title != "" { // it may be a state, where "Error" would suggest that saving failed
			return withNews(all, access.Sentences("Important:", v.Title, v.Message))
		}
		return withNews(all, v.AccessibilityLabel())
	case *ErrorSummary:
		var problems []string
		for _, n := range all {
			problems = append(problems, n.Name)
		}
		all[0].Key = [2]any{v, v.updates} // a second refusal is news too
		return withNews(all, access.Sentences(problems...))
	case *EmptyState:
		return withNews(all, textIn(all))
	case *ProgressPanel:
		return withNews(all, all[0].Name)
	case *PageHeader:
		if i := slices.IndexFunc(all, func(n *access.Node) bool { return n.Key == v.Subtitle }); i >= 0 {
			all[i].News = v.Subtitle
		}
	}
	return all
}

func (f *Field) asField() *Field { return f }

// question gives a field's label, hint and error to its control, or to a group around several.
func (d *describer) question(all []*access.Node, in surroundings) []*access.Node {
	f := in.field
	var inputs []*access.Node
	for _, n := range all {
		if n.Role != access.Text && n.Role != access.Button {
			inputs = append(inputs, n)
		}
	}
	if len(inputs) == 1 && inputs[0].Role != access.CheckBox {
		inputs[0].Name = cmp.Or(f.Label, inputs[0].Name)
	} else {
		group := d.node(f, in, access.Group, f.Label)
		group.Children, all = all, []*access.Node{group}
	}
	first := append(inputs, all...)[0]
	if i := slices.IndexFunc(first.Children, func(n *access.Node) bool { return n.Focus != nil }); i >= 0 {
		first = first.Children[i]
	}
	first.Hint = access.Sentences(first.Hint, f.Hint)
	if f.Error != "" {
		target := keyOf(f.Control.FocusTarget())
		if i := slices.IndexFunc(inputs, func(n *access.Node) bool { return n.Key == target }); i > 0 {
			first = inputs[i]
		}
		first.States |= access.Invalid
		first.Hint, first.News = access.Sentences("Error:", f.Error, first.Hint), access.Sentences(f.Label, "Error:", f.Error)
	}
	return all
}

// withNews gives some nodes one announcement, in place of those of their texts.
func withNews(all []*access.Node, news string) []*access.Node {
	for _, n := range all {
		if isText(n) {
			n.News = ""
		}
	}
	if len(all) > 0 {
		all[0].News = news
	}
	return all
}

// dialog takes the text of its body as its hint, so that nobody accepts terms that they have not heard.
func (d *describer) dialog(panel *Surface, in surroundings, title string, parts []*access.Node) []*access.Node {
	var body []string
	for _, n := range parts {
		if isText(n) && n.Name != title {
			body = append(body, n.Name)
		}
	}
	n := &access.Node{Key: panel, Role: access.Dialog, Name: title, Hint: access.Sentences(body...), Children: parts}
	return []*access.Node{d.place(n, in, panel.Position(), panel.Size())}
}
