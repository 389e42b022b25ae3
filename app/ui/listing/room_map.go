package listing

import (
	"math"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// MapRoom is a room on a [RoomMap].
type MapRoom struct {
	Cell  core.Cell
	Label string
}

// RoomMap shows rooms around a place. Rooms at the same rounded position share a pin.
type RoomMap struct {
	// Content is the map with its key and zoom buttons.
	Content fyne.CanvasObject

	ref    *assets.Reference
	area   *xwidget.AreaMap
	key    *xwidget.Text
	pinned []int // the pin of each room
}

// townsWithinKM is how far around the furthest room the map names towns, so that it can be zoomed out.
const townsWithinKM = 25

// NewRoomMap returns an empty map. chosen gets the indexes of the rooms at a pin.
func NewRoomMap(ref *assets.Reference, chosen func(rooms []int)) *RoomMap {
	m := &RoomMap{ref: ref, area: xwidget.NewAreaMap(), key: xwidget.NewText(xwidget.Caption, "")}
	m.area.OnChosen = func(pin int) {
		var rooms []int
		for room, at := range m.pinned {
			if at == pin {
				rooms = append(rooms, room)
			}
		}
		chosen(rooms)
	}
	zoomOut := xwidget.NewGlyphButton(look.IconMinus, "Zoom out", func() { m.area.Zoom(-1) })
	zoomIn := xwidget.NewGlyphButton(look.IconPlus, "Zoom in", func() { m.area.Zoom(1) })
	zoomOut.Repeats, zoomIn.Repeats = true, true
	foot := xwidget.Row(look.Space4, xwidget.Grow(m.key), zoomOut, zoomIn)
	m.Content = xwidget.Frame(xwidget.Edges{Bottom: xwidget.Inset(look.Space4, 0, 0, 0, foot)}, m.area)
	return m
}

// Show puts rooms around a place.
func (m *RoomMap) Show(centre assets.Place, rooms []MapRoom) {
	var pins []xwidget.MapPin
	var cells []core.Cell
	var furthest float64
	m.pinned = make([]int, len(rooms))
	for i, room := range rooms {
		pin := slices.Index(cells, room.Cell)
		if pin < 0 {
			at := offset(centre, float64(room.Cell.Lat)/100, float64(room.Cell.Lon)/100, room.Label)
			pin, cells, pins = len(pins), append(cells, room.Cell), append(pins, xwidget.MapPin{MapPoint: at})
			furthest = max(furthest, at.KM())
		}
		m.pinned[i] = pin
		pins[pin].Count++
	}
	for i, p := range pins {
		if p.Count > 1 {
			pins[i].Label += " and " + plural.Number(p.Count-1) + " more"
		}
	}
	var towns []xwidget.MapPoint
	for _, t := range m.ref.TownsAround(centre.Lat, centre.Lon, furthest+townsWithinKM) {
		towns = append(towns, offset(centre, t.Lat, t.Lon, t.Name))
	}
	m.area.Set(PlaceName(centre), towns, pins)
	m.key.Content = "The cross marks " + PlaceName(centre) + ". A dot usually marks the middle of a postcode district, not the room itself."
	m.Content.Refresh()
}

// Select highlights a room's pin, or none for -1.
func (m *RoomMap) Select(room int) {
	if room < 0 || room >= len(m.pinned) {
		m.area.Select(-1)
		return
	}
	m.area.Select(m.pinned[room])
}

// offset treats the ground as flat, which is close enough within a county.
func offset(centre assets.Place, lat, lon float64, label string) xwidget.MapPoint {
	const kmADegree = measure.EarthRadiusKM * math.Pi / 180
	east := (lon - centre.Lon) * kmADegree * math.Cos((lat+centre.Lat)/2*math.Pi/180)
	return xwidget.MapPoint{East: east, North: (lat - centre.Lat) * kmADegree, Label: label}
}
