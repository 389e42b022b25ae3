package find

import (
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
)

// The map is beside the list if that leaves the list leastList. It starts hidden in a window narrower than mapFrom.
const mapWidth, leastList, mapFrom = 340, 400, 1200

// resultsMap shows the rooms found around the place that was searched.
type resultsMap struct {
	rooms  *listing.RoomMap
	panel  fyne.CanvasObject
	toggle *xwidget.Button
	wanted bool
}

func (s *screen) buildMap() {
	m, width := &s.area, s.desk.Window().Canvas().Size().Width
	m.rooms = listing.NewRoomMap(s.desk.Reference(), func(rows []int) { // choosing a pin again goes to its next room
		s.list.Select(rows[(slices.Index(rows, s.list.Current())+1)%len(rows)])
	})
	m.panel = xwidget.Pad(look.Space8, m.rooms.Content)
	choice := s.desk.Setting(ui.SettingFindMap)
	m.wanted = choice == "on" || choice == "" && (width == 0 || width >= mapFrom) // a window has no width before it is shown
	m.toggle = xwidget.NewIconButton(xwidget.Quiet, look.IconPin, "", func() {
		m.wanted = !m.wanted
		s.desk.SetSetting(ui.SettingFindMap, map[bool]string{true: "on", false: "off"}[m.wanted])
		s.showMap()
	})
	m.toggle.Compact = true
	m.toggle.Hide()
	m.panel.Hide()
	s.list.OnMoved = m.rooms.Select
}

// showMap needs a place to put in the middle.
func (s *screen) showMap() {
	m := &s.area
	place, near := s.place()
	m.toggle.Text, m.toggle.Hidden = "Show map", !near || len(s.hits) == 0
	if m.panel.Hide(); m.wanted && !m.toggle.Hidden {
		rooms := make([]listing.MapRoom, len(s.hits))
		for i, h := range s.hits {
			rooms[i] = listing.MapRoom{Cell: h.Cell, Label: h.Title}
		}
		m.rooms.Show(place, rooms)
		m.rooms.Select(s.list.Current())
		m.toggle.Text = "Hide map"
		m.panel.Show()
	}
	s.card.Refresh()
}

// besideLayout puts the map at the right of the list, or below one row of it in a narrow window.
type besideLayout struct{}

func (besideLayout) MinSize(parts []fyne.CanvasObject) fyne.Size { return parts[0].MinSize() }

func (besideLayout) Layout(parts []fyne.CanvasObject, size fyne.Size) {
	list, area := parts[0], parts[1]
	switch {
	case !area.Visible():
		list.Resize(size)
	case size.Width >= mapWidth+leastList:
		list.Resize(size.SubtractWidthHeight(mapWidth, 0))
		area.Move(fyne.NewPos(size.Width-mapWidth, 0))
		area.Resize(fyne.NewSize(mapWidth, size.Height))
	default:
		list.Resize(fyne.NewSize(size.Width, list.MinSize().Height))
		area.Move(fyne.NewPos(0, list.Size().Height))
		area.Resize(size.SubtractWidthHeight(0, list.Size().Height))
	}
}
