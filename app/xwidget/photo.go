package xwidget

import (
	"errors"
	"image"
	"slices"
	"sync"
	"time"
)

// LoadPhoto reads and decodes a photo, at most largest pixels on a side. It runs in the background, one call at a time.
// It returns [ErrPhotoAway] for a photo that may arrive later.
type LoadPhoto func(key string, largest int) (image.Image, error)

// ErrPhotoAway means that the photo has not been replicated to this computer yet.
var ErrPhotoAway = errors.New("the photo is not on this computer yet")

// Photos is an LRU cache that loads photos in the background. Call Get, Failed, Away, Again and OnLoaded on the UI
// goroutine. Use one for each page, because widgets never unsubscribe.
type Photos struct {
	load   LoadPhoto
	loaded []func(key string)
	// inGet is true during Get, which returns an immediate result itself.
	inGet    bool
	run      func(func())
	capacity int
	entries  map[photoKey]*photo
	// order holds the keys, least recently used first.
	order []photoKey

	// pictures counts widgets that request only once, unlike the rows of a list.
	pictures int

	mu       sync.Mutex
	waiting  []photoKey
	working  bool
	requests int // number of requests that needed a load
}

type photoKey struct {
	key     string
	largest int
}

type photo struct {
	image  image.Image
	loaded bool
	away   bool // not on this computer when it was loaded last
}

const (
	// maxQueued limits the queue. Older requests have been scrolled out of view.
	maxQueued = 24
	// pauseFactor times a load's duration is the pause after it while requests keep coming. Scrolling needs the CPU more.
	pauseFactor = 3
)

// NewPhotos caches up to capacity photos. run must start its argument in the background.
func NewPhotos(capacity int, load LoadPhoto, run func(func())) *Photos {
	return &Photos{load: load, run: run, capacity: max(1, capacity), entries: map[photoKey]*photo{}}
}

// OnLoaded has f called on the UI goroutine whenever a photo has come, or could not be loaded.
func (p *Photos) OnLoaded(f func(key string)) { p.loaded = append(p.loaded, f) }

// Get returns a photo, or nil while it is being loaded or when it cannot be.
func (p *Photos) Get(key string, largest int) image.Image {
	if p == nil || key == "" {
		return nil
	}
	k := photoKey{key, largest}
	if e, ok := p.entries[k]; ok {
		p.touch(k)
		return e.image
	}
	e := &photo{}
	p.entries[k] = e
	p.order = append(p.order, k)
	p.evict()
	p.inGet = true
	p.enqueue(k)
	p.inGet = false
	return e.image
}

// Failed reports whether a photo was asked for and could not be loaded.
func (p *Photos) Failed(key string, largest int) bool {
	if p == nil {
		return false
	}
	e, ok := p.entries[photoKey{key, largest}]
	return ok && e.loaded && e.image == nil
}

// Away reports whether a photo was asked for and is not on this computer yet.
func (p *Photos) Away(key string, largest int) bool {
	if p == nil {
		return false
	}
	e, ok := p.entries[photoKey{key, largest}]
	return ok && e.away
}

// Again retries the photos that were not on this computer. Listeners are notified only of those that have arrived.
func (p *Photos) Again() {
	for _, k := range slices.Clone(p.order) {
		if e := p.entries[k]; e != nil && e.away && !p.queued(k) {
			p.enqueue(k)
		}
	}
}

// queued reports whether a photo is queued.
func (p *Photos) queued(k photoKey) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.waiting, k)
}

func (p *Photos) touch(k photoKey) {
	if i := slices.Index(p.order, k); i >= 0 {
		p.order = append(slices.Delete(p.order, i, i+1), k)
	}
}

// evict drops the least recently used photos, except those still loading.
func (p *Photos) evict() {
	for i := 0; len(p.order) > p.capacity && i < len(p.order); {
		if k := p.order[i]; p.entries[k].loaded {
			delete(p.entries, k)
			p.order = slices.Delete(p.order, i, i+1)
		} else {
			i++
		}
	}
}

// enqueue puts a photo at the front of the queue, because the latest request is the visible one. It drops old requests
// of list rows, which ask again.
func (p *Photos) enqueue(k photoKey) {
	p.mu.Lock()
	p.requests++
	p.waiting = append(p.waiting, k)
	var over []photoKey
	if n := len(p.waiting) - max(maxQueued, p.pictures); n > 0 {
		over, p.waiting = p.waiting[:n], slices.Clone(p.waiting[n:])
	}
	start := !p.working
	p.working = true
	p.mu.Unlock()
	for _, o := range over {
		p.forget(o)
	}
	if start {
		p.run(p.work)
	}
}

func (p *Photos) forget(k photoKey) {
	delete(p.entries, k)
	if i := slices.Index(p.order, k); i >= 0 {
		p.order = slices.Delete(p.order, i, i+1)
	}
}

func (p *Photos) next() (k photoKey, asked int, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := len(p.waiting)
	if n == 0 {
		p.working = false
		return k, 0, false
	}
	k = p.waiting[n-1]
	p.waiting = p.waiting[:n-1]
	return k, p.requests, true
}

func (p *Photos) work() {
	for {
		k, asked, ok := p.next()
		if !ok {
			return
		}
		began := time.Now()
		img, err := p.load(k.key, k.largest)
		if err != nil {
			img = nil
		}
		Enter(func() { p.done(k, img, errors.Is(err, ErrPhotoAway)) })
		p.mu.Lock()
		scrolling := p.requests != asked
		p.mu.Unlock()
		if scrolling {
			RealTime(pauseFactor*time.Since(began), func() { p.run(p.work) })
			return
		}
	}
}

func (p *Photos) done(k photoKey, img image.Image, away bool) {
	e, wanted := p.entries[k]
	if !wanted {
		return
	}
	still := away && e.away
	e.image, e.loaded, e.away = img, true, away
	if p.inGet || still {
		return
	}
	for _, f := range p.loaded {
		f(k.key)
	}
}

// reload fills a list's rows again whenever a photo has come.
func (p *Photos) reload(l *listView) {
	if p != nil {
		p.OnLoaded(func(string) { l.refill() })
	}
}
