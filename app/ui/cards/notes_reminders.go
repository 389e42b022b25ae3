package cards

import (
	"context"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
)

const remindersShown = 100

type reminders struct {
	desk       ui.Desk
	data       caution.Source
	latest     ui.Latest
	body, page *fyne.Container
}

// NewReminders makes the page that lists open reminders, and adds a general one.
func NewReminders(desk ui.Desk, data caution.Source) ui.Screen {
	return &reminders{desk: desk, data: data}
}

// Content builds the page and begins to load it.
func (s *reminders) Content() fyne.CanvasObject {
	back := xwidget.NewButton(xwidget.Secondary, "Back to Home", func() { s.desk.Go(ui.To(ui.PageHome)) })
	s.body = xwidget.Stack(xwidget.NewText(xwidget.Muted, "Loading reminders…"))
	s.page = xwidget.NewPage(xwidget.NewPageHeader("Reminders", "Open reminders for you and your colleagues, in date order", back), s.body)
	s.load()
	return s.page
}

// Reload implements [ui.Reloader].
func (s *reminders) Reload(core.Change) { s.load() }

func (s *reminders) load() {
	read := func(ctx context.Context) (Notes, error) { return ReadNotes(ctx, s.data, diary.Nobody) }
	ui.Load(s.desk.Work(), &s.latest, read, func(n Notes, err error) {
		s.body.Objects[0] = s.list(n)
		if err != nil {
			s.body.Objects[0] = ui.Failure(err, s.load)
		}
		s.page.Refresh()
	})
}

func (s *reminders) list(n Notes) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, note := range n.reminders {
		text, actions := note.Text, xwidget.Flow(look.Space8, ui.WayButtons(s.desk, note.Ways())...)
		if note.About != diary.Nobody {
			text = note.AboutName + ": " + note.Excerpt()
			actions.Add(ui.CompactButton(xwidget.Quiet, "View person", func() { s.desk.Go(ui.ToNote(&note)) }))
		}
		rows = append(rows, xwidget.VBox(look.Space8, signedNote(&note, xwidget.NewText(xwidget.Strong, text)), actions))
	}
	switch len(rows) {
	case 0:
		rows = append(rows, xwidget.NewText(xwidget.Muted, "There are no open reminders."))
	case remindersShown:
		rows = append(rows, xwidget.NewText(xwidget.Muted, "Only the first "+strconv.Itoa(remindersShown)+" reminders are shown."))
	}
	buttons := n.buttons(s.desk, "All general reminders", "Add a general reminder")
	return xwidget.VBox(look.Space16, xwidget.Flow(look.Space8, buttons...), xwidget.NewCard(xwidget.Ruled(rows...)))
}
