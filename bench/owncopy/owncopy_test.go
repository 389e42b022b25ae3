//go:build unix

// Package owncopy_test measures a host's own copy: the same host in a system of 200 members and in one of 2,000, and a
// source that serves 100 or 1,000 partial computers.
//
// SETTLE_BENCH_MEMBERS names a folder that keeps the two systems between runs, as for bench/members.
package owncopy_test

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/bench/largesystem"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

const small, large = 200, 2000

func must[T any](v T, err error) T { return storetest.Must(v, err) }

// open returns a copy of one of a system's data folders.
func open(b *testing.B, systems string, size int, role string) *sqlite.Store {
	dir := filepath.Join(b.TempDir(), role)
	must(exec.Command("cp", "-Rp", filepath.Join(systems, strconv.Itoa(size), role), dir).Output())
	s := must(sqlite.Open(b.Context(), dir, sqlite.Options{}))
	b.Cleanup(storetest.Closing(b, s))
	return s
}

// processorTime is in milliseconds.
func processorTime(f func()) float64 {
	used := func() time.Duration {
		var u syscall.Rusage
		must(0, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return time.Duration(u.Utime.Nano() + u.Stime.Nano())
	}
	start := used()
	f()
	return (used() - start).Seconds() * 1000
}

func kibibytes(path string) float64 { return float64(must(os.Stat(path)).Size()) / 1024 }

// figures has each name's values in the smaller case and in the larger.
type figures map[string]*[2][]float64

func (f figures) add(name string, isLarge int, value float64) {
	if f[name] == nil {
		f[name] = new([2][]float64)
	}
	f[name][isLarge] = append(f[name][isLarge], value)
}

func (f figures) report(b *testing.B) {
	median := func(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }
	for name, values := range f {
		b.ReportMetric(median(values[1]), name)
		b.ReportMetric(median(values[1])/median(values[0]), name+"-times")
	}
}

func BenchmarkOwnCopy(b *testing.B) {
	systems := cmp.Or(os.Getenv("SETTLE_BENCH_MEMBERS"), b.TempDir())
	for _, size := range []int{small, large} {
		dir := filepath.Join(systems, strconv.Itoa(size))
		if _, err := largesystem.Read(dir); err != nil {
			must(largesystem.Build(b.Context(), dir, size, time.Now()))
		}
	}
	b.Run("host", func(b *testing.B) { measureHost(b, systems) })
	b.Run("source", func(b *testing.B) { measureSource(b, systems) })
	b.Run("upgrade", func(b *testing.B) { measureUpgrade(b, systems) })
}

// measureHost gives the host another computer, and then swaps transfer files with it.
func measureHost(b *testing.B, systems string) {
	ctx, f := b.Context(), figures{}
	var sources [2]*sqlite.Store
	var invite [2]members.InvitePerson
	for i, size := range []int{small, large} {
		sources[i] = open(b, systems, size, largesystem.Registrar)
		invite[i].Person = must(open(b, systems, size, largesystem.Host).Me(ctx)).Person
	}
	for b.Loop() {
		for i, source := range sources {
			dir, invitation := b.TempDir(), must(source.Invite(ctx, invite[i]))
			file := filepath.Join(dir, "invitation.settle")
			var host *sqlite.Store
			f.add("first-ms", i, processorTime(func() {
				must(0, replication.InvitationFile{Records: true}.Save(ctx, source, file, invitation))
				host = must(replication.Join(ctx, filepath.Join(dir, "data"), must(replication.ReadInvitation(file)), sqlite.Options{}))
			}))
			f.add("first-KiB", i, kibibytes(file))
			swap(b, host, source)
			swap(b, host, source)
			var size float64
			f.add("later-ms", i, processorTime(func() { size = swap(b, host, source) }))
			f.add("later-KiB", i, size)
			must(0, host.Close())
			f.add("store-%", i, 100*kibibytes(filepath.Join(host.Dir(), "settle.db"))/kibibytes(filepath.Join(source.Dir(), "settle.db")))
		}
	}
	f.report(b)
}

// swap carries a file each way, and returns their size in KiB.
func swap(b *testing.B, host, source *sqlite.Store) float64 {
	ctx, dir := b.Context(), b.TempDir()
	up, down := filepath.Join(dir, "up"), filepath.Join(dir, "down")
	must(replication.Export(ctx, host, up, replication.Exporting{NoPhotos: true}))
	theirs := must(replication.Import(ctx, source, up, replication.Importing{})).Contents
	must(replication.Export(ctx, source, down, replication.Exporting{Since: &theirs}))
	must(replication.Import(ctx, host, down, replication.Importing{}))
	return kibibytes(up) + kibibytes(down)
}

// measureSource answers a tenth of the large system's partial computers, and then 10 times as many. All are up to date.
func measureSource(b *testing.B, systems string) {
	ctx, source, f := b.Context(), open(b, systems, large, largesystem.Registrar), figures{}
	_, key, err := source.Identity(ctx)
	must(0, err)
	lists := map[oplog.DeviceID]*excerpt.List{}
	keys := must(largesystem.Read(filepath.Join(systems, strconv.Itoa(large)))).Keys
	for device := range must(source.Recipients(ctx)).Partial {
		if len(lists) < 1000 && slices.Contains(keys, device.String()) {
			a := must(source.AnswerFor(ctx, oplog.Place{Device: device}, nil))
			for _, item := range excerpt.Items(a.Excerpt.Logs) {
				item.Body, item.Private = nil, nil
			}
			held := &excerpt.List{From: device, Whole: a.Held, Loose: a.Excerpt.Logs}
			owner := must(identity.Open(filepath.Join(systems, strconv.Itoa(large), largesystem.Keys, device.String()), identity.Lock{}))
			must(0, source.NoteList(ctx, held, must(held.Sign(owner)), time.Now()))
			lists[device] = held
		}
	}
	for b.Loop() {
		for i, count := range []int{len(lists) / 10, len(lists)} {
			f.add("serve-ms", i, processorTime(func() {
				for device, held := range lists {
					if count--; count >= 0 {
						must(must(source.AnswerFor(ctx, oplog.Place{Device: device}, held)).Excerpt.Sign(key))
					}
				}
			}))
		}
	}
	f.report(b)
	file := filepath.Join(b.TempDir(), "everyone")
	b.ReportMetric(processorTime(func() { must(replication.Export(ctx, source, file, replication.Exporting{NoPhotos: true})) })/1000, "file-s")
	b.ReportMetric(kibibytes(file)/1024, "file-MiB")
	b.ReportMetric(float64(len(lists)), "envelopes")
}

// measureUpgrade has a host with every record drop other people's.
func measureUpgrade(b *testing.B, systems string) {
	f := figures{}
	for b.Loop() {
		for i, size := range []int{small, large} {
			host, source := open(b, systems, size, largesystem.Host), open(b, systems, size, largesystem.Registrar)
			f.add("drop-ms", i, processorTime(func() { storetest.Visit(b, host, source) }))
		}
	}
	f.report(b)
}
