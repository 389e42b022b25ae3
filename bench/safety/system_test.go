//go:build unix

package safety_test

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

const (
	hostCount = 800 // each with a room
	waiting   = 240
	nights    = 28
	stayCount = 1250 // finished; the guest and the host each answer twice
	stopCount = 50
)

var now = time.Date(2027, time.January, 5, 9, 0, 0, 0, time.UTC)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// system is a practice system in which a coordinator enters everything, and one of the other leads is measured.
type system struct {
	*sqlite.Store
	b            *testing.B
	now          time.Time
	leadDir      string
	hosts, stays []core.ID
}

func (s *system) options() sqlite.Options {
	return sqlite.Options{Now: func() time.Time { return s.now }}
}

func (s *system) keep(store *sqlite.Store) *sqlite.Store {
	s.b.Cleanup(func() { must(0, store.Close()) })
	return store
}

func (s *system) open(dir string) *sqlite.Store {
	return s.keep(must(sqlite.Open(s.b.Context(), dir, s.options())))
}

// doAll runs n commands in one transaction.
func (s *system) doAll(n int, nth func(i int) command.Command) command.Receipt {
	var batch command.Batch
	for i := range n {
		batch.Commands = append(batch.Commands, nth(i))
	}
	return must(s.Do(s.b.Context(), batch))
}

func (s *system) exchange(other *sqlite.Store) {
	ctx := s.b.Context()
	for _, pair := range [][2]*sqlite.Store{{s.Store, other}, {other, s.Store}, {s.Store, other}} {
		from, to := pair[0], pair[1]
		var runs []*oplog.Run
		for _, missing := range must(to.Vector(ctx)).Missing(must(from.Vector(ctx))) {
			must(0, from.Runs(ctx, missing, func(r *oplog.Run) error {
				runs = append(runs, new(oplog.Run))
				return runs[len(runs)-1].UnmarshalBinary(must(r.MarshalBinary()))
			}))
		}
		expect.Len(s.b, must(to.Append(ctx, runs...)).Faults, 0)
	}
}

// leadsFolder brings the measured lead up to date, and returns a copy of their data folder.
func (s *system) leadsFolder() string {
	lead, dir := must(sqlite.Open(s.b.Context(), s.leadDir, s.options())), s.b.TempDir()
	s.exchange(lead)
	must(0, lead.Close())
	must(0, os.CopyFS(dir, os.DirFS(s.leadDir)))
	return dir
}

func newSystem(b *testing.B, leads int) *system {
	s := &system{b: b, now: now.AddDate(0, -3, 0)}
	f := markettest.Founding(core.DateOf(s.now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.Store = s.keep(must(sqlite.Found(b.Context(), b.TempDir(), founding, s.options())))
	for i := leads - 1; i > 0; i-- { // 3 are at the guests' trust
		who := members.InvitePerson{Name: fmt.Sprint("Lead ", i), Org: "RA2", Roles: core.RoleLead}
		if i > 2 {
			who.Org = []string{"RXX", "RTP"}[i%2]
		}
		s.leadDir = b.TempDir()
		lead := must(sqlite.Join(b.Context(), s.leadDir, must(s.Invite(b.Context(), who)), s.options()))
		s.exchange(lead)
		must(0, lead.Close())
	}
	rooms := s.addRooms()
	start := s.now
	guests := s.addArrivals(stayCount, func(i int) time.Time { return start.AddDate(0, 0, 1+i/hostCount*nights) })
	s.now = now
	s.doAll(stayCount, func(i int) command.Command {
		from := core.DateOf(start) + core.Date(1+i/hostCount*nights)
		return bookings.NoteStay{Room: rooms[i%hostCount], Arrivals: guests[i : i+1], Nights: core.Range{From: from, To: from + nights}}
	})
	must(0, s.WithView(b.Context(), func(v command.View) error {
		for _, id := range rooms {
			for _, stay := range must(v.Room(id)).Bookings {
				s.stays = append(s.stays, stay.ID)
			}
		}
		return nil
	}))
	s.addArrivals(waiting, func(i int) time.Time { return now.AddDate(0, 0, 14+i/8) })
	return s
}

func (s *system) addRooms() []core.ID {
	invited := s.doAll(hostCount, func(i int) command.Command {
		return members.InvitePerson{Name: fmt.Sprint("Host ", i), Org: "RA2", Roles: core.RoleHost}
	})
	for _, ref := range invited.Refs[:hostCount] {
		s.hosts = append(s.hosts, core.PersonOf(ref))
	}
	homes := slices.Compact(s.doAll(hostCount, func(i int) command.Command {
		return rooms.AddHome{For: s.hosts[i], LodgerLimit: 2, Address: fmt.Sprint(1+i, " Mill Lane, Guildford")}
	}).Subjects)
	today, towns := core.DateOf(s.now), []string{"GU", "KT", "RH", "TW", "RG", "TN", "BN", "PO"}
	return slices.Compact(s.doAll(hostCount, func(i int) command.Command {
		return rooms.ListRoom{
			Facts: core.RoomFacts{
				Home: homes[i], Outcode: fmt.Sprint(towns[i%8], 1+i/8%25), Area: "Guildford", Guests: 1,
				Cell: core.Cell{Lat: 5115 + int32(i%20), Lon: -80 + int32(i/20)}, Bed: core.BedDouble,
				Bathroom: core.BathroomShared, Shared: core.SharedYes, Guards: core.Furnished,
			},
			Safety: rooms.RoomSafety{VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
			Words:  rooms.RoomWords{Title: fmt.Sprint("Room ", i)}, Week: core.Pence(8000 + i*37%3000), Live: true, For: s.hosts[i],
		}
	}).Subjects)
}

func (s *system) addArrivals(n int, lands func(i int) time.Time) []core.ID {
	return slices.Compact(s.doAll(n, func(i int) command.Command {
		return arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Group: "nurse", Site: "RA201", At: core.InstantOf(lands(i)), Airport: "LHR", Nights: nights},
			Personal: core.Personal{Given: "Nurse", Family: fmt.Sprint("Number", n+i)},
		}
	}).Subjects)
}

func (s *system) addAnswers() {
	for _, from := range []core.Side{core.SideGuest, core.SideHost, core.SideGuest, core.SideHost} {
		s.doAll(stayCount, func(i int) command.Command {
			return safety.Answers{Booking: s.stays[i], From: from, Safe: core.WishYes, Going: safety.GoingWell, Again: core.WishYes}
		})
	}
}

// addStops reports safety incidents, each of which stops another host.
func (s *system) addStops() {
	s.doAll(stopCount, func(i int) command.Command {
		return safety.Report{Booking: s.stays[i*stayCount/stopCount], Kind: safety.KindSafety, Text: "The host went into her room."}
	})
	expect.Len(s.b, must(safety.ReadAll(s.b.Context(), s, safety.Stops)), stopCount)
}
