package sqlite_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// BenchmarkMatch proposes for 240 arrivals on 120 flights. Each of 1,000 volunteers has a profile and both kinds of offer.
func BenchmarkMatch(b *testing.B) {
	s, c := storetest.Found(b)
	kinds, airports, languages := []core.OfferKind{core.OfferBuddy, core.OfferPickup}, []string{"LHR", "LGW"}, []string{"ml", "yo", "tl", "hi", "ta"}
	var people, offers, newcomers, wishes command.Batch
	for i := range 1000 {
		people.Commands = append(people.Commands, members.InvitePerson{Name: fmt.Sprint("Volunteer ", i), Org: "RA2", Roles: core.RoleVolunteer})
	}
	for i, ref := range storetest.Do(b, s, people).Refs {
		person, profile := core.PersonOf(ref), volunteers.VolunteerProfile{Limit: 1 + i%3, FromAbroad: i%7 < 3}
		offers.Commands = append(offers.Commands, volunteers.DescribeVolunteer{Person: person, Profile: profile})
		for _, kind := range kinds {
			offers.Commands = append(offers.Commands, volunteers.MakeOffer{Facts: core.OfferFacts{
				Kind: kind, Volunteer: person, Capacity: 1 + i%4, Languages: languages[i%5:][:1], Outcodes: []string{fmt.Sprint("GU", 1+i%9)},
			}})
		}
	}
	storetest.Do(b, s, offers)
	for i := range 240 {
		newcomers.Commands = append(newcomers.Commands, arrivals.RecordArrival{Personal: core.Personal{Given: fmt.Sprint("Nurse ", i)}, Facts: core.ArrivalFacts{
			Group: "nurse", Site: "RA201", At: core.InstantOf(c.Time.AddDate(0, 0, 20+i/4)), Airport: airports[i%2], Languages: languages[i%5:][:1],
		}})
	}
	for _, id := range storetest.Do(b, s, newcomers).Began[:120] {
		wishes.Commands = append(wishes.Commands, arrivals.RecordAnswers{Arrival: id, Texts: map[core.Field]string{core.FieldMatchBy: "language,abroad"}})
	}
	storetest.Do(b, s, wishes)
	for _, kind := range kinds {
		b.Run(kind.String(), func(b *testing.B) {
			for b.Loop() {
				expect.Len(b, storetest.Must(match.Read(b.Context(), s, match.Propose, match.Choice{Kind: kind})).Matched, 240)
			}
		})
	}
}
