package pack

import (
	"bytes"
	"cmp"
	"context"
	"image"
	"image/jpeg"
	"slices"

	"golang.org/x/image/draw"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/report"
)

// withPhotos returns a copy with the first photo of each room. A photo that has not reached this computer is left out.
func (p *Pack) withPhotos(ctx context.Context) (*Pack, error) {
	with := *p
	with.stays = slices.Clone(p.stays)
	for i, s := range p.stays {
		if len(s.room.Photos) == 0 {
			continue
		}
		picture, err := p.photo(ctx, &s, 0)
		if err != nil {
			return nil, err
		}
		with.stays[i].picture = picture
	}
	return &with, nil
}

// photo returns nil if it has not reached this computer.
func (p *Pack) photo(ctx context.Context, s *stay, number int) (*report.Picture, error) {
	data, err := p.source.Photo(ctx, s.room.Photos[number].Blob)
	switch {
	case err == nil:
		return &report.Picture{JPEG: data, Description: "A photo from the listing for “" + s.RoomTitle + "”"}, nil
	case core.CodeOf(err) == core.NotFound:
		return nil, nil
	}
	return nil, err
}

// photoBudget is the bytes for all the photos of a room's page. They grow by a third in the page, which must stay under
// 2 MB to be emailed.
const photoBudget = 1_350_000

func (p *Pack) everyPhoto(ctx context.Context, s *stay) (all []*report.Picture, _ error) {
	for i := range s.room.Photos {
		picture, err := p.photo(ctx, s, i)
		if err != nil {
			return nil, err
		}
		if picture == nil {
			continue
		}
		if i < len(s.room.Captions) {
			picture.Description = cmp.Or(giveaway.Readable(s.withoutContacts(s.room.Captions[i])), picture.Description)
		}
		picture.JPEG = shrink(picture.JPEG, photoBudget/len(s.room.Photos))
		if picture.JPEG != nil {
			all = append(all, picture)
		}
	}
	return all, nil
}

// shrink scales a JPEG down until it has at most limit bytes. It returns nil for a damaged one.
func shrink(data []byte, limit int) []byte {
	config, err := jpeg.DecodeConfig(bytes.NewReader(data))
	if err != nil || max(config.Width, config.Height) > core.MaxPhotoSide {
		return nil
	}
	if len(data) <= limit {
		return data
	}
	photo, err := jpeg.Decode(bytes.NewReader(data))
	if err != nil {
		return nil
	}
	for len(data) > limit {
		size := photo.Bounds().Size().Mul(2).Div(3)
		smaller := image.NewRGBA(image.Rect(0, 0, max(size.X, 1), max(size.Y, 1)))
		draw.ApproxBiLinear.Scale(smaller, smaller.Bounds(), photo, photo.Bounds(), draw.Src, nil)
		var out bytes.Buffer
		if err := jpeg.Encode(&out, smaller, nil); err != nil {
			return nil
		}
		photo, data = smaller, out.Bytes()
	}
	return data
}
