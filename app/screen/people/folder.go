package people

import (
	"path/filepath"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// adviseOnFolder adds to an invitation's dialog. It says how the person joins through the shared folder, or offers one if
// the file would have to carry the records.
func (s *screen) adviseOnFolder(content *fyne.Container, name string, roles core.Roles, noNode bool) {
	advice := xwidget.VBox(look.Space8)
	content.Add(advice)
	var load func()
	load = func() {
		ui.Load(s.desk.Work(), new(ui.Latest), s.data.SharedFolder, func(now forms.FolderState, _ error) {
			switch {
			case now.Path != "":
				advice.Objects = []fyne.CanvasObject{
					xwidget.NewText(xwidget.Strong, "Give "+name+" permission to edit the shared folder “"+filepath.Base(now.Path)+
						"”. Settle will ask them to choose it."),
					xwidget.NewText(xwidget.Body, computer.InviterMustOpen),
				}
			case noNode:
				advice.Objects = []fyne.CanvasObject{
					xwidget.NewText(xwidget.Muted, recordsWarning(roles)),
					xwidget.NewText(xwidget.Body, "Laptops at different trusts usually cannot connect to each other. "+
						"To share changes automatically, choose a shared folder before you save the invitation."),
					xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, forms.FolderLabel, func() { forms.AskForFolder(s.desk, s.data, load) })),
				}
			}
			advice.Hidden = len(advice.Objects) == 0
			content.Refresh()
		})
	}
	load()
}

func (s *screen) usesFolder() bool { return s.desk.Sharing().Route == computer.ByFolder }

// withFolderAccess adds a reminder to the text about a removal.
func (s *screen) withFolderAccess(text string) string {
	if !s.usesFolder() {
		return text
	}
	if s.desk.Sharing().IsCatchingUp {
		text += " This computer was restored and is not up to date yet, so you could lose their latest work. If you can, wait until it is."
	}
	return text + " " + computer.RemoveFolderAccess
}
