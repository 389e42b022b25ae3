package progress

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// Tries every small workforce, so it also covers a reader who knows why further stars are added.
func TestNoHiddenWorkforceCountFollowsFromTheOthers(t *testing.T) {
	groups := [6]string{AllStaff, TrainedUK, TrainedOverseas, "nursing", "medical", "ahp"}
	behind := map[[6]int][][6]int{}
	publish := func(exact [6]int) {
		y := NewYear(2026)
		for i, group := range groups {
			y.putCount(group, Leavers, publishCount(exact[i]))
		}
		y.suppress()
		var printed [6]int
		for i, group := range groups {
			printed[i] = y.Groups[group].Counts[Leavers]
		}
		behind[printed] = append(behind[printed], exact)
	}
	const margin = 6 // the alternatives to the largest workforces are not tried
	most := 24 + expect.Rounds(10)
	for total := range most {
		for nursing := range total + 1 {
			for medical := range total - nursing + 1 {
				for overseas := range total + 1 {
					publish([6]int{total, total - overseas, overseas, nursing, medical, total - nursing - medical})
				}
			}
		}
	}
	for printed, all := range behind {
		for i, n := range printed {
			if n < 0 && all[0][0] < most-margin && !slices.ContainsFunc(all, func(exact [6]int) bool { return exact[i] != all[0][i] }) {
				t.Fatalf("%v reveals that %s is %d", printed, groups[i], all[0][i])
			}
		}
	}
}

func TestFiguresAreSuppressedBeforeTheyAreStored(t *testing.T) {
	y := NewYear(2026)
	for group, counts := range map[string][2]string{AllStaff: {"1,203", "17"}, "nursing": {"98", "8"}, "medical": {"7", "8"}, "ahp": {"52", "1"}} {
		expect.NoError(t, y.SetCount(group, Headcount, counts[0]))
		expect.NoError(t, y.SetCount(group, Leavers, counts[1]))
		expect.NoError(t, y.SetReason(group, "pay"))
	}
	stored, err := SaveFigures{Years: []Year{y}}.appliedTo(nil, today)
	expect.NoError(t, err)
	expect.Equal(t, fmt.Sprint(stored[0].Groups), "map[ahp:{map[headcount:50 leavers:-1] } all:{map[headcount:1205 leavers:-1] } "+
		"medical:{map[headcount:-1 leavers:10] pay} nursing:{map[headcount:100 leavers:10] pay}]")
	expect.Equal(t, fmt.Sprint(stored[0].rateCell("nursing", Leavers), stored[0].rateCell("medical", Leavers)), "10% *")
}

func TestParseYear(t *testing.T) {
	for text, want := range map[string]int{"2026": 2026, "2025/26": 2026, "2025 to 2026": 2026, "2024/26": 0, "26": 0, "": 0} {
		got, err := ParseYear(text)
		expect.Equal(t, got, want, text)
		expect.Equal(t, err != nil, want == 0, text)
	}
}
