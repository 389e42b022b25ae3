package safety_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

// homeText returns every sentence that someone's Home page writes out.
func homeText(k *storetest.KeptAway, s *sqlite.Store) (text string) {
	a := storetest.Must(s.Agenda(k.T.Context(), today.Query{Summary: true, Brief: true, Current: true}))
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
	k := storetest.NewKeptAway(t, core.RoleHost|core.RoleLead)
	k.BookWithHana()
	before := homeText(k, k.Hana)
	k.StopHana()
	expect.Equal(t, homeText(k, k.Hana), before, "the stop alone changes nothing")

	k.ChangeEverything()
	vic := core.PersonOf(storetest.Do(t, k.Coordinator, imports.ImportPerson{Name: "Vic Kind", Org: "RXX", Roles: core.RoleVolunteer}).Refs[0])
	k.Share()
	offer := k.Do(k.Lead, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Volunteer: vic, Org: "RXX", Capacity: 1}})
	k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Do(k.Lead, arrivals.RecordAnswers{Arrival: k.Guest, Texts: map[core.Field]string{core.FieldHelp: "mentor"}})
	k.WantAll("another lead", homeText(k, k.Lead), "Please phone Vic Kind to ask if they can support Ada Guest")
	k.WantNone("the stopped lead", homeText(k, k.Hana), "Vic Kind", "Nora Field")

	k.Clock.Time = k.Clock.Time.AddDate(0, 0, 30)
	k.WantAll("another lead", homeText(k, k.Lead), "Ada Guest is waiting for a volunteer")
	k.WantNone("the stopped lead", homeText(k, k.Hana), "Vic Kind", "Nora Field", "waiting for a volunteer")
}
