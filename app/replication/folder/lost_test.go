package folder_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// tasks returns the titles of the user's tasks of one kind, a line each.
func (c *laptop) tasks(kind core.TaskKind) string {
	var titles []string
	for _, task := range must(c.Today(c.w.Context())).Tasks {
		if task.Kind == kind {
			titles = append(titles, task.Title)
		}
	}
	return strings.Join(titles, "\n")
}

func (c *laptop) backUp() (file string) {
	file = filepath.Join(c.w.TempDir(), "saved.backup")
	expect.NoError(c.w, c.Backup(c.w.Context(), file, nil))
	return file
}

func (c *laptop) restore(file string) {
	expect.NoError(c.w, c.Close())
	store, _, err := sqlite.Restore(c.w.Context(), file, c.Dir(), sqlite.Restoring{Options: c.w.options()})
	expect.NoError(c.w, err)
	c.attach(store)
}

// lose takes a laptop out of the world, and has a registrar remove it.
func (w *world) lose(c, registrar *laptop) {
	w.all = slices.DeleteFunc(w.all, func(other *laptop) bool { return other == c })
	registrar.do(members.RevokeDevice{Device: c.Device(), Reason: core.ReasonLost})
}

func (c *laptop) letLeadsAnswer() { c.do(amend.SetContact{LeadsAnswer: core.SwitchOn}) }

func TestAHostsComputerIsNoCopy(t *testing.T) {
	fullAndPartial(t, func(t *testing.T, roles core.Roles) {
		w, sue := newWorld(t)
		sue.admit("Hana", roles).use()
		sue.addGuest()
		w.rest(w.all...)
		w.wait(8 * day)
		expect.Equal(t, sue.tasks("back_up_work") != "", roles == core.RoleHost)
	})
}

func TestARemovalReadsTheFolderFirst(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	tom.addGuest()
	tom.pass()
	sue.download()
	w.lose(tom, sue)
	expect.Equal(t, sue.guests(), 1)
}

func TestTheRegistrarHearsOfWorkThatCameAfterARemoval(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	tom.addGuest()
	tom.pass()
	w.lose(tom, sue)
	expect.Contains(t, sue.tasks("work_missing"), "may be missing")

	sue.sync()
	expect.Equal(t, sue.guests(), 0)
	expect.Contains(t, sue.tasks("work_missing"), "Changes that Tom made since")
	expect.Contains(t, sue.tasks("work_missing"), "are missing")
}

func TestARestoredLeadHearsOfAnAnswerWithoutItsRequest(t *testing.T) {
	for name, leadKeepsCalendar := range map[string]bool{"her calendar": false, "the lead's calendar": true} {
		t.Run(name, func(t *testing.T) {
			w, sue := newWorld(t)
			hana := sue.admit("Hana", core.RoleHost).use()
			if leadKeepsCalendar {
				hana.letLeadsAnswer()
			}
			room := hana.listRoom()
			w.converge(w.all...)
			backup := sue.backUp()
			booking := sue.request(room, 0).Began[0]
			nights := must(sue.BookingDetail(t.Context(), booking)).Dates
			w.rest(w.all...)
			hana.do(bookings.AcceptBooking{Booking: booking})

			clear(w.cloud) // or Sue's own file would bring the request back
			sue.restore(backup)
			w.rest(w.all...)
			expect.Contains(t, sue.tasks("booking_missing"), "Hana agreed to take a guest from "+nights.String())
			expect.Contains(t, hana.tasks("booking_missing"), "is missing")
		})
	}
}

