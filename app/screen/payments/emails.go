package payments

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/thanks"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// readEmails reads the month again, because it may just have been exported or corrected.
func (s *screen) readEmails(ctx context.Context, shown *payment.Month, today core.Date) ([]thanks.RentEmail, error) {
	m, err := payment.ReadMonth(ctx, s.data, shown.Org, shown.Days.From, today)
	if err != nil {
		return nil, err
	}
	return thanks.Rent(ctx, s.data, m)
}

// offerEmails is the last step of an export, and can be repeated. exported is nil unless the list has just been saved.
func (s *screen) offerEmails(m *payment.Month, exported *listFile) {
	today := core.DateOf(s.desk.Now())
	read := func(ctx context.Context) ([]thanks.RentEmail, error) {
		all, err := s.readEmails(ctx, m, today)
		if err != nil && exported != nil {
			err = thanks.AfterExport(err, "The list for "+m.Name())
		}
		return all, err
	}
	ui.LoadOrFail(s.desk, &s.drafting, read, func(all []thanks.RentEmail) {
		month, count := m.Days.From.Time().Format("January"), len(thanks.Drafts(all))
		about := "Each host gets their nights and rent for " + month + ", and can tell you if these are wrong."
		verbs := []ui.Verb{
			{Text: "Not now", Kind: xwidget.Secondary},
			{Text: "Email " + plural.Of(count, "host"), Kind: xwidget.Primary, Do: func() bool {
				s.emailHosts(m, read)
				return true
			}},
		}
		if count == 0 {
			about, verbs = "There are no hosts to email for "+month+".", []ui.Verb{{Text: "Close", Kind: xwidget.Secondary}}
		}
		rows := []fyne.CanvasObject{s.financeRow(m, exported), xwidget.NewText(xwidget.Muted, about)}
		// Those without an email come first, so that a long list cannot hide them.
		slices.SortStableFunc(all, func(x, y thanks.RentEmail) int { return min(len(x.Draft.To), 1) - min(len(y.Draft.To), 1) })
		var closeDialog func()
		showAgain := func(command.Receipt) {
			closeDialog()
			s.offerEmails(m, exported)
		}
		for i := range all {
			rows = append(rows, s.emailRow(&all[i], showAgain))
		}
		rows = append(rows, xwidget.NewText(xwidget.Muted, "The emails name the guests. In NHSmail, make sure that each subject has [secure]."))
		closeDialog = s.desk.Dialog("Email finance and the hosts", xwidget.VBox(look.Space8, xwidget.Ruled(rows...).Objects...), verbs...)
	})
}

// emailRow calls told once the user has recorded that the host knows of a departure.
func (s *screen) emailRow(e *thanks.RentEmail, told func(command.Receipt)) fyne.CanvasObject {
	detail, tag := e.Summary(), ""
	if e.LeftOut != "" {
		detail, tag = e.LeftOut, "Left out"
	} else if e.Draft.To == "" {
		detail, tag = strings.TrimSuffix(detail+" · "+e.Phone, " · "), "No email"
	}
	words := xwidget.VBox(0, xwidget.NewText(xwidget.Strong, e.Name), xwidget.NewText(xwidget.Muted, detail))
	for _, departure := range e.Untold {
		record := func() { s.desk.Act(departure.Told.Do, "You have recorded that you told "+e.Name+".", told) }
		words.Add(xwidget.NewText(xwidget.Muted, departure.Words()))
		words.Add(xwidget.Row(0, ui.CompactButton(xwidget.Secondary, departure.Told.Label, record)))
	}
	if tag == "" {
		return words
	}
	return xwidget.Row(look.Space16, xwidget.Grow(words), xwidget.NewTag(look.Warning, tag))
}

// emailHosts drafts them again, in case a stop or a departure has been shared while the dialog was open.
func (s *screen) emailHosts(m *payment.Month, read func(context.Context) ([]thanks.RentEmail, error)) {
	ui.SaveEmails(s.desk, fileName(m)+"-hosts", func(ctx context.Context, folder string, _ func(int, int)) error {
		emails, err := read(ctx)
		if err != nil {
			return err
		}
		all := thanks.Drafts(emails)
		if err := s.desk.RecordExport(ctx, accesslog.Of(accesslog.DraftEmails, len(all))); err != nil {
			return err
		}
		return savefile.WriteDrafts(ctx, folder, all)
	}, func(saved ui.Outbox) { ui.Saved(s.desk, saved.Advice(), saved.Folder) })
}
