package arrivals_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// TestTwoComputersOneArrival has two leads change an arrival concurrently: whatever reads it then reads both changes,
// and once it is erased neither is left.
func TestTwoComputersOneArrival(t *testing.T) {
	ctx := t.Context()
	c := &storetest.Clock{Time: markettest.Start}
	founder := storetest.FoundIn(t, t.TempDir(), c)
	other := storetest.Invite(t, founder, c, t.TempDir(), "Ann Lee", "RA2", core.RoleLead)
	storetest.Exchange(t, founder, other)
	storetest.Exchange(t, founder, other)
	id := storetest.AddArrival(t, founder, c, "RA2")
	storetest.Exchange(t, founder, other)
	stood, err := founder.ArrivalDetail(ctx, id)
	if err != nil {
		t.Fatal(err)
	}
	change := func(s *sqlite.Store, airport string, p core.Personal) {
		c.Time = c.Time.Add(time.Minute)
		facts := core.ArrivalFacts{Org: "RA2", Group: stood.Group, At: stood.At, Airport: airport, Nights: stood.Nights}
		storetest.Do(t, s, arrivals.ChangeArrival{Arrival: id, Facts: facts, Personal: &p})
	}
	change(founder, "LGW", core.Personal{Given: "Adaeze", Family: "Nwosu-Hill", Flight: "BA 078"})
	change(other, "LHR", core.Personal{Given: "Adaeze", Family: "Nwosu", Phone: "+44 7700 900101", Reference: "A-17"})
	storetest.Exchange(t, founder, other)

	check := func(when string) {
		t.Helper()
		for _, s := range []*sqlite.Store{founder, other} {
			d, err := s.ArrivalDetail(ctx, id)
			expect.NoError(t, err, when)
			expect.Equal(t, d.Name, "Adaeze Nwosu-Hill", when)
			expect.Equal(t, d.Family, "Nwosu-Hill", when)
			expect.Equal(t, d.Flight, "BA 078", when)
			expect.Equal(t, d.Phone, "+44 7700 900101", when)
			expect.Equal(t, d.Ref, "A-17", when)
			expect.Equal(t, d.Airport, "LGW", when)
			expect.Equal(t, d.Alias, "Nurse, 7 December, LGW", when)
			for _, f := range []guests.ArrivalFilter{{Text: "nwosu-hill"}, {Text: "a-17"}, {Text: "7 december, lgw"}, {Sort: "name"}} {
				rows, err := s.Arrivals(ctx, f)
				expect.NoError(t, err, when)
				expect.Len(t, rows, 1, when)
				expect.Equal(t, rows[0].Name, "Adaeze Nwosu-Hill", when)
			}
			known, err := s.KnownArrivals(ctx)
			expect.NoError(t, err, when)
			expect.Len(t, known, 1, when)
			expect.Equal(t, known[0].Sealed, false, when)
			expect.Equal(t, known[0].Personal.Flight, "BA 078", when)
			expect.Equal(t, known[0].Personal.Phone, "+44 7700 900101", when)
		}
	}
	check("once they have met")
	if err := other.Rebuild(ctx); err != nil {
		t.Fatal(err)
	}
	if storetest.Digest(t, other) != storetest.Digest(t, founder) {
		t.Error("after a rebuild it comes to something else")
	}
	check("after a rebuild")

	told := func(s *sqlite.Store) (titles []string) {
		today, err := s.Today(ctx)
		if err != nil {
			t.Fatal(err)
		}
		for _, task := range today.Tasks {
			if task.Kind == command.TaskSeeReplaced {
				titles = append(titles, task.Title+". "+task.Detail)
			}
		}
		return titles
	}
	if all := append(told(founder), told(other)...); len(all) > 0 {
		t.Errorf("nothing was replaced, and they read %q", all)
	}
	change(founder, "LGW", core.Personal{Given: "Adaeze", Family: "Nwosu-Hill", Flight: "BA 080", Phone: "+44 7700 900101", Reference: "A-17"})
	change(other, "LGW", core.Personal{Given: "Adaeze", Family: "Nwosu-Hill", Flight: "BA 082", Phone: "+44 7700 900101", Reference: "A-17"})
	storetest.Exchange(t, founder, other)
	want := "You and Ann Lee both changed the details for Adaeze Nwosu-Hill. " +
		"The 2 computers were not connected to each other at the time. Their change was made later, so it replaced yours. Check that these details are correct: flight."
	if got := told(founder); len(got) != 1 || got[0] != want || len(told(other)) > 0 {
		t.Errorf("they read %q and %q", got, told(other))
	}
	c.Time = c.Time.AddDate(0, 0, 14)
	if got := told(founder); len(got) > 0 {
		t.Errorf("after two weeks they still read %q", got)
	}

	storetest.Do(t, founder, amend.EraseSubject{Subject: id})
	storetest.Exchange(t, founder, other)
	for _, s := range []*sqlite.Store{founder, other} {
		d, err := s.ArrivalDetail(ctx, id)
		expect.NoError(t, err)
		expect.Equal(t, d.Family+d.Flight+d.Phone+d.Ref, "")
		expect.Equal(t, d.Name, "Nurse, 7 December, LGW")
	}
	change(other, "LGW", core.Personal{Family: "Nwosu"})
	d, err := other.ArrivalDetail(ctx, id)
	expect.NoError(t, err)
	expect.Equal(t, d.Name, "Nwosu")
}
