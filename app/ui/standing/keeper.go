package standing

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/query"
)

// KeptBy says which computer keeps a room's calendar and when it was last heard of.
func KeptBy(k command.KeeperRow, now core.Instant) string {
	words := "This room’s calendar is managed by " + k.Label() + "."
	if !k.Here && !k.Revoked && !k.SeenHidden {
		words += " " + query.ComputerRow{Seen: k.Seen, Linked: k.Linked}.SeenAt(now) + "."
	}
	return words
}
