// Package rooms decides what a host may offer, and at what rent: listings, homes, calendars and the rent cap. It also
// decides which computer keeps each calendar.
//
// Start with [ListRoom], [BlockDates] and [HandKeeper]. [Findings] names what can count against a room for some guests.
// Setting up a system ([SystemFounding]) is here too, because it includes the first cap.
package rooms
