package progress

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
)

func TestLeaversAreCountedWithSmallNumbersHidden(t *testing.T) {
	after := func(days core.Date, people int) support.People {
		return slices.Repeat(support.People{{Org: "A", Landed: today - days, Left: today}}, people)
	}
	c := Cover{people: slices.Concat(after(180, 7), after(190, 4), after(370, 20))}
	expect.Equal(t, c.LeftWithin("A", 6).String(), "*")
	expect.Equal(t, c.LeftWithin("A", 12).String(), "10")
	expect.Equal(t, c.LeftWithin("B", 12).String(), "0")
}

func TestTheBoardHearsOfLeavers(t *testing.T) {
	for _, c := range []struct {
		arrived, left int
		want          string
		risks         int
	}{
		{101, 0, "Of about 100 who arrived in the last 24 months, none are recorded as having left.", 0},
		{101, 7, "Of about 100 who arrived in the last 24 months, fewer than 8 are recorded as having left.", 1},
		{20, 11, "Of about 20 who arrived in the last 24 months, about 10 are recorded as having left.", 1},
		{7, 1, "Too few people arrived in the last 24 months to say whether any have left.", 0},
	} {
		b := paper{cover: &Cover{}}
		b.recent = append(slices.Repeat(support.People{{}}, c.arrived-c.left), slices.Repeat(support.People{{Left: today}}, c.left)...)
		expect.Equal(t, b.leaversSentence(), c.want)
		expect.Len(t, b.leaversRisk().facts, c.risks, c.want)
	}
}

func TestASmallPilotsLeaverChangesNothingThatIsShared(t *testing.T) {
	for _, left := range []core.Date{0, today} {
		c := Cover{people: support.People{{Org: "A"}, {Org: "A", Landed: today - 9, Left: left}}, arrivals: map[string]int{"A": 2}}
		expect.Equal(t, c.LeftWithin("A", 6).String(), "*")
		expect.Contains(t, c.leaverSections()[0].Paragraphs[0], "Too few")
	}
}
