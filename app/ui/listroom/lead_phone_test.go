package listroom

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestAListingsNumberIsNotSavedAsALeads(t *testing.T) {
	was, now := &answers{Supply: m.SupplyHome}, &answers{Supply: m.SupplyHome, Phone: "07700 900321"}
	var me m.Me
	me.Roles = m.RoleHost
	expect.Equal(t, now.contactChange(was, me), []m.Command{m.SetContact{Phone: &now.Phone}})
	me.Roles |= m.RoleLead
	expect.Len(t, now.contactChange(was, me), 0)
}
