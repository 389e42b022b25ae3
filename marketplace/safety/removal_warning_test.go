package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

func TestWhoeverInvitesSomeoneAgainHearsOfTheRemoval(t *testing.T) {
	w := withHana(t, core.RoleHost)
	reg := w.join("Reg", core.RoleRegistrar)
	warning := func(c *computer) string {
		return must(safety.Read(t.Context(), c, safety.RemovalWarning, w.hana.Person))
	}
	w.stop()
	expect.Equal(t, warning(reg), "")
	w.remove()
	expect.Equal(t, warning(w.cora), "You removed Hana’s computer on 29 January 2027.")
	expect.Equal(t, warning(reg), "Cora removed Hana’s computer on 29 January 2027. Check with Cora before you send the invitation.")
}
