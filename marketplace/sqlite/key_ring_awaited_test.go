package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// awayWorld is a host who is also a driver, and a registrar. The coordinator's computer is off.
type awayWorld struct {
	laterWorld
	coordinator *sqlite.Store
	offer       core.ID
}

func newAwayWorld(t *testing.T) *awayWorld {
	founder, c := storetest.Found(t, func(f *sqlite.Founding) { f.Roles = core.RoleCoordinator | core.RoleRegistrar })
	w := &awayWorld{laterWorld: laterWorld{t: t, c: c}, coordinator: founder}
	w.first = storetest.Invite(t, founder, c, t.TempDir(), "Hana Holt", "RA2", core.RoleHost|core.RoleVolunteer)
	w.registrar = storetest.Invite(t, founder, c, t.TempDir(), "Reg Shaw", "RA2", core.RoleRegistrar)
	storetest.ExchangeAll(t, founder, w.first, w.registrar)
	w.room = storetest.AddRoom(t, w.first, c, 0)
	w.offer = w.do(w.first, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 2, Airports: []string{"LHR"}}})
	return w
}

// joins invites someone, who then connects only to the host.
func (w *awayWorld) joins(by *sqlite.Store, who members.InvitePerson) *sqlite.Store {
	invitation := storetest.Must(by.Invite(w.t.Context(), who))
	storetest.Carry(w.t, by, w.first)
	s := joinWith(w.t, w.c, invitation)
	storetest.Exchange(w.t, w.first, s)
	return s
}

// book leaves the host's acceptance and messages on her own computer.
func (w *awayWorld) book(org string) {
	guest := storetest.AddArrival(w.t, w.lead, w.c, org)
	w.booking, w.pickup = w.request(guest, 35), w.do(w.lead, volunteers.AskVolunteer{Offer: w.offer, Arrival: guest})
	storetest.Exchange(w.t, w.first, w.lead)
	w.do(w.first, bookings.AcceptBooking{Booking: w.booking})
	w.do(w.first, bookings.WriteLetter{About: w.booking, Text: "Does she eat fish?"})
	w.do(w.first, bookings.WriteLetter{About: w.pickup, Text: "Which terminal?"})
}

func (w *awayWorld) messages(s *sqlite.Store) int {
	return len(storetest.Must(s.Thread(w.t.Context(), w.booking))) + len(storetest.Must(s.Thread(w.t.Context(), w.pickup)))
}

func (w *awayWorld) readsEverything(s *sqlite.Store) {
	w.t.Helper()
	d := storetest.Must(s.BookingDetail(w.t.Context(), w.booking))
	expect.Equal(w.t, []any{w.messages(s), d.Address, d.UnreadableAddress + d.UnreadableMessages}, []any{2, "1 Mill Lane, Guildford", ""})
}

func newLeadAt(org, name string) members.InvitePerson {
	return members.InvitePerson{Name: name, Org: org, Roles: core.RoleLead}
}

