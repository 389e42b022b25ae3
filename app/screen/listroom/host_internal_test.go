package listroom

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestAListingsNumberIsNotSavedAsALeads(t *testing.T) {
	was, now := &answers{Supply: core.SupplyHome}, &answers{Supply: core.SupplyHome, Phone: "07700 900321"}
	var me command.Me
	me.Roles = core.RoleHost
	expect.Equal(t, now.contactChange(was, me), []command.Command{amend.SetContact{Phone: &now.Phone}})
	me.Roles |= core.RoleLead
	expect.Len(t, now.contactChange(was, me), 0)
}
