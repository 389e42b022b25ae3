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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// A store keeps journeys, plans and decrypted details between queries. None of that may show.
func TestAnOpenStoreAnswersLikeOneJustOpened(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	store := storetest.FoundIn(t, storetest.WithTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	me, random := storetest.Must(store.Me(t.Context())), rand.New(rand.NewPCG(1, 0))
	landing := func() core.ArrivalFacts {
		return core.ArrivalFacts{Org: me.Org, Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 1+random.IntN(70))), Airport: "LHR"}
	}
	var guestIDs []core.ID
	for _, name := range []string{"Ada", "Bola", "Chidi", "Dara", "Efe", "Femi"} {
		guestIDs = append(guestIDs, storetest.Do(t, store, arrivals.RecordArrival{Facts: landing(), Personal: core.Personal{Given: name, Family: "Invented"}}).Began[0])
	}
	pages := func(s *sqlite.Store) []any {
		return []any{
			storetest.Must(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 500})),
			storetest.Must(s.Overview(t.Context(), today.OverviewFilter{GapFilter: arrivals.GapFilter{Within: 90}})),
			storetest.Must(s.Arrivals(t.Context(), guests.ArrivalFilter{})),
		}
	}
	for step := range 40 {
		guest := guestIDs[random.IntN(len(guestIDs))]
		switch step % 5 {
		case 0:
			storetest.Do(t, store, arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Person: me.Person})
		case 1, 2:
			c.SetDay(core.DateOf(c.Time) + core.Date(1+random.IntN(6)))
		case 3:
			storetest.Do(t, store, arrivals.ChooseSteps{Short: step%10 == 3})
		case 4:
			storetest.Do(t, store, arrivals.ChangeArrival{Arrival: guest, Facts: landing()})
		}
		fresh := storetest.Must(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		expect.Equal(t, pages(store), pages(fresh), "after step", step)
		expect.NoError(t, fresh.Close())
	}
}

func TestDetailsThatWereRolledBackAreNotRemembered(t *testing.T) {
	store, c := storetest.Found(t, func(f *sqlite.Founding) { f.Roles |= core.RoleLead })
	facts := core.ArrivalFacts{Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 30)), Airport: "LHR"}
	record := func(name string) command.Command {
		return arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: name, Family: "Invented"}}
	}
	diskFull := errors.New("the disk is full")
	err := sqlite.DoAndRead(t.Context(), store, record("Ada"), func(fields map[core.Field]string) error {
		expect.Equal(t, fields[core.FieldGivenName], "Ada")
		return diskFull
	})
	expect.Equal(t, errors.Is(err, diskFull), true)

	guest := storetest.Do(t, store, record("Bola")).Began[0] // in the same place in the log
	expect.Equal(t, storetest.Must(store.ArrivalDetail(t.Context(), guest)).Name, "Bola Invented")
	expect.Equal(t, storetest.Must(store.Arrivals(t.Context(), guests.ArrivalFilter{}))[0].Name, "Bola Invented")
}

func TestAKeptJourneyFollowsItsBedAndAnErasureElsewhere(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	store := storetest.FoundIn(t, storetest.WithTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= core.RoleLead | core.RoleHost })
	guest, lands := storetest.AddArrival(t, store, c, ""), core.DateOf(c.Time)+35
	bed := lodging(t, store)
	c.SetDay(lands + 40)
	page := func(s *sqlite.Store) today.Agenda {
		return storetest.Must(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 50}))
	}
	for _, change := range []command.Command{
		arrivals.RecordAnswers{Arrival: guest, Buddy: core.WishYes},
		bookings.NoteStay{Room: bed, Arrivals: []core.ID{guest}, Nights: core.Range{From: lands, To: lands + 28}},
		amend.EraseSubject{Subject: guest},
	} {
		other := storetest.Must(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		storetest.Do(t, other, change)
		expect.Equal(t, page(store), page(other))
		expect.NoError(t, other.Close())
	}
}
