package sqlite_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// laterWorld is a host who is also a driver, with a guest, a passenger and a conversation. Her first computer is off.
type laterWorld struct {
	t                            *testing.T
	c                            *storetest.Clock
	registrar, lead, first, next *sqlite.Store
	room, guest, booking, pickup core.ID
}

func newLaterWorld(t *testing.T) *laterWorld {
	founder, c := storetest.Found(t)
	w := &laterWorld{t: t, c: c}
	join := func(name string, roles core.Roles) *sqlite.Store {
		s := storetest.Invite(t, founder, c, t.TempDir(), name, "RA2", roles)
		storetest.Exchange(t, founder, s)
		return s
	}
	w.lead, w.first = join("Tom Price", core.RoleLead), join("Hana Holt", core.RoleHost|core.RoleVolunteer)
	w.registrar = join("Reg Shaw", core.RoleRegistrar)
	storetest.ExchangeAll(t, founder, w.lead, w.first, w.registrar)
	w.room = storetest.AddRoom(t, w.first, c, 0)
	w.do(w.first, rooms.GiveAddress{Home: storetest.Must(w.first.Homes(t.Context()))[0].Home, Rooms: []core.ID{w.room}, DoorNotes: "The blue door."})
	w.do(w.first, amend.SetContact{Phone: new("07700 900123")})
	offer := w.do(w.first, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 2, Airports: []string{"LHR"}}})
	w.guest = storetest.AddArrival(t, w.lead, c, "RA2")
	storetest.Exchange(t, w.first, w.lead)
	w.booking, w.pickup = w.request(w.guest, 35), w.do(w.lead, volunteers.AskVolunteer{Offer: offer, Arrival: w.guest})
	w.do(w.lead, bookings.WriteLetter{About: w.booking, Text: "She has 2 cases."})
	storetest.Exchange(t, w.first, w.lead)
	w.do(w.first, bookings.AcceptBooking{Booking: w.booking})
	w.do(w.first, bookings.WriteLetter{About: w.booking, Text: "That is fine."})
	storetest.ExchangeAll(t, w.registrar, w.first, w.lead, founder)
	invitation := storetest.Must(w.registrar.Invite(t.Context(), members.InvitePerson{Person: storetest.PersonAt(t, w.first)}))
	c.Time = c.Time.Add(time.Minute)
	w.next = storetest.Must(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, w.next))
	storetest.Exchange(t, w.registrar, w.next)
	return w
}

func (w *laterWorld) do(s *sqlite.Store, c command.Command) core.ID {
	w.t.Helper()
	w.c.Time = w.c.Time.Add(time.Minute)
	return storetest.Do(w.t, s, c).Began[0]
}

func (w *laterWorld) request(guest core.ID, inDays core.Date) core.ID {
	from := core.DateOf(w.c.Time) + inDays
	return w.do(w.lead, bookings.RequestBooking{Room: w.room, Arrivals: []core.ID{guest}, Dates: core.Range{From: from, To: from + 14}})
}

// shown is what the second computer shows of the booking, the pickup and her own details.
func (w *laterWorld) shown() string {
	ctx := w.t.Context()
	b, contact := storetest.Must(w.next.BookingDetail(ctx, w.booking)), storetest.Must(w.next.Contact(ctx, storetest.PersonAt(w.t, w.next)))
	said := []string{b.Guest, b.Address, b.DoorNotes, contact.Phone, storetest.Must(w.next.Pairings(ctx, volunteers.PairingFilter{}))[0].Guest}
	for _, l := range storetest.Must(w.next.Thread(ctx, w.booking)) {
		said = append(said, l.Text)
	}
	return strings.Join(said, "|") + fmt.Sprint(" ", b.AwaitsGuest, b.AwaitsAddress, contact.Waiting)
}

func (w *laterWorld) hasTask(kind core.TaskKind) bool {
	return slices.ContainsFunc(storetest.Must(w.next.Today(w.t.Context())).Tasks, func(t command.Task) bool { return t.Kind == kind })
}

