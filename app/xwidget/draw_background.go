package xwidget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// largeArea is the area, in square dp, above which a background is drawn in parts.
const largeArea = 20_000

// backgroundParts draws a large background from four rounded corners, three solid fills and four border lines. See [plain]
// for why.
type backgroundParts struct {
	corners [4]*rounded          // top left, top right, bottom left, bottom right
	fields  [3]*plain            // middle, top, bottom
	lines   [4]*canvas.Rectangle // top, bottom, left, right
}

func newBackgroundParts() *backgroundParts {
	p := &backgroundParts{}
	for i := range p.corners {
		p.corners[i], p.lines[i] = newRounded(0), canvas.NewRectangle(noColour)
	}
	for i := range p.fields {
		p.fields[i] = newPlain()
	}
	return p
}

func (p *backgroundParts) objects() objects {
	var all objects
	for _, c := range p.corners {
		all = append(all, c.Raster)
	}
	for _, f := range p.fields {
		all = append(all, f.Raster)
	}
	for _, l := range p.lines {
		all = append(all, l)
	}
	return all
}

// show styles the parts like whole, which must have a fill, or hides them.
func (p *backgroundParts) show(shown bool, whole *canvas.Rectangle) {
	for i, c := range p.corners {
		c.radius = whole.CornerRadius
		c.paint(whole.FillColor, whole.StrokeColor, whole.StrokeWidth)
		c.Hidden = !shown || c.radius == 0
		paint(p.lines[i], whole.StrokeColor, nil, 0)
		p.lines[i].Hidden = !shown || whole.StrokeWidth == 0
	}
	for i, f := range p.fields {
		f.paint(whole.FillColor)
		f.Hidden = !shown || i > 0 && whole.CornerRadius == 0
	}
}

// layout positions the parts to cover a size.
func (p *backgroundParts) layout(size fyne.Size, whole *canvas.Rectangle) {
	w, h, r, s := size.Width, size.Height, whole.CornerRadius, whole.StrokeWidth
	side := 2*r + 2
	for i, c := range p.corners {
		setBounds(c, float32(i%2)*(w-side), float32(i/2)*(h-side), side, side)
	}
	setBounds(p.fields[0], 0, r, w, h-2*r)
	setBounds(p.fields[1], r, 0, w-2*r, r)
	setBounds(p.fields[2], r, h-r, w-2*r, r)
	setBounds(p.lines[0], r, 0, w-2*r, s)
	setBounds(p.lines[1], r, h-s, w-2*r, s)
	setBounds(p.lines[2], 0, r, s, h-2*r)
	setBounds(p.lines[3], w-s, r, s, h-2*r)
}
