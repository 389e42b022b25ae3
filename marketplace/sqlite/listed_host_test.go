package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

func (p *plan) ownerJoins(owner core.ID) *sqlite.Store {
	hers := (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, members.InvitePerson{Person: owner}).(*sqlite.Store)
	even(p.t, p.founder, hers)
	even(p.t, p.lead, hers)
	return hers
}

func TestAListedHostGetsHerConfirmedGuestByJoining(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.moveTo(room.ID)
	hers := p.ownerJoins(room.Owner)
	b := p.stay(hers)
	p.equal(b.Guest+"|"+b.Address, "Adaeze Nwosu|"+room.Address)
	p.equal(b.AwaitsGuest, false)
	do(t, hers, rooms.ClaimRoom{Room: room.ID})
}

func TestAStoppedHostIsNotGivenAComputerOrHerGuest(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.moveTo(room.ID)
	registrar := invite(t, p.founder, p.c, t.TempDir(), "Reg Ward", "RA2", core.RoleRegistrar)
	p.do(p.lead, safety.StopPlacements{Subject: room.Owner})
	_, err := p.founder.Invite(t.Context(), members.InvitePerson{Person: room.Owner})
	expect.Equal(t, core.CodeOf(err), core.Refused)

	p.c.set(core.DateOf(p.c.Now()) + 1)
	even(t, p.founder, registrar) // who cannot read stops
	hers := (&stores{t, sqlite.Options{Now: p.c.Now}}).Join(registrar, members.InvitePerson{Person: room.Owner}).(*sqlite.Store)
	for _, other := range []*sqlite.Store{registrar, p.founder, p.lead} {
		even(t, other, hers)
	}
	expect.Lacks(t, textIn(sure(hers.Bookings(t.Context(), bookings.BookingFilter{}))), "Adaeze")
	p.equal(p.page(p.lead).Traceable, true)
	expect.Len(t, p.invitedTasks(p.founder), 1)
	expect.Contains(t, p.invitedTasks(p.founder)[0].Title, "Nora Field can still receive")
	expect.Len(t, append(p.invitedTasks(registrar), p.invitedTasks(hers)...), 0)
	p.do(p.founder, members.RevokeDevice{Device: sure(hers.Me(t.Context())).Device})
	expect.Len(t, p.invitedTasks(p.founder), 0)
}

func (p *plan) invitedTasks(s *sqlite.Store) []command.Task {
	return sure(s.Agenda(p.t.Context(), today.Query{Kind: "stopped_invited", Limit: 10})).Tasks
}

func TestAnInvitationFromBeforeAStopIsReportedUntilItIsWithdrawn(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.moveTo(room.ID)
	sure(p.founder.Invite(t.Context(), members.InvitePerson{Person: room.Owner}))
	p.do(p.lead, safety.StopPlacements{Subject: room.Owner})
	p.equal(p.page(p.lead).Traceable, true)
	expect.Contains(t, p.invitedTasks(p.founder)[0].Why, "Adaeze Nwosu")
	expect.Len(t, p.invitedTasks(p.lead), 0)
	p.do(p.founder, p.invitedTasks(p.founder)[0].Ways()[0].Do)
	p.equal(p.page(p.lead).Traceable, false)
	p.do(p.lead, safety.StopPlacements{Subject: p.room}) // whose host already had a computer
	expect.Len(t, p.invitedTasks(p.founder), 1)
}

func TestAnAwaitedHostWhoWasAddedMeanwhileIsNotAddedAgain(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	first := p.roomAt("4 Invented")
	offer := func(name, email string) imports.AddAwaitedHost {
		return imports.AddAwaitedHost{Room: p.do(p.founder, imports.ImportRoom{Facts: first.Facts, Week: 9000, New: true, HostName: name, Email: email})}
	}
	refused := func(c imports.AddAwaitedHost) {
		_, err := p.founder.Do(t.Context(), c)
		expect.Equal(t, core.CodeOf(err), core.Refused)
	}
	second, third := offer("Nora Field", "nora@example.org"), offer("Nora Field", "nora@example.org")
	do(t, p.founder, second)
	p.equal(sure(p.founder.RoomDetail(t.Context(), second.Room)).Owner, first.Owner)
	refused(offer("Nora Field", "other@example.org"))
	refused(offer("Una Other", "nora@example.org"))
	p.do(p.founder, amend.ErasePerson{Person: first.Owner})
	refused(third)
}

func TestAnInvitationDoesNotGuessBetweenHostsWithOneName(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	_, err := p.founder.Invite(t.Context(), members.InvitePerson{Name: "Nora Field", Org: "RA2", Roles: core.RoleHost})
	expect.Equal(t, core.CodeOf(err), core.Invalid)
}

func TestAHostsNewAddressReachesTheGuestOfARoomThatLeadsManage(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.c.set(core.DateOf(p.c.Now()) + 1)
	p.do(p.founder, rooms.NameOwner{Room: room.ID, Person: p.person(p.host)})
	p.moveTo(room.ID)
	correct := func(address string) {
		p.c.set(core.DateOf(p.c.Now()) + 1)
		p.do(p.host, rooms.SayIfMoved{Command: rooms.ChangeHome{Home: room.Facts.Home, LodgerLimit: 2, Address: address}})
		p.equal(p.stay(p.lead).Address, address)
	}
	correct("14 Invented Road, GU2 7XX")
	p.do(p.host, rooms.ClaimRoom{Room: room.ID, Home: room.Facts.Home})
	correct("41 Invented Road, GU2 7XX")
	expect.Lacks(t, sure(p.founder.RoomDetail(t.Context(), room.ID)).Address, "41")
}
