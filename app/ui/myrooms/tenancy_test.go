package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	m "settle.example/settle/marketplace"
)

func TestARequestWarnsOfAProbableTenancy(t *testing.T) {
	const warning = "get advice before the booking is confirmed"
	h := newHosted(t)
	h.Request(h.room, h.Guest("Amara", 16), 16)
	uitest.Lacks(t, h.open(all).Page(), warning)

	h.Do(h.host, m.ChangeRoom{Room: h.room, Facts: h.Listing(h.room).Facts, Declared: &m.Declaration{Premises: m.Annexe}})
	uitest.Wants(t, h.open(all).Page(), warning)
	uitest.Wants(t, h.open(pageOf(h.room)).Page(), warning)
}