func (w *laterWorld) passes(s *sqlite.Store) (all []*core.KeysPassed) {
	expect.NoError(w.t, s.WithView(w.t.Context(), func(v command.View) error {
		statements, err := v.Statements(core.KeysPassed{}.Kind())
		for _, s := range statements {
			all = append(all, s.Fact.(*core.KeysPassed))
		}
		return err
	}))
	return all
}

const everythingArrived = "Adaeze Nwosu|1 Mill Lane, Guildford|The blue door.|07700 900123|Adaeze Nwosu|She has 2 cases.|That is fine. false false false"

func TestALaterComputerSaysWhatItWaitsForUntilALeadConnects(t *testing.T) {
	for _, lost := range []bool{false, true} {
		w := newLaterWorld(t)
		if lost {
			w.do(w.registrar, members.RevokeDevice{Device: w.first.Device(), Reason: core.ReasonLost})
			storetest.Exchange(t, w.registrar, w.next)
		}
		waiting := w.shown()
		expect.Equal(t, strings.Count(waiting, command.WaitingName), 2, waiting)
		expect.Equal(t, strings.HasSuffix(waiting, "true true true"), true, waiting)
		expect.Equal(t, storetest.Must(w.next.RoomDetail(t.Context(), w.room)).Waiting, command.WaitingForHome)
		expect.Equal(t, w.hasTask("await_guest_details") && w.hasTask(command.TaskTypeAddress), true)

		storetest.Exchange(t, w.lead, w.next)
		expect.Equal(t, w.shown(), everythingArrived)
		expect.Equal(t, w.hasTask("await_guest_details") || w.hasTask(command.TaskTypeAddress), false)
		expect.Len(t, w.passes(w.next), 1)
	}
}

func TestALaterComputerAnswersARequest(t *testing.T) {
	w := newLaterWorld(t)
	storetest.Exchange(t, w.lead, w.next)
	booking := w.request(storetest.AddArrival(t, w.lead, w.c, "RA2"), 70)
	storetest.Exchange(t, w.lead, w.next)
	w.do(w.next, bookings.AcceptBooking{Booking: booking})
	w.do(w.next, bookings.WriteLetter{About: booking, Text: "See you then."})
	d := storetest.Must(w.next.BookingDetail(t.Context(), booking))
	expect.Equal(t, d.Guest, "Adaeze Nwosu")
	expect.Len(t, storetest.Must(w.next.Thread(t.Context(), booking)), 1)
	expect.Equal(t, strings.HasPrefix(d.Turn.Sentence(core.InstantOf(w.c.Time)), "Waiting for your other computer"), true)
	expect.Equal(t, storetest.Must(w.next.Today(t.Context())).Tasks[0].Kind, command.TaskAwaitKeeper)

	w.do(w.next, rooms.HandKeeper{Room: w.room, To: w.next.Device()})
	storetest.Exchange(t, w.lead, w.next)
	w.do(w.lead, bookings.ConfirmBooking{Booking: booking})
	d = storetest.Must(w.lead.BookingDetail(t.Context(), booking))
	expect.Equal(t, d.Address+"|"+d.DoorNotes, "1 Mill Lane, Guildford|The blue door.")
	expect.Len(t, w.passes(w.lead), 1) // what is new is sealed to the computer itself
}

func TestKeysArePassedOnceAndForLateMessages(t *testing.T) {
	w := newLaterWorld(t)
	storetest.Exchange(t, w.lead, w.next)
	w.do(w.first, bookings.WriteLetter{About: w.booking, Text: "Written offline."})
	storetest.Carry(t, w.first, w.lead)
	storetest.Exchange(t, w.lead, w.next)
	expect.Equal(t, w.shown(), strings.Replace(everythingArrived, "fine.", "fine.|Written offline.", 1))
	expect.Len(t, w.passes(w.lead), 2)
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	expect.Len(t, w.passes(w.lead), 2)
}

