//go:build trials

package folder_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/cryptotest"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

// TestSavedWorkIsThereOrNamed loses, removes and restores computers at random. Work that anyone was told was saved must
// then be there, or be named in a task for someone who can enter it again.
func TestSavedWorkIsThereOrNamed(t *testing.T) {
	eachHistory(t, 4, func(t *testing.T, seed uint64) {
		m := newMishaps(t, seed)
		for range 3 {
			for range 20 {
				m.step()
			}
			m.befall()
			m.rest(m.all...)
			m.checkWork()
		}
	})
}

type mishaps struct {
	*world
	rand    *rand.Rand
	sue     *laptop             // the registrar, who is also a lead
	rooms   map[core.ID]core.ID // by host
	backups map[*laptop]string
	removed []core.DeviceID
	saved   []savedWork
	asked   []request
}

type request struct {
	booking, host core.ID
	nights        core.Range
}

// savedWork is one step of a booking.
type savedWork struct {
	request
	by      core.ID
	name    string
	at      core.Instant
	reaches core.BookingState
}

func newMishaps(t *testing.T, seed uint64) *mishaps {
	cryptotest.SetGlobalRandom(t, seed)
	w, sue := newWorld(t)
	m := &mishaps{world: w, rand: rand.New(rand.NewPCG(seed, 2)), sue: sue, rooms: map[core.ID]core.ID{}, backups: map[*laptop]string{}}
	for _, name := range []string{"Tom", "Lea"}[:m.rand.IntN(3)] {
		sue.admit(name, core.RoleLead).use()
	}
	for _, name := range []string{"Hana", "Nora"} {
		host := sue.admit(name, core.RoleHost).use()
		if m.rand.IntN(2) == 0 {
			host.letLeadsAnswer()
		}
		m.rooms[host.person()] = host.listRoom()
	}
	w.converge(w.all...)
	for _, c := range w.all {
		m.backups[c] = c.backUp()
	}
	return m
}

func (m *mishaps) anyComputer() *laptop { return m.all[m.rand.IntN(len(m.all))] }

func (m *mishaps) step() {
	m.wait(time.Duration(1+m.rand.IntN(10)) * time.Minute)
	c := m.anyComputer()
	if m.rand.IntN(4) > 0 {
		c.sync()
	}
	if c.isPartial() {
		m.answer(c, core.StateAccepted, func(id core.ID) command.Command { return bookings.AcceptBooking{Booking: id} })
	} else {
		m.answer(c, core.StateConfirmed, func(id core.ID) command.Command { return bookings.ConfirmBooking{Booking: id} })
		m.ask(c)
	}
	switch m.rand.IntN(10) {
	case 0:
		m.backups[c] = c.backUp()
	case 1, 2: // the lid is closed before anything is shared
	default:
		c.pass()
	}
}

// ask requests a week that nobody else has asked for.
func (m *mishaps) ask(lead *laptop) {
	host := m.anyComputer()
	if !host.isPartial() {
		return
	}
	from := core.DateOf(markettest.Start) + 35 + core.Date(7*len(m.asked))
	r := request{host: host.person(), nights: core.Range{From: from, To: from + 7}}
	r.booking = lead.do(bookings.RequestBooking{Room: m.rooms[r.host], Arrivals: lead.addGuest().Began[:1], Dates: r.nights}).Began[0]
	m.asked = append(m.asked, r)
	m.note(lead, r, core.StateRequested)
}

// answer tries a step on every request. Most are refused, because this computer lacks them or it is not their turn.
func (m *mishaps) answer(c *laptop, reaches core.BookingState, step func(booking core.ID) command.Command) {
	for _, r := range m.asked {
		if _, err := c.Do(m.Context(), step(r.booking)); err == nil {
			m.note(c, r, reaches)
		}
	}
}

func (m *mishaps) note(c *laptop, r request, reaches core.BookingState) {
	m.saved = append(m.saved, savedWork{request: r, by: c.person(), name: c.name, at: core.InstantOf(m.now()), reaches: reaches})
}

