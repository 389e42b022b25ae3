package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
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
	k := newKeeping(t, m.RoleHost|m.RoleLead)
	k.hosts()
	before := k.home(k.hana)
	k.stop()
	expect.Equal(t, k.home(k.hana), before, "the stop alone changes nothing")

	k.changeEverything()
	vic := m.PersonOf(do(t, k.coordinator, m.ImportPerson{Name: "Vic Kind", Org: "RXX", Roles: m.RoleVolunteer}).Refs[0])
	k.share()
	offer := k.do(k.lead, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Volunteer: vic, Org: "RXX", Capacity: 1}})
	k.do(k.lead, m.AskVolunteer{Offer: offer, Arrival: k.guest})
	k.do(k.lead, m.RecordAnswers{Arrival: k.guest, Texts: map[m.Field]string{m.FieldHelp: "mentor"}})
	k.wantAll("another lead", k.home(k.lead), "Please phone Vic Kind to ask if they can support Ada Guest")
	k.wantNone("the stopped lead", k.home(k.hana), "Vic Kind", "Nora Field")

	k.c.now = k.c.now.AddDate(0, 0, 30)
	k.wantAll("another lead", k.home(k.lead), "Ada Guest is waiting for a volunteer")
	k.wantNone("the stopped lead", k.home(k.hana), "Vic Kind", "Nora Field", "waiting for a volunteer")
}
