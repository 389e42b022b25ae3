package sqlite_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
)

// The volunteer has no computer, so their lead gets their tasks.
func TestHelpThatNoLongerFitsBecomesATask(t *testing.T) {
	changing := func(change func(*core.ArrivalFacts)) func(arrivals.ChangeArrival, core.ID) command.Command {
		return func(c arrivals.ChangeArrival, _ core.ID) command.Command {
			change(&c.Facts)
			return c
		}
	}
	for name, c := range map[string]struct {
		kind   core.OfferKind
		mishap func(second arrivals.ChangeArrival, volunteer core.ID) command.Command
		task   core.TaskKind
		says   string
	}{
		"a partner comes too": {core.OfferPickup, changing(func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple }), "help_clashes", "including their family members"},
		"two airports":        {core.OfferPickup, changing(func(f *core.ArrivalFacts) { f.Airport = "LGW" }), "help_clashes", "somewhere else"},
		"a later flight":      {core.OfferKeys, changing(func(f *core.ArrivalFacts) { f.At += 24 * 3600 }), "cancel_help", "does not arrive until"},
		"they will not come": {core.OfferBuddy, func(c arrivals.ChangeArrival, _ core.ID) command.Command {
			return arrivals.CloseArrival{Arrival: c.Arrival, Reason: core.ReasonArrivalCancelled}
		}, "cancel_help", "has been closed"},
		"a lower limit": {core.OfferBuddy, func(_ arrivals.ChangeArrival, ann core.ID) command.Command {
			return volunteers.DescribeVolunteer{Person: ann, Profile: volunteers.VolunteerProfile{Limit: 1}}
		}, "over_limit", "Ann Lee has agreed to support 2 people"},
	} {
		t.Run(name, func(t *testing.T) {
			now := markettest.Start
			store := (&stores{t: t}).Found(func() time.Time { return now })
			run := func(c command.Command) command.Receipt {
				now = now.Add(time.Minute)
				r, err := store.Do(t.Context(), c)
				if err != nil {
					t.Fatalf("%T: %v", c, err)
				}
				return r
			}
			tasks := func(want int) []command.Task {
				t.Helper()
				today, err := store.Today(t.Context())
				found := slices.DeleteFunc(today.Tasks, func(task command.Task) bool { return task.Kind != c.task })
				if err != nil || len(found) != want {
					t.Fatalf("want %d tasks, got %+v, %v", want, found, err)
				}
				return found
			}
			ann := core.PersonOf(run(members.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
			offer := run(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: c.kind, Volunteer: ann, Org: "RA2", Capacity: 2}}).Began[0]
			facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(now.AddDate(0, 0, 9)), Airport: "LHR"}
			ask := volunteers.AskVolunteer{Offer: offer}
			if c.kind.OneOff() {
				ask.At = facts.At
			}
			for _, name := range []string{"Asha", "Bindu"} {
				ask.Arrival = run(arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: name}}).Began[0]
				run(volunteers.AcceptPairing{Pairing: run(ask).Began[0]})
			}
			tasks(0)
			run(c.mishap(arrivals.ChangeArrival{Arrival: ask.Arrival, Facts: facts}, ann))
			task := tasks(1)[0]
			expect.Contains(t, task.Title+task.Detail, c.says)
			for _, way := range task.Ways() {
				run(way.Do)
				tasks(0)
			}
		})
	}
}
