package listing_test

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/core"
)

// stored is an invented photo as it is stored.
func stored(t testing.TB, w, h int) []byte {
	t.Helper()
	img := image.NewRGBA(image.Rect(0, 0, w, h))
	for i := range img.Pix {
		img.Pix[i] = byte(i)
	}
	img.Set(0, 0, color.White)
	var b bytes.Buffer
	if err := jpeg.Encode(&b, img, nil); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestDecodeMakesPhotosSmall(t *testing.T) {
	for _, tc := range []struct {
		name          string
		w, h, largest int
		want          image.Point
	}{
		{"landscape", 800, 400, 200, image.Pt(200, 100)},
		{"portrait", 300, 900, 90, image.Pt(30, 90)},
		{"small already", 80, 40, 200, image.Pt(80, 40)},
		{"a line", 1000, 1, 10, image.Pt(10, 1)},
		{"no bound", 64, 32, 0, image.Pt(64, 32)},
	} {
		t.Run(tc.name, func(t *testing.T) {
			img, err := listing.DecodePhoto(stored(t, tc.w, tc.h), tc.largest)
			if err != nil || img.Bounds().Size() != tc.want {
				t.Fatalf("got %v and %v, want %v", img, err, tc.want)
			}
		})
	}
}

func TestDecodeRefusesWhatIsNoPhoto(t *testing.T) {
	var asPNG bytes.Buffer
	if err := png.Encode(&asPNG, image.NewGray(image.Rect(0, 0, 4, 4))); err != nil {
		t.Fatal(err)
	}
	for name, b := range map[string][]byte{
		"nothing": nil, "letters": []byte("hello"), "a PNG": asPNG.Bytes(), "too wide": stored(t, 5000, 2), "cut short": stored(t, 64, 64)[:200], "too long": make([]byte, 9<<20),
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := listing.DecodePhoto(b, 100); !errors.Is(err, core.ErrDamaged) {
				t.Errorf("got %v", err)
			}
		})
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(stored(f, 8, 8))
	f.Add([]byte{0xff, 0xd8, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		img, err := listing.DecodePhoto(b, 50)
		if err == nil && (img.Bounds().Dx() > 50 || img.Bounds().Dy() > 50) {
			t.Errorf("an image of %v came out", img.Bounds())
		}
	})
}

func TestPhotosComeByTheirKey(t *testing.T) {
	uitest.Theme(look.Light)
	w := ui.InlineWork()
	defer w.Close()
	id := core.BlobID{7}
	photos := listing.Photos(w, 4, func(_ context.Context, asked core.BlobID) ([]byte, error) {
		if asked != id {
			return nil, core.Errorf(core.NotFound, "This photo is not here.")
		}
		return stored(t, 40, 30), nil
	})
	if img := photos.Get(listing.PhotoKey(id), 20); img == nil || img.Bounds().Dx() != 20 {
		t.Errorf("got %v", img)
	}
	if away := listing.PhotoKey(core.BlobID{8}); photos.Get(away, 20) != nil || !photos.Away(away, 20) {
		t.Error("a photo of another computer is not said to be there")
	}
	if photos.Get("letters", 20) != nil || photos.Away("letters", 20) {
		t.Error("what is no photo is waited for")
	}
	for _, key := range []string{"letters", listing.PhotoKey(core.BlobID{8})} {
		if img := photos.Get(key, 20); img != nil || !photos.Failed(key, 20) {
			t.Errorf("%q brought %v", key, img)
		}
	}
	if listing.PhotoKey(core.BlobID{}) != "" {
		t.Error("no photo has a key")
	}
}
