package intake_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/intake"
)

func TestRoomsWithNoHostsAndNoTypeAreAskedAbout(t *testing.T) {
	const bare = "Room,Postcode,Weekly rent\nAttic,GU2 7XX,90"
	for list, want := range map[string]bool{
		bare: true,
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,":                        true,
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,trust":                   false,
		"Room,Postcode,Weekly rent,Supply\nAttic,GU2 7XX,90,home":                    false,
		"Room,Postcode,Weekly rent,Host\nAttic,GU2 7XX,90,Nora Field":                false,
		"Room,Postcode,Weekly rent,Type of home\nAttic,GU2 7XX,90,Student residence": false,
	} {
		p := newTrust(t).preview("rooms", list)
		expect.Equal(t, slices.Contains(p.Asks, intake.AskSupply), want, list)
		expect.Equal(t, strings.Contains(fmt.Sprint(p.Cautions), "as staff homes"), want, list)
	}
	w := newTrust(t)
	w.bring("rooms", "a", bare)
	expect.Equal(t, slices.Contains(w.preview("rooms", bare).Asks, intake.AskSupply), false, "a listed room’s type cannot change")
}
