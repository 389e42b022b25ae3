package packscreen

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/report"
)

// preview draws the banner and panels of the first page, and folds the other parts.
func preview(doc report.Report, folds *parts.Folds) []fyne.CanvasObject {
	all := partsOf(doc.Sections)
	page := xwidget.VBox(look.Space8, banner(doc))
	page.Objects = append(page.Objects, panels(all[0])...)
	for _, part := range all[1:] {
		heading := part[0].Heading
		page.Add(folds.New(heading, heading, func() fyne.CanvasObject { return plainPart(part) }))
	}
	return []fyne.CanvasObject{xwidget.NewCard(page)}
}

// partsOf puts each minor section with the one that it belongs to.
func partsOf(sections []report.Section) (all [][]report.Section) {
	for _, s := range sections {
		if !s.Minor || all == nil {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], s)
	}
	return all
}

func banner(doc report.Report) fyne.CanvasObject {
	line := func(style xwidget.TextStyle, words string) fyne.CanvasObject {
		text := xwidget.NewText(style, words)
		text.Color, text.Hidden = look.ColorSidebarText, words == ""
		return text
	}
	return panel(look.ColorSidebar, xwidget.VBox(0, line(xwidget.Body, doc.From), line(xwidget.Figure, doc.Title), line(xwidget.Body, doc.Subtitle)))
}

func panel(ground fyne.ThemeColorName, content fyne.CanvasObject) fyne.CanvasObject {
	surface := xwidget.NewSurface(ground)
	surface.Radius = look.CardRadius
	return xwidget.Stack(surface, xwidget.Inset(look.Space8, look.Space16, look.Space8, look.Space16, content))
}

var grounds = map[report.Tone]fyne.ThemeColorName{
	report.Red: look.Danger.Ground(), report.Amber: look.Warning.Ground(), report.Green: look.Success.Ground(),
}

// panels starts a panel at each heading.
func panels(part []report.Section) (all []fyne.CanvasObject) {
	var box *fyne.Container
	for _, s := range part {
		if s.Layout == report.Glance { // its heading is only spoken
			continue
		}
		if s.Heading != "" || box == nil {
			box = xwidget.VBox(0, xwidget.NewText(xwidget.Body, s.Heading))
			next := panel(cmp.Or(grounds[s.Tone], look.ColorInset), box)
			if last := len(all) - 1; s.Beside && last >= 0 {
				all[last] = xwidget.Columns(2, 180, look.Space8, all[last], next)
			} else {
				all = append(all, next)
			}
		}
		addLines(box, s)
	}
	return all
}

func plainPart(part []report.Section) fyne.CanvasObject {
	box := xwidget.VBox(look.Space4)
	for _, s := range part {
		if s.Minor && s.Heading != "" {
			box.Add(xwidget.Inset(look.Space8, 0, 0, 0, xwidget.NewText(xwidget.Strong, s.Heading)))
		}
		addLines(box, s)
	}
	return box
}

func addLines(box *fyne.Container, s report.Section) {
	if s.Picture != nil {
		box.Add(xwidget.NewText(xwidget.Muted, "A photo of the room will appear here in the saved pack."))
	}
	lines := s.Lines()
	if s.Lead && len(lines) > 0 {
		box.Add(xwidget.NewText(xwidget.Value, lines[0]))
		lines = lines[1:]
	}
	if len(lines) > 0 {
		box.Add(xwidget.NewText(xwidget.Body, strings.Join(lines, "\n")))
	}
}
