//go:build trials

package folder_test

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/excerpt"
	"settle.example/settle/sync/oplog"
	"settle.example/settle/sync/replica"
)

// TestInvariantsWithHosts checks DESIGN.md's invariants 8 to 12.
func TestInvariantsWithHosts(t *testing.T) {
	eachHistory(t, 6, func(t *testing.T, seed uint64) {
		h := newHosts(t, seed)
		for range 160 {
			h.step(h.all[h.rand.IntN(len(h.all))])
		}
		h.comeToRest()
	})
}

type hosts struct {
	*history
	sue, tom       *laptop
	lea, pia, olga *laptop   // Lea may lose her role or computer, Pia may become a lead, and Olga has whole logs
	plain          []*laptop // those who have only ever been hosts

	rooms    map[*laptop]core.ID
	guestOf  map[core.ID][]core.ID // by booking
	moves    []bookings.MoveBooking
	onlyOlga core.Ref
	ended    bool // Lea's time as a lead
	endedAt  time.Time
	last     map[*laptop]lastWrite
}

// lastWrite is what may make a host write again.
type lastWrite struct {
	at      time.Time
	full    string // the full computers that she knew of
	name    string
	isOwing bool // after a command or a failure
}

func newHosts(t *testing.T, seed uint64) *hosts {
	cryptotest.SetGlobalRandom(t, seed)
	w, sue := newWorld(t)
	h := &hosts{
		history: &history{world: w, rand: rand.New(rand.NewPCG(seed, 1))}, sue: sue,
		rooms: map[*laptop]core.ID{}, guestOf: map[core.ID][]core.ID{}, last: map[*laptop]lastWrite{},
	}
	h.tom = sue.admit("Tom", core.RoleLead).use()
	h.lea = sue.admit("Lea", leadAndHost).use()
	for _, name := range []string{"Hana", "Nora", "Pia"} {
		h.plain = append(h.plain, sue.admit(name, core.RoleHost).use())
	}
	h.pia = h.plain[2]
	for _, c := range w.all[2:] {
		h.rooms[c] = c.listRoom()
	}
	w.converge(w.all...)
	h.olga = sue.admitAsBefore("Olga")
	h.rooms[h.olga], h.onlyOlga = h.olga.listRoom(), sue.onlyTell(h.olga)
	for _, c := range w.all {
		c.download()
	}
	w.onWrite = h.checkFile
	h.olga.use()
	return h
}

func (h *hosts) step(c *laptop) {
	h.work(c)
	switch {
	case c == h.tom && h.ended && h.now().Sub(h.endedAt) < 3*time.Hour:
		h.deliverFromHosts(c)
	case h.rand.IntN(3) == 0:
		h.deliverBadly(c)
	default:
		c.download()
	}
	h.wait([]time.Duration{30, 30, 30, 30, 30, 120, 120, 960}[h.rand.IntN(8)] * time.Second)
	if h.rand.IntN(15) == 0 {
		c.disk.Before = failing("create", syscall.ENOSPC)
	}
	h.pass(c)
	c.disk.Before = nil
	if h.olga.vector()[oplog.DeviceID(h.onlyOlga.Device)] == 0 {
		expect.Equal(h, slices.ContainsFunc(h.all, func(c *laptop) bool { return c.holds(h.onlyOlga) }), true, "Olga dropped the only copy")
	}
}

// deliverFromHosts keeps a lead from hearing of a removal directly.
func (h *hosts) deliverFromHosts(c *laptop) {
	for _, file := range h.writes {
		isHosts := slices.ContainsFunc(h.plain, func(host *laptop) bool { return host.name == file.by })
		if isHosts && c.disk.Files[file.name].Content == nil {
			c.disk.Put(file.name, h.cloud[file.name])
		}
	}
}

// try ignores refusals, since a computer may lack what the command names.
func (h *hosts) try(c *laptop, cmd command.Command) command.Receipt {
	isSecret := h.ended && c != h.lea && must(c.Admission(h.Context(), h.lea.id())) != sqlite.AdmissionMember
	r, err := c.Do(h.Context(), cmd)
	if _, isRefusal := errors.AsType[*core.Error](err); err != nil && (!isRefusal || core.CodeOf(err) == core.Damaged) {
		h.Fatalf("%s: %T: %v", c.name, cmd, err)
	}
	if last := h.last[c]; len(r.Refs) > 0 {
		last.isOwing = true
		h.last[c] = last
	}
	if isSecret {
		h.secret = append(h.secret, r.Refs...)
	}
	return r
}

