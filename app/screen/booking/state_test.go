package booking_test

import (
	"context"
	"testing"
	"time"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

func TestThePageFollowsABookingFromDraftToDeparture(t *testing.T) {
	s := withHost(t).draft()
	uitest.Wants(t, s.open(s.Founder).Page(), "This request has not been sent", "the nights are not being held.")

	s.Do(s.Founder, bookings.RequestBooking{Booking: s.id})
	uitest.Wants(t, s.open(s.Founder).Page(), "Waiting for the host’s answer", "Amara Obi has until Friday 8 January, 09:00 (3 days left) to answer.")
	uitest.Wants(t, s.open(s.host).Page(), "Waiting for your answer", "£384 for 28 nights",
		"Answer by Friday 8 January, 09:00 (3 days left), or the request will expire.")

	page := s.accepted().open(s.Founder).Page()
	uitest.Wants(t, page, "Waiting for you to confirm", "Confirm by Friday 8 January, 09:00 (3 days left)", "Amara Obi accepted in Settle.")
	uitest.Lacks(t, page, "accepted automatically", "accepted by phone")
	uitest.Wants(t, s.open(s.host).Page(), "The nights are being held. Next, Maya Okafor needs to confirm the booking by Friday 8 January, 09:00")

	uitest.Wants(t, s.confirmed().open(s.Founder).Page(), "Confirmed, guest arrives in 16 days", "Arrives 21 January")
	uitest.Wants(t, s.until(booked.From+2).open(s.Founder).Page(), "Did they arrive?", "Record whether the guest arrived.")
	uitest.Wants(t, s.staying().open(s.host).Page(), "Staying for 18 more nights", "Arrived 21 January", "Leaves 18 February")

	s.until(booked.To).Do(s.Founder, bookings.MarkLeft{Booking: s.id})
	uitest.Wants(t, s.open(s.Founder).Page(), "for 28 nights", "This stay is included in Settle’s figures.")
}

func TestThePageSaysHowABookingEnded(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*stay)
		want []string
	}{
		"nobody answered": {
			func(s *stay) { s.until(s.Today() + 4) },
			[]string{"This request expired because there was no answer by 8 January 2027, 09:00."},
		},
		"declined": {
			func(s *stay) { s.Do(s.Founder, bookings.DeclineBooking{Booking: s.id, Reason: core.ReasonHomeRepairs}) },
			[]string{"The host declined (repairs in the home).", "Find another room"},
		},
		"left early": {
			func(s *stay) {
				s.staying().Do(s.Founder, bookings.MarkLeft{Booking: s.id, Reason: core.ReasonFoundOwnHome})
			},
			[]string{"(found a home of their own)", "Left 31 January planned for 18 February"},
		},
		"moved": {
			func(s *stay) {
				s.Do(s.Founder, bookings.MoveBooking{Booking: s.id, To: s.staying().nextRoom(), Finish: true})
			},
			[]string{"The guest moved to another room."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := byPhone(t).requested()
			c.end(s)
			uitest.Wants(t, s.open(s.Founder).Page(), c.want...)
		})
	}
}

func TestHostsWhoAreAskedInTurn(t *testing.T) {
	s := withHost(t)
	s.Do(s.Founder, bookings.CallHosts{Arrivals: []core.ID{s.guest}, Nights: booked, Rooms: []core.ID{s.room, s.otherRoom("Loft room")}})
	s.id = s.Listing(s.room).Bookings[0].ID
	uitest.Wants(t, s.open(s.host).Page(), "The host’s answer is due by Thursday 7 January, 09:00")
	uitest.Wants(t, s.until(s.Today()+3).open(s.host).Page(), "This host can accept until Wednesday 20 January, 18:00", "as long as the guest still needs a bed")

	s.Do(s.host, bookings.DeclineBooking{Booking: s.id})
	uitest.Wants(t, s.open(s.Founder).Page(), "If there are any reserve rooms left, Settle will automatically request the next one")
}

// network stands in for the window's connections to other computers.
type network struct {
	*sqlite.Store
	connected bool
}

