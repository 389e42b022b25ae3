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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/oplog"
)

const fourYears = 1461

// mishap is a real system whose always-on computer manages a host's calendar. Each computer has its own clock.
type mishap struct {
	*storetest.Plan
	node   *sqlite.Store
	clocks map[*sqlite.Store]*storetest.Clock
}

func newMishap(t *testing.T) *mishap {
	p := &mishap{Plan: &storetest.Plan{T: t}}
	p.Founder, p.Clock = storetest.Found(t, func(f *sqlite.Founding) { f.Rehearsal = false })
	p.clocks = map[*sqlite.Store]*storetest.Clock{p.Founder: p.Clock}
	member := func(name, org string, role core.Roles) *sqlite.Store {
		c := &storetest.Clock{Time: p.Clock.Time}
		s := storetest.Invite(t, p.Founder, c, t.TempDir(), name, org, role)
		p.clocks[s] = c
		return s
	}
	p.Lead, p.Host = member("Tom Price", "RXX", core.RoleLead), member("Siân Rees", "RA2", core.RoleHost)
	p.node = member("IT", "RA2", core.RoleVolunteer)
	p.share()
	p.Room, p.Guest = storetest.AddRoom(t, p.Host, p.Clock, 0), storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
	p.do(p.Founder, members.NameNode{Device: p.node.Device()})
	p.Dates = core.Range{From: core.DateOf(p.Clock.Time) + 35, To: core.DateOf(p.Clock.Time) + 63}
	p.Booking = p.do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest}, Dates: p.Dates})
	return p
}

// share passes on forks, entries and missing private parts through the node. Digests differ while a clock is wrong.
func (p *mishap) share() {
	for range 3 {
		for _, s := range []*sqlite.Store{p.Founder, p.Host, p.Lead} {
			p.send(s, p.node)
			p.send(p.node, s)
		}
	}
	p.pass(time.Minute)
}

func (p *mishap) send(from, to *sqlite.Store) {
	ctx := p.T.Context()
	for _, cut := range storetest.Must(from.Cuts(ctx)) {
		a, b, err := from.ForkProof(ctx, cut.Device)
		expect.NoError(p.T, err)
		_, _, err = to.Fork(ctx, a, b)
		expect.NoError(p.T, err)
	}
	storetest.Carry(p.T, from, to)
	for _, at := range storetest.Must(to.Owed(ctx, 100)) {
		part, ok, err := from.Part(ctx, at)
		if expect.NoError(p.T, err); ok {
			expect.NoError(p.T, to.PutPart(ctx, at, part))
		}
	}
}

func (p *mishap) pass(d time.Duration) {
	for _, c := range p.clocks {
		c.Time = c.Time.Add(d)
	}
}

func (p *mishap) do(s *sqlite.Store, c command.Command) core.ID {
	p.T.Helper()
	defer p.share()
	return storetest.Do(p.T, s, c).Began[0]
}

// setClock makes a computer's clock so many days fast.
func (p *mishap) setClock(s *sqlite.Store, days int) {
	p.clocks[s].Time = p.Clock.Time.AddDate(0, 0, days)
	expect.NoError(p.T, s.Ripen(p.T.Context()))
}

// reopen closes a computer's store, and opens the folder dir in its place.
func (p *mishap) reopen(s *sqlite.Store, dir string) *sqlite.Store {
	expect.NoError(p.T, s.Close())
	again := storetest.Must(sqlite.Open(p.T.Context(), dir, sqlite.Options{Now: p.clocks[s].Now}))
	p.T.Cleanup(storetest.Closing(p.T, again))
	p.clocks[again] = p.clocks[s]
	delete(p.clocks, s)
	return again
}

func (p *mishap) repair(s *sqlite.Store, dateAgreed bool) (newKey bool) {
	was := s.Device()
	expect.NoError(p.T, s.Repair(p.T.Context(), dateAgreed))
	return s.Device() != was
}

func (p *mishap) readsName() bool { return unfilteredPage(p.Plan, p.Lead).Personal.Given != "" }

// holdsName reports whether the guest's encrypted details are on a computer's disk.
func (p *mishap) holdsName(s *sqlite.Store) bool {
	var ref core.Ref
	expect.NoError(p.T, sqlite.InView(s, func(v command.View) { ref = storetest.Must(v.Arrival(p.Guest)).Last }))
	_, held, err := s.Part(p.T.Context(), oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
	expect.NoError(p.T, err)
	return held
}

// rollBackNode confirms the booking, returns the node to before that, lets it write again and proves the fork.
func (p *mishap) rollBackNode() {
	ctx, snapshot, id := p.T.Context(), p.T.TempDir(), oplog.DeviceID(p.node.Device())
	next := storetest.Must(p.node.Length(ctx)) + 1
	expect.NoError(p.T, p.node.Close())
	expect.NoError(p.T, os.CopyFS(snapshot, os.DirFS(p.node.Dir())))
	p.node = p.reopen(p.node, p.node.Dir())
	p.do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
	p.do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
	p.node = p.reopen(p.node, snapshot)
	storetest.Do(p.T, p.node, members.PlaceNode{Addresses: []string{"node.example.org:7946"}})
	_, _, err := p.node.Fork(ctx, storetest.Must(runFrom(ctx, p.node, id, next)), storetest.Must(runFrom(ctx, p.Lead, id, next)))
	expect.NoError(p.T, err)
}

func TestAHostReadsWhatWasSentWhileSheHadNoComputer(t *testing.T) {
	p := storetest.NewPlan(t)
	host := p.Person(p.Host)
	storetest.Do(t, p.Founder, members.RevokeDevice{Device: p.Host.Device(), Reason: core.ReasonReplaced})
	storetest.Exchange(t, p.Founder, p.Lead)
	p.Clock.Time = p.Clock.Time.Add(time.Hour)
	storetest.Do(t, p.Lead, bookings.WriteLetter{About: p.Booking, Text: "She lands at 6"})
	invitation := storetest.Must(p.Founder.Invite(t.Context(), members.InvitePerson{Person: host}))
	p.Host = storetest.Must(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: p.Clock.Now}))
	t.Cleanup(storetest.Closing(t, p.Host))
	p.Share()
	expect.Len(t, storetest.Must(p.Host.Thread(t.Context(), p.Booking)), 1)
}

func TestASystemSetUpInTheWrongYearSaysWhatToDo(t *testing.T) {
	s, c := storetest.Found(t, func(f *sqlite.Founding) { f.Rehearsal = false })
	c.Time = c.Time.AddDate(0, 0, -fourYears)
	expect.Contains(t, s.Renew(t.Context()).Error(), "set up again")
}

func TestAFailedDutyIsReportedForADayAndStopsNothing(t *testing.T) {
	p := storetest.NewPlan(t)
	for words, duty := range map[string]command.Command{
		"Only a registrar": members.NameNode{Device: p.Host.Device()},
		"had no effect":    unchecked{Subject: p.Room, Fact: &core.BookingConfirmed{Booking: p.Booking}},
	} {
		expect.NoError(t, sqlite.AsDuty(t.Context(), p.Host, duty))
		p.WantTask(p.Host, words)
		expect.Contains(t, storetest.Must(p.Host.FailedDuty(t.Context())), words)
		p.Clock.Time = p.Clock.Time.Add(25 * time.Hour)
		p.Equal(p.CountTasks(p.Host, "automatic_work_failed"), 0)
	}
}
