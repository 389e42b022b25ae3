package progress

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/safety"
)

func shareOf(guests, unsafe int) string {
	return feltSafe(safety.Figures{Guests: guests, FeltSafe: guests - unsafe}).String()
}

func TestTheShareWhoFeltSafe(t *testing.T) {
	for _, c := range []struct {
		guests, unsafe int
		want           string
	}{
		{0, 0, "No answers"},
		{7, 0, "*"},
		{8, 0, "100%"},
		{17, 1, "*"},
		{18, 1, "60% or more"},
		{40, 7, "80% or more"},
		{40, 8, "80%"},
		{40, 33, "*"},
		{500, 1, "90% or more"},
		{500, 8, "95% or more"},
	} {
		expect.Equal(t, shareOf(c.guests, c.unsafe), c.want, c)
	}
}

func TestTheShareIsTrueAndTheSameForEverySmallNumberWhoFeltUnsafe(t *testing.T) {
	for guests := 8; guests < 300; guests++ {
		want := shareOf(publishCount(guests), 1)
		for unsafe := 1; unsafe <= 7; unsafe++ {
			expect.Equal(t, shareOf(guests, unsafe), want, guests, unsafe)
			number := (&paper{cover: &Cover{}}).answered(safety.Figures{Guests: guests, FeltSafe: guests - unsafe}).String()
			expect.Equal(t, number == "*", want == "*", guests, unsafe)
			var least int
			if _, err := fmt.Sscanf(want, "%d%% or more", &least); err == nil {
				expect.AtLeast(t, 100*(guests-unsafe), least*guests)
			}
		}
	}
}

func TestSmallSafetyFiguresAllGiveTheSameSection(t *testing.T) {
	p := (&source{}).read(t)
	section := func(f safety.Figures) string {
		s := safetySection(p.approvedHostsSentence(f.ApprovedHosts), f, safety.Figures{}, false)
		return fmt.Sprint(s.Paragraphs, s.Table.Rows)
	}
	with := func(n int) string {
		return section(safety.Figures{Hosts: 20 + n, ApprovedHosts: 20, Opened: n, Closed: 8 - n, Guests: n, FeltSafe: n, Unread: n})
	}
	for n := 2; n <= 7; n++ {
		expect.Equal(t, with(n), with(1), n)
	}
	expect.Contains(t, with(1), "there were about 20 approved hosts")
	expect.Contains(t, with(1), "[[Incidents opened * 0] [Incidents closed * 0] [Guests who felt safe * No answers]]")
	expect.Contains(t, with(1), "Some answers could not be read")
	expect.Lacks(t, section(safety.Figures{ApprovedHosts: 7}), "could not be read")
	expect.Contains(t, section(safety.Figures{ApprovedHosts: 7}), "fewer than 8 approved hosts")
}
