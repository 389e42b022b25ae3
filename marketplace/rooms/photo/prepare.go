package photo

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	_ "image/png" // a format that people choose
	"io"
	"runtime/debug"

	"golang.org/x/image/draw"
	_ "golang.org/x/image/webp" // likewise

	"settle.example/settle/marketplace/core"
)

// Input limits.
const (
	MaxBytes  = 40 << 20   // 40 MB of a file
	MaxPixels = 40_000_000 // 40 megapixels, in any format

	maxCameraPixels = 52_000_000 // phones take JPEGs of 48 or 50 megapixels
	largePixels     = 16_000_000
)

// qualities are tried in turn until the photo is small enough to be stored.
var qualities = []int{85, 75, 60, 40}

// Prepare converts a JPEG, PNG or WebP picture to an upright JPEG without metadata, within [core.MaxPhotoSide]
// and [core.MaxPhotoBytes], and returns it with its width and height. An error is a [core.Error] of code
// Invalid with advice for the user. It can take two seconds, so do not call it on the UI goroutine.
func Prepare(r io.Reader) (stored []byte, width, height int, err error) {
	file, err := io.ReadAll(io.LimitReader(r, MaxBytes+1))
	if err != nil {
		return nil, 0, 0, refuse(err, "The photo could not be read. Check that the file still opens, then choose it again.")
	}
	if err := check(file); err != nil {
		return nil, 0, 0, err
	}
	img, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, 0, 0, refuse(err, "This photo is damaged or incomplete. Choose another one.")
	}
	if size := img.Bounds().Size(); size.X*size.Y > largePixels {
		defer debug.FreeOSMemory() // or the next photo would be decoded beside this one
	}
	upright := upright(fit(img), orientation(file))
	for _, q := range qualities {
		var b bytes.Buffer
		if err := jpeg.Encode(&b, upright, &jpeg.Options{Quality: q}); err != nil {
			return nil, 0, 0, refuse(err, "This photo cannot be saved. Choose another one.")
		}
		if b.Len() <= core.MaxPhotoBytes {
			return b.Bytes(), upright.Bounds().Dx(), upright.Bounds().Dy(), nil
		}
	}
	return nil, 0, 0, refuse(nil, "This photo is too large to save, even after being compressed. Choose another one.")
}

// check validates a file before it is fully decoded.
func check(file []byte) error {
	switch {
	case len(file) == 0:
		return refuse(nil, "This file is empty. Choose a JPEG or PNG photo.")
	case len(file) > MaxBytes:
		return refuse(nil, "This file is larger than 40 MB. Choose a smaller photo.")
	case isHEIF(file):
		return refuse(nil, "Settle cannot use HEIC photos, which some phones take. "+
			"Save or send the photo as a JPEG, then choose the new file.")
	}
	c, _, err := image.DecodeConfig(bytes.NewReader(file))
	pixels := int64(c.Width) * int64(c.Height)
	switch {
	case err != nil:
		return refuse(err, "Settle cannot open this type of file. Choose a JPEG, PNG or WebP photo.")
	case c.Width < 1 || c.Height < 1:
		return refuse(nil, "This photo is empty. Choose another one.")
	case pixels > maxCameraPixels:
		return refuse(nil, "This photo has more than 50 megapixels. Choose a smaller one.")
	case pixels > MaxPixels && (c.ColorModel != color.YCbCrModel || !isCameraJPEG(file)):
		return refuse(nil, "This photo has more than 40 megapixels, which is too many for its format. Choose a smaller one.")
	}
	return nil
}

// isCameraJPEG reports whether decoding takes under 8 bytes a pixel. A progressive JPEG takes 5 times as much as a
// baseline one, so its colour must be at quarter resolution (4:2:0).
func isCameraJPEG(file []byte) bool {
	const baseline, progressive = 0xc0, 0xc2
	if frame := findSegment(file, progressive, ""); frame != nil {
		return len(frame) == 15 && frame[7] == 0x22 && frame[10] == 0x11
	}
	return findSegment(file, baseline, "") != nil
}

// isHEIF detects the container of HEIC and AVIF pictures (ISO/IEC 23008-12), which Go cannot decode.
func isHEIF(file []byte) bool {
	if len(file) < 12 || string(file[4:8]) != "ftyp" {
		return false
	}
	switch string(file[8:12]) {
	case "heic", "heix", "hevc", "hevx", "heim", "heis", "mif1", "msf1", "avif", "avis":
		return true
	}
	return false
}

func refuse(cause error, sentence string) error {
	return &core.Error{Code: core.Invalid, Message: sentence, Field: "photo", Err: cause}
}

// fit scales the picture down to the stored size and flattens transparency onto white.
func fit(img image.Image) *image.RGBA {
	b := img.Bounds()
	w, h := b.Dx(), b.Dy()
	if longer := max(w, h); longer > core.MaxPhotoSide {
		w, h = max(1, w*core.MaxPhotoSide/longer), max(1, h*core.MaxPhotoSide/longer)
	}
	out := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(out, out.Bounds(), image.NewUniform(color.White), image.Point{}, draw.Src)
	draw.ApproxBiLinear.Scale(out, out.Bounds(), img, b, draw.Over, nil)
	return out
}
