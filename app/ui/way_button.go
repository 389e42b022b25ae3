package ui

import (
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace"
)

// WayButton returns a full-size button for one way.
func WayButton(desk Desk, w marketplace.Way) *xwidget.Button {
	return xwidget.NewButton(xwidget.Secondary, w.Label, func() { follow(desk, w) })
}
