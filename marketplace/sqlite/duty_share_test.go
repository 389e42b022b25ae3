package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func ownerJoins(p *storetest.Plan, owner core.ID) *sqlite.Store {
	hers := (&stores{p.T, sqlite.Options{Now: p.Clock.Now}}).Join(p.Founder, members.InvitePerson{Person: owner}).(*sqlite.Store)
	storetest.Exchange(p.T, p.Founder, hers)
	storetest.Exchange(p.T, p.Lead, hers)
	return hers
}

func TestAListedHostGetsHerConfirmedGuestByJoining(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	importSignUps(p, signUpForm)
	room := roomAt(p, "4 Invented")
	moveGuestTo(p, room.ID)
	hers := ownerJoins(p, room.Owner)
	b := p.Stay(hers)
	p.Equal(b.Guest+"|"+b.Address, "Adaeze Nwosu|"+room.Address)
	p.Equal(b.AwaitsGuest, false)
	storetest.Do(t, hers, rooms.ClaimRoom{Room: room.ID})
}

func TestAStoppedHostWhoJoinsIsNotGivenHerGuest(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	importSignUps(p, signUpForm)
	room := roomAt(p, "4 Invented")
	moveGuestTo(p, room.ID)
	registrar := storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Reg Ward", "RA2", core.RoleRegistrar)
	p.Do(p.Lead, safety.StopPlacements{Subject: room.Owner})

	p.Clock.SetDay(core.DateOf(p.Clock.Now()) + 1)
	storetest.Exchange(t, p.Founder, registrar) // who cannot read stops
	hers := (&stores{t, sqlite.Options{Now: p.Clock.Now}}).Join(registrar, members.InvitePerson{Person: room.Owner}).(*sqlite.Store)
	for _, other := range []*sqlite.Store{registrar, p.Founder, p.Lead} {
		storetest.Exchange(t, other, hers)
	}
	expect.Lacks(t, textIn(storetest.Must(hers.Bookings(t.Context(), bookings.BookingFilter{}))), "Adaeze")
}

func TestAHostsNewAddressReachesTheGuestOfARoomThatLeadsManage(t *testing.T) {
	t.Parallel()
	p := storetest.NewPlan(t)
	importSignUps(p, signUpForm)
	room := roomAt(p, "4 Invented")
	p.Clock.SetDay(core.DateOf(p.Clock.Now()) + 1)
	p.Do(p.Founder, rooms.NameOwner{Room: room.ID, Person: p.Person(p.Host)})
	moveGuestTo(p, room.ID)
	correct := func(address string) {
		p.Clock.SetDay(core.DateOf(p.Clock.Now()) + 1)
		p.Do(p.Host, rooms.SayIfMoved{Command: rooms.ChangeHome{Home: room.Facts.Home, LodgerLimit: 2, Address: address}})
		p.Equal(p.Stay(p.Lead).Address, address)
	}
	correct("14 Invented Road, GU2 7XX")
	p.Do(p.Host, rooms.ClaimRoom{Room: room.ID, Home: room.Facts.Home})
	correct("41 Invented Road, GU2 7XX")
	expect.Lacks(t, storetest.Must(p.Founder.RoomDetail(t.Context(), room.ID)).Address, "41")
}

func (h *placement) shareWith(more ...*sqlite.Store) {
	for range 2 {
		for _, s := range more {
			storetest.Exchange(h.t, h.coordinator, s)
		}
		h.share()
	}
}

func (h *placement) confides(field core.Field, text string) {
	storetest.Do(h.t, h.lead, arrivals.RecordAnswers{Arrival: h.guest, Texts: map[core.Field]string{field: text}})
}

func (h *placement) answer(s *sqlite.Store, field core.Field) string {
	return storetest.Must(s.Journey(h.t.Context(), h.guest)).Answers.Texts[field]
}

