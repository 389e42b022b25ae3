package capscreen

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
)

// Where the averages of a new version come from.
const (
	keepAverages   = "kept"
	enterAverages  = "own"
	importAverages = "import"
	raiseAverages  = "raise"
	loadRates      = "rates"
	newerAverages  = "newer"
	resetAverages  = "published"
)

// averagesPart is the part of the form that changes the average rents.
type averagesPart struct {
	f    *form
	base *core.Cap
	box  *fyne.Container

	how           *xwidget.Select
	raise, source *xwidget.TextField
	replace       *xwidget.CheckBox
	entered       []enteredAverage
	enteredBox    *fyne.Container
	fileName      *xwidget.Text
	file          *rentcap.File
	fileProblem   error
	reading       ui.Latest

	howField, areaField, raiseField, sourceField *xwidget.Field
}

type enteredAverage struct {
	area string
	rent *xwidget.MoneyField
}

func newAveragesPart(f *form, base *core.Cap) *averagesPart {
	a := &averagesPart{f: f, base: base, box: xwidget.VBox(look.Space16), enteredBox: xwidget.Columns(2, 200, look.Space16)}
	a.how = xwidget.NewSelect("", []xwidget.Option{
		{Value: keepAverages, Label: "Keep the current averages"},
		{Value: newerAverages, Label: "Use Settle’s newer estimates and keep entered averages"},
		{Value: enterAverages, Label: "Enter local averages or add an area"},
		{Value: importAverages, Label: "Import the Shadow List of Rents or local averages"},
		{Value: raiseAverages, Label: "Raise all averages by a percentage"},
		{Value: loadRates, Label: "Import the Local Housing Allowance workbook"},
		{Value: resetAverages, Label: "Go back to the built-in estimates"},
	}, func(xwidget.Option) {
		a.arrange()
		f.updatePreview()
	})
	a.how.SetValue(keepAverages)
	a.raise, a.source = xwidget.NewTextField(""), xwidget.NewTextField("")
	a.raise.Suffix, a.raise.Chars, a.raise.MaxLength, a.source.MaxLength = "%", 6, 6, core.MaxLine
	a.raise.OnChanged = func(string) { f.updatePreview() }
	a.replace = xwidget.NewCheckBox("Also replace averages that a coordinator has entered or raised", func(bool) { f.updatePreview() })
	area := xwidget.NewLookup("Select an area", a.suggestAreas, nil)
	area.OnChosen = func(o xwidget.Option) {
		area.SetChosen(xwidget.Option{})
		a.addArea(o.Value)
	}
	a.howField = xwidget.NewField("Average rents", rentcap.CautionFor(base), a.how)
	a.areaField = xwidget.NewField("Rental area", "Select each area you want to change, or enter the name of a new one", area)
	a.raiseField = xwidget.NewField("Increase", "", a.raise)
	a.sourceField = xwidget.NewField("Source of the figures", "Enter where the figures come from, such as a council survey "+
		"and its date. Hosts can see this.", a.source)
	a.arrange()
	return a
}

// arrange shows the fields for the chosen way.
func (a *averagesPart) arrange() {
	a.file, a.fileProblem, a.fileName = nil, incomplete("file", "Choose a file."), xwidget.NewText(xwidget.Muted, "")
	chooser := xwidget.Row(look.Space16, xwidget.NewButton(xwidget.Secondary, "Choose a file", a.chooseFile), xwidget.Grow(a.fileName))
	a.sourceField.Hidden = false
	var fields []fyne.CanvasObject
	switch a.how.Value() {
	case enterAverages:
		fields = append(fields, a.areaField, a.enteredBox, a.sourceField)
	case raiseAverages:
		fields = append(fields, a.raiseField, a.sourceField)
	case importAverages:
		a.fileName.Content = "Choose the Valuation Office Agency’s Shadow List of Rents from GOV.UK, or your own file with " +
			"the columns “Area” and “Average rent a week”."
		fields = append(fields, chooser, a.sourceField)
	case loadRates:
		a.fileName.Content = "Choose the Valuation Office Agency’s latest " +
			"Local Housing Allowance workbook from GOV.UK. Settle uses its sheet of 30th percentile rents."
		fields = append(fields, chooser, a.replace)
	}
	a.box.Objects = append([]fyne.CanvasObject{a.howField}, fields...)
}

