package guests

import "settle.example/settle/marketplace/core"

// MovedGuest is a guest who is no longer at the organisation that made their booking.
type MovedGuest struct {
	Arrival core.ID
	Org     string // where they are now
	Mine    bool   // the user acts for Org
}
