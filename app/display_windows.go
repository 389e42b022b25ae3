package app

import (
	"image"
	"runtime"
	"unsafe"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
	"golang.org/x/sys/windows"

	"settle.example/settle/app/look"
)

// Arguments for user32.
const (
	spiGetWorkArea   = 0x30
	spiGetContrast   = 0x42
	contrastOn       = 1
	colorWindow      = 5
	smCaptionHeight  = 4
	smFrameWidth     = 32
	smFrameHeight    = 33
	smBorderPadding  = 92
	dpiSystemAware   = ^uintptr(1) // -2
	monitorNearest   = 2
	swpOnlyPlacement = 0x14 // neither raise nor activate
	anyProcess       = 0xFFFFFFFF
)

var user32 = windows.NewLazySystemDLL("user32.dll")

// callUser32 returns 0 if this Windows lacks the function.
//
//go:uintptrescapes
func callUser32(name string, args ...uintptr) uintptr {
	proc := user32.NewProc(name)
	if proc.Find() != nil {
		return 0
	}
	result, _, _ := proc.Call(args...)
	return result
}

// workArea returns the largest client area on the primary screen, without taskbar, title bar and frame.
func workArea() (room image.Point, dpi int) {
	// Ask for real pixels, whatever the program's manifest says.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	defer callUser32("SetThreadDpiAwarenessContext", callUser32("SetThreadDpiAwarenessContext", dpiSystemAware))

	var area windows.Rect
	if callUser32("SystemParametersInfoW", spiGetWorkArea, 0, uintptr(unsafe.Pointer(&area)), 0) == 0 {
		return room, 0
	}
	metric := func(which uintptr) int { return int(callUser32("GetSystemMetrics", which)) }
	padding := metric(smBorderPadding)
	frame := image.Pt(2*(metric(smFrameWidth)+padding), 2*(metric(smFrameHeight)+padding)+metric(smCaptionHeight))
	return rectangleOf(area).Size().Sub(frame), int(callUser32("GetDpiForSystem"))
}

func rectangleOf(r windows.Rect) image.Rectangle {
	return image.Rect(int(r.Left), int(r.Top), int(r.Right), int(r.Bottom))
}

// keepOnScreen restores a minimised window, and moves it onto the nearest screen. Windows places new windows without
// regard to their size, and a hidden window's screen may have been unplugged.
func keepOnScreen(w fyne.Window) {
	native, ok := w.(driver.NativeWindow)
	if !ok {
		return
	}
	native.RunNative(func(context any) {
		c, ok := context.(driver.WindowsWindowContext)
		if !ok || c.HWND == 0 {
			return
		}
		if callUser32("IsIconic", c.HWND) != 0 {
			callUser32("ShowWindow", c.HWND, windows.SW_RESTORE)
		}
		var window windows.Rect
		var monitor struct { // MONITORINFO
			Size        uint32
			Whole, Work windows.Rect
			Flags       uint32
		}
		monitor.Size = uint32(unsafe.Sizeof(monitor))
		nearest := callUser32("MonitorFromWindow", c.HWND, monitorNearest)
		if callUser32("IsZoomed", c.HWND) != 0 || callUser32("GetWindowRect", c.HWND, uintptr(unsafe.Pointer(&window))) == 0 ||
			callUser32("GetMonitorInfoW", nearest, uintptr(unsafe.Pointer(&monitor))) == 0 {
			return
		}
		// The invisible border of a snapped window lies outside the work area.
		area, border := rectangleOf(monitor.Work), int(callUser32("GetSystemMetrics", smFrameWidth)+callUser32("GetSystemMetrics", smBorderPadding))
		if !rectangleOf(window).Inset(border).In(area) {
			to := within(rectangleOf(window), area)
			callUser32("SetWindowPos", c.HWND, 0, uintptr(to.Min.X), uintptr(to.Min.Y), uintptr(to.Dx()), uintptr(to.Dy()), swpOnlyPlacement)
		}
	})
}

// keepOnScreenWhenRescaled needs the driver in packaging/windows, which other builds lack.
func keepOnScreenWhenRescaled(w fyne.Window) {
	if patched, ok := w.(interface{ SetOnRescaled(func()) }); ok {
		patched.SetOnRescaled(func() { keepOnScreen(w) })
	}
}

// yieldForeground lets the open window come to the front. Windows allows that only to the program started last.
func yieldForeground() { callUser32("AllowSetForegroundWindow", anyProcess) }

// systemContrast reports whether a contrast theme is on, and then whether it is light or dark.
func systemContrast() (high bool, mode look.Mode) {
	var contrast struct { // HIGHCONTRASTW
		Size, Flags uint32
		Scheme      uintptr
	}
	contrast.Size = uint32(unsafe.Sizeof(contrast))
	callUser32("SystemParametersInfoW", spiGetContrast, uintptr(contrast.Size), uintptr(unsafe.Pointer(&contrast)), 0)
	if contrast.Flags&contrastOn == 0 {
		return false, look.System
	}
	if green := uint8(callUser32("GetSysColor", colorWindow) >> 8); green < 0x80 {
		return true, look.Dark
	}
	return true, look.Light
}