func TestWhoAppointsThemselvesGetsNoEarlierConfidences(t *testing.T) {
	asLead := func(h *placement, s *sqlite.Store) command.Command {
		return members.ChangeRoles{Person: person(h.t, s), Org: "RXX", Roles: core.RoleRegistrar | core.RoleLead}
	}
	asPastoral := func(h *placement, s *sqlite.Store) command.Command {
		return arrivals.NameTeam{Arrival: h.guest, Role: core.TeamPastoral, Person: person(h.t, s)}
	}
	for name, c := range map[string]struct {
		roles     core.Roles
		appoint   func(*placement, *sqlite.Store)
		automatic bool
	}{
		"names herself pastoral":   {core.RoleCoordinator, func(h *placement, s *sqlite.Store) { storetest.Do(h.t, s, asPastoral(h, s)) }, false},
		"makes himself a lead":     {core.RoleRegistrar, func(h *placement, s *sqlite.Store) { storetest.Do(h.t, s, asLead(h, s)) }, false},
		"moves himself to a trust": {core.RoleRegistrar | core.RoleLead, func(h *placement, s *sqlite.Store) { storetest.Do(h.t, s, asLead(h, s)) }, false},
		"names himself pastoral, then gives up the role": {core.RoleRegistrar, func(h *placement, s *sqlite.Store) {
			storetest.Do(h.t, s, asLead(h, s))
			storetest.Do(h.t, s, asPastoral(h, s))
			storetest.Do(h.t, s, members.ChangeRoles{Person: person(h.t, s), Org: "RTP", Roles: core.RoleRegistrar})
		}, false},
		"is made a lead by his second identity": {core.RoleRegistrar, func(h *placement, s *sqlite.Store) {
			second := storetest.Invite(h.t, s, h.c, h.t.TempDir(), "Sam Second", "RTP", core.RoleRegistrar)
			storetest.Exchange(h.t, s, second)
			storetest.Do(h.t, second, asLead(h, s))
			storetest.Exchange(h.t, s, second)
		}, false},
		"is made a lead by someone else": {core.RoleRegistrar, func(h *placement, s *sqlite.Store) { storetest.Do(h.t, h.coordinator, asLead(h, s)) }, true},
		"is named pastoral by the lead":  {core.RoleCoordinator, func(h *placement, s *sqlite.Store) { storetest.Do(h.t, h.lead, asPastoral(h, s)) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			h := newPlacement(t, core.RoleHost)
			s := h.join("Reg Access", "RTP", c.roles)
			h.confides(core.FieldWorries, "Owes money")
			h.shareWith(s)
			c.appoint(h, s)
			h.shareWith(s)
			next := h.join("Nia New", "RXX", core.RoleLead) // the copy for her must not reach him
			h.shareWith(next, s)
			expect.Equal(t, h.answer(next, core.FieldWorries), "Owes money")
			notShared := storetest.Must(h.lead.Journey(t.Context(), h.guest)).NotShared
			if !c.automatic {
				expect.Equal(t, h.answer(s, core.FieldWorries), "")
				expect.Equal(t, notShared, []core.TeamMember{{Named: true, Person: person(t, s), Name: "Reg Access"}})
				_, err := s.Do(t.Context(), arrivals.ShareConfidences{Arrival: h.guest, With: person(t, s)})
				expect.Equal(t, core.CodeOf(err), core.NotAllowed)
				storetest.Do(t, h.lead, arrivals.ShareConfidences{Arrival: h.guest, With: person(t, s)})
				h.shareWith(s)
			}
			expect.Equal(t, h.answer(s, core.FieldWorries), "Owes money")
			expect.Len(t, storetest.Must(h.lead.Journey(t.Context(), h.guest)).NotShared, 0)
		})
	}
}

func TestWhoAppointsThemselvesGetsStopsButNoEarlierIncident(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	reg := h.join("Reg Access", "RTP", core.RoleRegistrar)
	h.feelsUnsafe()
	h.shareWith(reg)
	storetest.Do(t, reg, members.ChangeRoles{Person: person(t, reg), Org: "RXX", Roles: core.RoleRegistrar | core.RoleLead})
	h.shareWith(reg)
	id := h.incidents(h.lead)[0].ID
	storetest.Do(t, h.lead, safety.CloseIncident{Incident: id, Outcome: "She has moved"}) // which seals it all again
	h.confides(core.FieldMotives, "Her sister lives here")
	h.shareWith(reg)
	expect.Len(t, h.incidents(reg), 0)
	expect.Len(t, storetest.Must(safety.Read(t.Context(), reg, safety.FeedbackOn, h.booking)).Given, 0)
	expect.Equal(t, h.finds(reg), false, "the stop")
	expect.Equal(t, h.answer(reg, core.FieldMotives), "Her sister lives here", "a later confidence")
	expect.Equal(t, h.incidents(h.lead)[0].NotShared, []safety.Reader{{Person: person(t, reg), Name: "Reg Access"}})

	_, err := h.lead.Do(t.Context(), safety.ShareIncident{Incident: id, With: person(t, h.host)})
	expect.Equal(t, core.CodeOf(err), core.Refused)
	storetest.Do(t, h.lead, safety.ShareIncident{Incident: id, With: person(t, reg)})
	h.shareWith(reg)
	expect.Equal(t, h.incidents(reg)[0].Outcome, "She has moved")
	expect.Len(t, h.incidents(h.lead)[0].NotShared, 0)
}
