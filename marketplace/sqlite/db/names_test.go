package db

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestExpand(t *testing.T) {
	for query, want := range map[string]string{
		"b.state IN ({booking: accepted, no_show}) AND r.state = {room: live}": "b.state IN (2, 10) AND r.state = 1",
		"{booking: accepted, live}": "{booking: accepted, live}",
		"{rooms: live}":             "{rooms: live}",

		"org IN list(:trusts) AND id IN ids(?2)":    "org IN (SELECT value FROM json_each(:trusts)) AND id IN (SELECT unhex(value) FROM json_each(?2))",
		"room = record(?) AND instant(e.clock) > 0": "room = (SELECT id FROM aggregate WHERE subject = ?) AND ((e.clock >> 16) / 1000) > 0",
	} {
		if got := Expand(query); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// TestStatesStandByName reads the store's source, so that it covers statements that seldom run.
func TestStatesStandByName(t *testing.T) {
	files, err := filepath.Glob("../*.go")
	if err != nil || len(files) == 0 {
		t.Fatalf("got no source files (%v)", err)
	}
	numeral := regexp.MustCompile(`\b(state|kind|outcome|side|cause|field|\w+StateAt\+") (=|<>) \d|\bIN \(\d`)
	unknown := regexp.MustCompile(`[ (]` + placeholder.String())
	for _, file := range append(files, "../schema.sql") {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, got := range append(numeral.FindAllString(string(source), -1), unknown.FindAllString(Expand(string(source)), -1)...) {
			t.Errorf("%s: got %q, want a name from names.go", file, got)
		}
	}
}
