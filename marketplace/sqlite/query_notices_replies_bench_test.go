package sqlite_test

import (
	"fmt"
	"runtime"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// cohortReplies returns a store that is asking n hosts in turn, and their acceptances.
func cohortReplies(t testing.TB, n int) (*sqlite.Store, reply.Mail) {
	s, c := storetest.Found(t)
	from := core.DateOf(c.Time) + 30
	for i := range n {
		room := storetest.AddRoom(t, s, c, int32(i%10))
		guest := storetest.Do(t, s, storetest.Nurse(from, "Guest", fmt.Sprint(i))).Began[0]
		storetest.Do(t, s, bookings.CallHosts{Arrivals: []core.ID{guest}, Nights: core.Range{From: from, To: from + 28}, Rooms: []core.ID{room}})
	}
	var emails []string
	for _, n := range storetest.Must(s.Notices(t.Context(), core.ID{})) {
		emails = append(emails, fmt.Sprintf("From: %s\nSubject: Accept (%.10s) [%s]\n\nThanks", n.Name, n.ID.String(), n.Check()))
	}
	return s, storetest.MailOf(emails...)
}

// importCohort returns the allocations and time that it takes to preview and save n replies.
func importCohort(t testing.TB, n int) (allocations, seconds float64) {
	s, mail := cohortReplies(t, n)
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	start := time.Now()
	plan := storetest.Must(storetest.Must(reply.Preview(t.Context(), s, mail)).Save(t.Context(), s))
	seconds = time.Since(start).Seconds()
	runtime.ReadMemStats(&after)
	expect.Equal(t, plan.Count(reply.Saved), n, plan.Items[0].Reason)
	return float64(after.Mallocs - before.Mallocs), seconds
}

// One import of 60 is too short to time, so 5 run on each side of the import of 600.
func BenchmarkReplies(b *testing.B) {
	seconds := map[int]float64{}
	for b.Loop() {
		for _, n := range []int{60, 60, 60, 60, 60, 600, 60, 60, 60, 60, 60} {
			_, took := importCohort(b, n)
			seconds[n] += took
		}
	}
	b.ReportMetric(seconds[600]/float64(b.N), "s-600")
	b.ReportMetric(seconds[600]/(seconds[60]/10), "times")
}
