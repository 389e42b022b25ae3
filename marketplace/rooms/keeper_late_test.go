package rooms_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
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
			laptop := invitedBy(m.World, m.Join("Reg Marsh", "RXX", core.RoleRegistrar), core.RoleLead)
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

// lacking is the view of a device whose logs are incomplete.
type lacking struct {
	command.View
	logs map[core.DeviceID]uint64
}

func (l lacking) Complete(ref core.Ref) bool { return ref.Seq <= l.logs[ref.Device] }

// TestNewKeeperWaitsForTheOldOnesLog: without that log it could book nights twice.
func TestNewKeeperWaitsForTheOldOnesLog(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	m.Later()
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	node.Offline()
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	m.Later()
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	r := m.Room(m.RoomID)
	if len(r.Kept.After) != 1 {
		t.Fatalf("the epoch begins after %v", r.Kept.After)
	}
	last := r.Kept.After[0]
	if last.Device != m.Host.ID || last.Seq != m.Booking(id).Accepted.Seq || r.Kept.Begun {
		t.Fatalf("the epoch begins after %v, begun: %v", last, r.Kept.Begun)
	}
	for _, c := range []struct {
		name string
		here uint64
		due  int
	}{{"nothing", 0, 0}, {"all but the acceptance", last.Seq - 1, 0}, {"all", last.Seq, 1}} {
		due, err := duty.OfRoom(lacking{node.View(), map[core.DeviceID]uint64{m.Host.ID: c.here}}, r)
		if err != nil || len(due) != c.due {
			t.Errorf("with %s of the old keeper's log here %d things are due, want %d (%v)", c.name, len(due), c.due, err)
		}
	}
	node.Online()
	if r := m.Room(m.RoomID); !r.Kept.Begun || r.Free(m.Dates) {
		t.Errorf("begun: %v, the nights free: %v", r.Kept.Begun, r.Free(m.Dates))
	}
	m.CheckRefold(1, 10)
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

// TestWaitingKeeperHandsItsWaitOn: a hand-over passes on the logs that the keeper waits for. Only a registrar's
// take-over drops them.
func TestWaitingKeeperHandsItsWaitOn(t *testing.T) {
	m := fixture.NewMarket(t)
	m.Booked()
	node := m.Join("RXX's node", "RXX", core.RoleLead)
	second := node.Second()
	node.Offline() // so that it does not begin
	m.Founder.Do(rooms.TakeKeeper{Room: m.RoomID, To: node.ID})
	waits := m.Room(m.RoomID).Kept
	expect.Equal(t, waits.Begun, false)
	expect.Len(t, waits.After, 1)
	expect.Equal(t, waits.After[0].Device, m.Host.ID)
	second.Do(rooms.HandKeeper{Room: m.RoomID, To: second.ID})
	r := m.Room(m.RoomID)
	expect.Equal(t, r.Keeper, second.ID)
	expect.Equal(t, slices.Contains(r.Kept.After, waits.After[0]), true)
	m.Founder.Write(core.Draft{Subject: m.RoomID, Fact: &core.KeeperTaken{To: m.Founder.ID, Ends: waits.Opened}})
	r = m.Room(m.RoomID)
	expect.Equal(t, r.Keeper, m.Founder.ID)
	expect.Equal(t, slices.Contains(r.Kept.After, waits.After[0]), false)
	m.CheckRefold(1, 10)
}
