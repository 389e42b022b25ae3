package desktop

import (
	"errors"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	findWindow = windows.NewLazySystemDLL("user32.dll").NewProc("FindWindowExW")
	notifyIcon = windows.NewLazySystemDLL("shell32.dll").NewProc("Shell_NotifyIconW")
)

// How package systray names its hidden window and its icon.
const (
	iconClass = "SystrayClass"
	iconID    = 100
)

func nextWindow(class string, after uintptr) uintptr {
	window, _, _ := findWindow.Call(0, after, uintptr(unsafe.Pointer(windows.StringToUTF16Ptr(class))), 0)
	return window
}

// available is false without a taskbar, as in some published applications.
func trayAvailable() bool { return nextWindow("Shell_TrayWnd", 0) != 0 }

// notifyIconData is NOTIFYICONDATAW.
type notifyIconData struct {
	Size                       uint32
	Window                     uintptr
	ID, Flags, CallbackMessage uint32
	Icon                       uintptr
	Tip                        [128]uint16
	State, StateMask           uint32
	Info                       [256]uint16
	Version                    uint32
	InfoTitle                  [64]uint16
	InfoFlags                  uint32
	Item                       windows.GUID
	BalloonIcon                uintptr
}

func notify(words string) error {
	const nimModify, nifInfo, niifInfo, niifRespectQuietTime = 1, 0x10, 1, 0x80
	data := notifyIconData{Window: iconWindow(), ID: iconID, Flags: nifInfo, InfoFlags: niifInfo | niifRespectQuietTime}
	data.Size = uint32(unsafe.Sizeof(data))
	copy(data.InfoTitle[:], windows.StringToUTF16("Settle"))
	copy(data.Info[:len(data.Info)-1], windows.StringToUTF16(words))
	if shown, _, _ := notifyIcon.Call(nimModify, uintptr(unsafe.Pointer(&data))); shown == 0 {
		return errors.New("Windows could not show the notification in the taskbar")
	}
	return nil
}

// iconWindow finds this process's icon among those of other programs that use the same library.
func iconWindow() uintptr {
	for window := nextWindow(iconClass, 0); window != 0; window = nextWindow(iconClass, window) {
		var process uint32
		if _, err := windows.GetWindowThreadProcessId(windows.HWND(window), &process); err == nil && process == windows.GetCurrentProcessId() {
			return window
		}
	}
	return 0
}
