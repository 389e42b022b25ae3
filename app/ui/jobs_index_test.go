package ui

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func smallIndex() *searchIndex {
	var x searchIndex
	x.Add([]string{"Change a flight", "delayed"}, "Open the person.", 1)
	x.Add([]string{"Cancel a booking"}, "The host is told.", 1)
	x.Add([]string{"Deadlines"}, "A booking expires if the host does not answer.", 0.5)
	return &x
}

func TestSearchIndexFinds(t *testing.T) {
	for query, want := range map[string][]int{
		"flight changed":             {0},
		"Miriam is delayed in Lagos": {0},
		"fli":                        {0},
		"fligth":                     {0},
		"booking":                    {1, 2},
		"expired bookings":           {2},
		"host in Lagos":              nil,
		"how do I":                   nil,
		"":                           nil,
	} {
		expect.Equal(t, smallIndex().Find(query), want, query)
	}
}

func FuzzSearchIndex(f *testing.F) {
	for _, seed := range []string{"didn’t come", "ing ed s", "ééééé", "\xff\xfe", strings.Repeat("no show ", 500)} {
		f.Add(seed)
	}
	x := smallIndex()
	f.Fuzz(func(t *testing.T, query string) {
		if found := x.Find(query); len(found) > len(x.entries) {
			t.Errorf("found %v", found)
		}
	})
}
