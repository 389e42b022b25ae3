package payments

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/app/internal/drafts"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/thanks"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/payment"
)

// readEmails reads the month again, because it may just have been exported or corrected.
func (s *screen) readEmails(ctx context.Context, shown *payment.Month, today marketplace.Date) ([]thanks.RentEmail, error) {
	src, ok := s.data.(thanks.RentSource)
	if !ok {
		return nil, nil
	}
	m, err := payment.ReadMonth(ctx, s.data, shown.Org, shown.Days.From, today)
	if err != nil {
		return nil, err
	}
	return thanks.Rent(ctx, src, m)
}

// offerEmails is the last step of an export, and can be repeated.
func (s *screen) offerEmails(m *payment.Month, justExported bool) {
	today := marketplace.DateOf(s.desk.Now())
	read := func(ctx context.Context) ([]thanks.RentEmail, error) { return s.readEmails(ctx, m, today) }
	fail := s.desk.Fail
	if justExported {
		fail = func(err error) { s.desk.Fail(thanks.AfterExport(err, "The list for "+m.Name())) }
	}
	ui.Load(s.desk.Work(), &s.drafting, read, func(all []thanks.RentEmail, err error) {
		if err != nil {
			fail(err)
			return
		}
		if len(all) == 0 {
			return
		}
		month, count := m.Days.From.Time().Format("January"), len(thanks.Drafts(all))
		about := "Each host gets their nights and rent for " + month + ", and can tell you if these are wrong."
		verbs := []ui.Verb{
			{Text: "Not now", Kind: xwidget.Secondary},
			{Text: "Save " + plural.Of(count, "email"), Kind: xwidget.Primary, Do: func() bool {
				s.saveEmails(read, fail)
				return true
			}},
		}
		if count == 0 {
			about, verbs = "There are no rent emails to save for "+month+".", []ui.Verb{{Text: "Close", Kind: xwidget.Secondary}}
		}
		rows := []fyne.CanvasObject{xwidget.NewText(xwidget.Muted, about)}
		if justExported {
			rows[0] = xwidget.VBox(look.Space8, xwidget.Flow(0, xwidget.NewTag(look.Success, "Exported")), rows[0])
		}
		// Those without an email come first, so that a long list cannot hide them.
		slices.SortStableFunc(all, func(x, y thanks.RentEmail) int { return min(len(x.Draft.To), 1) - min(len(y.Draft.To), 1) })
		for i := range all {
			rows = append(rows, emailRow(&all[i]))
		}
		if count > 0 {
			rows = append(rows, xwidget.NewText(xwidget.Muted, "The emails name the guests. In NHSmail, make sure that each subject has [secure]."))
		}
		s.desk.Dialog("Check with the hosts", xwidget.VBox(look.Space8, xwidget.Ruled(rows...).Objects...), verbs...)
	})
}

func emailRow(e *thanks.RentEmail) fyne.CanvasObject {
	detail, tag := e.Summary(), ""
	if e.LeftOut != "" {
		detail, tag = e.LeftOut, "Left out"
	} else if e.Draft.To == "" {
		detail, tag = strings.TrimSuffix(detail+" · "+e.Phone, " · "), "No email"
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Strong, e.Name), xwidget.NewText(xwidget.Muted, detail))
	if tag == "" {
		return words
	}
	return xwidget.Row(look.Space16, xwidget.Grow(words), xwidget.NewTag(look.Warning, tag))
}

// saveEmails drafts them again, in case a stop or a departure has been shared while the dialog was open.
func (s *screen) saveEmails(read func(context.Context) ([]thanks.RentEmail, error), fail func(error)) {
	s.desk.Save("Save the emails in a new folder", "rent-"+bookcall.EmailFolder(s.desk.Now()), func(folder string) {
		count := 0
		s.desk.Long("Saving the emails", func(ctx context.Context, _ func(int, int)) error {
			emails, err := read(ctx)
			if err != nil {
				return err
			}
			all := thanks.Drafts(emails)
			if err := ui.RecordExport(ctx, s.desk, accesslog.Of(accesslog.DraftEmails, len(all))); err != nil {
				return err
			}
			count = len(all)
			return drafts.Save(ctx, folder, all)
		}, func(err error) {
			if err != nil {
				fail(err)
				return
			}
			saved := plural.Count(count, "email has", "emails have") + " been saved in “" + filepath.Base(folder) + "”. "
			ui.Saved(s.desk, saved+"Open each one to send it, and then delete the folder.", folder)
		})
	})
}
