package painter

import (
	"image"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	user32         = windows.NewLazySystemDLL("user32.dll")
	getDC          = user32.NewProc("GetDC")
	releaseDC      = user32.NewProc("ReleaseDC")
	waitForInput   = user32.NewProc("MsgWaitForMultipleObjectsEx")
	setDIBitsToDev = windows.NewLazySystemDLL("gdi32.dll").NewProc("SetDIBitsToDevice")

	// Without the event, Sleep returns at once and the loop polls as Fyne's does.
	alarm, _ = windows.CreateEvent(nil, 0, 0, nil)
)

// bitmapHeader is BITMAPINFOHEADER. A negative height means that the first row is the top one.
type bitmapHeader struct {
	size, width, height int32
	planes, bitCount    uint16
	_                   [6]uint32
}

// Present finishes the frame and copies what has changed to the window, or all of it. It reports false if Windows did
// not take it, as can happen while a session is locked or disconnected.
func (p *Painter) Present(window uintptr, all bool) bool {
	area := p.Finish()
	if all {
		area = p.screen.bounds
	}
	return area.Empty() || p.screen.copyTo(window, area)
}

func (s *screen) copyTo(window uintptr, area image.Rectangle) bool {
	dc, _, _ := getDC.Call(window)
	if dc == 0 {
		return false
	}
	defer func() { _, _, _ = releaseDC.Call(window, dc) }()
	// Only the changed rows are passed, as a bitmap of their own.
	header := bitmapHeader{width: int32(s.bounds.Dx()), height: -int32(area.Dy()), planes: 1, bitCount: 32}
	header.size = int32(unsafe.Sizeof(header))
	x, y, width, height := uintptr(area.Min.X), uintptr(area.Min.Y), uintptr(area.Dx()), uintptr(area.Dy())
	rows, _, _ := setDIBitsToDev.Call(dc, x, y, width, height, x, 0, 0, height,
		uintptr(unsafe.Pointer(&s.pixels[area.Min.Y*s.bounds.Dx()])), uintptr(unsafe.Pointer(&header)), 0)
	return int32(rows) > 0
}

// Sleep waits for input to this thread's windows or for Wake. It also ends after 5 seconds, so that Fyne can tidy its
// caches.
func Sleep() {
	const milliseconds, alsoSeenInput = 5000, 0x0004
	const allInput = 0x1cff // QS_ALLINPUT since Windows 8, which added touch and pen
	_, _, _ = waitForInput.Call(1, uintptr(unsafe.Pointer(&alarm)), milliseconds, allInput, alsoSeenInput)
}

// Wake ends the current or the next Sleep.
func Wake() { _ = windows.SetEvent(alarm) }
