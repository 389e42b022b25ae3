package uia

import (
	"context"
	"errors"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"

	"settle.example/settle/app/desktop/access"
)

// A process has one window. Serve sets these before Windows can call back.
var (
	window, toolkitProcedure uintptr
	source                   *access.Source
)

// ReaderIsRunning reports whether a screen reader has told Windows about itself. Narrator holds a mutex instead.
func ReaderIsRunning() bool {
	const getScreenReader = 0x46
	var on int32
	call(user32, "SystemParametersInfoW", getScreenReader, 0, uintptr(unsafe.Pointer(&on)), 0)
	narrator, err := windows.OpenMutex(windows.SYNCHRONIZE, false, windows.StringToUTF16Ptr("NarratorRunning"))
	if err == nil {
		_ = windows.CloseHandle(narrator) // it was only looked for
	}
	return on != 0 || err == nil || errors.Is(err, windows.ERROR_ACCESS_DENIED)
}

// Serve answers readers, and tells them of changes until ctx ends. Call it once, on the window's thread.
func Serve(ctx context.Context, handle uintptr, from *access.Source) error {
	if runtime.GOARCH != "amd64" { // others pass structures differently
		return errors.ErrUnsupported
	}
	if err := errors.Join(core.Load(), oleaut32.Load()); err != nil {
		return err
	}
	window, source = handle, from
	defineElements()
	definePatterns()
	defineText()
	_ = windows.CoInitializeEx(0, windows.COINIT_APARTMENTTHREADED) // it fails if the thread has COM already
	startAutomation()

	const windowProcedure = ^uintptr(3) // -4
	toolkitProcedure = call(user32, "SetWindowLongPtrW", window, windowProcedure, windows.NewCallback(procedure))
	if toolkitProcedure == 0 {
		return errors.New("the window's procedure cannot be replaced")
	}
	source.SetActive(call(user32, "GetFocus") == window)
	source.Touch()
	// The window was shown first. NVDA remembers for half a second that it had no provider, and drops its events.
	time.AfterFunc(time.Second, source.RepeatFocus)
	go func() { // raising an event can wait for a reader
		runtime.LockOSThread()
		_ = windows.CoInitializeEx(0, windows.COINIT_MULTITHREADED) // as above
		for ctx.Err() == nil {
			tellAll(source.Wait(ctx))
		}
	}()
	return nil
}

// startAutomation makes UI Automation start now, by looking up a property. If it started inside the first WM_GETOBJECT,
// NVDA could miss the provider.
func startAutomation() {
	const property = 0
	controlType := windows.GUID{
		Data1: 0xca774fea, Data2: 0x28ac, Data3: 0x4bc2, Data4: [8]byte{0x94, 0xca, 0xac, 0xec, 0x6d, 0x6c, 0x10, 0xa3},
	}
	call(core, "UiaLookupId", property, uintptr(unsafe.Pointer(&controlType)))
}

// isOurObject reports whether WM_GETOBJECT asks for the window's contents. UI Automation asks for the root, and Active
// Accessibility for the client area or an ID from an event. Windows describes the rest, such as the title bar.
func isOurObject(id int32) bool {
	const root, client = -25, -4
	return id == root || id == client || id >= 0
}

func procedure(handle uintptr, message uint32, w, l uintptr) uintptr {
	const (
		destroy, resize, setFocus, killFocus, show, getObject, dropFiles = 0x2, 0x5, 0x7, 0x8, 0x18, 0x3d, 0x233
		firstKey, lastKey, firstButton, lastButton                       = 0x100, 0x109, 0x201, 0x20e
	)
	switch {
	case message == getObject && isOurObject(int32(l)):
		root := element(source.Tree().Root, simpleProvider)
		defer release(root)
		return call(core, "UiaReturnRawElementProvider", handle, w, l, root)
	case message == destroy:
		call(core, "UiaReturnRawElementProvider", handle, 0, 0, 0)
	case message == setFocus, message == killFocus:
		source.SetActive(message == setFocus)
		source.Touch()
	case message == resize, message == show, message == dropFiles,
		message >= firstKey && message <= lastKey, message >= firstButton && message <= lastButton:
		source.Touch()
	}
	return call(user32, "CallWindowProcW", toolkitProcedure, handle, uintptr(message), w, l)
}