func (h *hosts) work(c *laptop) {
	switch n := h.rand.IntN(40); {
	case c.isLocked():
	case n < 2 && !h.ended:
		h.sue.do(endings[slices.Sorted(maps.Keys(endings))[n]](h.lea))
		h.ended, h.endedAt = true, h.now()
	case n == 2 && slices.Contains(h.plain, h.pia):
		h.sue.do(h.pia.becomes(leadAndHost))
		h.plain = h.plain[:2]
	case n == 3 && len(h.guests) > 0:
		h.try(h.sue, amend.EraseSubject{Subject: h.guests[h.rand.IntN(len(h.guests))].Began[0]})
	case n < 8:
		c.raiseConcern()
	case n < 24 && h.rooms[c].IsZero():
		h.place(c)
	case n < 24:
		for _, b := range h.staysAt(c, c) {
			if b.State == core.StateRequested {
				h.try(c, bookings.AcceptBooking{Booking: b.Booking})
			}
		}
	}
}

// place confirms what has been accepted, and asks for a room for a new guest or for one who is moving.
func (h *hosts) place(c *laptop) {
	from := h.today() + 35 + core.Date(7*h.rand.IntN(8))
	request := bookings.RequestBooking{Room: h.rooms[h.all[2+h.rand.IntN(len(h.rooms))]], Dates: core.Range{From: from, To: from + 7}}
	for _, b := range must(c.Bookings(h.Context(), bookings.BookingFilter{})) {
		move := slices.IndexFunc(h.moves, func(m bookings.MoveBooking) bool { return m.To == b.Booking })
		switch {
		case b.State == core.StateAccepted && move >= 0:
			h.try(c, h.moves[move])
			h.moves = slices.Delete(h.moves, move, move+1)
		case b.State == core.StateAccepted:
			h.try(c, bookings.ConfirmBooking{Booking: b.Booking})
		case b.State == core.StateConfirmed && b.Room != request.Room && h.rand.IntN(2) == 0:
			request.Instead, request.Dates, request.Arrivals = b.Booking, b.Dates, h.guestOf[b.Booking]
		}
	}
	if request.Instead.IsZero() {
		h.guests = append(h.guests, c.addGuest())
		request.Arrivals = h.guests[len(h.guests)-1].Began[:1]
	}
	if r := h.try(c, request); len(r.Began) > 0 {
		if h.guestOf[r.Began[0]] = request.Arrivals; !request.Instead.IsZero() {
			h.moves = append(h.moves, bookings.MoveBooking{Booking: request.Instead, To: r.Began[0], Finish: true})
		}
	}
}

func (h *hosts) staysAt(host, on *laptop) []bookings.BookingRow {
	return slices.DeleteFunc(must(on.Bookings(h.Context(), bookings.BookingFilter{})), func(b bookings.BookingRow) bool { return b.Room != h.rooms[host] })
}

// pass expects a host to write only for a reason that has nothing to do with her news.
func (h *hosts) pass(c *laptop) {
	last, written := h.last[c], h.writesBy(c)
	isGone := c.disk.Files[last.name].Content == nil
	failed := c.pass().Failed
	if !slices.Contains(h.plain, c) {
		return
	}
	full := must(c.Standings(h.Context()))
	maps.DeleteFunc(full, func(_ oplog.DeviceID, is sqlite.Admission) bool { return is != sqlite.AdmissionMember })
	if h.writesBy(c) > written {
		hasReason := isGone || last.isOwing || last.full != fmt.Sprint(full) || h.now().Sub(last.at) >= time.Hour
		expect.Equal(h, hasReason, true, c.name, "has a reason to write")
		last = lastWrite{at: h.now(), full: fmt.Sprint(full), name: h.writes[len(h.writes)-1].name}
	} else {
		expect.Equal(h, last.isOwing && !failed, false, c.name, "kept a command back")
	}
	last.isOwing = last.isOwing || failed
	h.last[c] = last
}

func (h *hosts) checkFile(by *laptop, content []byte) {
	for _, c := range h.plain {
		text, _ := h.unpack(c, content)
		h.checkOnlyHers(c, text, by.name+"'s file")
	}
	_, runs := h.unpack(h.lea, content)
	for _, run := range runs {
		if slices.ContainsFunc(h.secret, func(ref core.Ref) bool {
			return oplog.DeviceID(ref.Device) == run.Device && run.First <= ref.Seq && ref.Seq <= run.Last()
		}) {
			h.Errorf("%s let a booking overtake the end of Lea's role", by.name)
		}
	}
}

