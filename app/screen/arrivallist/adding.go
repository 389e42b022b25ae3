package arrivallist

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/xwidget"
)

func (s *screen) actions() []fyne.CanvasObject {
	return []fyne.CanvasObject{
		forms.SaveList{Desk: s.desk, Kind: savefile.ArrivalList, Capture: s.captureAll, Ticked: s.captureTicked}.Button(),
		xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Import a file", s.importFile),
		xwidget.NewIconButton(xwidget.Primary, look.IconPlus, "Add an arrival", s.record),
	}
}

func (s *screen) importFile() { s.desk.Go(ui.To(ui.PageImport).Set("what", "arrivals")) }

// record opens the form for one arrival.
func (s *screen) record() { s.desk.Go(ui.To(ui.PageArrival)) }

// Pasted takes rows from a spreadsheet to the import, which reads them from the clipboard itself.
func (s *screen) Pasted(text string) {
	if text == "" {
		s.desk.Toast("There is nothing to paste. Copy the rows from your spreadsheet first.", nil)
		return
	}
	s.desk.Go(ui.To(ui.PageImport).Set("what", "arrivals").Set("from", "clipboard"))
}

// Dropped takes a file to the import.
func (s *screen) Dropped(files []fyne.URI) {
	if len(files) > 0 {
		s.desk.Go(ui.To(ui.PageImport).Set("what", "arrivals").Set("file", files[0].Path()))
	}
}
