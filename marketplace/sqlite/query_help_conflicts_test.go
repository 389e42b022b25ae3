package sqlite_test

import (
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// The volunteer has no computer, so their lead gets their tasks.
func TestHelpThatNoLongerFitsBecomesATask(t *testing.T) {
	changing := func(change func(*m.ArrivalFacts)) func(m.ChangeArrival, m.ID) m.Command {
		return func(c m.ChangeArrival, _ m.ID) m.Command {
			change(&c.Facts)
			return c
		}
	}
	for name, c := range map[string]struct {
		kind   m.OfferKind
		mishap func(second m.ChangeArrival, volunteer m.ID) m.Command
		task   m.TaskKind
		says   string
	}{
		"a partner comes too": {m.OfferPickup, changing(func(f *m.ArrivalFacts) { f.Needs = m.NeedCouple }), "help_clashes", "including their family members"},
		"two airports":        {m.OfferPickup, changing(func(f *m.ArrivalFacts) { f.Airport = "LGW" }), "help_clashes", "somewhere else"},
		"a later flight":      {m.OfferKeys, changing(func(f *m.ArrivalFacts) { f.At += 24 * 3600 }), "cancel_help", "does not arrive until"},
		"they will not come": {m.OfferBuddy, func(c m.ChangeArrival, _ m.ID) m.Command {
			return m.CloseArrival{Arrival: c.Arrival, Reason: m.ReasonArrivalCancelled}
		}, "cancel_help", "has been closed"},
		"a lower limit": {m.OfferBuddy, func(_ m.ChangeArrival, ann m.ID) m.Command {
			return m.DescribeVolunteer{Person: ann, Profile: m.VolunteerProfile{Limit: 1}}
		}, "over_limit", "Ann Lee has agreed to support 2 people"},
	} {
		t.Run(name, func(t *testing.T) {
			now := markettest.Start
			store := (&stores{t: t}).Found(func() time.Time { return now })
			run := func(c m.Command) m.Receipt {
				now = now.Add(time.Minute)
				r, err := store.Do(t.Context(), c)
				if err != nil {
					t.Fatalf("%T: %v", c, err)
				}
				return r
			}
			tasks := func(want int) []m.Task {
				t.Helper()
				today, err := store.Today(t.Context())
				found := slices.DeleteFunc(today.Tasks, func(task m.Task) bool { return task.Kind != c.task })
				if err != nil || len(found) != want {
					t.Fatalf("want %d tasks, got %+v, %v", want, found, err)
				}
				return found
			}
			ann := m.PersonOf(run(m.InvitePerson{Name: "Ann Lee", Org: "RA2", Roles: m.RoleVolunteer}).Refs[0])
			offer := run(m.MakeOffer{Facts: m.OfferFacts{Kind: c.kind, Volunteer: ann, Org: "RA2", Capacity: 2}}).Began[0]
			facts := m.ArrivalFacts{Org: "RA2", Group: "nurse", At: m.InstantOf(now.AddDate(0, 0, 9)), Airport: "LHR"}
			ask := m.AskVolunteer{Offer: offer}
			if c.kind.OneOff() {
				ask.At = facts.At
			}
			for _, name := range []string{"Asha", "Bindu"} {
				ask.Arrival = run(m.RecordArrival{Facts: facts, Personal: m.Personal{Given: name}}).Began[0]
				run(m.AcceptPairing{Pairing: run(ask).Began[0]})
			}
			tasks(0)
			run(c.mishap(m.ChangeArrival{Arrival: ask.Arrival, Facts: facts}, ann))
			task := tasks(1)[0]
			expect.Contains(t, task.Title+task.Detail, c.says)
			for _, way := range task.Ways() {
				run(way.Do)
				tasks(0)
			}
		})
	}
}
