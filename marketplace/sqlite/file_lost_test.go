package sqlite_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/speakup"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// joinAfterLoss deletes a computer's data file, and joins again in its folder.
func joinAfterLoss(t *testing.T, old, registrar *sqlite.Store, c *storetest.Clock) *sqlite.Store {
	i := storetest.Must(registrar.Invite(t.Context(), members.InvitePerson{Person: storetest.PersonAt(t, old)}))
	expect.NoError(t, old.Close())
	expect.NoError(t, os.Remove(filepath.Join(old.Dir(), "settle.db")))
	s := storetest.Must(sqlite.Join(t.Context(), old.Dir(), i, sqlite.Options{Now: c.Now}))
	t.Cleanup(storetest.Closing(t, s))
	storetest.Exchange(t, registrar, s)
	expect.NoError(t, s.CaughtUp(t.Context()))
	storetest.Exchange(t, registrar, s)
	return s
}

// The registrar holds none of their keys.
func TestAHostAndTheOnlyLeadCarryOnAfterLosingTheirFiles(t *testing.T) {
	w, ctx := newLaterWorld(t), t.Context()
	w.next = w.first
	before, guest := w.shown(), storetest.Must(w.lead.BookingDetail(ctx, w.booking)).Guest
	w.next = joinAfterLoss(t, w.first, w.registrar, w.c)
	expect.Equal(t, w.shown(), before)
	w.lead = joinAfterLoss(t, w.lead, w.registrar, w.c)
	expect.Equal(t, storetest.Must(w.lead.BookingDetail(ctx, w.booking)).Guest, guest)
	expect.Len(t, storetest.Must(w.lead.Thread(ctx, w.booking)), 2)
	offer := storetest.Must(w.next.Pairings(ctx, volunteers.PairingFilter{}))[0].Offer
	expect.NoError(t, w.lead.WithView(ctx, func(v command.View) error {
		room := storetest.Must(v.Room(w.room))
		expect.Equal(t, room.Keeper, w.next.Device())
		expect.Equal(t, room.Free(room.Bookings[0].Facts.Dates), false)
		expect.Equal(t, storetest.Must(v.Offer(offer)).Keeper, w.next.Device())
		return nil
	}))
}

func TestAGuardianReadsConcernsAfterLosingTheirFile(t *testing.T) {
	w := newSpeakUpTrust(t)
	w.raise()
	w.share(w.ward, w.guardian)
	w.guardian = joinAfterLoss(t, w.guardian, w.coordinator, w.clock)
	inbox := speakup.ForGuardian(w.guardian)
	expect.NoError(t, inbox.Reply(t.Context(), w.onlyConcern(inbox).ID, replyText))
}

// A lead seals directly to a host's computer that lacks the host's ring.
func TestANewKeyOpensWhatWasSealedToTheFormerOne(t *testing.T) {
	w, ctx := newLaterWorld(t), t.Context()
	storetest.Exchange(t, w.lead, w.next)
	booking := w.request(storetest.AddArrival(t, w.lead, w.c, "RA2"), 70)
	storetest.Exchange(t, w.lead, w.next)
	before := storetest.Must(w.next.BookingDetail(ctx, booking))
	expect.Equal(t, before.AwaitsGuest, false)
	expect.NoError(t, w.next.Renew(ctx))
	expect.Equal(t, storetest.Must(w.next.BookingDetail(ctx, booking)).Guest, before.Guest)
}
