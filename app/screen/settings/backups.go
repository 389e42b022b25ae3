package settings

import (
	"cmp"
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Backups makes backups automatically. Its methods are called in the background.
type Backups interface {
	BackupPlan(ctx context.Context) (computer.BackupPlan, error)
	// SuggestBackupFolder returns "" if it finds none. local means that the folder would be lost with this computer.
	SuggestBackupFolder() (folder string, local bool)
	// UseBackupFolder makes a backup there at once.
	UseBackupFolder(ctx context.Context, folder string) error
	StopBackups(ctx context.Context) error
}

// backupCard shows and changes where automatic backups go.
type backupCard struct {
	desk    ui.Desk
	machine Backups
	loaded  func(computer.BackupPlan) // may be nil
	latest  ui.Latest

	folder, suggestedFolder        string
	suggestsAway                   bool // the suggested folder is away from this computer
	status                         *xwidget.Text
	problem, body                  *fyne.Container
	suggested, choose, stop, retry *xwidget.Button
}

// backupState is the plan and, while backups are off, a folder to suggest.
type backupState struct {
	computer.BackupPlan
	suggested      string
	suggestedLocal bool
}

func (c *backupCard) content(title string) fyne.CanvasObject {
	c.status, c.problem = xwidget.NewText(xwidget.Body, ""), xwidget.VBox(0)
	c.suggested = xwidget.NewButton(xwidget.Secondary, "Use the suggested folder", func() { c.use(c.suggestedFolder) })
	c.choose = xwidget.NewButton(xwidget.Secondary, "Choose a backup folder", func() {
		ui.ChooseFolder(c.desk.Window(), c.desk.Work(), "Choose a folder for backups", c.use)
	})
	c.retry = xwidget.NewButton(xwidget.Secondary, "Try again", func() { c.use(c.folder) })
	c.stop = xwidget.NewButton(xwidget.Secondary, "Stop automatic backups", func() {
		c.change("Stopping backups", "Automatic backups are off. Your existing backups have been kept.", c.machine.StopBackups)
	})
	c.problem.Hidden, c.suggested.Hidden, c.retry.Hidden, c.stop.Hidden = true, true, true, true
	c.body = xwidget.VBox(look.Space16, c.problem, c.status, xwidget.Flow(look.Space16, c.retry, c.suggested, c.choose, c.stop))
	return xwidget.NewTitledCard(title, c.body)
}

func (c *backupCard) load() {
	ui.Load(c.desk.Work(), &c.latest, func(ctx context.Context) (now backupState, err error) {
		if now.BackupPlan, err = c.machine.BackupPlan(ctx); now.Folder == "" {
			now.suggested, now.suggestedLocal = c.machine.SuggestBackupFolder()
		}
		return now, err
	}, func(now backupState, err error) {
		if err != nil {
			c.status.SetContent(core.Sentence(err))
			return
		}
		c.folder, c.suggestedFolder = now.Folder, now.suggested
		c.suggestsAway = now.suggested != "" && !now.suggestedLocal
		c.status.SetContent(cmp.Or(now.Sentence(), now.advice()))
		c.problem.Objects = nil
		if now.Problem != "" {
			c.problem.Add(xwidget.NewBanner(xwidget.BannerWarning, "", now.Problem))
		}
		c.problem.Hidden, c.retry.Hidden = now.Problem == "", now.Problem == ""
		c.suggested.Hidden, c.stop.Hidden = now.suggested == "", now.Folder == ""
		c.body.Refresh()
		if c.loaded != nil {
			c.loaded(now.BackupPlan)
		}
	})
}

// advice is for a computer whose backups are off.
func (b backupState) advice() string {
	const off = "Automatic backups are off. "
	const away = "Choose a folder away from this computer, such as your own OneDrive or network drive."
	switch {
	case b.suggested == "":
		return off + away
	case b.suggestedLocal:
		return off + away + " If you do not have one yet, Settle suggests " + b.suggested + ", which would be lost with this computer."
	}
	return off + "Settle suggests saving them in " + b.suggested + ". They are encrypted."
}

func (c *backupCard) use(folder string) {
	done := "Automatic backups are on, and a backup has been saved."
	if c.folder != "" && c.folder != folder {
		done += " Your earlier backups are still in " + c.folder + "."
	}
	c.change("Making a backup", done, func(ctx context.Context) error { return c.machine.UseBackupFolder(ctx, folder) })
}

func (c *backupCard) change(title, done string, do func(context.Context) error) {
	ui.RunLong(c.desk, title, func(ctx context.Context, _ func(int, int)) error { return do(ctx) }, func() {
		c.desk.Toast(done, nil)
		c.load()
	})
}
