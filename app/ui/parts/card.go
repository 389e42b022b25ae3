package parts

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

const (
	gap        = 12
	mainLeast  = 560
	asideWidth = 320
	titleLeast = 220
)

// Page puts the main cards beside the others, or above them in a narrow window. Nil cards are left out.
func Page(main, aside []fyne.CanvasObject) fyne.CanvasObject {
	left := xwidget.VBox(look.PageGap, present(main)...)
	right := xwidget.VBox(look.PageGap, present(aside)...)
	return xwidget.MainAside(mainLeast, asideWidth, look.PageGap, left, right)
}

// Card puts its contents under one another. It leaves out those that are nil, and is nil if none remain.
func Card(contents ...fyne.CanvasObject) fyne.CanvasObject {
	contents = present(contents)
	if len(contents) == 0 {
		return nil
	}
	return xwidget.NewCard(xwidget.VBox(gap, contents...))
}

// Head is a card's heading, with an optional line under it, and buttons or a tag at its right.
func Head(title, under string, actions ...fyne.CanvasObject) fyne.CanvasObject {
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Heading, title))
	if under != "" {
		words.Add(xwidget.NewText(xwidget.Muted, under))
	}
	return Line(words, actions...)
}

// Line puts compact buttons or a tag at the right of content, or below it in a narrow card.
func Line(content fyne.CanvasObject, actions ...fyne.CanvasObject) fyne.CanvasObject {
	for _, action := range actions {
		if b, ok := action.(*xwidget.Button); ok {
			b.Compact = true
		}
	}
	return xwidget.WithActions(titleLeast, content, present(actions)...)
}

func present(all []fyne.CanvasObject) []fyne.CanvasObject {
	return slices.DeleteFunc(slices.Clone(all), func(o fyne.CanvasObject) bool { return o == nil })
}

// Point is one line of a list, with an icon for its bullet.
func Point(icon look.Icon, text string) fyne.CanvasObject {
	return xwidget.TopRow(look.Space8, xwidget.NewGlyph(icon, look.ColorSecondary, 20), xwidget.Grow(xwidget.NewText(xwidget.Body, text)))
}