func (n *network) BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error) {
	b, err := n.Store.BookingDetail(ctx, id)
	b.Turn = b.Turn.Linked(func(core.DeviceID) bool { return n.connected })
	return b, err
}

// disconnect stops the sharing, and records on one computer that another was on the network until now.
func (s *stay) disconnect(on, other *storetest.Computer, alwaysOn bool) {
	s.apart()
	seen := sqlite.Address{Device: oplog.DeviceID(other.Actor.Device), Address: "127.0.0.1:7420", AlwaysOn: alwaysOn, At: s.Now}
	expect.NoError(s.T, on.SaveAddresses(s.T.Context(), []sqlite.Address{seen}))
}

func TestARequestSaysWhenTheHostWasLastConnected(t *testing.T) {
	s := withHost(t).requested()
	s.disconnect(s.Founder, s.host, false)
	s.Now = s.Now.Add(2 * time.Hour)
	data := &network{Store: s.Founder.Store}
	d, screen := s.show(s.Founder, data, s.route())
	uitest.Wants(t, d.Page(), "Waiting for Amara Obi to answer. Their computer was last connected 2 hours ago.")
	data.connected = true
	screen.(ui.Sharer).Shared(ui.Sharing{})
	uitest.Wants(t, d.Page(), "Waiting for Amara Obi to answer. Their computer is connected now.")

	s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id, Via: core.ViaPhone})
	uitest.Wants(t, s.open(s.Founder).Page(), "The host has accepted. The nights will be held automatically once their answer reaches "+
		"Amara Obi’s computer, which manages the room’s calendar.")
}

func TestAnAcceptanceWaitsForAnAlwaysOnComputer(t *testing.T) {
	s := withHost(t).requested()
	s.Do(s.host, rooms.HandKeeper{Room: s.room, To: s.Founder.Actor.Device})
	s.disconnect(s.host, s.Founder, true)
	uitest.Wants(t, s.accepted().open(s.host).Page(), "Waiting for the room’s calendar to update",
		"Waiting for Royal Surrey NHS Foundation Trust’s always-on computer, last connected a moment ago.")
}

func TestARequestThatMeetsTheHostsRulesWaitsOnlyForTheirComputer(t *testing.T) {
	s := withHost(t)
	s.Do(s.host, rooms.SetInstantRules{Room: s.room, RoomRules: core.RoomRules{On: true}})
	online := s.Online
	s.disconnect(s.Founder, s.host, false)
	s.Now = s.Now.Add(2 * time.Hour)
	uitest.Wants(t, s.requested().open(s.Founder).Page(), "will be accepted automatically", "Waiting for the host’s computer, last connected 2 hours ago.")

	s.Online = online
	s.Share()
	uitest.Wants(t, s.open(s.Founder).Page(), "This request was accepted automatically because it met the host’s rules for this room.")
}

func TestAnEarlierCalendarsAcceptanceWaitsForTheNewOne(t *testing.T) {
	s := withHost(t).requested()
	s.apart()
	s.Do(s.Founder, rooms.TakeKeeper{Room: s.room})
	s.accepted().Send(s.Founder, s.host)
	uitest.Wants(t, s.open(s.host).Page(), "Wait for that computer to connect and check that the nights are still available")
}

func TestALeadWhoRecordsAnAnswerDidNotAccept(t *testing.T) {
	s := byPhone(t).accepted()
	page := uitest.Unfold(s.open(s.Founder).Page())
	uitest.Wants(t, page, "You recorded that Amara Obi accepted by phone or email\n")
	uitest.Lacks(t, page, "You accepted")
	colleague := s.Join("Sam Reed", "RA2", core.RoleLead)
	uitest.Wants(t, s.open(colleague).Page(), lead+" recorded that Amara Obi accepted by phone or email.")

	s.Do(s.Founder, bookings.WithdrawBooking{Booking: s.id})
	s.requested()
	s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id})
	uitest.Wants(t, s.open(s.Founder).Page(), "You accepted on behalf of Amara Obi in Settle.")
}
