package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
)

// objections returns the gravest cause against the room, and against the driver.
func objections(p *fixture.Planned, t *testing.T) [2]command.GapCause {
	t.Helper()
	room, _, err := bookings.MisfitOf(p.Lead.View(), p.Room(p.RoomIDs()[0]), p.Booking(p.BookingID))
	expect.NoError(t, err)
	help, err := volunteers.MisfitOf(p.Lead.View(), p.Offer(p.OfferIDs()[0]), p.Pairing(p.PairingID))
	expect.NoError(t, err)
	return [2]command.GapCause{room.Cause, help.Cause}
}

func keepBoth(p *fixture.Planned) {
	p.Later()
	p.Lead.Do(bookings.KeepRoom{Booking: p.BookingID})
	p.Lead.Do(volunteers.KeepVolunteer{Pairing: p.PairingID})
}

func TestAnObjectionLastsUntilTheLeadAcceptsIt(t *testing.T) {
	for name, c := range map[string]struct {
		change     func(*fixture.Planned)
		room, help command.GapCause
	}{
		"they were never approved, as the lead knew": {change: func(*fixture.Planned) {}},
		"approval becomes required":                  {(*fixture.Planned).RequireApproval, command.CauseUnapproved, command.CauseUnapproved},
		"an optional approval is withdrawn": {func(p *fixture.Planned) {
			p.SetApproved(true, p.Host, p.Driver)
			p.SetApproved(false, p.Host, p.Driver)
		}, command.CauseChanged, command.CauseChanged},
		"they take no new requests": {change: func(p *fixture.Planned) {
			p.Host.Do(rooms.SetListingState{Room: p.RoomIDs()[0], To: core.RoomPaused})
			p.Driver.Do(volunteers.MoveOffer{Offer: p.OfferIDs()[0], To: core.OfferPaused})
		}},
		"the home becomes women-only": {room: command.CauseChanged, change: func(p *fixture.Planned) {
			facts := p.Room(p.RoomIDs()[0]).Facts
			facts.Features |= core.WomenOnly
			p.Host.Do(rooms.ChangeRoom{Room: p.RoomIDs()[0], Facts: facts})
		}},
		"the host moves to another town": {room: command.CauseChanged, change: func(p *fixture.Planned) {
			p.Host.Do(rooms.GiveAddress{Rooms: p.RoomIDs(), Address: "77 New Street, Farnham GU9 7XX"})
		}},
		"more adults move in": {room: command.CauseChanged, change: func(p *fixture.Planned) {
			facts := p.Room(p.RoomIDs()[0]).Facts
			facts.Household.Adults += 2
			p.Host.Do(rooms.ChangeRoom{Room: p.RoomIDs()[0], Facts: facts})
		}},
		"the driver changes airports": {help: command.CauseChanged, change: func(p *fixture.Planned) {
			facts := p.Offer(p.OfferIDs()[0]).Facts
			facts.Airports = []string{"MAN"}
			p.Driver.Do(volunteers.ChangeOffer{Offer: p.OfferIDs()[0], Facts: facts})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			c.change(p)
			expect.Equal(t, objections(p, t), [2]command.GapCause{c.room, c.help})
			keepBoth(p)
			expect.Equal(t, objections(p, t), [2]command.GapCause{})
			expect.Equal(t, p.Booking(p.BookingID).State, core.StateConfirmed)
		})
	}
}

func TestAStopIsNotAnObjectionThatALeadCanAccept(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.RequireApproval()
	p.Lead.Do(safety.StopPlacements{Subject: p.Host.Person})
	p.Lead.Do(safety.StopPlacements{Subject: p.Driver.Person})
	expect.Equal(t, objections(p, t), [2]command.GapCause{})
	_, err := p.Lead.Try(bookings.KeepRoom{Booking: p.BookingID})
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestASecondWithdrawalIsANewObjection(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.RequireApproval()
	for range 2 {
		p.SetApproved(true, p.Host, p.Driver)
		expect.Equal(t, objections(p, t), [2]command.GapCause{})
		p.SetApproved(false, p.Host, p.Driver)
		expect.Equal(t, objections(p, t), [2]command.GapCause{command.CauseUnapproved, command.CauseUnapproved})
		objections, err := bookings.Objections(p.Lead.View(), p.Room(p.RoomIDs()[0]), p.Booking(p.BookingID))
		expect.NoError(t, err)
		expect.Equal(t, objections[0].Words, "The host’s approval has ended.")
		keepBoth(p)
	}
}

func TestOnlyTheGuestsLeadsAcceptAnObjection(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.RequireApproval()
	other := p.Join("Ned Lead", "RTP", core.RoleLead)
	_, err := other.Try(bookings.KeepRoom{Booking: p.BookingID})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)

	drafts, err := bookings.KeepRoom{Booking: p.BookingID}.Decide(p.Lead.View())
	expect.NoError(t, err)
	drafts[0].Fact.(*core.ObjectionsAccepted).Org = "RTP"
	other.Write(drafts[0])
	expect.Equal(t, objections(p, t)[0], command.CauseUnapproved)
}
