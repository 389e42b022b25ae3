package xwidget

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"settle.example/settle/internal/written"
)

// WidthAware is a widget whose height depends on the width it is given.
type WidthAware interface {
	HeightFor(width float32) float32
}

// widthAwareLayout is a layout whose height depends on its width.
type widthAwareLayout interface {
	heightFor(objs []fyne.CanvasObject, width float32) float32
}

// HeightFor returns the height that o needs at a width. For objects from outside this package it returns the minimum
// height.
func HeightFor(o fyne.CanvasObject, width float32) float32 {
	switch v := o.(type) {
	case WidthAware:
		return v.HeightFor(width)
	case *fyne.Container:
		if l, ok := v.Layout.(widthAwareLayout); ok {
			return l.heightFor(v.Objects, width)
		}
	}
	return o.MinSize().Height
}

// minWidth returns the minimum width of the widest visible object.
func minWidth(objs []fyne.CanvasObject) float32 {
	var w float32
	for _, o := range objs {
		if o.Visible() {
			w = max(w, leastWidth(o))
		}
	}
	return w
}

// leastWidth is the width of o's MinSize. It skips the heights, which nested boxes would work out again at every level.
func leastWidth(o fyne.CanvasObject) float32 {
	switch v := o.(type) {
	case *Text:
		return v.leastWidth()
	case *fyne.Container:
		switch l := v.Layout.(type) {
		case *vbox, *grow:
			return minWidth(v.Objects)
		case *row:
			return l.leastWidth(v.Objects)
		}
	}
	return o.MinSize().Width
}

func snap(v float32) float32 { return float32(math.Round(float64(v))) }

func ceil(v float32) float32 { return float32(math.Ceil(float64(v))) }

// lineHeight returns the height that Fyne draws a line of text in, on whole pixels.
func lineHeight(size float32, bold bool) float32 {
	return ceil(fyne.MeasureText("Ag", size, fyne.TextStyle{Bold: bold}).Height)
}

// font is a size and weight of text.
type font struct {
	size float32
	bold bool
}

// advances caches each rune's width by font. Only the UI goroutine uses it. The font's runes bound its size.
var advances = map[font]map[rune]float32{}

// advance returns how wide s is when drawn with p. Kerning is left out: it
// makes text narrower, if anything, so what fits here fits on the screen.
func (p font) advance(s string) float32 {
	table := advances[p]
	if table == nil {
		table = map[rune]float32{}
		advances[p] = table
	}
	var w float32
	for _, r := range s {
		a, ok := table[r]
		if !ok {
			a = fyne.MeasureText(string(r), p.size, fyne.TextStyle{Bold: p.bold}).Width
			table[r] = a
		}
		w += a
	}
	return w
}

// truncate returns s, shortened with an ellipsis where it is wider than width.
func (p font) truncate(s string, width float32) string {
	if p.advance(s) <= width {
		return s
	}
	width -= p.advance("…")
	var w float32
	for i, r := range s {
		w += p.advance(string(r))
		if w > width {
			return strings.TrimRight(s[:i], " ,;") + "…"
		}
	}
	return s
}

// display truncates s and puts right-to-left names in visual order, for a canvas text.
func (p font) display(s string, width float32) string { return written.AsDrawn(p.truncate(s, width)) }

// splitLine breaks s at the last space that leaves head no wider than width. Without one, head is all of s.
func (p font) splitLine(s string, width float32) (head, rest string) {
	fits := len(p.fitting(s, width))
	space := strings.LastIndexByte(s[:min(fits+1, len(s))], ' ')
	if space <= 0 {
		return s, ""
	}
	return s[:space], s[space+1:]
}

// wrap breaks s into lines no wider than width: at line breaks, then at
// spaces, then inside a word that is wider than a line.
func (p font) wrap(s string, width float32) []string {
	var lines []string
	for para := range strings.SplitSeq(s, "\n") {
		lines = append(lines, p.wrapParagraph(para, width)...)
	}
	return lines
}

func (p font) wrapParagraph(s string, width float32) []string {
	var lines []string
	space := p.advance(" ")
	line, used := "", float32(0)
	for word := range strings.FieldsFuncSeq(s, endsWord) {
		w := p.advance(word)
		if line != "" && used+space+w <= width {
			line, used = line+" "+word, used+space+w
			continue
		}
		if line != "" {
			lines = append(lines, line)
		}
		for w > width {
			head := p.fitting(word, width)
			lines = append(lines, head)
			word = word[len(head):]
			w = p.advance(word)
		}
		line, used = word, w
	}
	if line == "" && len(lines) > 0 {
		return lines
	}
	return append(lines, line)
}

// endsWord is false for a no-break space, which keeps a mark with its word.
func endsWord(r rune) bool { return unicode.IsSpace(r) && r != '\u00a0' }

// fitting returns as much of the start of word as fits, at least one rune.
func (p font) fitting(word string, width float32) string {
	var w float32
	for i, r := range word {
		w += p.advance(string(r))
		if w > width && i > 0 {
			return word[:i]
		}
	}
	return word
}

// widthPreferrer is a widget or layout whose preferred width exceeds its minimum, such as wrapped text.
type widthPreferrer interface {
	preferredWidth() float32
}

type widthPreferrerLayout interface {
	preferredWidth(objs []fyne.CanvasObject) float32
}

// preferredWidth returns o's width given unlimited space.
func preferredWidth(o fyne.CanvasObject) float32 {
	switch v := o.(type) {
	case widthPreferrer:
		return v.preferredWidth()
	case *fyne.Container:
		if l, ok := v.Layout.(widthPreferrerLayout); ok {
			return l.preferredWidth(v.Objects)
		}
	}
	return o.MinSize().Width
}

// visible may return objs itself, so callers must not change the result.
func visible(objs []fyne.CanvasObject) []fyne.CanvasObject {
	hidden := func(o fyne.CanvasObject) bool { return !o.Visible() }
	if !slices.ContainsFunc(objs, hidden) {
		return objs
	}
	return slices.DeleteFunc(slices.Clone(objs), hidden)
}
