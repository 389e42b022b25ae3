package sqlite_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func renameGuest(k *storetest.KeptAway, family string) {
	k.Do(k.Lead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Family = family }})
}

// namesOf returns every name that a computer still has for a member.
func namesOf(k *storetest.KeptAway, s *sqlite.Store, person core.ID) string {
	rows := storetest.Must(s.Members(k.T.Context()))
	row := rows[slices.IndexFunc(rows, func(r query.MemberRow) bool { return r.Person.ID == person })]
	return strings.Join(append(row.FormerNames, row.Name), ", ")
}

func TestCorrectedGuestNameReachesHerHost(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	for _, family := range []string{"Cruz", "Guest", "Santos"} {
		renameGuest(k, family)
		for _, s := range []*sqlite.Store{k.Lead, k.Hana} {
			d, want := storetest.Must(s.BookingDetail(t.Context(), k.WithHana)), "Ada "+family
			expect.Equal(t, []string{d.Guest, d.Names[0], storetest.Must(s.Plan(t.Context(), k.WithHana)).Guests[0].Name}, []string{want, want, want})
			expect.Len(t, storetest.Must(s.Bookings(t.Context(), bookings.BookingFilter{Text: family})), 1)
		}
	}
}

func TestCorrectedGuestNameIsKeptFromAStoppedHost(t *testing.T) {
	for _, roles := range []core.Roles{core.RoleHost, core.RoleHost | core.RoleLead} {
		k := storetest.NewKeptAway(t, roles)
		k.BookWithHana()
		k.StopHana()
		renameGuest(k, "Santos")
		expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Names, []string{"Ada Guest"})
		expect.Equal(t, strings.Contains(k.Pages(k.Hana), "Santos"), false)
	}
}

func TestCorrectedMemberNamesAreAllErased(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	hana := k.Person(k.Hana)
	_, err := k.Lead.Do(t.Context(), members.RenameMember{Person: hana, Name: "Hana Other"})
	expect.Equal(t, core.CodeOf(err), core.NotAllowed, "she has her own computer")
	k.Do(k.Coordinator, members.RenameMember{Person: hana, Name: "Hana Hurst"})
	k.Do(k.Hana, members.RenameMember{Name: "Hannah Hurst"})
	expect.Equal(t, namesOf(k, k.Lead, hana), "Hana Host, Hana Hurst, Hannah Hurst")
	storetest.Must(k.Coordinator.Invite(t.Context(), members.InvitePerson{Person: hana}))

	storetest.Do(t, k.Coordinator, members.RenameMember{Person: hana, Name: "Hannah Offline"})
	k.Do(k.Hana, amend.ErasePerson{})
	for _, s := range append(k.Everyone, k.Coordinator) {
		expect.Equal(t, namesOf(k, s, hana), "")
	}
	_, err = k.Coordinator.Do(t.Context(), members.RenameMember{Person: hana, Name: "Hana Again"})
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestCorrectedNameDoesNotGetRoundAStop(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.StopHana()
	k.Do(k.Hana, members.RenameMember{Name: "Hannah Hurst"})
	k.Clock.Time = k.Clock.Time.AddDate(0, 0, 1)
	for i, name := range []string{"Hana Host", "Hannah Hurst"} {
		k.Do(k.Coordinator, imports.ImportPerson{Name: name, Org: "RXX", Roles: core.RoleHost})
		expect.Len(t, storetest.Must(safety.ReadAll(t.Context(), k.Lead, safety.Stops)), i+2)
	}
}

func TestCorrectedGuestNameReachesABookingThatNeverBegan(t *testing.T) {
	for name, end := range map[string]func(*storetest.KeptAway){
		"declined": func(k *storetest.KeptAway) {
			room := storetest.AddRoom(t, k.Hana, k.Clock, 0)
			k.Share()
			k.WithHana = k.Do(k.Lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{k.Guest}, Dates: k.Dates})
			k.Do(k.Hana, bookings.DeclineBooking{Booking: k.WithHana})
		},
		"cancelled": func(k *storetest.KeptAway) {
			k.BookWithHana()
			k.Do(k.Lead, bookings.CancelBooking{Booking: k.WithHana})
		},
		"ended early": func(k *storetest.KeptAway) {
			k.BookWithHana()
			k.Clock.SetDay(k.Dates.From + 3)
			k.Do(k.Lead, bookings.MarkArrived{Booking: k.WithHana, On: k.Dates.From})
			k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana})
		},
	} {
		k := storetest.NewKeptAway(t, core.RoleHost)
		end(k)
		k.Do(k.Lead, arrivals.EditPersonal{Arrival: k.Guest, Edit: func(p *core.Personal) { p.Family, p.Phone = "Cruz", storetest.ChangedPhone }})
		want := "Ada Cruz"
		if name == "ended early" { // an old host learns nothing new
			want = "Ada Guest"
		}
		expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Guest, want, name)
		expect.Equal(t, strings.Contains(k.Pages(k.Hana), storetest.ChangedPhone), false, name)
		k.StopHana()
		renameGuest(k, "Santos")
		expect.Equal(t, storetest.Must(k.Hana.BookingDetail(t.Context(), k.WithHana)).Guest, want, name)
	}
}

func TestCorrectedNameNeedsNoCallOnceItIsEmailed(t *testing.T) {
	p := newIntroducing(t)
	p.phone(p.Booking)
	p.Clock.Time = p.Clock.Time.Add(time.Minute)
	p.Do(p.Founder, arrivals.EditPersonal{Arrival: p.Guest, Edit: func(guest *core.Personal) { guest.Family = "Cruz" }})
	drafts := notice.Drafts(p.notices(p.Booking), core.InstantOf(p.Clock.Time))
	expect.Len(t, drafts, 1)
	expect.Contains(t, drafts[0].Body, "Zuri Cruz")
	p.Do(p.Founder, drafts[0].Sent)
	expect.Len(t, notice.CallSheet(p.notices(p.Booking)), 0)
}

func TestADriverGetsDetailsThatAreEnteredAgainAfterAnErasure(t *testing.T) {
	w := newLaterWorld(t)
	w.do(w.first, volunteers.AnswerPairing{Pairing: w.pickup, Accept: true})
	passenger := func() coming.Guest {
		storetest.Exchange(t, w.first, w.lead)
		return storetest.Must(w.first.Plan(t.Context(), w.pickup)).Guests[0]
	}
	facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: passenger().Lands, Airport: "LHR", Nights: 28}
	w.do(w.lead, amend.EraseSubject{Subject: w.guest})
	erased := passenger().Phone
	w.do(w.lead, arrivals.ChangeArrival{Arrival: w.guest, Facts: facts, Personal: &core.Personal{Given: "Ada", Family: "Cruz", Phone: "07700 900321"}})
	again := passenger()
	expect.Equal(t, []coming.Detail{erased, again.Phone}, []coming.Detail{{}, {Text: "07700 900321"}})
	expect.Equal(t, again.Name, "Ada Cruz")
}
