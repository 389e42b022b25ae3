package main

import (
	"testing"
	"time"
)

func TestCounter(t *testing.T) {
	const look = 2 * time.Millisecond
	type shows struct {
		picture uint64
		looks   int
	}
	for _, tc := range []struct {
		name   string
		shows  []shows
		frames int
		rate   float64
	}{
		{"nothing moves", []shows{{1, 500}}, 0, 0},
		{"one change", []shows{{1, 10}, {2, 10}}, 1, 0},
		{"fifty a second", []shows{{1, 10}, {2, 10}, {3, 10}, {4, 10}, {5, 10}}, 4, 50},
		{"a picture half copied", []shows{{1, 10}, {9, 1}, {2, 9}, {8, 1}, {3, 9}}, 2, 50},
		{"back to what was there", []shows{{1, 10}, {2, 10}, {1, 10}}, 2, 50},
		{"a flicker", []shows{{1, 10}, {9, 1}, {1, 10}}, 0, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c, at := counter{shown: 1, seen: 1}, time.Duration(0)
			for _, s := range tc.shows {
				for range s.looks {
					c.see(s.picture, at)
					at += look
				}
			}
			if c.frames != tc.frames || c.rate() != tc.rate {
				t.Errorf("%d frames, %v a second; want %d, %v", c.frames, c.rate(), tc.frames, tc.rate)
			}
		})
	}
}
