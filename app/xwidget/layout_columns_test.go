package xwidget_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestColumnsCollapse(t *testing.T) {
	newApp(t, look.Light)
	tests := []struct {
		name       string
		objects    int
		width      float32
		wantColumn int
	}{
		{"wide", 4, 1000, 4},
		{"room for three, two by two", 4, 700, 2},
		{"room for three, three by three", 6, 700, 3},
		{"narrow", 4, 430, 2},
		{"a phone", 4, 210, 1},
		{"less than a column", 4, 100, 1},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			objs := []fyne.CanvasObject{block(10, 30), block(10, 50)}
			for len(objs) < tc.objects {
				objs = append(objs, block(10, 30))
			}
			c := xwidget.Columns(4, 200, 20, objs...)
			c.Resize(fyne.NewSize(tc.width, xwidget.HeightFor(c, tc.width)))
			n := 0
			for _, o := range objs {
				if o.Position().Y == 0 {
					n++
				}
			}
			if n != tc.wantColumn {
				t.Errorf("%d columns, want %d", n, tc.wantColumn)
			}
			if n > 1 && objs[0].Size().Height != objs[1].Size().Height {
				t.Error("objects of one line differ in height")
			}
		})
	}
}

func TestFormColumnMainAsideAndInset(t *testing.T) {
	newApp(t, look.Light)
	b := block(10, 10)
	f := xwidget.FormColumn(400, b)
	f.Resize(fyne.NewSize(900, 20))
	if b.Size().Width != 400 {
		t.Errorf("in a form column the width is %v, want 400", b.Size().Width)
	}
	main, aside := block(10, 100), block(10, 40)
	m := xwidget.MainAside(500, 200, 20, main, aside)
	m.Resize(fyne.NewSize(800, 100))
	if aside.Position().X != 600 {
		t.Errorf("aside is at %v, want 600", aside.Position().X)
	}
	m.Resize(fyne.NewSize(600, xwidget.HeightFor(m, 600)))
	if aside.Position().Y != 120 || m.Size().Height != 160 {
		t.Errorf("aside is at %v of %v, want 120 of 160", aside.Position().Y, m.Size().Height)
	}
	in := xwidget.Inset(1, 2, 3, 4, block(10, 10))
	if got := in.MinSize(); got != fyne.NewSize(16, 14) {
		t.Errorf("inset is %v", got)
	}
}
