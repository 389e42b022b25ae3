package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestARequestWarnsOfAProbableTenancy(t *testing.T) {
	const warning = "get advice before the booking is confirmed"
	h := newHosted(t)
	h.Request(h.room, h.Guest("Amara", 16), 16)
	uitest.Lacks(t, h.open(all).Page(), warning)

	h.Do(h.host, rooms.ChangeRoom{Room: h.room, Facts: h.Listing(h.room).Facts, Declared: &core.Declaration{Premises: core.Annexe}})
	uitest.Wants(t, h.open(all).Page(), warning)
	uitest.Wants(t, h.open(pageOf(h.room)).Page(), warning)
}
