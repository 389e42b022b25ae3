package standing

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace"
)

// KeptBy says which computer keeps a room's calendar and when it was last heard of.
func KeptBy(k marketplace.KeeperRow, now marketplace.Instant) string {
	words := "This room’s calendar is managed by " + k.Label() + "."
	if !k.Here && !k.Revoked && !k.SeenHidden {
		words += " " + marketplace.ComputerRow{Seen: k.Seen, Linked: k.Linked}.SeenAt(now) + "."
	}
	return words
}

// TakeOver lets a registrar make this computer a room's keeper instead of a lost one, after confirmation.
//
// Deprecated: [ui.WayButton] asks this itself.
func TakeOver(title string) ui.Question {
	return ui.Question{
		Title: "Manage the calendar for “" + title + "” on this computer?",
		Body: "Only do this if the computer that manages the calendar is lost or will never be used again. " +
			"Existing bookings will not change. The old computer may have accepted a request that it has not shared yet. " +
			"If so, that guest will get the room if the nights are still available. " +
			"If the nights are taken, the host and the lead will see a double booking and a list of other rooms.",
		Verb: "Take over calendar", Keep: "Cancel", Destructive: true,
	}
}
