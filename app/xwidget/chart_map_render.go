package xwidget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
)

const mapLabelHeight float32 = 16

type areaMapRenderer struct {
	sketch
	m     *AreaMap
	tip   tooltip
	rings []*canvas.Circle
	taken []mapBox // by pins and labels
}

type mapBox struct{ x, y, w, h float32 }

func (b mapBox) overlaps(o mapBox) bool {
	return b.x < o.x+o.w && o.x < b.x+b.w && b.y < o.y+o.h && o.y < b.y+b.h
}

func (r *areaMapRenderer) MinSize() fyne.Size { return fyne.NewSize(200, 200) }

func (r *areaMapRenderer) Refresh() {
	r.Layout(r.m.Size())
	canvas.Refresh(r.m)
}

func (r *areaMapRenderer) Layout(size fyne.Size) {
	m, view := r.m, r.m.view()
	r.clear()
	r.taken = r.taken[:0]
	if ground := r.rect(0, 0, size.Width, size.Height, m.themeColour(look.ColorInset)); m.marked() {
		ground.StrokeColor, ground.StrokeWidth = m.themeColour(look.ColorFocus), ringWidth
		r.rect(0, size.Height-look.ButtonEdge, size.Width, look.ButtonEdge, m.themeColour(look.ColorInputFocus))
	}
	centre, _ := view.locate(MapPoint{})
	rings := r.drawRings(view, centre)
	for i := range m.pins {
		if i != m.current {
			r.drawPin(view, i)
		}
	}
	r.drawCentre(centre)
	if m.current >= 0 {
		r.drawPin(view, m.current)
	}
	for _, km := range rings {
		north, _ := view.locate(MapPoint{North: km})
		south, _ := view.locate(MapPoint{North: -km})
		r.label(measure.Miles(km), cellTagFont, north, south)
	}
	for _, town := range m.towns {
		at, _ := view.locate(town)
		r.label(town.Label, cellMutedFont, at, at.AddXY(0, 2*mapPinRadius), at.SubtractXY(0, 2*mapPinRadius))
	}
	r.drawTip(view)
}

// drawRings returns the distances of the rings.
func (r *areaMapRenderer) drawRings(view mapView, centre fyne.Position) (distances []float64) {
	shown := mapRadii[r.m.level()]
	for i := range int(shown.miles / shown.ring) {
		if i == len(r.rings) {
			r.rings = append(r.rings, canvas.NewCircle(noColour))
		}
		km := shown.ring * float64(i+1) * measure.MileKM
		ring, radius := r.rings[i], float32(km)*view.perKM
		ring.StrokeColor, ring.StrokeWidth = r.m.themeColour(look.ColorPlaceholder), 1
		setBounds(ring, centre.X-radius, centre.Y-radius, 2*radius, 2*radius)
		ring.Refresh()
		r.objects, distances = append(r.objects, ring), append(distances, km)
	}
	return distances
}

// drawPin uses a plain dot where numbered pins a kilometre apart would cover each other.
func (r *areaMapRenderer) drawPin(view mapView, i int) {
	m, pin := r.m, r.m.pins[i]
	at, inView := view.locate(pin.MapPoint)
	if !inView {
		return
	}
	radius, edge := mapPinRadius, look.ColorCard
	if i == m.current {
		edge = look.ColorFocusText
	} else if view.perKM < 2*mapPinRadius {
		radius = max(5, min(7, view.perKM/2))
	}
	fill, ink := m.pinColours(i)
	r.disc(at, radius, m.themeColour(fill), m.themeColour(edge), 1)
	if count := plural.Number(pin.Count); radius == mapPinRadius && pin.Count > 1 && pin.Count < 100 {
		r.text(count, cellTagFont, m.themeColour(ink), at.X-cellTagFont.advance(count)/2, at.Y-radius+1, 2*radius)
	}
	r.taken = append(r.taken, mapBox{at.X - radius, at.Y - radius, 2 * radius, 2 * radius})
}

// drawCentre draws a cross on a square.
func (r *areaMapRenderer) drawCentre(at fyne.Position) {
	const half = 8
	cross := r.m.themeColour(look.ColorDestructiveText)
	r.rect(at.X-half, at.Y-half, 2*half, 2*half, r.m.themeColour(look.ColorDestructive)).CornerRadius = 3
	r.rect(at.X-5, at.Y-1, 10, 2, cross)
	r.rect(at.X-1, at.Y-5, 2, 10, cross)
	r.taken = append(r.taken, mapBox{at.X - half, at.Y - half, 2 * half, 2 * half})
}

// label centres words on the first position that is in view and free. If there is none, it leaves them out.
func (r *areaMapRenderer) label(words string, f font, positions ...fyne.Position) {
	size, width := r.m.Size(), ceil(f.advance(words))+look.Space4
	for _, at := range positions {
		box := mapBox{at.X - width/2, at.Y - mapLabelHeight/2, width, mapLabelHeight}
		if min(box.x, box.y, size.Width-box.x-box.w, size.Height-box.y-box.h) < ringWidth || slices.ContainsFunc(r.taken, box.overlaps) {
			continue
		}
		r.rect(box.x, box.y, box.w, box.h, r.m.themeColour(look.ColorInset))
		r.text(words, f, r.m.themeColour(look.ColorSecondary), box.x+2, box.y, box.h)
		r.taken = append(r.taken, mapBox{box.x - 6, box.y - 6, box.w + 12, box.h + 12})
		return
	}
}

func (r *areaMapRenderer) drawTip(view mapView) {
	m, pin := r.m, r.m.over
	if pin < 0 && m.marked() {
		pin = m.current
	}
	if pin < 0 {
		return
	}
	at, _ := view.locate(m.pins[pin].MapPoint)
	r.tip.show(&m.control, cellTagFont.truncate(m.pins[pin].Label, view.size.Width-24), at.X, at.Y-mapPinRadius, view.size.Width)
	r.objects = append(r.objects, r.tip.background, r.tip.text)
}
