package main

import (
	"image"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver"
	"github.com/go-gl/glfw/v3.4/glfw"

	"settle.example/settle/app"
)

func init() { watchInput = watchGLFW }

// watchGLFW puts a screen reader in front of Fyne's own callbacks. Fyne has no way to see every key.
func watchGLFW(window fyne.Window, reader app.InputWatcher) bool {
	var x11, wayland bool
	window.(driver.NativeWindow).RunNative(func(context any) {
		switch c := context.(type) {
		case driver.X11WindowContext:
			x11 = c.WindowHandle != 0
		case driver.WaylandWindowContext:
			wayland = c.WaylandSurface != 0
		}
	})
	var w *glfw.Window
	if drawn, ok := window.(interface{ RunWithContext(func()) }); ok && (x11 || wayland) {
		drawn.RunWithContext(func() { w = glfw.GetCurrentContext() })
	}
	if w == nil {
		return false
	}
	changed := func() {
		var origin image.Point
		if x11 { // Wayland does not tell a window where it is
			origin = image.Pt(w.GetPos())
		}
		reader.Changed(origin, w.GetAttrib(glfw.Focused) == glfw.True)
	}
	k := &keyboard{reader: reader, changed: changed, typed: map[int]rune{}}
	if wayland {
		k.codeOffset = 8
	}
	w.SetInputMode(glfw.LockKeyMods, glfw.True)
	k.nextKey, k.nextChar = w.SetKeyCallback(k.key), w.SetCharCallback(k.char)
	var (
		click  glfw.MouseButtonCallback
		scroll glfw.ScrollCallback
		move   glfw.PosCallback
		resize glfw.SizeCallback
		focus  glfw.FocusCallback
	)
	click = w.SetMouseButtonCallback(func(w *glfw.Window, b glfw.MouseButton, a glfw.Action, m glfw.ModifierKey) {
		changed()
		click(w, b, a, m)
	})
	scroll = w.SetScrollCallback(func(w *glfw.Window, x, y float64) { changed(); scroll(w, x, y) })
	move = w.SetPosCallback(func(w *glfw.Window, x, y int) { changed(); move(w, x, y) })
	resize = w.SetSizeCallback(func(w *glfw.Window, x, y int) { changed(); resize(w, x, y) })
	focus = w.SetFocusCallback(func(w *glfw.Window, on bool) { changed(); focus(w, on) })
	changed()
	return true
}

// keyboard translates GLFW's keys to those of X11.
type keyboard struct {
	reader     app.InputWatcher
	changed    func()
	nextKey    glfw.KeyCallback
	nextChar   glfw.CharCallback
	codeOffset int

	code, modifiers int  // of the latest key
	offered, taken  bool // what became of it
	typed           map[int]rune
}

func (k *keyboard) key(w *glfw.Window, key glfw.Key, scan int, action glfw.Action, held glfw.ModifierKey) {
	k.code, k.modifiers, k.offered, k.taken = scan+k.codeOffset, 0, false, false
	for modifier, mask := range modifierMasks {
		if held&modifier != 0 {
			k.modifiers |= mask
		}
	}
	released := action == glfw.Release
	symbol := keySymbols[key]
	if key >= glfw.KeyF1 && key <= glfw.KeyF12 {
		symbol = 0xffbe + rune(key-glfw.KeyF1)
	}
	types := key >= glfw.KeyKP0 && key <= glfw.KeyKPAdd && held&glfw.ModNumLock != 0
	switch {
	case symbol != 0 && !types:
		k.offered, k.taken = true, k.reader.Key(symbol, k.code, k.modifiers, "", released)
	case released:
		k.offerText(k.typed[k.code], true)
		delete(k.typed, k.code)
	case key == glfw.KeySpace: // it presses buttons before its character arrives
		k.offerText(' ', false)
	case key != glfw.KeyUnknown && held&(glfw.ModControl|glfw.ModAlt) != 0: // no character will follow
		r, _ := utf8.DecodeRuneInString(glfw.GetKeyName(key, scan))
		k.offerText(r, false)
	}
	k.changed()
	if !k.taken || released {
		k.nextKey(w, key, scan, action, held)
	}
}

func (k *keyboard) char(w *glfw.Window, r rune) {
	if !k.offered {
		k.offerText(r, false)
	}
	k.changed()
	if !k.taken {
		k.nextChar(w, r)
	}
	k.offered, k.taken = false, false
}

func (k *keyboard) offerText(r rune, released bool) {
	if r == 0 || r == utf8.RuneError {
		return
	}
	symbol := r
	if r > 0xff {
		symbol |= 0x1000000 // X11's symbols for Unicode
	}
	k.typed[k.code] = r
	k.offered, k.taken = true, k.reader.Key(symbol, k.code, k.modifiers, string(r), released)
}

var modifierMasks = map[glfw.ModifierKey]int{
	glfw.ModShift: 1, glfw.ModCapsLock: 2, glfw.ModControl: 4, glfw.ModAlt: 8, glfw.ModNumLock: 16, glfw.ModSuper: 64,
}

// keySymbols are the keys that type nothing, from X11's keysymdef.h. Without Num Lock, the keypad has Orca's commands.
var keySymbols = map[glfw.Key]rune{
	glfw.KeyBackspace: 0xff08, glfw.KeyTab: 0xff09, glfw.KeyEnter: 0xff0d, glfw.KeyEscape: 0xff1b, glfw.KeyDelete: 0xffff,
	glfw.KeyHome: 0xff50, glfw.KeyLeft: 0xff51, glfw.KeyUp: 0xff52, glfw.KeyRight: 0xff53, glfw.KeyDown: 0xff54,
	glfw.KeyPageUp: 0xff55, glfw.KeyPageDown: 0xff56, glfw.KeyEnd: 0xff57, glfw.KeyInsert: 0xff63, glfw.KeyNumLock: 0xff7f,
	glfw.KeyLeftShift: 0xffe1, glfw.KeyRightShift: 0xffe2, glfw.KeyLeftControl: 0xffe3, glfw.KeyRightControl: 0xffe4,
	glfw.KeyCapsLock: 0xffe5, glfw.KeyLeftAlt: 0xffe9, glfw.KeyRightAlt: 0xffea,
	glfw.KeyKP7: 0xff95, glfw.KeyKP4: 0xff96, glfw.KeyKP8: 0xff97, glfw.KeyKP6: 0xff98, glfw.KeyKP2: 0xff99,
	glfw.KeyKP9: 0xff9a, glfw.KeyKP3: 0xff9b, glfw.KeyKP1: 0xff9c, glfw.KeyKP5: 0xff9d, glfw.KeyKP0: 0xff9e,
	glfw.KeyKPDecimal: 0xff9f, glfw.KeyKPEnter: 0xff8d, glfw.KeyKPMultiply: 0xffaa, glfw.KeyKPAdd: 0xffab,
	glfw.KeyKPSubtract: 0xffad, glfw.KeyKPDivide: 0xffaf,
}
