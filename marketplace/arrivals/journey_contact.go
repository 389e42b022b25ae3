package arrivals

import (
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// Contact is how a newcomer and their buddy keep in touch.
type Contact struct {
	Pairing core.ID // zero without a buddy
	Buddy   core.ID
	Since   core.Date // the last contact, or the beginning
	Tried   int       // failed attempts since then
	Until   core.Date // the end of the twelve weeks
	logged  core.Date
}

// ContactAfter counts from the landing or the buddy's yes, whichever is later.
func (h *JourneyPairing) ContactAfter(landing core.Date) Contact {
	begins := max(landing, h.Answered.Date())
	return Contact{Pairing: h.Pairing, Buddy: h.Volunteer, Since: max(begins, h.Heard), Tried: h.Tried, Until: begins + volunteers.BuddyDays, logged: h.Logged}
}

// Silent reports whether nobody has heard from the newcomer for too long.
func (c Contact) Silent(today core.Date) bool {
	return today <= c.Until && (today >= c.Since+silentDays || c.Tried >= 2 && today >= c.Since)
}

// AsksBuddy reports whether the buddy is asked if they were in touch. They are not asked for three days after an attempt.
func (c Contact) AsksBuddy(today core.Date) bool {
	return today <= c.Until && today >= max(c.Since+buddyAsked, c.logged+leadHears)
}

// AsksToGoOn reports whether the twelve weeks have just ended, with no contact since.
func (c Contact) AsksToGoOn(today core.Date) bool {
	return today > c.Until && today <= c.Until+core.HandOverDays && c.logged <= c.Until
}
