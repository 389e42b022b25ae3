package arrival

import (
	"cmp"
	"context"
	"io"
	"path/filepath"

	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/report"
)

// createLetter reads the letter first, because a name that a PDF cannot show needs a web page.
func (s *screen) createLetter(src pack.LetterSource) {
	id, now := s.detail.Arrival, s.desk.Now()
	var warning string
	read := func(ctx context.Context) (letter report.Report, err error) {
		if warning, err = pack.LetterWarning(ctx, src, id, now); err != nil {
			return letter, err
		}
		return pack.Letter(ctx, src, id, now)
	}
	ui.Load(s.desk.Work(), &s.asking, read, func(letter report.Report, err error) {
		switch {
		case err != nil:
			s.desk.Fail(err)
		case report.Unprintable(letter) != "":
			s.saveLetter("html", warning, func(w io.Writer) error { return report.WriteHTML(w, letter) })
		default:
			s.saveLetter("pdf", warning, func(w io.Writer) error { return report.WritePDF(w, letter) })
		}
	})
}

func (s *screen) saveLetter(format, warning string, write func(io.Writer) error) {
	s.desk.Save("Save a letter to sign", "letter-"+s.detail.Arrival.String()[:6]+"."+format, func(path string) {
		if report.FormatOf(path) != format {
			path += "." + format
		}
		s.desk.Long("Saving "+filepath.Base(path), func(ctx context.Context, _ func(int, int)) error {
			return ui.WriteExport(ctx, s.desk, accesslog.Of(accesslog.Letter, 1), path, "The letter", write)
		}, func(err error) {
			if err != nil {
				s.desk.Fail(err)
				return
			}
			ui.Saved(s.desk, "The letter has been saved. "+cmp.Or(warning, "Check it, sign it and give it to the person it is about."), path)
		})
	})
}
