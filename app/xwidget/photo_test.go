package xwidget_test

import (
	"errors"
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

// elsewhere loads photos that are on this computer only once they are fetched.
type elsewhere struct {
	here  map[string]bool
	tries int
}

func (e *elsewhere) load(key string, largest int) (image.Image, error) {
	e.tries++
	if key != "broken" && !e.here[key] {
		return nil, errors.Join(errors.New("no such row"), xwidget.ErrPhotoAway)
	}
	return painted(key, largest)
}

type photoRows []string

func (r photoRows) Len() int { return len(r) }

func (r photoRows) Item(i int, item *xwidget.Item) bool {
	item.Title, item.Photo = "Room", r[i]
	return true
}

func TestAPhotoOfAnotherComputerSaysSoAndComes(t *testing.T) {
	tests := []struct {
		name string
		show func(*xwidget.Photos) fyne.CanvasObject
	}{
		{"in a list", func(p *xwidget.Photos) fyne.CanvasObject {
			return xwidget.NewRowList(photoRows{"room", "", "broken"}, p)
		}},
		{"in a picture", func(p *xwidget.Photos) fyne.CanvasObject { return xwidget.NewPicture(p, "room", "The room") }},
		{"in a gallery", func(p *xwidget.Photos) fyne.CanvasObject { return xwidget.NewGallery(p, photosOf("room", "broken")...) }},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			from := &elsewhere{here: map[string]bool{}}
			photos := xwidget.NewPhotos(10, from.load, inline)
			o := tc.show(photos)
			show(t, o, 900, 500)
			if n := strings.Count(textOf(o), "No photo yet"); n != 1 || shownPhotos(o) != 0 {
				t.Fatalf("it says %q and shows %d photos", textOf(o), shownPhotos(o))
			}
			told := 0
			photos.OnLoaded(func(string) { told++ })
			tries := from.tries
			photos.Again()
			if from.tries == tries || told != 0 {
				t.Errorf("looked %d times, and told %d times that nothing came", from.tries-tries, told)
			}
			from.here["room"] = true
			photos.Again()
			if strings.Contains(textOf(o), "No photo yet") || shownPhotos(o) != 1 {
				t.Errorf("once it came it says %q and shows %d photos", textOf(o), shownPhotos(o))
			}
			tries = from.tries
			photos.Again()
			if from.tries != tries {
				t.Error("it looks again for a photo that it has")
			}
		})
	}
}

func TestALargePhotoOfAnotherComputerSaysSo(t *testing.T) {
	from := &elsewhere{here: map[string]bool{}}
	photos := xwidget.NewPhotos(10, from.load, inline)
	g := xwidget.NewGallery(photos, photosOf("room")...)
	w := show(t, g, 900, 600)
	g.Open(0)
	if got := textOf(top(w)); got != "This photo will appear when a computer that has it connects." {
		t.Errorf("says %q", got)
	}
	from.here["room"] = true
	photos.Again()
	if got := textOf(top(w)); got != "Photo 1 of 1: The room" || shownPhotos(top(w)) != 1 {
		t.Errorf("says %q and shows %d photos", got, shownPhotos(top(w)))
	}
}

func TestRacePhotosKeepsTheLastUsed(t *testing.T) {
	newApp(t, look.Light)
	loads := map[string]int{}
	p := xwidget.NewPhotos(2, func(key string, _ int) (image.Image, error) {
		loads[key]++
		if key == "broken" {
			return nil, fmt.Errorf("broken")
		}
		return image.NewRGBA(image.Rect(0, 0, 1, 1)), nil
	}, func(f func()) { f() })
	var came []string
	p.OnLoaded(func(key string) { came = append(came, key) })
	for _, k := range []string{"a", "b", "a", "c", "a", "b"} {
		p.Get(k, 100)
	}
	if loads["a"] != 1 || loads["b"] != 2 || loads["c"] != 1 {
		t.Errorf("loaded %v; a is used all the time, b was pushed out once", loads)
	}
	if p.Get("a", 100) == nil || p.Get("", 100) != nil {
		t.Error("a loaded photo is missing, or there is one without a key")
	}
	p.Get("broken", 100)
	p.Get("broken", 100)
	if !p.Failed("broken", 100) || loads["broken"] != 1 {
		t.Errorf("a broken photo was loaded %d times, failed %v", loads["broken"], p.Failed("broken", 100))
	}
	if len(came) != 0 {
		t.Errorf("told of %v, which Get had returned at once", came)
	}
}

func TestRacePhotosLoadOffTheGoroutineThatAsks(t *testing.T) {
	newApp(t, look.Light)
	release, done := make(chan struct{}), make(chan struct{})
	p := xwidget.NewPhotos(4, func(string, int) (image.Image, error) {
		<-release
		return image.NewRGBA(image.Rect(0, 0, 1, 1)), nil
	}, func(f func()) {
		go func() {
			f()
			close(done)
		}()
	})
	var came []string
	p.OnLoaded(func(key string) { came = append(came, key) })
	if p.Get("a", 10) != nil {
		t.Error("a photo was there before it was loaded")
	}
	close(release)
	<-done
	if p.Get("a", 10) == nil || len(came) != 1 {
		t.Errorf("the photo did not come; told of %v", came)
	}
}

// Photos that were scrolled away before their turn are not loaded, and are
// asked for again when they come back.
func TestRacePhotosScrolledAway(t *testing.T) {
	newApp(t, look.Light)
	var loaded []string
	var work func()
	p := xwidget.NewPhotos(200, func(key string, _ int) (image.Image, error) {
		loaded = append(loaded, key)
		return image.NewRGBA(image.Rect(0, 0, 1, 1)), nil
	}, func(f func()) { work = f })
	for i := range 100 {
		p.Get(fmt.Sprint(i), 10)
	}
	work()
	if len(loaded) == 0 || len(loaded) > 50 || loaded[0] != "99" || slices.Contains(loaded, "0") {
		t.Errorf("loaded %v", loaded)
	}
	p.Get("0", 10)
	work()
	if p.Get("0", 10) == nil || p.Get("99", 10) == nil {
		t.Error("the photos that are seen are not there")
	}
}
