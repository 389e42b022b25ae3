package rooms

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AddPhoto adds a photo that the store keeps under its hash, re-encoded and without metadata. With no size it puts one
// back that was removed lately; the store keeps its bytes for an hour.
type AddPhoto struct {
	Room          core.ID
	Photo         core.BlobID
	Width, Height int    // pixels
	Size          int    // bytes
	Caption       string // may be empty
}

// Decide implements [command.Command].
func (c AddPhoto) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	caption, err := command.Tidy("caption", c.Caption, core.MaxName)
	if err != nil {
		return nil, err
	}
	fact := &core.RoomPhotoAdded{Photo: c.Photo, Width: c.Width, Height: c.Height, Size: c.Size}
	if c.Size == 0 {
		for _, p := range r.Removed {
			if p.Blob != c.Photo {
				continue
			}
			fact.Width, fact.Height, fact.Size = p.Width, p.Height, p.Size
			was, err := v.Text(p.Text)
			if err != nil {
				return nil, err
			}
			caption = was[core.FieldTitle]
		}
	}
	switch {
	case len(r.Photos) >= core.MaxPhotos:
		return nil, core.Errorf(core.Refused, "A room can have up to %d photos. Remove one first.", core.MaxPhotos).On("photo")
	case r.PhotoIndex(c.Photo) >= 0:
		return nil, core.Errorf(core.Refused, "This photo has already been added to the room.").On("photo")
	case !fact.Valid():
		return nil, core.Errorf(core.Invalid, "This photo cannot be used. Choose a JPEG or PNG picture.").On("photo")
	}
	d := core.Draft{Subject: r.ID, Fact: fact}
	if caption != "" {
		d.Private.Text = map[core.Field]string{core.FieldTitle: caption}
	}
	return []core.Draft{d}, nil
}

// RemovePhoto removes a photo from a room.
type RemovePhoto struct {
	Room  core.ID
	Photo core.BlobID
}

// Decide implements [command.Command].
func (c RemovePhoto) Decide(v command.View) ([]core.Draft, error) {
	r, err := RoomToChange(v, c.Room)
	if err != nil {
		return nil, err
	}
	if r.PhotoIndex(c.Photo) < 0 {
		return nil, core.Errorf(core.NotFound, "This photo is not in the room’s listing. It may have been removed.")
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomPhotoRemoved{Photo: c.Photo}}}, nil
}

// Undo implements [command.Undoable].
func (c AddPhoto) Undo(command.Receipt) (command.Command, bool) {
	return RemovePhoto{Room: c.Room, Photo: c.Photo}, true
}

// Undo implements [command.Undoable].
func (c RemovePhoto) Undo(command.Receipt) (command.Command, bool) {
	return AddPhoto{Room: c.Room, Photo: c.Photo}, true
}
