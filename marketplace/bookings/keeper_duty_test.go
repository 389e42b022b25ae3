package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// TestNewKeeperLacksWhatTheOldOneKnew gives a calendar to a device that has the lost keeper's acceptance but not its
// dependencies. It must neither release the nights nor answer again.
func TestNewKeeperLacksWhatTheOldOneKnew(t *testing.T) {
	for _, c := range []struct {
		name  string
		lacks func(*fixture.Market, *core.Entry, core.DeviceID) bool
		want  core.BookingState
	}{
		{"the host's consent, given on another computer", func(_ *fixture.Market, e *core.Entry, _ core.DeviceID) bool {
			return e.Kind == "booking.consented"
		}, core.StateRequested},
		{"who gave that consent", func(m *fixture.Market, e *core.Entry, laptop core.DeviceID) bool {
			j, ok := e.Fact.(*core.MemberInvited)
			return ok && m.System().Devices[laptop].Person == core.PersonOf(e.Ref) && j.Org == "RXX"
		}, core.StateAccepted},
		{"that the draft was sent", func(_ *fixture.Market, e *core.Entry, _ core.DeviceID) bool {
			return e.Kind == "booking.requested"
		}, core.StateDraft},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := fixture.NewMarket(t)
			laptop := fixture.InvitedBy(m.World, m.Join("Reg Marsh", "RXX", core.RoleRegistrar), core.RoleLead)
			id := m.Lead.Do(bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates}).Began[0]
			m.Later()
			m.Lead.Do(bookings.RequestBooking{Booking: id})
			m.Later()
			laptop.Do(bookings.AcceptBooking{Booking: id})
			m.Later()
			m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID})
			if b := m.Booking(id); b.State != core.StateAccepted {
				t.Fatalf("the booking is %v (%s)", b.State, fixture.Trail(b))
			}
			here := map[core.ID][]*core.Entry{}
			for _, w := range m.Written() {
				if !c.lacks(m, w.Entry, laptop.ID) {
					here[w.Entry.Subject] = append(here[w.Entry.Subject], w.Entry)
				}
			}
			for _, all := range here {
				slices.SortFunc(all, func(a, b *core.Entry) int {
					if a.Before(b) {
						return -1
					}
					return 1
				})
			}
			sys, _ := core.FoldSystem(here[m.System().ID], nil)
			r, _ := core.FoldRoom(sys, here[m.RoomID])
			if r == nil {
				t.Fatal("there is no room")
			}
			b, ok := r.BookingByID(id)
			expect.Equal(t, ok, true)
			expect.Equal(t, b.State, c.want)
			expect.Equal(t, b.Held, m.Dates)
			if b.State != core.StateAccepted && b.StateAt(b.Facts.Deadline+1) == core.StateExpired {
				t.Error("the request lapses")
			}
			expect.Len(t, bookings.KeeperDuties(r, m.Founder.ID, m.Instant()), 0)
			if can := b.Actions(m.Instant(), core.SideHost); b.State != core.StateAccepted && len(can) > 0 {
				t.Errorf("the host can %v", can)
			}
		})
	}
}

// TestConsentOfACopiedComputer loses a consent with the tail of a copied computer's log, after the keeper acted on it.
// Under its new key the computer has given it again.
func TestConsentOfACopiedComputer(t *testing.T) {
	m := fixture.NewMarket(t)
	phone, again := m.Host.Second(), m.Host.Second()
	id := m.Lead.Booked(phone, m.RoomID, m.ArrivalID, m.Dates)
	lost := m.Booking(id).Consent
	var here []*core.Entry
	for _, w := range m.Written() {
		if w.Entry.Subject == m.RoomID && w.Entry.Ref != lost {
			here = append(here, w.Entry)
		}
	}
	r, _ := core.FoldRoom(m.System(), here)
	b, _ := r.BookingByID(id) // without the consent
	expect.Equal(t, b.State, core.StateRequested)
	expect.Equal(t, b.Held, m.Dates)
	expect.Len(t, bookings.KeeperDuties(r, r.Keeper, m.Instant()), 0)
	ref := again.Write(core.Draft{Subject: m.RoomID, Fact: &core.BookingConsented{Booking: id}})[0]
	for _, w := range m.Written() {
		if w.Entry.Ref == ref {
			here = append(here, w.Entry)
		}
	}
	r, _ = core.FoldRoom(m.System(), here)
	if b, _ := r.BookingByID(id); b.State != core.StateAccepted && b.State != core.StateConfirmed || b.Held != m.Dates || b.Consent != ref {
		t.Errorf("with the consent given again the booking is %+v", b)
	}
}

func TestKeeperDeclinesAConsentToTakenNights(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	m.Host.Offline()
	laptop.Do(bookings.AcceptBooking{Booking: id})
	m.Host.Do(rooms.BlockDates{Room: m.RoomID, Ranges: []core.Range{{From: m.Dates.From + 3, To: m.Dates.From + 4}}})
	m.Later()
	m.Host.Online()
	b := m.Booking(id)
	if b.State != core.StateDeclined || b.Reason != core.ReasonDatesNoLongerFree || b.Held.Nights() > 0 {
		t.Errorf("it is %v because of %v, holding %v", b.State, b.Reason, b.Held)
	}
	m.CheckRefold(1, 10)
}
