package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// rawFacts is a command that prints the facts of a subject as they are on disk.
type rawFacts struct {
	subject core.ID
	into    *strings.Builder
}

func (c rawFacts) Decide(v command.View) ([]core.Draft, error) {
	entries, err := v.(command.PastView).History(c.subject)
	for _, e := range entries {
		fmt.Fprintf(c.into, "%+v\n", e.Fact)
	}
	return nil, err
}

func (h *placement) onDisk(subject core.ID) string {
	var text strings.Builder
	storetest.Do(h.t, h.other, rawFacts{subject, &text})
	return text.String()
}

func (h *placement) whyEnded(s *sqlite.Store) core.Reason {
	return storetest.Must(s.BookingDetail(h.t.Context(), h.booking)).Fold.Reason
}

func TestOnlyTheTwoSidesReadAPrivateReason(t *testing.T) {
	for _, c := range []struct {
		why, plain core.Reason
		words      string
		older      bool
	}{
		{core.ReasonHostUnwell, core.ReasonHostUnavailable, "unwell", false},
		{core.ReasonHostUnwell, core.ReasonHostUnavailable, "unwell", true},
		{core.ReasonPrice, core.ReasonOther, "the price", false},
		{core.ReasonNotSuitable, core.ReasonOther, "does not suit", true},
	} {
		t.Run(fmt.Sprint(c.why, " older ", c.older), func(t *testing.T) {
			h := newPlacement(t, core.RoleHost)
			if left := (bookings.MarkLeft{Booking: h.booking, Reason: c.why}); c.older {
				expect.NoError(t, h.lead.DoUnguarded(t.Context(), left))
			} else {
				storetest.Do(t, h.lead, left)
			}
			h.share()
			expect.Equal(t, strings.Count(h.onDisk(h.room), "Reason:"+c.why.String()), map[bool]int{true: 1}[c.older])
			for _, s := range []*sqlite.Store{h.lead, h.host, h.coordinator} {
				expect.Equal(t, h.whyEnded(s), c.why)
				expect.Contains(t, h.pages(s), c.words)
			}
			expect.Equal(t, h.whyEnded(h.other), c.plain)
			expect.Lacks(t, h.pages(h.other), c.words)
			hits := storetest.Must(h.other.FindRooms(t.Context(), bookings.RoomSearch{}))
			expect.Equal(t, hits[0].HostAway, c.plain == core.ReasonHostUnavailable, "another trust avoids the host")
		})
	}
}

func TestErasingEitherPersonErasesAPrivateReason(t *testing.T) {
	for name, erase := range map[string]func(*placement){
		"the host":  func(h *placement) { storetest.Do(h.t, h.coordinator, amend.ErasePerson{Person: person(h.t, h.host)}) },
		"the guest": func(h *placement) { storetest.Do(h.t, h.lead, amend.EraseSubject{Subject: h.guest}) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newPlacement(t, core.RoleHost)
			storetest.Do(t, h.host, bookings.MarkLeft{Booking: h.booking, Reason: core.ReasonHostUnwell})
			h.share()
			expect.Equal(t, h.whyEnded(h.lead), core.ReasonHostUnwell)
			erase(h)
			h.share()
			h.share()
			expect.Equal(t, h.whyEnded(h.lead), core.ReasonHostUnavailable)
			expect.Equal(t, h.whyEnded(h.coordinator), core.ReasonHostUnavailable)
		})
	}
}

func TestPrivateReasonsOfRoomsMatchesArrivalsAndComputers(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost|core.RoleVolunteer), t.Context()
	offer := storetest.Do(t, h.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}).Began[0]
	h.share()
	pairing := storetest.Do(t, h.lead, volunteers.AskVolunteer{Offer: offer, Arrival: h.guest}).Began[0]
	h.share()
	storetest.Do(t, h.host, volunteers.AnswerPairing{Pairing: pairing, Reason: core.ReasonHostUnwell})
	storetest.Do(t, h.coordinator, rooms.SetListingState{Room: h.room, To: core.RoomSuspended, Reason: core.ReasonNotSuitable})
	storetest.Do(t, h.lead, bookings.MarkLeft{Booking: h.booking})
	h.share()
	storetest.Do(t, h.lead, arrivals.CloseArrival{Arrival: h.guest, Reason: core.ReasonPrice})
	gone := h.join("Gus Gone", "RXX", core.RoleHost)
	storetest.Do(t, h.coordinator, members.RevokeDevice{Device: gone.Device(), Reason: core.ReasonHostUnwell})
	h.share()
	expect.Equal(t, storetest.Must(h.lead.Pairings(ctx, volunteers.PairingFilter{Arrival: h.guest}))[0].Reason, core.ReasonHostUnwell)
	expect.Equal(t, storetest.Must(h.host.RoomDetail(ctx, h.room)).Reason, core.ReasonNotSuitable)
	expect.Equal(t, storetest.Must(h.other.RoomDetail(ctx, h.room)).Reason, core.ReasonOther)
	expect.NoError(t, h.lead.WithView(ctx, func(v command.View) error {
		expect.Equal(t, storetest.Must(v.Arrival(h.guest)).Reason, core.ReasonPrice)
		return nil
	}))
	for _, row := range storetest.Must(h.other.Pairings(ctx, volunteers.PairingFilter{Arrival: h.guest})) {
		expect.Equal(t, row.Reason, core.ReasonHostUnavailable)
	}
	var system core.ID
	expect.NoError(t, h.other.WithView(ctx, func(v command.View) error { system = v.System().ID; return nil }))
	disk := h.onDisk(offer) + h.onDisk(h.room) + h.onDisk(h.guest) + h.onDisk(system)
	expect.Contains(t, disk, "Reason:host_unavailable")
	for _, secret := range []string{"host_unwell", "not_suitable", "Reason:price"} {
		expect.Lacks(t, disk, secret)
	}

	storetest.Do(t, h.coordinator, amend.ErasePerson{Person: person(t, h.host)})
	h.share()
	expect.Equal(t, storetest.Must(h.lead.Pairings(ctx, volunteers.PairingFilter{Arrival: h.guest}))[0].Reason, core.ReasonHostUnavailable)
	expect.Equal(t, storetest.Must(h.lead.RoomDetail(ctx, h.room)).Reason, core.ReasonOther)
}

func TestADepartureThatIsRecordedAgainKeepsItsPrivateReasonSealed(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	storetest.Do(t, h.lead, bookings.MarkLeft{Booking: h.booking, Reason: core.ReasonPrice})
	h.share()
	left := storetest.Must(h.lead.BookingDetail(t.Context(), h.booking)).LeftOn
	storetest.Do(t, h.lead, bookings.MarkLeft{Booking: h.booking, On: left - 1})
	h.share()
	expect.Equal(t, storetest.Must(h.host.BookingDetail(t.Context(), h.booking)).LeftOn, left-1)
	expect.Equal(t, h.whyEnded(h.lead), core.ReasonPrice)
	expect.Lacks(t, h.onDisk(h.room), "Reason:"+core.ReasonPrice.String())
}
