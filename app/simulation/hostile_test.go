//go:build trials

package simulation_test

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// misuse writes entries that no command would produce.
func (w *world) misuse() {
	m := w.named(mallory)
	facts := w.unauthorised(m)
	keeper := w.Rand().IntN(3) == 0
	if keeper {
		if m = w.any(); m == w.named(mallory) {
			return
		}
		facts = w.doubled(m)
	}
	if len(facts) == 0 || !m.node.Up() || !m.mayWrite() {
		return
	}
	w.acting(m, func() {
		if refs := m.write(pick(w, facts)); len(refs) == 1 {
			e := m.wrote[len(m.wrote)-1]
			w.hostile[e.hash] = true
			if !keeper {
				w.banned[e.hash] = e.Kind
			}
			w.faults["hostile acts"]++
		}
		m.runDuties()
	})
}

// unauthorised is what a host without a room has no authority for.
func (w *world) unauthorised(m *machine) (all []core.Draft) {
	me := m.view().Actor()
	add := func(subject core.ID, facts ...core.Fact) {
		for _, f := range facts {
			all = append(all, core.Draft{Subject: subject, Fact: f})
		}
	}
	victim := w.any()
	add(m.state.sys.ID,
		&core.MemberRevoked{Device: victim.id(), LastGood: 1},
		&core.MemberRoles{Person: me.Person, Org: me.Org, Roles: core.RoleCoordinator | core.RoleRegistrar},
		&core.MemberInvited{Org: "RA2", Roles: core.RoleCoordinator, Key: oneUse("nobody's").PublicKey()},
		&core.CapSet{Percent: 100, From: core.DateOf(m.now()), Areas: m.firstCap()})
	if strings.HasSuffix(victim.name, m.name) {
		all = all[1:] // anybody may revoke their own machine or a copy of it
	}
	add(core.ID{}, &core.PartsErased{Refs: []core.Ref{{Device: w.machines[2].id(), Seq: 2}}})
	for _, r := range m.state.rooms() {
		if r.Facts.Host == me.Person {
			continue
		}
		for _, b := range r.Bookings { // also where the calendar was handed to this machine: it lacks the host's consent
			add(r.ID, &core.KeeperAccepted{
				Booking: b.ID, By: r.Facts.Host, Via: core.Via(w.Rand().IntN(3)), Dates: b.Facts.Dates, Deadline: core.InstantOf(m.now()) + 86400,
			})
		}
		if r.Keeper == m.id() {
			continue
		}
		add(r.ID,
			&core.KeeperTaken{To: m.id(), Ends: r.Kept.Opened, Last: core.Ref{Device: r.Keeper, Seq: 1}},
			&core.RoomMoved{To: core.RoomRetired},
			&core.RoomPriced{Week: 1, Cap: r.Cap},
			&core.RoomRules{On: true, For: core.InstantAny},
			&core.KeeperBlocked{Ranges: []core.Range{w.dates(m)}})
		if k := m.state.sys.Devices[r.Keeper]; k == nil || k.Person != me.Person { // a calendar on the person's other computer may be handed on
			add(r.ID, &core.KeeperHanded{To: m.id(), Ends: r.Kept.Opened})
		}
		for _, b := range r.Bookings {
			add(r.ID,
				&core.KeeperReleased{Booking: b.ID},
				&core.BookingConsented{Booking: b.ID}, &core.BookingDeclined{Booking: b.ID},
				&core.BookingConfirmed{Booking: b.ID}, &core.BookingWithdrawn{Booking: b.ID},
				&core.BookingCancelled{Booking: b.ID, Side: core.Side(w.Rand().IntN(3))},
				&core.BookingArrivedOn{Booking: b.ID, On: b.Dates.From})
		}
	}
	return all
}

func (m *machine) firstCap() (areas []core.CapArea) {
	for _, a := range m.state.sys.Caps[0].Areas {
		areas = append(areas, a)
	}
	slices.SortFunc(areas, func(a, b core.CapArea) int {
		if a.Area < b.Area {
			return -1
		}
		return 1
	})
	return areas
}

// doubled returns double bookings that only a calendar's keeper can write.
func (w *world) doubled(m *machine) (all []core.Draft) {
	for _, r := range m.state.rooms() {
		if r.Keeper != m.id() {
			continue
		}
		for _, b := range r.Bookings {
			for _, dates := range []core.Range{b.Facts.Dates, w.dates(m)} {
				all = append(all, core.Draft{Subject: r.ID, Fact: &core.KeeperAccepted{
					Booking: b.ID, By: r.Facts.Host, Dates: dates, Deadline: core.InstantOf(m.now()) + 86400,
				}})
			}
			all = append(all, core.Draft{Subject: r.ID, Fact: &core.KeeperReleased{Booking: b.ID, From: b.Dates.From + 1}})
			for _, c := range b.Changes {
				all = append(all, core.Draft{Subject: r.ID, Fact: &core.KeeperChanged{Booking: b.ID, Change: c.ID, Dates: w.dates(m)}})
			}
		}
	}
	return all
}
