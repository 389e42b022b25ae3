package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestRowListTicks(t *testing.T) {
	src := &ticked{rooms{n: 50}, map[int]bool{}}
	l := xwidget.NewRowList(src, nil)
	opened := -1
	l.OnActivated = func(i int) { opened = i }
	l.OnTick = func(i int) {
		src.on[i] = !src.on[i]
		l.Reload()
	}
	w := show(t, l, 800, 440)
	test.TapCanvas(w.Canvas(), fyne.NewPos(30, 104+52))
	if !src.on[1] || opened != -1 {
		t.Errorf("a click on the box ticked %v and opened %d", src.on, opened)
	}
	w.Canvas().Focus(l.FocusTarget())
	press(w, fyne.KeyDown, fyne.KeySpace)
	if !src.on[2] || opened != -1 {
		t.Errorf("Space ticked %v and opened %d", src.on, opened)
	}
	press(w, fyne.KeyReturn)
	test.TapCanvas(w.Canvas(), fyne.NewPos(300, 52))
	if opened != 0 || src.on[0] {
		t.Errorf("a click beside the box opened %d and ticked %v", opened, src.on)
	}
	read := 0
	for _, row := range findAll[interface {
		fyne.CanvasObject
		fyne.Accessible
	}](l) {
		if strings.Contains(row.AccessibilityLabel(), ", ticked") {
			read++
		}
	}
	if read != 2 {
		t.Errorf("%d rows are read out as ticked, want 2", read)
	}
}

func TestRowList(t *testing.T) {
	l := xwidget.NewRowList(&rooms{n: 1000, notYet: 500}, fakePhotos(20))
	opened := -1
	l.OnActivated = func(i int) { opened = i }
	w := show(t, l, 700, 500)
	w.Canvas().FocusNext()
	press(w, fyne.KeyDown, fyne.KeyDown, fyne.KeyReturn)
	if opened != 2 || l.Current() != 2 {
		t.Errorf("opened %d, current %d", opened, l.Current())
	}
	if s := textOf(l); !strings.Contains(s, "£22 under the average") || !strings.Contains(s, "Instant") || !strings.Contains(s, "…") {
		t.Errorf("the list shows %q", s)
	}
	l.ScrollToOffset(92 * 600)
	if s := textOf(l); strings.TrimSpace(s) != "" {
		t.Errorf("rows that are not loaded show %q", s)
	}
}

func BenchmarkRowListScroll(b *testing.B) {
	newApp(b, look.Light)
	l := xwidget.NewRowList(&rooms{n: 100_000}, fakePhotos(20))
	w := test.NewWindow(l)
	defer w.Close()
	w.Resize(fyne.NewSize(1000, 720))
	b.ReportAllocs()
	offset := float32(0)
	for b.Loop() {
		offset += 416 // four new rows a step
		if offset > 4e6 {
			offset = 0
		}
		l.ScrollToOffset(offset)
	}
}
