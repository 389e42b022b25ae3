package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// holiday is a room that Sue imported. Dee leads at the same trust, and Tom at another.
type holiday struct {
	*markettest.World
	sue, dee, tom *markettest.Device
	room          m.ID
}

func newHoliday(t *testing.T) *holiday {
	w := markettest.NewWorld(t)
	h := &holiday{
		World: w, sue: w.Join("Sue Away", "RXX", m.RoleLead), dee: w.Join("Dee Cover", "RXX", m.RoleLead),
		tom: w.Join("Tom Other", "RA2", m.RoleLead),
	}
	h.room = h.sue.Room(func(c *m.ListRoom) { c.Facts.Import = [16]byte{1} })
	return h
}

func (h *holiday) cover(d *markettest.Device) {
	h.Later()
	d.Do(m.TakeKeeper{Room: h.room})
	h.Later()
}

func (h *holiday) claim(host *markettest.Device) {
	host.Write(m.Draft{Subject: h.room, Fact: &m.RoomClaimed{Host: host.Person, Home: host.Home()}})
}

func TestAColleagueFinishesAWaitingBooking(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	id := h.dee.Request(h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.dee.Do(m.AcceptBooking{Booking: id})
	_, err := h.dee.Try(m.ConfirmBooking{Booking: id})
	sentence(t, err, m.Refused, "take over the calendar")
	h.dee.Do(h.Room(h.room).CoverWay(h.dee.View()).Do)
	h.dee.Do(m.ConfirmBooking{Booking: id})
	h.sue.Online()
	h.cover(h.sue)
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
	expect.Equal(t, h.Booking(id).State, m.StateConfirmed)
	h.CheckRefold(1, 10)
}

func TestWhoCannotCover(t *testing.T) {
	h := newHoliday(t)
	_, err := h.tom.Try(m.TakeKeeper{Room: h.room})
	sentence(t, err, m.NotAllowed, "Ask Dee Cover, Sue Away or Maya Okafor")
	leadAndHost := h.Join("Hana Host", "RXX", m.RoleLead|m.RoleHost)
	own := leadAndHost.Room()
	for name, c := range map[string]struct {
		by, to *markettest.Device
		room   m.ID
	}{
		"another trust's lead":  {h.tom, h.tom, h.room},
		"for another computer":  {h.dee, h.tom, h.room},
		"from a host who leads": {h.dee, h.dee, own},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := c.by.Try(m.TakeKeeper{Room: c.room, To: c.to.ID})
			expect.Equal(t, m.CodeOf(err), m.NotAllowed)
			c.by.Write(m.Draft{Subject: c.room, Fact: &m.KeeperCovered{To: c.to.ID, Ends: h.Room(c.room).Kept.Opened}})
			expect.Equal(t, h.Room(c.room).Epoch, 1)
		})
	}
	h.claim(leadAndHost)
	_, err = h.dee.Try(m.TakeKeeper{Room: h.room})
	sentence(t, err, m.NotAllowed, "Only a Settle registrar")
}

func TestAHostWhoJoinsAfterACoverGetsTheCalendar(t *testing.T) {
	h := newHoliday(t)
	h.cover(h.dee)
	h.cover(h.Founder) // as a registrar
	host := h.Join("Hana Host", "RXX", m.RoleHost)
	h.claim(host)
	expect.Equal(t, h.Room(h.room).Keeper, host.ID)
	host.Do(m.HandKeeper{Room: h.room, To: h.sue.ID})
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
}

func TestAHandOverToTheHostBeatsAnEarlierCover(t *testing.T) {
	h := newHoliday(t)
	host := h.Join("Hana Host", "RXX", m.RoleHost)
	h.dee.Offline()
	h.cover(h.dee)
	id := h.dee.Booked(h.dee, h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.claim(host)
	h.dee.Online()
	expect.Equal(t, h.Room(h.room).Keeper, host.ID)
	expect.Equal(t, h.Room(h.room).Epoch, 2)
	expect.Equal(t, h.Booking(id).State, m.StateConfirmed)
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
	expect.Equal(t, room.WaitsFor(h.System(), h.Booking(id), h.Instant()), m.WaitsForKeeper)
	expect.Equal(t, h.Booking(id).PendingDates().Dates, h.Stay(35, 28))
	h.dee.Do(room.CoverWay(h.dee.View()).Do)
	expect.Equal(t, h.Booking(id).State, m.StateConfirmed)
}

func TestAConfirmedBookingIsNotQuietlyDeclinedByAnotherKeeper(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	h.Founder.Offline()
	h.cover(h.Founder)
	h.Founder.Booked(h.Founder, h.room, h.Founder.Arrival(), h.Stay(35, 28))
	id := h.dee.Request(h.room, h.dee.Arrival(), h.Stay(35, 28))
	h.dee.Do(m.AcceptBooking{Booking: id})
	h.dee.Offline()
	h.Later()
	h.Founder.Online()
	expect.Equal(t, h.Booking(id).State, m.StateDeclined)
	h.cover(h.dee)
	h.dee.Do(m.ConfirmBooking{Booking: id})
	h.Later()
	h.dee.Online()
	expect.Equal(t, h.Booking(id).State, m.StateConflict)
	h.CheckRefold(1, 10)
}

func TestABackdatedRemovalLeavesACoversAcceptancesAsClaims(t *testing.T) {
	h := newHoliday(t)
	h.sue.Offline()
	before := h.dee.View().Head(h.dee.ID)
	h.cover(h.dee)
	id := h.tom.Booked(h.dee, h.room, h.tom.Arrival(), h.Stay(35, 28))
	h.Founder.Write(m.Draft{Subject: h.System().ID, Fact: &m.MemberRevoked{Device: h.dee.ID, LastGood: before}})
	expect.Equal(t, h.Room(h.room).Keeper, h.sue.ID)
	expect.Equal(t, h.Booking(id).Claim.Device, h.dee.ID)
	h.sue.Online()
	expect.Equal(t, h.Booking(id).State, m.StateConfirmed)
	h.CheckRefold(1, 10)
}

func TestAColleagueFinishesAWaitingMatch(t *testing.T) {
	h := newHoliday(t)
	driver := h.Join("Val Driver", "RXX", m.RoleVolunteer)
	offer := h.sue.Offer(func(c *m.MakeOffer) { c.Facts.Volunteer = driver.Person })
	h.sue.Offline()
	unshared := h.sue.Ask(offer, h.sue.Arrival())
	h.sue.Do(m.AcceptPairing{Pairing: unshared})
	id := h.dee.Ask(offer, h.dee.Arrival())
	h.dee.Do(m.AcceptPairing{Pairing: id})
	expect.Equal(t, h.Pairing(id).State, m.PairingAsked)
	h.dee.Do(h.Offer(offer).CoverWay(h.dee.View()).Do)
	expect.Equal(t, h.Pairing(id).State, m.PairingAccepted)

	h.Later()
	h.sue.Online()
	expect.Equal(t, h.Pairing(unshared).State, m.PairingDeclined)
	expect.Equal(t, h.Pairing(unshared).CalledOff.IsZero(), false) // so the driver is told
	_, err := h.dee.Try(m.TakeOffer{Offer: driver.Offer(func(c *m.MakeOffer) { c.Facts.Kind = m.OfferBuddy })})
	sentence(t, err, m.NotAllowed, "Only a Settle registrar")
}
