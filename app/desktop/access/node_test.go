package access

import (
	"image"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestThePointerFindsOnlyWhatIsInView(t *testing.T) {
	box := image.Rect(0, 0, 9, 9)
	w := newWindow(t, Node{Bounds: box}, Node{Bounds: box}, Node{Bounds: box, States: Offscreen})
	expect.Equal(t, w.Tree().Root.At(image.Pt(1, 1)).ID, w.id(1))
}
