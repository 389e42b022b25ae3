package painter

import (
	"fmt"
	"image"
	"image/color"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/software"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/internal/test/expect"
)

var (
	blue  = color.NRGBA{G: 0x5e, B: 0xb8, A: 0xff}
	amber = color.NRGBA{R: 0xff, G: 0xb8, B: 0x1c, A: 0xff}
	veil  = color.NRGBA{R: 0xd5, G: 0x28, B: 0x1b, A: 0x60}
)

// A window drives a painter as Fyne's desktop driver does.
type window struct {
	software.WindowlessCanvas
	painter *Painter
	drawn   int // objects that Fyne was asked to draw
}

func newWindow(size fyne.Size, scale float32, content fyne.CanvasObject) *window {
	w := &window{WindowlessCanvas: software.NewCanvas()}
	w.SetPadded(false)
	w.SetScale(scale)
	w.SetContent(content)
	w.Resize(size)
	w.forget()
	return w
}

func (w *window) forget() {
	w.painter = New(w, func(c fyne.Canvas) image.Image {
		w.drawn++
		return c.Capture()
	})
}

func (w *window) paint() image.Rectangle {
	size := (&Painter{scale: w.Scale()}).box(fyne.Position{}, w.Size()).Size()
	w.painter.SetOutputSize(size.X, size.Y)
	w.painter.Clear()
	w.walk(w.Content(), fyne.Position{})
	return w.painter.Finish()
}

func (w *window) walk(o fyne.CanvasObject, at fyne.Position) {
	if !o.Visible() {
		return
	}
	at = at.Add(o.Position())
	if _, clips := o.(fyne.Scrollable); clips {
		w.painter.StartClipping(at, o.Size())
		defer w.painter.StopClipping()
	}
	w.painter.Paint(o, at)
	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		children = o.Objects
	case fyne.Widget:
		children = test.WidgetRenderer(o).Objects()
	}
	for _, child := range children {
		w.walk(child, at)
	}
}

func (w *window) picture() *image.RGBA {
	w.paint()
	return w.painter.Picture()
}

func at[O fyne.CanvasObject](x, y, width, height float32, o O) O {
	o.Resize(fyne.NewSize(width, height))
	o.Move(fyne.NewPos(x, y))
	return o
}

func scene(scale float32, objects ...fyne.CanvasObject) *window {
	return newWindow(fyne.NewSize(160, 100), scale, container.NewWithoutLayout(objects...))
}

// photo is a smooth picture in which every part differs from every other.
func photo(width, height int) image.Image {
	img := image.NewRGBA(image.Rect(0, 0, width, height))
	for y := range height {
		for x := range width {
			img.SetRGBA(x, y, color.RGBA{R: uint8(255 * x / width), G: uint8(255 * y / height), B: 90, A: 255})
		}
	}
	return img
}

// different counts the pixels in which a channel differs by more than rounding explains.
func different(a, b image.Image) (n int) {
	for y := range a.Bounds().Dy() {
		for x := range a.Bounds().Dx() {
			p, q := pack(a.At(x, y)), pack(b.At(x, y))
			if slices.ContainsFunc([]int{0, 8, 16}, func(shift int) bool {
				d := int(p>>shift&255) - int(q>>shift&255)
				return max(d, -d) > 8
			}) {
				n++
			}
		}
	}
	return n
}

