package offer

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
)

// airportChoice shows the local airports as tick boxes, and the others in a list.
type airportChoice struct {
	ref     *assets.Reference
	changed func()
	ticks   *xwidget.CheckGroup
	other   *xwidget.Select
	box     *fyne.Container
}

func newAirportChoice(ref *assets.Reference, changed func()) *airportChoice {
	c := &airportChoice{ref: ref, changed: changed, box: xwidget.VBox(look.Space8)}
	c.other = xwidget.Named("Other airports", xwidget.NewSelect("Add another airport", nil, func(o xwidget.Option) {
		c.show(append(c.ticks.Values(), o.Value))
		changed()
	}))
	c.show(nil)
	return c
}

func (c *airportChoice) show(ticked []string) {
	var shown, others []xwidget.Option
	airports, local := c.ref.AirportsLocalFirst()
	for i, a := range airports {
		if option := (xwidget.Option{Value: a.Code, Label: a.Name}); i < local || slices.Contains(ticked, a.Code) {
			shown = append(shown, option)
		} else {
			others = append(others, option)
		}
	}
	c.ticks = xwidget.NewCheckGroup(shown, true, func([]string) { c.changed() })
	c.ticks.SetValues(ticked...)
	c.other.SetOptions(others)
	c.box.Objects = []fyne.CanvasObject{xwidget.NewField("Airports", "If you can go to any airport, you do not need to select any", c.ticks), c.other}
	c.box.Refresh()
}
