// Package atspi serves the window's description to screen readers on Linux, over the accessibility bus.
package atspi

import (
	"context"
	"image"
	"os"
	"sync/atomic"

	"github.com/godbus/dbus/v5"

	"settle.example/settle/app/desktop/access"
)

const (
	launcher     = "org.a11y.Bus"
	launcherPath = "/org/a11y/bus"
	properties   = "org.freedesktop.DBus.Properties"
	prefix       = "org.a11y.atspi."
	registry     = prefix + "Registry"
	objectsPath  = "/org/a11y/atspi/accessible"
	rootPath     = objectsPath + "/root"
	cachePath    = "/org/a11y/atspi/cache"
)

// Adapter is a connection to the accessibility bus.
type Adapter struct {
	source   *access.Source
	bus      *dbus.Conn
	name     string
	desktop  atomic.Pointer[reference]
	origin   atomic.Pointer[image.Point] // of the window on the screen
	number   atomic.Int32                // given by the registry
	keys     *keyQueue
	notices  int // how many have been announced
	visited  visited
	news     recentNews
	inDialog bool // the focus, as readers last heard

	spacePressed atomic.Bool // as the latest key
	secretKeys   [256]bool   // by code: last pressed in a passphrase
}

// Await returns the address of the accessibility bus once the desktop has assistive technology turned on, or at once
// if always is set.
func Await(ctx context.Context, always bool) (address string, _ error) {
	session, err := dbus.SessionBusPrivateNoAutoStartup(dbus.WithContext(ctx))
	if err != nil {
		return "", err
	}
	defer func() { _ = session.Close() }() // it was only read
	if err := session.Auth(nil); err != nil {
		return "", err
	}
	if err := session.Hello(); err != nil {
		return "", err
	}
	signals := make(chan *dbus.Signal, 8)
	session.Signal(signals)
	for _, match := range [][]dbus.MatchOption{
		{dbus.WithMatchMember("PropertiesChanged"), dbus.WithMatchObjectPath(launcherPath)},
		{dbus.WithMatchMember("NameOwnerChanged"), dbus.WithMatchArg(0, launcher)},
	} {
		if err := session.AddMatchSignal(match...); err != nil {
			return "", err
		}
	}
	status := session.Object(launcher, launcherPath)
	is := func(name string) (on bool) {
		return status.Call(properties+".Get", dbus.FlagNoAutoStart, "org.a11y.Status", name).Store(&on) == nil && on
	}
	for !always && !is("ScreenReaderEnabled") && !is("IsEnabled") {
		if _, open := <-signals; !open {
			return "", dbus.ErrClosed
		}
	}
	if address = os.Getenv("AT_SPI_BUS_ADDRESS"); address == "" {
		err = status.Call(launcher+".GetAddress", 0).Store(&address)
	}
	return address, err
}

// Serve answers readers and tells them of changes, in the background, until ctx ends.
func Serve(ctx context.Context, address string, source *access.Source) (*Adapter, error) {
	bus, err := dbus.Connect(address, dbus.WithContext(ctx))
	if err != nil {
		return nil, err
	}
	a := &Adapter{source: source, bus: bus, name: bus.Names()[0]}
	a.origin.Store(&image.Point{})
	a.desktop.Store(&reference{registry, rootPath})
	if err := a.register(); err != nil {
		_ = bus.Close() // the first error says more
		return nil, err
	}
	ctx = bus.Context()
	a.keys = newKeyQueue(ctx, a.offerKey)
	go func() {
		for ctx.Err() == nil {
			a.tellAll(source.Wait(ctx))
		}
	}()
	return a, nil
}

func (a *Adapter) register() error {
	for name, table := range map[string]methods{
		properties: a.properties(), prefix + "Accessible": a.accessible(), prefix + "Component": a.component(),
		prefix + "Action": a.action(), prefix + "Text": a.text(), prefix + "EditableText": a.editableText(),
	} {
		if err := a.bus.ExportSubtreeMethodTable(table, objectsPath, name); err != nil {
			return err
		}
	}
	// With an empty cache, readers ask for what they need.
	cache := methods{"GetItems": func() ([]cacheItem, failure) { return nil, nil }}
	if err := a.bus.ExportMethodTable(cache, cachePath, prefix+"Cache"); err != nil {
		return err
	}
	var desktop reference
	err := a.bus.Object(registry, rootPath).Call(prefix+"Socket.Embed", 0, a.application()).Store(&desktop)
	a.desktop.Store(&desktop)
	return err
}

// Changed records where the window is and whether it has the keyboard, after any input.
func (a *Adapter) Changed(origin image.Point, active bool) {
	a.origin.Store(&origin)
	a.source.SetActive(active)
	a.source.Touch()
}
