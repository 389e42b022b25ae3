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
	"settle.example/settle/marketplace/members/profile"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// histories returns all that someone reads in the History of the guest, her booking and some members.
func (h *placement) histories(s *sqlite.Store, members ...*sqlite.Store) string {
	ctx := h.t.Context()
	lines, err := history.OfGuest(ctx, s, sure(assets.Builtin()), h.guest)
	if core.CodeOf(err) != core.NotAllowed {
		expect.NoError(h.t, err)
	}
	lines = append(lines, sure(history.OfBooking(ctx, s, h.booking))...)
	for _, member := range members {
		lines = append(lines, sure(history.OfMember(ctx, s, personAt(h.t, member)))...)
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
		do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Flight = "BA100" }})
		do(t, h.coordinator, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Phone = "07700 900201" }}) // offline
		do(t, h.lead, payment.Set{Booking: h.booking, Terms: core.PaymentTerms{Payer: core.PayerGuest}, Deposit: 5000})
		do(t, h.host, amend.SetContact{Phone: new("07700 900301")})
		do(t, h.lead, diary.Add{About: h.guest, Text: "Has a saxophone"})
		do(t, h.lead, diary.Add{About: personAt(t, h.host), Text: "Phoned twice"})
		h.share()
		even(t, h.coordinator, stranger)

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
		_, err := profile.Read(t.Context(), stranger, personAt(t, h.host))
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	}
}

func TestHistoryTellsSomeoneKeptAwayNothingNew(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost|core.RoleLead), t.Context()
	room, day := liveAt(t, h.coordinator, h.c, 1, "9 Other Street"), core.DateOf(h.c.now)
	h.share()
	request := func(from core.Date) core.ID {
		return do(t, h.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{h.guest}, Dates: core.Range{From: from, To: from + 14}}).Began[0]
	}
	known := request(day + 26)
	h.share()
	seen := func() string {
		next, own := sure(profile.Read(ctx, h.host, personAt(t, h.coordinator))), sure(profile.Read(ctx, h.host, personAt(t, h.host)))
		found := sure(h.host.Arrivals(ctx, guests.ArrivalFilter{Text: "07700 900777"}))
		return fmt.Sprint(h.histories(h.host, h.host, h.coordinator), next.Guests, own.Stopped, own.Rooms, len(found), sure(h.host.WhoPays(ctx, known)).Deposit)
	}
	before := seen()
	do(t, h.lead, safety.StopPlacements{Subject: personAt(t, h.host)})
	h.feelsUnsafe()
	do(t, h.lead, payment.Set{Booking: known, Terms: core.PaymentTerms{Payer: core.PayerTrust}, Deposit: 5000})
	h.share()
	expect.Equal(t, seen(), before, "after only a change of payer")

	do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Flight, p.Phone = "BA200", "07700 900777" }})
	do(t, h.lead, bookings.WithdrawBooking{Booking: known})
	request(day + 45)
	h.share()
	expect.Equal(t, seen(), before)

	said := h.histories(h.lead, h.host)
	expect.Contains(t, said, "set the flight to BA200")
	expect.Contains(t, said, "set the deposit to £50.00")
	expect.Lacks(t, said, "safe")
	expect.Equal(t, sure(profile.Read(ctx, h.lead, personAt(t, h.host))).Stopped, true)
}

func TestSearchFindsOnlyPresentDetailsThatTheUserCanRead(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost), t.Context()
	pastoral := h.join("Pat Pastoral", "RXX", core.RoleVolunteer)
	h.share()
	do(t, h.lead, arrivals.EditPersonal{Arrival: h.guest, Edit: func(p *core.Personal) { p.Phone, p.Email = "07700 900201", "ag@example.org" }})
	do(t, h.lead, arrivals.NameTeam{Arrival: h.guest, Role: core.TeamPastoral, Person: personAt(t, pastoral)})
	do(t, h.host, amend.SetContact{Phone: new("07700 900300")})
	do(t, h.host, amend.SetContact{Phone: new("07700 900301")})
	h.share()
	even(t, h.coordinator, pastoral)
	for s, want := range map[*sqlite.Store]int{h.coordinator: 1, h.lead: 1, pastoral: 1, h.other: 0, h.host: 0} {
		for _, text := range []string{"Ada", "+44 (0)7700-900201", "AG@example.org"} {
			expect.Len(t, sure(s.Arrivals(ctx, guests.ArrivalFilter{Text: text})), want, text)
		}
	}
	for s, want := range map[*sqlite.Store]int{h.coordinator: 1, h.lead: 1, h.other: 0} {
		expect.Equal(t, len(sure(profile.FindMembers(ctx, s, "+447700900301"))), want)
		expect.Equal(t, len(sure(profile.FindMembers(ctx, s, "07700 900300"))), 0, "a replaced number")
	}
}
