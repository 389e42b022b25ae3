package arrival

import (
	"cmp"
	"context"
	"io"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// createLetter reads the letter first, because a name that a PDF cannot show needs a web page.
func (s *screen) createLetter() {
	id, now := s.detail.Arrival, s.desk.Now()
	var warning string
	read := func(ctx context.Context) (letter report.Report, err error) {
		if warning, err = pack.LetterWarning(ctx, s.data, id, now); err != nil {
			return letter, err
		}
		return pack.Letter(ctx, s.data, id, now)
	}
	ui.LoadOrFail(s.desk, &s.asking, read, func(letter report.Report) {
		if report.Unprintable(letter) != "" {
			s.saveLetter("html", warning, func(w io.Writer) error { return report.WriteHTML(w, letter) })
			return
		}
		s.saveLetter("pdf", warning, func(w io.Writer) error { return report.WritePDF(w, letter) })
	})
}

func (s *screen) saveLetter(format, warning string, write func(io.Writer) error) {
	file := ui.FileToSave{
		Title: "Save a letter to sign", Name: "letter-" + s.detail.Arrival.String()[:6] + "." + format, What: "The letter",
		Advice: cmp.Or(warning, "Check it, sign it and give it to the person it is about."),
	}
	file.Save(s.desk, func(ctx context.Context, path string) error {
		return ui.WriteExport(ctx, s.desk, accesslog.Of(accesslog.Letter, 1), path, file.What, write)
	})
}
