package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// partial is the view of a computer that holds only its owner's records.
type (
	partial      struct{ command.View }
	partialIndex struct{ command.Index }
)

func (v partial) Unwrap() command.View { return v.View }
func (v partial) Index() command.Index { return partialIndex{v.View.Index()} }
func (partialIndex) IsPartial() bool   { return true }

func (h *holiday) setRoles(d *markettest.Device, roles core.Roles) {
	h.Later()
	h.Founder.Do(members.ChangeRoles{Person: d.Person, Org: "RXX", Roles: roles})
	h.Later()
}

// offerFor has Sue make an offer for a volunteer, which her computer keeps.
func (h *holiday) offerFor(volunteer *markettest.Device) core.ID {
	return h.sue.Offer(func(c *volunteers.MakeOffer) { c.Facts.Volunteer = volunteer.Person })
}

func TestAComputerWithoutAFullRoleOnlyKeepsItsOwnersRecords(t *testing.T) {
	h := newHoliday(t)
	hana, vic := h.Join("Hana", "RXX", core.RoleHost), h.Join("Vic", "RXX", core.RoleVolunteer)
	offer := h.offerFor(vic)
	refused := func(by *markettest.Device, c command.Command) {
		t.Helper()
		_, err := by.Try(c)
		expect.Equal(t, core.CodeOf(err), core.Refused, c)
		expect.Contains(t, core.Sentence(err), "only holds its owner’s records")
	}
	refused(h.sue, rooms.HandKeeper{Room: h.room, To: hana.ID})
	refused(h.sue, volunteers.HandOffer{Offer: offer, To: hana.ID})
	refused(h.Founder, rooms.TakeKeeper{Room: h.room, To: hana.ID})
	refused(h.Founder, volunteers.TakeOffer{Offer: offer, To: hana.ID})
	h.sue.Do(volunteers.HandOffer{Offer: offer, To: vic.ID})
	hana.Do(rooms.HandKeeper{Room: hana.Room(), To: hana.Second().ID})

	laptop := h.sue.Second()
	h.setRoles(h.sue, core.RoleHost)
	refused(h.sue, rooms.HandKeeper{Room: h.room, To: laptop.ID})
	expect.Len(t, rooms.KeeperWays(laptop.View(), h.Room(h.room)), 0)
	h.sue.Do(rooms.HandKeeper{Room: h.room, To: h.dee.ID})
}

func TestNothingIsHandedToANodeThatHasLostItsRole(t *testing.T) {
	h := newHoliday(t)
	node := h.Join("RXX's node", "RXX", core.RoleAlwaysOn)
	h.Founder.Do(members.NameNode{Device: node.ID})
	h.setRoles(node, core.RoleVolunteer)
	hana := h.Join("Hana", "RXX", core.RoleHost)
	expect.Equal(t, h.Room(hana.Room()).Keeper, hana.ID)
}

func TestAPartialComputerOnlyHasDutiesForItsOwnersRecords(t *testing.T) {
	h := newHoliday(t)
	h.setRoles(h.sue, core.RoleLead|core.RoleHost|core.RoleVolunteer)
	others, own := h.offerFor(h.Join("Vic", "RXX", core.RoleVolunteer)), h.sue.Offer()
	ownRoom := h.sue.Room()
	for id, want := range map[core.ID]int{h.room: 0, ownRoom: 1} {
		r := *h.Room(id)
		r.Kept.Begun = false // so its keeper has a duty
		due, err := duty.OfRoom(partial{h.sue.View()}, &r)
		expect.NoError(t, err)
		expect.Len(t, due, want)
	}
	for id, want := range map[core.ID]int{others: 0, own: 1} {
		o := *h.Offer(id)
		o.Kept.Begun = false
		due, err := duty.OfOffer(partial{h.sue.View()}, &o)
		expect.NoError(t, err)
		expect.Len(t, due, want)
	}
}
