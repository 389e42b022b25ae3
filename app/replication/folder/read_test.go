package folder_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

// leaveBehind gives a computer an earlier version, and lets it write a file.
func (c *folderComputer) leaveBehind() {
	c.shared.AsEarlier()
	c.w.wait(time.Hour)
	must(c.shared.Flush(c.w.Context()))
}

func (c *folderComputer) upgrade() { c.attach(c.Store) }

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