func TestPicturesMatchFynesSoftwarePainter(t *testing.T) {
	test.NewTempApp(t)
	words := func(align fyne.TextAlign, style fyne.TextStyle) fyne.CanvasObject {
		return at(10, 20, 140, 40, &canvas.Text{Text: "Zoë pays £110", TextSize: 14, Alignment: align, TextStyle: style})
	}
	picture := func(img canvas.Image) fyne.CanvasObject {
		img.Image = photo(300, 300)
		img.Refresh()
		return at(10, 10, 120, 60, &img)
	}
	raster := func(img image.Image) fyne.CanvasObject {
		return at(10, 10, 80, 40, &canvas.Raster{
			ScaleMode: canvas.ImageScalePixels, Generator: func(int, int) image.Image { return img },
		})
	}
	scrolled := container.NewVScroll(container.NewVBox(
		widget.NewLabel("First"), widget.NewLabel("Second"), widget.NewLabel("Third"), widget.NewLabel("Fourth")))
	at(10, 20, 100, 50, scrolled).ScrollToOffset(fyne.NewPos(0, 18))

	for name, c := range map[string]struct {
		object fyne.CanvasObject
		curved int // pixels on curves that may be smoothed differently, at a scale of 1
	}{
		"rectangle":         {object: at(10, 10, 100, 50, canvas.NewRectangle(blue))},
		"translucent":       {object: at(10, 10, 100, 50, canvas.NewRectangle(veil))},
		"over the edges":    {object: at(-20, -20, 300, 60, canvas.NewRectangle(blue))},
		"square in a strip": {object: at(10, 10, 100, 40, &canvas.Rectangle{FillColor: blue, Aspect: 1})},
		"rounded":           {at(10, 10, 100, 50, &canvas.Rectangle{FillColor: blue, CornerRadius: 8}), 40},
		"pill":              {at(10, 10, 100, 20, &canvas.Rectangle{FillColor: blue, CornerRadius: canvas.RadiusMaximum}), 50},
		"one corner":        {at(10, 10, 100, 50, &canvas.Rectangle{FillColor: blue, TopRightCornerRadius: 20}), 45},
		"text":              {object: words(fyne.TextAlignLeading, fyne.TextStyle{})},
		"centred bold":      {object: words(fyne.TextAlignCenter, fyne.TextStyle{Bold: true})},
		"trailing italic":   {object: words(fyne.TextAlignTrailing, fyne.TextStyle{Italic: true})},
		"stretched photo":   {object: picture(canvas.Image{})},
		"contained photo":   {object: picture(canvas.Image{FillMode: canvas.ImageFillContain})},
		"faded photo":       {object: picture(canvas.Image{Translucency: 0.5})},
		"covering photo":    {picture(canvas.Image{FillMode: canvas.ImageFillCover, CornerRadius: 6}), 50},
		"icon":              {object: at(10, 10, 24, 24, widget.NewIcon(theme.HomeIcon()))},
		"raster":            {object: raster(photo(8, 4))},
		"one pixel":         {object: raster(photo(1, 1))},
		"line":              {object: at(10, 10, 100, 50, &canvas.Line{StrokeColor: blue, StrokeWidth: 2})},
		"circle":            {object: at(11, 11, 50, 50, canvas.NewCircle(amber))},
		"gradient":          {object: at(10, 10, 100, 50, canvas.NewHorizontalGradient(blue, color.Transparent))},
		"scrolled":          {scrolled, 8},
	} {
		for _, scale := range []float32{1, 1.5, 2} {
			t.Run(fmt.Sprint(name, " at ", scale), func(t *testing.T) {
				w := scene(scale, c.object)
				got, want := w.picture(), w.Capture()
				if got.Bounds() != want.Bounds() {
					t.Fatalf("the picture is %v, want %v", got.Bounds(), want.Bounds())
				}
				allowed := int(float32(c.curved) * scale)
				if n := different(got, want); n > allowed {
					t.Errorf("%d pixels differ, at most %d may", n, allowed)
				}
				if different(got, scene(scale).picture()) <= allowed {
					t.Error("nothing was painted")
				}
			})
		}
	}
}

func TestABorderIsSharpAndInside(t *testing.T) {
	test.NewTempApp(t)
	for scale, want := range map[float32]string{1: "..B" + strings.Repeat("a", 8) + "B..", 1.5: "...BB" + strings.Repeat("a", 11) + "BB..."} {
		img := scene(scale, at(2, 10, 10, 40,
			&canvas.Rectangle{FillColor: amber, StrokeColor: blue, StrokeWidth: 1, CornerRadius: 4})).picture()
		letters := map[pixel]string{pack(amber): "a", pack(blue): "B", pack(theme.Color(theme.ColorNameBackground)): "."}
		got := ""
		for x := range len(want) {
			got += letters[pack(img.At(x, 40))]
		}
		if got != want {
			t.Errorf("at %v the row is %s, want %s", scale, got, want)
		}
	}
}

func TestAShadowFadesAndFallsWhereItIsOffset(t *testing.T) {
	test.NewTempApp(t)
	img := scene(1, at(0, 0, 160, 100, canvas.NewRectangle(color.White)), at(30, 30, 100, 40, &canvas.Rectangle{
		FillColor: amber, Shadow: canvas.Shadow{Color: color.Black, BlurRadius: 14, Offset: fyne.NewPos(0, 4)},
	})).picture()
	edge, near, far, above := img.RGBAAt(80, 70).R, img.RGBAAt(80, 76).R, img.RGBAAt(80, 90).R, img.RGBAAt(80, 29).R
	if edge >= near || near >= far || far != 255 || above <= edge || pack(img.At(80, 50)) != pack(amber) {
		t.Errorf("below: %d, %d, %d; above: %d; inside: %v", edge, near, far, above, img.At(80, 50))
	}
}

