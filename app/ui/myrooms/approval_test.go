package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/myrooms"
	"settle.example/settle/app/ui/uitest"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func TestAHostSeesTheirOwnProgress(t *testing.T) {
	w, desk := markettest.NewWorld(t), uitest.New(t)
	host := w.Join("Hana Host", "RA2", m.RoleHost)
	host.Room()
	after := func(checks safety.Checks, want string) {
		t.Helper()
		w.Founder.Do(safety.Approve{People: []m.ID{host.Person}, Checks: checks})
		w.Later()
		desk.Put(myrooms.New(desk, struct {
			*fake
			safety.Source
		}{busy(), host}, ui.To(ui.PageMyRooms)))
		uitest.Wants(t, desk.Page(), want)
	}
	after(safety.CheckIdentity|safety.CheckHousehold|safety.CheckReference, "Waiting for your home visit")
	after(safety.CheckHome, "Approved until")
}
