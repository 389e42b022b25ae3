package sharing

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// stick builds the card on bundles.
func (s *screen) stick() fyne.CanvasObject {
	s.result = xwidget.NewText(xwidget.Strong, "")
	s.result.Hide()
	return xwidget.NewTitledCard("Share by transfer file", xwidget.VBox(look.Space16,
		xwidget.NewText(xwidget.Body, "Save a transfer file and send it by email, on Teams or on a USB stick. "+
			"Ask the other person to import it and send one back. Only members’ computers can open these files. "+
			"Hosts and volunteers must swap them with a recruitment lead or coordinator, not with each other."),
		s.result,
		xwidget.Flow(look.Space16, xwidget.NewIconButton(xwidget.Secondary, look.IconDownload, "Save a transfer file", s.export),
			xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import a transfer file", s.choose))))
}

func (s *screen) showResult(sentence string) {
	s.result.SetContent(sentence)
	s.result.Hidden = sentence == ""
	s.page.Refresh() // which keeps the focused button in view
	s.desk.Toast(sentence, nil)
}

// clearResult clears the last bundle's result.
func (s *screen) clearResult() {
	s.result.SetContent("")
	s.result.Hide()
}

// export asks what goes in and where to.
func (s *screen) export() {
	since := ""
	chosen := xwidget.NewText(xwidget.Muted, "")
	chosen.Hide()
	what := xwidget.NewRadioGroup([]xwidget.Option{
		{Value: "all", Label: "Everything", Note: "for a new computer, or if you are not sure"},
		{Value: "since", Label: "Only what the other computer is missing", Note: "you will need a transfer file from that computer first"},
	}, func(o xwidget.Option) {
		if o.Value != "since" {
			since = ""
			chosen.Hide()
			return
		}
		s.desk.Open("Choose the other computer’s transfer file", extensions, func(path string) {
			since = path
			chosen.SetContent("Settle will leave out anything that is already in " + filepath.Base(path))
			chosen.Show()
		})
	})
	what.SetValue("all")
	photos := xwidget.NewCheckBox("Include photos", nil)
	photos.SetChecked(true)
	s.desk.Dialog("Save a transfer file", xwidget.VBox(look.Space16, xwidget.NewField("What do you want to include?", "", what), chosen, photos),
		ui.Verb{Text: "Not now", Kind: xwidget.Secondary},
		ui.Verb{Text: "Choose where to save", Kind: xwidget.Primary, Do: func() bool {
			b := Bundle{Since: since, Photos: photos.Checked}
			if what.Value() == "since" && since == "" {
				chosen.SetContent("Choose the other computer’s transfer file first, or select “Everything”.")
				chosen.Show()
				return false
			}
			s.desk.Save("Save the transfer file", fileName(s.desk.Me().Name, s.now()), func(path string) { s.exportTo(path, b) })
			return true
		}})
}

// fileName says who saved a transfer file and when, so that files in one inbox can be told apart.
func fileName(sender string, at time.Time) string {
	words := strings.FieldsFunc(strings.ToLower("settle "+sender), func(r rune) bool { return !unicode.IsLetter(r) })
	return fmt.Sprintf("%.40s-%s%s", strings.Join(words, "-"), at.In(core.London).Format("2006-01-02-150405"), ui.FileExtension)
}

// extensions are those of transfer files. Version 0.1.0 saved them as .bundle.
var extensions = []string{ui.FileExtension, ".bundle"}

func (s *screen) exportTo(path string, b Bundle) {
	s.clearResult()
	said := ""
	s.desk.Long("Saving the transfer file", func(ctx context.Context, progress func(done, total int)) (err error) {
		said, err = s.network.Export(ctx, path, b, progress)
		return err
	}, s.ended(&said))
}

func (s *screen) choose() { s.desk.Open("Import a transfer file", extensions, s.read) }

func (s *screen) read(path string) {
	s.clearResult()
	said := ""
	s.desk.Long("Importing the transfer file", func(ctx context.Context, progress func(done, total int)) (err error) {
		said, err = s.network.Import(ctx, path, progress)
		return err
	}, s.ended(&said))
}

// ended shows a job's result.
func (s *screen) ended(said *string) func(error) {
	return func(err error) {
		if err != nil {
			s.desk.Fail(err)
			return
		}
		s.showResult(*said)
		s.load()
	}
}

// Dropped reads a bundle that was dropped on the window.
func (s *screen) Dropped(files []fyne.URI) {
	if len(files) == 1 && files[0].Scheme() == "file" {
		s.read(files[0].Path())
		return
	}
	s.desk.Fail(core.Errorf(core.Invalid, "Drag and drop one transfer file at a time."))
}
