package payments

import (
	"context"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
)

const (
	byStay     = "csv-stay"
	formatHint = "The file includes people’s names, so only share it with your finance team."
)

var formats = []xwidget.Option{
	{Value: "xlsx", Label: "Excel workbook", Note: "Lists each host and each stay"},
	{Value: "pdf", Label: "PDF", Note: "To print or sign"},
	{Value: "csv", Label: "CSV with a row for each host", Note: "For a finance system"},
	{Value: byStay, Label: "CSV with a row for each stay"},
}

// checkAndExport asks about any stays that the month leaves out or that are in doubt, in the same dialog as the export.
func (s *screen) checkAndExport() {
	s.recheck = nil
	s.replacing = 0
	s.readQuestions(func(q questions) {
		s.askAboutFirstList(q.month, func() {
			if len(q.absent)+len(q.unrecorded) == 0 {
				s.export(q.month, false, q.undecided)
				return
			}
			s.askAboutStays(q)
		})
	})
}

func (s *screen) export(m *payment.Month, isCopy bool, undecided string) {
	if err := m.List.Refusal(); err != nil {
		s.desk.Fail(err)
		return
	}
	format := xwidget.NewRadioGroup(formats, nil)
	format.SetValue("xlsx")
	title, effect := "Export rent owed for ", "Settle will record this list as sent, so remember to send the file to your finance team."
	name := fileName(m)
	if isCopy {
		title, effect = "Save a copy of the list for ", "The file will be marked as a copy. Saving it does not change any list."
		name += "-copy"
	}
	form := xwidget.VBox(look.Space16, s.exportWarnings(m, isCopy, undecided)...)
	form.Add(xwidget.NewText(xwidget.Strong, m.Balances().Total().Headline()))
	form.Add(xwidget.NewText(xwidget.Body, effect))
	form.Add(xwidget.NewField("Format", formatHint, format))
	s.desk.Dialog(title+m.Name(), form,
		ui.Verb{Text: "Cancel", Kind: xwidget.Secondary},
		ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
			s.save(m, m.List, name, format.Value(), isCopy)
			return true
		}})
}

func fileName(m *payment.Month) string {
	return "rent-owed-" + m.Org + "-" + m.Days.From.Time().Format(monthLayout)
}

func (s *screen) exportWarnings(m *payment.Month, isCopy bool, undecided string) (banners []fyne.CanvasObject) {
	warn := func(words string) {
		if words != "" {
			banners = append(banners, xwidget.NewBanner(xwidget.BannerWarning, "", words))
		}
	}
	warn(s.got.behind)
	if isCopy {
		return banners
	}
	warn(undecided)
	if m.MayBePaidOutside() {
		warn("Some of these nights are from before their stay was entered. " + paidOutsideAdvice)
	}
	return banners
}

// save only does record once the file is on the disk. That saves the list's rows, so that later changes become adjustments.
func (s *screen) save(m *payment.Month, record command.Command, name, choice string, isCopy bool) {
	format := choice
	if choice == byStay {
		format = "csv"
	}
	write := m.ClerksWriter(format, choice == byStay, s.desk.Me().System, s.desk.Now())
	file := ui.FileToSave{Title: "Save the list of rent owed", Name: name + "." + format, What: "The list"}
	if !isCopy && len(m.List.Rows) > 0 {
		file.Then = func() { s.offerEmails(m, &listFile{file.Name, write}) }
	}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		logged := func(w io.Writer) error {
			if err := write(w); err != nil {
				return err
			}
			return s.desk.RecordExport(ctx, accesslog.Of(accesslog.RentOwed, m.People()))
		}
		return savefile.WriteThen(ctx, s.data, path, file.What, logged, func(ctx context.Context) error {
			_, err := s.data.Do(ctx, record)
			return err
		})
	})
}
