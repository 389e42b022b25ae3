package parts

import (
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/payment"
)

// Fact is a labelled value. One with no value is left out, and a layout with no facts is nil.
type Fact struct {
	Label, Value string
	Detail       string            // small print that qualifies the value
	Open         func()            // makes the value a link
	Extra        fyne.CanvasObject // follows the value, such as a tag or a phone number
}

const (
	across     = 3
	factLeast  = 150
	sumAcross  = 5
	sumLeast   = 120
	labelWidth = 112
)

// Figures shows the facts that a page is about, large and side by side.
func Figures(facts ...Fact) fyne.CanvasObject {
	return columns(across, factLeast, xwidget.Value, facts)
}

// Sum is [Figures] for a total and its parts, which are closer together so that they stay on one line.
func Sum(facts ...Fact) fyne.CanvasObject { return columns(sumAcross, sumLeast, xwidget.Value, facts) }

// Facts shows facts side by side.
func Facts(facts ...Fact) fyne.CanvasObject { return columns(across, factLeast, xwidget.Body, facts) }

// List shows facts under one another, for a narrow card.
func List(facts ...Fact) fyne.CanvasObject { return columns(1, factLeast, xwidget.Body, facts) }

func columns(most int, least float32, style xwidget.TextStyle, facts []Fact) fyne.CanvasObject {
	var cells []fyne.CanvasObject
	for _, f := range facts {
		if f.Value == "" {
			continue
		}
		value := f.value(style)
		if f.Extra != nil {
			value = xwidget.Flow(look.Space8, value, f.Extra)
		}
		cell := xwidget.VBox(0, xwidget.NewText(xwidget.Caption, f.Label), value)
		if f.Detail != "" {
			cell.Add(xwidget.NewText(xwidget.Caption, f.Detail))
		}
		cells = append(cells, cell)
	}
	if len(cells) == 0 {
		return nil
	}
	return xwidget.Columns(most, least, gap, cells...)
}

// Rows gives each fact a line of its own, with its label at the left.
func Rows(facts ...Fact) fyne.CanvasObject { return labelled(xwidget.Strong, facts) }

// Sentences is [Rows] for values that are too long to stress.
func Sentences(facts ...Fact) fyne.CanvasObject { return labelled(xwidget.Body, facts) }

func labelled(style xwidget.TextStyle, facts []Fact) fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, f := range facts {
		if f.Value == "" {
			continue
		}
		value := f.value(style)
		if f.Detail != "" {
			value = xwidget.TopRow(look.Space8, value, xwidget.Grow(xwidget.NewText(xwidget.Muted, f.Detail)))
		}
		label := xwidget.Sized(labelWidth, xwidget.NewText(xwidget.Body, f.Label))
		rows = append(rows, xwidget.TopRow(look.Space8, label, xwidget.Grow(Line(value, f.Extra))))
	}
	if len(rows) == 0 {
		return nil
	}
	return xwidget.VBox(look.Space8, rows...)
}

func (f Fact) value(style xwidget.TextStyle) fyne.CanvasObject {
	if f.Open != nil {
		return xwidget.NewLink(f.Value, f.Open)
	}
	return xwidget.NewText(style, f.Value)
}

// FactsOfTerms turns a stay's rows into facts, with the words that its emails use.
func FactsOfTerms(rows ...payment.Row) (facts []Fact) {
	for _, row := range rows {
		detail := row.Detail
		if row.Note != "" {
			detail = strings.TrimPrefix(detail+". "+row.Note, ". ")
		}
		facts = append(facts, Fact{Label: row.Label, Value: row.Value, Detail: detail})
	}
	return facts
}
