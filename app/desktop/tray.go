package desktop

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/png"
	"log/slog"
	"runtime"
	"sync/atomic"

	"fyne.io/systray"
	"golang.org/x/image/draw"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
)

// Tray is Settle's icon beside the clock, and its one notification. A process can show its icon only once.
// It never uses Fyne's notifications: on Windows they pass their text to PowerShell.
type Tray struct {
	counts chan int
	ready  atomic.Bool
}

// Available reports whether the desktop has a tray at present.
func (*Tray) Available() bool { return trayAvailable() }

// Show adds the icon. open and quit are called on other goroutines.
func (s *Tray) Show(open, quit func()) {
	s.counts = make(chan int, 1)
	systray.SetOnTapped(open)
	go func() {
		runtime.LockOSThread() // Windows sends the icon's messages to the thread that made it
		systray.Run(func() { s.build(open, quit) }, nil)
	}()
}

func (s *Tray) build(open, quit func()) {
	if icon, err := scaledIcon(runtime.GOOS == "windows"); err != nil {
		slog.Warn("could not load the system tray icon", slog.Any("error", err))
	} else {
		systray.SetIcon(icon)
	}
	systray.SetTitle("Settle")
	systray.SetTooltip("Settle")
	opener, count := systray.AddMenuItem("Open Settle", ""), systray.AddMenuItem(taskWords(0), "")
	systray.AddSeparator()
	quitter := systray.AddMenuItem("Quit Settle", "")
	s.ready.Store(true)
	go func() { // for as long as the process runs
		for {
			select {
			case <-opener.ClickedCh:
				open()
			case <-count.ClickedCh:
				open()
			case <-quitter.ClickedCh:
				quit()
			case n := <-s.counts:
				count.SetTitle(taskWords(n))
			}
		}
	}()
}

// SetCount shows the number of tasks in the menu, without waiting. Call it from one goroutine, after Show.
func (s *Tray) SetCount(tasks int) {
	select {
	case <-s.counts:
	default:
	}
	s.counts <- tasks
}

// Notify says how many tasks there are. It takes no text, so no name can reach a locked screen or a shell.
func (*Tray) Notify(tasks int) error { return notify(taskWords(tasks)) }

// Close removes the icon, which Windows would otherwise leave behind. Elsewhere it ends with the process.
func (s *Tray) Close() {
	if s.ready.Load() && runtime.GOOS == "windows" {
		systray.Quit()
	}
}

// taskWords are the only words that Settle shows outside its window.
func taskWords(tasks int) string {
	if tasks == 0 {
		return "You have no tasks today"
	}
	return "You have " + plural.Count(tasks, "task", "tasks") + " in Settle"
}

// scaledIcon returns the icon as a PNG, or as an ICO file that contains one.
func scaledIcon(ico bool) ([]byte, error) {
	const side = 32
	large, err := png.Decode(bytes.NewReader(assets.Icon()))
	if err != nil {
		return nil, err
	}
	small := image.NewNRGBA(image.Rect(0, 0, side, side))
	draw.CatmullRom.Scale(small, small.Rect, large, large.Bounds(), draw.Src, nil)
	var picture bytes.Buffer
	if err := png.Encode(&picture, small); err != nil || !ico {
		return picture.Bytes(), err
	}
	header := []byte{0, 0, 1, 0, 1, 0, side, side, 0, 0, 1, 0, 32, 0} // one picture, with 32 bits a pixel
	header = binary.LittleEndian.AppendUint32(header, uint32(picture.Len()))
	header = binary.LittleEndian.AppendUint32(header, uint32(len(header)+4))
	return append(header, picture.Bytes()...), nil
}
