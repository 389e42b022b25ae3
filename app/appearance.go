package app

import (
	"cmp"
	"log/slog"
	"os"
	"strconv"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
)

// appearance is what decides the window's colours and text size.
type appearance struct {
	settings map[string]string // the shell's, once the data is open
	saved    map[string]string // as in appearanceFile
	theme    string
	zoom     float32 // in force; 0 until the text size is first changed
	unzoomed float32 // the scale that Fyne had before that
}

// scaleVariable is Fyne's only way for a program to set its own scale. Fyne reads it again when the theme is set.
const scaleVariable = "FYNE_SCALE"

// setTheme sets the light or dark theme, with the user's contrast and text size. Any other value follows the system.
func (a *App) setTheme(theme string) {
	a.appearance.theme = theme
	size, grown := a.window.Canvas().Size(), a.setZoom(zoomFor(a.appearance.settings[ui.SettingTextSize], FirstSize()))
	a.fyne.Settings().SetTheme(a.appearance.colours(systemContrast()))
	if grown != 1 { // Fyne would enlarge the window too, past the edges of the screen
		a.window.Resize(fyne.NewSize(size.Width/grown, size.Height/grown))
		keepOnScreen(a.window)
	}
}

// followContrast picks up a change of the system's contrast setting.
func (a *App) followContrast() {
	if shown, ok := a.fyne.Settings().Theme().(*look.Theme); ok && *shown != *a.appearance.colours(systemContrast()) {
		a.setTheme(a.appearance.theme)
	}
}

// colours returns the theme, given whether the system asks for high contrast and in which variant.
func (p appearance) colours(systemHigh bool, systemMode look.Mode) *look.Theme {
	mode := cmp.Or(map[string]look.Mode{"light": look.Light, "dark": look.Dark}[p.theme], systemMode)
	if contrast := p.settings[ui.SettingContrast]; contrast == "high" || contrast == "" && systemHigh {
		return look.NewHighContrast(mode)
	}
	return look.New(mode)
}

// zoomFor returns the factor for a text size, or the largest that lets pages fit a screen which is already scaled.
func zoomFor(percent string, screen fyne.Size) float32 {
	const leastWidth, leastHeight = 640, 300
	n, _ := strconv.Atoi(percent) // anything else is the standard size
	return max(1, min(float32(n)/100, screen.Width/leastWidth, screen.Height/leastHeight))
}

// setZoom returns the new zoom as a multiple of the old.
func (a *App) setZoom(zoom float32) float32 {
	p := &a.appearance
	before := cmp.Or(p.zoom, 1)
	if zoom == before {
		return 1
	}
	if p.zoom == 0 {
		given, _ := strconv.ParseFloat(os.Getenv(scaleVariable), 32) // usually not set
		p.unzoomed = cmp.Or(max(0, float32(given)), max(0, a.fyne.Settings().Scale()), 1)
	}
	if err := os.Setenv(scaleVariable, strconv.FormatFloat(float64(p.unzoomed*zoom), 'f', 2, 32)); err != nil {
		slog.Error("the text size could not be set", slog.Any("error", err))
		return 1
	}
	p.zoom = zoom
	return zoom / before
}
