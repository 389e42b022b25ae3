package demo

import (
	"embed"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/rooms"
)

// photoFiles holds drawings of invented rooms, which several rooms share.
//
//go:embed photos/*.jpg
var photoFiles embed.FS

// The size of every photo in pixels.
const (
	photoWidth  = 768
	photoHeight = 512
)

// photo is a file in photoFiles, and what it shows.
type photo struct{ name, caption string }

var homePhotos = []photo{{"kitchen", "The kitchen"}, {"garden", "The garden"}, {"bathroom", "The bathroom"}}

func (p photo) jpeg() ([]byte, error) { return photoFiles.ReadFile("photos/" + p.name + ".jpg") }

// photosOf returns the room itself and, for a full listing, something of its home.
func (s *stage) photosOf(r *demoRoom) []photo {
	all := []photo{{"bedroom-" + r.look, "The room"}}
	if r.about != "" {
		all = append(all, homePhotos[slices.Index(s.order, r)%len(homePhotos)])
	}
	return all
}

// photos schedules the adding of photos late in the year, because every change to a room reads its whole history.
func (s *stage) photos() {
	const day, hour = -25, 17
	added := map[photo]rooms.AddPhoto{}
	s.on(day, hour, func() error {
		return s.eachPhoto(s.order, func(p photo, jpeg []byte) error {
			id, err := s.founder.store.PutPhoto(s.ctx, jpeg)
			added[p] = rooms.AddPhoto{Photo: id, Width: photoWidth, Height: photoHeight, Size: len(jpeg), Caption: p.caption}
			return err
		})
	})
	for _, r := range s.order {
		for _, p := range s.photosOf(r) {
			s.act(day, hour, hostOf(r), func() command.Command {
				add := added[p]
				add.Room = r.id
				return add
			}, nil)
		}
	}
}

// copyPhotos gives a host the photos of their rooms, and anyone else all of them.
func (s *stage) copyPhotos(to *player) error {
	rooms := s.roomsOf(to.name)
	if len(rooms) == 0 {
		rooms = s.order
	}
	return s.eachPhoto(rooms, func(_ photo, jpeg []byte) error { return to.store.PutBlob(s.ctx, jpeg) })
}

// eachPhoto calls use once for each photo that some rooms show.
func (s *stage) eachPhoto(rooms []*demoRoom, use func(p photo, jpeg []byte) error) error {
	seen := map[photo]bool{}
	for _, r := range rooms {
		for _, p := range s.photosOf(r) {
			if seen[p] {
				continue
			}
			seen[p] = true
			jpeg, err := p.jpeg()
			if err != nil {
				return err
			}
			if err := use(p, jpeg); err != nil {
				return err
			}
		}
	}
	return nil
}
