package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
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

func TestARequestOpensTheDialogsOfItsBooking(t *testing.T) {
	h := newHosted(t)
	otherTrust := h.As(h.Join("Tom Price", "RTP", core.RoleLead))
	page := ui.ToID(ui.PageBooking, otherTrust.Request(h.room, otherTrust.Guest("Amara", 27), 27))
	for _, r := range []ui.Route{all, pageOf(h.room)} {
		d := h.open(r)
		uitest.Wants(t, d.Page(), "Amara Example would like to stay", "Dates\n1 February to 1 March", "Total\n£440\nfor 28 nights", "Who pays", "Surrey and Sussex", "Answer by")
		uitest.Press(t, d, "Accept")
		uitest.Press(t, d, "Decline")
		expect.Equal(t, d.Routes, []ui.Route{page.Set("do", "accept"), page.Set("do", "decline")})
	}
}

func TestRequestsOfTheOtherSideAreNotAnsweredHere(t *testing.T) {
	h := newHosted(t)
	h.Room(h.Founder.Person, titled("The lead’s own room"))
	h.Request(h.room, h.Guest("Amara", 16), 16)
	page := open(h.Scheme, h.Founder, all).Page()
	uitest.Wants(t, page, "The lead’s own room")
	uitest.Lacks(t, page, "would like to stay")
}
