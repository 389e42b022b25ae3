package assess

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestLeaversAreCountedWithSmallNumbersHidden(t *testing.T) {
	after := func(days marketplace.Date, people int) []marketplace.Range {
		return slices.Repeat([]marketplace.Range{{From: today - days, To: today}}, people)
	}
	c := Cover{leavers: map[string][]marketplace.Range{"A": slices.Concat(after(180, 7), after(190, 4), after(370, 20))}}
	expect.Equal(t, c.LeftWithin("A", 6).String(), "*")
	expect.Equal(t, c.LeftWithin("A", 12).String(), "10")
	expect.Equal(t, c.LeftWithin("B", 12).String(), "0")
}
