package xwidget

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/widget"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

var (
	_ fyne.Widget     = (*ProgressPanel)(nil)
	_ fyne.Accessible = (*ProgressPanel)(nil)
)

// ProgressPanel shows the progress of a long operation and lets the user cancel it.
type ProgressPanel struct {
	composite
	Title string
	// Done of Total; a Total of 0 is not known.
	Done, Total int
	// OnCancel, when set, gives the panel a Cancel button. It is called once.
	OnCancel func()

	cancelled bool
	finished  bool
	title     *Text
	note      *Text
	bar       *progressBar
	cancel    *Button
}

// NewProgressPanel returns a panel with an unknown total.
func NewProgressPanel(title string, cancel func()) *ProgressPanel {
	p := &ProgressPanel{Title: title, OnCancel: cancel, title: NewText(Strong, title), note: NewLine(Caption, "")}
	p.bar = newProgressBar()
	p.cancel = NewButton(Secondary, "Cancel", p.stop)
	p.cancel.Compact = true
	background := newPanel(look.CardRadius)
	p.sync = p.fill
	words := VBox(look.Space4, p.title, p.note)
	p.compose(p, newShield(Stack(background, Pad(look.Space16, VBox(12, Row(look.Space16, Grow(words), p.cancel), p.bar)))))
	return p
}

// SetProgress updates the progress. A total of 0 means unknown.
func (p *ProgressPanel) SetProgress(done, total int) {
	if p.Done == done && p.Total == total {
		return
	}
	p.Done, p.Total = done, total
	p.Refresh()
}

// Finish stops the animation for good. Removing the panel does not, so the owner must do both.
func (p *ProgressPanel) Finish() {
	p.finished = true
	p.bar.move(false)
}

func (p *ProgressPanel) stop() {
	if p.cancelled {
		return
	}
	p.cancelled = true
	p.Refresh()
	if p.OnCancel != nil {
		p.OnCancel()
	}
}

func (p *ProgressPanel) share() float32 {
	if p.Total <= 0 {
		return 0
	}
	return max(0, min(1, float32(p.Done)/float32(p.Total)))
}

func (p *ProgressPanel) status() string {
	switch {
	case p.cancelled:
		return "Stopping"
	case p.Total == 100:
		return strconv.Itoa(p.Done) + "%"
	case p.Total > 0:
		return plural.Number(p.Done) + " of " + plural.Number(p.Total) + ", " + strconv.Itoa(int(p.share()*100)) + "%"
	case p.Done > 0:
		return plural.Number(p.Done) + " done so far"
	}
	return "Starting"
}

func (p *ProgressPanel) fill() {
	p.title.Content, p.note.Content = p.Title, p.status()
	p.bar.share = p.share()
	p.cancel.Hidden, p.cancel.disabled = p.OnCancel == nil, p.cancelled
	p.bar.move(p.Total <= 0 && !p.finished)
}

// AccessibilityLabel describes the panel.
func (p *ProgressPanel) AccessibilityLabel() string { return p.Title + ": " + p.status() }

// AccessibilityRole says that this is text.
func (p *ProgressPanel) AccessibilityRole() fyne.AccessibleRole { return fyne.AccessibleRoleText }

// progressBar shows a fraction, or an indeterminate animation.
type progressBar struct {
	widget.BaseWidget
	share  float32
	at     float32
	moving *fyne.Animation
}

func newProgressBar() *progressBar {
	b := &progressBar{}
	b.ExtendBaseWidget(b)
	return b
}

// move starts or stops the animation.
func (b *progressBar) move(v bool) {
	if v == (b.moving != nil) {
		return
	}
	if !v {
		b.moving.Stop()
		b.moving = nil
		return
	}
	b.at = 0.35
	if !fyne.CurrentApp().Settings().ShowAnimations() {
		b.moving = fyne.NewAnimation(time.Second, func(float32) {})
		return
	}
	b.moving = fyne.NewAnimation(1600*time.Millisecond, func(f float32) {
		b.at = f
		b.Refresh()
	})
	b.moving.AutoReverse, b.moving.RepeatCount = true, fyne.AnimationRepeatForever
	b.moving.Start()
}

// CreateRenderer is called by Fyne.
func (b *progressBar) CreateRenderer() fyne.WidgetRenderer {
	r := &progressRenderer{b: b, background: canvas.NewRectangle(noColour), bar: canvas.NewRectangle(noColour)}
	r.background.CornerRadius, r.bar.CornerRadius = progressHeight/2, progressHeight/2
	r.objects = objects{r.background, r.bar}
	r.Refresh()
	return r
}

const progressHeight float32 = 8

type progressRenderer struct {
	objects
	b               *progressBar
	background, bar *canvas.Rectangle
}

func (r *progressRenderer) MinSize() fyne.Size { return fyne.NewSize(80, progressHeight) }

func (r *progressRenderer) Layout(size fyne.Size) {
	setBounds(r.background, 0, 0, size.Width, progressHeight)
	if r.b.moving != nil {
		w := size.Width * 0.3
		setBounds(r.bar, (size.Width-w)*r.b.at, 0, w, progressHeight)
		return
	}
	w := size.Width * r.b.share
	if r.b.share > 0 {
		w = max(w, progressHeight)
	}
	setBounds(r.bar, 0, 0, w, progressHeight)
}

func (r *progressRenderer) Refresh() {
	th := r.b.Theme()
	paint(r.background, look.Colour(th, look.ColorSkeleton), nil, 0)
	paint(r.bar, look.Colour(th, look.Success.Line()), nil, 0)
	r.Layout(r.b.Size())
	canvas.Refresh(r.b)
}
