package sqlite

import (
	"testing"
	"time"
)

func TestAnIdleStoreWakesLessOften(t *testing.T) {
	for quiet, want := range map[time.Duration]time.Duration{
		0:               40 * time.Millisecond,
		4 * time.Second: 40 * time.Millisecond,
		5 * time.Second: 250 * time.Millisecond,
		time.Hour:       250 * time.Millisecond,
	} {
		if got := pollPause(quiet); got != want {
			t.Errorf("%v after a change, the pause is %v, want %v", quiet, got, want)
		}
	}
}
