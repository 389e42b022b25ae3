package marketplace

import (
	"fmt"
	"strings"
)

// OnlyHere says what no other computer has stored, without a full stop; empty for nothing.
func OnlyHere(changes, photos int) string {
	var what []string
	for _, of := range []struct {
		n    int
		name string
	}{{changes, "change"}, {photos, "photo"}} {
		switch {
		case of.n == 1:
			what = append(what, "1 "+of.name)
		case of.n > 1:
			what = append(what, fmt.Sprintf("%d %ss", of.n, of.name))
		}
	}
	switch changes + photos {
	case 0:
		return ""
	case 1:
		return what[0] + " is on this computer only"
	}
	return strings.Join(what, " and ") + " are on this computer only"
}
