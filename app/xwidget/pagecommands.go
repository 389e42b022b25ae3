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
		if !ok || b.Text == "" || slices.ContainsFunc(all, func(c Command) bool { return c.Title == b.Text }) {
			continue
		}
		all = append(all, Command{Title: b.Text, Hint: "Go to button", Icon: look.IconArrowRight, Run: func() {
			now := tabStops(page) // which may have been built again
			if i := slices.IndexFunc(now, func(s tabStop) bool { return s.purpose == stop.purpose }); i >= 0 {
				useKeyboard(true)
				focusOn(now[i].control)
			}
		}})
	}
	return all
}
