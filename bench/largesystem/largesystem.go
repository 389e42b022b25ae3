// Package largesystem builds a system of invented members for benchmarks and load tests. Every computer has a real
// store and key, joins with a real invitation, and writes its entries through commands.
//
// For every 100 members there are 150 computers (nearly half of them removed), 40 rooms with 4 photos each, 75 offers and
// 250 arrivals over five years. There is a trust, with a lead and a named node, for every 40 members, up to 10.
package largesystem

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/sqlite"
)

// The folders that Build leaves. The first four are data folders of the organisation Org, and are up to date.
const (
	Registrar = "registrar" // also a coordinator
	Lead      = "lead"
	Host      = "host"
	Node      = "node" // the named node, which has the photos
	Keys      = "keys" // a folder for each of Summary.Keys, which identity.Open reads
)

// Org is the founder's organisation.
const Org = "RA2"

// The numbers of members that Build accepts.
const (
	minMembers = 20
	maxMembers = 10000
)

const summaryName = "summary.json"

// Summary describes a built system.
type Summary struct {
	Members, Computers, Removed int
	Rooms, Offers, Arrivals     int
	Entries                     uint64
	Room, Arrival               string   // the host's room, and an arrival of Org without a request
	Keys                        []string // hosts' active computers, whose data folders are not kept
}

// Read returns the summary of the system in dir.
func Read(dir string) (s Summary, err error) {
	text, err := os.ReadFile(filepath.Join(dir, summaryName))
	if err != nil {
		return s, err
	}
	return s, json.Unmarshal(text, &s)
}

// Build writes a system into dir, whose history ends at now. Stores that are not kept are made in the temporary folder,
// so it is much faster if that is in memory.
func Build(ctx context.Context, dir string, members int, now time.Time) (_ Summary, err error) {
	if members < minMembers || members > maxMembers {
		return Summary{}, fmt.Errorf("the number of members must be from %d to %d", minMembers, maxMembers)
	}
	b := &builder{ctx: ctx, dir: dir, size: members, end: now, now: now.AddDate(-years, 0, 0), open: map[*computer]bool{}}
	if b.scratch, err = os.MkdirTemp("", "settle-large"); err != nil {
		return Summary{}, err
	}
	defer func() {
		if cause := recover(); cause != nil {
			failed, ok := cause.(failure)
			if !ok {
				panic(cause)
			}
			err = failed.error
		}
		for c := range b.open {
			err = errors.Join(err, c.Close())
		}
		err = errors.Join(err, os.RemoveAll(b.scratch))
	}()
	b.found()
	b.recordArrivals()
	b.addLeads()
	b.addHosts()
	b.requestRooms()
	b.catchUp()
	return b.summary, os.WriteFile(filepath.Join(dir, summaryName), must(json.Marshal(b.summary)), 0o600)
}

// failure carries the first error of hundreds of steps out to Build.
type failure struct{ error }

