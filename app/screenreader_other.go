//go:build !windows

package app

import (
	"context"
	"log/slog"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/desktop/access/atspi"
	"settle.example/settle/app/xwidget"
)

// awaitReader serves AT-SPI once the desktop asks for it.
func (a *App) awaitReader(ctx context.Context, always bool) {
	if a.o.WatchInput == nil {
		return
	}
	go func() { // not in Work, which would then always be busy
		address, err := atspi.Await(ctx, always)
		if err != nil && !always { // many computers have no session bus
			return
		}
		var adapter *atspi.Adapter
		source := access.NewSource(a.describe, xwidget.Enter)
		source.SetActive(false)
		if err == nil {
			adapter, err = atspi.Serve(ctx, address, source)
		}
		if err != nil {
			slog.Warn("screen readers cannot read this window", slog.Any("error", err))
			return
		}
		xwidget.Enter(func() {
			xwidget.OnEnter(source.Touch)
			a.attachReader = func() bool { return a.o.WatchInput(a.window, adapter) }
			a.tryReader()
		})
	}()
}
