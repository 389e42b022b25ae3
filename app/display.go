package app

import (
	"image"
	"math"

	"fyne.io/fyne/v2"
)

// FirstSize returns the initial window size: 1280 × 800, or less on a small screen. On Windows an oversized window
// loses its top.
func FirstSize() fyne.Size { return firstSize(workArea()) }

func firstSize(room image.Point, dpi int) fyne.Size {
	return fitted(fyne.NewSize(1280, 800), room, dpi)
}

const smallestWindow = 320

// fitted fits the window into room, which is in pixels at dpi. Without a plausible room there is no limit.
func fitted(size fyne.Size, room image.Point, dpi int) fyne.Size {
	if min(room.X, room.Y) < smallestWindow {
		return size
	}
	scale := max(1, math.Round(float64(dpi)*10/96)/10) // Fyne rounds 125% up to 130%
	return size.Min(fyne.NewSize(float32(math.Floor(float64(room.X)/scale)), float32(math.Floor(float64(room.Y)/scale))))
}

// within moves a window into an area, and shrinks it if it must.
func within(window, area image.Rectangle) image.Rectangle {
	size := image.Pt(min(window.Dx(), area.Dx()), min(window.Dy(), area.Dy()))
	at := image.Pt(max(area.Min.X, min(window.Min.X, area.Max.X-size.X)), max(area.Min.Y, min(window.Min.Y, area.Max.Y-size.Y)))
	return image.Rectangle{at, at.Add(size)}
}
