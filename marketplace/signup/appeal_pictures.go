package signup

// Colours, as 0xRRGGBB.
const (
	blue, darkBlue           = 0x005eb8, 0x003087
	yellow, paleYellow       = 0xffb81c, 0xfff1cc
	ink, grey, rule          = 0x212b32, 0x4c6272, 0xe3ddd0
	white, black             = 0xffffff, 0x000000
	wall, glass, door, hedge = 0x00449b, 0x2f7cc7, 0xae2573, 0x00a499
)

// shape is a polygon, or a circle round its only point.
type shape struct {
	Colour int
	Radius float64
	Points []point
}

type point struct{ X, Y float64 }

func box(colour int, x, y, w, h float64) shape {
	return shape{Colour: colour, Points: []point{{x, y}, {x + w, y}, {x + w, y + h}, {x, y + h}}}
}

func disc(colour int, x, y, radius float64) shape { return shape{colour, radius, []point{{x, y}}} }

func roof(x, y, w, h float64) shape {
	return shape{Colour: darkBlue, Points: []point{{x, y}, {x + w/2, y - h}, {x + w, y}}}
}

// street is 3 houses, 180 wide and 100 high.
func street() []shape {
	return []shape{
		disc(yellow, 128, 32, 26),
		roof(10, 60, 54, 19), box(darkBlue, 46, 43, 7, 16), box(wall, 14, 60, 46, 40),
		box(glass, 22, 68, 12, 13), box(glass, 40, 68, 12, 13),
		roof(122, 56, 56, 20), box(darkBlue, 160, 38, 7, 16), box(wall, 126, 56, 48, 44),
		box(glass, 134, 64, 12, 13), box(glass, 154, 64, 12, 13),
		roof(58, 42, 68, 25), box(darkBlue, 108, 19, 7, 18), box(paleYellow, 62, 42, 60, 58),
		box(yellow, 70, 50, 12, 13), box(yellow, 102, 50, 12, 13),
		disc(door, 92, 80, 8), box(door, 84, 80, 16, 20), disc(white, 96, 88, 1.4),
		disc(hedge, 50, 98, 10), disc(hedge, 61, 94, 11), disc(hedge, 124, 99, 11),
	}
}

// Squares returns the top left corner of each dark square of the QR code.
func (c *appealContent) Squares() (dark []point) {
	for y, row := range c.Code {
		for x, isDark := range row {
			if isDark {
				dark = append(dark, point{float64(x), float64(y)})
			}
		}
	}
	return dark
}
