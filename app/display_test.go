package app

import (
	"image"
	"os"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/internal/test/expect"
)

func TestTheFirstWindowFitsAtEveryScale(t *testing.T) {
	expect.Equal(t, firstSize(image.Point{}, 0), fyne.NewSize(1280, 800))
	expect.Equal(t, firstSize(image.Pt(1350, 689), 0), fyne.NewSize(1280, 689))
	expect.Equal(t, firstSize(image.Pt(1904, 1001), 96), fyne.NewSize(1280, 800))
	expect.Equal(t, firstSize(image.Pt(1902, 983), 120), fyne.NewSize(1280, 756))
	expect.Equal(t, firstSize(image.Pt(1898, 964), 144), fyne.NewSize(1265, 642))
}

func TestAWindowIsMovedOntoTheScreen(t *testing.T) {
	area := image.Rect(0, 40, 1920, 1080)
	for window, want := range map[image.Rectangle]image.Rectangle{
		image.Rect(50, 50, 850, 650):     image.Rect(50, 50, 850, 650),
		image.Rect(78, 78, 1998, 1118):   area,
		image.Rect(-1900, 0, -900, 600):  image.Rect(0, 40, 1000, 640),
		image.Rect(0, 0, 4000, 600):      image.Rect(0, 40, 1920, 640),
		image.Rect(300, 140, 2220, 1340): area, // 1280 by 800, once the scale is 150%
	} {
		expect.Equal(t, within(window, area), want)
	}
}

// The driver is only compiled for Windows, and a method that it lacked would be ignored without an error.
func TestTheWindowsDriverReportsANewScale(t *testing.T) {
	for file, want := range map[string]string{
		"../packaging/windows/_fyne/driver/glfw/settle_windows.go": "func (w *window) SetOnRescaled(f func())",
		"../scripts/fyne.sh": "w.resizeForScale(newWidth, newHeight)",
		"display_windows.go": "interface{ SetOnRescaled(func()) }",
	} {
		source, err := os.ReadFile(file)
		expect.NoError(t, err)
		expect.Contains(t, string(source), want)
	}
}
