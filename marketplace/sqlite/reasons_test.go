package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// rawFacts is a command that prints the facts of a subject as they are on disk.
type rawFacts struct {
	subject m.ID
	into    *strings.Builder
}

func (c rawFacts) Decide(v m.View) ([]m.Draft, error) {
	entries, err := v.(m.PastView).History(c.subject)
	for _, e := range entries {
		fmt.Fprintf(c.into, "%+v\n", e.Fact)
	}
	return nil, err
}

func (h *placement) onDisk(subject m.ID) string {
	var text strings.Builder
	do(h.t, h.other, rawFacts{subject, &text})
	return text.String()
}

func (h *placement) whyEnded(s *sqlite.Store) m.Reason {
	return sure(s.BookingDetail(h.t.Context(), h.booking)).Fold.Reason
}

func TestOnlyTheTwoSidesReadAPrivateReason(t *testing.T) {
	for _, c := range []struct {
		why, plain m.Reason
		words      string
		older      bool
	}{
		{m.ReasonHostUnwell, m.ReasonHostUnavailable, "unwell", false},
		{m.ReasonHostUnwell, m.ReasonHostUnavailable, "unwell", true},
		{m.ReasonPrice, m.ReasonOther, "the price", false},
		{m.ReasonNotSuitable, m.ReasonOther, "does not suit", true},
	} {
		t.Run(fmt.Sprint(c.why, " older ", c.older), func(t *testing.T) {
			h := newPlacement(t, m.RoleHost)
			if left := (m.MarkLeft{Booking: h.booking, Reason: c.why}); c.older {
				expect.NoError(t, h.lead.DoUnguarded(t.Context(), left))
			} else {
				do(t, h.lead, left)
			}
			h.share()
			expect.Equal(t, strings.Count(h.onDisk(h.room), "Reason:"+c.why.String()), map[bool]int{true: 1}[c.older])
			for _, s := range []*sqlite.Store{h.lead, h.host, h.coordinator} {
				expect.Equal(t, h.whyEnded(s), c.why)
				expect.Contains(t, h.pages(s), c.words)
			}
			expect.Equal(t, h.whyEnded(h.other), c.plain)
			expect.Lacks(t, h.pages(h.other), c.words)
			hits := sure(h.other.FindRooms(t.Context(), m.RoomSearch{}))
			expect.Equal(t, hits[0].HostAway, c.plain == m.ReasonHostUnavailable, "another trust avoids the host")
		})
	}
}

func TestErasingEitherPersonErasesAPrivateReason(t *testing.T) {
	for name, erase := range map[string]func(*placement){
		"the host":  func(h *placement) { do(h.t, h.coordinator, m.ErasePerson{Person: person(h.t, h.host)}) },
		"the guest": func(h *placement) { do(h.t, h.lead, m.EraseSubject{Subject: h.guest}) },
	} {
		t.Run(name, func(t *testing.T) {
			h := newPlacement(t, m.RoleHost)
			do(t, h.host, m.MarkLeft{Booking: h.booking, Reason: m.ReasonHostUnwell})
			h.share()
			expect.Equal(t, h.whyEnded(h.lead), m.ReasonHostUnwell)
			erase(h)
			h.share()
			h.share()
			expect.Equal(t, h.whyEnded(h.lead), m.ReasonHostUnavailable)
			expect.Equal(t, h.whyEnded(h.coordinator), m.ReasonHostUnavailable)
		})
	}
}

func TestPrivateReasonsOfRoomsMatchesArrivalsAndComputers(t *testing.T) {
	h, ctx := newPlacement(t, m.RoleHost|m.RoleVolunteer), t.Context()
	offer := do(t, h.host, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}}).Began[0]
	h.share()
	pairing := do(t, h.lead, m.AskVolunteer{Offer: offer, Arrival: h.guest}).Began[0]
	h.share()
	do(t, h.host, m.AnswerPairing{Pairing: pairing, Reason: m.ReasonHostUnwell})
	do(t, h.coordinator, m.MoveRoom{Room: h.room, To: m.RoomSuspended, Reason: m.ReasonNotSuitable})
	do(t, h.lead, m.MarkLeft{Booking: h.booking})
	h.share()
	do(t, h.lead, m.CloseArrival{Arrival: h.guest, Reason: m.ReasonPrice})
	gone := h.join("Gus Gone", "RXX", m.RoleHost)
	do(t, h.coordinator, m.RevokeDevice{Device: gone.Device(), Reason: m.ReasonHostUnwell})
	h.share()
	expect.Equal(t, sure(h.lead.Pairings(ctx, m.PairingFilter{Arrival: h.guest}))[0].Reason, m.ReasonHostUnwell)
	expect.Equal(t, sure(h.host.RoomDetail(ctx, h.room)).Reason, m.ReasonNotSuitable)
	expect.Equal(t, sure(h.other.RoomDetail(ctx, h.room)).Reason, m.ReasonOther)
	expect.NoError(t, h.lead.WithView(ctx, func(v m.View) error {
		expect.Equal(t, sure(v.Arrival(h.guest)).Reason, m.ReasonPrice)
		return nil
	}))
	for _, row := range sure(h.other.Pairings(ctx, m.PairingFilter{Arrival: h.guest})) {
		expect.Equal(t, row.Reason, m.ReasonHostUnavailable)
	}
	var system m.ID
	expect.NoError(t, h.other.WithView(ctx, func(v m.View) error { system = v.System().ID; return nil }))
	disk := h.onDisk(offer) + h.onDisk(h.room) + h.onDisk(h.guest) + h.onDisk(system)
	expect.Contains(t, disk, "Reason:host_unavailable")
	for _, secret := range []string{"host_unwell", "not_suitable", "Reason:price"} {
		expect.Lacks(t, disk, secret)
	}

	do(t, h.coordinator, m.ErasePerson{Person: person(t, h.host)})
	h.share()
	expect.Equal(t, sure(h.lead.Pairings(ctx, m.PairingFilter{Arrival: h.guest}))[0].Reason, m.ReasonHostUnavailable)
	expect.Equal(t, sure(h.lead.RoomDetail(ctx, h.room)).Reason, m.ReasonOther)
}
