package progressreport

import (
	"context"
	"io"
	"strconv"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
)

var paperWriters = map[string]func(io.Writer, report.Report) error{
	"pdf": report.WritePDF, "html": report.WriteHTML, "xlsx": report.WriteXLSX,
}

func (s *screen) askForPaper() {
	format := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "pdf", Label: "PDF", Note: "to print or send"},
		{Value: "html", Label: "Web page", Note: "designed for screen readers"},
		{Value: "xlsx", Label: "Excel workbook", Note: "also has the checklists and evidence"},
	}, nil)
	format.SetValue("pdf")
	today := core.DateOf(s.desk.Now())
	dates := selectOf("Let Settle choose", periodChoices(today), s.route.Get("period"))
	internal := xwidget.NewCheckBox("Internal paper with exact figures (for managers, not hosts)", nil)
	content := xwidget.VBox(look.Space16,
		muted("The board paper covers every organisation in your system. "+
			"Its safety figures only cover your own trust, unless you are a coordinator. "+
			"Small numbers are hidden. If you choose a period, comparing papers whose dates overlap can reveal them. "+
			"If the paper mentions an incident, keep it to a private meeting. A host could work out who was reported. "+
			"Before you share the paper, read the evidence and pledges."),
		xwidget.NewField("Format", "", format), xwidget.NewField("Period", "The paper covers whole months that have ended.", dates))
	isCoordinator := s.desk.Me().Roles.Has(core.RoleCoordinator)
	if isCoordinator {
		content.Add(internal)
	}
	s.desk.Dialog("Create board paper", content, cancel, ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
		months := paperPeriod(dates.Value(), today)
		if months.Internal = internal.Checked; isCoordinator && !months.Internal {
			s.checkForStars(format.Value(), months)
		} else {
			s.savePaper(format.Value(), months)
		}
		return true
	}})
}

// checkForStars offers the internal paper first if the ordinary one would say little.
func (s *screen) checkForStars(format string, months progress.PaperPeriod) {
	now, hidden := s.desk.Now(), false
	ui.RunLong(s.desk, "Checking the figures", func(ctx context.Context, _ func(int, int)) error {
		p, err := progress.Read(ctx, s.data, now)
		if err != nil {
			return err
		}
		hidden, err = p.MostlyHidden(ctx, months)
		return err
	}, func() {
		if hidden {
			s.offerInternal(format, months)
		} else {
			s.savePaper(format, months)
		}
	})
}

func (s *screen) offerInternal(format string, months progress.PaperPeriod) {
	save := func(label string, kind xwidget.ButtonKind, internal bool) ui.Verb {
		return ui.Verb{Text: label, Kind: kind, Do: func() bool {
			months.Internal = internal
			s.savePaper(format, months)
			return true
		}}
	}
	const words = "There are too few people to show most figures in the ordinary paper. An internal paper has exact figures for " +
		"nights, guests, hosts, rent, hotels, approvals, first calls and support. You must not share it, and no host should read it. " +
		"Saving it is recorded in the access log."
	s.desk.Dialog("Most figures will be hidden", xwidget.NewText(xwidget.Body, words), cancel,
		save("Save internal paper", xwidget.Secondary, true), save("Save ordinary paper", xwidget.Primary, false))
}

// paperPeriod returns the whole months for one of [periodChoices].
func paperPeriod(key string, today core.Date) progress.PaperPeriod {
	switch days := nights.PeriodDays(key, today); key {
	case nights.PeriodAll:
		return progress.PaperPeriod{SinceStart: true}
	case nights.PeriodLastQuarter:
		return progress.PaperPeriod{Months: 3, Before: days.To}
	case nights.PeriodThisYear, nights.PeriodLastYear:
		return progress.PaperPeriod{Year: days.From}
	case nights.PeriodRecent:
		return progress.PaperPeriod{Months: 12}
	}
	months, _ := strconv.Atoi(key) // zero lets the paper choose
	return progress.PaperPeriod{Months: months}
}

func (s *screen) savePaper(format string, months progress.PaperPeriod) {
	now := s.desk.Now()
	name := "board-paper-" + core.DateOf(now).String() + "." + format
	if months.Internal {
		name = "internal-" + name
	}
	file := ui.FileToSave{Title: "Save the board paper", Name: name, What: "The board paper"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		p, err := progress.Read(ctx, s.data, now)
		if err != nil {
			return err
		}
		create := p.BoardPaper
		if format == "pdf" || format == "html" {
			create = p.PrintedPaper
		}
		paper, err := create(ctx, months)
		if err != nil {
			return err
		}
		write := func(w io.Writer) error { return paperWriters[format](w, paper) }
		return ui.WriteExport(ctx, s.desk, accesslog.OfReport(months.Internal), path, file.What, write)
	})
}
