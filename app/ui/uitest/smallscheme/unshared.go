package smallscheme

import (
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// Unshared runs a command that the other computers only hear of when they next share.
func (s *Scheme) Unshared(on *storetest.Computer, c command.Command) command.Receipt {
	s.T.Helper()
	s.Now = s.Now.Add(s.Tick)
	receipt, err := on.Do(s.T.Context(), c)
	expect.NoError(s.T, err)
	return receipt
}

// DoubleBook lets the founder take over a room's calendar and accept a request, and then shares. A request for the same
// nights that the host has accepted [Scheme.Unshared] becomes a conflict.
func (s *Scheme) DoubleBook(room, request core.ID) {
	s.T.Helper()
	s.Unshared(s.Founder, rooms.TakeKeeper{Room: room})
	s.Do(s.Founder, bookings.AcceptBooking{Booking: request, Via: core.ViaPhone})
}

// RejectChanges adds a host, whose computer adds a home after it has been removed. That gives 3 rejected changes: the
// home, her key for it and the key's signature.
func (s *Scheme) RejectChanges(name string) {
	s.T.Helper()
	host := s.Join(name, s.Founder.Org, core.RoleHost)
	s.Unshared(s.Founder, members.RevokeDevice{Device: host.Store.Device(), Reason: core.ReasonLost})
	s.Now = s.Now.Add(time.Hour)
	s.Do(host, rooms.AddHome{LodgerLimit: 2, Address: "9 Mill Lane, Guildford GU2 7XX"})
}
