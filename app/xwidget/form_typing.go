package xwidget

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
)

// eachPart calls f for o and for everything inside it, whether shown or not.
func eachPart(o fyne.CanvasObject, f func(fyne.CanvasObject)) {
	f(o)
	for _, part := range partsOf(o) {
		eachPart(part, f)
	}
}

// typed returns the text if it is the user's work. A search is not.
func (f *TextField) typed() string {
	if text := strings.TrimSpace(f.Text()); f.edited && !f.searches && text != strings.TrimSpace(f.given) {
		return text
	}
	return ""
}

// typedIn returns what the user has typed into the fields of o, including dates, times and numbers.
func typedIn(o fyne.CanvasObject) (texts []string) {
	eachPart(o, func(o fyne.CanvasObject) {
		if f, ok := o.(interface{ typed() string }); ok && f.typed() != "" {
			texts = append(texts, f.typed())
		}
	})
	return texts
}

// closeUnlessTyped closes the modal, once the user has agreed to lose anything that they have typed into its content.
func (m *modal) closeUnlessTyped(content fyne.CanvasObject) {
	if !m.IsOpen() || len(typedIn(content)) == 0 {
		m.Close()
		return
	}
	AskToDiscard(m.canvas, m.Close)
}

// AskToDiscard asks before typed text is lost. Enter and Escape both keep the text.
func AskToDiscard(c fyne.Canvas, discard func()) {
	NewQuestion("Discard what you have typed?", "It has not been saved.", Destructive, "Discard", "Continue editing", discard).ShowIn(c)
}

// HasTyping reports whether the user has typed into a dialog or sheet that is open.
func HasTyping(c fyne.Canvas) bool { return hasTyping(c, false) }

// HasUnsentTyping is [HasTyping] without the text that a dialog's button has acted on. Such a button may lead to
// another page while its dialog is still open.
func HasUnsentTyping(c fyne.Canvas) bool { return hasTyping(c, true) }

func hasTyping(c fyne.Canvas, onlyUnsent bool) bool {
	return slices.ContainsFunc(c.Overlays().List(), func(o fyne.CanvasObject) bool {
		switch o := o.(type) {
		case *Dialog:
			texts := typedIn(o.Content)
			return len(texts) > 0 && !(onlyUnsent && slices.Equal(texts, o.sent))
		case *Sheet:
			return len(typedIn(o.Content)) > 0
		}
		return false
	})
}
