package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// holiday is a room that Sue imported. Dee leads at the same trust, and Tom at another.
type holiday struct {
	*markettest.World
	sue, dee, tom *markettest.Device
	room          core.ID
}

func newHoliday(t *testing.T) *holiday {
	w := markettest.NewWorld(t)
	h := &holiday{
		World: w, sue: w.Join("Sue Away", "RXX", core.RoleLead), dee: w.Join("Dee Cover", "RXX", core.RoleLead),
		tom: w.Join("Tom Other", "RA2", core.RoleLead),
	}
	h.room = h.sue.Room(func(c *rooms.ListRoom) { c.Facts.Import = [16]byte{1} })
	return h
}

func (h *holiday) cover(d *markettest.Device) {
	h.Later()
	d.Do(rooms.TakeKeeper{Room: h.room})
	h.Later()
}

func (h *holiday) claim(host *markettest.Device) {
	host.Write(core.Draft{Subject: h.room, Fact: &core.RoomClaimed{Host: host.Person, Home: host.Home()}})
}

func TestAColleagueFinishesAWaitingBooking(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	id := h.dee.Request(h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.dee.Do(bookings.AcceptBooking{Booking: id})
	_, err := h.dee.Try(bookings.ConfirmBooking{Booking: id})
	fixture.ExpectError(t, err, core.Refused, "take over the calendar")
	h.dee.Do(rooms.CoverWay(h.dee.View(), h.Room(h.room)).Do)
	h.dee.Do(bookings.ConfirmBooking{Booking: id})
	h.sue.Online()
	h.cover(h.sue)
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
	expect.Equal(t, h.Booking(id).State, core.StateConfirmed)
	h.CheckRefold(1, 10)
}

func TestWhoCannotCover(t *testing.T) {
	h := newHoliday(t)
	_, err := h.tom.Try(rooms.TakeKeeper{Room: h.room})
	fixture.ExpectError(t, err, core.NotAllowed, "Ask Dee Cover, Sue Away or Maya Okafor")
	leadAndHost := h.Join("Hana Host", "RXX", core.RoleLead|core.RoleHost)
	own := leadAndHost.Room()
	for name, c := range map[string]struct {
		by, to *markettest.Device
		room   core.ID
	}{
		"another trust's lead":  {h.tom, h.tom, h.room},
		"for another computer":  {h.dee, h.tom, h.room},
		"from a host who leads": {h.dee, h.dee, own},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := c.by.Try(rooms.TakeKeeper{Room: c.room, To: c.to.ID})
			expect.Equal(t, core.CodeOf(err), core.NotAllowed)
			c.by.Write(core.Draft{Subject: c.room, Fact: &core.KeeperCovered{To: c.to.ID, Ends: h.Room(c.room).Kept.Opened}})
			expect.Equal(t, h.Room(c.room).Epoch, 1)
		})
	}
	h.claim(leadAndHost)
	_, err = h.dee.Try(rooms.TakeKeeper{Room: h.room})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar")
}

func TestAHostWhoJoinsAfterACoverGetsTheCalendar(t *testing.T) {
	h := newHoliday(t)
	h.cover(h.dee)
	h.cover(h.Founder) // as a registrar
	host := h.Join("Hana Host", "RXX", core.RoleHost)
	h.claim(host)
	expect.Equal(t, h.Room(h.room).Keeper, host.ID)
	host.Do(rooms.HandKeeper{Room: h.room, To: h.sue.ID})
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
}

func TestAHandOverToTheHostBeatsAnEarlierCover(t *testing.T) {
	h := newHoliday(t)
	host := h.Join("Hana Host", "RXX", core.RoleHost)
	h.dee.Offline()
	h.cover(h.dee)
	id := h.dee.Booked(h.dee, h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.claim(host)
	h.dee.Online()
	expect.Equal(t, h.Room(h.room).Keeper, host.ID)
	expect.Equal(t, h.Room(h.room).Epoch, 2)
	expect.Equal(t, h.Booking(id).State, core.StateConfirmed)
}

func TestCoverIsOfferedAgainWhenTheWinnerCannotAnswer(t *testing.T) {
	h := newHoliday(t)
	h.dee.Offline()
	h.cover(h.dee)
	id := h.dee.Booked(h.dee, h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.cover(h.Founder)
	h.Founder.Offline()
	h.dee.Online()
	room := h.Room(h.room)
	expect.Equal(t, room.WaitsFor(h.System(), h.Booking(id), h.Instant()), core.WaitsForKeeper)
	expect.Equal(t, h.Booking(id).PendingDates().Dates, h.Stay(35, 28))
	h.dee.Do(rooms.CoverWay(h.dee.View(), room).Do)
	expect.Equal(t, h.Booking(id).State, core.StateConfirmed)
}

func TestAConfirmedBookingIsNotQuietlyDeclinedByAnotherKeeper(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	h.Founder.Offline()
	h.cover(h.Founder)
	h.Founder.Booked(h.Founder, h.room, h.Founder.Arrival(), h.Stay(35, 28))
	id := h.dee.Request(h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.dee.Do(bookings.AcceptBooking{Booking: id})
	h.dee.Offline()
	h.Later()
	h.Founder.Online()
	expect.Equal(t, h.Booking(id).State, core.StateDeclined)
	h.cover(h.dee)
	h.dee.Do(bookings.ConfirmBooking{Booking: id})
	h.Later()
	h.dee.Online()
	expect.Equal(t, h.Booking(id).State, core.StateConflict)
	h.CheckRefold(1, 10)
}

func TestABackdatedRemovalLeavesACoversAcceptancesAsClaims(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	before := h.dee.View().Head(h.dee.ID)
	h.cover(h.dee)
	id := h.tom.Booked(h.dee, h.room, h.tom.Arrival(), h.Stay(35, 28))
	h.Founder.Write(core.Draft{Subject: h.System().ID, Fact: &core.MemberRevoked{Device: h.dee.ID, LastGood: before}})
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
	expect.Equal(t, h.Booking(id).Claim.Device, h.dee.ID)
	h.sue.Online()
	expect.Equal(t, h.Booking(id).State, core.StateConfirmed)
	h.CheckRefold(1, 10)
}

func TestAColleagueFinishesAWaitingMatch(t *testing.T) {
	h := newHoliday(t)
	driver := h.Join("Val Driver", "RXX", core.RoleVolunteer)
	offer := h.sue.Offer(func(c *volunteers.MakeOffer) { c.Facts.Volunteer = driver.Person })
	h.sue.Offline()
	unshared := h.sue.Ask(offer, h.sue.Arrival())
	h.sue.Do(volunteers.AcceptPairing{Pairing: unshared})
	id := h.dee.Ask(offer, h.dee.Arrival())
	h.dee.Do(volunteers.AcceptPairing{Pairing: id})
	expect.Equal(t, h.Pairing(id).State, core.PairingAsked)
	h.dee.Do(volunteers.CoverWay(h.dee.View(), h.Offer(offer)).Do)
	expect.Equal(t, h.Pairing(id).State, core.PairingAccepted)

	h.Later()
	h.sue.Online()
	expect.Equal(t, h.Pairing(unshared).State, core.PairingDeclined)
	expect.Equal(t, h.Pairing(unshared).CalledOff.IsZero(), false) // so the driver is told
	_, err := h.dee.Try(volunteers.TakeOffer{Offer: driver.Offer(func(c *volunteers.MakeOffer) { c.Facts.Kind = core.OfferBuddy })})
	fixture.ExpectError(t, err, core.NotAllowed, "Only a Settle registrar")
}
