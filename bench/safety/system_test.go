//go:build unix

package safety_test

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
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
	hosts, stays []marketplace.ID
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
func (s *system) doAll(n int, command func(i int) marketplace.Command) marketplace.Receipt {
	var batch marketplace.Batch
	for i := range n {
		batch.Commands = append(batch.Commands, command(i))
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
	f := markettest.Founding(marketplace.DateOf(s.now))
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	s.Store = s.keep(must(sqlite.Found(b.Context(), b.TempDir(), founding, s.options())))
	for i := leads - 1; i > 0; i-- { // 3 are at the guests' trust
		who := marketplace.InvitePerson{Name: fmt.Sprint("Lead ", i), Org: "RA2", Roles: marketplace.RoleLead}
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
	s.doAll(stayCount, func(i int) marketplace.Command {
		from := marketplace.DateOf(start) + marketplace.Date(1+i/hostCount*nights)
		return marketplace.NoteStay{Room: rooms[i%hostCount], Arrivals: guests[i : i+1], Nights: marketplace.Range{From: from, To: from + nights}}
	})
	must(0, s.WithView(b.Context(), func(v marketplace.View) error {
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

func (s *system) addRooms() []marketplace.ID {
	invited := s.doAll(hostCount, func(i int) marketplace.Command {
		return marketplace.InvitePerson{Name: fmt.Sprint("Host ", i), Org: "RA2", Roles: marketplace.RoleHost}
	})
	for _, ref := range invited.Refs[:hostCount] {
		s.hosts = append(s.hosts, marketplace.PersonOf(ref))
	}
	homes := slices.Compact(s.doAll(hostCount, func(i int) marketplace.Command {
		return marketplace.AddHome{For: s.hosts[i], LodgerLimit: 2, Address: fmt.Sprint(1+i, " Mill Lane, Guildford")}
	}).Subjects)
	today, towns := marketplace.DateOf(s.now), []string{"GU", "KT", "RH", "TW", "RG", "TN", "BN", "PO"}
	return slices.Compact(s.doAll(hostCount, func(i int) marketplace.Command {
		return marketplace.ListRoom{
			Facts: marketplace.RoomFacts{
				Home: homes[i], Outcode: fmt.Sprint(towns[i%8], 1+i/8%25), Area: "Guildford", Guests: 1,
				Cell: marketplace.Cell{Lat: 5115 + int32(i%20), Lon: -80 + int32(i/20)}, Bed: marketplace.BedDouble,
				Bathroom: marketplace.BathroomShared, Shared: marketplace.SharedYes, Guards: marketplace.Furnished,
			},
			Safety: marketplace.RoomSafety{VouchedBy: "Ward manager", Gas: today, SmokeAlarm: today, COAlarm: today, Electrical: today},
			Words:  marketplace.RoomWords{Title: fmt.Sprint("Room ", i)}, Week: marketplace.Pence(8000 + i*37%3000), Live: true, For: s.hosts[i],
		}
	}).Subjects)
}

func (s *system) addArrivals(n int, lands func(i int) time.Time) []marketplace.ID {
	return slices.Compact(s.doAll(n, func(i int) marketplace.Command {
		return marketplace.RecordArrival{
			Facts:    marketplace.ArrivalFacts{Group: "nurse", Site: "RA201", At: marketplace.InstantOf(lands(i)), Airport: "LHR", Nights: nights},
			Personal: marketplace.Personal{Given: "Nurse", Family: fmt.Sprint("Number", n+i)},
		}
	}).Subjects)
}

func (s *system) addAnswers() {
	for _, from := range []marketplace.Side{marketplace.SideGuest, marketplace.SideHost, marketplace.SideGuest, marketplace.SideHost} {
		s.doAll(stayCount, func(i int) marketplace.Command {
			return safety.Answers{Booking: s.stays[i], From: from, Safe: marketplace.WishYes, Going: safety.GoingWell, Again: marketplace.WishYes}
		})
	}
}

// addStops reports safety incidents, each of which stops another host.
func (s *system) addStops() {
	s.doAll(stopCount, func(i int) marketplace.Command {
		return safety.Report{Booking: s.stays[i*stayCount/stopCount], Kind: safety.KindSafety, Text: "The host went into her room."}
	})
	expect.Len(s.b, must(safety.ReadAll(s.b.Context(), s, safety.Stops)), stopCount)
}
