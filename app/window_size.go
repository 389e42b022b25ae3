package app

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/setup"
)

// sizeKey is in appearanceFile. The size is for standard text, because the window opens before its text is enlarged.
const sizeKey = "window_size"

// openingSize returns the size that the window last had, as far as it fits today's screen.
func openingSize(o Options) fyne.Size {
	if !o.RememberSize {
		return o.Size
	}
	dir := o.Data
	if dir == "" {
		dir, _ = setup.Folder() // opening the data reports this error
	}
	var width, height int16
	_, err := fmt.Sscanf(readAppearance(filepath.Join(dir, appearanceFile))[sizeKey], "%dx%d", &width, &height)
	if err != nil || min(width, height) < smallestWindow {
		return o.Size
	}
	room, dpi := workArea()
	return fitted(fyne.NewSize(float32(width), float32(height)), room, dpi)
}

// rememberSize saves the window's size if the user has changed it. A minimised window has none.
func (a *App) rememberSize() {
	size, zoom := a.window.Canvas().Size(), cmp.Or(a.appearance.zoom, 1)
	size = fyne.NewSize(size.Width*zoom, size.Height*zoom)
	if !a.o.RememberSize || a.opening || size == a.o.Size || min(size.Width, size.Height) < smallestWindow {
		return
	}
	a.o.Size = size
	chosen := map[string]string{}
	maps.Copy(chosen, a.appearance.saved)
	chosen[sizeKey] = fmt.Sprintf("%.0fx%.0f", size.Width, size.Height)
	a.saveAppearance(chosen)
}
