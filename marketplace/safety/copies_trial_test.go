//go:build trials

package safety_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

var histories = flag.Int("histories", 0, "how many random histories to play")

// history is a world in which nothing is shared until an event shares it. Hana is Ada's host or buddy.
type history struct {
	*world
	*rand.Rand
	max, reg    *computer // a second lead; a registrar, who cannot see stops
	person      core.ID   // Hana
	staff, hers []*computer
	removals    map[*computer]core.Ref
	requests    []request
	folders     map[*computer]string // each one's copy of the shared folder
	files       string
	reached     map[string]int
}

type request struct {
	entry  core.Ref
	barred []*computer // whose removal its computer had stored
}

// TestHistories judges by the entries in Hana's files. To repeat one, add its number to -run.
func TestHistories(t *testing.T) {
	reached := map[string]int{}
	for seed := range cmp.Or(*histories, expect.Rounds(20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := &history{world: newWorld(t), Rand: rand.New(rand.NewPCG(uint64(seed), 1)), reached: reached}
			h.begin()
			h.play()
		})
	}
	t.Log("checks made:", reached)
}

func anyOf[T any](h *history, all ...T) T { return all[h.IntN(len(all))] }

func (h *history) begin() {
	h.removals, h.folders, h.files = map[*computer]core.Ref{}, map[*computer]string{}, h.T.TempDir()
	h.max, h.reg = h.join("Max", core.RoleLead), h.join("Reg", core.RoleRegistrar)
	h.staff = []*computer{h.cora, h.lea, h.max}
	roles := anyOf(h, core.RoleHost, core.RoleHost|core.RoleLead, core.RoleVolunteer)
	h.person = h.add("Hana", roles)
	if roles == core.RoleVolunteer {
		offer := h.Do(h.lea, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1, Volunteer: h.person}}).Began[0]
		h.Do(h.lea, volunteers.AskVolunteer{Offer: offer, Arrival: h.ada})
	} else {
		h.book(h.lea, h.listFor(h.person, "1 Mill Lane"), h.ada, core.Range{From: h.today(), To: h.today() + 7})
	}
	for range anyOf(h, 0, 1, 1, 1, 2) {
		h.hers = append(h.hers, h.Invite(h.cora, members.InvitePerson{Person: h.person}))
	}
}

// play mixes random events into the usual order, which chance alone would seldom reach.
func (h *history) play() {
	random := []func(){h.joinAgain, h.request, h.report, h.removeAll, h.removeOne, h.resume, h.gossip, h.gossip, h.gossip, h.relay}
	for _, next := range []func(){h.report, h.removeAll, h.request, h.relay, h.request, h.relay} {
		for range h.IntN(3) {
			anyOf(h, random...)()
			h.check()
		}
		next()
		h.check()
	}
	h.Online = append(slices.Clone(h.staff), h.reg)
	h.Share()
	h.check()
}

// try runs a command, which may be refused on a computer that is not up to date.
func (h *history) try(on *computer, c command.Command) (command.Receipt, bool) {
	h.Now = h.Now.Add(time.Minute)
	r, err := on.Do(h.T.Context(), c)
	h.T.Logf("%s: %T %v", h.name(on), c, err)
	return r, err == nil && len(r.Refs) > 0
}

func (h *history) name(c *computer) string {
	names := map[*computer]string{h.cora: "Cora", h.lea: "Lea", h.max: "Max", h.reg: "Reg"}
	return cmp.Or(names[c], fmt.Sprint("Hana ", slices.Index(h.hers, c)))
}

// joinAgain tells the leads at once, because nobody can be warned of an invitation that has not reached them.
func (h *history) joinAgain() {
	if len(h.hers) < 2 {
		h.T.Log("Hana joins")
		h.Online = append(slices.Clone(h.staff), h.reg)
		h.hers = append(h.hers, h.Invite(h.reg, members.InvitePerson{Person: h.person}))
	}
}

func (h *history) request() {
	lead, from := anyOf(h, h.lea, h.lea, h.max, h.cora), h.today()+7*core.Date(1+len(h.requests))
	if h.IntN(2) == 0 {
		h.share(h.cora, lead)
	}
	r, ok := h.try(lead, bookings.RequestBooking{Room: h.noras, Arrivals: []core.ID{h.ada}, Dates: core.Range{From: from, To: from + 7}})
	expect.Equal(h.T, ok, true)
	x := request{entry: r.Refs[0]}
	for c, removal := range h.removals {
		if h.stores(lead, removal) {
			x.barred = append(x.barred, c)
		}
	}
	h.requests = append(h.requests, x)
}

// report checks that the stop changes nothing that Hana sees.
func (h *history) report() {
	lead := anyOf(h, h.staff...)
	watching := slices.DeleteFunc(slices.Clone(h.hers), func(c *computer) bool { return !h.removals[c].IsZero() })
	seen := func() (all []string) {
		h.Online = append(slices.Clone(watching), lead)
		h.Share()
		for _, c := range watching {
			all = append(all, h.pages(c)...)
		}
		return all
	}
	before := seen()
	h.try(lead, safety.StopPlacements{Subject: h.person, Why: anyOf(h, "", "She is afraid.")})
	expect.Equal(h.T, seen(), before, "the stop shows")
	h.reached["silent stop"] += len(watching)
	h.share(lead, h.cora)
}

