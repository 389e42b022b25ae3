package folder_test

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

var everyNthDay = flag.Int("every", 30, "replay one in so many days of the demo's year")

// change is one entry of the demo.
type change struct {
	at           time.Time
	author, size int
}

func demoChanges(b *testing.B) (all []change) {
	dir := b.TempDir()
	expect.NoError(b, demo.Build(b.Context(), dir, must(assets.Builtin()), markettest.Start, nil))
	store := must(sqlite.Open(b.Context(), dir, sqlite.Options{Now: func() time.Time { return markettest.Start }}))
	defer func() { expect.NoError(b, store.Close()) }()
	for author, log := range must(store.Heads(b.Context())) {
		expect.NoError(b, store.Runs(b.Context(), oplog.Range{Device: log.Device, From: 1, To: log.Seq}, func(run *oplog.Run) error {
			for _, r := range run.Records {
				entry := must(oplog.DecodeBody(oplog.Position{Seq: 1}, r.Body))
				all = append(all, change{entry.Clock.Time(), author, len(r.Body) + len(r.Private)})
			}
			return nil
		}))
	}
	slices.SortFunc(all, func(x, y change) int { return cmp.Or(x.at.Compare(y.at), x.author-y.author) })
	return all
}

// BenchmarkTraffic has 17 computers save as much as the demo's did, at the same times of day. They are open from 9 to 5,
// and take turns at 2 weeks' leave. Passes are 5 minutes apart.
func BenchmarkTraffic(b *testing.B) {
	const computers, step, guestSize = 17, 5 * time.Minute, 700
	changes := demoChanges(b)
	w := newLeads(b, computers)
	w.writes = nil
	days := 0
	for back := 364; back > 0; back -= *everyNthDay {
		opens, away := markettest.Start.AddDate(0, 0, -back), days/10%computers
		present := slices.Delete(slices.Clone(w.all), away, away+1)
		due := slices.DeleteFunc(slices.Clone(changes), func(c change) bool { return core.DateOf(c.at) != core.DateOf(opens) })
		for at := time.Duration(0); at <= 8*time.Hour; at += step {
			closing, bytes := at == 8*time.Hour, make([]int, len(present))
			for ; len(due) > 0 && (closing || due[0].at.Before(opens.Add(at))); due = due[1:] {
				bytes[due[0].author%len(present)] += due[0].size
			}
			for i, c := range present {
				for n := 0; n < bytes[i]; n += guestSize {
					c.addGuest()
				}
				c.download()
				if closing {
					must(c.shared.Flush(b.Context()))
				} else {
					c.pass()
				}
			}
			w.wait(step)
		}
		w.wait(16 * time.Hour)
		days++
	}
	written := 0
	for _, file := range w.writes {
		written += file.size
	}
	b.ReportMetric(float64(len(w.writes))/float64(days), "files/day")
	b.ReportMetric(float64(written)/1e6/float64(days), "MB/day")
}

// BenchmarkFolder measures one computer's work to share a change and receive one from each of the others, and then to
// find that nothing is new. The folder is in memory, so the time that a sync program takes is left out.
func BenchmarkFolder(b *testing.B) {
	for _, computers := range []int{5, 50} {
		b.Run(fmt.Sprint(computers), func(b *testing.B) {
			w := newLeads(b, computers)
			var busy, idle time.Duration
			for b.Loop() {
				for _, c := range w.all {
					c.addGuest()
				}
				busy += w.timedRound()
				busy += w.timedRound() // the first computers read what the later ones wrote
				for _, c := range w.all {
					expect.Equal(b, c.vector(), w.all[0].vector(), c.name)
				}
				w.sendReceipts()
				idle += w.timedRound()
			}
			turns := float64(b.N * computers)
			b.ReportMetric(1000*busy.Seconds()/turns, "busy-ms")
			b.ReportMetric(1000*idle.Seconds()/turns, "idle-ms")
		})
	}
}

// BenchmarkEnvelopes measures a full computer's work to share one change, and the size of its file, as hosts are added.
func BenchmarkEnvelopes(b *testing.B) {
	for _, hosts := range []int{5, 45} {
		b.Run(fmt.Sprint(hosts), func(b *testing.B) {
			w := newLeads(b, 2)
			sue := w.all[0]
			for n := range hosts {
				sue.admit(fmt.Sprint("Host ", n), core.RoleHost).use().listRoom()
			}
			w.rest(w.all...)
			for b.Loop() {
				sue.addGuest()
				sue.pass()
			}
			b.ReportMetric(float64(w.writes[len(w.writes)-1].size)/1e3, "KB/file")
		})
	}
}

// newLeads returns computers that use the folder and are up to date.
func newLeads(b *testing.B, computers int) *world {
	w, sue := newWorld(b)
	for n := 1; n < computers; n++ {
		sue.admit(fmt.Sprint("Lead ", n), core.RoleLead).carry(sue)
	}
	for _, c := range w.all[1:] { // by hand, because each would otherwise admit each of the others separately
		sue.carry(c)
		c.use()
	}
	w.sendReceipts()
	return w
}

// sendReceipts waits for as long as a receipt can be put off.
func (w *world) sendReceipts() {
	w.wait(15 * time.Minute)
	w.converge(w.all...)
}

// timedRound returns the time that one pass on every computer takes.
func (w *world) timedRound() (spent time.Duration) {
	w.wait(folder.Every)
	for _, c := range w.all {
		c.download()
		start := time.Now()
		c.pass()
		spent += time.Since(start)
	}
	return spent
}
