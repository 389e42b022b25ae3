package sqlite_test

import (
	"errors"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// A store keeps journeys, plans and decrypted details between queries. None of that may show.
func TestAnOpenStoreAnswersLikeOneJustOpened(t *testing.T) {
	dir, c := t.TempDir(), &clock{now: markettest.Start}
	store := foundIn(t, withTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	me, random := sure(store.Me(t.Context())), rand.New(rand.NewPCG(1, 0))
	landing := func() core.ArrivalFacts {
		return core.ArrivalFacts{Org: me.Org, Group: "nurse", At: core.InstantOf(c.now.AddDate(0, 0, 1+random.IntN(70))), Airport: "LHR"}
	}
	var theGuests []core.ID
	for _, name := range []string{"Ada", "Bola", "Chidi", "Dara", "Efe", "Femi"} {
		theGuests = append(theGuests, do(t, store, arrivals.RecordArrival{Facts: landing(), Personal: core.Personal{Given: name, Family: "Invented"}}).Began[0])
	}
	pages := func(s *sqlite.Store) []any {
		return []any{
			sure(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 500})),
			sure(s.Overview(t.Context(), today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: 90}})),
			sure(s.Arrivals(t.Context(), guests.ArrivalFilter{})),
		}
	}
	for step := range 40 {
		guest := theGuests[random.IntN(len(theGuests))]
		switch step % 5 {
		case 0:
			do(t, store, arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Person: me.Person})
		case 1, 2:
			c.set(core.DateOf(c.now) + core.Date(1+random.IntN(6)))
		case 3:
			do(t, store, arrivals.ChooseSteps{Short: step%10 == 3})
		case 4:
			do(t, store, arrivals.ChangeArrival{Arrival: guest, Facts: landing()})
		}
		fresh := sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		expect.Equal(t, pages(store), pages(fresh), "after step", step)
		expect.NoError(t, fresh.Close())
	}
}

func TestDetailsThatWereRolledBackAreNotRemembered(t *testing.T) {
	store, c := found(t, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(c.now.AddDate(0, 0, 30)), Airport: "LHR"}
	record := func(name string) command.Command {
		return arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: name, Family: "Invented"}}
	}
	diskFull := errors.New("the disk is full")
	err := sqlite.DoAndRead(t.Context(), store, record("Ada"), func(fields map[core.Field]string) error {
		expect.Equal(t, fields[core.FieldGivenName], "Ada")
		return diskFull
	})
	expect.Equal(t, errors.Is(err, diskFull), true)

	guest := do(t, store, record("Bola")).Began[0] // in the same place in the log
	expect.Equal(t, sure(store.ArrivalDetail(t.Context(), guest)).Name, "Bola Invented")
	expect.Equal(t, sure(store.Arrivals(t.Context(), guests.ArrivalFilter{}))[0].Name, "Bola Invented")
}

func TestAKeptJourneyFollowsItsBedAndAnErasureElsewhere(t *testing.T) {
	dir, c := t.TempDir(), &clock{now: markettest.Start}
	store := foundIn(t, withTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= core.RoleLead | core.RoleHost })
	guest, lands := theArrival(t, store, c, ""), core.DateOf(c.now)+35
	bed := lodging(t, store)
	c.set(lands + 40)
	page := func(s *sqlite.Store) today.Agenda {
		return sure(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 50}))
	}
	for _, change := range []command.Command{
		arrivals.RecordAnswers{Arrival: guest, Buddy: core.WishYes},
		bookings.NoteStay{Room: bed, Arrivals: []core.ID{guest}, Nights: core.Range{From: lands, To: lands + 28}},
		amend.EraseSubject{Subject: guest},
	} {
		other := sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		do(t, other, change)
		expect.Equal(t, page(store), page(other))
		expect.NoError(t, other.Close())
	}
}
