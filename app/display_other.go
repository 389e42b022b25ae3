//go:build !windows

package app

import (
	"image"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
)

// Here the window manager keeps a window on the screen and brings it to the front.

func workArea() (room image.Point, dpi int) { return room, 0 }

func keepOnScreen(fyne.Window) {}

func keepOnScreenWhenRescaled(fyne.Window) {}

func yieldForeground() {}

func systemContrast() (high bool, mode look.Mode) { return false, look.System }
