package payments

import (
	"bytes"
	"context"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
)

// listFile is a month's list in one format.
type listFile struct {
	name  string
	write func(io.Writer) error
}

// financeRow offers the list that has just been exported. Later it offers a marked copy, so that nobody is paid twice.
func (s *screen) financeRow(m *payment.Month, file *listFile) fyne.CanvasObject {
	about, request := "The list has been exported. Send it to your finance team.", "Please read any notes in it first, and tell me when you have paid."
	if file == nil {
		var err error
		if m, err = m.Copy(); err != nil {
			return xwidget.NewText(xwidget.Body, core.Sentence(err))
		}
		file = &listFile{fileName(m) + "-copy.xlsx", m.ClerksWriter("xlsx", false, s.desk.Me().System, s.desk.Now())}
		about, request = "You can send a copy of the list to your finance team.", "This is a copy. If you already have the list, do not pay it again."
	}
	draft := notice.Draft{Who: "Finance", Subject: "Rent owed to hosts for " + m.Name(), Private: true}
	draft.Body = "Hello,\n\nI have attached the list of rent owed to hosts for " + m.Name() + ".\n\n" +
		m.Balances().Total().Headline() + "\n\n" + request + "\n\n" + s.desk.Me().Name + "\n" + m.Trust
	if s.desk.Me().Rehearsal {
		draft.Body = report.PracticeMark + "\n\n" + draft.Body
	}
	row := xwidget.VBox(look.Space8)
	email := ui.CompactButton(xwidget.Secondary, "Email finance", func() {
		ui.SaveEmails(s.desk, fileName(m)+"-finance", s.withList(draft, m, *file), func(saved ui.Outbox) {
			row.Objects = append(row.Objects[:1], saved.Banner(s.desk, "Add your finance team’s address."))
			row.Refresh()
		})
	})
	row.Add(xwidget.Row(look.Space16, xwidget.Grow(xwidget.NewText(xwidget.Body, about)), email))
	return row
}

func (s *screen) withList(draft notice.Draft, m *payment.Month, file listFile) ui.WriteEmails {
	return func(ctx context.Context, folder string, _ func(int, int)) error {
		var list bytes.Buffer
		if err := file.write(&list); err != nil {
			return err
		}
		if err := s.desk.RecordExport(ctx, accesslog.Of(accesslog.RentOwed, m.People())); err != nil {
			return err
		}
		attached := email.Attachment{Name: file.name, MediaType: "application/octet-stream", Content: list.Bytes()}
		return savefile.WriteDrafts(ctx, folder, []notice.Draft{draft}, savefile.Attach(draft, attached))
	}
}
