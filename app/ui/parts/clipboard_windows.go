package parts

import (
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	user32   = windows.NewLazySystemDLL("user32.dll")
	kernel32 = windows.NewLazySystemDLL("kernel32.dll")
)

//go:uintptrescapes
func call(dll *windows.LazyDLL, name string, args ...uintptr) uintptr {
	result, _, _ := dll.NewProc(name).Call(args...)
	return result
}

// addHTML adds a format to the clipboard. If that fails, the text is still there.
func addHTML(html string) {
	runtime.LockOSThread() // the thread that opens the clipboard must close it
	defer runtime.UnlockOSThread()
	if !openClipboard() {
		return
	}
	defer call(user32, "CloseClipboard")
	const moveable = 2
	name, data := []byte("HTML Format\x00"), []byte(html+"\x00")
	format := call(user32, "RegisterClipboardFormatA", uintptr(unsafe.Pointer(&name[0])))
	memory := call(kernel32, "GlobalAlloc", moveable, uintptr(len(data)))
	address := call(kernel32, "GlobalLock", memory)
	if address == 0 {
		return
	}
	call(kernel32, "RtlMoveMemory", address, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)))
	call(kernel32, "GlobalUnlock", memory)
	if call(user32, "SetClipboardData", format, memory) == 0 {
		call(kernel32, "GlobalFree", memory)
	}
}

// openClipboard waits briefly for programs that are reading the text that has just been copied.
func openClipboard() bool {
	for range 10 {
		if call(user32, "OpenClipboard", call(user32, "GetClipboardOwner")) != 0 {
			return true
		}
		time.Sleep(10 * time.Millisecond)
	}
	return false
}
