// Package room is the page of one room, titled with its name: photos, rent against the cap, calendar, home, rules and
// legal notes. A lead can request the room, its host can edit it, and a coordinator can suspend it.
package room
