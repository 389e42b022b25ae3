package parts

import (
	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// QuietCell turns a tag into plain text, unless it shows a problem or that someone has to act.
func QuietCell(c xwidget.Cell) xwidget.Cell {
	if c.Tag == "" || c.Tone == look.Danger || c.Tone == look.Warning || c.Tone == look.Purple {
		return c
	}
	return xwidget.Cell{Text: c.Tag, Secondary: c.Secondary}
}
