package room_test

import (
	"os"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/room"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// beside is a screen with the navigation's width taken off at its left, as it stands in the window, and scrolled.
type beside struct {
	ui.Screen
}

func (b beside) Content() fyne.CanvasObject {
	return xwidget.Stack(xwidget.NewSurface(look.ColorPage), xwidget.Inset(0, 0, 0, look.NavWidth, b.Screen.Content()))
}

func TestPictures(t *testing.T) {
	q := newQuietRoom(t)
	q.addPhotos()
	q.fillCalendar()
	d := q.Desk(q.Founder)
	shots(t, d, "room", beside{room.New(d, q.Founder.Store, q.route())})
	uitest.Press(t, d, "Request this room")
	d.Window().Resize(fyne.NewSize(1280, 800))
	overlay(t, d, "room-request")
	uitest.Press(t, d, "Suspend this room")
	overlay(t, d, "room-suspend")

	suspended := q.Room(q.Member("Ruth Adams"), incomplete)
	q.Do(q.Founder, rooms.SetListingState{Room: suspended, To: core.RoomSuspended, Reason: core.ReasonHomeRepairs})
	shots(t, d, "room-suspended", beside{room.New(d, q.Founder.Store, searched(suspended))})

	shots(t, d, "room-sent", asked{t, d, room.New(d, q.Founder.Store, q.forNgozi())})
	uitest.Wants(t, d.Page(), "You have requested this room")
	long(t, d, "room-long", fyne.NewSize(1280, 2300))
	long(t, d, "room-long-small", fyne.NewSize(1024, 2900))
}

// shots draws a screen where pictures are asked for; otherwise it lays it out, which must fit every window.
func shots(t *testing.T, d *uitest.Desk, name string, s ui.Screen) {
	t.Helper()
	if os.Getenv("SETTLE_SHOTS") != "" {
		uitest.Shot(t, d, name, s)
		return
	}
	d.Put(s)
	for _, size := range []fyne.Size{fyne.NewSize(1280, 800), fyne.NewSize(1024, 768), fyne.NewSize(look.NavWidth+344, 700), fyne.NewSize(3840, 2160)} {
		d.Window().Resize(size)
		if least := d.Window().Content().MinSize().Width; least > size.Width {
			t.Errorf("%s asks for a width of %v in a window of %v", name, least, size.Width)
		}
	}
}

// asked is a room's page after the request was sent.
type asked struct {
	t *testing.T
	d *uitest.Desk
	ui.Screen
}

func (a asked) Content() fyne.CanvasObject {
	o := beside{a.Screen}.Content()
	a.d.Window().SetContent(o)
	uitest.Press(a.t, a.d, "Request this room")
	uitest.Answer(a.t, a.d, "Send request")
	return o
}

// overlay draws the dialog that was put up last over the page.
func overlay(t *testing.T, d *uitest.Desk, name string) {
	t.Helper()
	shown := d.Dialogs[len(d.Dialogs)-1]
	verbs := []xwidget.Verb{}
	for _, v := range shown.Verbs {
		verbs = append(verbs, xwidget.Verb(v))
	}
	dialog := xwidget.NewDialog(shown.Title, shown.Content, verbs...)
	dialog.ShowIn(d.Window().Canvas())
	long(t, d, name, fyne.NewSize(1280, 800))
	dialog.Close()
}

// long draws what stands in the window in all its length, where pictures are asked for.
func long(t *testing.T, d *uitest.Desk, name string, size fyne.Size) {
	t.Helper()
	if os.Getenv("SETTLE_SHOTS") != "" {
		d.Window().Resize(size)
		uitest.Keep(t, d.Window(), name)
	}
}
