package notice

import "cmp"

// GuestWords says who a request is for, and when they land unless [Notice.Summary] says so. It names the guest, so it
// is only for a lead's screen.
func (n *Notice) GuestWords() string {
	who := "This is for " + cmp.Or(n.Guest, "a new colleague")
	switch {
	case n.Stage == Cancelled || n.Stage == Withdrawn || n.Staying: // the guest's plans no longer concern them
	case !n.flies() && !n.Lands.IsZero() && n.Moved.IsZero():
		return who + ". They arrive on " + n.landing() + "."
	case !n.Room.IsZero() && !n.Lands.IsZero() && n.Moved.IsZero():
		return who + ". The flight lands on " + n.landing() + "."
	case !n.Arrives.IsZero():
		return who + ". Their arrival date is " + n.Arrives.Long() + "."
	}
	return who + "."
}