func (m *mishaps) befall() {
	m.wait(time.Minute)
	c := m.anyComputer()
	if c == m.sue || m.rand.IntN(2) == 0 {
		m.Log("restored:", c.name, m.now())
		if m.rand.IntN(2) == 0 { // an only full computer would get its work back from its own file
			clear(m.cloud)
		}
		c.restore(m.backups[c])
		if c == m.sue {
			m.repeatChangesOfAccess()
		}
		return
	}

	m.Log("lost:", c.name)
	if m.rand.IntN(2) == 0 { // otherwise the sync program is behind
		m.sue.download()
	}
	owner, isReplaced := c.person(), c.isPartial() || m.rand.IntN(2) == 0
	for _, key := range c.allKeys() {
		m.sue.do(members.RevokeDevice{Device: key, Reason: core.ReasonLost})
		m.removed = append(m.removed, key)
	}
	m.all = slices.DeleteFunc(m.all, func(other *laptop) bool { return other == c })
	m.rest(m.all...)
	if isReplaced {
		next := m.join(m.sue.invite(members.InvitePerson{Person: owner})).use()
		m.rest(m.all...)
		m.backups[next] = next.backUp()
	}
}

// repeatChangesOfAccess does as Home says, if the restored registrar's removals and invitations have not come back.
func (m *mishaps) repeatChangesOfAccess() {
	m.shareEvery(time.Minute)
	standings := must(m.sue.Standings(m.Context()))
	for _, key := range m.removed {
		if standings[oplog.DeviceID(key)].IsMember() {
			m.expectAdvice("If you removed a computer")
			m.sue.do(members.RevokeDevice{Device: key, Reason: core.ReasonLost})
		}
	}
	for _, c := range m.all {
		if !standings[oplog.DeviceID(c.Device())].IsMember() {
			m.expectAdvice("new invitation")
			invitation := m.sue.invite(members.InvitePerson{Person: c.person()})
			expect.NoError(m, replication.JoinAgain(m.Context(), c.Store, invitation))
			m.shareEvery(8 * time.Hour) // a host's file is held back for a day, if she knows of a removal that has been lost
		}
	}
}

// shareEvery is for computers that cannot be expected to agree yet.
func (m *mishaps) shareEvery(interval time.Duration) {
	for range 5 {
		m.round(m.all...)
		m.wait(interval)
	}
}

func (m *mishaps) expectAdvice(words string) {
	m.Helper()
	expect.Contains(m, storetest.TaskText(m, m.sue.Store, today.Query{Kind: "work_missing"}), words)
}

// allKeys returns those that the registrar sees for the computer's owner, including any from before a restore.
func (c *laptop) allKeys() (keys []core.DeviceID) {
	for _, row := range must(c.w.all[0].Members(c.w.Context())) {
		for _, d := range row.Devices {
			if row.Person.ID == c.person() && !d.Revoked {
				keys = append(keys, d.ID)
			}
		}
	}
	return keys
}

// checkWork forgets the work that has gone, once it is named.
func (m *mishaps) checkWork() {
	m.saved = slices.DeleteFunc(m.saved, func(work savedWork) bool {
		there, err := m.sue.BookingDetail(m.Context(), work.booking)
		hasRequest, state := err == nil, there.Fold.State
		isWaitingForKeeper := work.reaches == core.StateAccepted && !there.Fold.Consent.IsZero()
		if hasRequest && (state >= work.reaches || isWaitingForKeeper) {
			expect.Equal(m, state <= core.StateConfirmed, true, "the booking has ended:", work, state)
			return false
		}

		isStrayYes := !hasRequest && work.reaches == core.StateAccepted
		if isNamed := m.isNamedAsMissing(work) || isStrayYes && m.isNamedAsStray(work); !isNamed {
			m.Errorf("nobody is told that %s’s work at %s has gone. The booking reached %s, and is %s (%v). Sue reads: %s",
				work.name, work.at, work.reaches, state, err, m.sue.tasks("work_missing"))
		}
		return true
	})
}

// isNamedAsMissing looks for a task, for its author or the registrar, about a time that includes it.
func (m *mishaps) isNamedAsMissing(work savedWork) bool {
	var titles string
	for _, c := range m.all {
		for title := range strings.Lines(c.tasks("work_missing")) {
			isAuthors := c.person() == work.by && strings.Contains(title, "you made")
			if isAuthors || strings.Contains(title, fmt.Sprint("that ", work.name, " made")) {
				titles += title
			}
		}
	}
	for since := core.InstantOf(markettest.Start); since <= work.at; since += 30 {
		if strings.Contains(titles, "since "+since.String()) {
			return true
		}
	}
	return false
}

func (m *mishaps) isNamedAsStray(work savedWork) bool {
	return strings.Contains(m.sue.tasks("booking_missing"), work.name+" agreed to take a guest from "+work.nights.String())
}