func (a *averagesPart) suggestAreas(typed string) (options []xwidget.Option) {
	ref := a.f.s.desk.Reference()
	areas, _ := ref.AreasLocalFirst(ref.Areas())
	for _, area := range areas {
		if written.Holds(written.Fold(area), typed) {
			options = append(options, xwidget.Option{Value: area, Label: area})
		}
	}
	if name, known := region.AreaNamed(areas, typed); !known && name != "" {
		options = append(options, xwidget.Option{Value: name, Label: name, Note: "Add as a new area"})
	}
	return options
}

func (a *averagesPart) addArea(area string) {
	if area == "" || slices.ContainsFunc(a.entered, func(e enteredAverage) bool { return e.area == area }) {
		return
	}
	rent, hint := xwidget.NewMoneyField("a week"), "Without bills"
	if now, ok := a.base.Areas[area]; ok {
		hint += ". Currently " + now.Average.String() + "."
	}
	rent.OnChanged = func(string) { a.f.updatePreview() }
	field := xwidget.NewField(area, hint, rent)
	a.entered = append(a.entered, enteredAverage{area, rent})
	a.enteredBox.Add(field)
	a.f.updatePreview()
	field.Focus()
}

func (a *averagesPart) chooseFile() {
	desk, how := a.f.s.desk, a.how.Value()
	desk.Open("Choose a file of average rents", []string{".csv", ".xlsx"}, func(path string) {
		ui.Load(desk.Work(), &a.reading, func(context.Context) (*rentcap.File, error) {
			return intake.ReadRents(path, "", how == loadRates)
		}, func(file *rentcap.File, err error) {
			if how != a.how.Value() {
				return
			}
			a.file, a.fileProblem = file, err
			a.sourceField.Hidden = err == nil && (file.Measured || file.Rates) // an official file is its own source
			a.fileName.SetContent(filepath.Base(path))
			if err != nil {
				a.f.refuse(err)
			} else {
				a.f.wrong.Update()
			}
			if err == nil && file.April > ui.DateIn(a.f.from) {
				a.f.from.SetValue(file.April.Time())
			}
			a.f.dateChanged()
		})
	})
}

// read adds the chosen way to a change.
func (a *averagesPart) read(c *rentcap.Change) (err error) {
	c.Source = a.source.Text()
	switch a.how.Value() {
	case newerAverages:
		c.Newer = true
	case resetAverages:
		c.BuiltIn = true
	case loadRates:
		c.File, c.ReplaceEntered, c.Source, err = a.file, a.replace.Checked, "", a.fileProblem
	case importAverages:
		c.File, err = a.file, a.fileProblem
	case raiseAverages:
		if c.Raise, err = strconv.ParseFloat(strings.Trim(a.raise.Text(), " %"), 64); err != nil || c.Raise == 0 {
			return incomplete("raise", "Enter the increase as a number, like 12.5.")
		}
	case enterAverages:
		for _, e := range a.entered {
			if week := ui.PenceIn(e.rent); week > 0 {
				c.Averages = append(c.Averages, rentcap.Average{Area: e.area, Week: week, New: true})
			} else if strings.TrimSpace(e.rent.Text()) != "" {
				err = incomplete("average", "Enter the average for "+e.area+" in pounds, like 110.50.")
			}
		}
		if len(c.Averages) == 0 {
			return cmp.Or(err, incomplete("average", "Select a rental area and enter its average rent."))
		}
	}
	return err
}
