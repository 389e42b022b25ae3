package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

func (p *plan) ownerJoins(owner m.ID) *sqlite.Store {
	hers := (&stores{p.t, sqlite.Options{Now: p.c.Now}}).Join(p.founder, m.InvitePerson{Person: owner}).(*sqlite.Store)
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
	do(t, hers, m.ClaimRoom{Room: room.ID})
}

func TestAStoppedHostIsNotGivenAComputerOrHerGuest(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	room := p.roomAt("4 Invented")
	p.moveTo(room.ID)
	registrar := invite(t, p.founder, p.c, t.TempDir(), "Reg Ward", "RA2", m.RoleRegistrar)
	p.do(p.lead, safety.StopPlacements{Subject: room.Owner})
	_, err := p.founder.Invite(t.Context(), m.InvitePerson{Person: room.Owner})
	expect.Equal(t, m.CodeOf(err), m.Refused)

	even(t, p.founder, registrar) // who cannot read stops
	hers := (&stores{t, sqlite.Options{Now: p.c.Now}}).Join(registrar, m.InvitePerson{Person: room.Owner}).(*sqlite.Store)
	for _, other := range []*sqlite.Store{registrar, p.founder, p.lead} {
		even(t, other, hers)
	}
	expect.Lacks(t, textIn(sure(hers.Bookings(t.Context(), m.BookingFilter{}))), "Adaeze")
	p.equal(p.page(p.lead).Traceable, true)
}

func TestAnAwaitedHostWhoWasAddedMeanwhileIsNotAddedAgain(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	first := p.roomAt("4 Invented")
	offer := func(name, email string) m.AddAwaitedHost {
		return m.AddAwaitedHost{Room: p.do(p.founder, m.ImportRoom{Facts: first.Facts, Week: 9000, New: true, HostName: name, Email: email})}
	}
	refused := func(c m.AddAwaitedHost) {
		_, err := p.founder.Do(t.Context(), c)
		expect.Equal(t, m.CodeOf(err), m.Refused)
	}
	second, third := offer("Nora Field", "nora@example.org"), offer("Nora Field", "nora@example.org")
	do(t, p.founder, second)
	p.equal(sure(p.founder.RoomDetail(t.Context(), second.Room)).Owner, first.Owner)
	refused(offer("Nora Field", "other@example.org"))
	refused(offer("Una Other", "nora@example.org"))
	p.do(p.founder, m.ErasePerson{Person: first.Owner})
	refused(third)
}

func TestAnInvitationDoesNotGuessBetweenHostsWithOneName(t *testing.T) {
	t.Parallel()
	p := newPlan(t)
	p.signUp(signUpForm)
	_, err := p.founder.Invite(t.Context(), m.InvitePerson{Name: "Nora Field", Org: "RA2", Roles: m.RoleHost})
	expect.Equal(t, m.CodeOf(err), m.Invalid)
}