// unpack returns all that a computer can read in a file, uncompressed, and the runs among it.
func (h *hosts) unpack(c *laptop, content []byte) (text []byte, runs []*oplog.Run) {
	plain := c.decrypt(content)
	if plain == nil {
		return nil, nil
	}
	header, _, err := c.shared.Describe(plain)
	expect.NoError(h, err)
	const fixed, head = len("settle/bundle/2\n") + 2*32 + 2*8 + 3*4, 32 + 8 + 32
	r := bufio.NewReader(bytes.NewReader(plain[fixed+head*len(header.Held)+8*len(header.Shown):]))
	text = slices.Clone(plain)
	for kind := must(r.ReadByte()); kind != 'E'; kind = must(r.ReadByte()) {
		if kind == 'R' {
			runs = append(runs, must(replica.UnpackRuns(must(replica.ReadFrame(r))))...)
			continue
		}
		var size uint32
		expect.NoError(h, binary.Read(r, binary.BigEndian, &size))
		item := make([]byte, size)
		if must(io.ReadFull(r, item)); kind != 'X' {
			continue
		}
		x := must(excerpt.ReadExcerpt(item))
		text = fmt.Append(text, x.Whole, x.Erased, x.Wants)
		for at, e := range excerpt.Items(x.Logs) {
			text = append(append(append(text, at.Device[:]...), e.Body...), e.Private...)
		}
	}
	for _, run := range runs {
		for _, e := range run.Records {
			text = append(append(append(text, run.Device[:]...), e.Body...), e.Private...)
		}
	}
	return text, runs
}

// checkOnlyHers allows the names of people who have been leads, but not their rooms. Someone who had whole logs keeps
// their keys, without their owners.
func (h *hosts) checkOnlyHers(c *laptop, text []byte, where string) {
	for other, room := range h.rooms {
		secrets := [][]byte{room[:]}
		if slices.Contains(h.plain, other) {
			person, device := other.person(), other.id()
			if secrets = append(secrets, person[:]); slices.Contains(h.plain, c) {
				secrets = append(secrets, device[:])
			}
		}
		for _, secret := range secrets {
			if other != c && (bytes.Contains(text, secret) || bytes.Contains(text, hex.AppendEncode(nil, secret))) {
				h.Errorf("%s tells %s of %s or her room", where, c.name, other.name)
			}
		}
	}
}

func (h *hosts) checkDisk(c *laptop) {
	expect.NoError(h, filepath.WalkDir(c.Dir(), func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			h.checkOnlyHers(c, must(os.ReadFile(path)), d.Name())
		}
		return err
	}))
}

func (h *hosts) comeToRest() {
	for _, c := range h.plain {
		h.checkDisk(c)
	}
	if h.rand.IntN(3) == 0 {
		clear(h.cloud)
	}
	for range 4 {
		for _, c := range h.all {
			c.download()
			h.pass(c)
		}
		h.wait(time.Hour)
	}
	members := slices.DeleteFunc(slices.Clone(h.all), (*laptop).isLocked)
	h.rest(members...)
	expect.Equal(h, h.sue.holds(h.onlyOlga), true)
	expect.Equal(h, h.lea.isLocked() || h.lea.isPartial(), h.ended, "Lea")
	expect.Equal(h, h.pia.isPartial(), slices.Contains(h.plain, h.pia), "Pia")
	for _, c := range members {
		expect.Equal(h, c.standing().IsBehind(), false, c.name)
		expect.Equal(h, h.sue.vector()[c.id()], c.vector()[c.id()], c.name)
		if c.isPartial() {
			expect.Equal(h, len(c.vector()), 1, c.name, "whole logs")
			expect.Equal(h, statesOf(h.staysAt(c, c)), statesOf(h.staysAt(c, h.sue)), c.name)
			h.checkDisk(c)
		}
	}
	h.checkAtRest(members)
	written := len(h.writes)
	h.wait(30 * time.Minute)
	h.round(members...)
	expect.Len(h, h.writes, written, "files at rest")
}

func statesOf(stays []bookings.BookingRow) map[core.ID]string {
	all := map[core.ID]string{}
	for _, b := range stays {
		if b.State == core.StateMoved { // a host is not told that a guest who never came has another room
			b.State = core.StateCancelled
		}
		all[b.Booking] = fmt.Sprint(b.State, b.Dates)
	}
	return all
}
