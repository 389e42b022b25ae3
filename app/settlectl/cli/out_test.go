package cli

import (
	"strings"
	"testing"
)

func TestWhatIsPrintedStaysOnItsLine(t *testing.T) {
	var b strings.Builder
	p := &Paper{W: &b}
	Table(p, "TITLE|RENT", [][]string{{"Sunny\nroom\x1b[31m\tred\u009b", "£1"}})
	if got := b.String(); strings.Count(got, "\n") != 2 || strings.ContainsAny(got, "\x1b\t\u009b") || p.Err != nil {
		t.Errorf("it prints %q, %v", got, p.Err)
	}
}

func TestAListIsReadPageByPage(t *testing.T) {
	held := make([]int, 2500)
	for i := range held {
		held[i] = i
	}
	read := func(limit, offset int) ([]int, error) {
		if limit > PageRows {
			t.Errorf("a page of %d rows", limit)
		}
		from := min(offset, len(held))
		return held[from:min(from+limit, len(held))], nil
	}
	for name, c := range map[string]struct{ limit, offset, rows, first int }{
		"all": {0, 0, 2500, 0}, "some": {10, 0, 10, 0}, "more than a page": {1500, 100, 1500, 100}, "the end": {0, 2400, 100, 2400}, "nothing": {0, 2500, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := ReadPages(c.limit, c.offset, read)
			if err != nil || len(got) != c.rows || len(got) > 0 && got[0] != c.first {
				t.Errorf("%d rows, %v", len(got), err)
			}
		})
	}
}
