package sharing

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
)

// folderCard shows and changes the shared folder.
type folderCard struct {
	s      *screen
	body   *fyne.Container
	latest ui.Latest
	shown  *forms.FolderState
}

func (c *folderCard) content(s *screen) fyne.CanvasObject {
	c.s, c.body, c.shown = s, xwidget.VBox(look.Space16), nil
	return xwidget.NewTitledCard("Shared folder", c.body)
}

func (c *folderCard) load() {
	ui.Load(c.s.desk.Work(), &c.latest, c.s.data.SharedFolder, func(now forms.FolderState, err error) {
		switch {
		case err != nil:
			c.shown, c.body.Objects = nil, []fyne.CanvasObject{ui.Failure(err, c.load)}
		case c.shown != nil && *c.shown == now:
			return // a button that has the focus keeps it
		default:
			c.shown, c.body.Objects = &now, c.parts(now)
		}
		c.body.Refresh()
		if c.s.page != nil {
			c.s.page.Refresh()
		}
	})
}

func (c *folderCard) parts(now forms.FolderState) []fyne.CanvasObject {
	choose := func(label string) fyne.CanvasObject {
		return xwidget.NewButton(xwidget.Secondary, label, func() { forms.AskForFolder(c.s.desk, c.s.data, c.s.load) })
	}
	switch {
	case now.Path != "":
		var state fyne.CanvasObject = xwidget.NewText(xwidget.Body, "Settle checks this folder every 30 seconds while it is open.")
		if now.Problem != "" {
			state = xwidget.NewBanner(xwidget.BannerWarning, "", now.Problem)
		}
		return []fyne.CanvasObject{
			xwidget.NewText(xwidget.Strong, now.Path), state,
			xwidget.Flow(look.Space16, choose("Change folder"), xwidget.NewButton(xwidget.Secondary, "Stop using the folder", c.stop)),
		}
	case now.Asked != "":
		return []fyne.CanvasObject{
			xwidget.NewText(xwidget.Body, "Your colleagues use a folder called “"+now.Asked+"”. You have not chosen it yet."),
			xwidget.Flow(look.Space16, choose(forms.FolderLabel), xwidget.NewButton(xwidget.Secondary, "I share another way", c.stop)),
		}
	}
	return []fyne.CanvasObject{
		xwidget.NewText(xwidget.Body, "If your computers cannot connect, Settle can share changes automatically through a "+
			"folder in Teams, OneDrive or a network drive."),
		xwidget.Flow(look.Space16, choose(forms.FolderLabel)),
	}
}

func (c *folderCard) stop() {
	desk := c.s.desk
	desk.Ask(ui.Question{
		Title: "Work without the shared folder?", Verb: "Work without it",
		Body: "You will only share changes over a network connection or with transfer files. Nothing will be deleted.",
	}, func() {
		desk.Long("Leaving the shared folder", func(ctx context.Context, _ func(int, int)) error {
			return c.s.data.StopFolder(ctx)
		}, func(err error) {
			if err != nil {
				desk.Fail(err)
			}
			c.s.load()
		})
	})
}
