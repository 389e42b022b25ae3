// Settle is a desktop app that helps NHS staff to house and support colleagues from overseas. It has no server: each
// computer holds the whole system, and shares its changes with the others. This package is only the window's entry point.
// The command line is [settle.example/settle/app/settlectl], and its --json output is the simplest way in for a script.
package main

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"time"

	"fyne.io/fyne/v2"
	fyneapp "fyne.io/fyne/v2/app"

	"settle.example/settle/app"
)

//go:embed FyneApp.toml
var metadata string

// watchInput is nil where screen readers get keys from the operating system.
var watchInput func(fyne.Window, app.InputWatcher) bool

func main() {
	started := time.Now()
	if os.Getenv("GOGC") == "" {
		// A window stands open all day beside other programs: memory counts for more than collecting twice as often.
		debug.SetGCPercent(50)
	}
	o := app.Options{Size: app.FirstSize(), RememberSize: true, Ended: func() { os.Exit(0) }, WatchInput: watchInput}
	paint := flag.Bool("exit-after-paint", false, "for tests: print how many milliseconds the first page takes to open, then exit")
	answer := flag.Bool("answer", false, "for tests: print each line of standard input once the screen has finished updating")
	flag.BoolVar(&o.Background, "background", false, "start in the system tray, without showing the window")
	flag.StringVar(&o.Data, "data", "", "the data `folder` (default: this computer's application data folder)")
	flag.StringVar(&o.Theme, "theme", "", "the theme, light or dark (default: this computer's setting)")
	flag.StringVar(&o.Route, "route", "", "the `page` to open first, such as \"find\" for Find a room")
	flag.Func("now", "the date and `time` to use in a practice system, such as 2027-01-05T09:00:00Z", func(s string) (err error) {
		if o.Now, err = time.Parse(time.RFC3339, s); err != nil {
			err = errors.New("enter a date and time, such as 2027-01-05T09:00:00Z")
		}
		return err
	})
	flag.Func("size", "the window's starting `size` (default: its last size, or 1280x800)", func(s string) error {
		o.RememberSize = false
		if _, err := fmt.Sscanf(s, "%fx%f", &o.Size.Width, &o.Size.Height); err != nil || min(o.Size.Width, o.Size.Height) < 320 {
			return errors.New("enter a width and height, such as 1280x800")
		}
		return nil
	})
	flag.Func("screen-reader", "turn support for screen readers `on` or off (default: on if one is running)", func(s string) error {
		if o.ScreenReader = s; s != "on" && s != "off" {
			return errors.New("enter on or off")
		}
		return nil
	})
	version := flag.Bool("version", false, "show the version number and the Git commit that Settle was built from")
	flag.Usage = func() {
		_, _ = fmt.Fprintln(flag.CommandLine.Output(), "Usage: settle [options] [invitation or transfer file]")
		flag.PrintDefaults()
	}
	flag.Parse()
	if *version {
		fmt.Println(app.Version())
		return
	}
	o.File = flag.Arg(0)

	var f fyne.App
	if *paint {
		o.Painted = func() {
			fmt.Println(time.Since(started).Milliseconds())
			f.Quit()
		}
	}
	about := app.Metadata(metadata)
	if *answer {
		delete(about.Migrations, "fyneDo") // so that Fyne reports a widget used from the wrong goroutine
		o.Asks, o.Answers = os.Stdin, os.Stdout
	}
	if !app.Launch(&o) {
		return
	}
	fyneapp.SetMetadata(about)
	f = fyneapp.New()
	app.New(f, o).Run()
}
