package callsheet

import (
	"context"

	"settle.example/settle/app/internal/drafts"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/notice"
)

// emails returns the drafts for the people who pass the filter, on any tab.
func (s *screen) emails() []notice.Draft {
	return notice.Drafts(callsIn(s.matching()), marketplace.InstantOf(s.desk.Now()))
}

func callsIn(items []*item) (calls []notice.Notice) {
	for _, it := range items {
		if it.needsCall() {
			calls = append(calls, *it.notice)
		}
	}
	return calls
}

func (s *screen) showEmails() {
	n := len(s.emails())
	s.emailsButton.Text, s.emailsButton.Hidden = "Save "+plural.Of(n, "email"), n == 0
}

func (s *screen) saveEmails() {
	s.focusList()
	name := "emails-" + s.desk.Now().In(marketplace.London).Format("2006-01-02-150405")
	s.desk.Save("Save the emails in a new folder", name, func(folder string) {
		all := s.emails()
		s.desk.Long("Saving emails", func(ctx context.Context, _ func(int, int)) error {
			if err := ui.RecordExport(ctx, s.desk, accesslog.Of(accesslog.DraftEmails, len(all))); err != nil {
				return err
			}
			return drafts.Save(ctx, folder, all)
		}, func(err error) {
			if err != nil {
				s.desk.Fail(err)
				return
			}
			s.askWhichWereSent(folder, all)
		})
	})
}

// askWhichWereSent records the emails as they were saved, so any later news stays on the list.
func (s *screen) askWhichWereSent(folder string, all []notice.Draft) {
	content := xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Body, "The emails are in "+folder+". "+drafts.Advice),
		xwidget.Flow(0, xwidget.NewButton(xwidget.Secondary, "Open folder", func() { ui.OpenSaved(s.desk, folder) })),
		xwidget.NewText(xwidget.Strong, "Untick any that you did not send."))
	boxes := make([]*xwidget.CheckBox, len(all))
	for i, d := range all {
		boxes[i] = xwidget.NewCheckBox(d.Who+": "+d.Subject, nil)
		boxes[i].Checked = true
		content.Objects = append(content.Objects, boxes[i])
		if d.Outside {
			content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", d.Caution()))
		}
	}
	s.desk.Dialog("Send "+plural.Of(len(all), "email")+" from your mailbox", content, ui.Verb{Text: "Not now", Kind: xwidget.Secondary},
		ui.Verb{Text: "Mark as sent", Kind: xwidget.Primary, Do: func() bool {
			var sent []notice.Draft
			for i, d := range all {
				if boxes[i].Checked {
					sent = append(sent, d)
				}
			}
			s.desk.Act(drafts.Sent(sent), plural.Of(len(sent), "email")+" marked as sent.", nil)
			return true
		}})
}
