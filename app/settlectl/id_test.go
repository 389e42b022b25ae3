package main

import (
	"strings"
	"testing"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
)

func TestAnIDIsFoundByItsFirstDigits(t *testing.T) {
	held := []core.ID{{0xab, 0xcd, 0xef, 0x01}, {0xab, 0xcd, 0xef, 0x02}, {0x12, 0x34, 0x56, 0x78}}
	page := func(offset int) ([]core.ID, error) { return held[min(offset, len(held)):], nil }
	for name, c := range map[string]struct {
		typed string
		want  core.ID
		says  string
	}{
		"the only one":          {"123456", held[2], ""},
		"capitals and spaces":   {" ABCDEF01 ", held[0], ""},
		"the whole id":          {held[1].String(), held[1], ""},
		"more than one":         {"abcdef", core.ID{}, "More than one ID starts with abcdef"},
		"none":                  {"ffffff", core.ID{}, "no room with an ID that starts with ffffff"},
		"too short":             {"abcde", core.ID{}, "at least the first 6 characters"},
		"no id at all":          {"Sunny room", core.ID{}, "not a valid ID for a room"},
		"what a terminal obeys": {"\x1b[2J\x1b[2J", core.ID{}, "not a valid ID for a room"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := cli.Pick("a room", c.typed, page)
			if c.says == "" && (err != nil || got != c.want) {
				t.Errorf("found %v, %v", got, err)
			}
			if c.says != "" && (err == nil || !strings.Contains(err.Error(), c.says) || strings.ContainsRune(err.Error(), '\x1b')) {
				t.Errorf("it says %v", err)
			}
		})
	}
}

func TestWhatIsPrintedStaysOnItsLine(t *testing.T) {
	var b strings.Builder
	p := &cli.Paper{W: &b}
	cli.Table(p, "TITLE|RENT", [][]string{{"Sunny\nroom\x1b[31m\tred\u009b", "£1"}})
	if got := b.String(); strings.Count(got, "\n") != 2 || strings.ContainsAny(got, "\x1b\t\u009b") || p.Err != nil {
		t.Errorf("it prints %q, %v", got, p.Err)
	}
}

func TestPence(t *testing.T) {
	for typed, want := range map[string]core.Pence{"11500": 11500, "0": 0, "": -1, "-1": -1, "115.00": -1, "£115": 11500, "99999999999999999999": -1} {
		got, err := cli.ParsePence(typed)
		if want < 0 && err == nil || want >= 0 && (err != nil || got != want) {
			t.Errorf("%q is %d, %v", typed, got, err)
		}
	}
}

func TestAListIsReadPageByPage(t *testing.T) {
	held := make([]int, 2500)
	for i := range held {
		held[i] = i
	}
	read := func(limit, offset int) ([]int, error) {
		if limit > cli.PageRows {
			t.Errorf("a page of %d rows", limit)
		}
		from := min(offset, len(held))
		return held[from:min(from+limit, len(held))], nil
	}
	for name, c := range map[string]struct{ limit, offset, rows, first int }{
		"all": {0, 0, 2500, 0}, "some": {10, 0, 10, 0}, "more than a page": {1500, 100, 1500, 100}, "the end": {0, 2400, 100, 2400}, "nothing": {0, 2500, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := cli.ReadPages(c.limit, c.offset, read)
			if err != nil || len(got) != c.rows || len(got) > 0 && got[0] != c.first {
				t.Errorf("%d rows, %v", len(got), err)
			}
		})
	}
}
