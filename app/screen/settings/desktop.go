package settings

import (
	"context"
	"io"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// Desktop starts Settle at log-on, and keeps a log. Its methods are called in the background.
type Desktop interface {
	StartsAtLogOn() (on, hasTray bool)
	SetStartAtLogOn(on bool) error
	WriteLog(io.Writer) error
}

// logOn builds the card for the tray and starting at log-on.
func (s *screen) logOn() fyne.CanvasObject {
	type state struct{ on, hasTray bool }
	note := xwidget.NewText(xwidget.Muted, "")
	var box *xwidget.CheckBox
	var latest ui.Latest
	show := func(change func() error) {
		ui.Load(s.desk.Work(), &latest, func(context.Context) (now state, err error) {
			err = change()
			now.on, now.hasTray = s.machine.StartsAtLogOn()
			return now, err
		}, func(now state, err error) {
			if err != nil {
				s.desk.Fail(err)
			}
			box.SetChecked(now.on)
			if now.hasTray {
				note.SetContent("If you turn this on, Settle keeps running after you close its window and notifies you " +
					"about new tasks. To open or quit Settle, use its icon near the clock. Notifications never show names.")
			} else {
				note.SetContent("Settle cannot show its icon on this desktop, so it cannot notify you about new tasks. " +
					"If you turn this on, the Settle window will open when you log on.")
			}
		})
	}
	box = xwidget.NewCheckBox("Start Settle when I log on", func(on bool) {
		show(func() error { return s.machine.SetStartAtLogOn(on) })
	})
	show(func() error { return nil })
	return xwidget.NewTitledCard("Notifications", xwidget.VBox(look.Space16, box, note))
}

// problems builds the card for the log.
func (s *screen) problems() fyne.CanvasObject {
	save := func() {
		file := ui.FileToSave{Title: "Save the log", Name: "settle-log-" + core.DateOf(s.desk.Now()).String() + ".txt", What: "The log"}
		file.Save(s.desk, func(ctx context.Context, path string) error {
			return savefile.Write(ctx, path, file.What, s.machine.WriteLog)
		})
	}
	return xwidget.NewTitledCard("If something goes wrong", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Save the log and send it to your coordinator or IT team. "+
			"The log lists errors and does not include personal details."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Save the log", save))))
}
