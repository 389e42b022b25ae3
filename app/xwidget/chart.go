package xwidget

import (
	"math"
	"strconv"

	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

// Series is one row of figures of a chart.
type Series struct {
	Name   string
	Values []float64
}

// value returns the i-th figure, 0 where there is none.
func (s Series) value(i int) float64 {
	if i < 0 || i >= len(s.Values) || math.IsNaN(s.Values[i]) || math.IsInf(s.Values[i], 0) {
		return 0
	}
	return s.Values[i]
}

// Table is a chart's data as text, for screen readers and copying. Every row is as long as Head.
type Table struct {
	Head []string
	Rows [][]string
}

// scale is an axis from 0 to Top in equal steps.
type scale struct {
	top, step float64
}

// niceScale returns an axis that covers the highest value in four to six steps of 1, 2, 2.5 or 5 times a power of ten.
// Steps of counts are integers.
func niceScale(highest float64) scale {
	if highest <= 0 || math.IsNaN(highest) || math.IsInf(highest, 0) {
		highest = 4
	}
	rough := highest / 4
	power := math.Pow(10, math.Floor(math.Log10(rough)))
	step := 10 * power
	for _, k := range []float64{1, 2, 2.5, 5} {
		if k*power >= rough*0.95 && (k != 2.5 || power >= 10) {
			step = k * power
			break
		}
	}
	if step < 1 && highest >= 3 {
		step = 1
	}
	return scale{top: step * math.Ceil(highest/step-1e-9), step: step}
}

// ticks returns the figures at which the axis is labelled.
func (s scale) ticks() []float64 {
	var t []float64
	for i := 0; float64(i)*s.step <= s.top+s.step/1e6; i++ {
		t = append(t, float64(i)*s.step)
	}
	return t
}

// figure formats a number with at most two decimals.
func figure(v float64) string {
	if v == math.Trunc(v) && math.Abs(v) < 1e15 {
		return plural.Number(int(v))
	}
	return strconv.FormatFloat(math.Round(v*100)/100, 'f', -1, 64)
}

// tooltip is a dark label over a chart.
type tooltip struct {
	background *canvas.Rectangle
	text       *canvas.Text
}

func newTooltip() tooltip {
	t := tooltip{canvas.NewRectangle(noColour), newText(look.TextCaption, true)}
	t.background.CornerRadius = look.ControlRadius
	return t
}

func (t tooltip) hide() { t.background.Hidden, t.text.Hidden = true, true }

// show positions the text above a point, within the chart's width.
func (t tooltip) show(c *control, words string, x, y, width float32) {
	t.background.Hidden, t.text.Hidden = false, false
	write(t.text, words, c.themeColour(look.ColorTooltipText))
	paint(t.background, c.themeColour(look.ColorTooltip), nil, 0)
	w, h := ceil(t.text.MinSize().Width)+20, float32(28)
	x = max(0, min(width-w, x-w/2))
	y = max(0, y-h-6)
	setBounds(t.background, x, y, w, h)
	setTextBounds(t.text, x+10, y, w-20, h)
}
