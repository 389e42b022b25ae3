package standing

import "settle.example/settle/marketplace"

// KeptBy says which computer keeps a room's calendar and when it was last heard of.
func KeptBy(k marketplace.KeeperRow, now marketplace.Instant) string {
	words := "This room’s calendar is managed by " + k.Label() + "."
	if !k.Here && !k.Revoked && !k.SeenHidden {
		words += " " + marketplace.ComputerRow{Seen: k.Seen, Linked: k.Linked}.SeenAt(now) + "."
	}
	return words
}
