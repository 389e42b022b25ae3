package desktop

import (
	"bytes"
	"encoding/binary"
	"image/png"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestWords(t *testing.T) {
	expect.Equal(t, taskWords(1), "You have 1 task in Settle")
	expect.Equal(t, taskWords(2), "You have 2 tasks in Settle")
}

func TestTheIconFilePointsAtItsPicture(t *testing.T) {
	ico, err := scaledIcon(true)
	expect.NoError(t, err)
	size, offset := binary.LittleEndian.Uint32(ico[14:]), binary.LittleEndian.Uint32(ico[18:])
	expect.Equal(t, int(offset+size), len(ico))
	picture, err := png.Decode(bytes.NewReader(ico[offset:]))
	expect.NoError(t, err)
	expect.Equal(t, picture.Bounds().Dx(), int(ico[6]))
}
