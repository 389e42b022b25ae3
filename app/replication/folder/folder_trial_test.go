//go:build trials

package folder_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

var (
	histories    = flag.Uint64("histories", 0, "how many random histories to play")
	firstHistory = flag.Uint64("history", 1, "the seed of the first")
)

// TestInvariants plays each history twice, because concerns must change no write times. DESIGN.md lists the rest.
func TestInvariants(t *testing.T) {
	eachHistory(t, 10, func(t *testing.T, seed uint64) {
		plain := play(t, seed, func(*laptop) bool { return false })
		concerned := play(t, seed, func(c *laptop) bool { return plain.removed == nil || c.name != plain.removed.name })
		expect.Equal(t, concerned.writeTimes(), plain.writeTimes(), "write times with and without concerns")
		concerned.recover()
	})
}

func eachHistory(t *testing.T, usually uint64, test func(t *testing.T, seed uint64)) {
	for seed := range cmp.Or(*histories, expect.Rounds(usually)) {
		seed += *firstHistory
		t.Run(fmt.Sprint(seed), func(t *testing.T) { test(t, seed) })
	}
}

type history struct {
	*world
	rand     *rand.Rand
	concerns func(*laptop) bool // who raises them

	guests  []command.Receipt
	removed *laptop
	secret  []core.Ref // saved by computers that knew of the removal
	held    map[*laptop]oplog.VersionVector
	erased  map[*laptop]map[core.Ref]bool
	sent    []parcel
}

// othersFiles are in the folder too, and must stay.
var othersFiles = []string{"Rota.xlsx", "Invitation for Tom.settle", "0123456789abcdef.settle"}

func play(t *testing.T, seed uint64, concerns func(*laptop) bool) *history {
	cryptotest.SetGlobalRandom(t, seed)
	w, sue := newWorld(t)
	h := &history{
		world: w, rand: rand.New(rand.NewPCG(seed, 0)), concerns: concerns,
		held: map[*laptop]oplog.VersionVector{}, erased: map[*laptop]map[core.Ref]bool{},
	}
	for _, name := range othersFiles {
		w.cloud[name] = []byte("not Settle's")
	}
	w.onWrite = h.checkReaders
	for _, name := range []string{"Tom", "Lea", "Max"} {
		sue.admit(name, core.RoleLead).use()
	}
	sue.admit("Hana", core.RoleHost).use()
	for range h.rand.IntN(4) {
		w.round(w.all...)
	}
	for range 60 {
		c := w.all[h.rand.IntN(len(w.all))]
		h.work(c)
		cryptotest.SetGlobalRandom(t, h.rand.Uint64()) // so that a concern changes no later key or name
		h.deliverBadly(c)
		w.wait([]time.Duration{30, 30, 30, 30, 120, 120, 960, 4000}[h.rand.IntN(8)] * time.Second)
		if h.rand.IntN(10) == 0 {
			c.disk.Before = failing("create", syscall.ENOSPC)
		}
		c.pass()
		c.disk.Before = nil
		h.check(c)
	}
	return h
}

func (h *history) work(c *laptop) {
	sue := h.all[0]
	switch n := h.rand.IntN(40); {
	case c.isLocked():
	case n < 14 && c.isPartial():
		c.listRoom()
	case n < 14:
		guest := c.addGuest()
		h.guests = append(h.guests, guest)
		if h.knowsOfRemoval(c) {
			h.secret = append(h.secret, guest.Refs[0])
		}
	case n < 20:
		if h.concerns(c) {
			c.raiseConcern()
		}
	case n < 23 && len(h.guests) > 0:
		_, _ = c.Do(h.Context(), amend.EraseSubject{Subject: h.guests[h.rand.IntN(len(h.guests))].Began[0]}) // if it is here
	case n < 25 && h.removed == nil && c != sue && must(sue.Admission(h.Context(), c.id())).IsMember():
		sue.do(members.RevokeDevice{Device: c.Device()})
		h.removed = c
	case n == 25 && len(h.all) < 6:
		must(sue.admit("Nia", core.RoleLead).shared.Use(h.Context(), h.path, true))
	case n == 26 && h.rand.IntN(3) == 0:
		h.wait(40 * day)
	}
}

