package settings

import (
	"cmp"
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/backupplan"
	"settle.example/settle/marketplace"
)

// Backups is a [Machine] that can make backups automatically. Its methods are called in the background.
type Backups interface {
	BackupPlan(ctx context.Context) (backupplan.Plan, error)
	// UseBackupFolder makes a backup there at once.
	UseBackupFolder(ctx context.Context, folder string) error
	StopBackups(ctx context.Context) error
}

// backupCard shows and changes where automatic backups go.
type backupCard struct {
	desk    ui.Desk
	machine Backups
	chosen  func() // after a new folder has its first backup
	latest  ui.Latest

	folder      string
	status      *xwidget.Text
	problem     *fyne.Container
	stop, retry *xwidget.Button
	body        *fyne.Container
}

func (c *backupCard) content() fyne.CanvasObject {
	c.status, c.problem = xwidget.NewText(xwidget.Body, ""), xwidget.VBox(0)
	choose := xwidget.NewButton(xwidget.Secondary, "Choose a backup folder", func() {
		ui.ChooseFolder(c.desk.Window(), c.desk.Work(), "Choose a folder for backups", c.use)
	})
	c.retry = xwidget.NewButton(xwidget.Secondary, "Try again", func() { c.use(c.folder) })
	c.stop = xwidget.NewButton(xwidget.Secondary, "Stop automatic backups", func() {
		c.change("Stopping backups", "Automatic backups are off. Your existing backups have been kept.", c.machine.StopBackups, nil)
	})
	c.problem.Hidden, c.retry.Hidden, c.stop.Hidden = true, true, true
	c.body = xwidget.VBox(look.Space16, c.problem, c.status, xwidget.Flow(look.Space16, c.retry, choose, c.stop),
		xwidget.NewText(xwidget.Muted, "Use a folder away from this computer, such as your own network drive or OneDrive. "+
			"Parts of a backup are not encrypted, so do not share the folder. To restore a backup on a new computer, "+
			"you will also need your scheme’s recovery file. Keep that file somewhere else."))
	return xwidget.NewTitledCard("Automatic backups", c.body)
}

func (c *backupCard) load() {
	ui.Load(c.desk.Work(), &c.latest, c.machine.BackupPlan, func(p backupplan.Plan, err error) {
		if err != nil {
			c.status.SetContent(marketplace.Sentence(err))
			return
		}
		c.folder = p.Folder
		c.status.SetContent(cmp.Or(p.Sentence(), "Automatic backups are off. Choose a folder to turn them on."))
		c.problem.Objects = nil
		if p.Problem != "" {
			c.problem.Add(xwidget.NewBanner(xwidget.BannerWarning, "", p.Problem))
		}
		c.problem.Hidden, c.retry.Hidden, c.stop.Hidden = p.Problem == "", p.Problem == "", p.Folder == ""
		c.body.Refresh()
	})
}

func (c *backupCard) use(folder string) {
	done := "Automatic backups are on, and a backup has been saved."
	if c.folder != "" && c.folder != folder {
		done += " Your earlier backups are still in " + c.folder + "."
	}
	var next func()
	if c.folder != folder {
		next = c.chosen
	}
	c.change("Making a backup", done, func(ctx context.Context) error { return c.machine.UseBackupFolder(ctx, folder) }, next)
}

func (c *backupCard) change(title, done string, do func(context.Context) error, next func()) {
	deskwork.Long(c.desk, title, func(ctx context.Context, _ func(int, int)) error { return do(ctx) }, func() {
		c.desk.Toast(done, nil)
		c.load()
		if next != nil {
			next()
		}
	})
}
