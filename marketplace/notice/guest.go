package notice

import (
	"cmp"
	"strings"
)

// These sentences name the guest, so they are only for a lead's screen.

// GuestWords says who a request is for, and when they land unless [Notice.Summary] says so.
func (n *Notice) GuestWords() string {
	who := "This is for " + cmp.Or(n.Guest, "a new colleague")
	switch {
	case !n.Room.IsZero() && !n.Lands.IsZero() && n.Moved.IsZero():
		return who + ". The flight lands on " + n.landing() + "."
	case !n.Arrives.IsZero():
		return who + ". Their arrival date is " + n.Arrives.Long() + "."
	}
	return who + "."
}

// ToPassOn tells a lead what to say to someone who cannot find their guest's name in Settle. It may be empty.
func (n *Notice) ToPassOn() string {
	if n.Key.Kind != kindConfirmed || n.UsesSettle || n.State == Telephoned || n.Guest == "" {
		return ""
	}
	who := "they will be meeting"
	if !n.Room.IsZero() {
		who = "they will be hosting"
	}
	who += " " + strings.TrimSuffix(n.Guest, ".") + "."
	if n.Call == "" && (n.State == Mailed || n.State == Waiting) {
		return "The email tells them to ask for the guest’s name. When they do, say that " + who
	}
	return "When you speak to them, say that " + who
}
