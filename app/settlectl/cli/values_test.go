package cli

import (
	"testing"

	"settle.example/settle/marketplace/core"
)

func TestPence(t *testing.T) {
	for typed, want := range map[string]core.Pence{"11500": 11500, "0": 0, "": -1, "-1": -1, "115.00": -1, "£115": 11500, "99999999999999999999": -1} {
		got, err := ParsePence(typed)
		if want < 0 && err == nil || want >= 0 && (err != nil || got != want) {
			t.Errorf("%q is %d, %v", typed, got, err)
		}
	}
}
