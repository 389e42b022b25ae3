package app

import (
	"context"
	"log/slog"

	"fyne.io/fyne/v2/driver"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/desktop/access/uia"
	"settle.example/settle/app/xwidget"
)

// awaitReader serves UI Automation once Windows reports a screen reader. Until then the window is left alone.
func (a *App) awaitReader(ctx context.Context, always bool) {
	native, ok := a.window.(driver.NativeWindow)
	if !ok {
		return
	}
	a.attachReader = func() bool {
		var window driver.WindowsWindowContext
		native.RunNative(func(c any) { window, _ = c.(driver.WindowsWindowContext) })
		if window.HWND == 0 || !always && !uia.ReaderIsRunning() {
			return false
		}
		source := access.NewSource(a.describe, xwidget.Enter)
		if err := uia.Serve(ctx, window.HWND, source); err != nil {
			slog.Warn("screen readers cannot read this window", slog.Any("error", err))
		} else {
			xwidget.OnEnter(source.Touch)
		}
		return true
	}
	a.tryReader()
}
