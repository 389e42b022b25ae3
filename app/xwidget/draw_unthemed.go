package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"
)

// unthemed keeps the widget that embeds it, and its children, out of any theme override around it. Fyne loads its fonts
// again for each override in which it paints text, and keeps them. That is several megabytes for each field and list.
type unthemed struct{}

// SetDeviceIsMobile is how Fyne recognises a nested override, which it leaves alone.
func (unthemed) SetDeviceIsMobile(bool) {}

// unthemedParts draws another widget's parts, so that a theme override applies only to that widget itself.
type unthemedParts struct {
	widget.BaseWidget
	unthemed
	renderer fyne.WidgetRenderer
}

func withUnthemedParts(r fyne.WidgetRenderer) fyne.WidgetRenderer {
	parts := &unthemedParts{renderer: r}
	parts.ExtendBaseWidget(parts)
	return widget.NewSimpleRenderer(parts)
}

// CreateRenderer returns the other widget's renderer.
func (p *unthemedParts) CreateRenderer() fyne.WidgetRenderer { return p.renderer }
