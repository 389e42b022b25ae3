package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/profile"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// histories returns all that someone reads in the History of the guest, her booking and some members.
func (h *placement) histories(s *sqlite.Store, members ...*sqlite.Store) string {
	ctx := h.t.Context()
	lines, err := history.OfGuest(ctx, s, storetest.Must(assets.Builtin()), h.guest)
	if core.CodeOf(err) != core.NotAllowed {
		expect.NoError(h.t, err)
	}
	lines = append(lines, storetest.Must(history.OfBooking(ctx, s, h.booking))...)
	for _, member := range members {
		lines = append(lines, storetest.Must(history.OfMember(ctx, s, storetest.PersonAt(h.t, member)))...)
	}
	var text strings.Builder
	for _, l := range lines {
		fmt.Fprintln(&text, l.Who, l.What, l.About)
	}
	return text.String()
}

func TestHistoryShowsEachLineOnlyToThoseWhoMayKnow(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		h := newPlacement(t, roles)
		stranger := h.join("Sam Stranger", "RXX", core.RoleHost|core.RoleRegistrar)
		storetest.Do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Flight = "BA100" }})
		storetest.Do(t, h.coordinator, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Phone = "07700 900201" }}) // offline
		storetest.Do(t, h.lead, payment.Set{Booking: h.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}, Deposit: 5000})
		storetest.Do(t, h.host, amend.SetContact{Phone: new("07700 900301")})
		storetest.Do(t, h.lead, diary.Add{About: h.guest, Text: "Has a saxophone"})
		storetest.Do(t, h.lead, diary.Add{About: storetest.PersonAt(t, h.host), Text: "Phoned twice"})
		h.share()
		storetest.Exchange(t, h.coordinator, stranger)

		leads := "coordinator lead"
		if roles.Has(core.RoleLead) {
			leads += " host"
		}
		for name, s := range map[string]*sqlite.Store{"coordinator": h.coordinator, "lead": h.lead, "other": h.other, "host": h.host, "stranger": stranger} {
			said := h.histories(s, h.host)
			for line, readers := range map[string]string{
				"Lea Lead recorded that the guest pays the host": "coordinator lead other host",
				"Lea Lead set the deposit to £50.00":             "coordinator lead other host",
				"Lea Lead added this record":                     leads + " other",
				"Hana Host added the room":                       leads + " other",
				"Lea Lead set the flight to BA100":               leads,
				"changed the phone number":                       leads,
				"Hana Host saved a phone number":                 leads,
				"Ada Guest":                                      leads,
				"invited a new member":                           "coordinator",
				"Lea Lead wrote a note: “Has a saxophone”":       "coordinator lead",
				"Phoned twice":                                   "coordinator lead",
				"removed the":                                    "",
				"07700":                                          "",
			} {
				expect.Equal(t, strings.Contains(said, line), strings.Contains(readers, name), roles, name, line, said)
			}
		}
		_, err := profile.Read(t.Context(), stranger, storetest.PersonAt(t, h.host))
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	}
}

func TestHistoryTellsSomeoneKeptAwayNothingNew(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost|core.RoleLead), t.Context()
	room, day := storetest.AddRoomAt(t, h.coordinator, h.c, 1, "9 Other Street"), core.DateOf(h.c.Time)
	h.share()
	request := func(from core.Date) core.ID {
		c := bookings.RequestBooking{Room: room, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: from, To: from + 14}}
		return storetest.Do(t, h.lead, storetest.DespiteStop(c)).Began[0]
	}
	known := request(day + 26)
	h.share()
	seen := func() string {
		next, own := storetest.Must(profile.Read(ctx, h.host, storetest.PersonAt(t, h.coordinator))), storetest.Must(profile.Read(ctx, h.host, storetest.PersonAt(t, h.host)))
		found := storetest.Must(h.host.Arrivals(ctx, guests.ArrivalFilter{Text: "07700 900777"}))
		return fmt.Sprint(h.histories(h.host, h.host, h.coordinator), next.Guests, own.Stopped, own.Rooms, len(found), storetest.Must(h.host.WhoPays(ctx, known)).Deposit)
	}
	before := seen()
	storetest.Do(t, h.lead, safety.StopPlacements{Subject: storetest.PersonAt(t, h.host)})
	h.feelsUnsafe()
	storetest.Do(t, h.lead, payment.Set{Booking: known, Terms: core.PaymentTerms{Payer: core.PayerTrust}, Deposit: 5000})
	h.share()
	expect.Equal(t, seen(), before, "after only a change of payer")

	storetest.Do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Flight, p.Phone = "BA200", "07700 900777" }})
	storetest.Do(t, h.lead, bookings.WithdrawBooking{Booking: known})
	request(day + 45)
	h.share()
	expect.Equal(t, seen(), before)

	said := h.histories(h.lead, h.host)
	expect.Contains(t, said, "set the flight to BA200")
	expect.Contains(t, said, "set the deposit to £50.00")
	expect.Lacks(t, said, "safe")
	expect.Equal(t, storetest.Must(profile.Read(ctx, h.lead, storetest.PersonAt(t, h.host))).Stopped, true)
}

func TestSearchFindsOnlyPresentDetailsThatTheUserCanRead(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost), t.Context()
	pastoral := h.join("Pat Pastoral", "RXX", core.RoleVolunteer)
	h.share()
	storetest.Do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Phone, p.Email = "07700 900201", "ag@example.org" }})
	storetest.Do(t, h.lead, arrivals.NameTeam{Arrival: h.guest, Role: core.TeamPastoral, Person: storetest.PersonAt(t, pastoral)})
	storetest.Do(t, h.host, amend.SetContact{Phone: new("07700 900300")})
	storetest.Do(t, h.host, amend.SetContact{Phone: new("07700 900301")})
	h.share()
	storetest.Exchange(t, h.coordinator, pastoral)
	for s, want := range map[*sqlite.Store]int{h.coordinator: 1, h.lead: 1, pastoral: 1, h.other: 0, h.host: 0} {
		for _, text := range []string{"Ada", "+44 (0)7700-900201", "AG@example.org"} {
			expect.Len(t, storetest.Must(s.Arrivals(ctx, guests.ArrivalFilter{Text: text})), want, text)
		}
	}
	for s, want := range map[*sqlite.Store]int{h.coordinator: 1, h.lead: 1, h.other: 0} {
		expect.Equal(t, len(storetest.Must(profile.FindMembers(ctx, s, "+447700900301"))), want)
		expect.Equal(t, len(storetest.Must(profile.FindMembers(ctx, s, "07700 900300"))), 0, "a replaced number")
	}
}
