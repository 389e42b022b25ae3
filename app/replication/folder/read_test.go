package folder_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// leaveBehind gives a computer an earlier version, and lets it write a file.
func (c *laptop) leaveBehind() {
	c.shared.AsEarlier()
	c.w.wait(time.Hour)
	must(c.shared.Flush(c.w.Context()))
}

func (c *laptop) upgrade() { c.attach(c.Store) }

func TestAnEarlierVersionGetsNothingUntilItIsUpgraded(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	tom.leaveBehind()
	his, hers := tom.addGuest().Refs[0], sue.addGuest().Refs[0]
	for range 3 {
		w.round(tom, sue, hana)
	}
	expect.Equal(t, []bool{sue.holds(his), tom.holds(hers)}, []bool{true, false})
	expect.Contains(t, tom.pass().Problem, "Install the latest version")
	expect.Equal(t, sue.standing().CutOff()[0].Device, tom.Device())
	written := len(w.writes)
	w.round(tom, sue, hana)
	expect.Len(t, w.writes, written, "nobody writes in a loop")

	tom.upgrade()
	expect.Equal(t, tom.pass().Problem, "")
	expect.Equal(t, tom.holds(hers), true, "from the files that were too new")
	must(tom.shared.Flush(t.Context()))
	w.converge(sue, tom, hana)
	expect.Len(t, sue.standing().CutOff(), 0)
}

func TestAnEarlierFileThatStaysDoesNotNameAnUpgradedComputer(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	tom.leaveBehind()
	w.round(sue)
	expect.Len(t, sue.standing().CutOff(), 1)
	tom.carry(sue)
	w.rest(sue, hana)
	expect.Len(t, sue.standing().CutOff(), 0)
}

func TestARemovedComputerLocksWhateverItsVersion(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	tom.leaveBehind()
	sue.do(members.RevokeDevice{Device: tom.Device()})
	w.round(sue, tom)
	expect.Equal(t, tom.isLocked(), true)
	expect.Len(t, sue.standing().CutOff(), 0)
}

func TestWhoeverMakesAStopIsToldToPhoneALeadWhoIsCutOff(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	tom.leaveBehind()
	sue.do(safety.StopPlacements{Subject: must(hana.Me(t.Context())).Person})
	w.round(sue)
	tasks := must(sue.Agenda(t.Context(), today.Query{Kind: today.TaskPassOnStop, Limit: 10})).Tasks
	expect.Len(t, tasks, 1)
	expect.Contains(t, tasks[0].Detail, "Phone Tom. They may not have received the stop, so could still place someone. "+
		"They will not get it until they install the latest version")
}

func (c *laptop) standing() computer.Standing { return must(c.Delivery(c.w.Context())) }

func (c *laptop) task(kind core.TaskKind) (detail string) {
	for _, task := range must(c.Agenda(c.w.Context(), today.Query{Kind: kind, Limit: 1})).Tasks {
		detail = task.Detail
	}
	return detail
}

func TestHearingFromAnotherAbsenteeDoesNotEndTheWarning(t *testing.T) {
	for name, catchUp := range map[string]func(sue, tom *laptop){
		"by folder": func(sue, tom *laptop) { sue.w.converge(sue, tom) },
		"by hand":   (*laptop).carry,
	} {
		t.Run(name, func(t *testing.T) {
			w, sue, tom, hana := newSchemeWith(t, leadAndHost)
			una := sue.admit("Una", core.RoleLead).use()
			w.rest(w.all...)
			w.wait(40 * day)
			w.rest(sue, una)
			sue.addGuest()
			w.rest(sue, una)

			w.converge(tom, hana)
			expect.Contains(t, tom.standing().Warning(), computer.BehindWarning)
			expect.Contains(t, tom.task("behind"), "ask Sue and Una to open Settle")
			clear(w.cloud)
			w.converge(tom, hana)
			expect.Equal(t, tom.standing().IsBehind(), true, "after the files have gone")

			catchUp(sue, tom)
			expect.Equal(t, tom.standing().Warning(), "")
		})
	}
}

func TestUploadsThatStopAreNoticedButQuietColleaguesAreNot(t *testing.T) {
	w, sue, tom, hana := newScheme(t)
	sue.disk.Changed, hana.disk.Changed = func(string, []byte) {}, func(string, []byte) {}
	sue.addGuest()
	hana.raiseConcern()
	w.round(sue, tom, sue)
	w.wait(5 * day)
	sue.sync()
	expect.Equal(t, sue.standing().Fault(), "", "nobody has opened Settle")

	w.round(tom, sue, hana)
	expect.Equal(t, sue.task("changes_not_received"), computer.CheckUploads)
	expect.Equal(t, hana.standing().Fault(), "", "a concern must not show")

	sue.disk.Changed = sue.upload
	w.converge(sue, tom)
	expect.Equal(t, sue.standing().Fault(), "")
}

func TestAColleagueWhoOnlyReadsHasBeenSeen(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	w.wait(5 * day)
	w.round(tom, sue)
	seen := map[core.DeviceID]core.Date{}
	for _, c := range must(sue.Computers(t.Context())) {
		seen[c.Device] = c.Seen.Date()
	}
	expect.Equal(t, seen[tom.Device()], w.today())
}
