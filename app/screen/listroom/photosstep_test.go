package listroom_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// write types into a text field.
func write(t *testing.T, d *uitest.Desk, label, text string) {
	t.Helper()
	x := field(t, d, label).Control.(*xwidget.TextField)
	x.SetText(text)
	x.OnChanged(text)
}

func blobsOf(room *rooms.RoomDetail) (blobs []core.BlobID) {
	for _, photo := range room.Photos {
		blobs = append(blobs, photo.Blob)
	}
	return blobs
}

func TestPhotosAreReordered(t *testing.T) {
	host := newHost(t)
	room := host.roomWithPhotos()
	was := blobsOf(host.saved(room))
	d := host.edit(room, "photos")
	uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Hint == "Move photo 3 earlier in the list" }).Tapped(nil)
	uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Hint == "Remove photo 1" }).Tapped(nil)
	uitest.Press(t, d, "Save changes")
	expect.Equal(t, blobsOf(host.saved(room)), []core.BlobID{was[2], was[1]})
	expect.Equal(t, host.saved(room).Captions, []string{"The window", ""})
}

func TestACaptionIsWrittenOverWithoutAnotherPhoto(t *testing.T) {
	host := newHost(t)
	room := host.roomWithPhotos()
	was := blobsOf(host.saved(room))
	d := host.edit(room, "photos")
	write(t, d, "Caption for photo 2", "The desk")
	uitest.Press(t, d, "Save changes")
	expect.Equal(t, blobsOf(host.saved(room)), was)
	expect.Equal(t, host.saved(room).Captions, []string{"The bed", "The desk", "The window"})
}

func TestAFileThatIsNoPhotoIsNamed(t *testing.T) {
	d, _ := newHost(t).open(ui.To(ui.PageListRoom).Set("step", "photos"))
	d.Pick = filepath.Join(t.TempDir(), "letter.jpg")
	if err := os.WriteFile(d.Pick, []byte("Dear host"), 0o600); err != nil {
		t.Fatal(err)
	}
	uitest.Press(t, d, "Add a photo")
	b := uitest.Find(d.Window().Content(), func(b *xwidget.Banner) bool {
		return strings.HasPrefix(b.Message, "letter.jpg: Settle cannot open this type of file. Choose a JPEG, PNG or WebP photo.")
	})
	if b == nil {
		t.Errorf("it says\n%s", uitest.Said(d.Page()))
	}
}