func TestANewLeadReadsTheHostWithoutTheCoordinator(t *testing.T) {
	for name, become := range map[string]func(w *awayWorld, org string) *sqlite.Store{
		"invited by the coordinator": func(w *awayWorld, org string) *sqlite.Store { return w.joins(w.coordinator, newLeadAt(org, "Lea")) },
		"invited by a registrar":     func(w *awayWorld, org string) *sqlite.Store { return w.joins(w.registrar, newLeadAt(org, "Lea")) },
		"on a new computer": func(w *awayWorld, org string) *sqlite.Store {
			old := w.joins(w.coordinator, newLeadAt(org, "Lea"))
			storetest.Exchange(w.t, w.coordinator, old)
			return w.joins(w.coordinator, members.InvitePerson{Person: storetest.PersonAt(w.t, old)})
		},
		"a second lead, given the role later": func(w *awayWorld, org string) *sqlite.Store {
			storetest.Exchange(w.t, w.coordinator, w.joins(w.coordinator, newLeadAt(org, "Tom")))
			s := w.joins(w.coordinator, members.InvitePerson{Name: "Lea", Org: org, Roles: core.RoleHost})
			storetest.Exchange(w.t, w.registrar, s)
			w.do(w.registrar, members.ChangeRoles{Person: storetest.PersonAt(w.t, s), Org: org, Roles: core.RoleLead})
			storetest.Exchange(w.t, w.registrar, s)
			return s
		},
	} {
		for org, other := range map[string]string{"RA2": "RXX", "RXX": "RA2"} {
			t.Run(name+" at "+org, func(t *testing.T) {
				w := newAwayWorld(t)
				stranger := w.joins(w.coordinator, newLeadAt(other, "Nia"))
				w.lead = become(w, org)
				w.book(org)
				storetest.Exchange(t, w.first, w.lead)
				w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
				w.readsEverything(w.lead)

				storetest.ExchangeAll(t, w.coordinator, w.lead, w.registrar, stranger)
				expect.Equal(t, w.messages(stranger)+w.messages(w.registrar), 0)
				w.do(w.coordinator, members.ChangeRoles{Person: storetest.PersonAt(t, w.lead), Org: other, Roles: core.RoleLead})
				storetest.Exchange(t, w.coordinator, w.lead)
				expect.Equal(t, w.messages(w.lead), 0)
				expect.Equal(t, storetest.Must(w.lead.BookingDetail(t.Context(), w.booking)).Address, "")
			})
		}
	}
}

func TestALeadIsToldWhoMustOpenSettleForEarlierDetails(t *testing.T) {
	w := newAwayWorld(t)
	w.lead = w.joins(w.coordinator, newLeadAt("RXX", "Tom"))
	w.book("RXX")
	storetest.Exchange(t, w.first, w.lead)
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	storetest.Exchange(t, w.first, w.lead)
	second := w.joins(w.registrar, newLeadAt("RXX", "Lea"))

	const ask = "Ask Maya Okafor to open Settle"
	d := storetest.Must(second.BookingDetail(t.Context(), w.booking))
	expect.Contains(t, d.UnreadableMessages, "cannot read 1 message. "+ask)
	expect.Contains(t, d.UnreadableAddress, ask)
	w.next = second
	expect.Equal(t, w.hasTask("await_access"), true)

	storetest.Exchange(t, w.coordinator, second)
	w.readsEverything(second)
	expect.Equal(t, w.hasTask("await_access"), false)
}

func TestDetailsThatHaveNotArrivedAreNotShownAsUnsent(t *testing.T) {
	w, ctx := newAwayWorld(t), t.Context()
	w.lead = w.joins(w.coordinator, newLeadAt("RA2", "Tom"))
	w.book("RA2")
	host := oplog.DeviceID(w.first.Device())
	unsent := oplog.Range{Device: host, From: storetest.Must(w.lead.Vector(ctx))[host] + 1, To: storetest.Must(w.first.Vector(ctx))[host]}
	expect.NoError(t, w.first.Runs(ctx, unsent, func(run *oplog.Run) error {
		for i := range run.Records {
			if r := &run.Records[i]; r.State == oplog.Present {
				r.State, r.Private = oplog.Owed, nil
			}
		}
		_, err := w.lead.Append(ctx, run)
		return err
	}))
	w.do(w.lead, bookings.ConfirmBooking{Booking: w.booking})
	d := storetest.Must(w.lead.BookingDetail(ctx, w.booking))
	expect.Contains(t, d.UnreadableMessages, "1 message has not reached this computer")
	expect.Contains(t, d.UnreadableAddress, "have not reached this computer")
	w.c.SetDay(d.Dates.From - 1)
	home := fmt.Sprint(storetest.Must(w.lead.Today(ctx)).Tasks)
	expect.Contains(t, home, d.UnreadableAddress)
	expect.Contains(t, home, d.UnreadableMessages)
}
