package callsheet

import (
	"context"
	"slices"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/privacy/accesslog"
)

// emails returns the drafts for the people who pass the filter, on any tab.
func (s *screen) emails() []notice.Draft {
	return notice.Drafts(callsIn(s.matching()), core.InstantOf(s.desk.Now()))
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
	all := s.emails()
	s.emailsButton.Text, s.emailsButton.Hidden = "Save "+emailsAndPacks(len(all), len(s.packsWith(all))), len(all) == 0
}

func emailsAndPacks(emails, packs int) string {
	if packs == 0 {
		return plural.Of(emails, "email")
	}
	return plural.Of(emails, "email") + " and " + plural.Of(packs, "pack")
}

// emailsTopic names this page's drafts in the outbox.
const emailsTopic = "requests"

func (s *screen) saveEmails() {
	s.focusList()
	all, calls := s.emails(), callsIn(s.matching())
	guests, phone, now := s.packsWith(all), s.desk.Setting(ui.SettingPhone), s.desk.Now()
	var packs []pack.Member
	ui.SaveEmails(s.desk, emailsTopic, func(ctx context.Context, folder string, progress func(int, int)) (err error) {
		if err = bookcall.SaveEmails(ctx, s.desk, s.data, folder, calls, now); err != nil {
			return err
		}
		if packs, err = s.readyPacks(ctx, guests, phone, now); len(packs) == 0 {
			return err
		}
		if err = s.desk.RecordExport(ctx, accesslog.Of(accesslog.Packs, len(packs))); err != nil {
			return err
		}
		_, err = pack.Folder{Path: folder, Drafts: true, Write: savefile.Write, Progress: progress}.Save(ctx, packs)
		return err
	}, func(saved ui.Outbox) { s.askWhichWereSent(saved, all, packs) })
}

// askWhichWereSent records the emails as they were saved, so any later news stays on the list.
func (s *screen) askWhichWereSent(saved ui.Outbox, all []notice.Draft, packs []pack.Member) {
	content := xwidget.VBox(look.Space8, saved.Banner(s.desk, savefile.SecureAdvice),
		xwidget.NewText(xwidget.Strong, "Untick any that you did not send. Mark the rest as sent, so that Settle knows who to tell if plans change."))
	var boxes []*xwidget.CheckBox
	addBox := func(label string) {
		box := xwidget.NewCheckBox(label, nil)
		box.Checked = true
		boxes, content.Objects = append(boxes, box), append(content.Objects, box)
	}
	for _, d := range all {
		addBox(d.Who + ": " + d.Subject)
		if d.Outside {
			content.Add(xwidget.NewBanner(xwidget.BannerWarning, "", d.Caution()))
		}
	}
	for _, p := range packs {
		addBox(p.Arrival.Name + ": Arrival pack")
	}
	if len(packs) > 0 {
		content.Add(xwidget.NewText(xwidget.Muted, packsAdvice))
	}
	s.desk.Dialog("Send "+emailsAndPacks(len(all), len(packs))+" from your mailbox", content, ui.Verb{Text: "Not now", Kind: xwidget.Secondary},
		ui.Verb{Text: "Mark as sent", Kind: xwidget.Primary, Do: func() bool {
			s.markSent(ticked(all, boxes), ticked(packs, boxes[len(all):]))
			if len(ticked(boxes, boxes)) == len(boxes) {
				ui.DiscardEmails(s.desk, emailsTopic)
			}
			return true
		}})
}

const packsAdvice = "For new Outlook or Outlook on the web, the packs are listed in emails-to-send.html. " +
	"For large print or another language, create the pack from the guest’s page instead."

func ticked[T any](all []T, boxes []*xwidget.CheckBox) (chosen []T) {
	for i := range all {
		if boxes[i].Checked {
			chosen = append(chosen, all[i])
		}
	}
	return chosen
}

// markSent leaves out a pack whose plans have changed since it was saved, because the guest still needs the new one.
func (s *screen) markSent(emails []notice.Draft, packs []pack.Member) {
	phone, now := s.desk.Setting(ui.SettingPhone), s.desk.Now()
	var latest []pack.Member
	ui.RunLong(s.desk, "Marking as sent", func(ctx context.Context, _ func(int, int)) (err error) {
		latest, err = s.readyPacks(ctx, arrivalsOf(packs), phone, now)
		return err
	}, func() {
		var sent command.Batch
		var changed []string
		for _, saved := range packs {
			if slices.ContainsFunc(latest, func(p pack.Member) bool { return p.Arrival.Arrival == saved.Arrival.Arrival && p.SamePlans(saved.Pack) }) {
				sent.Commands = append(sent.Commands, saved.MarkSent())
			} else {
				changed = append(changed, saved.Arrival.Name)
			}
		}
		done := emailsAndPacks(len(emails), len(sent.Commands)) + " marked as sent."
		if len(emails) > 0 {
			sent.Commands = append(sent.Commands, savefile.RecordDraftsSent(emails))
		}
		if len(sent.Commands) > 0 {
			s.desk.Act(sent, done, nil)
		}
		if len(changed) > 0 {
			s.desk.Fail(core.Errorf(core.Refused, "The details for %s have changed since you saved their pack. "+
				"It has not been marked as sent. Check their page, and send a new pack.", plural.And(changed)))
		}
	})
}
