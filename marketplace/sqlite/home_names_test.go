package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// home returns every sentence that someone's Home page writes out.
func (k *keeping) home(s *sqlite.Store) (text string) {
	a := sure(s.Agenda(k.t.Context(), today.Query{Summary: true, Brief: true, Current: true}))
	tasks := a.First
	for _, l := range a.Lines {
		text += l.Title + "\n"
		if l.Only != nil {
			tasks = append(tasks, *l.Only)
		}
	}
	for _, task := range tasks {
		text += fmt.Sprintln(task.Title, task.Detail, task.Also)
	}
	return text
}

func TestHomeDoesNotTellAStoppedLeadWhoHerGuestMeetsNext(t *testing.T) {
	k := newKeeping(t, core.RoleHost|core.RoleLead)
	k.hosts()
	before := k.home(k.hana)
	k.stop()
	expect.Equal(t, k.home(k.hana), before, "the stop alone changes nothing")

	k.changeEverything()
	vic := core.PersonOf(do(t, k.coordinator, imports.ImportPerson{Name: "Vic Kind", Org: "RXX", Roles: core.RoleVolunteer}).Refs[0])
	k.share()
	offer := k.do(k.lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: vic, Org: "RXX", Capacity: 1}})
	k.do(k.lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.lead, arrivals.RecordAnswers{Arrival: k.guest, Texts: map[core.Field]string{core.FieldHelp: "mentor"}})
	k.wantAll("another lead", k.home(k.lead), "Please phone Vic Kind to ask if they can support Ada Guest")
	k.wantNone("the stopped lead", k.home(k.hana), "Vic Kind", "Nora Field")

	k.c.now = k.c.now.AddDate(0, 0, 30)
	k.wantAll("another lead", k.home(k.lead), "Ada Guest is waiting for a volunteer")
	k.wantNone("the stopped lead", k.home(k.hana), "Vic Kind", "Nora Field", "waiting for a volunteer")
}
