package report

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"html/template"
	"image/jpeg"

	"codeberg.org/go-pdf/fpdf"
)

// Picture is a photo in a handout. One that is not a readable JPEG is left out.
type Picture struct {
	JPEG        []byte
	Description string // for a screen reader
}

// The largest size of a picture on a page, in millimetres.
const pictureWidth, pictureHeight = 110.0, 62.0

// size returns the size on a page, or zeros.
func (pic *Picture) size() (width, height float64) {
	if pic == nil {
		return 0, 0
	}
	c, err := jpeg.DecodeConfig(bytes.NewReader(pic.JPEG))
	if err != nil || c.Width == 0 || c.Height == 0 {
		return 0, 0
	}
	scale := min(pictureWidth/float64(c.Width), pictureHeight/float64(c.Height))
	return float64(c.Width) * scale, float64(c.Height) * scale
}

// pictureSource puts the picture inside a web page, so that the page needs no network. It returns the whole
// attribute, because a template would make the page larger by escaping each plus sign.
func pictureSource(pic *Picture) template.HTMLAttr {
	if width, _ := pic.size(); width == 0 {
		return ""
	}
	return template.HTMLAttr(`src="data:image/jpeg;base64,` + base64.StdEncoding.EncodeToString(pic.JPEG) + `"`)
}

// picture lays out a picture that is no wider than widest. Its width is zero if there is nothing to show.
func (p *pdf) picture(pic *Picture, widest float64) (_ strip, width float64) {
	width, height := pic.size()
	if width == 0 {
		return strip{}, 0
	}
	scale := min(1, widest/pictureWidth)
	width, height = width*scale, height*scale
	p.pictures++
	name, options := fmt.Sprint("picture", p.pictures), fpdf.ImageOptions{ImageType: "JPG"}
	p.RegisterImageOptionsReader(name, options, bytes.NewReader(pic.JPEG))
	return strip{height + 2, func(x, y float64) { p.ImageOptions(name, x, y+1, width, height, false, options, 0, "") }}, width
}
