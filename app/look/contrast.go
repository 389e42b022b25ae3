package look

import (
	"image/color"
	"maps"
	"sync"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

// enhancedContrast is level AAA of WCAG 2.2 (success criterion 1.4.6).
const enhancedContrast = 7

// NewHighContrast is like [New], with a contrast of at least 7 for text and 4.5 for borders and charts.
func NewHighContrast(mode Mode) *Theme { return &Theme{mode: mode, highContrast: true} }

type colours = map[fyne.ThemeColorName]color.Color

var (
	strongLight = sync.OnceValue(func() colours { return strengthen(lightColours, color.Black, color.White) })
	strongDark  = sync.OnceValue(func() colours { return strengthen(darkColours, color.White, color.Black) })
)

// strengthen derives a high contrast variant. Each colour keeps its hue, and so its meaning.
func strengthen(usual colours, ink, paper color.Color) colours {
	c := maps.Clone(usual)
	for _, name := range []fyne.ThemeColorName{ColorPage, ColorCard, ColorPopup, ColorInput, ColorSecondaryFace} {
		c[name] = paper
	}
	for _, name := range []fyne.ThemeColorName{ColorText, ColorSecondary, ColorInputBorder} {
		c[name] = ink
	}
	c[theme.ColorNameScrollBar] = hex(nhsGrey2) // shows on the page and on the menu
	for _, p := range Pairs() {
		dark, light := p.Text, p.Ground
		if luminance(c[dark]) > luminance(c[light]) {
			dark, light = light, dark
		}
		for Contrast(c[dark], c[light]) < enhancedContrast {
			c[dark], c[light] = towards(c[dark], color.Black), towards(c[light], color.White)
		}
	}
	lines := []fyne.ThemeColorName{ColorBorder, ColorGridLine, ColorPrimaryEdge, ColorDestructiveEdge, theme.ColorNameSeparator}
	for i, tone := range Tones() {
		lines = append(lines, tone.Line(), SeriesColor(i), SeriesHover(i))
	}
	for _, name := range lines {
		for Contrast(c[name], paper) < MinContrast {
			c[name] = towards(c[name], ink)
		}
	}
	return c
}

// towards moves a colour a small step closer to another.
func towards(from, to color.Color) color.Color {
	r, g, b, _ := from.RGBA()
	toR, toG, toB, _ := to.RGBA()
	step := func(v, to uint32) uint8 { return uint8((15*v + to) / 16 >> 8) }
	return color.NRGBA{R: step(r, toR), G: step(g, toG), B: step(b, toB), A: 0xff}
}
