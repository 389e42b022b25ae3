package folder_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func (c *folderComputer) standing() computer.Standing { return must(c.Delivery(c.w.Context())) }

func (c *folderComputer) task(kind core.TaskKind) (detail string) {
	for _, task := range must(c.Agenda(c.w.Context(), today.Query{Kind: kind, Limit: 1})).Tasks {
		detail = task.Detail
	}
	return detail
}

func TestHearingFromAnotherAbsenteeDoesNotEndTheWarning(t *testing.T) {
	for name, catchUp := range map[string]func(sue, tom *folderComputer){
		"by folder": func(sue, tom *folderComputer) { sue.w.converge(sue, tom) },
		"by hand":   (*folderComputer).carry,
	} {
		t.Run(name, func(t *testing.T) {
			w, sue, tom, hana := newScheme(t)
			una := sue.admit("Una", core.RoleLead).use()
			w.rest(w.all...)
			w.wait(40 * day)
			w.rest(sue, una)
			sue.addGuest()
			w.rest(sue, una)

			w.converge(tom, hana)
			expect.Contains(t, tom.standing().Warning(), computer.BehindWarning)
			expect.Contains(t, tom.task("behind"), "ask Sue and Una to open Settle")
			expect.Lacks(t, hana.task("behind"), "stopped")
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
