package today_test

import (
	"testing"

	"settle.example/settle/marketplace/internal/taskrows"
)

func TestWorkWithoutACopy(t *testing.T) {
	old := morning - 7*24*60*60
	with := func(u taskrows.Uncopied) func(*home) { return func(h *home) { h.Uncopied = u } }
	checkHome(t, asIs, homeCases{
		{"under a week", with(taskrows.Uncopied{Since: morning - 6*24*60*60}), nothing},
		{"a week", with(taskrows.Uncopied{Since: old}), "since 8 January … Choose a backup folder … Sharing"},
		{"connected just before an update", with(taskrows.Uncopied{Since: old, Connected: morning}), nothing},
	})
}
