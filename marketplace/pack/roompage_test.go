package pack_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// addNoisyPhoto adds a photo that compresses badly, and returns its size.
func (w *world) addNoisyPhoto(room core.ID, seed byte, caption string) int {
	const width, height = 800, 600
	noise := image.NewGray(image.Rect(0, 0, width, height))
	_, err := rand.NewChaCha8([32]byte{seed}).Read(noise.Pix)
	expect.NoError(w.t, err)
	var file bytes.Buffer
	expect.NoError(w.t, jpeg.Encode(&file, noise, nil))
	blob, err := w.store.PutPhoto(w.t.Context(), file.Bytes())
	expect.NoError(w.t, err)
	w.do(rooms.AddPhoto{Room: room, Photo: blob, Width: width, Height: height, Size: file.Len(), Caption: caption})
	return file.Len()
}

func TestTheRoomPageHasTheDescriptionAndEveryPhotoAndCanBeEmailed(t *testing.T) {
	const limit = 2_000_000
	lands := landing(1, 14, 9)
	w := newWorld(t, lands)
	room, booking := w.confirmedBed(lands.Date())
	listing, err := w.store.RoomDetail(t.Context(), room)
	expect.NoError(t, err)
	w.do(rooms.ChangeRoom{Room: room, Facts: listing.Facts, Words: &rooms.RoomWords{Title: "Attic", Description: "Two <big> dogs. Ring 07700 900321."}})
	stored := 0
	for seed := range byte(core.MaxPhotos) {
		stored += w.addNoisyPhoto(room, seed, `"Outside", 14 Elm Road`)
	}
	expect.AtLeast(t, stored, limit)

	doc, err := pack.RoomPageFor(t.Context(), w.store, booking, core.ID{}, "", now)
	expect.NoError(t, err)
	var page strings.Builder
	expect.NoError(t, report.WriteHTML(&page, doc))
	expect.Equal(t, page.Len() < limit, true, page.Len())
	expect.Equal(t, strings.Count(page.String(), `alt="&#34;Outside&#34;"`), core.MaxPhotos)
	expect.Contains(t, page.String(), "Two &lt;big&gt; dogs.<")
}

func TestAGuestNeverReadsThatSomethingWasRemoved(t *testing.T) {
	for _, typed := range []string{"14 Elm Road", "[removed]"} {
		lands := landing(1, 14, 9)
		w := newWorld(t, lands)
		room, booking := w.confirmedBed(lands.Date())
		listing := storetest.Must(w.store.RoomDetail(t.Context(), room))
		words := rooms.RoomWords{Title: typed + ": attic", HouseRules: "No smoking, and no parking at " + typed + ". Shoes off."}
		w.do(rooms.ChangeRoom{Room: room, Facts: listing.Facts, Words: &words})

		page := storetest.Must(w.roomPage(booking))
		expect.Contains(t, page, "No smoking. Shoes off.")
		expect.Contains(t, page, "Trust-owned room, GU1")
		stay := storetest.Must(w.store.BookingDetail(t.Context(), booking))
		listing = storetest.Must(w.store.RoomDetail(t.Context(), room))
		expect.Lacks(t, fmt.Sprint(page, w.webPage(), report.Agreement(&stay, &listing, report.Payment{}, "", now)), "removed]")
	}
}