func TestARestoredHostGivesNoNightsAwayUntilSheHasCaughtUp(t *testing.T) {
	w, _, tom, hana := newScheme(t)
	room := hana.listRoom()
	w.converge(w.all...)
	booking := tom.request(room, 0)
	w.converge(w.all...)
	hana.do(bookings.AcceptBooking{Booking: booking.Began[0]})
	backup := hana.backUp()
	w.converge(w.all...)
	tom.do(bookings.ConfirmBooking{Booking: booking.Began[0]})
	w.converge(w.all...)

	w.wait(14 * day)
	hana.restore(backup)
	expect.Equal(t, hana.tasks("release_nights"), "")
	expect.Contains(t, hana.tasks("behind"), "since your backup")
	_, err := hana.Do(t.Context(), bookings.ReleaseBooking{Booking: booking.Began[0]})
	expect.Equal(t, core.CodeOf(err), core.Refused)

	w.rest(w.all...)
	expect.Equal(t, hana.stateOf(booking), core.StateConfirmed)
	expect.Equal(t, hana.tasks("behind"), "")
	next := tom.request(room, 3)
	w.converge(w.all...)
	hana.do(bookings.AcceptBooking{Booking: next.Began[0]})
	expect.Equal(t, hana.stateOf(next), core.StateAccepted)
}

func TestARestoredLeadHoldsNoNightsUntilSheHasCaughtUpOrIsAlone(t *testing.T) {
	for name, colleagueIsLost := range map[string]bool{"caught up": false, "alone": true} {
		t.Run(name, func(t *testing.T) {
			w, sue, tom, _ := newScheme(t)
			sue.do(members.ChangeRoles{Person: sue.person(), Org: "RA2", Roles: core.RoleRegistrar | leadAndHost})
			booking := sue.request(sue.listRoom(), 0)
			sue.restore(sue.backUp())
			sue.do(bookings.AcceptBooking{Booking: booking.Began[0]})
			expect.Equal(t, sue.stateOf(booking), core.StateRequested)

			if colleagueIsLost {
				clear(sue.disk.Files) // so that the removal's own reading brings no news
				w.lose(tom, sue)
			} else {
				w.rest(w.all...)
			}
			expect.Equal(t, sue.stateOf(booking), core.StateAccepted)
		})
	}
}

func TestAHostWhoJoinedAfterTheBackupCanBeInvitedAgain(t *testing.T) {
	w, sue := newWorld(t)
	backup := sue.backUp()
	who := members.InvitePerson{Name: "Hana", Org: "RA2", Roles: core.RoleHost}
	hana := w.join(sue.invite(who)).use()
	w.rest(w.all...)
	w.wait(time.Hour)
	sue.restore(backup)
	expect.Contains(t, sue.tasks("work_missing"), "may be missing")

	expect.NoError(t, replication.JoinAgain(t.Context(), hana.Store, sue.invite(who)))
	hana.listRoom()
	for range 4 {
		w.round(hana, sue)
	}
	expect.Equal(t, sue.rooms(), 1)
}

func TestFollowingHomeAfterARestoreLosesNothingThatWasInTheFolder(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	backup := tom.backUp()
	tom.addGuest()
	tom.pass()

	expect.NoError(t, tom.Close())
	onNewComputer := sqlite.Restoring{Recovery: filepath.Join(sue.Dir(), sqlite.RecoveryName), Options: w.options()}
	store, _, err := sqlite.Restore(t.Context(), backup, t.TempDir(), onNewComputer)
	expect.NoError(t, err)
	tom.attach(store)

	for range 3 {
		tom.removeOldComputerIfOffered()
		tom.sync()
		sue.sync()
	}
	expect.Equal(t, tom.guests(), 1)
	expect.Equal(t, tom.tasks("remove_old_computer"), "")
}

func (c *laptop) removeOldComputerIfOffered() {
	for _, task := range must(c.Today(c.w.Context())).Tasks {
		if task.Kind != "remove_old_computer" {
			continue
		}
		for _, way := range task.Ways() {
			c.do(way.Do)
		}
	}
}

func TestAHostSeesWhetherHerChangesHaveReachedAColleague(t *testing.T) {
	w, _, _, hana := newScheme(t)
	hana.listRoom()
	expect.Contains(t, must(hana.Delivery(t.Context())).Reached(), "have not reached")
	w.rest(w.all...)
	expect.Equal(t, must(hana.Delivery(t.Context())).Reached(), "Your changes have reached a colleague.")
}
