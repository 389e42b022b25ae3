package ui

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/disk"
	"settle.example/settle/internal/plural"
)

// Outbox is a folder of drafts that [SaveEmails] has saved.
type Outbox struct {
	Folder string
	drafts []string
}

// WriteEmails saves drafts as .eml files in a folder that it creates. It runs in the background.
type WriteEmails func(ctx context.Context, folder string, progress func(done, total int)) error

// SaveEmails is how every draft that is a file leaves the window. A single draft opens, and for several their folder does.
// Nobody is asked where to save, because the usual folders are often shared. about is an ID or a topic. Earlier drafts
// about it are deleted, so that an out-of-date one cannot be sent.
func SaveEmails(desk Desk, about string, write WriteEmails, done func(Outbox)) {
	var saved Outbox
	data, now := desk.DataFolder(), desk.Now()
	RunLong(desk, "Preparing to email", func(ctx context.Context, progress func(int, int)) error {
		disk.RemoveFromOutbox(data, about)
		saved.Folder = disk.OutboxFolder(data, about, now)
		if err := write(ctx, saved.Folder, progress); err != nil {
			disk.RemoveFromOutbox(data, about)
			return err
		}
		var err error
		saved.drafts, err = fs.Glob(os.DirFS(saved.Folder), "*.eml")
		return err
	}, func() {
		done(saved)
		if len(saved.drafts) == 1 {
			OpenSaved(desk, filepath.Join(saved.Folder, saved.drafts[0]))
		} else if len(saved.drafts) > 1 {
			OpenSaved(desk, saved.Folder)
		}
	})
}

// DiscardEmails deletes drafts that have been sent.
func DiscardEmails(desk Desk, about string) {
	data := desk.DataFolder()
	desk.Work().Start(func(context.Context) { disk.RemoveFromOutbox(data, about) })
}

// Advice says what to do next.
func (o Outbox) Advice() string {
	switch len(o.drafts) {
	case 0:
		return "There is nobody to email."
	case 1:
		return "Check the draft and send it. For webmail, open its folder. " + disk.OutboxNotice
	}
	return "Send the " + plural.Of(len(o.drafts), "draft") + " in the folder. For webmail, open its web page. " + disk.OutboxNotice
}

// Banner shows the advice, after anything to know before sending.
func (o Outbox) Banner(desk Desk, caution string) fyne.CanvasObject {
	banner := xwidget.NewBanner(xwidget.BannerInfo, "", strings.TrimSpace(caution+" "+o.Advice()))
	banner.AddBelow(CompactButton(xwidget.Secondary, "Open folder", func() { OpenSaved(desk, o.Folder) }))
	return banner
}
