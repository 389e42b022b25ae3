package listroom

import (
	"context"
	"crypto/sha256"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms/photo"
)

var photoExtensions = []string{".jpg", ".jpeg", ".jfif", ".png", ".webp", ".heic"}

// photosStep takes up to eight photos, from a file dialog or dropped on the window, and puts them in order.
type photosStep struct {
	s        *screen
	pictures []picture
	troubles []string
	busy     bool
	shows    *xwidget.Photos

	mu    sync.Mutex
	bytes map[core.BlobID][]byte // photos that are not stored yet

	add   *xwidget.Button
	count *xwidget.Text
	list  *fyne.Container
	box   *fyne.Container
}

func newPhotosStep(s *screen) *photosStep {
	p := &photosStep{s: s, bytes: map[core.BlobID][]byte{}, count: xwidget.NewText(xwidget.Muted, ""), list: xwidget.VBox(look.Space16)}
	p.shows = listing.Photos(s.desk.Work(), 4*core.MaxPhotos, p.get)
	p.add = xwidget.NewIconButton(xwidget.Secondary, look.IconUpload, "Add a photo", func() {
		s.desk.Open("Select a photo of the room", photoExtensions, func(path string) { p.take([]string{path}) })
	})
	p.box = xwidget.VBox(look.Space16, xwidget.NewText(xwidget.Body, "Do not show people, letters or the house number. "+
		"Add photos one at a time, or drag several into this window."),
		xwidget.Row(look.Space16, p.add, xwidget.Grow(p.count)), p.list)
	return p
}

// keepUnsaved takes over the new photos of an earlier copy of the form.
func (p *photosStep) keepUnsaved(earlier *photosStep) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.Copy(p.bytes, earlier.bytes)
}

// get returns a photo's bytes, from the unsaved ones or else the store.
func (p *photosStep) get(ctx context.Context, id core.BlobID) ([]byte, error) {
	p.mu.Lock()
	jpeg, ok := p.bytes[id]
	p.mu.Unlock()
	if ok {
		return jpeg, nil
	}
	return p.s.data.Photo(ctx, id)
}

// Reload looks for photos that were on another computer only. What is being written stays.
func (s *screen) Reload(core.Change) {
	s.reloadCap()
	if len(s.steps) > stepPhotos {
		s.steps[stepPhotos].(*photosStep).shows.Again()
	}
}

// unsaved returns the bytes of the photos that are to be stored, in order.
func (p *photosStep) unsaved(pictures []picture) [][]byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	var all [][]byte
	for _, picture := range pictures {
		if jpeg, ok := p.bytes[picture.Blob]; ok && picture.New {
			all = append(all, jpeg)
		}
	}
	return all
}

func (p *photosStep) content() fyne.CanvasObject  { return p.box }
func (p *photosStep) fields() []*xwidget.Field    { return nil }
func (p *photosStep) named(string) *xwidget.Field { return nil }
func (p *photosStep) check(*answers, validation)  {}
func (p *photosStep) arrange(*answers)            {}
func (p *photosStep) read(a *answers)             { a.Photos = slices.Clone(p.pictures) }

func (p *photosStep) write(a *answers) {
	p.pictures = slices.Clone(a.Photos)
	p.show()
}

// take prepares chosen files in the background and adds those that are photos.
func (p *photosStep) take(paths []string) {
	room := core.MaxPhotos - len(p.pictures)
	if p.busy || len(paths) == 0 {
		return
	}
	p.troubles = nil
	if len(paths) > room {
		p.troubles = append(p.troubles, "You can add up to "+strconv.Itoa(core.MaxPhotos)+" photos. Remove a photo "+
			"before you add another.")
		paths = paths[:max(0, room)]
	}
	if len(paths) == 0 {
		p.show()
		return
	}
	p.busy = true
	var added []picture
	var troubles []string
	p.s.desk.Long("Preparing "+plural.Count(len(paths), "photo", "photos"), func(ctx context.Context, progress func(done, total int)) error {
		for i, path := range paths {
			if ctx.Err() != nil {
				return nil // what is ready stays
			}
			progress(i, len(paths))
			one, err := p.prepare(path)
			if err != nil {
				troubles = append(troubles, filepath.Base(path)+": "+core.Sentence(err))
				continue
			}
			added = append(added, one)
		}
		return nil
	}, func(error) {
		p.busy = false
		p.troubles = append(p.troubles, troubles...)
		for _, one := range added {
			if slices.ContainsFunc(p.pictures, func(have picture) bool { return have.Blob == one.Blob }) {
				p.troubles = append(p.troubles, "This photo has already been added.")
				continue
			}
			p.pictures = append(p.pictures, one)
		}
		p.show()
	})
}