func TestALaterComputerGetsNothingThatWasNotHers(t *testing.T) {
	t.Run("an erased guest", func(t *testing.T) {
		w := newLaterWorld(t)
		storetest.Exchange(t, w.lead, w.next)
		w.do(w.lead, amend.EraseSubject{Subject: w.guest})
		storetest.Exchange(t, w.lead, w.next)
		shown := w.shown()
		expect.Equal(t, strings.Contains(shown, "Adaeze") || strings.Contains(shown, "cases") || strings.Contains(shown, "waiting"), false, shown)
	})
	t.Run("a member without roles", func(t *testing.T) {
		w := newLaterWorld(t)
		w.do(w.registrar, members.ChangeRoles{Person: storetest.PersonAt(t, w.next), Org: "RA2"})
		storetest.Exchange(t, w.registrar, w.lead)
		expect.Len(t, w.passes(w.lead), 0)
	})
	t.Run("the guest's own record", func(t *testing.T) {
		w := newLaterWorld(t)
		storetest.Exchange(t, w.lead, w.next)
		expect.NoError(t, w.next.WithView(t.Context(), func(v command.View) error {
			expect.Equal(t, len(storetest.Must(storetest.Must(v.Arrival(w.guest)).Opened(v.Opened))), 0)
			return nil
		}))
	})
	t.Run("an address that has changed since", func(t *testing.T) {
		w := newLaterWorld(t)
		w.do(w.lead, bookings.WithdrawBooking{Booking: w.booking})
		storetest.Carry(t, w.lead, w.first)
		w.do(w.first, rooms.ChangeHome{Home: storetest.Must(w.first.Homes(t.Context()))[0].Home, LodgerLimit: 2, Address: "9 New Road"})
		storetest.Carry(t, w.first, w.lead)
		storetest.Exchange(t, w.lead, w.next)
		home := storetest.Must(w.next.Homes(t.Context()))[0]
		expect.Equal(t, fmt.Sprint(home.Address, home.Waiting), "true")
	})
}

func TestALaterComputerGetsTheLeadsNumber(t *testing.T) {
	w := newLaterWorld(t)
	w.do(w.lead, amend.SetContact{Phone: new("07700 900111")}) // before the lead has heard of the second computer
	storetest.Exchange(t, w.lead, w.next)
	expect.Equal(t, storetest.Must(w.next.Plan(t.Context(), w.booking)).LeadPhone.Text, "07700 900111")
}

func TestAHostAndTheLeadSeeTheSameNumber(t *testing.T) {
	w := newLaterWorld(t)
	facts := storetest.Must(w.first.RoomDetail(t.Context(), w.room)).Facts
	w.do(w.first, rooms.ChangeRoom{Room: w.room, Facts: facts, Contact: rooms.RoomContact{Phone: "01632 960777"}.Changed(rooms.RoomContact{})})
	later := w.request(storetest.AddArrival(t, w.lead, w.c, "RA2"), 70)
	storetest.Exchange(t, w.lead, w.first)
	w.do(w.first, bookings.AcceptBooking{Booking: later})
	w.do(w.first, amend.SetContact{Phone: new("07700 900456")})
	storetest.Exchange(t, w.lead, w.first)
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	w.do(w.lead, bookings.ConfirmBooking{Booking: later})
	storetest.Carry(t, w.lead, w.first)
	storetest.Exchange(t, w.lead, w.next)
	for _, s := range []*sqlite.Store{w.lead, w.first, w.next} {
		expect.Equal(t, storetest.Must(s.BookingDetail(t.Context(), w.booking)).Phone, "01632 960777") // the room has its own number
		expect.Equal(t, storetest.Must(s.BookingDetail(t.Context(), later)).Phone, "01632 960777")
	}
}

func TestAPackFallsBackOnTheLeadsOwnNumber(t *testing.T) {
	w := newLaterWorld(t)
	w.do(w.lead, amend.SetContact{Phone: new("07700 900111")})
	p := storetest.Must(pack.Read(t.Context(), w.lead, w.guest, w.c.Time))
	expect.Equal(t, slices.ContainsFunc(p.Missing(), func(x pack.Missing) bool { return x.Code == "phone" }), false)
	expect.Contains(t, fmt.Sprint(p.Document()), "Tom Price: 07700 900111")
	expect.Equal(t, p.SavedPhone(), "07700 900111")
	p.Phone = "01632 960001"
	expect.Equal(t, strings.Contains(fmt.Sprint(p.Document()), "07700 900111"), false)
}
