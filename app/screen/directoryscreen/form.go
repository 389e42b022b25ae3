package directoryscreen

import (
	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
)

// form edits one entry.
type form struct {
	item     directory.Item
	texts    map[*string]*xwidget.TextField // by the detail of item that each edits
	fields   map[string]*xwidget.Field      // by the name that errors use
	category *xwidget.Select
	date     *xwidget.DateField
	lastDay  *xwidget.DateField
	content  *fyne.Container
}

func (f *form) field(name, label string, input xwidget.Input) *xwidget.Field {
	f.fields[name] = xwidget.NewField(label, "", input).WithKey(name)
	return f.fields[name]
}

func (f *form) text(name, label string, detail *string) *xwidget.Field {
	input := xwidget.NewTextField("")
	if input.MaxLength = core.MaxLine; detail == &f.item.Description {
		input = xwidget.NewTextArea(2, directory.MaxDescription)
	}
	input.SetText(*detail)
	f.texts[detail] = input
	return f.field(name, label, input)
}

func (f *form) isEvent() bool { return directory.Category(f.category.Value()) == directory.Event }

func (s *screen) newForm(item directory.Item) *form {
	f := &form{item: item, texts: map[*string]*xwidget.TextField{}, fields: map[string]*xwidget.Field{}}
	f.date = xwidget.NewDateField(nil)
	f.date.Now = s.desk.Now
	f.date.SetValue(ui.DayOf(item.Date))
	f.lastDay = xwidget.NewDateField(nil)
	f.date.Ahead, f.lastDay.Ahead = true, true
	f.lastDay.Now = s.desk.Now
	f.lastDay.SetValue(ui.DayOf(item.LastDay))
	dates := xwidget.Columns(2, 180, look.Space16, f.field("date", "Date", f.date), f.field("last_day", "Last day (optional)", f.lastDay))
	f.category = xwidget.NewSelect("Select a category", categoryOptions(), func(xwidget.Option) {
		dates.Hidden = !f.isEvent()
		f.content.Refresh()
	})
	f.category.SetValue(string(item.Category))
	dates.Hidden = !f.isEvent()
	note := "Everyone who uses Settle can read this entry, and it is printed in arrival packs. " +
		"Ask permission before you list someone’s personal details."
	if s.directory.Inherits(item.ID) {
		note = "Your changes will only apply to " + s.ownerName(s.org) + "."
	}
	it := &f.item
	pair := func(a, b fyne.CanvasObject) fyne.CanvasObject { return xwidget.Columns(2, 180, look.Space16, a, b) }
	f.content = xwidget.VBox(look.Space8, xwidget.NewText(xwidget.Muted, note),
		pair(f.text("name", "Name", &it.Name), f.field("category", "Category", f.category)), dates,
		f.text("description", "Description (optional)", &it.Description),
		pair(f.text("phone", "Phone (optional)", &it.Phone), f.text("email", "Email (optional)", &it.Email)),
		pair(f.text("website", "Website (optional)", &it.Website), f.text("times", "Times (optional)", &it.Times)),
		f.text("address", "Address (optional)", &it.Address))
	return f
}

// read fills f.item, and reports whether the dates could be read.
func (f *form) read() bool {
	for detail, input := range f.texts {
		*detail = input.Text()
	}
	if f.item.Category, f.item.Date, f.item.LastDay = directory.Category(f.category.Value()), 0, 0; !f.isEvent() {
		return true
	}
	day, err := f.date.Value()
	last, errLast := f.lastDay.Value()
	f.item.Date, f.item.LastDay = ui.DateOf(day), ui.DateOf(last)
	return f.fields["date"].Check(err) && f.fields["last_day"].Check(errLast)
}

// edit changes an entry, or adds one that has no ID.
func (s *screen) edit(it directory.Item) {
	f, title := s.newForm(it), "Edit entry"
	if it.ID.IsZero() {
		title = "Add an entry"
	}
	ui.ActForm{
		Title: title, Verb: "Save entry", Cancel: "Cancel", Content: []fyne.CanvasObject{f.content},
		Run: func(done func(command.Receipt), failed func(error)) {
			if !f.read() {
				failed(nil)
				return
			}
			toast := "The entry has been saved."
			if f.item.Past(s.today()) {
				toast = "The event has been saved, but it is not shown because its date has passed."
			}
			s.desk.Try(s.directory.Save(f.item), toast, done, failed)
		},
	}.Show(s.desk)
}
