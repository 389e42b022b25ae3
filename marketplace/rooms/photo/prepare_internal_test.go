package photo

import (
	"encoding/binary"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// jpegHeader is enough of a colour JPEG, 8,000 pixels wide, for its size to be read.
func jpegHeader(frame, sampling byte, height uint16) []byte {
	file := []byte("\xff\xd8\xff\xe0\x00\x07JFIF\x00")
	file = binary.BigEndian.AppendUint16(append(file, 0xff, frame, 0, 17, 8), height)
	return append(binary.BigEndian.AppendUint16(file, 8000), 3, 1, sampling, 0, 2, 0x11, 1, 3, 0x11, 1)
}

func TestLargePhotosAreOnlyDecodedIfTheyFitInMemory(t *testing.T) {
	for name, c := range map[string]struct {
		file []byte
		ok   bool
	}{
		"48 megapixels":              {jpegHeader(0xc0, 0x11, 6000), true},
		"progressive":                {jpegHeader(0xc2, 0x22, 6000), true},
		"progressive in full colour": {jpegHeader(0xc2, 0x11, 6000), false},
		"64 megapixels":              {jpegHeader(0xc0, 0x22, 8000), false},
	} {
		expect.Equal(t, check(c.file) == nil, c.ok, name)
	}
}
