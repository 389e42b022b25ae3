package atspi

import (
	"context"
	"sync/atomic"
	"time"

	"settle.example/settle/app/desktop/access"
)

// keyEvent is an AtspiDeviceEvent.
type keyEvent struct {
	Released        uint32
	Symbol          int32
	Code, Modifiers int16
	Time            int32
	Text            string
	IsText          bool
}

// Key offers a key to the reader, and reports whether it was one of the reader's commands. Orca also needs keys to
// speak editing. The numbers are those of X11. It must run on the UI goroutine.
func (a *Adapter) Key(symbol rune, code, modifiers int, text string, released bool) (taken bool) {
	e := keyEvent{
		Released: uint32(flag(released)), Symbol: symbol, Code: int16(code), Modifiers: int16(modifiers),
		Time: int32(time.Now().UnixMilli()), Text: text, IsText: text != "",
	}
	a.spacePressed.Store(symbol == ' ')
	if e.IsText {
		// A fast typist can leave the field before releasing the passphrase's last key, so releases are masked too.
		if !released {
			focus := a.source.Refresh().Focus
			a.secretKeys[uint8(code)] = focus != nil && focus.Role == access.Password
		}
		if a.secretKeys[uint8(code)] {
			e.Symbol, e.Code, e.Modifiers, e.Text = '*', 0, 0, "*"
		}
	}
	return a.keys.offer(e)
}

func (a *Adapter) offerKey(e keyEvent) (taken bool) {
	controller := a.bus.Object(registry, "/org/a11y/atspi/registry/deviceeventcontroller")
	return controller.Call(prefix+"DeviceEventController.NotifyListenersSync", 0, e).Store(&taken) == nil && taken
}

// keyWait is the longest that the window waits for a reader.
const keyWait = 200 * time.Millisecond

// keyQueue sends keys in order. Once an answer is late, the window stops waiting until one comes in time.
type keyQueue struct {
	waiting chan offeredKey
	late    atomic.Bool
}

type offeredKey struct {
	event keyEvent
	at    time.Time
	taken chan bool
}

func newKeyQueue(ctx context.Context, send func(keyEvent) bool) *keyQueue {
	q := &keyQueue{waiting: make(chan offeredKey, 64)}
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case key := <-q.waiting:
				taken := send(key.event)
				q.late.Store(time.Since(key.at) >= keyWait)
				key.taken <- taken
			}
		}
	}()
	return q
}

func (q *keyQueue) offer(e keyEvent) (taken bool) {
	key, late := offeredKey{e, time.Now(), make(chan bool, 1)}, q.late.Load()
	select {
	case q.waiting <- key:
	default:
		return false
	}
	if !late {
		select {
		case taken = <-key.taken:
		case <-time.After(keyWait):
			q.late.Store(true)
		}
	}
	return taken
}
