package sqlite_test

import (
	"os"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

const fourYears = 1461

// mishap is a real system whose always-on computer manages a host's calendar. Each computer has its own clock.
type mishap struct {
	*plan
	node   *sqlite.Store
	clocks map[*sqlite.Store]*clock
}

func newMishap(t *testing.T) *mishap {
	p := &mishap{plan: &plan{t: t}}
	p.founder, p.c = found(t, func(f *sqlite.Founding) { f.Rehearsal = false })
	p.clocks = map[*sqlite.Store]*clock{p.founder: p.c}
	member := func(name, org string, role core.Roles) *sqlite.Store {
		c := &clock{now: p.c.now}
		s := invite(t, p.founder, c, t.TempDir(), name, org, role)
		p.clocks[s] = c
		return s
	}
	p.lead, p.host = member("Tom Price", "RXX", core.RoleLead), member("Siân Rees", "RA2", core.RoleHost)
	p.node = member("IT", "RA2", core.RoleVolunteer)
	p.share()
	p.room, p.guest = live(t, p.host, p.c, 0), theArrival(t, p.lead, p.c, "RXX")
	p.do(p.founder, members.NameNode{Device: p.node.Device()})
	p.dates = core.Range{From: core.DateOf(p.c.now) + 35, To: core.DateOf(p.c.now) + 63}
	p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest}, Dates: p.dates})
	return p
}

// share passes on forks, entries and missing private parts through the node. Digests differ while a clock is wrong.
func (p *mishap) share() {
	for range 3 {
		for _, s := range []*sqlite.Store{p.founder, p.host, p.lead} {
			p.send(s, p.node)
			p.send(p.node, s)
		}
	}
	p.pass(time.Minute)
}

func (p *mishap) send(from, to *sqlite.Store) {
	ctx := p.t.Context()
	for _, cut := range sure(from.Cuts(ctx)) {
		a, b, err := from.ForkProof(ctx, cut.Device)
		expect.NoError(p.t, err)
		_, _, err = to.Fork(ctx, a, b)
		expect.NoError(p.t, err)
	}
	carry(p.t, from, to)
	for _, at := range sure(to.Owed(ctx, 100)) {
		part, ok, err := from.Part(ctx, at)
		if expect.NoError(p.t, err); ok {
			expect.NoError(p.t, to.PutPart(ctx, at, part))
		}
	}
}

func (p *mishap) pass(d time.Duration) {
	for _, c := range p.clocks {
		c.now = c.now.Add(d)
	}
}

func (p *mishap) do(s *sqlite.Store, c command.Command) core.ID {
	p.t.Helper()
	defer p.share()
	return do(p.t, s, c).Began[0]
}

// setClock makes a computer's clock so many days fast.
func (p *mishap) setClock(s *sqlite.Store, days int) {
	p.clocks[s].now = p.c.now.AddDate(0, 0, days)
	expect.NoError(p.t, s.Ripen(p.t.Context()))
}

// reopen closes a computer's store, and opens the folder dir in its place.
func (p *mishap) reopen(s *sqlite.Store, dir string) *sqlite.Store {
	expect.NoError(p.t, s.Close())
	again := sure(sqlite.Open(p.t.Context(), dir, sqlite.Options{Now: p.clocks[s].Now}))
	p.t.Cleanup(closing(p.t, again))
	p.clocks[again] = p.clocks[s]
	delete(p.clocks, s)
	return again
}

func (p *mishap) repair(s *sqlite.Store, dateAgreed bool) (newKey bool) {
	was := s.Device()
	expect.NoError(p.t, s.Repair(p.t.Context(), dateAgreed))
	return s.Device() != was
}

func (p *mishap) readsName() bool { return p.unfilteredPage(p.lead).Personal.Given != "" }

// holdsName reports whether the guest's encrypted details are on a computer's disk.
func (p *mishap) holdsName(s *sqlite.Store) bool {
	var ref core.Ref
	expect.NoError(p.t, sqlite.InView(s, func(v command.View) { ref = sure(v.Arrival(p.guest)).Last }))
	_, held, err := s.Part(p.t.Context(), oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
	expect.NoError(p.t, err)
	return held
}

// rollBackNode confirms the booking, returns the node to before that, lets it write again and proves the fork.
func (p *mishap) rollBackNode() {
	ctx, snapshot, id := p.t.Context(), p.t.TempDir(), oplog.DeviceID(p.node.Device())
	next := sure(p.node.Length(ctx)) + 1
	expect.NoError(p.t, p.node.Close())
	expect.NoError(p.t, os.CopyFS(snapshot, os.DirFS(p.node.Dir())))
	p.node = p.reopen(p.node, p.node.Dir())
	p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
	p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
	p.node = p.reopen(p.node, snapshot)
	do(p.t, p.node, members.PlaceNode{Addresses: []string{"node.example.org:7946"}})
	_, _, err := p.node.Fork(ctx, sure(runFrom(ctx, p.node, id, next)), sure(runFrom(ctx, p.lead, id, next)))
	expect.NoError(p.t, err)
}

func TestAHostReadsWhatWasSentWhileSheHadNoComputer(t *testing.T) {
	p := newPlan(t)
	host := p.person(p.host)
	do(t, p.founder, members.RevokeDevice{Device: p.host.Device(), Reason: core.ReasonReplaced})
	even(t, p.founder, p.lead)
	p.c.now = p.c.now.Add(time.Hour)
	do(t, p.lead, bookings.WriteLetter{About: p.booking, Text: "She lands at 6"})
	invitation := sure(p.founder.Invite(t.Context(), members.InvitePerson{Person: host}))
	p.host = sure(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: p.c.Now}))
	t.Cleanup(closing(t, p.host))
	p.meet()
	expect.Len(t, sure(p.host.Thread(t.Context(), p.booking)), 1)
}

func TestASystemSetUpInTheWrongYearSaysWhatToDo(t *testing.T) {
	s, c := found(t, func(f *sqlite.Founding) { f.Rehearsal = false })
	c.now = c.now.AddDate(0, 0, -fourYears)
	expect.Contains(t, s.Renew(t.Context()).Error(), "set up again")
}

func TestAFailedDutyIsReportedForADayAndStopsNothing(t *testing.T) {
	p := newPlan(t)
	for words, duty := range map[string]command.Command{
		"Only a registrar": members.NameNode{Device: p.host.Device()},
		"had no effect":    unchecked{Subject: p.room, Fact: &core.BookingConfirmed{Booking: p.booking}},
	} {
		expect.NoError(t, sqlite.AsDuty(t.Context(), p.host, duty))
		p.reads(p.host, words)
		expect.Contains(t, sure(p.host.FailedDuty(t.Context())), words)
		p.c.now = p.c.now.Add(25 * time.Hour)
		p.equal(p.tasksOf(p.host, "automatic_work_failed"), 0)
	}
}
