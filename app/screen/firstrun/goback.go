package firstrun

import (
	"context"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// profileWarning is nil unless the data would be lost at log-off.
func (p *page) profileWarning() fyne.CanvasObject {
	if !p.joinable || !p.backend.DeletedAtLogOff() {
		return nil
	}
	return xwidget.NewBanner(xwidget.BannerWarning, "Windows may delete your Settle data when you log off",
		"Before you join or set up a system, ask your IT team for a folder that will not be deleted. "+
			"They can set this up using Settle’s “Data” policy setting.")
}

// goBack offers the copy from before an update. It is nil if there is none.
func (p *page) goBack(err error) fyne.CanvasObject {
	path, made := p.backend.EarlierCopy(err)
	if path == "" {
		return nil
	}
	restore := func() {
		p.run("Restoring the earlier copy", func(sentence string) { p.showNotice("Your data has been restored", sentence) },
			func(ctx context.Context, progress func(int, int)) (string, error) {
				return p.backend.Restore(ctx, Restoring{File: path}, progress)
			})
	}
	return xwidget.NewTitledCard("Restore your data from before the update", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Settle saved a copy of your data on "+core.DateOf(made).Long()+
			". If you restore it, any changes you have shared since then will be downloaded from other computers. "+
			"You will need to enter any other changes again."),
		xwidget.Row(0, xwidget.NewButton(xwidget.Secondary, "Restore this copy", restore))))
}
