package sqlite

import "settle.example/settle/marketplace/core"

// isLateCopy reports whether an entry copies a guest's details for her after she stopped hearing about that guest. Its
// author may not have heard of the move, or the move may have been recorded afterwards.
func (c *chooser) isLateCopy(e *core.Entry) bool {
	if c.isHers(e.Ref.Device) {
		return false
	}
	switch f := e.Fact.(type) {
	case *core.ContactShared:
		return c.oldGuests[f.Of] && c.chosen[f.Source] == nil
	case *core.PartyBriefed:
		until, hasLeft := c.briefsUntil[f.About]
		hasNewDetails := f.Changes > 0
		return hasLeft && hasNewDetails && e.Clock.Instant() > until
	}
	return false
}
