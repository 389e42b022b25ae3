package importer

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rooms"
)

const (
	maxCauses   = 20  // in the table; the saved file has them all
	shortReason = 120 // characters; a longer reason is folded
	linesNamed  = 30
)

// refused is a table of why rows were refused, each reason once, or nil if none were.
func (s *screen) refused() fyne.CanvasObject {
	causes := s.plan.Refusals()
	if len(causes) == 0 {
		return nil
	}
	rows := []fyne.CanvasObject{refusalRow(xwidget.Caption, "Rows", "First row", xwidget.NewText(xwidget.Caption, "Reason"))}
	for _, c := range causes[:min(len(causes), maxCauses)] {
		first := ""
		if len(c.Lines) > 0 {
			first = strconv.Itoa(c.Lines[0])
		}
		rows = append(rows, refusalRow(xwidget.Body, plural.Number(len(c.Lines)), first, s.reason(c)))
	}
	if more := len(causes) - maxCauses; more > 0 {
		rows = append(rows, xwidget.NewText(xwidget.Muted, "Save the rejected rows to see "+
			plural.Count(more, "more reason.", "more reasons.")))
	}
	if s.plan.NeedsHomesOnly {
		allow := listing.HomesOnlyButton(s.desk, s.makePlan)
		allow.Hidden = !s.desk.Me().Roles.Has(core.RoleCoordinator)
		rows = append(rows, xwidget.NewInsetText(rooms.HomesOnlyAdvice), xwidget.Row(0, allow))
	}
	return xwidget.NewTitledCard("Rejected: "+s.kind.count(len(s.plan.Rejected)), xwidget.VBox(look.Space8, rows...),
		xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Save the rejected rows", s.saveRejects))
}

func refusalRow(style xwidget.TextStyle, count, line string, reason fyne.CanvasObject) fyne.CanvasObject {
	figure := func(width float32, title, text string) fyne.CanvasObject {
		t := xwidget.NewLine(style, text)
		if t.Align = fyne.TextAlignTrailing; style != xwidget.Caption {
			xwidget.InColumn(title, t)
		}
		return container.NewGridWrap(fyne.NewSize(width, t.MinSize().Height), t)
	}
	return xwidget.VBox(look.Space8, xwidget.NewRule(),
		xwidget.TopRow(look.Space16, figure(52, "Rows", count), figure(64, "First row", line), xwidget.Grow(reason)))
}

func (s *screen) reason(c intake.Cause) fyne.CanvasObject {
	text := c.Text
	if !c.Same {
		text = "For example: " + text
	}
	if s.plan.NoCap && c.Code == core.Refused {
		return with(text, "Set the rent cap", func() { s.desk.Go(ui.To(ui.PageCap)) })
	}
	if len(c.Text) <= shortReason {
		return xwidget.NewText(xwidget.Body, text)
	}
	sentence, _, _ := strings.Cut(c.Text, ". ")
	clause, _, _ := strings.Cut(sentence, ": ")
	return xwidget.NewDetails(strings.TrimSuffix(text, c.Text)+clause, xwidget.NewText(xwidget.Body, c.Text+"\n"+linesOf(c)))
}

func linesOf(c intake.Cause) string {
	var lines []string
	for _, line := range c.Lines[:min(len(c.Lines), linesNamed)] {
		lines = append(lines, strconv.Itoa(line))
	}
	if more := len(c.Lines) - len(lines); more > 0 {
		return "Lines: " + strings.Join(lines, ", ") + " and " + plural.Number(more) + " more"
	}
	return "Lines: " + strings.Join(lines, ", ")
}
