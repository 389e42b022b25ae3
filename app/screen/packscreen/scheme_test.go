package packscreen_test

import (
	"os"
	"testing"
	"time"

	"settle.example/settle/app/screen/packscreen"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// arrive records someone who lands on 20 January 2027, and has no bed.
func arrive(s *smallscheme.Scheme, org string, who core.Personal) core.ID {
	facts := core.ArrivalFacts{Org: org, Group: "nurse", At: core.InstantOf(time.Date(2027, time.January, 20, 10, 0, 0, 0, time.UTC)), Airport: "LHR", Nights: 28}
	return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: who}).Subjects[0]
}

var (
	anjaliMenon = core.Personal{Given: "Anjali", Family: "Menon", Email: "anjali@example.org"}
	kofiAnsah   = core.Personal{Given: "Kofi", Family: "Ansah"}
)

func openPack(s *smallscheme.Scheme, on *storetest.Computer, guest core.ID) *uitest.Desk {
	d := s.Desk(on)
	d.Put(packscreen.New(d, on.Store, ui.ToID(ui.PagePack, guest)))
	return d
}

func openPacks(s *smallscheme.Scheme, on *storetest.Computer, r ui.Route) *uitest.Desk {
	d := s.Desk(on)
	d.Put(packscreen.NewCohort(d, on.Store, r))
	return d
}

func readPack(s *smallscheme.Scheme, guest core.ID) *pack.Pack {
	s.T.Helper()
	p, err := pack.Read(s.T.Context(), s.Founder.Store, guest, s.Now)
	expect.NoError(s.T, err)
	return p
}

// wantSent checks that a guest's pack was sent today, and is up to date.
func wantSent(s *smallscheme.Scheme, guest core.ID) {
	s.T.Helper()
	on, changed := readPack(s, guest).Sent()
	expect.Equal(s.T, on, s.Today())
	expect.Equal(s.T, changed, "")
}

func landLater(f *core.ArrivalFacts) { f.At += 3 * core.Instant(time.Hour/time.Second) }

func contentOf(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	expect.NoError(t, err)
	return string(content)
}
