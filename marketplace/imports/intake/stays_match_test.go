package intake_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
)

func TestAHostAtAnotherTrustIsNotOurMember(t *testing.T) {
	w := withHosts(t, false)
	stayUntil := func(leaves, headings, cells string) string {
		return "Guest,First night,Leaving date,Weekly rent,Host," + headings + "\nDi Fourth,2027-01-15," + leaves + ",70,Nora Field," + cells
	}
	for _, c := range []struct {
		headings, cells string
		isOurs          bool
	}{
		{"Host trust", "RTK", false},
		{"Host's trust", "RTK", false},
		{"Trust,Host’s trust,Postcode", "RA2,RTK,KT16 9XX", false},
		{"Host's trust", "RA2", true},
		{"Host's trust", "", true},
		{"Host's trust,Host's email", "RTK,nora@example.org", true},
	} {
		stay := w.preview("stays", stayUntil("2027-02-22", c.headings, c.cells)).Commands[0].(imports.ImportStay).Stay
		expect.Equal(t, stay.Host == w.member("Nora Field"), c.isOurs, c)
		expect.Equal(t, stay.Org, "RA2", c)
	}
	expect.Contains(t, fmt.Sprint(w.preview("stays", stayUntil("2027-04-22", "Host's trust", "RTK")).Refusals()), "add their email address")
	expect.Len(t, w.preview("stays", stayUntil("2027-04-22", "Host's trust,Host's email", "RTK,nora@example.org")).Commands, 1)
}
