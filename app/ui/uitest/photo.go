package uitest

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"

	"settle.example/settle/marketplace/core"
)

// Photo returns a JPEG of an invented room, coloured by id. It is small, since every test of a page decodes it.
func Photo(id core.BlobID) ([]byte, error) {
	img := image.NewRGBA(image.Rect(0, 0, 80, 60))
	fill := func(area image.Rectangle, r, g, b uint8) {
		draw.Draw(img, area, image.NewUniform(color.RGBA{r, g, b, 255}), image.Point{}, draw.Src)
	}
	fill(img.Rect, 214-id[0]*9, 205, 190+id[0]*7)          // wall
	fill(image.Rect(0, 43, 80, 60), 150, 118, 90)          // floor
	fill(image.Rect(48, 9, 70, 30), 176, 212, 238)         // window
	fill(image.Rect(8, 33, 42, 52), 70+id[0]*12, 100, 150) // bed
	var b bytes.Buffer
	err := jpeg.Encode(&b, img, nil)
	return b.Bytes(), err
}