// prepare converts a file and holds the result until the listing is saved. Do not call it on the UI goroutine.
func (p *photosStep) prepare(path string) (picture, error) {
	f, err := os.Open(path) //nolint:gosec // the person chose this file
	if err != nil {
		return picture{}, &core.Error{Code: core.Invalid, Message: "The file could not be opened. " +
			"Check that it has not been moved or deleted.", Err: err}
	}
	defer func() { _ = f.Close() }() // it was only read
	jpeg, w, h, err := photo.Prepare(f)
	if err != nil {
		return picture{}, err
	}
	id := core.BlobID(sha256.Sum256(jpeg)) // as the store names it
	p.mu.Lock()
	p.bytes[id] = jpeg
	p.mu.Unlock()
	return picture{Blob: id, Width: w, Height: h, Size: len(jpeg), New: true}, nil
}

// show lays out the photos, each with what can be done to it.
func (p *photosStep) show() {
	p.list.Objects = nil
	for _, t := range p.troubles {
		p.list.Add(xwidget.NewBanner(xwidget.BannerWarning, "", t))
	}
	var tiles []fyne.CanvasObject
	for i := range p.pictures {
		tiles = append(tiles, p.tile(i))
	}
	p.count.Content = plural.Count(len(p.pictures), "photo", "photos") + " added (maximum " + strconv.Itoa(core.MaxPhotos) + ")"
	if len(tiles) > 0 {
		p.list.Add(xwidget.Columns(3, 170, look.Space16, tiles...))
		p.list.Add(xwidget.NewText(xwidget.Caption, "The first photo appears in lists of rooms. "+
			"Anyone who can see the listing can read the captions. Before saving a photo, Settle removes the details of where "+
			"and when it was taken."))
	} else {
		p.count.Content = "No photos yet. You can add them later."
	}
	if len(p.pictures) >= core.MaxPhotos {
		p.add.Disable()
	} else {
		p.add.Enable()
	}
	p.box.Refresh()
	if p.s.ready {
		p.s.page.Refresh()
	}
}

func (p *photosStep) tile(i int) fyne.CanvasObject {
	n := strconv.Itoa(i + 1)
	image := xwidget.NewPicture(p.shows, listing.PhotoKey(p.pictures[i].Blob), "Photo "+n)
	move := func(by int) func() {
		return func() {
			p.pictures[i], p.pictures[i+by] = p.pictures[i+by], p.pictures[i]
			p.show()
		}
	}
	earlier := xwidget.NewGlyphButton(look.IconArrowLeft, "Move photo "+n+" earlier in the list", move(-1))
	later := xwidget.NewGlyphButton(look.IconArrowRight, "Move photo "+n+" later in the list", move(1))
	if i == 0 {
		earlier.Disable()
	}
	if i == len(p.pictures)-1 {
		later.Disable()
	}
	remove := xwidget.NewGlyphButton(look.IconBin, "Remove photo "+n, func() {
		gone := p.pictures[i]
		p.pictures = slices.Delete(p.pictures, i, i+1)
		p.show()
		p.s.desk.Toast("Photo "+n+" has been removed.", func() {
			p.pictures = slices.Insert(p.pictures, min(i, len(p.pictures)), gone)
			p.show()
		})
	})
	caption := xwidget.NewTextField("Optional")
	caption.MaxLength = core.MaxName
	caption.SetText(p.pictures[i].Caption)
	caption.OnChanged = func(s string) { p.pictures[i].Caption = strings.TrimSpace(s) }
	return xwidget.VBox(look.Space8, image, xwidget.NewField("Caption for photo "+n, "", caption), xwidget.Row(0, earlier, later, xwidget.Grow(xwidget.NewText(xwidget.Caption, "")), remove))
}

// Dropped takes photos that were dropped on the window.
func (s *screen) Dropped(files []fyne.URI) {
	if !s.ready {
		return
	}
	var paths []string
	for _, f := range files {
		if f.Scheme() == "file" {
			paths = append(paths, f.Path())
		}
	}
	s.openStep(stepPhotos)
	s.steps[stepPhotos].(*photosStep).take(paths)
}
