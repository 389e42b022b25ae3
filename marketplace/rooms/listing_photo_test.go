package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestPhotos(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	photo := func(n byte) rooms.AddPhoto {
		return rooms.AddPhoto{Room: id, Photo: core.BlobID{n}, Width: 1600, Height: 1200, Size: 300_000, Caption: "The desk"}
	}
	for n := range byte(core.MaxPhotos) {
		host.Do(photo(n + 1))
	}
	_, err := host.Try(photo(99))
	fixture.ExpectError(t, err, core.Refused, "up to 8 photos")
	remove := rooms.RemovePhoto{Room: id, Photo: core.BlobID{3}}
	receipt := host.Do(remove)
	_, err = host.Try(photo(4))
	fixture.ExpectError(t, err, core.Refused, "photo has already been added")
	_, err = host.Try(remove)
	fixture.ExpectError(t, err, core.NotFound, "photo is not in the room’s listing")
	undo, ok := command.Undo(remove, receipt)
	if !ok {
		t.Fatal("removing a photo cannot be undone")
	}
	host.Do(undo)
	r := w.Room(id)
	back := r.Photos[len(r.Photos)-1]
	expect.Len(t, r.Photos, core.MaxPhotos)
	expect.Equal(t, back.Blob, core.BlobID{3})
	expect.Equal(t, back.Width, 1600)
	if text, _ := host.View().Text(back.Text); text[core.FieldTitle] != "The desk" {
		t.Errorf("what it shows is %q", text[core.FieldTitle])
	}
	host.Do(rooms.RemovePhoto{Room: id, Photo: core.BlobID{1}})
	_, err = host.Try(rooms.AddPhoto{Room: id, Photo: core.BlobID{50}})
	fixture.ExpectError(t, err, core.Invalid, "Choose a JPEG or PNG picture.")
	w.CheckRefold(1, 5)
}