func TestOnlyWhatChangedIsPainted(t *testing.T) {
	test.NewTempApp(t)
	caret := at(50, 10, 2, 20, canvas.NewRectangle(blue))
	w := scene(1, at(0, 0, 100, 30, canvas.NewText("Guildford", nil)), caret, at(0, 50, 30, 30, canvas.NewCircle(amber)))
	step := func(what string, want image.Rectangle) {
		t.Helper()
		if got := w.paint(); got != want {
			t.Errorf("%s: painted %v, want %v", what, got, want)
		}
	}
	step("first frame", image.Rect(0, 0, 160, 100))
	step("no change", image.Rectangle{})
	caret.Hide()
	step("the caret blinks", image.Rect(50, 10, 52, 30))
	w.Resize(fyne.NewSize(0, 0))
	step("minimised", image.Rectangle{})
	w.Resize(fyne.NewSize(160, 100))
	step("restored", image.Rect(0, 0, 160, 100))
	if w.drawn != 2 {
		t.Errorf("Fyne drew %d objects, want the text and the circle once each", w.drawn)
	}
}

func TestEveryFrameEqualsAFreshOne(t *testing.T) {
	test.NewTempApp(t)
	random := rand.New(rand.NewPCG(1, 2))
	label, shade := canvas.NewText("Room", nil), &canvas.Rectangle{FillColor: veil, CornerRadius: 9}
	circle, img := canvas.NewCircle(blue), &canvas.Image{Image: photo(40, 30), FillMode: canvas.ImageFillCover, CornerRadius: 4}
	card := &canvas.Rectangle{StrokeColor: blue, StrokeWidth: 2, Shadow: canvas.Shadow{Color: veil, BlurRadius: 5}}
	objects := []fyne.CanvasObject{label, shade, circle, img, card}
	w := scene(1, objects...)
	between := func(low, high float32) float32 { return low + random.Float32()*(high-low) }
	for round := range expect.Rounds(1500) {
		o := objects[random.IntN(len(objects))]
		switch random.IntN(12) {
		case 0:
			o.Hide()
		case 1, 2:
			o.Show()
		case 3:
			label.Text = fmt.Sprint("Room ", round%5)
		case 4:
			circle.FillColor = color.Gray{Y: uint8(round)}
			w.painter.Free(circle)
		case 5:
			w.SetScale([]float32{1, 1.3, 1.5}[round%3])
		case 6:
			w.Resize(fyne.NewSize(between(0, 200), between(0, 120)))
		case 7:
			slices.Reverse(objects)
		default:
			at(between(-40, 170), between(-40, 110), between(-2, 90), between(-2, 60), o)
		}
		got, fresh := w.picture(), &window{WindowlessCanvas: w.WindowlessCanvas}
		fresh.forget()
		if !slices.Equal(got.Pix, fresh.picture().Pix) {
			t.Fatalf("frame %d has something left from an earlier one", round)
		}
	}
}

func TestUnusedSpritesAreDropped(t *testing.T) {
	test.NewTempApp(t)
	label := canvas.NewText("", nil)
	w := scene(1, label, at(0, 0, 20, 20, &canvas.Image{FillMode: canvas.ImageFillCover}))
	for i := range 2 * keepFrames {
		label.Text = fmt.Sprint(i)
		w.paint()
	}
	if n := len(w.painter.texts); n != keepFrames+1 {
		t.Errorf("%d texts are kept, want %d", n, keepFrames+1)
	}
}

func TestTheLoopSleepsOnlyWithoutWork(t *testing.T) {
	var r Rest
	turns := func(after, want string) {
		t.Helper()
		got := ""
		for range want {
			got += map[bool]string{false: "-", true: "z"}[r.Turn()]
		}
		if got != want {
			t.Errorf("after %s: %s, want %s", after, got, want)
		}
	}
	turns("the start", "--zz")
	r.Busy()
	turns("a frame", "--zz")
	r.Queued()
	turns("queueing a function", "------")
	r.Taken()
	turns("running it", "--zz")
}
