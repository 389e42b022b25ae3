package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// ButtonCommands offers a page's buttons in the [CommandPalette]. A command only moves to its button, because the
// palette does not show what the button would act on.
func ButtonCommands(page fyne.CanvasObject) (all []Command) {
	for _, stop := range tabStops(page) {
		b, ok := stop.control.(*Button)
		if !ok {
			continue
		}
		for _, action := range append([]*Button{b}, b.Menu()...) {
			title := action.Text
			if title == "" || slices.ContainsFunc(all, func(c Command) bool { return c.Title == title }) {
				continue
			}
			run := func() { goToButton(page, stop.purpose, title) }
			all = append(all, Command{Title: title, Hint: "Go to button", Icon: look.IconArrowRight, Run: run})
		}
	}
	return all
}

// goToButton focuses a button, and opens its menu if the action is there. The page may have been built again.
func goToButton(page fyne.CanvasObject, wanted purpose, action string) {
	for _, stop := range tabStops(page) {
		if stop.purpose != wanted {
			continue
		}
		b := stop.control.(*Button)
		useKeyboard(true)
		focusOn(b)
		if i := slices.IndexFunc(b.Menu(), func(item *Button) bool { return item.Text == action }); i >= 0 {
			b.menu.show(i)
		}
		return
	}
}
