package pack

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/report"
)

type photoSource interface {
	Photo(ctx context.Context, id marketplace.BlobID) ([]byte, error)
}

var _ photoSource = marketplace.Queries(nil)

// withPhotos returns a copy with the first photo of each room. A photo that has not reached this computer is left out.
func (p *Pack) withPhotos(ctx context.Context) (*Pack, error) {
	with := *p
	with.stays = slices.Clone(p.stays)
	for i, s := range p.stays {
		if p.photos == nil || len(s.room.Photos) == 0 {
			continue
		}
		jpeg, err := p.photos.Photo(ctx, s.room.Photos[0].Blob)
		if err == nil {
			with.stays[i].picture = &report.Picture{JPEG: jpeg, Description: "A photo from the listing for “" + s.RoomTitle + "”"}
		} else if marketplace.CodeOf(err) != marketplace.NotFound {
			return nil, err
		}
	}
	return &with, nil
}
