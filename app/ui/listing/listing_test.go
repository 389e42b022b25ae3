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
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestAStayTravelsInARoute(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := listing.Stay{Near: rapid.SampledFrom([]string{"", "RA201", "GU2", "Guildford (GU)"}).Draw(t, "near")}
		copy(s.Arrival[:], rapid.SliceOfN(rapid.Byte(), 0, 16).Draw(t, "arrival"))
		from := rapid.Int32Range(20000, 30000).Draw(t, "from")
		s.Dates = core.Range{From: core.Date(from), To: core.Date(from + rapid.Int32Range(0, 400).Draw(t, "nights"))}
		r := s.On(ui.To(ui.PageRoom))
		expect.Equal(t, listing.StayOf(r), s)
	})
}

func TestAStayThatIsNotWellFormedIsNotSaid(t *testing.T) {
	r := ui.To(ui.PageRoom).Set("arrival", "zz").Set("arrive", "7 December").Set("leave", "9999-01-01")
	expect.Equal(t, listing.StayOf(r), listing.Stay{})
}

func TestPriceNote(t *testing.T) {
	for _, tc := range []struct {
		name          string
		week, average core.Pence
		want          string
		tone          look.Tone
	}{
		{"under", 11871, 13079, "£12 below the area average", look.Success},
		{"a few pence under", 13040, 13079, "about the area average", look.Neutral},
		{"over", 14000, 13079, "£9 above the area average", look.Danger},
		{"thousands", 100, 200100, "£2,000 below the area average", look.Success},
		{"no average", 10000, 0, "", look.Neutral},
		{"no rent", 0, 13079, "", look.Neutral},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got, tone := listing.PriceNote(tc.week, tc.average); got != tc.want || tone != tc.tone {
				t.Errorf("says %q in %v, want %q in %v", got, tone, tc.want, tc.tone)
			}
		})
	}
}

func TestHousehold(t *testing.T) {
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		h    core.Household
		want string
	}{
		{core.Household{}, ""},
		{core.Household{Adults: 1}, "1 adult"},
		{core.Household{Adults: 2, Children: 1, Languages: []string{"en", "ml", "xx"}}, "2 adults and 1 child, who speak English and Malayalam"},
		{core.Household{Adults: 1, Languages: []string{"pl"}}, "1 adult, who speaks Polish"},
		{core.Household{Languages: []string{"pl"}}, "Speaks Polish"},
	} {
		expect.Equal(t, listing.Household(tc.h, ref), tc.want, tc.h)
	}
}

func TestWords(t *testing.T) {
	if got := plural.And([]string{"a", "b", "c"}); got != "a, b and c" {
		t.Error(got)
	}
	for label, want := range map[string]string{"Own bathroom": "own bathroom", "Wi-Fi": "Wi-Fi", "TV": "TV", "": ""} {
		if got := listing.Lower(label); got != want {
			t.Errorf("%q inside a sentence is %q", label, got)
		}
	}
	terms := listing.Terms(core.RoomFacts{MinNights: 7, MaxNights: 90, NoticeDays: 1, GapDays: 2, Guests: 2})
	if len(terms) != 4 || terms[0] != "Stays of 7 to 90 nights" || terms[1] != "Must be requested at least 1 day in advance" {
		t.Errorf("terms %q", terms)
	}
	if got := listing.IncludedLabels(core.IncludesBills | core.IncludesLaundry); len(got) != 2 || got[1] != "Laundry" {
		t.Errorf("included %q", got)
	}
}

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

func TestAnEarlyLandingKeepsItsLastNight(t *testing.T) {
	day := core.NewDate(2026, 12, 7)
	for hour, want := range map[int]core.Range{3: {From: day - 1, To: day + 27}, 5: {From: day - 1, To: day + 28}, 6: {From: day, To: day + 28}} {
		lands := core.InstantOf(time.Date(2026, 12, 7, hour, 45, 0, 0, time.UTC))
		expect.Equal(t, listing.StayFor(guests.ArrivalRow{At: lands, Nights: 28}).Dates, want, hour)
	}
}

func TestARoomInADearerAreaIsNotShownAsABargain(t *testing.T) {
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	note, tone := listing.PriceNoteIn(ref, "LS6", "Central London", 16000, 23300)
	expect.Equal(t, note, "Rent cap for Central London applies")
	expect.Equal(t, tone, look.Warning)
}
