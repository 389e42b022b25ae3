//go:build !windows

package desktop

import (
	"context"
	"time"

	"github.com/godbus/dbus/v5"
)

func trayAvailable() bool {
	var owned bool
	return withBus(func(ctx context.Context, bus *dbus.Conn) error {
		return bus.BusObject().CallWithContext(ctx, "org.freedesktop.DBus.NameHasOwner", 0, "org.kde.StatusNotifierWatcher").Store(&owned)
	}) == nil && owned
}

func notify(words string) error {
	const service = "org.freedesktop.Notifications"
	return withBus(func(ctx context.Context, bus *dbus.Conn) error {
		return bus.Object(service, "/org/freedesktop/Notifications").CallWithContext(ctx, service+".Notify", 0,
			"Settle", uint32(0), "settle", words, "", []string{}, map[string]dbus.Variant{}, int32(-1)).Err
	})
}

// withBus uses the desktop's message bus, and never starts one.
func withBus(use func(context.Context, *dbus.Conn) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel() // closes the connection
	bus, err := dbus.SessionBusPrivateNoAutoStartup(dbus.WithContext(ctx))
	if err == nil {
		err = bus.Auth(nil)
	}
	if err == nil {
		err = bus.Hello()
	}
	if err != nil {
		return err
	}
	return use(ctx, bus)
}
