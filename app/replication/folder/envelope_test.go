package folder_test

import (
	"bytes"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/oplog"
)

// copyLogsTo gives another computer every whole log, as 0.12.0 did for any member.
func (c *laptop) copyLogsTo(other *laptop) {
	ctx := c.w.Context()
	for _, missing := range other.vector().Missing(c.vector()) {
		var runs []*oplog.Run
		expect.NoError(c.w, c.Runs(ctx, missing, func(run *oplog.Run) error {
			runs = append(runs, run)
			return nil
		}))
		expect.Len(c.w, must(other.Append(ctx, runs...)).Faults, 0)
	}
}

// admitAsBefore returns a host who has whole logs.
func (c *laptop) admitAsBefore(name string) *laptop {
	host := c.admit(name, leadAndHost)
	host.copyLogsTo(c)
	c.do(host.becomes(core.RoleHost))
	c.copyLogsTo(host)
	return host
}

// onlyTell gives a host a guest's record that no other computer in the folder has.
func (c *laptop) onlyTell(host *laptop) core.Ref {
	away := c.admit("Away", core.RoleLead)
	c.w.all = c.w.all[:len(c.w.all)-1]
	guest := away.addGuest()
	away.copyLogsTo(host)
	return guest.Refs[0]
}

func (w *world) writesBy(c *laptop) (n int) {
	for _, file := range w.writes {
		if file.by == c.name {
			n++
		}
	}
	return n
}

func TestAHostHearsOfARequestWithoutWriting(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	room := hana.listRoom()
	w.rest(w.all...)
	w.writes = nil
	booking := tom.request(room, 0)
	w.round(tom, hana)
	expect.Equal(t, hana.stateOf(booking), core.StateRequested)
	w.wait(20 * time.Minute)
	w.converge(w.all...)
	expect.Equal(t, w.writesBy(hana), 0)

	hana.do(bookings.AcceptBooking{Booking: booking.Began[0]})
	w.round(hana, sue, tom)
	expect.Equal(t, tom.stateOf(booking), core.StateAccepted)
}

func TestARequestWaitsForAHostWhoseFileHasGone(t *testing.T) {
	w, _, tom, hana := newScheme(t)
	room := hana.listRoom()
	w.rest(w.all...)
	clear(w.cloud)
	w.round(tom)
	booking := tom.request(room, 0)
	w.round(tom, hana)
	expect.Equal(t, hana.stateOf(booking), core.StateRequested)
}

func TestPhotosForAbsentHostsDoNotCrowdOutARequest(t *testing.T) {
	for name, haveFiles := range map[string]bool{"their files have gone": false, "their files are still there": true} {
		t.Run(name, func(t *testing.T) {
			w, sue, _, hana := newScheme(t)
			var absent []*laptop
			for range 4 { // her photos for 3 would fill a file
				absent = append(absent, w.join(sue.invite(members.InvitePerson{Person: hana.person()})).use())
			}
			w.converge(w.all...)
			if !haveFiles {
				clear(w.cloud)
			}
			var room core.ID
			for n := range 24 {
				if n%6 == 0 {
					room = hana.listRoom()
				}
				jpeg := append([]byte("\xff\xd8\xff"), bytes.Repeat([]byte{byte(n)}, 250<<10)...)
				hana.do(rooms.AddPhoto{Room: room, Photo: must(hana.PutPhoto(t.Context(), jpeg)), Width: 800, Height: 600, Size: len(jpeg)})
			}
			w.converge(hana, sue)
			booking := sue.request(room, 0)
			w.round(sue)
			w.round(absent...)
			for _, c := range absent {
				expect.Equal(t, c.stateOf(booking), core.StateRequested)
			}

			for range absent {
				w.wait(time.Hour)
				w.converge(w.all...)
			}
			for _, c := range absent {
				expect.Len(t, must(c.MissingBlobs(t.Context(), 100)), 0, "once she is back")
			}
		})
	}
}