func check(err error) {
	if err != nil {
		panic(failure{err})
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

const years = 5

type builder struct {
	ctx          context.Context
	dir, scratch string
	size         int
	now, end     time.Time
	summary      Summary
	reference    *assets.Reference
	orgs         []string

	open                   map[*computer]bool
	founder, host          *computer
	leads, nodes, inviters []*computer

	rooms, expected []core.ID // expected are the arrivals who have not landed
	photos          [][]byte
	founding        runs // all that a new computer is given, besides its inviter's log
	unshared        runs // for the founder, who takes them in together
}

func (b *builder) options() sqlite.Options {
	return sqlite.Options{Now: func() time.Time { return b.now }}
}

// found founds the system with a lead and a node for each trust, and a registrar for every 100 members.
func (b *builder) found() {
	b.reference, b.orgs = must(assets.Builtin()), []string{Org}
	all := setup.Organisations(b.reference)
	for _, o := range all {
		if o.Code != Org && o.ValidTo.IsZero() && len(b.orgs) < min(10, max(2, b.size/40)) {
			b.orgs = append(b.orgs, o.Code)
		}
	}
	limit := rentcap.FirstCap(b.reference, core.DateOf(b.end))
	limit.From = core.DateOf(b.now)
	founding := sqlite.Founding{
		System: "Invented system", Person: "Reg Invented", Org: Org, Orgs: all, Cap: limit,
		Roles: core.RoleRegistrar | core.RoleCoordinator,
	}
	b.founder = b.track(must(sqlite.Found(b.ctx, filepath.Join(b.dir, Registrar), founding, b.options())), core.ID{})
	b.summary.Members++
	var naming []command.Command
	for _, org := range b.orgs {
		leadFolder, nodeFolder := "", ""
		if org == Org {
			leadFolder, nodeFolder = Lead, Node
		}
		lead, node := b.addMember(b.founder, leadFolder, org, core.RoleLead), b.addMember(b.founder, nodeFolder, org, core.RoleAlwaysOn)
		b.leads, b.nodes = append(b.leads, lead), append(b.nodes, node)
		b.founder.take(lead.written(), node.written())
		naming = append(naming, members.NameNode{Device: node.Device()})
	}
	for i := range max(1, b.size/100) {
		inviter := b.addMember(b.founder, "", b.orgs[i%len(b.orgs)], core.RoleRegistrar)
		b.inviters = append(b.inviters, inviter)
		b.founder.take(inviter.written())
	}
	b.founder.do(naming...)
	for _, node := range b.nodes {
		node.fetch(b.founder)
		b.founder.fetch(node)
	}
	b.founding = b.founder.beyond(nil)
	for _, c := range append(b.inviters, b.leads...) {
		c.fetch(b.founder)
	}
}

// recordArrivals lets each lead record five finished years, and people who are still to land.
func (b *builder) recordArrivals() {
	each := b.size * 5 / 2 / len(b.leads)
	aYear := each * 19 / 100
	for i, lead := range b.leads {
		for year := range years {
			b.now = b.end.AddDate(year-years, 0, 0)
			b.recordCohort(lead, b.orgs[i], aYear)
		}
		b.now = b.end.AddDate(0, 0, -40)
		b.expected = append(b.expected, b.recordCohort(lead, b.orgs[i], each-years*aYear)...)
		b.unshared = append(b.unshared, lead.written()...)
	}
}

func (b *builder) recordCohort(lead *computer, org string, people int) []core.ID {
	var all []command.Command
	for i := range people {
		b.summary.Arrivals++
		n := b.summary.Arrivals
		all = append(all, arrivals.RecordArrival{
			Facts: core.ArrivalFacts{
				Org: org, Group: "nurse", Route: core.RouteInternational, Airport: "LHR", Nights: 28, Languages: []string{"ml"},
				At: core.InstantOf(b.now.AddDate(0, 0, 70+i%60)),
			},
			Personal: core.Personal{Given: "Guest", Family: surname(n), Email: fmt.Sprintf("guest%d@example.org", n), Reference: fmt.Sprint(n)},
		})
	}
	return lead.do(all...)
}

// addLeads adds the other leads. Some leave, and each of those removals replaces a ring.
func (b *builder) addLeads() {
	b.now = b.end.AddDate(0, 0, -35)
	leavers := b.size * 45 / 2000
	var removals []command.Command
	var joins runs
	for i := range leavers + max(1, b.size*60/2000-len(b.orgs)) {
		lead := b.addMember(b.founder, "", b.orgs[i%len(b.orgs)], core.RoleLead)
		if joins = append(joins, lead.written()...); i < leavers {
			removals = append(removals, b.removal(lead, core.ReasonLeft))
		}
		b.discard(lead)
	}
	b.founder.take(joins)
	for _, removal := range removals {
		b.founder.do(removal)
	}
}

// requestRooms asks for a room for every other person who is still to land.
func (b *builder) requestRooms() {
	b.now = b.end
	from := core.DateOf(b.end) + 30
	var requests []command.Command
	for i := 1; i < min(len(b.expected), len(b.rooms)); i += 2 {
		requests = append(requests, bookings.RequestBooking{
			Room: b.rooms[i], Arrivals: b.expected[i : i+1], Dates: core.Range{From: from, To: from + 90},
		})
	}
	b.founder.do(requests...)
	b.summary.Room, b.summary.Arrival = b.rooms[0].String(), b.expected[0].String()
}

// catchUp shares changes among the computers that are kept, until their duties are done.
func (b *builder) catchUp() {
	kept := []*computer{b.nodes[0], b.leads[0], b.host}
	for before := uint64(0); before == 0 || before != b.summary.Entries; {
		before = b.summary.Entries
		for _, c := range kept {
			c.fetch(b.founder)
			b.founder.fetch(c)
		}
		b.summary.Entries = must(b.founder.Vector(b.ctx)).Entries()
	}
	for _, photo := range b.photos {
		check(b.nodes[0].PutBlob(b.ctx, photo))
	}
}
