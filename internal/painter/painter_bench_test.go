package painter

import (
	"fmt"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"
)

// BenchmarkScroll scrolls a maximised window of rooms, each with a photo, a tag and three lines of its own text.
// One operation is one frame.
func BenchmarkScroll(b *testing.B) {
	test.NewTempApp(b)
	const rooms, rowHeight, step = 200, 96, 25
	list, thumbnail := container.NewWithoutLayout(), photo(320, 240)
	for i := range rooms {
		row := container.NewWithoutLayout(
			at(0, 0, 1600, 88, &canvas.Rectangle{FillColor: color.White, StrokeColor: blue, StrokeWidth: 1, CornerRadius: 8}),
			at(8, 8, 96, 72, &canvas.Image{Image: thumbnail, FillMode: canvas.ImageFillCover, CornerRadius: 4}),
			at(1480, 30, 100, 24, &canvas.Rectangle{FillColor: veil, CornerRadius: 12}))
		for line, words := range []string{"Quiet room %d near the hospital", "%d minutes by bus, bills included", "£%d a week"} {
			row.Add(at(120, 8+24*float32(line), 600, 24, canvas.NewText(fmt.Sprintf(words, i), color.Black)))
		}
		list.Add(at(280, rowHeight*float32(i), 1600, 88, row))
	}
	scroll := func(frame int) { list.Move(fyne.NewPos(0, -float32(frame*step%(rooms*rowHeight-1040)))) }
	w := newWindow(fyne.NewSize(1910, 1040), 1, container.NewWithoutLayout(at(0, 0, 260, 1040, canvas.NewRectangle(blue)), list))
	w.Resize(fyne.NewSize(1910, 1040))

	b.Run("ours", func(b *testing.B) {
		for frame := 0; b.Loop(); frame++ {
			scroll(frame)
			w.paint()
		}
	})
	b.Run("fyne", func(b *testing.B) {
		list.Objects = list.Objects[:12] // it would also draw the rows that are out of sight
		for frame := 0; b.Loop(); frame++ {
			scroll(frame % 4)
			w.Capture()
		}
	})
}
