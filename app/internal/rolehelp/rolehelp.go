// Package rolehelp keeps a page's help to what its reader can do.
package rolehelp

import (
	"settle.example/settle/app/ui"
	"settle.example/settle/marketplace"
)

// For returns the sections for everyone, then those for leads if the user is a lead or coordinator.
func For(desk ui.Desk, everyone, leads []ui.HelpSection) []ui.HelpSection {
	if desk.Me().Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		return append(everyone, leads...)
	}
	return everyone
}