func (h *history) pages(c *computer) (all []string) {
	for _, t := range h.tasks(c, "") {
		all = append(all, fmt.Sprint(t.Kind, t.Title, t.Detail, t.Also, t.Why, len(t.Ways())))
	}
	for _, b := range must(c.Bookings(h.T.Context(), bookings.BookingFilter{})) {
		all = append(all, fmt.Sprint(b.Booking, b.State, b.Guest, b.Dates))
	}
	for _, p := range must(c.Pairings(h.T.Context(), volunteers.PairingFilter{})) {
		all = append(all, fmt.Sprint(p.Pairing, p.State))
	}
	return all
}

func (h *history) resume() {
	h.try(h.cora, safety.ResumePlacements{Subject: h.person, Note: "A misunderstanding."})
}

func (h *history) removeAll() { h.removes(safety.RemoveComputers{Subject: h.person}, h.hers...) }

func (h *history) removeOne() {
	if len(h.hers) > 0 {
		c := anyOf(h, h.hers...)
		h.removes(members.RevokeDevice{Device: c.Store.Device()}, c)
	}
}

func (h *history) removes(command command.Command, computers ...*computer) {
	if r, ok := h.try(h.cora, command); ok {
		for _, c := range computers {
			h.removals[c] = cmp.Or(h.removals[c], r.Refs[len(r.Refs)-1])
		}
	}
}

func (h *history) anyone() *computer {
	return anyOf(h, slices.Concat(h.staff, h.hers, []*computer{h.reg})...)
}

func (h *history) gossip() { h.share(h.anyone(), h.anyone()) }

// relay tries to get a booking to Hana through a third computer.
func (h *history) relay() {
	third := anyOf(h, h.max, h.reg)
	h.share(h.lea, third)
	for _, c := range h.hers {
		h.share(third, c)
	}
}

func (h *history) share(from, to *computer) {
	if from == to {
		return
	}
	h.Now = h.Now.Add(time.Minute)
	way := anyOf(h, "link", "whole file", "file of changes", "folder")
	h.T.Logf("%s to %s by %s", h.name(from), h.name(to), way)
	before := must(to.Vector(h.T.Context()))
	switch way {
	case "link":
		if h.admits(from, to) && h.admits(to, from) {
			h.Send(from, to)
		}
	case "whole file":
		h.carry(from, to, nil)
	case "file of changes": // it was saved for Cora, but any member can import it
		hers := must(replication.Export(h.T.Context(), h.cora.Store, filepath.Join(h.files, "cora"), replication.Exporting{Replace: true}))
		h.carry(from, to, &hers)
	case "folder":
		h.syncFolder(from, to)
	}
	if len(before.Missing(must(to.Vector(h.T.Context())))) > 0 {
		h.reached[way]++
	}
}

func (h *history) admits(c, other *computer) bool {
	return must(c.Standings(h.T.Context()))[oplog.DeviceID(other.Store.Device())] == sqlite.AdmissionMember
}

// carry expects refusals, because a removed computer can neither save a file nor open a newer one.
func (h *history) carry(from, to *computer, since *replication.Contents) {
	file := filepath.Join(h.files, "carried")
	_, err := replication.Export(h.T.Context(), from.Store, file, replication.Exporting{Since: since, Replace: true})
	if err == nil {
		_, err = replication.Import(h.T.Context(), to.Store, file, replication.Importing{})
	}
	h.logRefusal(err)
}

// syncFolder brings only the files that one computer has just written, so everyone else's are late.
func (h *history) syncFolder(from, to *computer) {
	for _, file := range h.visitFolder(from) {
		name := must(filepath.Rel(h.folders[from], file))
		if h.folders[to] == "" {
			h.visitFolder(to)
		}
		expect.NoError(h.T, os.WriteFile(filepath.Join(h.folders[to], name), must(os.ReadFile(file)), 0o600))
	}
	h.visitFolder(to)
}

func (h *history) visitFolder(c *computer) (written []string) {
	shared := replication.SharedFolder(c.Store, func() time.Time { return h.Now })
	list := func() []string { return must(filepath.Glob(filepath.Join(h.folders[c], "*"))) }
	var before []string
	if h.folders[c] == "" {
		h.folders[c] = h.T.TempDir()
		_, err := shared.Use(h.T.Context(), h.folders[c], true)
		h.logRefusal(err)
	} else {
		before = list()
	}
	_, err := shared.Flush(h.T.Context())
	h.logRefusal(err)
	return slices.DeleteFunc(list(), func(file string) bool { return slices.Contains(before, file) })
}

func (h *history) logRefusal(err error) {
	if err != nil {
		h.T.Log(err)
	}
}

func (h *history) check() {
	var held []request
	for _, x := range h.requests {
		for _, c := range x.barred {
			expect.Equal(h.T, h.stores(c, x.entry), false, "a booking overtook the removal of", h.name(c))
			h.reached["removal holds"]++
		}
		if slices.ContainsFunc(h.hers, func(c *computer) bool { return h.stores(c, x.entry) }) {
			held = append(held, x)
		}
	}
	for _, lead := range h.staff {
		knowsOne := slices.ContainsFunc(held, func(x request) bool { return h.stores(lead, x.entry) })
		if knowsOne && len(must(safety.ReadAll(h.T.Context(), lead, safety.Stops))) > 0 {
			expect.Equal(h.T, h.isWarned(lead), true, h.name(lead), "is not told")
			h.reached["lead is told"]++
		}
	}
	for _, c := range h.hers {
		if !h.removals[c].IsZero() {
			continue
		}
		expect.Equal(h.T, h.admits(h.cora, c), true, "only a coordinator removes a computer")
		for _, t := range h.tasks(c, "") {
			expect.Equal(h.T, slices.Contains([]core.TaskKind{exposed, toRemove, toBook, toMove}, t.Kind), false, t.Title)
			expect.Equal(h.T, t.Why, "")
		}
	}
}
