package safety

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
)

// CopiesHeld counts one person's copies. An invitation counts even once it has ended, because its file can include the records.
type CopiesHeld struct{ Active, Removed, Invitations int }

// CopyHolders returns everyone who holds a copy, or may do.
func CopyHolders(members []query.MemberRow, invitations []query.InvitationRow) map[core.ID]CopiesHeld {
	all := map[core.ID]CopiesHeld{}
	unused := map[core.ID]int{}
	for _, i := range invitations {
		if i.State != core.InvitationUsed {
			unused[i.Person]++
		}
	}
	for _, m := range members {
		h := CopiesHeld{Invitations: unused[m.Person.ID]}
		for _, d := range m.Devices {
			switch {
			case slices.ContainsFunc(m.Devices, func(next core.Device) bool { return next.Of == d.ID }): // an earlier key
			case d.Revoked:
				h.Removed++
			default:
				h.Active++
			}
		}
		if h != (CopiesHeld{}) {
			all[m.Person.ID] = h
		}
	}
	return all
}

// Computers returns, for example, "1 active, 2 removed".
func (h CopiesHeld) Computers() string {
	var parts []string
	if h.Active > 0 {
		parts = append(parts, fmt.Sprint(h.Active, " active"))
	}
	if h.Removed > 0 {
		parts = append(parts, fmt.Sprint(h.Removed, " removed"))
	}
	return cmp.Or(strings.Join(parts, ", "), "None")
}