// deliverBadly loses, delays, cuts and repeats files. A deletion can overtake the file that replaces it.
func (h *history) deliverBadly(c *laptop) {
	// Deletions use no random numbers, because their order depends on names.
	keepDeleted, queue := h.rand.IntN(3) == 0, c.queue
	c.queue = nil
	for _, d := range queue {
		if d.content == nil {
			if !keepDeleted {
				c.disk.Put(d.name, nil)
			}
			continue
		}
		h.sent = append(h.sent, d)
		switch h.rand.IntN(12) {
		case 0:
		case 1, 2:
			c.queue = append(c.queue, d)
		case 3:
			c.disk.Put(d.name, d.content[:len(d.content)*h.rand.IntN(100)/100])
			c.queue = append(c.queue, d)
		case 4:
			old := h.sent[h.rand.IntN(len(h.sent))]
			c.disk.Put(strings.Replace(old.name, ".", "-LAPTOP.", 1), old.content)
			fallthrough
		default:
			c.disk.Put(d.name, d.content)
		}
	}
}

func (h *history) knowsOfRemoval(c *laptop) bool {
	return h.removed != nil && must(c.Admission(h.Context(), h.removed.id())) == sqlite.AdmissionRevoked
}

// checkReaders expects only an empty notice to be encrypted to a computer that the writer knows to be removed.
func (h *history) checkReaders(by *laptop, content []byte) {
	if !h.knowsOfRemoval(by) {
		return
	}
	if plain := h.removed.decrypt(content); plain != nil {
		header, purpose, err := by.shared.Describe(plain)
		if err != nil || purpose != "removed" || len(header.Held)+int(header.Entries)+header.Photos > 0 {
			h.Errorf("%s wrote a file of %s for the removed computer (%v)", by.name, purpose, err)
		}
	}
}

func (h *history) check(c *laptop) {
	held := c.vector()
	for log, seq := range h.held[c] {
		expect.AtLeast(h, held[log], seq, c.name, "lost entries")
	}
	h.held[c] = held
	erased := map[core.Ref]bool{}
	for _, guest := range h.guests {
		ref := guest.Refs[0]
		_, there, err := c.Part(h.Context(), oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
		expect.NoError(h, err)
		expect.Equal(h, there && h.erased[c][ref], false, c.name, "has erased details again")
		erased[ref] = h.erased[c][ref] || !there && h.hasErased(c, guest)
	}
	h.erased[c] = erased
	var elsewhere uint64
	for _, other := range h.all {
		if other != c && (other != h.removed || !h.knowsOfRemoval(c)) {
			elsewhere = max(elsewhere, other.vector()[c.id()])
		}
	}
	expect.AtMost(h, c.status().Shared, elsewhere, c.name, "counts too much as shared")
	if c == h.removed {
		expect.Equal(h, slices.ContainsFunc(h.secret, c.holds), false, "an entry overtook the removal")
	}
}

// hasErased tells missing details that were erased from those that are still to come.
func (h *history) hasErased(c *laptop, guest command.Receipt) bool {
	ref := guest.Refs[0]
	return c.holds(ref) && !slices.Contains(must(c.Owed(h.Context(), 1000)), oplog.Place{Device: oplog.DeviceID(ref.Device), Seq: ref.Seq})
}

func (h *history) writeTimes() (all []string) {
	for _, w := range h.writes {
		all = append(all, fmt.Sprint(w.by, " ", w.at))
	}
	return all
}

// recover lets files flow again, sometimes from an empty folder.
func (h *history) recover() {
	if h.rand.IntN(3) == 0 {
		for name := range h.cloud {
			if !slices.Contains(othersFiles, name) {
				delete(h.cloud, name)
			}
		}
	}
	for range 5 { // concerns only travel in routine files
		h.round(h.all...)
		h.wait(time.Hour)
	}
	members := slices.DeleteFunc(slices.Clone(h.all), func(c *laptop) bool { return c == h.removed })
	h.rest(members...)
	for _, c := range h.all {
		h.check(c)
		expect.Equal(h, c.isLocked(), c == h.removed, c.name, "is locked")
	}
	for _, name := range othersFiles {
		expect.Equal(h, string(h.cloud[name]), "not Settle's", name)
	}
	h.checkAtRest(members)
}

func (h *history) checkAtRest(members []*laptop) {
	for _, c := range members {
		files := 0
		for _, content := range h.cloud {
			if header, _, err := c.shared.Describe(c.decrypt(content)); err == nil && header.From == c.id() {
				files++
				expect.Equal(h, header.Entries, 0, c.name, "still has entries in the folder")
			}
		}
		expect.AtMost(h, files, 2, c.name, "files at rest")
		expect.Equal(h, c.status().Waits(), 0, c.name, "changes without a receipt")
		opened, written := c.disk.Opened, len(h.writes)
		expect.Equal(h, c.pass().Problem, "", c.name)
		expect.Equal(h, c.disk.Opened-opened+len(h.writes)-written, 0, c.name, "files opened or written by an idle pass")
	}
}
