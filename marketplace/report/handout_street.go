package report

import (
	"fmt"
	"html/template"
	"strings"
	"sync"

	"codeberg.org/go-pdf/fpdf"
)

const streetWidth, streetHeight = 180.0, 100.0

// shape is a polygon, or a circle if it has a radius.
type shape struct {
	colour string
	points []float64 // x and y of each corner, or of the centre
	radius float64
}

func circle(colour string, x, y, radius float64) shape { return shape{colour, []float64{x, y}, radius} }

func block(colour string, x, y, width, height float64) shape {
	return shape{colour: colour, points: []float64{x, y, x + width, y, x + width, y + height, x, y + height}}
}

func house(walls, windows string, x, y, width float64) []shape {
	return []shape{
		{colour: colourNavy, points: []float64{x - 4, y, x + width/2, y - width*0.42, x + width + 4, y}},
		block(colourNavy, x+width-14, y-width*0.38, 7, 16),
		block(walls, x, y, width, streetHeight-y),
		block(windows, x+8, y+8, 12, 13),
		block(windows, x+width-20, y+8, 12, 13),
	}
}

// street is the drawing in a handout's banner, from back to front.
func street() []shape {
	const sun, shade, glass, cream, door, bush = "FFB81C", "00449B", "2F7CC7", "FFF4DC", "AE2573", "00A499"
	all := []shape{circle(sun, 128, 32, 26)}
	all = append(all, house(shade, glass, 14, 60, 46)...)
	all = append(all, house(shade, glass, 126, 56, 48)...)
	all = append(all, house(cream, sun, 62, 42, 60)...)
	all = append(all, circle(door, 92, 80, 8), block(door, 84, 80, 16, 20), circle(colourWhite, 96, 88, 1.4))
	return append(all, circle(bush, 50, 98, 10), circle(bush, 61, 94, 11), circle(bush, 124, 99, 11))
}

var streetSVG = sync.OnceValue(func() template.HTML {
	svg := fmt.Sprintf(`<svg viewBox="0 0 %g %g" aria-hidden="true">`, streetWidth, streetHeight)
	for _, s := range street() {
		if s.radius > 0 {
			svg += fmt.Sprintf(`<circle fill="#%s" cx="%g" cy="%g" r="%g"/>`, s.colour, s.points[0], s.points[1], s.radius)
		} else {
			svg += fmt.Sprintf(`<polygon fill="#%s" points="%s"/>`, s.colour, strings.Trim(fmt.Sprintf("%.0f", s.points), "[]"))
		}
	}
	return template.HTML(svg + "</svg>")
})

// street draws the houses standing on ground.
func (p *pdf) street(left, ground, width float64) {
	scale := width / streetWidth
	top := ground - streetHeight*scale
	p.ClipRect(left, top, width, ground-top, false)
	for _, s := range street() {
		var points []fpdf.PointType
		for i := 0; i < len(s.points); i += 2 {
			points = append(points, fpdf.PointType{X: left + s.points[i]*scale, Y: top + s.points[i+1]*scale})
		}
		p.fill(s.colour)
		if s.radius > 0 {
			p.Circle(points[0].X, points[0].Y, s.radius*scale, "F")
		} else {
			p.Polygon(points, "F")
		}
	}
	p.ClipEnd()
}