func TestAHostWithWholeLogsUploadsWhatOnlySheHasAndDropsTheRest(t *testing.T) {
	w, sue := newWorld(t)
	tom := sue.admit("Tom", core.RoleLead).use()
	w.converge(sue, tom)
	olga := sue.admitAsBefore("Olga")
	guest := sue.onlyTell(olga)
	olga.use()
	for olga.vector()[sue.id()] > 0 {
		expect.AtMost(t, w.now().Sub(markettest.Start), 10*time.Minute)
		w.round(sue, olga)
	}
	expect.Equal(t, sue.holds(guest), true)
	expect.Equal(t, olga.vector(), oplog.VersionVector{olga.id(): sue.vector()[olga.id()]})
	expect.Equal(t, olga.standing().IsBehind(), false, "for lack of the logs that she has dropped")
	expect.Equal(t, olga.pass().CaughtUp, true)
}

func TestAHostsEarlierVersionGetsNothingUntilItIsUpgraded(t *testing.T) {
	w, sue := newWorld(t)
	olga := sue.admitAsBefore("Olga")
	olga.shared.AsEarlier()
	room := olga.use().listRoom()
	w.round(olga, sue)
	booking := sue.request(room, 0)
	w.round(sue, olga)
	expect.Contains(t, olga.pass().Problem, "Install the latest version")
	_, err := olga.BookingDetail(t.Context(), booking.Began[0])
	expect.Equal(t, core.CodeOf(err), core.NotFound)
	expect.Equal(t, sue.standing().CutOff()[0].Device, olga.Device())

	olga.upgrade()
	must(olga.shared.Flush(t.Context()))
	w.converge(sue, olga)
	expect.Equal(t, olga.stateOf(booking), core.StateRequested)
	expect.Len(t, sue.standing().CutOff(), 0)
}

func TestAnAnswerFromAnotherAbsenteeDoesNotEndAHostsWarning(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	una := sue.admit("Una", core.RoleLead).use()
	hana.listRoom()
	w.rest(w.all...)
	w.wait(40 * day)
	w.rest(sue, una)
	sue.addGuest() // which is no news to Hana, so she has no envelope from Sue
	w.rest(sue, una)

	w.converge(tom, hana)
	expect.NotEqual(t, hana.standing().Warning(), "", "Tom knows that he is behind")
	w.converge(sue, tom)
	w.converge(tom, hana)
	expect.Equal(t, hana.standing().Warning(), "")
}

func TestAnAcceptanceDoesNotOvertakeARemoval(t *testing.T) {
	for name, end := range endings {
		t.Run(name, func(t *testing.T) {
			w, sue, tom, hana := newScheme(t)
			lea := sue.admit("Lea", leadAndHost).use()
			room := hana.listRoom()
			w.converge(w.all...)
			sue.do(end(lea))
			booking := sue.request(room, 0)
			w.round(sue, hana)
			accepted := hana.do(bookings.AcceptBooking{Booking: booking.Began[0]}).Refs[0]
			hana.pass()
			last := tom.queue[len(tom.queue)-1]
			tom.disk.Put(last.name, last.content) // Sue's file has not arrived
			tom.pass()
			expect.Equal(t, tom.holds(accepted), false, "he would pass it on to Lea")
			w.round(tom)
			expect.Equal(t, tom.stateOf(booking), core.StateAccepted)
		})
	}
}

func TestARemovalThatOnlyAHostHoldsDoesNotCutHerOff(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	lea := sue.admit("Lea", core.RoleLead).use()
	w.converge(w.all...)
	sue.do(members.RevokeDevice{Device: lea.Device()})
	w.round(sue, hana)
	expect.Equal(t, must(hana.Admission(t.Context(), lea.id())), sqlite.AdmissionRevoked)
	clear(w.cloud) // and Sue's computer is never opened again
	hana.listRoom()
	w.round(hana, tom)
	w.wait(day)
	w.round(hana, tom)
	expect.Equal(t, tom.rooms(), 1)
}

func TestAHostsSecondComputerDoesNotWriteBecauseTheFirstDid(t *testing.T) {
	w, sue, _, hana := newScheme(t)
	second := w.join(sue.invite(members.InvitePerson{Person: hana.person()})).use()
	second.name = "Second"
	w.rest(w.all...)
	w.writes = nil
	hana.listRoom()               // it could as well be a duty, after a request
	w.converge(hana, sue, second) // Tom's file still lacks it
	expect.Equal(t, second.rooms(), 1)
	expect.Equal(t, w.writesBy(second), 0)
}
