package ui

import "settle.example/settle/marketplace/core"

// For returns the sections for everyone, then those for leads if the user is a lead or coordinator.
func For(desk Desk, everyone, leads []HelpSection) []HelpSection {
	if desk.Me().Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return append(everyone, leads...)
	}
	return everyone
}

// DoubleBookings is help for hosts and leads, on Home and in Bookings.
const DoubleBookings = "A double booking is rare. It can happen if a confirmation arrives after the nights were released, " +
	"or if the computer that managed the room’s calendar was lost or restored. The host and the lead both see a warning. " +
	"The lead can then request one of the other rooms that Settle suggests."
