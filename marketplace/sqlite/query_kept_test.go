package sqlite_test

import (
	"errors"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// A store keeps journeys, plans and decrypted details between queries. None of that may show.
func TestAnOpenStoreAnswersLikeOneJustOpened(t *testing.T) {
	dir, c := t.TempDir(), &clock{markettest.Start}
	store := foundIn(t, withTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= m.RoleLead })
	me, random := sure(store.Me(t.Context())), rand.New(rand.NewPCG(1, 0))
	landing := func() m.ArrivalFacts {
		return m.ArrivalFacts{Org: me.Org, Group: "nurse", At: m.InstantOf(c.now.AddDate(0, 0, 1+random.IntN(70))), Airport: "LHR"}
	}
	var guests []m.ID
	for _, name := range []string{"Ada", "Bola", "Chidi", "Dara", "Efe", "Femi"} {
		guests = append(guests, do(t, store, m.RecordArrival{Facts: landing(), Personal: m.Personal{Given: name, Family: "Invented"}}).Began[0])
	}
	pages := func(s *sqlite.Store) []any {
		return []any{
			sure(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 500})),
			sure(s.Overview(t.Context(), today.OverviewFilter{GapFilter: m.GapFilter{Within: 90}})),
			sure(s.Arrivals(t.Context(), m.ArrivalFilter{})),
		}
	}
	for step := range 40 {
		guest := guests[random.IntN(len(guests))]
		switch step % 5 {
		case 0:
			do(t, store, m.NameTeam{Arrival: guest, Role: m.TeamPastoral, Person: me.Person})
		case 1, 2:
			c.set(m.DateOf(c.now) + m.Date(1+random.IntN(6)))
		case 3:
			do(t, store, m.ChooseSteps{Short: step%10 == 3})
		case 4:
			do(t, store, m.ChangeArrival{Arrival: guest, Facts: landing()})
		}
		fresh := sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		expect.Equal(t, pages(store), pages(fresh), "after step", step)
		expect.NoError(t, fresh.Close())
	}
}

func TestDetailsThatWereRolledBackAreNotRemembered(t *testing.T) {
	store, c := found(t, func(f *sqlite.Founding) { f.Roles |= m.RoleLead })
	facts := m.ArrivalFacts{Group: "nurse", At: m.InstantOf(c.now.AddDate(0, 0, 30)), Airport: "LHR"}
	record := func(name string) m.Command {
		return m.RecordArrival{Facts: facts, Personal: m.Personal{Given: name, Family: "Invented"}}
	}
	diskFull := errors.New("the disk is full")
	err := sqlite.DoAndRead(t.Context(), store, record("Ada"), func(fields map[m.Field]string) error {
		expect.Equal(t, fields[m.FieldGivenName], "Ada")
		return diskFull
	})
	expect.Equal(t, errors.Is(err, diskFull), true)

	guest := do(t, store, record("Bola")).Began[0] // in the same place in the log
	expect.Equal(t, sure(store.ArrivalDetail(t.Context(), guest)).Name, "Bola Invented")
	expect.Equal(t, sure(store.Arrivals(t.Context(), m.ArrivalFilter{}))[0].Name, "Bola Invented")
}

func TestAKeptJourneyFollowsItsBedAndAnErasureElsewhere(t *testing.T) {
	dir, c := t.TempDir(), &clock{markettest.Start}
	store := foundIn(t, withTables(t, dir), c, func(f *sqlite.Founding) { f.Roles |= m.RoleLead | m.RoleHost })
	guest, lands := arrival(t, store, c, ""), m.DateOf(c.now)+35
	bed := lodging(t, store)
	c.set(lands + 40)
	page := func(s *sqlite.Store) today.Agenda {
		return sure(s.Agenda(t.Context(), today.Query{Every: true, Journeys: true, Limit: 50}))
	}
	for _, change := range []m.Command{
		m.RecordAnswers{Arrival: guest, Buddy: m.WishYes},
		m.NoteStay{Room: bed, Arrivals: []m.ID{guest}, Nights: m.Range{From: lands, To: lands + 28}},
		m.EraseSubject{Subject: guest},
	} {
		other := sure(sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now}))
		do(t, other, change)
		expect.Equal(t, page(store), page(other))
		expect.NoError(t, other.Close())
	}
}
