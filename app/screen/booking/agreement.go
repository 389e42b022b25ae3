package booking

import (
	"context"
	"io"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
)

// agreement asks in which format to save the agreement to sign, and where.
func (s *screen) agreement() {
	choose := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "pdf", Label: "PDF", Note: "To print or send"}, {Value: "html", Label: "Web page", Note: "Designed for phones and screen readers"},
	}, nil)
	choose.SetValue("pdf")
	content := xwidget.VBox(look.Space16, paragraph(rooms.RuleText(s.today(), "agreement")+" The file is not "+
		"encrypted, so only share it with the host and the guest."),
		xwidget.NewField("Format", "", choose))
	page := report.Agreement(&s.b.BookingDetail, &s.b.room, s.b.pay.ForAgreement(), s.desk.Me().System, s.desk.Now()).MadeBy(s.desk.Me())
	if warning := report.PDFWarning(page); warning != "" {
		content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", warning))
	}
	if len(s.b.notices) > 0 && s.b.notices[0].LeftEarly {
		content.Add(xwidget.NewBanner(xwidget.BannerWarning, "Before you share it with the host", notice.CheckSafeToTell))
	}
	if report.Unprintable(page) != "" {
		choose.SetValue("html")
	}
	s.desk.Dialog("Save an agreement to sign", content,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
			s.saveAgreement(page, choose.Value())
			return true
		}})
}

func (s *screen) saveAgreement(page report.Report, format string) {
	write, export := report.WritePDF, accesslog.OfAgreement(&s.b.Fold.Facts)
	if format == "html" {
		write = report.WriteHTML
	}
	name := "agreement-" + s.b.Dates.From.String() + "." + format
	file := ui.FileToSave{Title: "Save the agreement", Name: name, What: "The agreement"}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		return ui.WriteExport(ctx, s.desk, export, path, file.What, func(w io.Writer) error { return write(w, page) })
	})
}
