package firstrun_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/desktop/access"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

const inThePicture = "Book for £120 a week"

func TestThePictureGivesWayToTheChoices(t *testing.T) {
	for _, c := range []struct {
		name    string
		size    fyne.Size
		percent string
		shown   bool
	}{
		{"a laptop", fyne.NewSize(1366, 690), "", true},
		{"a narrow window", fyne.NewSize(1024, 768), "", false},
		{"a low window", fyne.NewSize(1366, 500), "", false},
		{"large text on a large screen", fyne.NewSize(1700, 960), "150", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := start(t, &backend{settings: map[string]string{ui.SettingTextSize: c.percent}})
			w.Resize(c.size)
			uitest.Wants(t, w.Content(), "Staff offer spare rooms", "Open the demo", "Add this computer", "Restore a backup")
			if c.shown {
				expect.Contains(t, uitest.Painted(w.Content()), inThePicture)
			} else {
				expect.Lacks(t, uitest.Painted(w.Content()), inThePicture)
			}
		})
	}
}

func TestThePictureIsOnlyOnTheWelcomeScreen(t *testing.T) {
	w := start(t, &backend{})
	press(t, w, "Join")
	expect.Lacks(t, uitest.Painted(w.Content()), inThePicture)
	press(t, w, "Back")
	expect.Contains(t, uitest.Painted(w.Content()), inThePicture)
}

type clickable interface {
	fyne.CanvasObject
	fyne.Tappable
}

func TestThePictureIsDecoration(t *testing.T) {
	w := start(t, &backend{})
	described := xwidget.Describe(w.Canvas())
	expect.Equal(t, described.Name, "How would you like to start?")
	var buttons []string
	for _, n := range described.Children {
		expect.Lacks(t, n.Name, "Ancy")
		if n.Role == access.Button {
			buttons = append(buttons, n.Name)
		}
	}
	expect.Equal(t, buttons, []string{
		"Text size and contrast", "Open the demo", "Join", "Offer a room or help", "Set up a new system", "Add this computer", "Restore a backup",
	})
	expect.Len(t, uitest.All[clickable](w.Content()), len(buttons))
}

// busyDemo reports its progress very often, and records what the page shows of it.
type busyDemo struct {
	*backend
	window fyne.Window
	shown  map[int]bool
}

func (b *busyDemo) DemoAs(_ context.Context, _ core.Roles, progress func(done, total int)) error {
	for done := range 1001 {
		progress(done, 1000)
		b.shown[uitest.All[*xwidget.ProgressPanel](b.window.Content())[0].Done] = true
	}
	return nil
}

func TestProgressIsPaintedInAFewSteps(t *testing.T) {
	b := &busyDemo{backend: &backend{}, shown: map[int]bool{}}
	b.window = start(t, b)
	openDemo(t, b.window)
	expect.Equal(t, len(b.shown), 21)
	expect.Equal(t, b.shown[100], true)
}

func TestTheThreeWaysToBeginAreThere(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	uitest.Keep(t, w, "firstrun")
	openDemo(t, w)
	expect.Equal(t, b.demos, []core.Roles{core.RoleHost})
	expect.Equal(t, b.opened, 1)
}
