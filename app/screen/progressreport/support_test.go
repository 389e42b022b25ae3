package progressreport_test

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/screen/progressreport"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAPilotOfTenAsEachRoleSeesIt(t *testing.T) {
	d, w := uitest.New(t), &storetest.World{T: t, Now: time.Date(2027, time.February, 1, 9, 0, 0, 0, time.UTC), Tick: time.Second}
	founding := markettest.Founding(core.DateOf(w.Now))
	coordinator := w.Add(sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Orgs: founding.Orgs, Cap: founding.Cap, Roles: core.RoleCoordinator | core.RoleRegistrar,
	}, w.Options()))
	lead := w.Invite(coordinator, members.InvitePerson{Name: "Tom Price", Org: "RA2", Roles: core.RoleLead})
	host := w.Invite(coordinator, members.InvitePerson{Name: "Joan Ede", Org: "RA2", Roles: core.RoleHost})
	guardian := w.Invite(coordinator, members.InvitePerson{Name: "Gita Shah", Org: "RA2", Roles: core.RoleGuardian})
	var first, last core.ID
	for i := range 10 {
		facts := core.ArrivalFacts{Org: "RA2", Group: "msw", At: core.InstantOf(w.Now.AddDate(0, 0, 1+i)), Airport: "LHR"}
		last = w.Do(lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze", Family: "Nwosu"}}).Began[0]
		first = cmp.Or(first, last)
		for _, step := range progress.CoverSteps {
			if i < 3 || step.Key != "welcome_call" {
				w.Do(lead, arrivals.TickStep{Arrival: last, Step: step.Key, State: core.StepDone})
			}
		}
	}
	w.Do(lead, arrivals.RecordAnswers{Arrival: last, Texts: map[core.Field]string{core.FieldHelp: "mentor"}})
	w.Now = w.Now.AddDate(0, 3, 0)
	w.Do(lead, arrivals.RecordLeaving{Arrival: last})
	open := func(as *storetest.Computer, r ui.Route) {
		me, err := as.Me(t.Context())
		expect.NoError(t, err)
		d.Person, d.Time = me, w.Now
		d.Put(progressreport.New(d, as, r))
	}
	page := ui.To(ui.PageProgress).Set("period", "quarter")

	open(coordinator, page)
	uitest.Wants(t, d.Page(), "3 of 10", "Low", "1 of 10", "For managers, not hosts", "no welcome call", "Mentor, if wanted")
	uitest.Lacks(t, d.Page(), "Medical support", "All trusts")
	d.Pick = filepath.Join(t.TempDir(), "paper.html")
	uitest.Press(t, d, "Create board paper")
	uitest.All[*xwidget.RadioGroup](d.Dialogs[len(d.Dialogs)-1].Content)[0].SetValue("html")
	submit(d)
	paper, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	for _, want := range []string{"1 January 2027 to 31 March 2027", "so it could be low", "fewer than 8 are recorded as having left"} {
		expect.Contains(t, string(paper), want)
	}
	uitest.Press(t, d, "View 7 people")
	list := d.Routes[len(d.Routes)-1]
	open(coordinator, list)
	uitest.Wants(t, d.Page(), "7 people who arrived", "Adaeze Nwosu", "Left on 1 May 2027")
	uitest.All[*xwidget.Grid](d.Page())[0].OnActivated(6)
	expect.Equal(t, d.Routes[len(d.Routes)-1], ui.ToID(ui.PageArrival, last))

	doctors := ui.To(ui.PageProgress).Set("view", "assessment").Set("list", "doctors")
	w.Do(lead, arrivals.TickStep{Arrival: first, Step: "img_welcome", State: core.StepDone})
	open(coordinator, doctors)
	uitest.Wants(t, d.Page(), "Recorded as done: 1 of 10", "For managers, not hosts")
	open(guardian, doctors)
	uitest.Wants(t, d.Page(), "Recorded as done: fewer than 8 of about 10 arrivals")
	uitest.Lacks(t, d.Page(), "For managers, not hosts")

	open(lead, page)
	uitest.Wants(t, d.Page(), "Mentor, if wanted", "0 of 10 recorded as registered")

	for _, r := range []ui.Route{page, doctors} {
		open(host, r)
		uitest.Lacks(t, d.Page(), "of about 10", "Create board paper", "You do not have access")
	}
	open(guardian, page)
	uitest.Wants(t, d.Page(), "Fewer than 8 of about 10")
	uitest.Lacks(t, d.Page(), "3 of 10", "Medical support")
	open(guardian, list)
	uitest.Wants(t, d.Page(), "You do not have access")

	const silent = "out of date for Royal Surrey. Nothing has been received from the leads there since 1 May 2027."
	for _, days := range []int{16, 1} {
		open(coordinator, ui.To(ui.PageProgress))
		uitest.Lacks(t, d.Page(), silent)
		w.Now = w.Now.AddDate(0, 0, days)
	}
	for as, warned := range map[*storetest.Computer]bool{coordinator: true, lead: false, guardian: false} {
		open(as, ui.To(ui.PageProgress))
		expect.Equal(t, strings.Contains(uitest.Said(d.Page()), silent), warned)
	}
}
