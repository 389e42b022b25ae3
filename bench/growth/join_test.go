package growth_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/marketplace/core"
)

// measureJoin lets a new lead join from an invitation that holds the records.
func measureJoin(b *testing.B, program string, stays int) {
	founder, invitation := found(b, program, leadsEveryone), filepath.Join(b.TempDir(), "invitation")
	founder.run("import", "stays", pastStays(b, stays))
	founder.run("invite", "--org=RA2", "--person=Sam Example", "--roles=lead", "--records", "--out", invitation)
	var seconds []float64
	for b.Loop() {
		lead := computer{b, program, b.TempDir(), now}
		seconds = append(seconds, lead.run("join", invitation, "--listen=none", "--no-discover", "--timeout=50ms").Seconds())
	}
	slices.Sort(seconds)
	b.ReportMetric(seconds[len(seconds)/2], "s")
}

// pastStays writes a list in which each host has had a guest a year for 3 years, and returns its path.
func pastStays(b *testing.B, stays int) string {
	name := func(n int) string {
		return strings.Map(func(digit rune) rune { return digit - '0' + 'a' }, fmt.Sprintf("%05d", n))
	}
	list := []byte("Guest,Host,Postcode,Moved in,Moved out,Weekly rent\n")
	for i := range stays {
		from := core.DateOf(now) - core.Date(30+i%3*365)
		list = fmt.Appendf(list, "A%[1]s G%[1]s,K%[2]s H%[2]s,GU2,%s,%s,70\n", name(i), name(i/3), from, from+28)
	}
	path := filepath.Join(b.TempDir(), "stays.csv")
	must(0, os.WriteFile(path, list, 0o600))
	return path
}
